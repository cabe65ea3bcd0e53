/**
 * The binary encoding of drafts, deltas and the stamps of committed notes. Numbers and strings are encoded by
 * `ByteWriter`.
 *
 * The format is the lowest that holds the note. It is 2 only if a stamp needs
 * feature level 3, 3 only if there is a merge warning or a visitor's name (level 4), 4 only if there is a former title
 * (level 7), and 5 only if there is a closed thread (level 8). Relative numbers halve the size of a line that one edit
 * wrote.
 *
 *     draft    = format, stamps, title text, text, count, (id, id above + 1, stamp, edit, stamp and edit that replaced it, text)*, trailer
 *     delta    = format, stamps, title text, base stamp, count, version*, text*, findings (findings.ts), trailer
 *     trailer  = warnings, titles, closings
 *     warnings = from format 3: count, (stamp, warning (warning-encoding.ts))*
 *     titles   = from format 4: count, (stamp, edit, former title)*
 *     closings = from format 5: count, (stamp, editor, length, bytes)*
 *     version  = count, edit*, count, (kept units, replaced units, text)*
 *     stamps   = vector, stamp and edit of the title, runs, repeated
 *     vector   = count, stamp*
 *     runs     = count, (lines, stamp, edit, id relative to the first ID of that edit)*
 *     repeated = count, (edit, was proposed, count, fingerprint*)*
 *     stamp    = plain, or in format 2: the length of the list of names + 2, the plain `logged` stamp, plain
 *     plain    = 0 for step 0, or: name of the writer, step relative to the previous one
 *     edit     = own, or in format 3: the length of the list of names + 2, name of the visitor, own
 *     own      = 0 if unknown, or: name of the editor, sequence and time relative to the previous ones
 *     name     = position in the list of the names so far, from 1; after the end of the list, the new name follows
 *     relative = 2 * distance, + 1 unless the value is lower; or 0, value
 */
import { Text } from '@codemirror/state';
import { ByteReader } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import { damagedSnapshotError, SnapshotError } from '../encoding/snapshot-error.ts';
import { warningLimits, locateWarnings } from '../text/merge-warnings.ts';
import { isValidTitle } from '../text/names.ts';
import { limits } from '../types.ts';
import type { EditorId } from '../types.ts';
import type { VersionVector } from './version-vector.ts';
import type { NoteDelta } from './delta.ts';
import { readWarning, writeWarning } from './warning-encoding.ts';
import { closingLimits } from './draft-closings.ts';
import { versionLimits } from './draft-versions.ts';
import type { DraftVersion } from './draft-versions.ts';
import { earlierLineLimits } from './earlier-lines.ts';
import { readFindings, writeFindings } from './findings.ts';
import { maxFormerTitles } from './former-titles.ts';
import { StampReader } from './stamp-reader.ts';
import { StampWriter, type StampFormat } from './stamp-writer.ts';
import type { StampedNote } from './stamped-note.ts';

export const draftLimits = {
  /** A merge can exceed the length limit for a note, although the log rejects such a draft. */
  textLength: 2 * limits.noteLength,
  /** The size of an encoded draft or delta. */
  bytes: 32 * 1024 * 1024,
} as const;

export function encodeDraft(note: StampedNote): Uint8Array {
  return encoded(note, (bytes, out) => {
    out.stamps(note);
    bytes.text(note.title.text);
    bytes.text(note.text.toString());
    out.list(note.earlier, ({ id, above, stamp, edit, until, replacedBy, text }) => {
      bytes.number(id);
      bytes.number(above === null ? 0 : above + 1);
      out.stamp(stamp);
      out.edit(edit);
      out.stamp(until);
      out.edit(replacedBy);
      bytes.text(text);
    });
  });
}

/** Returns null if the bytes are damaged or exceed a limit. */
export function decodeDraft(encoding: Uint8Array): StampedNote | null {
  const draft = decoded(encoding, 5, (bytes, input) => {
    const { lines, title, ...stamps } = input.stamps(draftLimits.textLength + 1);
    const stampedTitle = { ...title, text: readTitle(bytes) };
    const text = Text.of(readText(bytes).split('\n'));
    if (text.lines !== lines) throw damagedSnapshotError('the stamps do not fit the text');
    const earlier = input.list(earlierLineLimits.lines, () => {
      const id = input.id();
      const above = bytes.number();
      const stamp = input.stamp();
      const edit = input.edit();
      const until = input.stamp();
      const replacedBy = input.edit();
      return { id, above: above === 0 ? null : above - 1, stamp, edit, until, replacedBy, text: readLine(bytes) };
    });
    return { ...stamps, title: stampedTitle, text, earlier };
  });
  return draft && { ...draft, warnings: locateWarnings(draft.warnings, draft.text) };
}

export function encodeNoteDelta(delta: NoteDelta): Uint8Array {
  return encoded(delta, (bytes, out) => {
    out.stamps(delta);
    bytes.text(delta.title.text);
    out.stamp(delta.base);
    out.list(delta.versions, ({ edits, back }) => {
      out.list(edits, (edit) => out.edit(edit));
      let end = 0;
      out.list(back, ({ from, to, insert }) => {
        bytes.number(from - end);
        bytes.number(to - from);
        bytes.text(insert);
        end = to;
      });
    });
    for (const text of delta.texts) bytes.text(text);
    writeFindings(bytes, delta.findings);
  });
}

/** Returns null if the bytes are damaged, exceed a limit, or have a format after `newest`. */
export function decodeNoteDelta(encoding: Uint8Array, newest: StampFormat = 5): NoteDelta | null {
  return decoded(encoding, newest, (bytes, input) => {
    const { title, vector, runs, repeated } = input.stamps(draftLimits.textLength + 1);
    const stampedTitle = { ...title, text: readTitle(bytes) };
    const base = input.stamp();
    const versions = input.list(versionLimits.versions, () => readVersion(bytes, input));
    const texts: string[] = [];
    for (const { stamp, count } of runs.slice())
      for (let i = 0; stamp.step > 0 && i < count; i += 1) texts.push(readLine(bytes));
    return { base, title: stampedTitle, vector, repeated, runs, texts, versions, findings: readFindings(bytes) };
  });
}

/** Appends a committed note's stamps. The reader already knows `editors`, so their names are not written. */
export function writeStamps(bytes: ByteWriter, note: StampedNote, editors: Iterable<EditorId>): void {
  new StampWriter(bytes, editors).stamps(note);
}

/** Reads the result of `writeStamps`, which must be valid. */
export function readStamps(encoding: Uint8Array, title: string, text: Text, editors: Iterable<EditorId>): StampedNote {
  const {
    vector,
    title: stamped,
    runs,
    repeated,
  } = new StampReader(new ByteReader(encoding), editors).stamps(text.lines);
  return { vector, title: { ...stamped, text: title }, runs, repeated, text, earlier: [], warnings: [] };
}

/** Returns the version vector in the result of `writeStamps`, and ignores the rest. */
export function readVector(encoding: Uint8Array, editors: Iterable<EditorId>): VersionVector {
  return new StampReader(new ByteReader(encoding), editors).vector();
}

/** Like `readVector`, but throws a `SnapshotError` if any part is damaged. */
export function verifiedVector(encoding: Uint8Array, text: Text, editors: Iterable<EditorId>): VersionVector {
  const bytes = new ByteReader(encoding);
  const { lines, vector } = new StampReader(bytes, editors).listedStamps(text.lines);
  bytes.end();
  if (lines !== text.lines) throw damagedSnapshotError('the stamps do not fit the text');
  return vector;
}

/** The parts that later formats have appended to both drafts and deltas. */
type Trailer = Pick<StampedNote, 'warnings' | 'formerTitles' | 'closings'>;

function encoded(
  { warnings, formerTitles = [], closings = [] }: Trailer,
  write: (bytes: ByteWriter, out: StampWriter) => void,
): Uint8Array {
  const bytes = new ByteWriter();
  const out = new StampWriter(bytes, []);
  bytes.byte(0);
  write(bytes, out);
  const format = closings.length > 0 ? 5 : formerTitles.length > 0 ? 4 : warnings.length > 0 ? 3 : out.format;
  if (format >= 3)
    out.list(warnings, (warning) => {
      out.stamp(warning.stamp);
      writeWarning(bytes, warning);
    });
  if (format >= 4)
    out.list(formerTitles, ({ stamp, edit, text }) => {
      out.stamp(stamp);
      out.edit(edit);
      bytes.text(text);
    });
  if (format >= 5)
    out.list(closings, ({ stamp, editor, changes }) => {
      out.stamp(stamp);
      bytes.text(editor);
      bytes.number(changes.length);
      bytes.bytes(changes);
    });
  const encoding = bytes.view().slice();
  encoding[0] = format;
  return encoding;
}

function decoded<Value>(
  encoding: Uint8Array,
  newest: StampFormat,
  read: (bytes: ByteReader, input: StampReader) => Value,
): (Value & Trailer) | null {
  const bytes = new ByteReader(encoding);
  try {
    const format = bytes.number();
    if (encoding.length > draftLimits.bytes || format < 1 || format > newest) return null;
    const input = new StampReader(bytes, [], format as StampFormat);
    const value = read(bytes, input);
    const warnings =
      format < 3 ? [] : input.list(warningLimits.joined, () => ({ stamp: input.stamp(), ...readWarning(bytes) }));
    const readFormerTitle = () => ({ stamp: input.stamp(), edit: input.edit(), text: readTitle(bytes) });
    const titles = format < 4 ? {} : { formerTitles: input.list(maxFormerTitles, readFormerTitle) };
    const readClosing = () => ({
      stamp: input.stamp(),
      editor: bytes.text(),
      changes: Uint8Array.from(bytes.bytes(bytes.number(closingLimits.bytes))),
    });
    const closings = format < 5 ? {} : { closings: input.list(closingLimits.closings, readClosing) };
    return bytes.atEnd ? { ...value, warnings, ...titles, ...closings } : null;
  } catch (error) {
    if (error instanceof SnapshotError) return null;
    throw error;
  }
}

function readVersion(bytes: ByteReader, input: StampReader): DraftVersion {
  const edits = input.list(versionLimits.edits, () => input.edit()).filter((edit) => edit !== null);
  let to = 0;
  const back = input.list(versionLimits.places, () => {
    const from = to + bytes.number(limits.noteLength);
    to = from + bytes.number(limits.noteLength);
    return { from, to, insert: readText(bytes) };
  });
  return { edits, back };
}

function readText(bytes: ByteReader): string {
  const text = bytes.text();
  if (text.length > draftLimits.textLength || text.includes('\r')) throw damagedSnapshotError('a text is invalid');
  return text;
}

function readTitle(bytes: ByteReader): string {
  const title = bytes.text();
  if (!isValidTitle(title)) throw damagedSnapshotError('a title is invalid');
  return title;
}

function readLine(bytes: ByteReader): string {
  const line = bytes.text();
  if (/[\r\n]/.test(line)) throw damagedSnapshotError('a line contains a line break');
  return line;
}
