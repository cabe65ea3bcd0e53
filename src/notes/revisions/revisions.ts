import type { ChangeSet, Text } from '@codemirror/state';
import { ByteReader } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import { damaged } from '../encoding/snapshot-error.ts';
import { limits } from '../types.ts';
import { extendReverse, noChange } from './reverse-change.ts';
import type { ReverseChange } from './reverse-change.ts';
import { mostBytesOf, nextRecord, readRevision, writeRevision } from './revision-record.ts';
import type { Revision } from './revision-record.ts';

/** The origin of a command. Times are on the clock of the editor. */
export interface Authorship {
  /** The log index of the command. */
  readonly index: number;
  /** The number of the editor in the note. */
  readonly editor: number;
  readonly atMs: number;
  /** The time of the editor's previous edit of the note, or 0. */
  readonly previousAtMs: number;
}

const writer = new ByteWriter();

/**
 * The revisions of one note, within the budget of a note. Each revision leads back to the text before it, so the oldest one
 * can leave without any effect on the others. An object never changes, so that snapshots can share it.
 */
export class Revisions {
  static readonly none = new Revisions(new Uint8Array(0), null);

  /** The records of all revisions but the newest, oldest first. Objects would need several times the budget. */
  readonly #records: Uint8Array;
  /** Null only if no revision exists. */
  readonly #newest: Revision | null;

  private constructor(records: Uint8Array, newest: Revision | null) {
    this.#records = records;
    this.#newest = newest;
  }

  /**
   * Copies the result of `encode`. Throws a `SnapshotError` if a part that `apply` reads is invalid. The contents of older
   * revisions are checked when they are read, so that a start need not decode up to 64 MiB.
   */
  static decode(bytes: Uint8Array, textLength: number): Revisions {
    if (bytes.length === 0) return Revisions.none;
    let newestAt = 0;
    let record = bytes;
    for (const reader = new ByteReader(bytes); !reader.atEnd;) {
      newestAt = reader.position;
      record = nextRecord(reader);
      new ByteReader(record).number(); // the log index
    }
    const records = newestAt === 0 ? Revisions.none.#records : bytes.slice(0, newestAt);
    const revisions = new Revisions(records, readRevision(record, textLength));
    if (revisions.bytes > limits.noteRevisionBytes) throw damaged('the revisions of a note are too large');
    return revisions;
  }

  /** The size that counts for the budgets. The result of `encode` is never longer. */
  get bytes(): number {
    return this.#newest === null
      ? 0
      : this.#records.length + mostBytesOf(this.#newest.authors.length, this.#newest.reverse);
  }

  /** The log index of the oldest revision, if any. */
  get oldestIndex(): number | null {
    if (this.#records.length === 0) return this.#newest?.index ?? null;
    const reader = new ByteReader(this.#records);
    reader.number(); // the length of the record
    return reader.number();
  }

  /** Returns the records of all revisions, oldest first. Valid until the next call on any object. */
  encode(): Uint8Array {
    writer.clear();
    writer.bytes(this.#records);
    if (this.#newest !== null) writeRevision(writer, this.#newest);
    return writer.view();
  }

  /** Returns the records of the revisions that changed the text. */
  newestFirst(): Uint8Array[] {
    const records: Uint8Array[] = [];
    for (const reader = new ByteReader(this.#allRecords()); !reader.atEnd;) records.push(nextRecord(reader));
    return records.reverse();
  }

  /** Adds an edit of `text` to the newest revision, or to a new one. */
  withEdit(changes: ChangeSet, text: Text, by: Authorship): Revisions {
    if (changes.empty) return this;
    const newest = this.#newest;
    const durationMs = newest === null ? null : durationWith(newest, by);
    if (newest === null || durationMs === null) return this.#withNew(by, false, extendReverse(noChange, changes, text));
    const { editor, atMs } = by;
    const authors = newest.authors.some((author) => author.editor === editor)
      ? newest.authors
      : [...newest.authors, { editor, startMs: Math.max(0, atMs - durationMs) }];
    const reverse = extendReverse(newest.reverse, changes, text);
    const { index, isRestore } = newest;
    return Revisions.#withinBudget(this.#records, { index, atMs, durationMs, isRestore, authors, reverse });
  }

  /** Ends the newest revision, so that the present text stays a version when the next edit replaces it. */
  withRestore(by: Authorship): Revisions {
    return this.#withNew(by, true, noChange);
  }

  withoutOldest(): Revisions {
    if (this.#records.length === 0) return Revisions.none;
    const reader = new ByteReader(this.#records);
    nextRecord(reader);
    const rest = this.#records.subarray(reader.position);
    // A view keeps the dropped records in memory, and a copy for each of thousands of small records takes too long.
    return new Revisions(rest.byteOffset > rest.length / 8 ? rest.slice() : rest, this.#newest);
  }

  #withNew({ index, editor, atMs }: Authorship, isRestore: boolean, reverse: ReverseChange): Revisions {
    const authors = [{ editor, startMs: atMs }];
    return Revisions.#withinBudget(this.#allRecords(), { index, atMs, durationMs: 0, isRestore, authors, reverse });
  }

  /** Leaves out a newest revision whose edits cancel each other. */
  #allRecords(): Uint8Array {
    return this.#newest === null || this.#newest.reverse.splices.length === 0 ? this.#records : this.encode().slice();
  }

  static #withinBudget(records: Uint8Array, newest: Revision): Revisions {
    let revisions = new Revisions(records, newest);
    while (revisions.bytes > limits.noteRevisionBytes) revisions = revisions.withoutOldest();
    return revisions;
  }
}

/** Returns true if a revision of this size fits into the budget of a note. */
export function canKeep(reverse: ReverseChange): boolean {
  return mostBytesOf(1, reverse) <= limits.noteRevisionBytes;
}

/** Returns true if two times are less than a pause apart. A clock that jumps back makes a pause too. */
export function isWithinPause(aMs: number, bMs: number): boolean {
  return Math.abs(aMs - bMs) < limits.revisionPauseMs;
}

/**
 * Returns the duration of a revision with one more edit, or null if the edit begins a new revision.
 *
 * The clocks of two people who write together may differ by hours. Each author's own clock therefore measures the duration, and
 * can prove that no pause happened. Otherwise, each of their keystrokes would be a revision. An edit that waited on a laptop
 * looks like one from a slow clock, and must not backdate later writing. Only the faster clock therefore joins the slower one.
 */
function durationWith(revision: Revision, { editor, atMs, previousAtMs }: Authorship): number | null {
  const { authors, durationMs } = revision;
  const author = authors.find((each) => each.editor === editor);
  const followsLastEdit = isWithinPause(atMs, revision.atMs);
  const endMs = ((author ?? authors[0])?.startMs ?? 0) + durationMs;
  const continuesOwnWriting = isWithinPause(atMs, previousAtMs) && atMs > endMs - limits.revisionPauseMs;
  if (!followsLastEdit && !continuesOwnWriting) return null;
  const startMs = author?.startMs ?? (followsLastEdit ? revision.atMs : atMs) - durationMs;
  return atMs - startMs > limits.revisionMs ? null : Math.max(0, atMs - startMs);
}
