import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { emptyConfiguration } from '../../../src/raft/configuration.ts';
import { Quarantine } from '../../../src/membership/divergence/quarantine.ts';
import { decodePeerFrame, encodePeerFrame } from '../../../src/network/codec/frame-codec.ts';
import type { PeerFrame } from '../../../src/network/types.ts';
import { asMemberId, type MemberId, type RaftStatus } from '../../../src/raft/types.ts';
import { systemClock } from '../../../src/system/clock.ts';

const bo = asMemberId('bo');
const chen = asMemberId('chen');
const finding = { mark: 72, digest: 'f'.repeat(32) };

/** Creates the `Quarantine` of a laptop that is connected to these members. */
function quarantineWith(...members: MemberId[]) {
  const peers = new Set(members);
  const requested: MemberId[] = [];
  const frames: PeerFrame[] = [];
  const quarantine = new Quarantine({
    clock: systemClock,
    consensus: {
      status: () => ({ role: 'follower', leader: null, configuration: emptyConfiguration }) as RaftStatus,
      transferLeadership: () => Promise.resolve(bo),
    },
    divergence: { resumeDiverged: () => undefined, holdersOf: () => [], differs: () => false },
    snapshots: {
      newestIndex: 71,
      want: () => undefined,
      transfers: () => [],
      distrust: () => undefined,
      keepOnly: () => Promise.resolve(),
    },
    connected: {
      all: () => [...peers],
      get size() {
        return peers.size;
      },
    },
    network: {
      send: (to, frame) => {
        requested.push(to);
        frames.push(frame);
        return true;
      },
    },
  });
  stop = () => quarantine.stop();
  return { quarantine, peers, requested, frames };
}

let stop = (): void => undefined;
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  stop();
  vi.useRealTimers();
});

describe('Quarantine', () => {
  it('a diverged member requests a snapshot only once its digest is in the log', () => {
    const { quarantine, peers, requested } = quarantineWith(bo);
    quarantine.begin(finding);
    peers.add(chen);
    quarantine.peerConnected();
    vi.advanceTimersByTime(1_900);
    expect(requested).toEqual([]);
    quarantine.selfReported();
    expect(requested).toEqual([bo]);
  });

  it('a diverged member whose digest never reaches the log requests a snapshot after being connected for two seconds', () => {
    const { quarantine, peers, requested } = quarantineWith();
    quarantine.begin(finding);
    vi.advanceTimersByTime(60_000);
    peers.add(bo);
    quarantine.peerConnected();
    vi.advanceTimersByTime(1_000);
    quarantine.peerConnected();
    expect(requested).toEqual([]);
    vi.advanceTimersByTime(1_000);
    expect(requested).toEqual([bo]);
  });

  it('a diverged member whose digest was logged before a restart requests a snapshot from the first member to connect', () => {
    const { quarantine, peers, requested } = quarantineWith();
    quarantine.resume(finding);
    quarantine.selfReported();
    expect(requested).toEqual([]);
    peers.add(bo);
    quarantine.peerConnected();
    expect(requested).toEqual([bo]);
  });

  it('the two-second timer restarts if all members disconnect', () => {
    const { quarantine, peers, requested } = quarantineWith(bo);
    quarantine.begin(finding);
    peers.delete(bo);
    vi.advanceTimersByTime(10_000);
    peers.add(chen);
    quarantine.peerConnected();
    vi.advanceTimersByTime(1_900);
    expect(requested).toEqual([]);
    vi.advanceTimersByTime(100);
    expect(requested).toEqual([chen]);
  });

  it('the request for a snapshot is a valid frame', () => {
    const { quarantine, frames } = quarantineWith(bo);
    quarantine.begin(finding);
    quarantine.selfReported();
    const [frame] = frames as [PeerFrame];
    expect(frame.type).toBe('snapshot-wanted');
    expect(decodePeerFrame(encodePeerFrame(frame))).toEqual(frame);
  });
});
