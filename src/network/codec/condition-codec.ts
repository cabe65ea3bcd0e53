/** Encodes and decodes `condition` frames. */
import { DecodeError, lookUpEnum, required, wholeNumber } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import type { InviteAge, PeerFrame } from '../types.ts';
import { invertTable } from './entry-codec.ts';
import { sharingFromWire, sharingToWire, sharingWireLimits } from './sharing-codec.ts';

type ConditionFrame = Extract<PeerFrame, { type: 'condition' }>;

/** `inviteAges` matches the maximum number of invites in the log. */
export const conditionLimits = { inviteAges: 200, sharing: sharingWireLimits };
const inviteIdBytes = 16;

const diskStates = {
  ok: raftpad.DiskState.DISK_OK,
  low: raftpad.DiskState.DISK_LOW,
  full: raftpad.DiskState.DISK_FULL,
} as const;
const diskStateNames = invertTable(diskStates);

export function conditionToWire({
  disk,
  takesDrafts,
  cannotVote,
  inviteAges = [],
  sharing,
}: ConditionFrame): raftpad.Condition {
  return {
    disk: diskStates[disk],
    ...(takesDrafts === true ? { takesDrafts } : {}),
    ...(cannotVote !== undefined && { cannotVote }),
    inviteAges: inviteAges.map(({ invite, ageMs }) => ({ invite: Buffer.from(invite, 'hex'), ageMs })),
    ...(sharing && { sharing: sharingToWire(sharing) }),
  };
}

export function conditionFromWire({
  disk,
  takesDrafts,
  cannotVote,
  inviteAges,
  sharing,
}: raftpad.Condition): ConditionFrame {
  return {
    type: 'condition',
    disk: lookUpEnum(diskStateNames, disk, 'condition.disk'),
    ...(takesDrafts === true ? { takesDrafts } : {}),
    ...(cannotVote !== undefined && { cannotVote }),
    ...(inviteAges.length > 0 ? { inviteAges: inviteAges.map(ageFromWire) } : {}),
    ...(sharing && { sharing: sharingFromWire(sharing) }),
  };
}

function ageFromWire({ invite, ageMs }: raftpad.Condition['inviteAges'][number]): InviteAge {
  const id = required(invite, 'age.invite');
  if (id.byteLength !== inviteIdBytes) throw new DecodeError('age.invite has the wrong length');
  return { invite: id.toHex(), ageMs: wholeNumber(ageMs, 'age.ageMs') };
}
