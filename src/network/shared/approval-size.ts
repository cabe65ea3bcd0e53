import type { JoinAnswer } from '../types.ts';

/** The maximum size of an answer to a newcomer. It is larger than a public frame because an approval lists every member. */
export const maxApprovalBytes = 64 * 1024;

/** Encodes an answer, including fewer addresses per member if necessary to fit in `maxBytes`. */
export function encodeWithinLimit(
  answer: JoinAnswer,
  maxBytes: number,
  encode: (answer: JoinAnswer) => Uint8Array,
): Uint8Array {
  let encoded = encode(answer);
  if (answer.type !== 'approved') return encoded;
  for (const count of [6, 3, 2, 1, 0]) {
    if (encoded.byteLength <= maxBytes) break;
    const members = answer.members.map((member) => ({ ...member, addresses: member.addresses.slice(0, count) }));
    encoded = encode({ ...answer, members });
  }
  return encoded;
}
