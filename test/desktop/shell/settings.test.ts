import { existsSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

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

  it('can keep the computer awake, which also keeps the app running', async () => {
    await app.get('keep-awake').check();
    await expect.poll(() => app.get('keep-running').isChecked()).toBe(true);
    expect(await app.page.evaluate('raftpad.getSettings()')).toMatchObject({ keepAwake: true });
    await app.page.evaluate('void raftpad.setSettings({ keepAwake: false, keepRunning: false })');
  });

  it('hide technical details until the user opts into Raft terms', async () => {
    await checkScreen(app, 'settings-plain');
    expect(await app.get('own-fingerprint').isVisible()).toBe(false);
    await app.unfold('words-settings');
    await app.get('words-raft').check();
    await app.get('own-fingerprint').waitFor();
    await checkScreen(app, 'settings-raft');
    await app.get('words-plain').check();
    await app.get('own-fingerprint').waitFor({ state: 'hidden' });
  });

  it(
    'make no internet requests, and neither do startup, spell checking or PDF export',
    { tags: 'electron' },
    async () => {
      // The update check uses a session like this one, with no page.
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

      // Chromium logs every request it starts, and finalises the log when the app exits.
      await app.close();
      onTestFinished(async () => (await app.start()).get('nav-settings').click());
      const log = readFileSync(requestLog, 'utf8');
      expect(log).toContain('"events"');
      expect(new Set(log.match(/(?<="url":")(?:http|ws)s?:[^"]*/g))).toEqual(new Set());
    },
  );
});
