/** Encodes and decodes the messages of `/raftpad/snapshot/1`. The data itself is not encoded. */
import { DecodeError, guardDecode, text, wholeNumber } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import { logIndex, termNumber } from '../codec/entry-codec.ts';
import { networkLimits } from '../protocols.ts';
import type { SnapshotOffer } from '../types.ts';

export type SnapshotAnswer =
  /** Send the data from `offset` on. */
  | { readonly type: 'accepted'; readonly offset: number }
  /** Everything before `offset` has been written. */
  | { readonly type: 'written'; readonly offset: number }
  /** The snapshot is verified and durable. */
  | { readonly type: 'finished' }
  | { readonly type: 'refused'; readonly reason: string };

/** The maximum length of a refusal reason, in UTF-16 code units. Longer ones are truncated. */
const reasonLength = 200;

export function encodeSnapshotOffer(offer: SnapshotOffer): Uint8Array {
  const { session, index, term, totalBytes, check } = offer;
  return raftpad.SnapshotTransfer.encode({ session, index, term, totalBytes, check });
}

export function decodeSnapshotOffer(bytes: Uint8Array): SnapshotOffer {
  return guardDecode('snapshot offer', () => {
    const wire = raftpad.SnapshotTransfer.decode(bytes);
    const totalBytes = wholeNumber(wire.totalBytes, 'totalBytes');
    if (totalBytes === 0 || totalBytes > networkLimits.snapshotBytes) {
      throw new DecodeError(`totalBytes is not between 1 and ${networkLimits.snapshotBytes}`);
    }
    return {
      session: wholeNumber(wire.session, 'session'),
      index: logIndex(wire.index, 'index'),
      term: termNumber(wire.term, 'term'),
      totalBytes,
      check: wholeNumber(wire.check, 'check'),
    };
  });
}

export function encodeSnapshotAnswer(answer: SnapshotAnswer): Uint8Array {
  return raftpad.SnapshotAnswer.encode(answerToWire(answer));
}

function answerToWire(answer: SnapshotAnswer): raftpad.SnapshotAnswer {
  switch (answer.type) {
    case 'accepted':
      return { accepted: { offset: answer.offset } };
    case 'written':
      return { written: { offset: answer.offset } };
    case 'finished':
      return { finished: {} };
    case 'refused':
      return { refused: { reason: answer.reason.slice(0, reasonLength) } };
    default:
      return answer satisfies never;
  }
}

export function decodeSnapshotAnswer(bytes: Uint8Array): SnapshotAnswer {
  return guardDecode('snapshot answer', () => {
    const wire = raftpad.SnapshotAnswer.decode(bytes);
    if (wire.accepted) return { type: 'accepted', offset: wholeNumber(wire.accepted.offset, 'accepted.offset') };
    if (wire.written) return { type: 'written', offset: wholeNumber(wire.written.offset, 'written.offset') };
    if (wire.finished) return { type: 'finished' };
    if (wire.refused) return { type: 'refused', reason: text(wire.refused.reason, reasonLength, 'reason') };
    throw new DecodeError('unknown kind of snapshot answer');
  });
}
