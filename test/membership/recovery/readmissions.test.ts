import { beforeEach, describe, expect, it, vi } from 'vitest';
import { minIntervalMs, Readmissions } from '../../../src/membership/recovery/readmissions.ts';
import type { JoinAnswer, JoinRequest, RemovalRecord } from '../../../src/network/types.ts';
import { asLogIndex, asMemberId, asTerm, type ConfigurationChange, type MemberId } from '../../../src/raft/types.ts';
import { ApiError, noMajorityError } from '../../../src/rpc/errors.ts';
import { systemClock } from '../../../src/system/clock.ts';

const ana = asMemberId('12D3KooWAnaAnaAna');
const bo = asMemberId('12D3KooWBoBoBo');
const chen = asMemberId('12D3KooWChenChen');
const approval: JoinAnswer = {
  type: 'approved',
  clusterId: 'c'.repeat(32),
  clusterName: 'Field team',
  configurationIndex: asLogIndex(9),
  term: asTerm(2),
  epoch: 0,
  members: [],
};
const removal: RemovalRecord = { type: 'removed', by: 'Bo', atMs: 7, index: asLogIndex(5) };
const request = (via: MemberId): JoinRequest => ({
  peer: chen,
  name: 'Chen',
  addresses: [],
  via,
  isRepair: true,
  code: null,
});

/** The members of the cluster. Ana gets the requests. */
let members: Set<MemberId>;
/** The members from before a recovery. */
let former: Set<MemberId>;
let steps: string[];
let nowMs: number;
/** The error with which each type of membership change should fail. */
let errors: Map<ConfigurationChange['type'], Error>;
let readmissions: Readmissions;
beforeEach(() => {
  members = new Set([ana, bo, chen]);
  former = new Set();
  steps = [];
  nowMs = 1_000_000;
  errors = new Map();
  readmissions = new Readmissions({
    invites: { reopen: () => Promise.resolve() },
    guests: { readmissionOf: (member) => ({ type: 'add-learner', member }) },
    consensus: {
      status: vi.fn(),
      entries: vi.fn(),
      read: () => {
        steps.push('read');
        return Promise.resolve();
      },
      change: ([change]) => {
        if (change === undefined) throw new Error('no change');
        const error = errors.get(change.type);
        if (error !== undefined) return Promise.reject(error);
        steps.push(change.type);
        if (change.type === 'remove') {
          members.delete(change.member);
          readmissions.removed(change.member, ana);
        } else {
          members.add(change.member);
          readmissions.admitted(change.member);
        }
        return Promise.resolve();
      },
    },
    trusted: {
      isNamed: (peer) => members.has(peer),
      isIn: (peer) => members.has(peer),
      removalOf: () => removal,
    },
    former: { has: (peer) => former.has(peer), mayReturn: (peer) => former.has(peer) },
    directory: { approvalFor: () => approval, introduce: () => void steps.push('introduce') },
    connected: { broadcast: () => void steps.push('broadcast') },
    clock: { ...systemClock, awakeMs: () => nowMs },
  });
});

describe('Readmissions', () => {
  it('a member that lost its log is removed and added again, after the others know of its request', async () => {
    expect(await readmissions.requested(request(ana))).toEqual(approval);
    expect(steps).toEqual(['read', 'broadcast', 'remove', 'add-learner', 'introduce', 'read']);
  });

  it('a laptop that is blocked after a failed rejoin is not readmitted', async () => {
    members.delete(chen);
    former.add(chen);
    readmissions.requestedElsewhere(request(bo));
    former.delete(chen);
    expect(await readmissions.requested(request(ana))).toEqual(removal);
  });

  it('a manual removal after a failed attempt does not count as its first half', async () => {
    errors.set('remove', noMajorityError());
    await readmissions.requested(request(ana));
    readmissions.forget([chen]);
    members.delete(chen);
    readmissions.removed(chen, ana);
    expect(await readmissions.requested(request(ana))).toEqual(removal);
  });

  it('a removed member is not readmitted, and is told about its removal', async () => {
    members.delete(chen);
    expect(await readmissions.requested(request(ana))).toEqual(removal);
    expect(steps).toEqual(['read']);
  });

  it('a member from before a recovery is added again', async () => {
    members.delete(chen);
    former.add(chen);
    expect(await readmissions.requested(request(ana))).toEqual(approval);
    expect(steps).toEqual(['read', 'broadcast', 'add-learner', 'introduce', 'read']);
  });

  it('a failed removal changes nothing, and the member gets the reason', async () => {
    errors.set('remove', noMajorityError());
    expect(await readmissions.requested(request(ana))).toEqual({ type: 'unavailable', reason: 'no-majority' });
    expect(members.has(chen)).toBe(true);
    errors.set('remove', new ApiError('busy', 'another change'));
    expect(await readmissions.requested(request(ana))).toEqual({ type: 'unavailable', reason: 'busy' });
  });

  it('another member can complete a readmission', async () => {
    readmissions.requestedElsewhere(request(bo));
    members.delete(chen);
    readmissions.removed(chen, bo);
    expect(await readmissions.requested(request(ana))).toEqual(approval);
    expect(steps).toEqual(['read', 'add-learner', 'introduce', 'read']);
  });

  it('a second request completes an interrupted readmission', async () => {
    errors.set('add-learner', noMajorityError());
    expect(await readmissions.requested(request(ana))).toEqual({ type: 'unavailable', reason: 'no-majority' });
    errors.clear();
    expect(await readmissions.requested(request(ana))).toEqual(approval);
    expect(steps.filter((step) => step === 'remove')).toHaveLength(1);
  });

  it('a member that was removed for another reason meanwhile is not readmitted', async () => {
    readmissions.requestedElsewhere(request(bo));
    members.delete(chen);
    readmissions.removed(chen, ana);
    expect(await readmissions.requested(request(ana))).toEqual(removal);
  });

  it('a member is readmitted at most once in ten seconds', async () => {
    const first = readmissions.requested(request(ana));
    expect(await readmissions.requested(request(ana))).toEqual({ type: 'unavailable', reason: 'busy' });
    expect(await first).toEqual(approval);
    nowMs += minIntervalMs - 1;
    expect(await readmissions.requested(request(ana))).toEqual({ type: 'unavailable', reason: 'busy' });
    nowMs += 1;
    expect(await readmissions.requested(request(ana))).toEqual(approval);
  });

  it('the ten-second limit also covers readmissions by other members', async () => {
    readmissions.requestedElsewhere(request(bo));
    readmissions.admitted(chen);
    expect(await readmissions.requested(request(ana))).toEqual({ type: 'unavailable', reason: 'busy' });
    expect(steps).toEqual([]);
  });

  it('only one member at a time readmits a laptop, because a late removal would hit the new member', async () => {
    readmissions.requestedElsewhere(request(bo));
    expect(await readmissions.requested(request(ana))).toEqual({ type: 'unavailable', reason: 'busy' });
    nowMs += 20_000;
    expect(await readmissions.requested(request(ana))).toEqual(approval);
  });

  it('a member that has just joined can be readmitted at once', async () => {
    readmissions.admitted(chen);
    expect(await readmissions.requested(request(ana))).toEqual(approval);
  });
});
