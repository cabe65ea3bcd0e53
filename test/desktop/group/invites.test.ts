import jsQR from 'jsqr';
import { beforeAll, describe, expect, it } from 'vitest';
import { addressOf, everyoneVotes, type MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { step, stepWith, story } from '../../support/story.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { captureScreen, checkScreen } from '../support/appearance.ts';
import { readPng } from '../support/png.ts';

/** The other laptops are headless members. */
describe('an invite', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;
  let ana: MemberProcess;
  let chen: MemberProcess;
  let dana: MemberProcess;
  let link: string;

  beforeAll(async () => {
    [app, ana] = await Promise.all([
      desktop.start('Invites', '--no-mdns'),
      desktop.members.start({ name: 'Ana’s laptop' }),
    ]);
    await ana.call('create', { clusterName: '网络实验室' });
    ({ link } = await ana.call('createInvite', {}));
  });

  const capture = (name: string): Promise<void> => captureScreen(app, `invites-${name}`);
  const check = (name: string): Promise<void> => checkScreen(app, `invites-${name}`);
  /** Simulates the OS opening a link while the app is running. */
  const open = (opened: string): Promise<void> =>
    app.electron.evaluate(({ app: electron }, argument) => {
      electron.emit('second-instance', {}, ['/opt/Raftpad/raftpad', argument], '/');
    }, opened);

  it('admits a laptop to a group, and explains each way it can fail', story, async () => {
    await step('shows an inline error if it is incomplete', async () => {
      await app.get('join-address').fill(link.slice(0, -20));
      await app.page.getByText('This is an invite').waitFor();
      await app.get('join-address-button').click();
      await app.get('join-address-error').filter({ hasText: 'end of this invite link is missing' }).waitFor();
      await check('cut-off');
    });

    await step('shows the inviter, and is not used before the person confirms', async () => {
      await app.get('create-laptop-name').fill('Bo’s ThinkPad');
      await app.get('join-address').fill(link);
      await app.get('join-address-button').click();
      await app.get('invitation').filter({ hasText: 'Ana’s laptop has invited you' }).waitFor();
      expect(await app.get('invited-laptop-name').inputValue()).toBe('Bo’s ThinkPad');
      expect(await app.get('join-address').inputValue()).toBe('');
      await check('invited');
      await app.get('cancel-button').click();
      expect((await ana.call('status', {})).invites.map(({ state }) => state)).toEqual(['open']);
    });

    await stepWith('posix', 'can be cancelled while the laptop looks for a member', async () => {
      ana.child.kill('SIGSTOP');
      await open(link);
      await app.get('invited-laptop-name').fill('Bo’s ThinkPad');
      await app.get('confirm-button').click();
      await app.get('joining').waitFor();
      await check('joining');
      await app.get('cancel-join').click();
      await app.get('join-address').waitFor();
      ana.child.kill('SIGCONT');
    });

    await step('cannot be used while a join request is open', async () => {
      await app.requestJoinAt(addressOf(ana), 'Bo’s ThinkPad');
      await app.get('join-code').waitFor();
      await open(link);
      await app.get('confirm-button').click();
      await app.get('confirm-dialog').filter({ hasText: 'already asking to join' }).waitFor();
      await check('while-asking');
      await app.page.keyboard.press('Escape');
      await app.get('cancel-join').click();
      await app.get('join-address').waitFor();
    });

    await step('explains that it was revoked, was used or has expired', async () => {
      const expired = await ana.call('createInvite', { expiresInMs: 1_000 });
      const revoked = await ana.call('createInvite', {});
      await ana.call('revokeInvite', { invite: revoked.invite });
      await open(revoked.link);
      await app.get('confirm-button').click();
      await app.get('invite-failed').filter({ hasText: 'was revoked' }).waitFor();
      await check('revoked');
      await app.get('dismiss').click();

      const used = await ana.call('createInvite', {});
      chen = await desktop.members.start({ name: 'Chen’s Air' });
      await chen.call('joinByInvite', { link: used.link });
      await open(used.link);
      await app.get('confirm-button').click();
      await app.get('invite-failed').filter({ hasText: 'has already been used' }).waitFor();
      await capture('used');
      await app.get('dismiss').click();
      await everyoneVotes([ana, chen]);
      await chen.call('leave', {});

      await open(expired.link);
      await app.get('confirm-button').click();
      await app.get('invite-failed').filter({ hasText: 'has expired' }).waitFor();
      await capture('expired');
      await app.get('dismiss').click();
    });

    await step('adds this laptop to the cluster on Enter in the name field', async () => {
      await open(link);
      await app.get('invited-laptop-name').press('Enter');
      await app.get('sidebar').waitFor();
      await everyoneVotes([ana], 2);
      expect(ana.status.cluster?.members.map(({ name }) => name)).toContain('Bo’s ThinkPad');
    });

    await step('offers to add another cluster alongside this one, but not the current cluster again', async () => {
      await chen.call('create', { clusterName: 'Reading group' });
      await open((await chen.call('createInvite', {})).link);
      await app.get('invitation').filter({ hasText: 'Your other notes stay where they are' }).waitFor();
      await check('other-cluster');
      await open(link);
      await app.get('confirm-dialog').filter({ hasText: 'already in 网络实验室' }).waitFor();
      await capture('same-cluster');
      await open('raftpad://join/whatever');
      await app.get('confirm-dialog').filter({ hasText: 'does not work' }).waitFor();
      await capture('unreadable');
      await app.get('confirm-button').click();
    });

    await step('can be created, shown as a link and as the same QR code, and revoked', async () => {
      await app.get('nav-cluster').click();
      await app.get('invite-button').click();
      await check('make');
      await app.get('invite-period').selectOption('day');
      await app.get('make-invite').click();
      await app.get('qr-code').waitFor();
      const made = await app.get('invite-link').inputValue();
      expect(await ana.call('readInvite', { link: made })).toMatchObject({
        inviter: 'Bo’s ThinkPad',
        standing: 'same',
      });
      await check('made');
      const { pixels, width, height } = readPng(await app.get('qr-code').screenshot());
      expect(jsQR(pixels, width, height)?.data).toBe(made);
      await app.get('open-invites').getByTestId('revoke-invite').first().click();
      await app.get('invite-taken').filter({ hasText: 'Revoked by' }).waitFor();
      await check('ended');
      dana = await desktop.members.start({ name: 'Dana’s Framework' });
      await expect(dana.call('joinByInvite', { link: made })).rejects.toThrow('invite-revoked');
    });

    await step('a room invite lists its guests, and the app offers to remove them', async () => {
      await ana.call('notes.delete', { note: await writeNote(ana, 'Marks', '') });
      await (await app.connectToMember()).call('notes.list', { linearizable: true });
      await app.get('close-button').click();
      await app.get('invite-button').click();
      await app.get('invite-for-room').check();
      await app.get('invite-to-this-group').click();
      expect(await app.get('guests-vote').isChecked()).toBe(false);
      await app.get('guests-vote').check();
      await app.get('make-invite').click();
      await dana.call('joinByInvite', { link: await app.get('invite-link').inputValue() });
      await app.get('guest-list').filter({ hasText: 'Dana’s Framework' }).waitFor();
      await check('room');
      await app.get('end-invite').click();
      await app.get('keep-guests').click();
      await app.get('close-button').click();
      await app.get('guests-offer').waitFor();
      await app.closeWindow();
      await app.get('guests-dialog').waitFor();
      await check('guests');
      await app.get('confirm-button').click();
      await app.get('background-question').waitFor();
      await dana.until('it is removed', ({ phase }) => phase.type === 'removed');
    });
  });
});
