import { asLogIndex, asSequence, asTerm } from './types.ts';
import type { CommandEntry, EntryRun, LogEntry, MemberId, Term } from './types.ts';

/** A payload of this size is worth a buffer of its own. */
const largePayloadBytes = 16_384;

/** Consecutive entries in columnar form, with one array per field. */
interface Columns {
  readonly firstIndex: number;
  readonly terms: readonly Term[];
  /** For a small command, its proposer. Any other entry is stored here unpacked. */
  readonly authors: readonly (MemberId | LogEntry)[];
  readonly sequences: readonly number[];
  /** The end of each payload in `payloads`. The next one begins there. */
  readonly ends: readonly number[];
  readonly payloads: Uint8Array;
}

/**
 * Copies consecutive entries into a few arrays. For example, payloads `ab` and `c` become `abc` with end offsets 2 and 3.
 *
 * An unpacked payload is a view into a received message or a buffer pool, and keeps the whole buffer alive. That can cost 64
 * KiB per keystroke.
 */
export function pack(entries: readonly LogEntry[]): EntryRun {
  const smallBytes = entries.filter(isSmall).reduce((sum, { payload }) => sum + payload.length, 0);
  const payloads = new Uint8Array(smallBytes);
  const ends: number[] = [];
  let end = 0;
  for (const entry of entries) {
    if (isSmall(entry)) {
      payloads.set(entry.payload, end);
      end += entry.payload.length;
    }
    ends.push(end);
  }
  const columns: Columns = {
    firstIndex: entries[0]?.index ?? 0,
    terms: entries.map(({ term }) => term),
    authors: entries.map((entry) => (isSmall(entry) ? entry.member : entry)),
    sequences: entries.map((entry) => (isSmall(entry) ? entry.sequence : 0)),
    ends,
    payloads,
  };
  return new PackedEntries(columns, 0, entries.length);
}

function isSmall(entry: LogEntry): entry is CommandEntry {
  return entry.kind === 'command' && entry.payload.length < largePayloadBytes;
}

/** A slice of the columns. Entry objects for small commands are created on access. */
class PackedEntries implements EntryRun {
  readonly length: number;
  readonly #columns: Columns;
  readonly #from: number;

  constructor(columns: Columns, from: number, to: number) {
    this.#columns = columns;
    this.#from = from;
    this.length = to - from;
  }

  at(position: number): LogEntry | undefined {
    if (position < 0 || position >= this.length) return undefined;
    const { firstIndex, terms, authors, sequences, ends, payloads } = this.#columns;
    const row = this.#from + position;
    const member = authors[row];
    if (typeof member !== 'string') return member;
    const payload = payloads.subarray(row === 0 ? 0 : ends[row - 1], ends[row]);
    const term = asTerm(terms[row] ?? 0);
    const sequence = asSequence(sequences[row] ?? 0);
    return { kind: 'command', index: asLogIndex(firstIndex + row), term, member, sequence, payload };
  }

  slice(from: number, to: number): EntryRun {
    return new PackedEntries(this.#columns, this.#from + from, this.#from + to);
  }

  *[Symbol.iterator](): Generator<LogEntry> {
    for (let position = 0; position < this.length; position += 1) {
      const entry = this.at(position);
      if (entry !== undefined) yield entry;
    }
  }
}
