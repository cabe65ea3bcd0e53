/**
 * A shortcut of `command-codec.ts` for `set-register`, which programs send by the ten thousand. It has the same bytes and
 * results, without an object for each level of the schema. Without it, the main thread of a follower needs 22 % more time
 * (`bench commit`, 512 writes in flight).
 */
import type { Command } from '../../notes/types.ts';
import { encodeMessage, type MessageWriter } from '../../wire/message-writer.ts';

type SetRegister = Extract<Command, { type: 'set-register' }>;

/** A tag is eight times the number of the field in the schema, plus 2 if a length follows. */
const tags = { featureLevel: 8, body: 18, setRegister: 42, name: 10, value: 18 } as const;
const featureLevel = 1;
/** Smaller numbers take one byte, and smaller characters too. */
const oneByteLimit = 128;

export function encodeSetRegister(command: SetRegister): Uint8Array {
  return encodeMessage(command, encoder);
}

const encoder = {
  encode({ name, value }: SetRegister, writer: MessageWriter): void {
    writer.uint32(tags.featureLevel);
    writer.uint32(featureLevel);
    writer.uint32(tags.body);
    writer.fork();
    writer.uint32(tags.setRegister);
    writer.fork();
    writer.uint32(tags.name);
    writer.string(name);
    writer.uint32(tags.value);
    writer.bytes(value);
    writer.ldelim();
    writer.ldelim();
  },
};

/** Returns null for all bytes that `encodeSetRegister` does not write, for long names, and for names that are not ASCII. */
export function decodeSetRegister(bytes: Uint8Array): SetRegister | null {
  if (bytes[0] !== tags.featureLevel || bytes[1] !== featureLevel) return null;
  const body = enterLastField(bytes, 2, tags.body);
  const register = enterLastField(bytes, body, tags.setRegister);
  const nameBytes = bytes[register + 1] ?? oneByteLimit;
  if (bytes[register] !== tags.name || nameBytes >= oneByteLimit) return null;
  const nameEnd = register + 2 + nameBytes;
  const value = enterLastField(bytes, nameEnd, tags.value);
  const name = value > bytes.length ? null : asciiName(bytes, register + 2, nameEnd);
  return name === null ? null : { type: 'set-register', name, value: bytes.subarray(value) };
}

/** Returns the start of the content of a field that ends with `bytes`. Any other field gives a position after the end. */
function enterLastField(bytes: Uint8Array, at: number, tag: number): number {
  const missing = bytes.length + 1;
  if (bytes[at] !== tag) return missing;
  const low = bytes[at + 1] ?? 0;
  const start = at + (low < oneByteLimit ? 2 : 3);
  const high = low < oneByteLimit ? 0 : (bytes[at + 2] ?? 0);
  const length = (low % oneByteLimit) + high * oneByteLimit;
  return high < oneByteLimit && start + length === bytes.length ? start : missing;
}

/** Recent names, at the position of their hash. A map finds a known string much faster than a new one. */
const recentNames = new Array<string>(4_096).fill('');

function asciiName(bytes: Uint8Array, from: number, to: number): string | null {
  let hash = 0;
  for (let at = from; at < to; at += 1) {
    const byte = bytes[at] ?? 0;
    if (byte >= oneByteLimit) return null;
    hash = (hash * 31 + byte) & (recentNames.length - 1);
  }
  const recent = recentNames[hash] ?? '';
  let isSame = recent.length === to - from;
  for (let at = from; isSame && at < to; at += 1) isSame = recent.charCodeAt(at - from) === bytes[at];
  return isSame ? recent : (recentNames[hash] = String.fromCharCode(...bytes.subarray(from, to)));
}
