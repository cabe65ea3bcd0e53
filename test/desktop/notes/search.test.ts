import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ControlClient } from '../../support/members/harness.ts';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { otherNoteTitle } from '../support/external-edits.ts';
import { setUpDesktop } from '../support/set-up.ts';

const paragraph = 'Check the tents for holes and count the pegs. Then call the others about the boats.\n\n';

describe('search', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;
  let member: ControlClient;

  beforeAll(async () => {
    app = await desktop.start('Search', '--no-mdns');
    await app.createCluster('Team', 'Ana');
    member = await app.connectToMember();
    await write(
      'Packing list',
      `${paragraph.repeat(200)}- [ ] the red **Umbrella** is in the boat\n${paragraph.repeat(50)}`,
    );
    await write('读书笔记', `${'今天读了第三章，关于领导者选举。\n\n'.repeat(200)}我们把红色的雨伞忘在港口了。`);
    await write('Ideas for the raft', 'Three boats tied together, no mast');
    await write('Groceries', 'Milk, bread, eggs, olive oil');
  });
  afterAll(() => member.close());

  async function write(title: string, text: string): Promise<void> {
    const { note } = await member.call('notes.create', { title });
    await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: text }], committed: true });
  }

  /** The selected text, and its distance from the middle of the editor as a fraction of the editor's height. */
  const found = (): Promise<{ text: string; distance: number }> =>
    app.page.evaluate(`(() => {
      const { view } = document.querySelector('[data-testid=editor]').cmTile.root;
      const { from } = view.state.selection.main;
      const { top, height } = view.scrollDOM.getBoundingClientRect();
      const place = view.coordsAtPos(from)?.top ?? Infinity;
      return { text: document.querySelector('.cm-found-text')?.textContent, distance: Math.abs(place - top - height / 2) / height };
    })()`);

  const hits = () => app.get('search-hit');

  it('finds a word far down a note, and opens the note there', async () => {
    await app.openNote('Groceries');
    await app.get('editor').click();
    await app.page.keyboard.press('ControlOrMeta+k');
    await expect.poll(() => hits().filter({ hasNotText: otherNoteTitle }).count()).toBe(4);
    await app.page.keyboard.type('UMBRELLA');
    await hits().filter({ hasText: 'the red Umbrella is in the boat' }).waitFor();
    expect(await hits().locator('mark').allTextContents()).toEqual(['Umbrella']);
    await app.page.keyboard.press('Enter');
    await expect.poll(found).toMatchObject({ text: 'Umbrella' });
    await expect.poll(async () => (await found()).distance).toBeLessThan(0.2);
    await app.screenshot('search-opened');
    // The editor has focus, with the cursor right after the match.
    await app.page.keyboard.type('s');
    await expect.poll(() => app.text()).toContain('the red **Umbrellas** is');
  });

  it('finds Chinese text typed with an IME, even if Enter is pressed before the results arrive', async () => {
    await app.get('nav-settings').click();
    await app.page.keyboard.press('ControlOrMeta+k');
    const inputMethod = await app.page.context().newCDPSession(app.page);
    await inputMethod.send('Input.imeSetComposition', { text: 'yu san', selectionStart: 6, selectionEnd: 6 });
    expect(await app.get('search-input').inputValue()).toBe('yu san');
    await inputMethod.send('Input.insertText', { text: '雨伞' });
    await app.page.keyboard.press('Enter');
    await expect.poll(found).toMatchObject({ text: '雨伞' });
    await expect.poll(async () => (await found()).distance).toBeLessThan(0.2);
  });

  it.each([
    ['gr\u00f6\u00dfe', 'a title from macOS, with a separate accent', 'gro\u0308\u00dfe der Zelte'],
    ['\ud55c\uae00', 'Hangul in single letters', '\u1112\u1161\u11ab\u1100\u1173\u11af'],
    ['caf\u00e9', 'a separate accent at the end', 'Cafe\u0301'],
    ['abc', 'full-width letters', '\uff21\uff22\uff23 12'],
  ])('finds %s: %s', async (query, _what, title) => {
    const { note } = await member.call('notes.create', { title });
    await app.page.keyboard.press('ControlOrMeta+k');
    await app.page.keyboard.insertText(query);
    await expect.poll(() => hits().locator('b').allTextContents()).toEqual([title]);
    await app.page.keyboard.press('Escape');
    await member.call('notes.delete', { note });
  });

  it('moves the keyboard to its results in the list, and through their menu', async () => {
    const press = async (...keys: string[]): Promise<void> => {
      for (const key of keys) await app.page.keyboard.press(key);
    };
    const focused = app.page.locator(':focus');
    await app.openNote('Groceries');
    await app.get('editor').click();
    await press('ControlOrMeta+k');
    await app.page.keyboard.type('boat');
    await press('ControlOrMeta+Enter');
    await app.get('list-filter').waitFor();
    await app.get('note-item').first().and(focused).waitFor();
    await press('ArrowDown');
    await app.get('note-item').nth(1).and(focused).waitFor();
    await press('ControlOrMeta+a');
    await app.get('selection').getByText('2 notes selected').waitFor();
    await press('Shift+F10');
    const items = app.get('context-menu').getByRole('menuitem');
    await items.first().and(focused).waitFor();
    await press('End');
    await items.last().and(focused).waitFor();
    await press('Escape');
    await app.get('list-filter').click();
  });

  it('is accessible, and looks right in both languages', async () => {
    await app.page.keyboard.press('ControlOrMeta+k');
    await app.page.keyboard.type('boat');
    await expect.poll(() => hits().count()).toBe(2);
    await app.resize(1280, 800);
    await checkScreen(app, 'search');
    await app.page.keyboard.press('Escape');
    await app.get('search-palette').waitFor({ state: 'hidden' });
    await app.get('open-search').click();
    await app.get('search-palette').waitFor();
    await app.page.mouse.click(20, 20);
    await app.get('search-palette').waitFor({ state: 'hidden' });
  });

  it('runs commands, and creates a note with the typed title', async () => {
    await app.page.keyboard.press('ControlOrMeta+k');
    await app.page.keyboard.type('lptops');
    await expect
      .poll(() => app.get('search-command').locator('b').allTextContents())
      .toEqual(['New note “lptops”', 'Laptops']);
    await app.page.keyboard.press('ArrowUp');
    await app.page.keyboard.press('Enter');
    await app.get('member-card').first().waitFor();
    await app.page.keyboard.press('ControlOrMeta+k');
    await app.page.keyboard.type('Menu for Friday');
    await app.page.keyboard.press('ControlOrMeta+n');
    await app.get('editor').waitFor();
    await expect.poll(() => app.get('note-title').inputValue()).toBe('Menu for Friday');
    await app.chooseInMenu('delete-note');
    await app.get('note-item').filter({ hasText: 'Menu for Friday' }).waitFor({ state: 'detached' });
  });
});
