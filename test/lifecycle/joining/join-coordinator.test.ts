import { expect, it } from 'vitest';
import { supportedFeatureLevel } from '../../../src/notes/supported-level.ts';
import { findCluster } from '../../../src/lifecycle/joining/join-by-request.ts';
import { tagOf } from '../../../src/membership/peers/laptop-tags.ts';
import { JoinCoordinator, type ClusterEntry } from '../../../src/lifecycle/joining/join-coordinator.ts';
import type { JoinAnswer, NearbyPeer } from '../../../src/network/types.ts';
import { asLogIndex, asMemberId, asTerm } from '../../../src/raft/types.ts';
import { MemberEvents } from '../../../src/rpc/member-events.ts';
import { systemClock } from '../../../src/system/clock.ts';
import { systemRandomness } from '../../../src/system/randomness.ts';
import { SerialQueue } from '../../../src/system/serial-queue.ts';

const ana: NearbyPeer = {
  peer: asMemberId('12D3KooWAnaAnaAna'),
  name: 'Ana',
  appVersion: '1.0.0',
  addresses: [],
  cluster: { id: 'c'.repeat(32), name: 'Field team', memberCount: 1, featureLevel: supportedFeatureLevel },
  membership: { type: 'stranger' },
};
const approved: JoinAnswer = {
  type: 'approved',
  clusterId: 'c'.repeat(32),
  clusterName: 'Field team',
  configurationIndex: asLogIndex(7),
  term: asTerm(2),
  epoch: 0,
  members: [],
};

it('An approved laptop remains in the `asking` phase until its disk is ready, and rejects a second attempt', async () => {
  const network = {
    hello: () => Promise.resolve(ana),
    join: (_via: unknown, _cluster: unknown, onCode: (code: string) => void) => {
      onCode('123456');
      return Promise.resolve(approved);
    },
  };
  let entered = (): void => undefined;
  let begun = (): void => undefined;
  const isEntering = new Promise<void>((resolve) => (begun = resolve));
  const isIn = new Promise<void>((resolve) => (entered = resolve));
  const events = new MemberEvents(systemClock);
  events.halted.listen((error) => expect.unreachable(String(error)));
  const entry: ClusterEntry = {
    requireNoCluster: () => undefined,
    requireRoom: () => Promise.resolve(),
    join: async () => {
      begun();
      await isIn;
      joining.end();
    },
  };
  const joining = new JoinCoordinator({
    clock: systemClock,
    random: systemRandomness,
    record: {} as never,
    network: network as never,
    events,
    entry,
    transitions: new SerialQueue(),
  });
  await joining.request({ address: '192.0.2.7:47101' }, undefined);
  await isEntering;
  expect(joining.phase()).toMatchObject({ type: 'asking', clusterName: 'Field team', code: '123456' });
  await expect(joining.request({ address: '192.0.2.7:47101' }, undefined)).rejects.toMatchObject({
    code: 'already-asking',
  });
  entered();
  await isIn;
  expect(joining.phase()).toBeNull();
});

it('A laptop must be updated before it joins a cluster with newer features', async () => {
  const cluster = { id: 'c'.repeat(32), name: 'Field team', memberCount: 1, featureLevel: supportedFeatureLevel + 1 };
  const network = { hello: () => Promise.resolve({ ...ana, cluster }) };
  await expect(findCluster(network as never, { address: '192.0.2.7:47101' })).rejects.toMatchObject({
    code: 'newer-version',
  });
});

it('A replacement does not ask the lost laptop, even by its address', async () => {
  const network = { hello: () => Promise.resolve(ana) };
  const finding = findCluster(network as never, { address: '192.0.2.7:47101' }, { tag: tagOf(ana.peer) });
  await expect(finding).rejects.toMatchObject({ code: 'lost-laptop' });
});
