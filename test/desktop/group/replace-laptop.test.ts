import { mkdir } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { everyoneVotes, type MemberProcess } from '../../support/members/harness.ts';
import { step } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { backUpTo, confirmKey, enterKey } from '../support/backups.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop({ noOtherNote: 'the group loses its majority' });

it('a stolen laptop in a group of two is replaced with one answer and one confirmation', async () => {
  const folder = desktop.file('stick');
  await mkdir(folder);
  const bo = await desktop.start('Bo');
  const old = await desktop.start('Old');
  let key = '';

  await step('Ana joins a group that shows no names, is backed up, and loses her laptop', async () => {
    await bo.createCluster('Camp', 'Bo');
    await bo.createNote('Minutes');
    await bo.close();
    await bo.start();
    await old.get('nearby-cluster').filter({ hasText: 'A group of 1 laptop' }).waitFor();
    await checkScreen(old, 'nearby-unnamed');
    await old.requestJoinNearby('A group of 1 laptop', 'Ana');
    expect(await old.get('asking').innerText()).toContain('Anyone in the group can let you in');
    await bo.get('nav-cluster').click();
    await bo.get('invite-button').click();
    await bo.get('answer-request').waitFor();
    await checkScreen(bo, 'invite-with-request');
    await bo.get('answer-request').click();
    await bo.approve('Ana');
    await old.openNote('Minutes');
    const member = await old.connectToMember();
    await member.call('setLabel', { label: 'Office' });
    const voters = async () => (await member.call('status', {})).cluster?.members.filter(({ vote }) => vote);
    await expect.poll(voters).toHaveLength(2);
    await member.call('createInvite', {});
    member.close();
    key = await backUpTo(old, folder);
    await old.page.getByText('Last backed up').waitFor();
    await old.kill();
  });

  const fresh = await desktop.start('New');
  await step('she says that it is lost, and asks to join', async () => {
    await fresh.chooseInDialogs(folder);
    await fresh.get('restore-folder').click();
    await enterKey(fresh, key);
    await fresh.get('restore-choice').waitFor();
    await fresh.get('confirm-button').click();
    await confirmKey(fresh);
    await fresh.get('old-laptop-lost').click();
    await checkScreen(fresh, 'restore-old-laptop');
    await fresh.get('ask-to-join').click();
  });

  await step('Bo confirms, although he has no majority', async () => {
    await bo.get('join-request').filter({ hasText: 'Ana has lost the laptop Office' }).waitFor();
    await bo.get('invites-end').waitFor();
    expect(await bo.get('refuse').isEnabled()).toBe(true);
    await checkScreen(bo, 'replacement-card');
    await bo.get('approve').click();
    await bo.page.getByText('The lost laptop is locked out.').waitFor();
    await fresh.get('restore-banner').filter({ hasText: 'Your notes are back' }).waitFor();
    await fresh.openNote('Minutes');
    const member = await fresh.connectToMember();
    expect((await member.call('status', {})).cluster?.namesakes).toMatchObject([{ state: 'own', isFormer: true }]);
    member.close();
  });

  await step('the old laptop has to ask, and its request says that it was blocked', async () => {
    await bo.createNote('New door code');
    await old.start();
    await old.get('rejoin-button').click();
    await bo.get('earlier-laptop').filter({ hasText: 'was blocked' }).waitFor();
    await checkScreen(bo, 'blocked-request');
    await bo.get('refuse').click();
    await old.get('rejoining').filter({ hasText: 'Your request was declined' }).waitFor();
  });
});

it('the card names who is needed, and still works after continuing without them', async () => {
  const app = await desktop.start('Host', '--no-mdns');
  await app.createCluster('Club', 'Bo');
  const host = await app.connectToMember();
  const away = await Promise.all(['Ana', 'Cleo'].map((name) => desktop.members.start({ name })));
  for (const member of away) await member.call('joinByInvite', { link: (await host.call('createInvite', {})).link });
  await everyoneVotes(away, 3);
  await Promise.all(away.map((member) => member.end('SIGKILL')));
  const fresh = await desktop.members.start({ name: 'Ana' });
  await fresh.call('requestJoin', { address: (await host.call('status', {})).self.addresses[0]!, lostLaptop: {} });
  host.close();

  const needed = app.get('join-request').getByTestId('needs-majority');
  expect(await needed.innerText()).toMatch(/^(?!.*Ana).*Cleo/);
  expect(await app.get('approve').isDisabled()).toBe(true);
  await checkScreen(app, 'replacement-needs-majority');
  await app.get('card-laptop-lost').click();
  await app.get('recover-button').click();
  await app.page.getByRole('radiogroup', { name: 'Ana' }).getByTestId('missing-because-lost').check();
  await app.page.getByRole('radiogroup', { name: 'Cleo' }).getByTestId('missing-because-away').check();
  await app.get('recover-name').fill('Club');
  await checkScreen(app, 'recovery-answers');
  await app.get('confirm-button').click();
  await app.get('former-member').filter({ hasText: 'Cleo' }).waitFor();
  await app.approve('Ana');
  await fresh.until('she is in', ({ phase }) => phase.type === 'member');
});

it('a laptop that joins without a backup is offered to lock out its predecessor, which a recovery has left out', async () => {
  const [bo, old] = (await desktop.members.cluster('Bo', 'Ana')) as [MemberProcess, MemberProcess];
  await old.end('SIGKILL');
  const { cluster } = await bo.until('the majority is lost', (status) => status.cluster?.lostMajority !== null);
  await bo.call('recover', { clusterName: cluster!.name, lost: [] });
  const app = await desktop.start('Plain', '--no-mdns');
  await app.join(bo, 'Ana');
  await app.get('own-laptop-yes').click();
  await app.get('retired-laptop').filter({ hasText: 'can still rejoin' }).getByTestId('remove-previous').click();
  await app.get('confirm-button').click();
  await bo.until('it is blocked', (status) => status.cluster?.recovery?.former.length === 0);
});
