import { readdir, readFile, writeFile } from 'node:fs/promises';
import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ControlClient } from '../../support/members/harness.ts';
import { checkScreen } from '../support/appearance.ts';
import { patienceMs, type DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop();
const patience = { timeout: patienceMs };
let app: DesktopApp;
let member: ControlClient;
beforeAll(async () => {
  app = await desktop.start('Ana', '--no-mdns');
  await app.createCluster('Team', 'Ana');
  member = await app.connectToMember();
});
afterAll(() => member.close());

async function openNote(title: string, insert: string): Promise<void> {
  const { note } = await member.call('notes.create', { title });
  await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });
  await app.openNote(title);
  await app.untilText(insert);
}

const leftOf = async (element: Locator): Promise<number> => (await element.boundingBox())!.x;

it(
  'an executable shows its real type whatever its label says, and the app asks before revealing it',
  { tags: 'electron' },
  async () => {
    await writeFile(desktop.file('tool.exe'), 'only a sample');
    const { name } = await member.call('files.add', { path: desktop.file('tool.exe') });
    await openNote('Offer', `See\n\n[Offer\u202efdp.exe](attachments/${name})\n\nPress <kbd>F5</kbd> <mark>now</mark>`);
    await expect.poll(() => app.get('file-chip').innerText(), patience).toMatch(/^\s*Offerfdp\.exe\s*Program \(EXE\)/);
    await checkScreen(app, 'program-chip');

    await app.electron.evaluate(({ app: main, dialog, shell }, downloads) => {
      const events: string[] = [];
      Object.assign(globalThis, { events });
      main.setPath('downloads', downloads);
      // The user cancels the first prompt and confirms the second.
      dialog.showMessageBox = () => Promise.resolve({ response: events.push('asked') - 1, checkboxChecked: false });
      shell.showItemInFolder = () => void events.push('shown');
    }, desktop.file(''));
    const untilEvents = (...events: string[]) =>
      expect.poll(() => app.electron.evaluate('globalThis.events'), patience).toEqual(events);
    await app.get('show-file').click();
    await untilEvents('asked');
    await app.get('show-file').click();
    await untilEvents('asked', 'asked', 'shown');
    expect(await readdir(desktop.file('Raftpad'))).toEqual(['Offer fdp.exe']);
  },
);

it('a typed path is shown as it was typed, even at the cursor', async () => {
  await openNote('Paths', 'See');
  await app.get('editor').press('ControlOrMeta+End');
  await app.page.keyboard.type(' \\\\nas\\_old\\');
  expect(await app.shownText()).toBe('See \\\\nas\\_old\\');
  await app.page.keyboard.press('Backspace');
  await app.untilText(String.raw`See \\\nas\\_old`);
});

it('a typed size and a pasted key are drawn character by character, even at the cursor', async () => {
  await openNote('Sizes', 'Tent');
  await app.get('editor').press('ControlOrMeta+End');
  await app.page.keyboard.type(' 2m*3m*');
  expect(await app.shownText()).toBe('Tent 2m*3m*');
  await app.page.evaluate(`{
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', '4m k7*7x9*42');
    document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }`);
  expect(await app.shownText()).toBe('Tent 2m*3m*4m k7*7x9*42');
  const ligatures = 'getComputedStyle(document.querySelector(".cm-line")).fontVariantLigatures';
  expect(await app.page.evaluate(ligatures)).toBe('no-contextual');
});

it('text that is dragged in from another app keeps its stars, which the cursor passes in one step', async () => {
  await openNote('Dropped', 'Tent ');
  const { x, y, width, height } = (await app.get('editor').locator('.cm-line').boundingBox())!;
  const devTools = await app.page.context().newCDPSession(app.page);
  const data = { items: [{ mimeType: 'text/plain', data: '2m*3m*4m' }], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await devTools.send('Input.dispatchDragEvent', { type, x: x + width / 2, y: y + height / 2, data });
  await devTools.detach();
  await app.untilText(String.raw`Tent 2m\*3m\*4m`);
  for (const key of ['ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'Backspace']) await app.page.keyboard.press(key);
  await app.untilText(String.raw`Tent 2m\*3\*4m`);
});

it('every row of a Hebrew table starts on the right, even one with no Hebrew in it', async () => {
  await openNote('Hebrew', 'ציוד\n\n| שם | כמות |\n|-|-|\n| rope | 2 |\n');
  const head = app.page.getByRole('columnheader');
  const row = app.page.getByRole('cell');
  expect(await leftOf(head.first())).toBeGreaterThan(await leftOf(head.last()));
  expect(await leftOf(row.first())).toBe(await leftOf(head.first()));
});

it("clicking a summary's triangle folds its details", async () => {
  await openNote('Details', 'Trip\n\n<details>\n<summary>Costs</summary>\n\nThree tents\n\n</details>\n');
  const tents = app.get('editor').getByText('Three tents');
  await tents.waitFor();
  await app.page.locator('.cm-summary').click({ position: { x: 4, y: 10 } });
  await tents.waitFor({ state: 'detached' });
  await expect.poll(() => app.get('editor').innerText(), patience).toMatch(/Costs\s*…/);
});

it('an exported page leaves out a remark in the title', { tags: 'electron' }, async () => {
  await openNote('Quote %%go down to 700%%', 'Price');
  await app.chooseInDialogs(desktop.file('quote.html'));
  await app.get('menu-button').click();
  await app.get('export-note').click();
  await app.get('format-html').press('Space');
  await app.get('confirm-button').press('Enter');
  await app.get('confirm-dialog').waitFor({ state: 'detached' });
  const page = await readFile(desktop.file('quote.html'), 'utf8');
  expect([page.includes('<h1 class="title">Quote</h1>'), page.includes('go down')]).toEqual([true, false]);
});

it('Hebrew list items and their checkboxes are on the right in an exported page', { tags: 'electron' }, async () => {
  await openNote('List', '- rope\n- [ ] אוהל\n');
  await app.chooseInDialogs(desktop.file('list.html'));
  await app.get('menu-button').click();
  await app.get('export-note').click();
  await app.get('format-html').press('Space');
  await app.get('confirm-button').press('Enter');
  await app.get('confirm-dialog').waitFor({ state: 'detached' });
  const [english, hebrew, box] = await app.electron.evaluate(async ({ BrowserWindow }, file) => {
    const viewer = new BrowserWindow({ width: 900, show: false, webPreferences: { partition: 'viewer' } });
    await viewer.loadFile(file);
    const edges = (await viewer.webContents.executeJavaScript(`
      [...[...document.querySelectorAll('li')].map((item) => item.lastChild), document.querySelector('.box')].map((node) => {
        const range = new Range();
        range.selectNode(node);
        return range.getBoundingClientRect().toJSON();
      })`)) as { left: number; right: number }[];
    viewer.destroy();
    return edges;
  }, desktop.file('list.html'));
  expect(hebrew!.left - english!.right).toBeGreaterThan(400);
  expect(box!.left).toBeGreaterThanOrEqual(hebrew!.right);
});
