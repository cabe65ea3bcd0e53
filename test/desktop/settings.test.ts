import { existsSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { checkScreen } from './support/appearance.ts';
import type { DesktopApp } from './support/desktop.ts';
import { setUpDesktop } from './support/set-up.ts';

describe('the settings', () => {
  const desktop = setUpDesktop();
  const requestLog = desktop.file('requests.json');
  let app: DesktopApp;

  beforeAll(async () => {
    app = await desktop.start('Settings', '--no-mdns', `--log-net-log=${requestLog}`);
    await app.createCluster('Field team', 'This laptop');
    await app.get('nav-settings').click();
  });

  it('rename this laptop', async () => {
    await app.get('laptop-name').fill('Ana');
    await app.get('save-laptop-name').click();
    await app.get('save-laptop-name').waitFor({ state: 'detached' });
    expect(await app.get('laptop-name').inputValue()).toBe('Ana');
  });

  it('hide technical facts until the person chooses Raft words', async () => {
    await checkScreen(app, 'settings-plain');
    expect(await app.get('own-fingerprint').isVisible()).toBe(false);
    await app.get('words-raft').check();
    await app.get('own-fingerprint').waitFor();
    await checkScreen(app, 'settings-raft');
    await app.get('words-plain').check();
    await app.get('own-fingerprint').waitFor({ state: 'hidden' });
  });

  it(
    'make no request to the internet, and neither do the start, the spelling and a PDF',
    { tags: 'electron' },
    async () => {
      // The look for a new version has a session like this one, without a page.
      await app.electron.evaluate(({ session }) => void session.fromPartition('without-a-page'));
      await app.createNote('Letter');
      await app.openNote('Letter');
      await app.type('A mesage ');
      if (process.platform !== 'darwin') await app.page.locator('.cm-misspelled').waitFor();

      await app.chooseInDialogs(desktop.file('letter.pdf'));
      await app.page.keyboard.press('ControlOrMeta+k');
      await app.page.getByRole('option', { name: 'Export all notes' }).click();
      await app.get('format-pdf').press('Space');
      await app.get('confirm-button').press('Enter');
      await expect.poll(() => existsSync(desktop.file('letter.pdf'))).toBe(true);

      // Chromium lists each request that it begins, and completes the list when the app ends.
      await app.close();
      onTestFinished(async () => (await app.start()).get('nav-settings').click());
      const log = readFileSync(requestLog, 'utf8');
      expect(log).toContain('"events"');
      expect(new Set(log.match(/(?<="url":")(?:http|ws)s?:[^"]*/g))).toEqual(new Set());
    },
  );
});
