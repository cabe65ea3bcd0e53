/** Encodes and decodes the messages of `/raftpad/carry/1` and `/raftpad/neighbours/1`. */
import type { MemberId } from '../../raft/types.ts';
import { guardDecode } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import { maxMembers, memberId, memberIds } from '../codec/entry-codec.ts';

export type RelayRequest =
  /** Asks a relay to pass the stream on to `member`. */
  | { readonly type: 'to'; readonly member: MemberId }
  /** A relay delivers a stream from `member`. */
  | { readonly type: 'from'; readonly member: MemberId };

export function encodeRelayRequest({ type, member }: RelayRequest): Uint8Array {
  return raftpad.CarryAsk.encode(type === 'to' ? { to: member } : { from: member });
}

export function decodeRelayRequest(bytes: Uint8Array): RelayRequest {
  return guardDecode('carry request', () => {
    const { to, from } = raftpad.CarryAsk.decode(bytes);
    if (to !== undefined) return { type: 'to', member: memberId(to, 'to') };
    return { type: 'from', member: memberId(from, 'from') };
  });
}

export function encodeNeighbours(members: Iterable<MemberId>): Uint8Array {
  return raftpad.NeighbourList.encode({ members: [...members] });
}

export function decodeNeighbours(bytes: Uint8Array): readonly MemberId[] {
  return guardDecode('neighbours', () => {
    const { members } = raftpad.NeighbourList.decode(bytes, { limits: { members: maxMembers } });
    return memberIds(members, 'members');
  });
}
