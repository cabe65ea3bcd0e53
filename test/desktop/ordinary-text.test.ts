import { readdir, writeFile } from 'node:fs/promises';
import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ControlClient } from '../member/support/harness.ts';
import { checkScreen } from './support/appearance.ts';
import { patienceMs, type DesktopApp } from './support/desktop.ts';
import { setUpDesktop } from './support/set-up.ts';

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
  'a program shows its type whatever its label says, and the app asks before showing it',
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
      // The person cancels the first question, and confirms the second.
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

it('each row of a Hebrew table begins on the right, also one without Hebrew letters', async () => {
  await openNote('Hebrew', 'ציוד\n\n| שם | כמות |\n|-|-|\n| rope | 2 |\n');
  const [head, row] = [app.page.getByRole('columnheader'), app.page.getByRole('cell')];
  expect(await leftOf(head.first())).toBeGreaterThan(await leftOf(head.last()));
  expect(await leftOf(row.first())).toBe(await leftOf(head.first()));
});
