/** Like append-codec.ts, for entries that are all commands of the same member. Returns null for other entries. */
import { asLogIndex, asMemberId, asSequence, asTerm, type CommandEntry, type LogEntry } from '../../raft/types.ts';
import { delimitedBytes, FieldReader, FieldWriter, numberBytes } from '../../wire/fields.ts';

// The field numbers of the schema.
const list = { proposers: 1, entries: 2 } as const;
const entry = { index: 1, term: 2, command: 4 } as const;
const command = { proposer: 1, sequence: 2, payload: 3 } as const;

const commandBytes = ({ sequence, payload }: CommandEntry): number =>
  numberBytes(0) + numberBytes(sequence) + delimitedBytes(payload.length);
const entryBytes = (each: CommandEntry): number =>
  numberBytes(each.index) + numberBytes(each.term) + delimitedBytes(commandBytes(each));

export function encodeCommands(entries: readonly LogEntry[]): Uint8Array | null {
  const member = entries[0]?.kind === 'command' ? entries[0].member : null;
  const isCommand = (each: LogEntry): each is CommandEntry => each.kind === 'command' && each.member === member;
  if (member === null || !entries.every(isCommand)) return null;
  const bytes = entries.reduce((sum, each) => sum + delimitedBytes(entryBytes(each)), delimitedBytes(member.length));
  const fields = new FieldWriter(bytes);
  fields.ascii(list.proposers, member);
  for (const each of entries) {
    fields.message(list.entries, entryBytes(each));
    fields.number(entry.index, each.index);
    fields.number(entry.term, each.term);
    fields.message(entry.command, commandBytes(each));
    fields.number(command.proposer, 0);
    fields.number(command.sequence, each.sequence);
    fields.bytes(command.payload, each.payload);
  }
  return fields.finish();
}

/** The caller must check the ID of the member. */
export function decodeCommands(bytes: Uint8Array, maxEntries: number): readonly CommandEntry[] | null {
  const fields = new FieldReader(bytes);
  const member = asMemberId(fields.ascii(list.proposers, 120));
  const entries: CommandEntry[] = [];
  while (fields.isNext(list.entries) && entries.length < maxEntries) {
    const end = fields.message(list.entries);
    const index = asLogIndex(fields.number(entry.index));
    const term = asTerm(fields.number(entry.term));
    if (index === 0 || fields.message(entry.command) !== end || fields.number(command.proposer) !== 0) return null;
    const sequence = asSequence(fields.number(command.sequence));
    entries.push({ kind: 'command', index, term, member, sequence, payload: fields.bytes(command.payload) });
    fields.end(end);
  }
  fields.end(bytes.length);
  return fields.matches ? entries : null;
}
