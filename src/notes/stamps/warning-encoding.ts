/**
 * The encoding of a merge warning in drafts, deltas and snapshots.
 *
 *     warning = id, from + 1 or 0, text, is cut, side, side
 *     side  = editor or an empty string, time, has text, text if so
 */
import type { ByteReader } from '../encoding/byte-reader.ts';
import type { ByteWriter } from '../encoding/byte-writer.ts';
import { damagedSnapshotError } from '../encoding/snapshot-error.ts';
import { warningLimits, type MergeWarning, type MergeWarningSide } from '../text/merge-warnings.ts';
import { limits } from '../types.ts';
import { storableTime } from './stamp-writer.ts';

export function writeWarning(bytes: ByteWriter, { id, from, text, isCut, sides }: MergeWarning): void {
  bytes.number(id);
  bytes.number(from === null ? 0 : from + 1);
  bytes.text(text);
  bytes.number(Number(isCut));
  for (const side of sides) {
    bytes.text(side.editor ?? '');
    bytes.number(storableTime(side.atMs));
    bytes.number(Number(side.text !== null));
    if (side.text !== null) bytes.text(side.text);
  }
}

/** Throws a `SnapshotError` if the bytes are damaged or exceed a limit. */
export function readWarning(bytes: ByteReader): MergeWarning {
  const id = bytes.number();
  const position = bytes.number();
  const text = readText(bytes);
  if (text === '') throw damagedSnapshotError('a warning has no place');
  const isCut = bytes.number(1) === 1;
  return { id, from: position === 0 ? null : position - 1, text, isCut, sides: [readSide(bytes), readSide(bytes)] };
}

function readSide(bytes: ByteReader): MergeWarningSide {
  const editor = bytes.text();
  const atMs = bytes.number();
  if (editor.length > limits.idLength) throw damagedSnapshotError('the author of a warning has no valid ID');
  return { editor: editor === '' ? null : editor, atMs, text: bytes.number(1) === 1 ? readText(bytes) : null };
}

function readText(bytes: ByteReader): string {
  const text = bytes.text();
  if (text.length > warningLimits.textLength || text.includes('\r'))
    throw damagedSnapshotError('the text of a warning is invalid');
  return text;
}
