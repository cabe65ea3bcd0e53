import { beforeAll, describe, expect, it } from 'vitest';
import type { DesktopApp } from '../support/desktop.ts';
import { firstVisibleLine } from '../support/first-visible-line.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('while another person writes in the same note', () => {
  const desktop = setUpDesktop();
  let ana: DesktopApp;
  let bo: DesktopApp;

  beforeAll(async () => {
    [ana, bo] = await Promise.all([desktop.start('Ana', '--no-mdns'), desktop.start('Bo', '--no-mdns')]);
    await ana.createCluster('Camp', 'Ana');
    await bo.joinApp(ana, 'Bo');
  });

  /** Opens a new note with this text in both apps. */
  async function share(title: string, text: string): Promise<void> {
    await ana.createNote(title);
    await ana.get('editor').click();
    await ana.page.keyboard.insertText(text);
    await bo.openNote(title);
    await bo.untilText(text);
  }

  /** Types at the start of the note. */
  async function typeAtStart(app: DesktopApp, text: string): Promise<void> {
    await app.get('editor').click();
    await app.page.keyboard.press('ControlOrMeta+Home');
    await app.page.keyboard.type(text);
  }

  it('an IME composition on the same line stays intact', async () => {
    await share('Pinyin', 'x ');
    await ana.page.keyboard.press('ControlOrMeta+End');
    const devTools = await ana.page.context().newCDPSession(ana.page);
    for (const [index, text] of ['n', 'ni', 'ni h', 'ni ha', 'ni hao'].entries()) {
      const end = text.length;
      await devTools.send('Input.imeSetComposition', { text, selectionStart: end, selectionEnd: end });
      await typeAtStart(bo, String(index));
    }
    await ana.untilText('43210x ni hao');
    await devTools.send('Input.insertText', { text: '你好' });
    for (const app of [ana, bo]) await app.untilText('43210x 你好');
  });

  it('a suggestion typed with an IME keeps its words while the author replaces the same ones', async () => {
    await share('Hours', '出发\n\n九点');
    for (const app of [ana, bo]) {
      await app.get('editor').focus();
      for (const key of ['ControlOrMeta+End', 'Shift+Home']) await app.page.keyboard.press(key);
    }
    await bo.page.keyboard.press('ControlOrMeta+Shift+S');
    const devTools = await bo.page.context().newCDPSession(bo.page);
    const compose = (text: string) =>
      devTools.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
    await compose('shi');
    await ana.page.keyboard.insertText('中午');
    await bo.page.getByText('Someone has changed the text here.').waitFor();
    await devTools.send('Input.insertText', { text: '十' });
    await compose('shi ban');
    await devTools.send('Input.insertText', { text: '时半' });
    await bo.untilText('出发\n\n十时半');
    await bo.page.keyboard.press('ControlOrMeta+Home');
    await bo.untilText('出发\n\n中午');
    await expect.poll(() => ana.text()).toMatch(/^出发\n\n\{==中午==\}\{>>Bo .*: "九点" → "十时半"<<\}$/);
  });

  it('adding two items to a numbered list leaves the other numbers alone', async () => {
    await share('Steps', '1. a\n2. b\n3. c');
    const add = async (app: DesktopApp, line: number, text: string): Promise<void> => {
      await app.page.locator('.cm-line').nth(line).click();
      await app.page.keyboard.press('End');
      await app.page.keyboard.press('Enter');
      await app.page.keyboard.type(text);
    };
    await Promise.all([add(ana, 0, 'x'), add(bo, 1, 'y')]);
    for (const app of [ana, bo]) await app.untilText('1. a\n2. x\n2. b\n3. y\n3. c');
  });

  it('the line being read does not move', async () => {
    await share(
      'Long',
      Array.from({ length: 300 }, (_, line) => `line ${line} ${'word '.repeat(line % 40)}`).join('\n'),
    );
    const text = ana.page.locator('.cm-scroller');
    const scrollTo = async (position: number): Promise<void> => {
      await text.hover();
      await ana.page.evaluate(`new Promise((resolve) => {
        document.querySelector('.cm-scroller').scrollTop = ${position};
        requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve)));
      })`);
    };
    const expectSameLine = async (write: () => Promise<void>): Promise<void> => {
      const before = await firstVisibleLine(ana);
      await write();
      await ana.untilText(await bo.text());
      expect(await firstVisibleLine(ana)).toEqual(before);
    };
    // Check at the end of the note, in the middle, and finally with the cursor in the visible text.
    await scrollTo(100_000);
    await expectSameLine(() => bo.type('\nthe\nend'));
    await scrollTo(5_000);
    await expectSameLine(() => typeAtStart(bo, 'one\ntwo\nthree\n'));
    await text.click();
    await expectSameLine(async () => {
      for (let line = 0; line < 3; line += 1) await bo.page.keyboard.press('Shift+ArrowUp');
      await bo.page.keyboard.press('Delete');
    });
  });
});
