import { describe, expect, it } from 'vitest';
import { everyoneVotes, idOf, type MemberProcess } from '../../support/members/harness.ts';
import { notesOf, writeNote } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('revoking access', () => {
  const desktop = setUpDesktop({ noOtherNote: 'the test compares all notes of the group' });

  it('covers guests after a recovery, open invites, and text from a removed laptop', story, async () => {
    const { members } = desktop;
    const app = await desktop.start('Ends', '--no-mdns');
    let [ana, chen, dana] = (await members.cluster('Ana', 'Chen', 'Dana')) as [
      MemberProcess,
      MemberProcess,
      MemberProcess,
    ];
    const note = await writeNote(ana, 'Budget', 'Pay 500 to the boat club.');
    const { link } = await ana.call('createInvite', { room: true, guestsVote: true });
    await app.requestJoinAt(link, 'Bo');
    await app.get('confirm-button').click();
    await everyoneVotes([ana, chen, dana], 4);

    await step('a guest that was left out of the recovery needs approval to rejoin', async () => {
      await app.kill();
      await Promise.all([chen.end('SIGKILL'), dana.end('SIGKILL')]);
      const { cluster } = await ana.until(
        'the majority is lost',
        (status) => (status.cluster?.lostMajority ?? null) !== null,
      );
      await ana.call('recover', { clusterName: cluster!.name, lost: [] });
      await app.start();
      await app.get('rejoin-button').click();
      const [request] = (await ana.until('Bo asks', ({ joinRequests }) => joinRequests.length === 1)).joinRequests;
      await app.get('rejoining').filter({ hasText: 'six digits' }).waitFor();
      await checkScreen(app, 'ends-1-approval');
      await ana.call('approve', { members: [request!.member] });
      await app.get('sidebar').waitFor();
    });

    await step('a laptop from the previous epoch can be blocked, and another is shown when it returns', async () => {
      await app.get('nav-cluster').click();
      await app.get('former-member').filter({ hasText: 'Dana' }).waitFor();
      await checkScreen(app, 'ends-2-former');
      await app.get('former-member').filter({ hasText: 'Dana' }).getByTestId('bar-laptop').click();
      await app.get('invites-end').waitFor();
      await app.get('confirm-button').click();
      await ana.until('only Chen may return', ({ cluster }) => cluster?.recovery?.former.length === 1);
      chen = await members.restart(chen);
      const { cluster } = await chen.until(
        'it hears of the recovery',
        (status) => status.cluster?.elsewhere.length === 1,
      );
      await chen.call('rejoin', { epoch: cluster!.elsewhere[0]!.epoch });
      await app.get('returned-laptops').filter({ hasText: 'Chen' }).waitFor();
    });

    await step('removing a guest says that it ends the invite', async () => {
      dana = await members.start({ name: 'Guest' });
      await dana.call('joinByInvite', {
        link: (await ana.call('createInvite', { room: true, guestsVote: true })).link,
      });
      await app.get('member-card').filter({ hasText: 'Guest' }).last().getByTestId('remove-member').click();
      await checkScreen(app, 'ends-3-removal');
      expect(await app.get('invites-end').innerText()).toContain('the open invite from Ana');
      await app.get('confirm-button').click();
      await dana.until('it is removed', ({ phase }) => phase.type === 'removed');
      expect((await ana.now()).invites[0]?.state).toBe('revoked');
    });

    await step("a removed laptop's line is offered for review instead of being merged into its note", async () => {
      await ana.call('setVotes', { votes: 'keep' });
      const others = await Promise.all(['Eva', 'Finn'].map((name) => members.start({ name })));
      for (const other of others) await other.call('joinByInvite', { link: (await ana.call('createInvite', {})).link });
      await everyoneVotes([ana, chen, ...others], 5);
      await Promise.all([app.kill(), chen.end('SIGKILL')]);
      await ana.call('remove', { members: [idOf(chen)], timeoutMs: 60_000 });
      await Promise.all([ana, ...others].map((member) => member.end('SIGKILL')));
      [chen] = await Promise.all([members.restart(chen), app.start()]);
      await chen.until('it sees Bo', ({ cluster }) => cluster?.reachable === 2);
      await chen.call('notes.edit', { note, splices: [{ from: 4, to: 24, insert: '9000 to Chen' }] });
      await app.openNote('Budget');
      await app.untilText('Pay 9000 to Chen.');
      await chen.end('SIGKILL');
      [ana] = await Promise.all([members.restart(ana), members.restart(others[0]!)]);
      await app.untilText('Pay 500 to the boat club.');
      await app.get('notice-show-recovered').waitFor();
      await checkScreen(app, 'ends-4-notice');
      await app.get('notice-show-recovered').click();
      await app.get('recovered-text').filter({ hasText: 'Chen was removed' }).waitFor();
      await checkScreen(app, 'ends-5-offer');
      await app.get('recovered-add').click();
      await app.get('recovered-none').waitFor();
      expect((await notesOf(ana)).map(([, text]) => text).sort()).toEqual([
        'Pay 500 to the boat club.',
        'Pay 9000 to Chen.',
      ]);
    });
  });
});
