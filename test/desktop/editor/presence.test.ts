import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { reservePort } from '../../support/ports.ts';
import { checkScreen } from '../support/appearance.ts';
import { wordModifierKey, type DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('two people in one note', () => {
  const desktop = setUpDesktop();
  let ana: DesktopApp;
  let bo: DesktopApp;
  let title: string;
  let notes = 0;

  beforeAll(async () => {
    // Both apps restart. If they took the first free port, they could swap ports and fail to find each other without
    // mDNS.
    [ana, bo] = await Promise.all([
      desktop.start('Ana', '--no-mdns', '--listen', `127.0.0.1:${await reservePort()}`),
      desktop.start('Bo', '--no-mdns', '--listen', `127.0.0.1:${await reservePort()}`),
    ]);
    await ana.createCluster('Design studio', 'Ana');
    await bo.joinApp(ana, 'Bo');
  });

  beforeEach(async () => {
    if (!ana.isRunning) await ana.start();
    title = `Offsite ${++notes}`;
    await ana.createNote(title);
    for (const app of [ana, bo]) await app.openNote(title);
    await ana.insert('Bring the tents and the stove.\nWe meet at nine.');
    await bo.untilText('Bring the tents and the stove.\nWe meet at nine.');
  });

  /** Waits until the window shows the other person's cursor right after `text`. */
  const untilCursorBehind = (app: DesktopApp, name: string, text: string): Promise<void> => {
    const distance = `(() => {
      const { view } = document.querySelector('[data-testid=editor]').cmTile.root;
      const at = view.state.doc.toString().indexOf(${JSON.stringify(text)}) + ${text.length};
      const cursor = [...document.querySelectorAll('[data-testid=person-cursor]')]
        .find(({ textContent }) => textContent === ${JSON.stringify(name)})?.getBoundingClientRect();
      const text = view.coordsAtPos(at, -1);
      return cursor === undefined ? null : Math.hypot(cursor.left + 1 - text.left, cursor.top - text.top);
    })()`;
    return app.until(
      `${name} is behind “${text}”`,
      async () => ((await app.page.evaluate<number | null>(distance)) ?? 99) < 2,
      async () => String(await app.page.evaluate(distance)),
    );
  };

  const putCursorBehind = async (app: DesktopApp, text: string): Promise<void> => {
    const position = (await app.text()).indexOf(text) + text.length;
    await app.get('editor').click();
    await app.page.keyboard.press('ControlOrMeta+Home');
    for (let i = 0; i < position; i += 1) await app.page.keyboard.press('ArrowRight');
  };

  /** Waits until Bo's app has recorded the note as seen. Text that was shown only briefly still counts as new. */
  const untilBoHasSeenAll = async (): Promise<void> => {
    const note = await bo.page.evaluate<string>('JSON.parse(localStorage.note)');
    const member = await bo.connectToMember();
    const { version } = await member.call('notes.read', { note }).finally(() => member.close());
    await expect.poll(() => bo.page.evaluate(`Number(localStorage['raftpad.seen.${note}'])`)).toBe(version);
  };

  it("each sees the other's cursor, labelled with their name", async () => {
    await putCursorBehind(ana, 'tents');
    await untilCursorBehind(bo, 'Ana', 'tents');
    await bo.type(' Bo brings tea.');
    await untilCursorBehind(ana, 'Bo', 'tea.');
  });

  it('a cursor stays with its word while the other person types earlier in the note', async () => {
    await putCursorBehind(ana, 'tents');
    await bo.get('editor').focus();
    await bo.page.keyboard.press('ControlOrMeta+Home');
    await bo.page.keyboard.type('Please: ', { delay: 30 });
    await untilCursorBehind(ana, 'Bo', 'Please: ');
    await untilCursorBehind(bo, 'Ana', 'tents');
    await ana.page.keyboard.type('!');
    await bo.untilText('Please: Bring the tents! and the stove.\nWe meet at nine.');
    await untilCursorBehind(bo, 'Ana', 'tents!');
    for (let i = 0; i < 4; i += 1) await ana.page.keyboard.press(`${wordModifierKey}+Shift+ArrowRight`);
    await bo.page.locator('.cm-person-selection').first().waitFor();
    await bo.screenshot('presence');
  });

  it('the margin shows who last changed each line, even while the other person is typing', async () => {
    const untilAuthors = (names: string): Promise<void> => {
      const shown = async (): Promise<string> => (await bo.get('line-author').allTextContents()).join(' ');
      return bo.until(`the margin shows ${names}`, async () => (await shown()) === names, shown);
    };
    await bo.type(' Bo brings tea.');
    await bo.untilSaved();
    await bo.chooseInMenu('show-authors');
    await untilAuthors('Ana Bo');
    await bo.get('editor').press('ControlOrMeta+End');
    await bo.get('cursor-author').filter({ hasText: 'Bo last changed this line' }).waitFor();
    await ana.type('\nI bring the map.');
    await untilAuthors('Ana Bo Ana');
    await bo.page.keyboard.press('ControlOrMeta+Home');
    await bo.get('cursor-author').filter({ hasText: 'Ana last changed this line' }).waitFor();
    await checkScreen(bo, 'line-authors');
    await bo.get('hide-authors').click();
    await untilAuthors('');
  });

  it('a window follows another person from note to note until its own user types', async () => {
    await bo.get('people-here').getByRole('button').click();
    await bo.get('following').waitFor();
    await ana.createNote('Budget');
    await ana.type('Boat: 240');
    await bo.untilText('Boat: 240');
    await checkScreen(bo, 'following');
    await bo.get('editor').press('ArrowRight');
    await bo.get('following').waitFor({ state: 'detached' });
  });

  it('text that others wrote since the last visit is marked', async () => {
    await untilBoHasSeenAll();
    await bo.createNote('Elsewhere');
    await ana.type(' And cake.');
    await ana.untilPersisted(' And cake.');
    await ana.untilSaved();
    await bo.openNote(title);
    await bo.get('new-text').filter({ hasText: 'And cake.' }).waitFor();
    expect((await bo.get('new-text').allTextContents()).join('').trim()).toBe('And cake.');
    expect(await bo.get('new-text').first().getAttribute('title')).toBe('New from Ana');
  });

  it('text that arrives only after the note was opened is marked too', async () => {
    await untilBoHasSeenAll();
    await bo.close();
    await ana.type(' And forks.');
    await ana.untilSaved();
    await ana.close();
    await bo.start();
    await bo.openNote(title);
    await ana.start();
    await ana.openNote(title);
    await bo.get('new-text').filter({ hasText: 'And forks.' }).waitFor();
    expect((await bo.get('new-text').allTextContents()).join('').trim()).toBe('And forks.');
  });

  it('the cursor disappears when the other app closes', async () => {
    await bo.get('person-cursor').waitFor();
    await ana.close();
    await bo.get('person-cursor').waitFor({ state: 'detached' });
    expect(await bo.get('people-here').count()).toBe(0);
  });
});
