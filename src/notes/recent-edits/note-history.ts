import { ByteReader } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import { addHashes, Hasher, subtractHashes, zeroHash } from '../encoding/hash128.ts';
import type { Hash128 } from '../encoding/hash128.ts';
import { weightOf } from '../text/change-json.ts';
import { limits } from '../types.ts';
import { countRecordRanges, readEdit, readOrigin, readRecord, writeEdit } from './edit-record.ts';
import type { EditOrigin, HistoryEdit } from './edit-record.ts';
import { EditWindow } from './edit-window.ts';
import type { PackedEdits } from './edit-window.ts';

/** The sum of the hashes of the kept edits up to version `upTo`. */
interface HistorySum {
  readonly sum: Hash128;
  readonly upTo: number;
}

const writer = new ByteWriter();

/**
 * A note's recent edits, over which late edits are rebased. They are kept in their snapshot encoding, and decoded only
 * on demand.
 */
export class NoteHistory {
  readonly #window: EditWindow;
  #summed: HistorySum | null = null;

  constructor(edits: PackedEdits) {
    this.#window = new EditWindow({ length: limits.historyLength, weight: limits.historyWeight }, edits);
  }

  /** The number of accepted edits. */
  get version(): number {
    return this.#window.version;
  }

  get oldestVersion(): number {
    return this.#window.oldestVersion;
  }

  /** The approximate size in a snapshot: the edits' total weight plus 12 bytes each. */
  get size(): number {
    return this.#window.weight + 12 * (this.version - this.oldestVersion);
  }

  push(edit: HistoryEdit): void {
    writer.clear();
    writeEdit(writer, edit);
    let version = this.oldestVersion;
    for (const dropped of this.#window.push(writer.view(), weightOf(edit.changes))) {
      version += 1;
      this.#subtract(version, withoutLength(dropped));
    }
  }

  /** Returns all edits after `version`, or null if the version is unknown or too old. */
  since(version: number): readonly HistoryEdit[] | null {
    return this.#recordsSince(version)?.map(readEdit) ?? null;
  }

  /** Like `since`, without decoding the changes. */
  originsSince(version: number): readonly EditOrigin[] | null {
    return this.#recordsSince(version)?.map(readOrigin) ?? null;
  }

  /**
   * Whether rebasing a change with this many `parts` over the edits after `version` would take too long. The cost also
   * depends on how many ranges those edits changed. Call this before `since`, because decoding them is expensive too.
   */
  isTooMuchWork(parts: number, version: number): boolean {
    if (parts * (this.version - version) > limits.rebaseWork) return true;
    let places = 0;
    for (const record of this.#recordsSince(version) ?? []) {
      places += countRecordRanges(record);
      if (places > limits.rebaseWork) return true;
    }
    return false;
  }

  /** Returns an immutable view of the edits, unaffected by later changes to the note. */
  capture(): PackedEdits {
    return this.#window.capture();
  }

  /**
   * Returns a function that hashes the edits as they are now, even if the history changes before it runs. The hash is a
   * sum over the edits, so only those added since the last hash need hashing.
   */
  hashing(): () => Generator<void, Hash128> {
    const capture = this.capture();
    const known = this.#summed;
    const oldest = this.oldestVersion;
    const remember = (sum: Hash128): void => {
      // Don't cache the sum if edits have since been dropped, or if there is a newer one.
      const isOutdated = this.oldestVersion !== oldest || (this.#summed?.upTo ?? 0) > capture.version;
      if (!isOutdated) this.#summed = { sum, upTo: capture.version };
    };
    return function* () {
      const sum = yield* sumOf(capture, known ?? { sum: zeroHash, upTo: oldest });
      remember(sum);
      return sum;
    };
  }

  #recordsSince(version: number): readonly Uint8Array[] | null {
    return this.#window.since(version)?.map(withoutLength) ?? null;
  }

  #subtract(version: number, record: Uint8Array): void {
    if (this.#summed === null) return;
    if (version > this.#summed.upTo) this.#summed = { ...this.#summed, upTo: version };
    else this.#summed = { ...this.#summed, sum: subtractHashes(this.#summed.sum, hashOf(version, record)) };
  }
}

/** Sums the hashes of all edits, resuming from the partial sum in `known`. */
function* sumOf({ version, bytes, offsets }: PackedEdits, known: HistorySum): Generator<void, Hash128> {
  const missing = version - known.upTo;
  const reader = new ByteReader(bytes.subarray(offsets.at(-1 - missing)));
  let { sum } = known;
  let bytesInStep = 0;
  for (let next = known.upTo + 1; next <= version; next += 1) {
    const record = readRecord(reader);
    sum = addHashes(sum, hashOf(next, record));
    bytesInStep += record.length + recordCostBytes;
    if (bytesInStep < bytesPerStep) continue;
    bytesInStep = 0;
    yield;
  }
  return sum;
}
/** How much to hash between yields. This takes a fraction of a millisecond. */
const bytesPerStep = 131_072;
/** The fixed cost of a record, expressed in bytes. */
const recordCostBytes = 128;

function withoutLength(record: Uint8Array): Uint8Array {
  return readRecord(new ByteReader(record));
}

/** Reused, because a history has thousands of small edits. */
const hasher = new Hasher();

function hashOf(version: number, record: Uint8Array): Hash128 {
  return hasher.number(version).bytes(record).finish();
}
