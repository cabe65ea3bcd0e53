import type { CDPSession, Locator } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { editedWords, type EditorSnapshot } from '../../renderer/editor/support/hidden-text-faults.ts';
import { commonKeys, editAtRandom, type EditorUnderTest } from '../../renderer/editor/support/random-editing.ts';
import type { ControlClient } from '../../support/members/harness.ts';
import { fixedSeed } from '../../support/seeded-random.ts';
import { sampleSize } from '../../support/thorough.ts';
import { expectAccessible } from '../support/appearance.ts';
import { isMac } from '../support/as-mac.ts';
import { wordModifierKey, type DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { selectIn, editorSnapshotOf } from '../support/sight.ts';

/** Moves to the next thread. Returns its card, or null if the note has none. */
async function nextCard(app: DesktopApp): Promise<Locator | null> {
  if (!(await app.text()).includes('{>>Bo')) return null;
  await app.page.keyboard.press('F8');
  const card = app.page.locator('.thread.active');
  // A keystroke may have turned the last comment into code.
  return (await app.get('comment-thread').or(app.get('comment-bubble')).count()) > 0 ? card : null;
}

/** Commands that move focus out of the editor. */
const dialogues: Readonly<Record<string, (app: DesktopApp) => Promise<void>>> = {
  async link({ page }) {
    await page.keyboard.press('ControlOrMeta+Shift+K');
    const field = page.locator('.cm-toolbar input');
    if ((await field.count()) === 0) return;
    await field.fill('x.org');
    await field.press('Enter');
  },
  async 'Mod-Shift-Enter'(app) {
    await app.page.keyboard.press('ControlOrMeta+Shift+Enter');
    if ((await app.get('enlarged-picture').count()) > 0) await app.page.keyboard.press('Escape');
  },
  'Alt-F10': ({ page }) =>
    page.keyboard.press('Alt+F10').then(() => page.evaluate('new Promise(requestAnimationFrame)')),
  F3: ({ page }) => page.keyboard.press('F3').then(() => page.keyboard.press('Escape')),
  async editComment(app) {
    const card = await nextCard(app);
    await card?.getByTestId('edit-comment').first().press('Enter');
    await card?.getByRole('textbox', { name: 'Edit this comment' }).fill(editedWords);
    await card?.getByRole('textbox', { name: 'Edit this comment' }).press('Enter');
  },
  async deleteComment(app) {
    await (await nextCard(app))?.getByTestId('delete-comment').first().press('Enter');
  },
};

class EditorInWindow implements EditorUnderTest {
  readonly keys = [
    ...commonKeys,
    ...['ArrowUp', 'ArrowDown', 'Shift-ArrowUp', 'Shift-ArrowDown', 'PageUp', 'PageDown'],
    ...['Word-ArrowLeft', 'Word-ArrowRight', 'Word-Shift-ArrowLeft', 'Word-Shift-ArrowRight'],
    ...['Shift-PageUp', 'Shift-PageDown', 'Mod-b', 'Mod-Alt-j', 'Mod-Alt-k'],
    ...Object.keys(dialogues),
    ...Object.keys(dialogues),
  ];
  readonly #app: DesktopApp;
  readonly #member: ControlClient;
  readonly #devTools: CDPSession;
  #note = '';
  #notes = 0;

  constructor(app: DesktopApp, member: ControlClient, devTools: CDPSession) {
    this.#app = app;
    this.#member = member;
    this.#devTools = devTools;
  }

  async open(text: string): Promise<void> {
    const title = `Note ${(this.#notes += 1)}.`;
    ({ note: this.#note } = await this.#member.call('notes.create', { title }));
    await this.#member.call('notes.edit', { note: this.#note, splices: [{ from: 0, to: 0, insert: text }] });
    await this.#app.openNote(title);
    await this.#app.untilText(text);
    await this.#app.get('editor').focus();
  }

  look(): Promise<EditorSnapshot> {
    return editorSnapshotOf(this.#app.page);
  }

  select(anchor: number, head: number): Promise<void> {
    return selectIn(this.#app.page, anchor, head);
  }

  async press(key: string): Promise<void> {
    const { keyboard } = this.#app.page;
    const dialogue = dialogues[key];
    if (dialogue !== undefined) return dialogue(this.#app).then(() => this.#app.get('editor').focus());
    if (key.startsWith('"')) return this.#write(() => keyboard.type(key.slice(1, -1)));
    const name = { Fold: 'Mod-j', Cut: 'Mod-x', Paste: 'Mod-v' }[key] ?? key;
    return keyboard.press(
      name
        .replace('Word', wordModifierKey)
        .replace('Mod', 'ControlOrMeta')
        .replace('Shift-z', 'Shift-Z')
        .replaceAll('-', '+'),
    );
  }

  /** On macOS, typing goes through Chromium's native editing, which behaves differently on a slow CPU. */
  #write(type: () => Promise<void>): Promise<void> {
    return isMac ? this.#app.slowly(type) : type();
  }

  async compose(word: string, meanwhile = (): Promise<void> => Promise.resolve()): Promise<void> {
    for (const text of ['h', 'he', 'he s']) {
      await this.#devTools.send('Input.imeSetComposition', {
        text,
        selectionStart: text.length,
        selectionEnd: text.length,
      });
      if (text === 'he') await meanwhile();
    }
    await this.#devTools.send('Input.insertText', { text: word });
  }

  async replace(hits: 'one' | 'all', search: string, replacement: string): Promise<void> {
    const { page } = this.#app;
    await this.press('Mod-f');
    await page.locator('input[name=search]').fill(search);
    await page.getByRole('button', { name: 'Replace…' }).press('Enter');
    await page.locator('input[name=replace]').fill(replacement);
    await page.getByRole('button', { name: hits === 'all' ? 'Replace all' : 'Replace', exact: true }).press('Enter');
    await this.press('Escape');
  }

  async colleagueInserts(at: number, insert: string): Promise<void> {
    const text = await this.#app.text();
    const atMember = (): Promise<{ text: string }> =>
      this.#member.call('notes.read', { note: this.#note, local: true });
    await expect.poll(atMember).toMatchObject({ text });
    await this.sendAsColleague(at, insert);
    await this.#app.untilText(text.slice(0, at) + insert + text.slice(at));
  }

  async sendAsColleague(from: number, insert: string): Promise<void> {
    await this.#member.call('notes.edit', { note: this.#note, splices: [{ from, to: from, insert }] });
  }
}

describe('keys, clicks and input methods in a window', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;
  let member: ControlClient;
  let devTools: CDPSession;
  let editor: EditorInWindow;

  beforeAll(async () => {
    app = await desktop.start('Hidden', '--no-mdns');
    // People can only edit comments signed with their own name.
    await app.createCluster('Team', 'Bo');
    member = await app.connectToMember();
    devTools = await app.page.context().newCDPSession(app.page);
    editor = new EditorInWindow(app, member, devTools);
  });
  afterAll(() => member.close());

  const line = (text: string): ReturnType<DesktopApp['get']> => app.page.locator('.cm-line', { hasText: text });

  it('triple-clicking a heading and typing replaces only its text, even if it is folded', async () => {
    await editor.open('Start\n\n## Budget\nWe have 2000.\n\n## Venue\nThe hall.');
    await line('Budget').click({ clickCount: 3, position: { x: 40, y: 20 } });
    await editor.press('"Costs"');
    await app.untilText('Start\n\n## Costs\nWe have 2000.\n\n## Venue\nThe hall.');
    await editor.press('Fold');
    await line('Costs').click({ clickCount: 3 });
    await editor.press('"Money"');
    await app.untilText('Start\n\n## Money\nWe have 2000.\n\n## Venue\nThe hall.');
  });

  it.each([
    ['a link', 'one two\nthree [four](https://example.org/a)', 'XY\nthree [four](https://example.org/a)'],
    ['a task', '- [ ] one two\n- [ ] three **four**', '- [ ] XY\n- [ ] three **four**'],
  ])(
    'typing over a selected line preserves %s on the next line, even on a slow laptop',
    async (_kind, text, expected) => {
      await editor.open(`${text}\n\nEnd`);
      await line('End').click();
      await app.slowly(async () => {
        await line('one two').click({ clickCount: 3 });
        await app.page.keyboard.type('XY');
      });
      await app.untilText(`${expected}\n\nEnd`);
    },
  );

  it('a selected fold says how many lines it hides', async () => {
    await editor.open('# Budget\none\ntwo\n# Venue');
    for (const key of ['Mod-Home', 'Fold', 'Shift-ArrowDown']) await editor.press(key);
    await app.page.locator('.cm-folded[data-selected="2 lines"]').waitFor();
    await app.screenshot('selected-fold');
  });

  it('Find matches a phrase across bold text and a link, and Replace all reports what it skipped', async () => {
    await editor.open('Take **warm** [clothes](https://example.org/warm) along. $warm clothes$');
    await editor.press('Mod-f');
    await editor.press('"warm clothes"');
    await app.get('find-count').getByText('1 of 2').waitFor();
    expect((await app.page.locator('.cm-searchMatch-selected').allTextContents()).join('')).toBe('warm clothes');
    await app.page.getByRole('button', { name: 'Replace…' }).click();
    await editor.press('"dry socks"');
    await app.page.getByRole('button', { name: 'Replace all' }).click();
    await app.untilText('Take **dry** [socks](https://example.org/warm) along. $warm clothes$');
    await app.get('find-bar').getByText('formulas and diagrams').waitFor();
    await expectAccessible(app, 'replace');
  });

  it('Undo reverts Replace all while its button has the focus', async () => {
    await editor.open('tea and tea');
    await editor.press('Mod-f');
    await editor.press('"tea"');
    await app.get('find-count').getByText('1 of 2').waitFor();
    await app.page.getByRole('button', { name: 'Replace…' }).click();
    await editor.press('"milk"');
    await app.page.getByRole('button', { name: 'Replace all' }).click();
    await app.untilText('milk and milk');
    await editor.press('Mod-z');
    await app.untilText('tea and tea');
  });

  it('Replace says why it leaves a match that would reveal a remark', async () => {
    await editor.open('Ask %%not Bo%% now');
    await editor.press('Mod-f');
    await editor.press('"Ask %%not"');
    await app.get('find-count').getByText('1 of 1').waitFor();
    await app.page.getByRole('button', { name: 'Replace…' }).click();
    await editor.press('"Tell %%not"');
    await app.page.keyboard.press('Enter');
    await app.get('find-bar').getByText('would reveal a remark').waitFor();
    expect(await app.text()).toBe('Ask %%not Bo%% now');
    await app.screenshot('replace-refused');
  });

  it('an IME composition stays intact while a colleague renumbers its list', async () => {
    await editor.open('1. 帐篷\n2. 地图');
    await editor.press('Mod-End');
    await editor.compose('和水', async () => {
      await editor.sendAsColleague('1. 帐篷'.length, '\n2. 绳子');
      await app.untilText('1. 帐篷\n2. 绳子\n2. 地图he');
    });
    await app.untilText('1. 帐篷\n2. 绳子\n2. 地图和水');
  });

  it.each([
    ['before the marker of an item', '‸1. tea\n   - ‸map\n2. hut', ['好，'], '1. 好，\n   - map\n2. hut'],
    ['at the underline of a heading', 'Tea\n‸---\n\nmap', ['好'], 'Tea\n---\n好\n\nmap'],
    ['over a word', 'See ‸Plan‸ now', ['【【'], 'See [[Plan]] now'],
    ['over two items, one character at a time', '‸- tea\n- map‸', ['【', '【'], '- [[tea]]\n- [[map]]'],
  ])('an IME composition that starts %s gives the same result as typing', async (_place, picture, words, expected) => {
    await editor.open(picture.replaceAll('‸', ''));
    await editor.select(picture.indexOf('‸'), picture.replace(/‸(?=.*‸)/s, '').indexOf('‸'));
    for (const word of words) await editor.compose(word);
    await app.untilText(expected);
  });

  it("clicking the toolbar's background leaves focus in the text", async () => {
    await editor.open('Start\n\nWe launch on Monday.');
    await editor.select(10, 16);
    await app.page.locator('.cm-toolbar').click({ position: { x: 1, y: 16 } });
    await editor.press('"sail"');
    await app.untilText('Start\n\nWe sail on Monday.');
  });

  it('trying to comment on code leaves it intact, and warns that typing still goes into the note', async () => {
    await editor.open('```\nreturn total\n```');
    await editor.select('```\nreturn '.length, '```\nreturn total'.length);
    for (const key of ['Mod-Shift-m', '"?"']) await editor.press(key);
    await app.untilText('```\nreturn total?\n```');
    await app.page.getByText('you’re still typing in the note').waitFor();
    await app.screenshot('refused-comment');
  });

  it('the first tap places the cursor', async () => {
    await editor.open('First line\n\nLast line');
    await editor.press('Mod-Home');
    await app.get('editor').blur();
    const { x, y, height } = (await line('Last line').boundingBox())!;
    await devTools.send('Emulation.setTouchEmulationEnabled', { enabled: true });
    await devTools.send('Input.dispatchTouchEvent', {
      type: 'touchStart',
      touchPoints: [{ x: x + 300, y: y + height / 2 }],
    });
    await devTools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await devTools.send('Emulation.setTouchEmulationEnabled', { enabled: false });
    await expect.poll(async () => (await editor.look()).selection.from).toBe('First line\n\nLast line'.length);
  });

  const seeds = Array.from({ length: sampleSize(10) }, (_, index) => fixedSeed(1) + index);

  it.each(seeds)('random editing never changes hidden text unintentionally (seed %i)', async (seed) => {
    expect(await editAtRandom(editor, seed, 15)).toBe(null);
  });
});
