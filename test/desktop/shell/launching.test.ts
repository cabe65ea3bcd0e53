import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { projectDirectory } from '../../../build/project.ts';
import { Desktop, type DesktopApp } from '../support/desktop.ts';

describe('an app launched outside the checkout, on a small screen and the fallback runtime', () => {
  const desktop = new Desktop({ ...process.env, RAFTPAD_FALLBACK_RUNTIME: 'true' });
  let app: DesktopApp;
  const log = (): Promise<string> => readFile(join(app.dataFolder, 'logs', 'raftpad.log'), 'utf8');

  beforeAll(async () => {
    process.chdir(desktop.file(''));
    app = await desktop.start('Launched', '--no-mdns', '--force-device-scale-factor=2');
    process.chdir(projectDirectory);
    await app.createCluster('Team', 'Ana');
  });
  afterAll(() => desktop.close());

  it('writes a log file', async () => {
    expect(await log()).toContain('starts on Electron');
  });

  // Only Linux has a virtual screen, which is 550 points high at this scale.
  it('fits on the screen', { tags: 'linux' }, async () => {
    const { window, area } = await app.electron.evaluate(({ BrowserWindow, screen }) => ({
      window: BrowserWindow.getAllWindows()[0]!.getBounds(),
      area: screen.getPrimaryDisplay().workArea,
    }));
    expect(window.height).toBeLessThanOrEqual(area.height);
    expect(window.width).toBeLessThanOrEqual(area.width);
  });

  it('mentions the fallback under About', async () => {
    await app.get('nav-settings').click();
    await app.page.getByText('as a fallback').scrollIntoViewIfNeeded();
    await app.screenshot('fallback-runtime');
  });

  it('survives a second launch with a Chinese file name', async () => {
    await app.startAgain(desktop.file('小组 2027-01-02.txt'));
    expect(await app.electron.evaluate(({ app: electron }) => electron.hasSingleInstanceLock())).toBe(true);
  });

  it('refuses a CLI subcommand instead of appearing to succeed', async () => {
    const failure = { code: 64, stderr: expect.stringContaining('npm install') };
    await expect(app.startAgain('backup', desktop.file(''))).rejects.toMatchObject(failure);
  });

  it('keeps running and logging after its terminal has closed', async () => {
    app.electron.process().stdout!.destroy();
    app.killMember();
    await expect.poll(log).toMatch(/is running.*is running/s);
    expect(await log()).not.toContain('had an error');
  });
});
