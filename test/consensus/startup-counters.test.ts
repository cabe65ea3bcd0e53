import { expect, it } from 'vitest';
import { StartupCounters } from '../../src/consensus/startup-counters.ts';
import { asMemberId } from '../../src/raft/types.ts';
import type { MemberRecord } from '../../src/replica/disk/member-record.ts';

it('ignores a start counter of 0, which would prevent member.json from being saved', () => {
  const starts = new StartupCounters({ foundSession: 0, file: {} as MemberRecord['file'] }, new Uint8Array(32));
  const member = asMemberId('Bo');
  starts.heard(member, { session: 3, proof: 'true' });
  starts.heard(member, { session: 0, proof: 'false' });
  expect(starts.ofAll([{ member }])).toEqual([{ member, session: 3, proof: 'true' }]);
});
