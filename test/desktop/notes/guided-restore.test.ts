import { mkdir } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { writeNote } from '../../support/members/notes.ts';
import { step } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { backUpTo, confirmKey, enterKey, untilAlone } from '../support/backups.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop({ noOtherNote: 'the test counts the notes that come back' });

it('a new laptop gets back the private notes, a group of one, and the unsent work of a group that it joins', async () => {
  const folder = desktop.file('stick');
  await mkdir(folder);
  let bo = await desktop.members.start({ name: 'Bo', mdns: true, votes: 'keep' });
  await bo.call('create', { clusterName: 'Camp' });
  const plan = await writeNote(bo, 'Plan', 'Day 1');
  let key = '';

  await step('Ana is backed up with unsent work, and loses her laptop', async () => {
    const old = await desktop.start('Old', '--no-mdns');
    await old.createCluster('Diary', 'Ana');
    await old.createNote('Monday');
    await old.page
      .evaluate(
        `(async () => {
      const call = (method, params) => raftpad.callGroup({ folder: 'member-private', method, params });
      await call('create', { clusterName: 'Private' });
      await call('notes.create', { title: 'Appraisals' });
      await raftpad.showGroup({ folder: 'member-2' });
    })()`,
      )
      .catch(() => undefined); // the page reloads
    await old.get('create-laptop-name').fill('Ana');
    await old.get('join-address').fill((await bo.call('createInvite', {})).link);
    await old.get('join-address-button').click();
    await old.get('confirm-button').click();
    await old.openNote('Plan');
    await bo.until('Ana votes', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 2);
    key = await backUpTo(old, folder);
    await old.get('group-backup').filter({ hasText: 'Last backed up' }).nth(2).waitFor();
    await bo.end('SIGKILL');
    await untilAlone(old, 'member-2');
    await old.openNote('Plan');
    await old.type('37 nests. ');
    await old.close();
    bo = await desktop.members.restart(bo);
    await bo.until('the majority is lost', ({ cluster }) => cluster?.lostMajority !== null);
  });

  const app = await desktop.start('New');
  await step('she chooses the folder on a new laptop', async () => {
    await app.chooseInDialogs(folder);
    await app.get('restore-folder').click();
    await enterKey(app, key);
    await app.get('restore-choice').nth(2).waitFor();
    await checkScreen(app, 'restore-folder');
    await app.get('confirm-button').click();
    expect(await confirmKey(app)).not.toBe(key);
    await app.page.locator('[data-testid=restore-step][data-state=done]').nth(1).waitFor();
    expect(await app.get('ask-to-join').isDisabled(), 'before she says what happened').toBe(true);
    await app.get('old-laptop-lost').click();
    await app.get('vouch-yes').click();
    await app.get('join-address').waitFor();
    await checkScreen(app, 'restore-steps');
  });

  await step('she puts off joining, and is reminded at the next launch', async () => {
    await app.get('leave-restore').click();
    await app.get('note-item').filter({ hasText: 'Appraisals' }).waitFor();
    await app.close();
    await app.start();
    await app.get('restore-banner').filter({ hasText: 'Camp' }).waitFor();
    await checkScreen(app, 'restore-banner');
    await app.get('continue-restore').click();
  });

  await step('Bo replaces the lost laptop', async () => {
    await app.get('restore-step').getByTestId('ask-to-join').click();
    const { joinRequests } = await bo.until('she asks', (status) => status.joinRequests.length > 0);
    expect(joinRequests).toMatchObject([{ name: 'Ana', lostLaptops: [{ name: 'Ana' }] }]);
    const { member, code, lostLaptops } = joinRequests[0]!;
    await bo.call('approveReplacement', { member, code, lost: lostLaptops![0]!.member });
    await app.get('restore-banner').filter({ hasText: 'Your notes are back' }).waitFor();
  });

  const groups = await app.page.evaluate<{ lines: { name: string }[] }>('raftpad.groups()');
  expect(groups.lines.map(({ name }) => name).sort()).toEqual(['Camp', 'Diary', 'Private']);
  const member = await app.connectToMember();
  expect((await member.call('found.list', {})).texts).toEqual([]);
  expect((await bo.call('notes.read', { note: plan, linearizable: true })).text).toContain('37 nests');
  expect((await member.call('status', {})).automaticBackups).toMatchObject({
    folder,
    isEncrypted: true,
    failure: null,
  });
  member.close();

  await step('a backup of another group that is nearby offers to join it', async () => {
    const chen = await desktop.members.start({ name: 'Chen', mdns: true });
    await chen.call('create', { clusterName: 'Club' });
    const { path } = await chen.call('backup.save', { path: desktop.file('club.raftpad') });
    await app.get('close-restore').click();
    await app.get('restore-banner').waitFor({ state: 'detached' });
    await app.page.evaluate(`raftpad.showGroup({ folder: 'member-3' })`).catch(() => undefined); // the page reloads
    await app.get('nearby-cluster').filter({ hasText: 'Club' }).waitFor();
    await app.chooseInDialogs(path);
    await app.unfold('other-ways');
    await app.get('restore-backup').click();
    await app.get('confirm-dialog').filter({ hasText: 'still exists' }).waitFor();
    await checkScreen(app, 'restore-nearby');
    await app.get('confirm-button').click();
    await app.get('old-laptop-kept').click();
    await app.get('restore-step').getByTestId('ask-to-join').click();
    await chen.until('she asks', ({ joinRequests }) => joinRequests.length === 1);
  });
});
