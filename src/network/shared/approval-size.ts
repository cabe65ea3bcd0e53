import type { JoinAnswer } from '../types.ts';

/** The largest answer to a newcomer. Larger than a public frame, because an approval names every member. */
export const approvalBytes = 64 * 1024;

/** Encodes an answer. Names fewer addresses of each member if the result would be longer than `maxBytes`. */
export function encodeFitting(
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
