/** @module-tag debian-root */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { buildDeb } from '../../../build/installers/linux-packages.ts';
import { appVersion } from '../../../build/project.ts';
import { displayServer } from '../../../build/runtime/system-packages.ts';
import { requireIsolatedNetwork } from '../../support/namespace.ts';
import { step, story } from '../../support/story.ts';
import { patienceMs } from '../support/desktop.ts';
import { rendererPid } from '../support/renderer-pid.ts';
import { execute, ThrowawaySystem } from './support/throwaway-system.ts';
import { UserSession } from './support/user-session.ts';

const patiently = { timeout: patienceMs };

describe(`the installed .deb on ${displayServer}`, () => {
  const unpacked = path.dirname(process.env['RAFTPAD_EXECUTABLE'] ?? '');
  const buildVersion = (version: string, output: string) =>
    buildDeb({ unpacked, version, arch: process.arch, output, compression: 0 });
  let releaseRequests = 0;
  const releasePage = createServer((_request, response) => {
    releaseRequests += 1;
    response.writeHead(302, { location: `tag/v${appVersion}` }).end();
  });
  let scratch: string;
  let system: ThrowawaySystem;
  let ana: UserSession;
  let bo: UserSession;

  beforeAll(async () => {
    requireIsolatedNetwork();
    // An invite needs an address that other laptops could reach.
    execFileSync('sh', [
      '-ec',
      'ip link add lan up type veth peer wall; ip link set wall up; ip address add 10.9.0.1/24 dev lan',
    ]);
    scratch = await mkdtemp(path.join(tmpdir(), 'raftpad-installed-'));
    system = await ThrowawaySystem.boot(scratch, await buildVersion(appVersion, scratch));
    await once(releasePage.listen(0, '127.0.0.1'), 'listening');
    const { port } = releasePage.address() as AddressInfo;
    ana = new UserSession(system, 'ana', `RAFTPAD_RELEASE_PAGE=http://127.0.0.1:${port}/releases`);
    bo = new UserSession(system, 'bo');
    // As on Ubuntu 24.04, Bo's sandbox depends on the setuid helper, also after a restart.
    bo.launchOptions = ['--disable-namespace-sandbox'];
    await ana.logIn();
    await bo.logIn();
  });
  afterAll(async () => {
    await Promise.all([ana.kill(), bo.kill()]);
    await system.shutDown();
    releasePage.close();
    await rm(scratch, { recursive: true });
    execFileSync('ip', ['link', 'delete', 'lan']);
  });

  it('handles command-line options without a display', async () => {
    const raftpad = (...args: string[]) => ana.run('env', '--ignore-environment', '/usr/bin/raftpad', ...args);
    expect(await raftpad('--version')).toBe(`${appVersion}\n`);
    expect(await raftpad('--help')).toMatch(/lists the notes[^]*--profile NAME/);
    for (const command of ['check', 'member'])
      await expect(raftpad(command)).rejects.toMatchObject({
        code: 64,
        stderr: expect.stringContaining('npm install'),
      });
  });

  it('lets two ordinary users write a note together', story, async ({ onTestFailed }) => {
    onTestFailed(async () => {
      for (const user of [ana, bo]) await user.screenshot(`failed-${user.profile}`);
    });

    await step('the first launch opens a sandboxed window', async () => {
      await Promise.all([ana.start(), bo.start()]);
      for (const user of [ana, bo]) await expect.poll(() => user.focusedTitle()).toContain('Raftpad');
      const status = await ana.run('cat', `/proc/${await rendererPid(ana.page)}/status`);
      expect(status).toMatch(/^NSpid:\s+\d+\s+\d+/m);
      expect(status).toMatch(/^Seccomp:\s+2$/m);
    });

    await step('Ana starts a group, and Bo opens the invite link that she copied', async () => {
      await ana.activate(ana.get('start-group').locator('summary'));
      await ana.page.locator('[data-testid=create-cluster-name]:focus').waitFor();
      await ana.typeKeys('Field team');
      for (const control of ['create-button', 'nav-cluster', 'invite-button', 'make-invite'])
        await ana.activate(control);
      await ana.activate(ana.page.getByRole('dialog').getByRole('button', { name: 'Copy' }).first());
      await expect.poll(() => ana.clipboard()).toMatch(/^raftpad:/);
      await ana.press('Escape');
      await bo.run('gio', 'open', await ana.clipboard());
      await bo.activate('confirm-button');
      for (const user of [ana, bo]) await user.untilHere(2, 2);
    });

    await step('both type at the same time', async () => {
      await ana.activate('new-note');
      await ana.page.locator('[data-testid=note-title]:focus').waitFor();
      await ana.typeKeys('Field trip');
      await ana.press('Return');
      await ana.page.locator('[data-testid=editor]:focus').waitFor();
      await ana.typeKeys('We leave at nine');
      await ana.press('Return');
      await ana.typeKeys('- [ ] Pack');
      await bo.activate(bo.get('note-item').filter({ hasText: 'Field trip' }));
      await bo.untilText('We leave at nine\n- [ ] Pack');
      await bo.get('editor').focus();
      await bo.press('Home', 'ctrl');
      await bo.press('End');
      await Promise.all([ana.typeKeys(' two tents and '), bo.typeKeys(', from the north gate.')]);
      await ana.untilText('We leave at nine, from the north gate.\n- [ ] Pack two tents and ');
    });

    await step('the release page hears nothing before Ana agrees', async () => {
      await ana.get('update-question').waitFor();
      expect(releaseRequests).toBe(0);
      await ana.activate('allow-update-checks');
      await expect.poll(() => releaseRequests).toBe(1);
      await ana.get('editor').focus();
    });

    await step('text can be copied to and pasted from other programs', async () => {
      const text = 'We leave at nine, from the north gate.\n- [ ] Pack two tents and 睡袋';
      await ana.setClipboard('睡袋');
      await expect.poll(() => ana.clipboard()).toBe('睡袋');
      await ana.press('v', 'ctrl');
      await bo.untilText(text);
      await bo.press('a', 'ctrl');
      await bo.press('c', 'ctrl');
      await expect.poll(() => bo.clipboard()).toBe(text.replace('- [ ]', '☐'));
      for (const user of [ana, bo]) await user.screenshot(`installed-${user.profile}`);
    });

    await step('the command reads and writes the notes of the running app', async () => {
      expect(await ana.run('raftpad', 'list')).toContain('Field trip');
      await ana.run('sh', '-c', 'echo 带水 | raftpad append "Field trip"');
      await bo.get('editor').filter({ hasText: '带水' }).waitFor();
      await expect(ana.run('raftpad', 'cat', 'Nothing')).rejects.toMatchObject({ code: 66 });
    });

    await step('a backup is saved in the native dialog, and opens from the file manager', async () => {
      await ana.activate('nav-settings');
      await ana.activate('save-backup');
      await expect.poll(() => ana.focusedTitle()).toContain('Save a Backup');
      await ana.press('a', 'ctrl');
      await ana.typeKeys('trip');
      await ana.screenshot('installed-save-dialog');
      // Electron 41's save dialog has no default button for Enter.
      await ana.press('s', 'alt');
      await ana.get('backup-outcome').filter({ hasText: 'trip.raftpad' }).waitFor();
      await ana.run('mv', 'trip.raftpad', '小组 备份.raftpad');
      await ana.run('gio', 'open', '小组 备份.raftpad');
      await ana.get('nothing-to-import').waitFor();
      await ana.activate('confirm-button');
    });

    await step('after a newer package is installed, a restart keeps what Bo has just typed', async () => {
      const deb = await buildVersion('99.0.0', path.join(system.root, 'home'));
      await execute(system.asRoot('dpkg', '--install', path.join('/home', path.basename(deb))));
      await bo.get('update').filter({ hasText: '99.0.0 is installed' }).waitFor();
      await bo.screenshot('installed-restart');
      await bo.get('editor').focus();
      await bo.press('End', 'ctrl');
      await bo.typeKeys('and a map');
      await bo.get('restart-app').focus();
      await Promise.all([bo.ended(), bo.pressToLaunch()]);
      const failure = (error: unknown) => String(error);
      await expect.poll(() => bo.run('raftpad', 'cat', 'Field trip').catch(failure), patiently).toContain('and a map');
      await expect.poll(() => bo.focusedTitle().catch(failure), patiently).toContain('Raftpad');
    });

    await step('Ctrl+Q and --quit exit cleanly', async () => {
      await Promise.all([ana.ended(), ana.press('q', 'ctrl')]);
      await bo.run('raftpad', '--quit');
      await expect
        .poll(
          () =>
            bo.run('raftpad', 'list').then(
              () => 'running',
              () => 'stopped',
            ),
          patiently,
        )
        .toBe('stopped');
    });
  });
});
