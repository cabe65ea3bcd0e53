/**
 * Decides whether two concurrent changes can simply both be applied at their positions, or need the rules of
 * `mergeRuleBased`.
 */
import { ChangeSet, Text } from '@codemirror/state';
import type { VersionWithFindings } from '../notes/stamps/findings.ts';
import { stampWhole } from '../notes/stamps/stamped-note.ts';
import { applyStep } from '../notes/stamps/steps.ts';
import { wouldJoinAddedLine } from '../notes/text/added-lines.ts';
import { applyChanges } from '../notes/text/apply-changes.ts';
import { commonTextEnds } from '../notes/text/common-ends.ts';
import { interferesWith } from '../text/interference.ts';
import type { Edit } from '../notes/text/rebase.ts';
import type { Splice } from '../notes/text/splices.ts';
import { repetitionsIn } from './warnings/repetitions.ts';
import { mergeRuleBased } from './merge-rule-based.ts';
import { isRow } from './words/line-syntax.ts';
import { WordBag } from './words/word-bag.ts';

/**
 * Describes how closely the authors were collaborating before they lost contact, which determines where both may add plain words:
 *
 * - `apart`: only in different sentences.
 * - `same-note`: in the same sentence, because they were taking turns in this note.
 * - `same-place`: even in the same word, because they were taking turns there.
 */
export type Closeness = 'apart' | 'same-note' | 'same-place';

interface ChangedSpot extends Splice {
  readonly isOwn: boolean;
}

const sentenceEnd = /[.!?;]\s|[。！？；]./;
/** Matches a task or table row. These are treated as units, because a tick or cell value applies to the whole line. */
const taskOrRow = /^\s*(?:\||(?:[-*+]|\d+[.)]) \[.?\])/;
const markdownMark = /[*_~`=[\]{}|$]/;
const letters = /^\p{L}+$/u;
const longestSlip = 2;
/** Bounds the changes on each side of a new line that `interruptsSplit` compares. */
const nearSpots = 4;
/** The number of words that a diff may match by chance. More unchanged words than this show that no text moved past them. */
const maxChanceWords = 4;

/** Like `canApplyBoth`, but also requires that the result needs no merge warning. */
export function canMergeByPosition(base: Text, theirs: ChangeSet, own: Edit, closeness: Closeness): boolean {
  if (!canApplyBoth(base, theirs, own, closeness)) return false;
  return !needsPositionalMerge(base, theirs, own.changes) || !repeatsText(base, theirs, own.changes);
}

export function canApplyBoth(base: Text, theirs: ChangeSet, own: Edit, closeness: Closeness): boolean {
  const glues = closeness === 'same-place' ? wouldJoinAddedLine : interferesWith;
  if (glues(theirs, own, base)) return false;
  const spots = spotsOf(theirs, own.changes);
  const sentences = sharedGroups(spots, (from, to) => isOneSentence(base, from, to));
  const mayShare = (spot: ChangedSpot): boolean => closeness !== 'apart' && addsPlainWords(spot, base);
  return sentences.flat().every(mayShare) && lineRulesAgree(base, spots);
}

/** Returns true if a line-by-line merge could get part of the changes wrong. */
export function needsPositionalMerge(base: Text, theirs: ChangeSet, own: ChangeSet): boolean {
  return !theirs.empty && !own.empty && spotsWithinLines(base, spotsOf(theirs, own)).size > 0;
}

/** Returns true if pressing Enter moved part of a line onto another. */
export function splitsLine(base: Text, theirs: ChangeSet, own: ChangeSet): boolean {
  return spotsOf(theirs, own).some((spot) => isSplit(spot, base));
}

/**
 * Returns true if one side adds a line between the parts of a line that the other side has split. A diff can describe a split
 * as two changes that move a word: for `rice beans` → `rice⏎beans dried`, it deletes `beans` and inserts it further on.
 */
export function interruptsSplit(base: Text, theirs: ChangeSet, own: ChangeSet): boolean {
  const spots = spotsOf(theirs, own);
  return spots.some(({ from, insert, isOwn }, i) => {
    if (!insert.includes('\n')) return false;
    const { number } = base.lineAt(from);
    const near = spots
      .slice(Math.max(0, i - nearSpots), i + nearSpots + 1)
      .filter((spot) => spot.isOwn !== isOwn && Math.abs(base.lineAt(spot.from).number - number) <= 1);
    const describeSplit = (first: Splice, last: Splice): boolean =>
      (movesWord(base, first, last) || movesWord(base, last, first)) &&
      keptWordsBetween(base, near, first, last) <= maxChanceWords;
    const before = near.filter((spot) => spot.from <= from);
    const after = near.filter((spot) => spot.to >= from);
    return before.some((first) => after.some((last) => describeSplit(first, last)));
  });
}

/** Returns true if `target` inserts a word that `source` deletes. */
function movesWord(base: Text, source: Splice, target: Splice): boolean {
  return WordBag.of(base.sliceString(source.from, source.to)).shared(WordBag.of(target.insert)) > 0;
}

/** Counts the unchanged words between two of one side's changes, which are in document order. */
function keptWordsBetween(base: Text, changes: readonly Splice[], first: Splice, last: Splice): number {
  const span = changes.slice(changes.indexOf(first), changes.indexOf(last) + 1);
  const gaps = span.map(({ to }, i) => base.sliceString(to, span[i + 1]?.from ?? to));
  return WordBag.of(gaps.join(' ')).size;
}

/** Returns true if two people have added nearly the same sentence to one paragraph. */
export function repeatsText(base: Text, theirs: ChangeSet, own: ChangeSet): boolean {
  if (theirs.empty || own.empty) return false;
  const both = theirs.compose(own.map(theirs));
  const repeatsIn = (textAfter: typeof applyChanges): boolean =>
    repetitionsIn(textAfter(both, base), [textAfter(theirs, base), textAfter(own, base)]).length > 0;
  // Check the changed lines first. Headings and fences require the whole note, but reading 1 MB slows a merge by 30%.
  return repeatsIn(changedLines) && repeatsIn(applyChanges);
}

function changedLines(changes: ChangeSet, base: Text): Text {
  const text = applyChanges(changes, base);
  const numbers = new Set<number>();
  changes.iterChangedRanges((_fromA, _toA, from, to) => {
    for (let number = text.lineAt(from).number; number <= text.lineAt(to).number; number += 1) numbers.add(number);
  });
  return Text.of([...numbers].map((number) => text.line(number).text));
}

function spotsOf(theirs: ChangeSet, own: ChangeSet): ChangedSpot[] {
  const spots: ChangedSpot[] = [];
  for (const changes of [theirs, own])
    changes.iterChanges((from, to, _fromB, _toB, inserted) => {
      spots.push({ from, to, insert: inserted.toString(), isOwn: changes === own });
    });
  return spots.sort((a, b) => a.from - b.from);
}

/** Groups spots that are in the same unit of text, and returns the groups that both sides changed. */
function sharedGroups(
  spots: readonly ChangedSpot[],
  belongsTogether: (from: number, to: number) => boolean,
): ChangedSpot[][] {
  const groups: ChangedSpot[][] = [];
  let end = 0;
  for (const spot of spots) {
    const last = groups.at(-1);
    if (last !== undefined && (spot.from <= end || belongsTogether(end, spot.from))) last.push(spot);
    else groups.push([spot]);
    end = Math.max(end, spot.to);
  }
  return groups.filter((group) => new Set(group.map(({ isOwn }) => isOwn)).size === 2);
}

/**
 * Whether two positions are in the same sentence. The position after a full stop belongs to the line's next sentence,
 * if there is one.
 */
function isOneSentence(base: Text, from: number, to: number): boolean {
  const line = base.lineAt(from);
  if (to > line.to) return false;
  return taskOrRow.test(line.text) || !sentenceEnd.test(base.sliceString(from, Math.min(to + 1, line.to)));
}

/** Backspace over the last letters of a word counts as typing: `campq` → `camp fire`, but not `Bo` → `Eva` or `120` → `125`. */
function addsPlainWords({ from, to, insert }: Splice, base: Text): boolean {
  const line = base.lineAt(from);
  if (taskOrRow.test(line.text) || markdownMark.test(insert)) return false;
  const old = base.sliceString(from, to);
  const { start, end } = commonTextEnds(old, insert);
  // Pressing Enter removes the space after the cursor.
  const removed = old.slice(start, old.length - end).replace(/ +$/, '');
  const letterBefore = base.sliceString(Math.max(line.from, from + start - 1), from + start);
  return removed === '' || (removed.length <= longestSlip && letters.test(letterBefore) && letters.test(removed));
}

/** Returns the spots in lines that both sides changed, and those at which Enter has split a line. */
function spotsWithinLines(base: Text, spots: readonly ChangedSpot[]): ReadonlySet<ChangedSpot> {
  const inText = spots.filter((spot) => !isOfWholeLines(spot, base));
  const shared = sharedGroups(inText, (from, to) => to <= base.lineAt(from).to).flat();
  return new Set([...shared, ...inText.filter((spot) => isSplit(spot, base))]);
}

/**
 * Whether a change splits a line. Table rows never count: if a cell's words move below the table, a new row must not
 * follow them.
 */
function isSplit({ from, to, insert }: Splice, base: Text): boolean {
  const line = base.lineAt(from);
  return insert.includes('\n') && !isRow(line.text) && line.from < from && to < base.lineAt(to).to;
}

function isOfWholeLines({ from, to, insert }: Splice, base: Text): boolean {
  const isAtStart = (at: number): boolean => base.lineAt(at).from === at;
  const isAtEnd = (at: number): boolean => base.lineAt(at).to === at;
  if (isAtStart(from) && isAtStart(to) && (insert === '' || insert.endsWith('\n'))) return true;
  return isAtEnd(from) && isAtEnd(to) && (insert === '' || insert.startsWith('\n'));
}

/**
 * Consults the whole-line rules, such as those for identical items and new columns. They see only the changes they can
 * judge, and agree if they produce the same lines without a warning. The order of new lines is left to the positions.
 */
function lineRulesAgree(base: Text, spots: readonly ChangedSpot[]): boolean {
  const withinLines = spotsWithinLines(base, spots);
  const changesOf = (chosen: readonly ChangedSpot[]): ChangeSet => ChangeSet.of(chosen, base.length, '\n');
  const settled = changesOf([...withinLines]);
  const judgedOf = (isOwn: boolean): ChangeSet =>
    changesOf(spots.filter((spot) => spot.isOwn === isOwn && !withinLines.has(spot))).map(settled);
  const theirs = judgedOf(false);
  const own = judgedOf(true);
  if (theirs.empty || own.empty) return true;

  const start = applyChanges(settled, base);
  const { note, findings } = mergeByRules(start, theirs, own);
  const byPosition = applyChanges(own.map(theirs), applyChanges(theirs, start));
  const sortedLines = (text: Text): string => text.toJSON().sort().join('\n');
  return findings.length === 0 && sortedLines(note.text) === sortedLines(byPosition);
}

/** Returns what the merge rules would produce for two concurrent changes. */
export function mergeByRules(base: Text, theirs: ChangeSet, own: ChangeSet): VersionWithFindings {
  const start = stampWhole('', base, { writer: 'base', step: 1 });
  const versionAfter = (changes: ChangeSet, writer: string): typeof start =>
    applyStep(start, changes, { writer, step: 1 }, { editor: writer, sequence: 1, atMs: 0 });
  return mergeRuleBased(
    versionAfter(theirs, 'theirs'),
    versionAfter(own, 'own'),
    () => ({ writer: 'merge', step: 1 }),
    ({ editor }) => ({ name: editor, time: '1970-01-01 00:00' }),
  );
}
