import { beforeAll, describe, expect, it } from 'vitest';
import { everyoneVotes, idOf, joinAt, type MemberProcess } from '../../support/members/harness.ts';
import { isRunning, killIfRunning } from '../../support/processes.ts';
import { step, stepWith, story } from '../../support/story.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { captureScreen, checkScreen } from '../support/appearance.ts';

describe('the window', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;
  let ana: MemberProcess;
  let bo: MemberProcess;

  beforeAll(async () => {
    [app, ana, bo] = await Promise.all([
      desktop.start('Roles', '--no-mdns'),
      desktop.members.start({ name: 'Ana’s laptop', awaySeconds: 2 }),
      desktop.members.start({ name: 'Bo’s ThinkPad', awaySeconds: 2 }),
    ]);
    await ana.call('create', { clusterName: 'Field team', votes: 'shrink' });
    await joinAt(ana, bo);
    await app.join(ana, 'This laptop');
    await everyoneVotes([ana, bo], 3);
    await app.get('nav-raft').click();
  });

  const check = (name: string): Promise<void> => checkScreen(app, `roles-${name}`);
  const rowOf = (name: string) => app.get('role-row').filter({ hasText: name });

  it('tracks two members as they go offline and come back', story, async () => {
    await step('shows which member has not been heard from, and that the member keeps its vote for now', async () => {
      await ana.call('handOver', { to: idOf(ana) }); // the leader measures how long a member is silent
      await bo.end('SIGKILL');
      await app
        .get('cluster-attendance')
        .filter({ hasText: 'Bo’s ThinkPad isn’t responding and will vote again' })
        .waitFor();
      await app.get('log-row').filter({ hasText: 'Bo’s ThinkPad isn’t responding' }).waitFor();
      await check('silent');
      await (await app.memberCard('Bo’s ThinkPad')).getByTestId('member-since').waitFor();
    });

    await step(
      'does not claim that the offline member has the text, and only says that it is saving while typing',
      async () => {
        await app.createNote('Written by two');
        const saved = app.get('saved');
        await saved.filter({ hasText: 'Safe with the others' }).waitFor();
        await app.page.evaluate(`{
      const saved = document.querySelector('[data-testid=saved]');
      window.said = new Set([saved.innerText.trim()]);
      new MutationObserver(() => said.add(saved.innerText.trim())).observe(saved, { characterData: true, subtree: true });
    }`);
        await app.get('editor').pressSequentially('Typed without a pause.', { delay: 120 });
        await saved.filter({ hasText: 'Safe with the others' }).waitFor();
        expect(await app.page.evaluate('[...said]')).toEqual(['Safe with the others', 'Saving…']);
        expect(await app.holders()).toContainEqual(expect.stringMatching(/Bo’s ThinkPad last here .* Not yet/));
        await app.get('nav-raft').click();
      },
    );

    await step('says that new text is only on this laptop after all others have closed', async () => {
      await ana.end('SIGTERM');
      await app.get('cluster-standing').filter({ hasText: 'This laptop is the only voter' }).waitFor();
      await app.get('cluster-attendance').filter({ hasText: 'Ana’s laptop has closed' }).waitFor();
      await rowOf('Ana’s laptop').getByTestId('member-vote').filter({ hasText: 'closed' }).waitFor();
      await app.createNote('Written alone');
      await app.get('saved').filter({ hasText: 'Saved here' }).waitFor();
      await app.get('nav-raft').click();
      await check('alone');
    });

    await step('shows that all members are voters again once they return', async () => {
      [ana, bo] = await Promise.all([desktop.members.restart(ana), desktop.members.restart(bo)]);
      await app.get('cluster-standing').filter({ hasText: '3 voters' }).waitFor();
      await app.get('cluster-attendance').waitFor({ state: 'detached' });
      await app.get('note-item').filter({ hasText: 'Written alone' }).click();
      await app.get('saved').filter({ hasText: 'Safe with the others' }).waitFor();
      await app.get('nav-raft').click();
      await app.get('log-row').filter({ hasText: 'caught up and can vote' }).first().waitFor();
      await captureScreen(app, 'roles-back');
    });

    await stepWith('posix', 'can be closed at once if the transfer of leadership takes long', async () => {
      // Shows the closing screen without closing the app, for the screenshots.
      await app.electron.evaluate(({ BrowserWindow }) => {
        BrowserWindow.getAllWindows()[0]?.webContents.send('raftpad:closing');
      });
      await app
        .get('closing')
        .filter({ hasText: 'taking over' })
        .filter({ has: app.get('close-now') })
        .waitFor();
      await check('closing');
      const member = app.memberPid()!;
      process.kill(member, 'SIGSTOP');
      try {
        await app.closeWindow();
        await app.get('answer-quit').click();
        const now = app.get('close-now');
        const ended = app.ended();
        await now.click({ trial: true });
        // An ordinary click would fail, because the window closes before Playwright gets the answer.
        await now.evaluate((button: { click: () => void }) => void setTimeout(() => button.click()));
        await ended;
        // The app does not wait for a killed member to exit.
        await expect.poll(() => isRunning(member)).toBe(false);
      } finally {
        killIfRunning(member);
      }
    });
  });
});
