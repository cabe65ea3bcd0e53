/** Reconstructs the common ancestor of two versions from the earlier lines that drafts keep. */
import { ChangeSet, Text } from '@codemirror/state';
import { refineAcrossLines } from '../notes/stamps/across-lines.ts';
import { hasSeen, isLogWriter, sameStamp, type Stamp } from '../notes/stamps/version-vector.ts';
import { changeBetweenTexts } from '../notes/stamps/difference.ts';
import { orderOf } from '../notes/stamps/draft-versions.ts';
import type { EarlierLine } from '../notes/stamps/earlier-lines.ts';
import { sameEdit, type EditRef, type LineId, type StampedLine } from '../notes/stamps/lines.ts';
import { isRepeated } from '../notes/stamps/repeated-edits.ts';
import { stampedLinesOf, type StampedNote } from '../notes/stamps/stamped-note.ts';
import { applyChanges } from '../notes/text/apply-changes.ts';
import { orderSides } from './gate/gate.ts';

/** The current and earlier lines of both versions. */
interface KnownLines {
  readonly present: readonly StampedLine[];
  readonly earlier: readonly EarlierLine[];
  readonly order: readonly LineId[];
}

/**
 * Returns the common ancestor's text, or null if any line's is ambiguous. A line whose text has been forgotten is
 * omitted; both sides then appear to have written there, which rules out a merge by position.
 *
 * @param arrived edits that `own` replayed but that `theirs` also received, which makes them part of the common text
 */
export function commonText(theirs: StampedNote, own: StampedNote, arrived: readonly EditRef[]): Text | null {
  const [first, second] = orderSides(theirs, own);
  const firstLines = stampedLinesOf(first);
  const secondLines = stampedLinesOf(second);
  const earlier = [...first.earlier, ...second.earlier];
  const known = { present: [...firstLines, ...secondLines], earlier, order: orderOf(firstLines, earlier, secondLines) };
  const isCommon = (stamp: Stamp): boolean => hasSeen(theirs.vector, stamp) && hasSeen(own.vector, stamp);
  const lines = linesAfter(known, isCommon);
  // An edit that only added lines has replaced none, so its step is unknown.
  const traceable = arrived.filter((edit) => stepOf(edit, own) !== undefined);
  // The other side has a copy of a repeated edit, which would be applied twice unless it is added to the common text
  // below.
  const hasCopy = (others: readonly StampedLine[], { repeated }: StampedNote): boolean =>
    others.some(
      (line) =>
        isRepeated(repeated, line) && !isCommon(line.stamp) && !traceable.some((edit) => sameEdit(edit, line.edit)),
    );
  if (lines === null || hasCopy(firstLines, second) || hasCopy(secondLines, first)) return null;

  const text = textOf(lines);
  const included = new Set(lines.map(({ id }) => id));
  let lateKeys = ChangeSet.empty(text.length);
  for (const step of arrived.flatMap((edit) => stepOf(edit, own) ?? []).filter((each) => !isCommon(each))) {
    const withKey = linesAfter(known, isCommon, step);
    if (withKey === null) return null;
    for (const { id } of withKey) included.add(id);
    lateKeys = lateKeys.compose(wordLevelChange(text, textOf(withKey)).map(lateKeys));
  }
  // A line that both sides have would count as two new ones if the common text lacked it.
  const secondIds = new Set(secondLines.map(({ id }) => id));
  const isComplete = firstLines.every(({ id, text: line }) => included.has(id) || line === '' || !secondIds.has(id));
  return isComplete ? applyChanges(lateKeys, text) : null;
}

export function wordLevelChange(before: Text, after: Text): ChangeSet {
  return refineAcrossLines(changeBetweenTexts(before, after), before);
}

/** Returns the lines after the common steps and one `further` step. */
function linesAfter(known: KnownLines, isCommon: (stamp: Stamp) => boolean, further?: Stamp): StampedLine[] | null {
  const isFurther = (stamp: Stamp): boolean => further !== undefined && sameStamp(stamp, further);
  const isDone = (stamp: Stamp): boolean => isCommon(stamp) || isFurther(stamp);
  const isLater = (a: Stamp, b: Stamp): boolean => !isFurther(b) && (isFurther(a) || isLaterInLog(a, b));
  const chosen = new Map<LineId, StampedLine>();
  for (const line of [...known.present, ...known.earlier.filter(({ until }) => !isDone(until))]) {
    if (!isDone(line.stamp)) continue;
    const rival = chosen.get(line.id);
    if (rival === undefined || isLater(line.stamp, rival.stamp)) chosen.set(line.id, line);
    else if (line.text !== rival.text && !isLater(rival.stamp, line.stamp)) return null;
  }
  return known.order.flatMap((id) => chosen.get(id) ?? []);
}

/**
 * Compares two stamps by log order. Two laptops may have diverged from the log at different steps, each keeping its own
 * text for a line.
 */
function isLaterInLog(a: Stamp, b: Stamp): boolean {
  const first = a.logged ?? a;
  const second = b.logged ?? b;
  return isLogWriter(first.writer) && first.writer === second.writer && first.step > second.step;
}

function stepOf(edit: EditRef, note: StampedNote): Stamp | undefined {
  return note.earlier.find(({ replacedBy }) => sameEdit(replacedBy, edit))?.until;
}

function textOf(lines: readonly StampedLine[]): Text {
  return lines.length === 0 ? Text.empty : Text.of(lines.map(({ text }) => text));
}
