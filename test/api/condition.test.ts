import { expect, it } from 'vitest';
import type { ClusterStatus, MemberStatus } from '../../src/api/contract.ts';
import { problemsOf } from '../../src/api/cluster/condition.ts';

function kindsWith(changes: Partial<ClusterStatus>): string[] {
  const healthy: Partial<ClusterStatus> = {
    leader: 'Ana',
    writable: true,
    lostMajority: null,
    elsewhere: [],
    disk: { state: 'ok', freeBytes: null },
    agreement: { state: 'agreed', comparedIndex: 0 },
  };
  const status = { phase: { type: 'member' }, cluster: { ...healthy, ...changes } } as MemberStatus;
  return problemsOf(status).map(({ kind }) => kind);
}

it('a full disk on this member or on a majority is reported as a problem, but an almost full disk is not', () => {
  expect(kindsWith({ disk: { state: 'low', freeBytes: 1 } })).toEqual([]);
  expect(kindsWith({ disk: { state: 'full', freeBytes: 0 } })).toEqual(['disk-full']);
  expect(kindsWith({ writable: false })).toEqual(['other-disks-full']);
});

it('a missing leader and diverged notes are reported as problems', () => {
  expect(kindsWith({ leader: null, writable: false })).toEqual(['no-majority']);
  expect(kindsWith({ agreement: { state: 'reloading', comparedIndex: 0 } })).toEqual(['notes-differ']);
});
