/**
 * Follows a note's remarks from one version to the next, to notice when one loses a mark. Words that a colleague typed
 * in that remark may then arrive without any marks around them.
 */
import type { ChangeSet, Text } from '@codemirror/state';
import { deletedRanges } from '../notes/text/deleted-ranges.ts';
import { runToCompletion } from '../notes/text/run-to-completion.ts';
import type { TextRange } from '../notes/text/text-range.ts';
import { mayHaveRemarkLine, readRemarks, remarkMarksIn, union } from './remarks.ts';

export interface TrackedRemarks {
  readonly text: Text;
  readonly isUnclear: boolean;
  /** The sorted ranges that must stay inside a remark. Omits pairs that have been empty since they were typed. */
  readonly guarded: readonly TextRange[];
}

export interface RemarkStep extends TrackedRemarks {
  /** Whether the change deleted part of a mark, or left text outside the remark that it was in. */
  readonly hasLoss: boolean;
}

/** Starts with a text whose past is unknown, so even its empty pairs may once have had words in them. */
export function trackRemarks(text: Text): TrackedRemarks {
  return { text, ...remarksOf(text) };
}

/** Starts with the first text of a note that has any marks. */
export function trackNewRemarks(text: Text): TrackedRemarks {
  const { isUnclear, guarded } = remarksOf(text);
  return { text, isUnclear, guarded: guarded.filter((range) => !isEmptyPair(text, range)) };
}

/** `changes` turns `before.text` into `text`. */
export function followChange(before: TrackedRemarks, changes: ChangeSet, text: Text): RemarkStep {
  const kept = before.guarded
    .map(({ from, to }) => ({ from: changes.mapPos(from, 1), to: changes.mapPos(to, -1) }))
    .filter(({ from, to }) => from < to);
  if (onlyChangesWords(before, changes)) return { text, isUnclear: before.isUnclear, guarded: kept, hasLoss: false };
  const { isUnclear, guarded: found } = remarksOf(text);
  const isUsed = (range: TextRange): boolean => !isEmptyPair(text, range) || kept.some((each) => overlap(each, range));
  const guarded = found.filter(isUsed);
  const hasLoss = deletesMark(before, changes);
  // Nobody is shown an unclear text, so what it exposes is only judged once the marks have been repaired.
  if (isUnclear) return { text, isUnclear, guarded: union([...kept, ...guarded]), hasLoss };
  return { text, isUnclear, guarded, hasLoss: hasLoss || !coversAll(guarded, kept) };
}

/** In an unclear text, only the marks are certain to belong to a remark. */
function remarksOf(text: Text): Omit<TrackedRemarks, 'text'> {
  if (!mayHaveRemarkLine(text)) return { isUnclear: false, guarded: [] };
  const { ranges, unclearAt } = runToCompletion(readRemarks(text.toString()));
  if (unclearAt === null) return { isUnclear: false, guarded: ranges };
  return { isUnclear: true, guarded: ranges.flatMap((range) => remarkMarksIn(text, range)) };
}

function deletesMark({ text, guarded }: TrackedRemarks, changes: ChangeSet): boolean {
  const deleted = deletedRanges(changes);
  const isHit = (range: TextRange): boolean => deleted.some((each) => overlap(each, range));
  return guarded.filter(isHit).some((range) => remarkMarksIn(text, range).some(isHit));
}

/**
 * Whether a change only types or deletes words after a word, which cannot affect any mark. This spares most keystrokes
 * the parser. A `$` is excluded because the character before it decides whether it closes a formula.
 */
function onlyChangesWords({ text, guarded }: TrackedRemarks, changes: ChangeSet): boolean {
  let isPlain = guarded.length > 0;
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    isPlain &&=
      /\p{L}[ ,.]?$/u.test(text.sliceString(Math.max(0, from - 2), from)) &&
      /^[\p{L}\p{N} ,]*$/u.test(text.sliceString(from, to) + inserted.toString()) &&
      text.sliceString(to, to + 1) !== '$';
  });
  return isPlain;
}

/** Both lists are sorted. */
function coversAll(outer: readonly TextRange[], inner: readonly TextRange[]): boolean {
  let next = 0;
  return inner.every(({ from, to }) => {
    while ((outer[next]?.to ?? Infinity) < to) next += 1;
    return (outer[next]?.from ?? Infinity) <= from;
  });
}

const isEmptyPair = (text: Text, { from, to }: TextRange): boolean =>
  /^(?:%%[\s>]*%%|<!--[\s>]*-->)$/.test(text.sliceString(from, to));

const overlap = (a: TextRange, b: TextRange): boolean => a.from < b.to && b.from < a.to;
