/**
 * A shortcut of `entry-codec.ts` for a message that contains only commands. It writes the same bytes, but knows each length before
 * the content, and needs no object for each level of the schema.
 *
 * Without it, the leader of three members needs 18 % more processor time with 64 writes in flight, and 5 % more with 512.
 */
import type { CommandEntry, MemberId } from '../../raft/types.ts';
import { encodeMessage, varintBytes, type MessageWriter } from '../../wire/message-writer.ts';

/** A tag is eight times the number of the field in the schema, plus 2 if a length follows. */
const tags = {
  proposers: 10,
  entries: 18,
  index: 8,
  term: 16,
  command: 34,
  proposer: 8,
  sequence: 16,
  payload: 26,
} as const;
/** An entry has three fields, and so has its command. */
const tagBytes = 3;
/** An entry rarely needs more than this besides its payload. */
const usualFrameBytes = 32;

export function encodeCommandEntries(entries: readonly CommandEntry[]): Uint8Array {
  return encodeMessage(entries, encoder);
}

const encoder = {
  encode(entries: readonly CommandEntry[], writer: MessageWriter): void {
    const proposers: MemberId[] = [];
    let usualBytes = 0;
    for (const { member, payload } of entries) {
      if (!proposers.includes(member)) proposers.push(member);
      usualBytes += payload.length + usualFrameBytes;
    }
    for (const member of proposers) {
      writer.uint32(tags.proposers);
      writer.string(member);
    }
    writer.reserve(usualBytes);
    for (const entry of entries) writeEntry(entry, proposers.indexOf(entry.member), writer);
  },
};

function writeEntry({ index, term, sequence, payload }: CommandEntry, proposer: number, writer: MessageWriter): void {
  const commandBytes = tagBytes + varintBytes(proposer) + varintBytes(sequence) + withLength(payload.length);
  writer.uint32(tags.entries);
  writer.uint32(tagBytes + varintBytes(index) + varintBytes(term) + withLength(commandBytes));
  writer.uint32(tags.index);
  writer.uint64Number(index);
  writer.uint32(tags.term);
  writer.uint64Number(term);
  writer.uint32(tags.command);
  writer.uint32(commandBytes);
  writer.uint32(tags.proposer);
  writer.uint32(proposer);
  writer.uint32(tags.sequence);
  writer.uint64Number(sequence);
  writer.uint32(tags.payload);
  writer.bytes(payload);
}

const withLength = (bytes: number): number => varintBytes(bytes) + bytes;
