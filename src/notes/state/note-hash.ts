import { Hasher } from '../encoding/hash128.ts';
import type { Hash128 } from '../encoding/hash128.ts';
import { encodeClosedThreads } from './closed-threads.ts';
import type { NoteCapture } from './note-capture.ts';
import { warningBytes } from './note-warnings.ts';
import { stampBytes } from './note-stamps.ts';

/** Hashes a note in small steps. `history` is the hash of its recent edits. */
export function* hashOfNote(capture: NoteCapture, history: Hash128): Generator<void, Hash128> {
  const { id, title, text, changedIndex, changedBy, changedAtMs, beforeRetag, editors } = capture;
  const { version, weights } = capture.history;
  const hasher = new Hasher().text(id).text(title).number(changedIndex).text(changedBy).number(changedAtMs);
  hasher.word(Number(capture.pinned) + 2 * Number(capture.isDated)).number(editors.size);
  for (const [editor, progress] of editors) {
    hasher
      .text(editor)
      .number(progress.sequence)
      .number(progress.accepted)
      .number(progress.version)
      .number(progress.atMs);
    if (progress.otherEdit !== undefined) hasher.number(progress.otherEdit.sequence).number(progress.otherEdit.atMs);
  }
  hasher
    .number(version)
    .number(version - weights.length)
    .hash(history)
    .bytes(capture.revisions.encode());
  if (capture.stamps !== null) hasher.bytes(stampBytes(capture.stamps, editors));
  for (const held of capture.titles) hasher.text(held.title).number(held.index);
  if (capture.warnings.length > 0) hasher.bytes(warningBytes(capture.warnings));
  if (capture.closedThreads.length > 0) hasher.bytes(encodeClosedThreads(capture.closedThreads));
  if (beforeRetag !== null)
    hasher.number(beforeRetag.changedIndex).text(beforeRetag.changedBy).number(beforeRetag.changedAtMs);
  if (capture.restoredIndex > 0 || capture.pinnedIndex > 0)
    hasher.number(capture.restoredIndex).number(capture.pinnedIndex);
  if (capture.revisions.isTruncated) hasher.text('truncated');
  for (const { epoch, erasedBy } of capture.sparings) hasher.number(epoch).text(erasedBy);
  // Hash lines, because the structure of CodeMirror's tree depends on earlier edits.
  hasher.number(text.lines);
  let unitsInStep = 0;
  for (const line of text.iterLines()) {
    hasher.text(line);
    unitsInStep += line.length + 1;
    if (unitsInStep < unitsPerStep) continue;
    unitsInStep = 0;
    yield;
  }
  return hasher.finish();
}
/** How much to hash between yields. This takes a fraction of a millisecond, unless a single line is much longer. */
const unitsPerStep = 65_536;
