/**
 * Reads the first release's invite links. Like links at feature level 1, they start with the byte 1, so only the body
 * distinguishes them: field 4 holds the expiry time in seconds, and all later field numbers are one higher.
 */
import { reader, writer } from 'protons-runtime';
import { wholeNumber } from '../../wire/checks.ts';

const timeField = 4;
const wireTypes = { varint: 0, bytes: 2 } as const;

/**
 * Splits the body into its expiry time and a current InviteLink message. Returns null if there is no time, and throws
 * if it is malformed.
 */
export function readTimedBody(body: Uint8Array): { readonly body: Uint8Array; readonly expiresAtMs: number } | null {
  const input = reader(body);
  const output = writer();
  let seconds: number | null = null;
  while (input.pos < input.len) {
    const tag = input.uint32();
    const [field, wireType] = [tag >>> 3, tag & 7];
    if (field === timeField && wireType === wireTypes.varint) {
      seconds = input.uint64Number();
    } else if (wireType === wireTypes.bytes) {
      output.uint32(((field > timeField ? field - 1 : field) << 3) | wireType).bytes(input.bytes());
    } else {
      input.skipType(wireType);
    }
  }
  return seconds === null ? null : { body: output.finish(), expiresAtMs: wholeNumber(seconds * 1_000, 'expiresAtS') };
}
