import { beforeAll, describe, expect, it } from 'vitest';
import { everyoneVotes, type MemberProcess } from '../../support/members/harness.ts';
import { notesOf } from '../../support/members/notes.ts';
import { backdateLastSeen } from '../../support/members/sightings.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

/** Ana uses the app. The others run the same member headless. */
describe('in a group of five that the app created', () => {
  const desktop = setUpDesktop({ noOtherNote: 'the test compares all notes of the group' });
  let ana: DesktopApp;
  let others: MemberProcess[];

  beforeAll(async () => {
    [ana, ...others] = await Promise.all([
      desktop.start('Ana', '--no-mdns'),
      ...['Bo', 'Chen', 'Dee', 'Eli'].map((name) => desktop.members.start({ name })),
    ]);
    await ana.createCluster('Camp', 'Ana');
    const client = await ana.connectToMember();
    const [address] = (await client.call('status', {})).self.addresses;
    await Promise.all(others.map((member) => member.call('requestJoin', { address: address! })));
    await ana.get('join-request').nth(3).waitFor();
    await client.call('approve', { members: others.map(({ status }) => status.self.member) });
    client.close();
    await everyoneVotes(others, 5);
    await ana.createNote('Plan');
    await ana.untilSaved();
  });

  it('three members come back the next morning, write, and remove the other two', story, async () => {
    await step(
      'after everyone quits and only two return, an attempt to invite someone lists the missing laptops',
      async () => {
        await ana.close();
        for (const member of others) await member.end('SIGTERM');
        await backdateLastSeen(`${ana.dataFolder}/member`, 15);
        await Promise.all([ana.start(), desktop.members.restart(others[0]!)]);
        await ana.untilHere(2, 5);
        await ana.get('nav-cluster').click();
        await ana.get('invite-button').click();
        expect(await ana.get('needs-majority').innerText()).toMatch(/(\w+, ){2}or \w+ is here/);
        expect(await ana.get('make-invite').isDisabled()).toBe(true);
        await ana.get('close-button').click();
      },
    );

    await step('the offer to continue without them says that the other laptop can rejoin', async () => {
      await ana.reportLostLaptop();
      await ana.get('recover-button').click();
      await ana.get('confirm-dialog').filter({ hasText: 'Bo is online and can rejoin with one click' }).waitFor();
      await ana.get('cancel-button').click();
    });

    await step('the three laptops that quit first form a majority, and can commit', async () => {
      const chen = await desktop.members.restart(others[1]!);
      await ana.get('to-notes').click();
      await ana.openNote('Plan');
      await ana.type('Tuesday');
      await ana.untilPersisted('Tuesday');
      await ana.untilSaved();
      expect(await notesOf(chen)).toEqual([['Plan', 'Tuesday']]);
    });

    await step('the Laptops page can remove laptops that have not been seen for two weeks', async () => {
      await ana.get('nav-raft').click();
      await ana.get('role-row').filter({ hasText: 'Dee' }).filter({ hasText: 'progress unknown' }).waitFor();
      await ana.get('to-laptops').click();
      await ana
        .get('unseen-laptops')
        .filter({ hasText: /(Dee and Eli|Eli and Dee) have not been seen/ })
        .waitFor();
      await ana.get('remove-unseen').scrollIntoViewIfNeeded();
      await checkScreen(ana, 'next-morning-unseen');
      await ana.get('remove-unseen').click();
      await ana.get('confirm-button').click();
      await ana.untilHere(3, 3);
      await ana.get('unseen-laptops').waitFor({ state: 'detached' });
    });
  });
});
