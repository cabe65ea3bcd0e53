import { afterEach, expect, test } from 'vitest';
import { writeNote } from '../member/support/notes.ts';
import { memberOfRelease } from '../compatibility/updates/updating-group.ts';
import { step } from '../support/story.ts';
import {
  expectAllConnected,
  expectEverythingWorks,
  expectTextReplicates,
  shortLog,
} from './support/everything-works.ts';
import { Lan, type Laptop, makeLeader } from './support/lan.ts';
import { applyTopology, waitForRoute, topologies } from './support/topologies.ts';

let lan: Lan;
afterEach(() => lan.close());

const loses = (laptop: Laptop, other: Laptop): Promise<unknown> =>
  laptop.member.until(`it has lost ${other.name}`, ({ cluster }) =>
    (cluster?.members ?? []).some(({ member, connected }) => member === other.id && !connected),
  );

test('a 0.4 laptop works alongside announced addresses and relayed connections, but never acts as a relay', async () => {
  lan = await Lan.open();
  const options = { ...shortLog, votes: 'keep', mdns: false } as const;
  const wired = await lan.network.addMachine();
  const [shelf, old, ana, bo] = await Promise.all([
    lan.add('Shelf', wired, { ...options, announce: `${wired.address()}:47101` }),
    lan.add('Old', undefined, { ...shortLog, mdns: false, bundle: await memberOfRelease('0.4') }),
    lan.add('Ana', undefined, options),
    lan.add('Bo', undefined, options),
  ]);

  await step('invites admit a member with an announced address and another laptop, and everything works', async () => {
    await old.member.call('create', { clusterName: 'Office', votes: 'keep' });
    await shelf.member.call('joinByInvite', { link: (await old.member.call('createInvite', {})).link });
    await ana.member.call('joinByInvite', { link: (await shelf.member.call('createInvite', {})).link });
    await expectEverythingWorks([shelf, old, ana], { inviter: old, newcomer: bo });
  });

  await step('the old laptop leads laptops that can reach nobody else, but does not relay for them', async () => {
    await makeLeader(old);
    await applyTopology([old, shelf, ana, bo], topologies.star);
    await Promise.all([loses(ana, bo), loses(bo, shelf), loses(shelf, ana)]);
    await expectTextReplicates([old, shelf, ana, bo], await writeNote(ana.member, 'Around Old'));
  });

  await step(
    'the old laptop keeps writing while Shelf relays for the others, who cannot reach it through Shelf',
    async () => {
      await applyTopology([shelf, old, ana, bo], topologies.star);
      await Promise.all([
        waitForRoute(ana, bo, shelf),
        loses(ana, old),
        loses(bo, old),
        waitForRoute(old, shelf, null),
      ]);
      await makeLeader(shelf);
      await expectTextReplicates([old, shelf, ana, bo], await writeNote(old.member, 'Around Shelf'));
    },
  );

  await applyTopology(lan.laptops, topologies.whole);
  await expectAllConnected(lan.laptops);
  expect(
    lan.laptops.flatMap(({ member }) => member.notices).filter(({ type }) => /frame|stranger|differ/.test(type)),
  ).toEqual([]);
});
