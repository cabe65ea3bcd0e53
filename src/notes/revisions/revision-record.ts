import { ByteReader, decodeString } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import { damagedSnapshotError } from '../encoding/snapshot-error.ts';
import type { Splice } from '../text/splices.ts';
import { limits } from '../types.ts';
import type { ReverseChange } from './reverse-change.ts';
import { maxTypedRanges, type TypedRange } from './typed-ranges.ts';

/** A stretch of uninterrupted writing in one note. */
export interface Revision {
  /** Identifies the revision, and grows with each one: the log index of its first command, unless versions were inserted. */
  readonly index: number;
  /** The time of the last edit, by its author's clock. */
  readonly atMs: number;
  readonly durationMs: number;
  /**
   * - `restore`: began with the restoration of an earlier version.
   * - `before-restore`: the first author's next edit restores a version. Contains the edits of others until then.
   * - `piece`: continues the record before it, see deletions.ts.
   * - `finished`: writing that was commented on after a pause, or that precedes a visitor's first edit. It takes
   *   further comments, but no more text.
   */
  readonly kind: (typeof kinds)[number];
  /** `editor` is the editor's index within the note, and `startMs` is when the revision started by that editor's clock. */
  readonly authors: readonly { readonly editor: number; readonly startMs: number }[];
  readonly reverse: ReverseChange;
  /**
   * Who typed which new text, as editor indexes and ranges in the text after this record. A piece includes the ranges
   * of earlier pieces. Empty for a single author, for a draft, and below feature level 5.
   */
  readonly typed: readonly TypedRange[];
}

/** Records store an index into this list. Feature level 1 has only the first two, and level 7 adds the last. */
const kinds = ['writing', 'restore', 'before-restore', 'piece', 'finished'] as const;

/** Added to the kind of a record that has typed ranges. */
const typedFlag = 64;

const body = new ByteWriter();

/**
 * Appends a revision as a record:
 *
 *     record = length of the rest in bytes, index, atMs, durationMs, kind, authors, (editor, startMs)*, typed?, splice*
 *     typed  = ranges, (units before it, units, editor + 1 or 0)*
 *     splice = unchanged units before it, replaced units, text
 */
export function writeRevision(writer: ByteWriter, revision: Revision): void {
  const { index, atMs, durationMs, kind, authors, reverse, typed } = revision;
  const flaggedKind = kinds.indexOf(kind) + (typed.length > 0 ? typedFlag : 0);
  body.clear();
  for (const value of [index, atMs, durationMs, flaggedKind, authors.length]) body.number(value);
  for (const { editor, startMs } of authors) {
    body.number(editor);
    body.number(startMs);
  }
  if (typed.length > 0) writeTyped(typed);
  let end = 0;
  for (const { from, to, insert } of reverse.splices) {
    body.number(from - end);
    body.number(to - from);
    body.text(insert);
    end = to;
  }
  writer.number(body.length);
  writer.bytes(body.view());
}

function writeTyped(typed: readonly TypedRange[]): void {
  body.number(typed.length);
  for (const [i, { from, to, by }] of typed.entries()) {
    body.number(from - (typed[i - 1]?.to ?? 0));
    body.number(to - from);
    body.number(by === null ? 0 : by + 1);
  }
}

/** Returns an upper bound on a record's size without encoding it, by assuming the maximum length for every number. */
export function maxBytesOf(authors: number, reverse: ReverseChange, typedRanges = 0): number {
  return 26 + 10 * (authors + typedRanges) + 9 * reverse.splices.length + reverse.textBytes;
}

/** Returns the next record without its length. */
export function nextRecord(reader: ByteReader): Uint8Array {
  return reader.bytes(reader.number());
}

/** Throws a `SnapshotError` if the record is invalid. `textLength` is the length of the text after the revision. */
export function readRevision(record: Uint8Array, textLength: number): Revision {
  const reader = new ByteReader(record);
  const index = reader.number();
  const atMs = reader.number();
  const durationMs = reader.number(limits.revisionMs);
  const flaggedKind = reader.number();
  const hasTyped = flaggedKind >= typedFlag;
  const kind = kinds[hasTyped ? flaggedKind - typedFlag : flaggedKind];
  if (kind === undefined) throw damagedSnapshotError('a revision has an unknown kind');
  const authors = [];
  for (let left = reader.number(limits.editors); left > 0; left -= 1)
    authors.push({ editor: reader.number(limits.editors), startMs: reader.number() });
  const typed = hasTyped ? readTyped(reader, textLength) : [];
  const splices: Splice[] = [];
  let textBytes = 0;
  for (let to = 0; !reader.atEnd;) {
    const from = to + reader.number(textLength - to);
    if (from === to && splices.length > 0) throw damagedSnapshotError('two changes of a revision touch each other');
    to = from + reader.number(textLength - from);
    const bytes = reader.bytes(reader.number());
    const insert = decodeString(bytes);
    if (insert.includes('\r')) throw damagedSnapshotError('a text contains a carriage return');
    splices.push({ from, to, insert });
    textBytes += bytes.length;
  }
  return { index, atMs, durationMs, kind, authors, reverse: { splices, textBytes }, typed };
}

function readTyped(reader: ByteReader, textLength: number): TypedRange[] {
  const typed: TypedRange[] = [];
  for (let left = reader.number(maxTypedRanges), to = 0; left > 0; left -= 1) {
    const from = to + reader.number(textLength - to);
    to = from + reader.number(textLength - from);
    const typist = reader.number(limits.editors);
    typed.push({ from, to, by: typist === 0 ? null : typist - 1 });
  }
  if (typed.length === 0) throw damagedSnapshotError('a revision lacks its typed ranges');
  return typed;
}

/** Returns who typed a revision's new text, even if it has no typed ranges. */
export function typistsOf({ typed, authors, reverse }: Revision): readonly TypedRange[] {
  if (typed.length > 0) return typed;
  const by = authors.length === 1 ? (authors[0]?.editor ?? null) : null;
  return reverse.splices.map(({ from, to }) => ({ from, to, by }));
}
