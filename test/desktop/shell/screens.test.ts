import { writeFile } from 'node:fs/promises';
import { beforeAll, describe, expect, it } from 'vitest';
import { addressOf, requestJoinAt, everyoneVotes, idOf, type MemberProcess } from '../../support/members/harness.ts';
import { step, stepWith, story } from '../../support/story.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { transferLeadership } from '../support/leadership.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { checkScreen } from '../support/appearance.ts';

/**
 * Checks the appearance of all screens, except for storage problems (storage-problems.test.ts). The other laptops are
 * headless members.
 */
describe('screens are accessible:', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;
  let ana: MemberProcess;

  beforeAll(async () => {
    [app, ana] = await Promise.all([
      desktop.start('Screens', '--no-mdns'),
      desktop.members.start({ name: 'Ana’s laptop' }),
    ]);
    await ana.call('create', { clusterName: '网络实验室' });
  });

  let screens = 0;
  const check = (name: string): Promise<void> => checkScreen(app, `${++screens}-${name}`);

  const requestJoin = async (): Promise<void> => {
    await app.requestJoinAt(addressOf(ana), 'This laptop');
    await app.get('asking').waitFor();
    await ana.until('the join request arrives', ({ joinRequests }) => joinRequests.length === 1);
  };
  const appId = (): string => ana.status.joinRequests[0]?.member ?? '';

  it('from first launch until the laptop leaves its cluster', story, async () => {
    await step('welcome', () => check('welcome'));

    await step('an invalid backup file, and the confirmation before a restore', async () => {
      await writeFile(desktop.file('letter.raftpad'), 'Dear friend');
      await app.chooseInDialogs(desktop.file('letter.raftpad'));
      await app.get('restore-backup').click();
      await app.get('restore-error').waitFor();
      await check('no-backup');
      await ana.call('backup.save', { path: desktop.file('camp.raftpad') });
      await app.chooseInDialogs(desktop.file('camp.raftpad'));
      await app.get('restore-backup').click();
      await app.get('backup-facts').waitFor();
      await check('restore');
      await app.page.keyboard.press('Escape');
    });

    await step('an unreachable address', async () => {
      await app.requestJoinAt('127.0.0.1:9', 'This laptop');
      await app.get('join-address-error').waitFor();
      await check('unreachable');
    });

    await step('an open join request', async () => {
      await requestJoin();
      await check('asking');
    });

    await step('a rejected join request', async () => {
      await ana.call('refuse', { member: appId() });
      await app.get('refused').waitFor();
      await check('refused');
      await app.get('dismiss').click();
    });

    await step('no notes yet', async () => {
      await requestJoin();
      await ana.call('approve', { members: [appId()] });
      await app.get('notes-empty').waitFor();
      await check('no-notes');
    });

    await step('a note', async () => {
      // Delay loading the new note's text. The title must be editable in the meantime, and later input must go to the
      // text.
      const release = await app.holdCalls('notes.open');
      await app.createNote('实验记录 · 第三组');
      await release();
      await app.page.locator('[data-testid=editor]:focus').waitFor();
      await app.type(
        '# Field trip\n\nCheck the **tents** and count the *pegs*.\n\n- [ ] Copy the permit\n备用电池\n\n> A quote, `code` and https://example.org\n',
      );
      await app.untilSaved();
      await check('note');
    });

    await step("an incoming join request, and a note's menu", async () => {
      const dana = await desktop.members.start({ name: 'Dana’s laptop' });
      await dana.call('requestJoin', { address: addressOf(ana) });
      await app.get('join-request').waitFor();
      await check('join-request');
      await ana.call('refuse', { member: dana.status.self.member });
      await app.get('join-request').waitFor({ state: 'detached' });
      await dana.end('SIGTERM');
      await app.get('menu-button').click();
      await app.get('delete-note').waitFor();
      await check('menu');
      await app.page.keyboard.press('Escape');
    });

    await step('several incoming join requests', async () => {
      const newcomers = await Promise.all(
        ['Emil’s laptop', '范文的电脑'].map((name) => desktop.members.start({ name })),
      );
      await requestJoinAt(ana, ...newcomers);
      await app.get('join-request').nth(1).waitFor();
      await app.get('compared').first().check();
      await check('join-requests');
      await app.get('compared').nth(1).check();
      await app.get('approve-ticked').click();
      await everyoneVotes([ana, ...newcomers], 4);
      await app.get('join-request').waitFor({ state: 'detached' });
      // Removes both at once, so that the log contains a joint configuration.
      await ana.call('remove', { members: newcomers.map(idOf) });
      await Promise.all(newcomers.map((member) => member.end('SIGTERM')));
    });

    await step('the cluster, after a joint configuration', async () => {
      await app.get('nav-raft').click();
      await app.get('log-row').first().waitFor();
      await app.resize(1280, 800);
      const member = (await app.get('role-row').first().boundingBox())!;
      const ring = (await app.page.locator('.pane.picture').boundingBox())!;
      expect(ring.y).toBeLessThan(member.y);
      expect(ring.y + ring.height).toBeLessThanOrEqual(800);
      await check('cluster');
    });

    await stepWith('posix', 'a failed and a successful transfer of leadership', async () => {
      // Click first, because the button disappears soon after the leader stops.
      const release = await app.holdCalls('handOver');
      await app.get('hand-over').click();
      await app.get('hand-over-outcome').getByRole('status').waitFor();
      await app.screenshot(`${screens}-handing-over`);
      ana.child.kill('SIGSTOP');
      try {
        await release();
        await app.get('hand-over-outcome').getByRole('alert').waitFor();
        await check('hand-over-failed');
      } finally {
        ana.child.kill('SIGCONT');
      }
      await ana.until(
        'both members are connected',
        ({ cluster }) => cluster?.writable === true && cluster.reachable === 2,
      );
      // Fails until the leader knows that both members are connected.
      await transferLeadership(ana, idOf(ana));
      await app.handOverTo({ isSelf: true });
      await check('handed-over');
    });

    await step('the confirmations before the leader leaves or is removed', async () => {
      await app.get('nav-cluster').click();
      await check('laptops');
      await app.get('leave-button').click();
      await app.get('confirm-dialog').waitFor();
      await check('leave');
      await app.page.keyboard.press('Escape');
      await app.handOverTo({ isSelf: false });
      await app.get('nav-cluster').click();
      await app.get('remove-member').click();
      await app.get('confirm-dialog').waitFor();
      await check('remove-leader');
      await app.page.keyboard.press('Escape');
    });

    await step('settings', async () => {
      await app.get('nav-settings').click();
      await app.get('language-select').waitFor();
      await check('settings');
    });

    await step('a saved backup, and the confirmation before an import', async () => {
      await app.chooseInDialogs(desktop.file('own.raftpad'));
      await app.get('save-backup').click();
      await app.get('backup-outcome').filter({ hasText: 'own.raftpad' }).waitFor();
      await app.get('backup-outcome').scrollIntoViewIfNeeded();
      await check('backup-saved');
      await app.chooseInDialogs(desktop.file('camp.raftpad'));
      await app.get('import-backup').click();
      await app.get('backup-facts').waitFor();
      await check('import');
      await app.page.keyboard.press('Escape');
    });

    await step('an open note that another laptop deletes, in the smallest window', async () => {
      await app.openNote('实验记录 · 第三组');
      await app.resize(900, 600);
      await check('small-note');
      const line = (await ana.call('notes.list', {})).notes.find(({ title }) => title.startsWith('实验记录'));
      await ana.call('notes.delete', { note: line?.note ?? '' });
      await app.get('note-gone').waitFor();
      await check('small-note-gone');
      await app.get('restore-open').click();
      await app.get('note-gone').waitFor({ state: 'detached' });
      await app.type(' Restored.');
      await app.untilPersisted(' Restored.');
      await app.get('nav-cluster').click();
      await check('small-cluster');
    });

    await step('an undone deletion, and the bin', async () => {
      const deleteNote = async (): Promise<void> => {
        await app.openNote('实验记录 · 第三组');
        await app.page.locator('article').getByTestId('menu-button').last().click();
        await app.get('delete-note').click();
      };
      await deleteNote();
      await app.get('toast-action').click();
      await app.get('editor').filter({ hasText: 'Restored.' }).waitFor();
      await deleteNote();
      await app.get('nav-bin').click();
      await app.get('bin-item').waitFor();
      await check('small-bin');
      await app.get('restore-note').press('Enter');
      await app.get('bin-item').waitFor({ state: 'detached' });
      await app.openNote('实验记录 · 第三组');
      await app.untilPersisted(' Restored.');
    });

    await step('the removal of this laptop', async () => {
      const self = ana.status.cluster?.members.find((member) => !member.self);
      await ana.call('remove', { members: [self?.member ?? ''] });
      await app.get('removed').waitFor();
      await check('small-removed');
      await app.get('put-away').click();
    });

    await step('a lost majority, and leaving without it', async () => {
      await requestJoin();
      await ana.call('approve', { members: [appId()] });
      await app.get('nav-cluster').click();
      await ana.until('both vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 2);
      await ana.end('SIGKILL');
      await app.get('laptops-safety').filter({ hasText: 'is away. You can keep writing' }).waitFor();
      await check('small-no-majority');
      await app.get('leave-button').click();
      await app.get('needs-majority').waitFor();
      await check('small-leave-anyway');
      await app.get('confirm-button').click();
      await app.get('welcome').waitFor();
    });
  });
});
