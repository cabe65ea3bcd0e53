/**
 * Reviews late edits that were rebased by position, bypassing the merge rules. Adds a warning wherever the rules would
 * have produced different text, a conflict or a warning. The text is never changed, so a review cannot disturb people
 * who are still typing.
 */
import type { ChangeSet, Text } from '@codemirror/state';
import type { Stamp } from '../notes/stamps/version-vector.ts';
import { stampedLinesOf, type StampedNote } from '../notes/stamps/stamped-note.ts';
import { applyChanges } from '../notes/text/apply-changes.ts';
import type { TextRange } from '../notes/text/text-range.ts';
import { warningReasonOf } from '../text/warning-reasons.ts';
import type { MergeWarning } from '../notes/text/merge-warnings.ts';
import type { Edit } from '../notes/text/rebase.ts';
import type { EditorId } from '../notes/types.ts';
import { findSuspectSentences } from './warnings/suspect-sentences.ts';
import { finishWarnings, warningsForRange } from './warnings/merge-warnings.ts';
import type { Review } from './warnings/review.ts';
import { canMergeByPosition, mergeByRules, type Closeness } from './can-merge-by-position.ts';
import { quotesIn } from './passages/quotes.ts';
import { isBlank } from './words/line-syntax.ts';
import { mapSides } from './words/sides.ts';

/** All changes apply to `base`. */
export interface RebasedEdits {
  readonly base: Text;
  readonly own: Edit;
  readonly theirs: ChangeSet;
  /** The change from `base` to the current text. */
  readonly rebased: ChangeSet;
  readonly closeness: Closeness;
  readonly self: EditorId;
  /** The individual edits in `theirs`. */
  readonly authors: readonly AuthoredChange[];
}

export interface AuthoredChange {
  /** Null for a merge of drafts. */
  readonly editor: EditorId | null;
  readonly changes: ChangeSet;
}

export interface ReviewContext {
  readonly present: StampedNote;
  /** The warnings that the note has already. */
  readonly warnings: readonly MergeWarning[];
  readonly atMs: number;
}

const clauseEnd = /([,.!?;](?= |$)|[，、。！？；])/;

/** Returns null if no place needs a new warning. */
export function reviewRebase(
  edits: RebasedEdits,
  { present, warnings, atMs }: ReviewContext,
  nextStamp: () => Stamp,
): (Review & { readonly stamp: Stamp }) | null {
  const { base, own, theirs, rebased, closeness, self } = edits;
  if (canMergeByPosition(base, theirs, own, closeness)) return null;
  // The other author may have warned first, and seen only the beginning of these edits. The log replaces that warning with the new one.
  const flagged = flaggedLines(
    present.text,
    warnings.filter(({ id }) => warningReasonOf(id) !== 'merged'),
  );
  const passages = disputedPassages(edits, present.text).filter(
    (passage) => !lineNumbers(present.text, mapped(passage, rebased)).some((number) => flagged.has(number)),
  );
  if (passages.length === 0) return null;

  const stamp = nextStamp();
  const lines = stampedLinesOf(present);
  const added = passages.map((passage) => {
    const written = [textAfter(theirs, passage, base), textAfter(own.changes, passage, base)] as const;
    const { start, text, versions } = findSuspectSentences(textAfter(rebased, passage, base), written);
    const from = mapped(passage, rebased).from + start;
    const line = lines[present.text.lineAt(from).number - 1]?.id ?? 0;
    const editors = [nearestAuthor(edits, passage), self] as const;
    const names = editors.map((editor) => (editor === null ? null : { editor, sequence: 0, atMs }));
    const origin = { line, stamp, edits: mapSides((side) => names[side] ?? null) };
    return {
      warnings: warningsForRange({ reason: 'merged', from, to: from + text.length, texts: versions }, origin, present),
      finding: { kind: 'warning', line, editors: editors.filter((editor) => editor !== null) } as const,
    };
  });
  return {
    stamp,
    warnings: finishWarnings(
      added.flatMap(({ warnings }) => warnings),
      present.text,
      [applyChanges(theirs, base), applyChanges(own.changes, base)],
    ),
    findings: added.map(({ finding }) => finding),
  };
}

/**
 * Returns the changed base passages that lost a line which both sides kept, or that now contain a line which the rules
 * would have changed or flagged.
 */
function disputedPassages({ base, own, theirs, rebased }: RebasedEdits, present: Text): TextRange[] {
  const { text, warnings } = mergeByRules(base, theirs, own.changes).note;
  const flagged = flaggedLines(text, warnings);
  const approved = Map.groupBy(
    meaningsOf(text).filter((_, i) => !flagged.has(i + 1)),
    (meaning) => meaning,
  );
  const meanings = meaningsOf(present);
  const copies = Map.groupBy(meanings, (meaning) => meaning);
  const isDisputed = (meaning = ''): boolean =>
    meaning !== '' && (copies.get(meaning)?.length ?? 0) > (approved.get(meaning)?.length ?? 0);
  const remaining = new Set(present.toJSON());
  const keptBySides = [theirs, own.changes].map((changes) => new Set(applyChanges(changes, base).toJSON()));
  const isLost = (line: string): boolean =>
    !isBlank(line) && !remaining.has(line) && keptBySides.every((kept) => kept.has(line));
  return changedPassages(base, [theirs, own.changes]).filter(
    (passage) =>
      lineNumbers(base, passage).some((number) => isLost(base.line(number).text)) ||
      lineNumbers(present, mapped(passage, rebased)).some((number) => isDisputed(meanings[number - 1])),
  );
}

/**
 * Returns a comparison key for each line, empty for blank lines. It captures whether the line starts a block, but not
 * the order of its clauses, since two names or sentences added at the same position are correct in either order.
 */
function meaningsOf(text: Text): string[] {
  return text.toJSON().map((line, i, lines) => {
    const clauses = line
      .split(clauseEnd)
      .map((clause) => clause.trim())
      .filter((clause) => clause !== '');
    return isBlank(line) ? '' : JSON.stringify([isBlank(lines[i - 1] ?? ''), line.search(/\S/), clauses.sort()]);
  });
}

/** Returns the changed ranges, widened to whole lines. Changes in the same line are combined. */
function changedPassages(base: Text, changes: readonly ChangeSet[]): TextRange[] {
  const spans: TextRange[] = [];
  for (const each of changes)
    each.iterChangedRanges((from, to) => {
      // A deletion that ends at an empty line can also affect the start of the next block.
      const end = from < to && base.lineAt(to).length === 0 ? Math.min(to + 1, base.length) : to;
      spans.push({ from: base.lineAt(from).from, to: base.lineAt(end).to });
    });
  const passages: TextRange[] = [];
  for (const { from, to } of spans.sort((a, b) => a.from - b.from)) {
    const joined = from <= (passages.at(-1)?.to ?? -1) ? passages.pop() : undefined;
    passages.push({ from: joined?.from ?? from, to: Math.max(to, joined?.to ?? 0) });
  }
  return passages;
}

/** Returns the numbers of the lines with a warning or in a conflict. */
function flaggedLines(text: Text, warnings: readonly MergeWarning[]): ReadonlySet<number> {
  const conflicts = quotesIn(lineNumbers(text, { from: 0, to: text.length }), (number) => text.line(number).text);
  const warned = warnings.flatMap(({ from, text: { length } }) =>
    from === null ? [] : lineNumbers(text, { from, to: from + length }),
  );
  return new Set([...warned, ...conflicts.flatMap(({ first, all }) => [...first, ...all])]);
}

function nearestAuthor({ authors }: RebasedEdits, passage: TextRange): EditorId | null {
  let nearest = { editor: null as EditorId | null, distance: Infinity };
  for (const { editor, changes } of authors)
    changes.iterChangedRanges((from, to) => {
      const distance = Math.max(0, passage.from - to, from - passage.to);
      if (distance < nearest.distance) nearest = { editor, distance };
    });
  return nearest.editor;
}

function lineNumbers(text: Text, { from, to }: TextRange): number[] {
  const first = text.lineAt(from).number;
  return Array.from({ length: text.lineAt(to).number - first + 1 }, (_, i) => first + i);
}

function textAfter(changes: ChangeSet, passage: TextRange, base: Text): string {
  const { from, to } = mapped(passage, changes);
  return applyChanges(changes, base).sliceString(from, to);
}

function mapped({ from, to }: TextRange, changes: ChangeSet): TextRange {
  return { from: changes.mapPos(from, -1), to: changes.mapPos(to, 1) };
}
