import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { promisify } from 'node:util';
import type { Notification } from 'electron';
import { _electron, type JSHandle } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { appVersion } from '../../../build/project.ts';
import { requestJoinAt, everyoneVotes, idOf, type MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { step, stepWith, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { patienceMs, type DesktopApp } from '../support/desktop.ts';
import { ProcessWatch } from '../../support/process-watch.ts';
import { setUpDesktop } from '../support/set-up.ts';

const written = {
  group: 'Field team',
  laptops: ['Anneke', 'Boris', 'Chenxi'],
  typed: { title: 'Packing checklist', text: 'Tarpaulin, binoculars, 帐篷' },
  received: { title: 'Breakfast', text: 'Porridge, blueberries' },
} as const;
const patiently = { timeout: patienceMs };

describe('the app', () => {
  const desktop = setUpDesktop();
  let latestRelease = appVersion;
  let releaseRequests = 0;
  const releasePage = createServer((request, response) => {
    releaseRequests += 1;
    response.writeHead(request.url === '/releases/latest' ? 302 : 404, { location: `tag/v${latestRelease}` }).end();
  });
  let app: DesktopApp;
  let boris: MemberProcess;
  let chenxi: MemberProcess;
  let notifications: JSHandle<Notification[]>;

  const notified = (): Promise<string[]> => notifications.evaluate((all) => all.map(({ title }) => title));
  const log = (): Promise<string> => readFile(path.join(app.dataFolder, 'logs', 'raftpad.log'), 'utf8');
  const untilResting = (): Promise<unknown> =>
    boris.until(
      'the app gave up its vote',
      ({ cluster }) => cluster?.members.some(({ demotedFor }) => demotedFor === 'resting') === true,
    );

  beforeAll(async () => {
    await once(releasePage.listen(0, '127.0.0.1'), 'listening');
    vi.stubEnv('RAFTPAD_RELEASE_PAGE', `http://127.0.0.1:${(releasePage.address() as AddressInfo).port}/releases`);
    const bundle = desktop.file('newer-member.cjs');
    const program = await readFile(process.env['RAFTPAD_MEMBER']!, 'utf8');
    await writeFile(bundle, program.replaceAll(`"${appVersion}"`, '"7.1.0"'));
    [app, boris, chenxi] = await Promise.all([
      desktop.start('Anneke', '--no-mdns'),
      desktop.members.start({ name: 'Boris' }),
      desktop.members.start({ name: 'Chenxi', bundle }),
    ]);
    // The virtual display has no desktop environment to show notifications.
    notifications = await app.electron.evaluateHandle((electron) => {
      const shown: Notification[] = [];
      electron.Notification.prototype.show = function (this: Notification) {
        shown.push(this);
      };
      return shown;
    });
    await boris.call('create', { clusterName: written.group, votes: 'shrink' });
    await app.join(boris, 'Anneke');
    await app.createNote(written.typed.title);
    await app.insert(written.typed.text);
  });
  afterAll(() => void releasePage.close());

  it('keeps serving its group in the background, from closing the window to the next login', story, async () => {
    await step('asks before closing its window, then keeps voting in the background', async () => {
      await app.closeWindow();
      await app.get('background-question').waitFor();
      await checkScreen(app, 'background-question');
      await app.page.keyboard.press('Escape');
      await app.get('background-question').waitFor({ state: 'detached' });
      await app.closeWindow();
      const closed = app.page.waitForEvent('close');
      // An ordinary click can fail, because the window closes before Playwright gets the answer.
      await app.get('answer-keep').evaluate((button: { click: () => void }) => void setTimeout(() => button.click()));
      await closed;
      await writeNote(boris, written.received.title, written.received.text);
      await everyoneVotes([boris], 2);
    });

    await step(
      'shows notifications for a join request and a newer member, and opens the window when one is clicked',
      async () => {
        await requestJoinAt(boris, chenxi);
        await expect.poll(notified, patiently).toEqual(['Chenxi wants to join']);
        await boris.call('approve', { members: [idOf(chenxi)] });
        await expect.poll(notified, patiently).toEqual(['Chenxi wants to join', 'Raftpad 7.1.0 is available']);
        await app.reopenWindow(() => notifications.evaluate((all) => all.at(-1)?.emit('click')));
        await app.untilCommitted(written.received.text);
        await app.get('update').filter({ hasText: 'Chenxi already uses it' }).waitFor();
        await app.get('dismiss-update').click();
        await app.get('update').waitFor({ state: 'detached' });
      },
    );

    await step('asks before it contacts the release page, and checks on request even after a no', async () => {
      await app.get('update-question').waitFor();
      await checkScreen(app, 'update-question');
      await app.get('decline-update-checks').click();
      await app.get('update-question').waitFor({ state: 'detached' });
      await app.get('nav-settings').click();
      expect(releaseRequests).toBe(0);
      await app.get('check-now').click();
      await expect.poll(() => releaseRequests).toBe(1);
    });

    await step('announces a newer version on the release page, and links to it', async () => {
      latestRelease = '7.2.0';
      // On other platforms, this would modify the user account running the tests.
      if (process.platform === 'linux') await app.get('start-at-login').check();
      await app.get('check-for-updates').check();
      await app.get('update').filter({ hasText: '7.2.0' }).waitFor();
      await app.page.evaluate(`document.querySelector('section:has([data-testid=keep-running])').scrollIntoView()`);
      await checkScreen(app, 'background-settings');
      const opened = await app.electron.evaluateHandle(({ shell }) => {
        const addresses: string[] = [];
        shell.openExternal = (address) => Promise.resolve(void addresses.push(address));
        return addresses;
      });
      await app.get('update').getByTestId('update-changes').click();
      await expect.poll(() => opened.jsonValue()).toEqual([expect.stringMatching(/\/releases\/tag\/v7\.2\.0$/)]);
    });

    await step('lists the licences of its packages', async () => {
      await app.get('show-licences').click();
      const licence = app.get('licence').filter({ hasText: '@codemirror/commands' });
      await licence.click();
      await licence.getByText('Permission is hereby granted').waitFor();
      await checkScreen(app, 'licences');
      await app.page.keyboard.press('Escape');
    });

    await stepWith('posix', 'gives up its vote while the laptop sleeps', async () => {
      await everyoneVotes([boris], 3);
      const pid = app.memberPid()!;
      // Simulate suspend: the OS freezes all processes as soon as the listeners return.
      await app.electron.evaluate(({ powerMonitor }, member) => {
        powerMonitor.emit('suspend');
        process.kill(member, 'SIGSTOP');
      }, pid);
      await untilResting().finally(() => process.kill(pid, 'SIGCONT'));
      await app.electron.evaluate(({ powerMonitor }) => powerMonitor.emit('resume'));
      await everyoneVotes([boris], 3);
    });

    await step('saves a report that contains no user-written text', async () => {
      const client = await app.connectToMember();
      // The app replaces all its connections on waking.
      await expect.poll(async () => (await client.call('status', {})).cluster?.reachable, patiently).toBe(3);
      const { link } = await client.call('createInvite', {});
      client.close();
      await app.electron.evaluate((_, secret) => console.error(`An error with ${secret}`), link);
      await app.chooseInDialogs(desktop.file('report.json'));
      await app.get('save-report').click();
      await app.get('toast').filter({ hasText: 'report.json' }).waitFor();

      const text = await readFile(desktop.file('report.json'), 'utf8');
      expect(JSON.parse(text)).toMatchObject({
        versions: { app: appVersion },
        member: { status: { cluster: { reachable: 3 } } },
      });
      for (const part of ['shell: An error with', 'member: raftpad: phase member', '"type": "group"'])
        expect(text).toContain(part);
      const { group, laptops, typed, received } = written;
      const words = [group, ...laptops, ...Object.values(typed), ...Object.values(received)].join(' ').split(/[ ,]+/);
      // Strip the peer IDs, which could contain a short word by chance.
      const searched = text.replace(/12D3[\w…]+/g, '').toLowerCase();
      expect([...words, link.slice(-20)].filter((word) => searched.includes(word.toLowerCase()))).toEqual([]);
    });

    await step('logs which process was killed', async () => {
      app.killMember();
      await expect.poll(log, patiently).toMatch(/The process Raftpad member was killed.*is running/s);
      await everyoneVotes([boris], 3);
    });

    await step(
      'closes its window without asking again, and gives up its vote before the system shuts down',
      async () => {
        await Promise.all([app.page.waitForEvent('close'), app.closeWindow()]);
        await Promise.all([
          app.electron.evaluate(({ powerMonitor }) => void setTimeout(() => powerMonitor.emit('shutdown'))),
          app.ended(),
        ]);
        await untilResting();
      },
    );

    await stepWith('linux', 'gives way to a newer version, which starts in the folder of its launch', async () => {
      await app.start();
      const marker = desktop.file('newer version started');
      const { dir: folder, base: name } = path.parse(marker);
      const launch = btoa(JSON.stringify({ version: '7.2.0', execPath: '/usr/bin/touch', args: [name] }));
      await Promise.all([
        app.electron.evaluate(
          ({ app: electron }, { directory, data }) =>
            void setTimeout(() => electron.emit('second-instance', {}, ['raftpad'], directory, data)),
          { directory: folder, data: { launch } },
        ),
        app.ended(),
      ]);
      await expect.poll(() => existsSync(marker), patiently).toBe(true);
    });

    await stepWith('linux', 'starts at login without a window, and opens one when launched again', async () => {
      const home = path.dirname(app.dataFolder);
      const entry = await readFile(path.join(home, 'autostart', 'Raftpad-Anneke.desktop'), 'utf8');
      const [executablePath = '', ...args] = /^Exec="(.*)"$/m.exec(entry)![1]!.split('" "');
      const env = { ...process.env, XDG_CONFIG_HOME: home, XDG_STATE_HOME: path.join(home, 'state') };
      const hidden = await _electron.launch({ executablePath, args, env, ...patiently });
      const watch = new ProcessWatch('The hidden app', hidden.process());
      onTestFinished(() => watch.killAll());
      await everyoneVotes([boris], 3);
      expect(hidden.windows()).toEqual([]);

      await promisify(execFile)(
        executablePath,
        args.filter((argument) => argument !== '--hidden'),
        { env },
      );
      const page = await hidden.firstWindow(patiently);
      await page.getByTestId('nav-settings').click(patiently);
      await page.getByTestId('about-update').filter({ hasText: '7.2.0' }).waitFor(patiently);
      expect(await page.getByTestId('update').count()).toBe(0);
      expect(await page.getByTestId('start-at-login').isChecked()).toBe(true);
    });
  });
});
