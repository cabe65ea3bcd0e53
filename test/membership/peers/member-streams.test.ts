import { afterEach, expect, it, vi } from 'vitest';
import { ConnectedPeers } from '../../../src/consensus/connected-peers.ts';
import { MemberStreams } from '../../../src/membership/peers/member-streams.ts';
import { asMemberId, type MemberId, type RaftStatus } from '../../../src/raft/types.ts';
import { systemClock } from '../../../src/system/clock.ts';

afterEach(() => void vi.useRealTimers());

/** The configuration is at index 7, and only peer `0` lacks it. */
function streamsWith(peers: number) {
  vi.useFakeTimers();
  const told: MemberId[] = [];
  const connected = new ConnectedPeers(
    { send: (peer) => told.push(peer) > 0 },
    { membershipOf: () => ({ type: 'member' }) },
  );
  for (let peer = 0; peer < peers; peer += 1) connected.add(asMemberId(String(peer)));
  const ignore = (): void => undefined;
  const streams = new MemberStreams({
    clock: systemClock,
    network: { self: asMemberId('me'), setMembers: ignore, announce: ignore },
    consensus: { status: () => ({ configurationIndex: 7 }) as RaftStatus },
    directory: {
      peers: () => new Map(),
      membershipFrame: () => ({ type: 'membership', configurationIndex: 7 as never, members: [] }),
    },
    connected,
    progress: { matchIndexOf: (peer) => (peer === '0' ? 6 : 7) },
    events: { updateStatus: ignore },
  });
  return { streams, told };
}

it('in a small cluster, everybody gets the new list of members at once', () => {
  const { streams, told } = streamsWith(8);
  streams.introduceMembers();
  expect(told).toHaveLength(8);
});

it('in a large cluster, only lagging laptops are sent the member list, and changes are batched', () => {
  const { streams, told } = streamsWith(30);
  for (let change = 0; change < 5; change += 1) streams.introduceMembers();
  vi.advanceTimersByTime(60_000);
  expect(told).toEqual(['0']);
});
