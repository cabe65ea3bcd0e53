// The state machine depends on these functions, so changing their results requires a new feature level.
/**
 * A laptop replays an unacknowledged edit under a new stamp. If the original did arrive and a colleague has deleted its
 * line, the replayed line would look new. A committed note keeps no deleted lines, so it keeps a *receipt* instead: an
 * entry in `repeated` without lines, which only proves that the note has received the edit.
 */
import { isMechanical, sameEdit, type EditRef } from './lines.ts';
import { mergeRepeatedEdits, repeatLimits, type RepeatedEdit } from './repeated-edits.ts';
import { stampedLinesOf, type StampedNote } from './stamped-note.ts';

/** Leaves most of `repeatLimits.edits` to the replayed edits themselves. */
const maxReceipts = 8;

/** A laptop has only one edit in flight, so only the newest receipt of each editor is kept. */
export function withReceipts(repeated: readonly RepeatedEdit[], edits: readonly EditRef[]): readonly RepeatedEdit[] {
  const added = edits.filter((edit) => !isMechanical(edit) && !repeated.some((known) => sameEdit(known.edit, edit)));
  if (added.length === 0) return repeated;
  const all = [...repeated.filter(isReceipt).map(({ edit }) => edit), ...added].sort(byAge);
  const newest = new Map(all.map(({ editor, sequence, atMs }) => [editor, { editor, sequence, atMs }]));
  const receipts = [...newest.values()].sort(byAge).map((edit) => ({ edit, wasProposed: false, lines: [] }));
  const replayed = repeated.filter((each) => !isReceipt(each));
  return mergeRepeatedEdits(replayed, receipts.slice(-maxReceipts));
}

/** Like `mergeRepeatedEdits`, but receipts stay within their limit and never displace a replayed edit. */
export function mergeWithReceipts(a: readonly RepeatedEdit[], b: readonly RepeatedEdit[]): readonly RepeatedEdit[] {
  const replayed = mergeRepeatedEdits(
    a.filter((each) => !isReceipt(each)),
    b.filter((each) => !isReceipt(each)),
  );
  const receipts = withReceipts(
    [],
    [...a, ...b].filter(isReceipt).map(({ edit }) => edit),
  );
  return [...receipts, ...replayed].slice(-repeatLimits.edits);
}

/** Prepares a draft for the log, which discards its earlier lines. */
export function withReceiptsForDeletedLines(draft: StampedNote): StampedNote {
  const overwritten = draft.earlier.filter(({ edit, replacedBy }) => edit?.editor !== replacedBy?.editor);
  if (overwritten.length === 0) return draft;
  const ids = new Set(stampedLinesOf(draft).map(({ id }) => id));
  const edits = overwritten.filter(({ id }) => !ids.has(id)).flatMap(({ edit }) => edit ?? []);
  return { ...draft, repeated: withReceipts(draft.repeated, edits) };
}

function isReceipt({ wasProposed, lines }: RepeatedEdit): boolean {
  return !wasProposed && lines.length === 0;
}

function byAge(a: EditRef, b: EditRef): number {
  return a.atMs - b.atMs || a.sequence - b.sequence;
}
