import type { ChangeSet } from '@codemirror/state';
import { ByteReader } from '../encoding/byte-reader.ts';
import { changedPlaces, weightOf } from '../text/change-json.ts';
import { editBody, readEdit, readRecord } from './edit-record.ts';
import type { HistoryEdit } from './edit-record.ts';
import { EditWindow } from './edit-window.ts';
import type { EditSpan } from './edit-window.ts';
import { addHashes, Hasher, subtractHashes, zeroHash } from '../encoding/hash128.ts';
import type { Hash128 } from '../encoding/hash128.ts';
import { limits } from '../types.ts';

/** Edits as verified records of a snapshot, not yet decoded. */
export interface PackedEdits {
  readonly blocks: readonly Uint8Array[];
  readonly count: number;
  readonly weight: number;
}

/** The history at one moment. Later changes of the note do not affect it. */
export interface HistoryCapture {
  /** The version after the last edit. */
  readonly version: number;
  /** The oldest edits, still in the form of the snapshot. */
  readonly packed: PackedEdits;
  readonly span: EditSpan<HistoryEdit>;
}

const nothingPacked: PackedEdits = { blocks: [], count: 0, weight: 0 };
export const emptyHistory: HistoryCapture = {
  version: 0,
  packed: nothingPacked,
  span: { edits: [], from: 0, to: 0 },
};

/** The sum of the hashes of the kept edits up to version `upTo`. */
interface HistorySum {
  readonly sum: Hash128;
  readonly upTo: number;
}

/**
 * The latest edits of a note, to rebase late edits over them. After a restart, the edits remain packed until they are
 * needed or the oldest one must be dropped: most notes are not edited again, and a `ChangeSet` needs ten times the
 * memory.
 */
export class NoteHistory {
  #packed: PackedEdits;
  #window: EditWindow<HistoryEdit>;
  #summed: HistorySum | null = null;

  constructor(capture: HistoryCapture) {
    const { version, packed, span } = capture;
    this.#packed = packed;
    this.#window = windowAt(version - (span.to - span.from));
    for (let i = span.from; i < span.to; i += 1) this.#window.push(at(span.edits, i));
  }

  /** The number of accepted edits. */
  get version(): number {
    return this.#window.version;
  }

  get oldestVersion(): number {
    return this.#window.oldestVersion - this.#packed.count;
  }

  /** About the bytes in a snapshot: the weight of the edits, and 12 for each one. */
  get size(): number {
    return this.#packed.weight + this.#window.weight + 12 * (this.version - this.oldestVersion);
  }

  push(edit: HistoryEdit): void {
    if (this.#packed.count > 0 && this.#overflowsWith(edit)) this.#unpack();
    let version = this.oldestVersion;
    for (const dropped of this.#window.push(edit)) {
      version += 1;
      this.#subtract(version, dropped);
    }
  }

  /** Returns all edits after `version`, or null if the version is unknown or too old. */
  since(version: number): readonly HistoryEdit[] | null {
    if (!Number.isSafeInteger(version) || version < this.oldestVersion || version > this.version) return null;
    if (version < this.#window.oldestVersion) this.#unpack();
    return this.#window.since(version);
  }

  capture(): HistoryCapture {
    return { version: this.version, packed: this.#packed, span: this.#window.span() };
  }

  /**
   * Returns a function that hashes the current edits, also if the history changes before the call. The hash is a sum
   * over the edits, so only edits since the last hash need work.
   */
  hashing(): () => Generator<void, Hash128> {
    const capture = this.capture();
    const known = this.#summed;
    const oldest = this.oldestVersion;
    const remember = (sum: Hash128): void => {
      // Useless if edits were dropped meanwhile, or if a newer sum exists.
      const isOutdated = this.oldestVersion !== oldest || (this.#summed?.upTo ?? 0) > capture.version;
      if (!isOutdated) this.#summed = { sum, upTo: capture.version };
    };
    return function* () {
      const sum = yield* sumOf(capture, known);
      remember(sum);
      return sum;
    };
  }

  #overflowsWith(edit: HistoryEdit): boolean {
    const weight = this.#packed.weight + this.#window.weight + weightOf(edit.changes);
    return this.version - this.oldestVersion >= limits.historyLength || weight > limits.historyWeight;
  }

  #subtract(version: number, edit: HistoryEdit): void {
    if (this.#summed === null) return;
    if (version > this.#summed.upTo) this.#summed = { ...this.#summed, upTo: version };
    else this.#summed = { ...this.#summed, sum: subtractHashes(this.#summed.sum, hashOf(version, editBody(edit))) };
  }

  #unpack(): void {
    if (this.#packed.count === 0) return;
    const { edits, from, to } = this.#window.span();
    const window = windowAt(this.oldestVersion);
    for (const record of packedRecords(this.#packed)) window.push(readEdit(record));
    for (let i = from; i < to; i += 1) window.push(at(edits, i));
    this.#window = window;
    this.#packed = nothingPacked;
  }
}

/** The time for rebasing depends on the changed places of all edits. */
export function isTooMuchWork(parts: number, over: readonly HistoryEdit[]): boolean {
  if (parts * over.length > limits.rebaseWork) return true;
  let places = 0;
  for (const { changes } of over) {
    let count = knownPlaces.get(changes);
    if (count === undefined) knownPlaces.set(changes, (count = changedPlaces(changes)));
    places += count;
  }
  return places > limits.rebaseWork;
}
/** A cache: counting the places of a full history takes 50 ms, and a member could cause this repeatedly. */
const knownPlaces = new WeakMap<ChangeSet, number>();

/** Returns the sum of the hashes of all edits. `known` already contains the first ones. */
function* sumOf({ version, packed, span }: HistoryCapture, known: HistorySum | null): Generator<void, Hash128> {
  const windowOldest = version - (span.to - span.from);
  const oldest = windowOldest - packed.count;
  let { sum, upTo } = known ?? { sum: zeroHash, upTo: oldest };
  let bytesInStep = 0;
  const add = (at: number, record: Uint8Array): boolean => {
    sum = addHashes(sum, hashOf(at, record));
    bytesInStep += record.length + recordCostBytes;
    if (bytesInStep < bytesPerStep) return false;
    bytesInStep = 0;
    return true;
  };
  let next = oldest;
  for (const record of packedRecords(upTo > oldest ? nothingPacked : packed)) {
    next += 1;
    if (add(next, record)) yield;
  }
  upTo = Math.max(upTo, windowOldest);
  for (next = upTo + 1; next <= version; next += 1)
    if (add(next, editBody(at(span.edits, span.to - (version - next) - 1)))) yield;
  return sum;
}
/** Takes a fraction of a millisecond. */
const bytesPerStep = 131_072;
/** The fixed cost of a record, expressed in bytes. */
const recordCostBytes = 128;

function* packedRecords(packed: PackedEdits): Generator<Uint8Array> {
  for (const block of packed.blocks) {
    const reader = new ByteReader(block);
    while (!reader.atEnd) yield readRecord(reader);
  }
}

function windowAt(version: number): EditWindow<HistoryEdit> {
  return new EditWindow<HistoryEdit>(limits.historyLength, limits.historyWeight, version);
}

/** Reused, because a history has thousands of small edits. */
const hasher = new Hasher();

function hashOf(version: number, record: Uint8Array): Hash128 {
  return hasher.number(version).bytes(record).finish();
}

function at(edits: readonly HistoryEdit[], index: number): HistoryEdit {
  const edit = edits[index];
  if (edit === undefined) throw new Error('a history span exceeds its list');
  return edit;
}
