import type { Text } from '@codemirror/state';
import { ByteWriter } from '../encoding/byte-writer.ts';
import type { PackedEdits } from '../recent-edits/edit-window.ts';
import { encodeClosedThreads } from './closed-threads.ts';
import type { LastChangeInfo, NoteCapture } from './note-capture.ts';
import { warningBytes } from './note-warnings.ts';
import { stampBytes } from './note-stamps.ts';
import { textBlockLength, historyBlockBytes, idLength, stampBlockBytes } from './state-format.ts';
import { surrogateSafeLength } from '../text/unicode.ts';
import type { NoteId } from '../types.ts';

/** Yields the blocks of a note in a snapshot (see state-format.ts). Each is valid until the next one is requested. */
export function* noteBlocks(block: ByteWriter, note: NoteCapture): Generator<Uint8Array> {
  yield head(block, note);
  yield* textBlocks(block, note.text);
  yield* historyBlocks(note.history);
  yield note.revisions.encode();
  if (note.stamps === null) return;
  const stamps = stampBytes(note.stamps, note.editors);
  for (let from = 0; from <= stamps.length; from += stampBlockBytes)
    yield stamps.subarray(from, from + stampBlockBytes);
  if (note.warnings.length > 0) yield warningBytes(note.warnings);
  if (note.closedThreads.length > 0) yield encodeClosedThreads(note.closedThreads);
}

/** Returns the size of a note in a snapshot. The largest notes take 40 ms. */
export function bytesOf(note: NoteCapture): number {
  let bytes = 0;
  for (const { length } of noteBlocks(new ByteWriter(), note)) bytes += length;
  return bytes;
}

function head(block: ByteWriter, note: NoteCapture): Uint8Array {
  const { version, weights } = note.history;
  block.clear();
  writeId(block, note.id);
  block.text(note.title);
  const hasOtherEdits = [...note.editors.values()].some(({ otherEdit }) => otherEdit !== undefined);
  const flags = [
    note.pinned,
    note.isDated,
    note.warnings.length > 0,
    note.beforeRetag !== null,
    hasOtherEdits,
    note.closedThreads.length > 0,
    note.restoredIndex > 0,
    note.pinnedIndex > 0,
    note.revisions.isTruncated,
    note.sparings.length > 0,
  ];
  block.number(flags.reduce((sum, isSet, bit) => sum + Number(isSet) * 2 ** bit, 0));
  writeChange(block, note);
  if (note.beforeRetag !== null) writeChange(block, note.beforeRetag);
  if (note.restoredIndex > 0) block.number(note.restoredIndex);
  if (note.pinnedIndex > 0) block.number(note.pinnedIndex);
  if (note.sparings.length > 0) block.number(note.sparings.length);
  for (const { epoch, erasedBy } of note.sparings) {
    block.number(epoch);
    block.text(erasedBy);
  }
  block.number(note.text.length);
  block.number(version);
  block.number(weights.length);
  if (note.stamps !== null) block.number(note.titles.length - 1);
  for (const [i, { title, index }] of note.titles.entries()) {
    if (i < note.titles.length - 1) block.text(title);
    block.number(index);
  }
  for (const [editor, progress] of note.editors) {
    block.text(editor);
    block.number(progress.sequence);
    block.number(progress.accepted);
    block.number(progress.version);
    block.number(progress.atMs);
    if (hasOtherEdits) block.number(progress.otherEdit?.sequence ?? 0);
    if (progress.otherEdit !== undefined) block.number(progress.otherEdit.atMs);
  }
  return block.view();
}

function writeChange(block: ByteWriter, { changedIndex, changedBy, changedAtMs }: LastChangeInfo): void {
  block.number(changedIndex);
  block.text(changedBy);
  block.number(changedAtMs);
}

function* textBlocks(block: ByteWriter, text: Text): Generator<Uint8Array> {
  for (let from = 0; from < text.length;) {
    const units = text.sliceString(from, from + textBlockLength + 1);
    const piece = units.slice(0, wholePiece(units));
    block.clear();
    block.utf8(piece);
    yield block.view();
    from += piece.length;
  }
}

/** Splits the history into blocks. Each ends as soon as it reaches `historyBlockBytes`, so the encoding is canonical. */
function* historyBlocks({ bytes, offsets }: PackedEdits): Generator<Uint8Array> {
  let [start = 0] = offsets;
  for (const end of offsets) {
    if (end - start < historyBlockBytes) continue;
    yield bytes.subarray(start, end);
    start = end;
  }
  if (start < bytes.length) yield bytes.subarray(start);
}

function wholePiece(units: string): number {
  return surrogateSafeLength(units, Math.min(units.length, textBlockLength));
}

export function writeId(block: ByteWriter, id: NoteId): void {
  for (let at = 0; at < idLength * 2; at += 2) block.byte(Number.parseInt(id.slice(at, at + 2), 16));
}
