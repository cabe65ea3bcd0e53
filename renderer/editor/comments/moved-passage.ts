/** Keeps an unsent comment with its passage while that is moved, cut and pasted. */
import type { Text, Transaction } from '@codemirror/state';
import type { PassageWords } from '../../../src/api/notes/unsent.ts';
import { withoutCriticMarks } from '../../../src/notes/text/critic-marks.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';

export interface DraftPassage extends TextRange {
  /** Set while the passage is deleted, and its range is empty. */
  readonly cut?: CutPassage | undefined;
}

export interface CutPassage {
  /** The passage with the rest of its lines. */
  readonly lines: PassageWords;
  /** The part of that which was deleted. */
  readonly deleted: PassageWords;
  /** The length of the whole deletion, which may have included other lines. */
  readonly length?: number;
}

/** Maps a passage through a change. If the change moves it, or pastes it after a cut, the result is its new place. */
export function passageAfter(passage: DraftPassage, transaction: Transaction): DraftPassage {
  const { changes, startState, newDoc } = transaction;
  const ends = [changes.mapPos(passage.from, 1), changes.mapPos(passage.to, -1)];
  const mapped = { from: Math.min(...ends), to: Math.max(...ends) };
  if (passage.cut !== undefined) {
    const { lines, deleted, length } = passage.cut;
    return (
      findWritten(lines, transaction, length) ??
      findWritten(deleted, transaction, length) ?? { from: mapped.to, to: mapped.to, cut: passage.cut }
    );
  }
  const lines = wordsAround(startState.doc, passage);
  if (newDoc.sliceString(mapped.from, mapped.to) === lines.text) return mapped;
  const moved = findWritten(lines, transaction);
  if (moved !== null) return moved;

  let removed = passage;
  let insertedLength = 0;
  changes.iterChangedRanges((from, to, fromB, toB) => {
    if (from <= passage.from && passage.to <= to) {
      removed = { from, to };
      insertedLength = toB - fromB;
    }
  });
  const deleted = {
    before: lines.before.slice(Math.max(0, lines.before.length - (passage.from - removed.from))),
    text: lines.text,
    after: lines.after.slice(0, removed.to - passage.to),
  };
  const length = removed.to - removed.from;
  // Whatever replaces more than the passage's own lines is not a new wording of it.
  const isSwept = insertedLength > 0 && length > joined(lines).length + 1;
  if (mapped.from < mapped.to && !isSwept) return mapped;
  const cut = { lines, deleted, length };
  return findWritten(deleted, transaction, length) ?? { from: mapped.from, to: mapped.from, cut };
}

export function wordsAround(doc: Text, { from, to }: TextRange): PassageWords {
  return {
    before: doc.sliceString(doc.lineAt(from).from, from),
    text: doc.sliceString(from, to),
    after: doc.sliceString(to, doc.lineAt(to).to),
  };
}

/** Finds a passage by its whole lines, unless the text has none or several of those. */
export function findByLines(doc: Text, words: PassageWords): TextRange | null {
  const [only, other] = occurrences(words, doc.toString(), 0).filter(({ passage }) => fillsLines(doc, passage, words));
  return other === undefined ? (only?.passage ?? null) : null;
}

/** Whether the line around a range is still the one from which these words came. A list marker alone proves nothing. */
export function isSameLine(doc: Text, range: TextRange, { before, after }: PassageWords): boolean {
  const around = wordsAround(doc, range);
  const plain = (start: string, end: string): string =>
    withoutCriticMarks(withoutMarker(start) + end).replace(/\s/g, '');
  return /[\p{L}\p{N}]/u.test(plain(before, after)) && plain(before, after) === plain(around.before, around.after);
}

/** Whether the lines around a range have nothing but these words. */
function fillsLines(doc: Text, range: TextRange, words: PassageWords): boolean {
  const { before, after } = wordsAround(doc, range);
  return withoutMarker(before) === withoutMarker(words.before) && after.trim() === words.after.trim();
}

/**
 * Finds the words where a change has written them. Text that was there before is another passage, however similar, and so
 * is a part of a line in an insertion that is much longer than the cut.
 */
function findWritten(words: PassageWords, { changes, newDoc }: Transaction, cutLength = 0): TextRange | null {
  const reach = joined(words).length;
  let found: TextRange | null = null;
  changes.iterChangedRanges((_fromA, _toA, from, to) => {
    const start = Math.max(0, from - reach);
    const isWritten = (whole: TextRange): boolean =>
      Math.min(to, whole.to) - Math.max(from, whole.from) >= Math.min(2, whole.to - whole.from);
    const candidates = from === to ? [] : occurrences(words, newDoc.sliceString(start, to + reach), start);
    const mayBePaste = to - from <= 2 * Math.max(reach, cutLength);
    found ??=
      candidates.find(({ whole, passage }) => isWritten(whole) && (mayBePaste || fillsLines(newDoc, passage, words)))
        ?.passage ?? null;
  });
  return found;
}

function occurrences(words: PassageWords, text: string, offset: number): { whole: TextRange; passage: TextRange }[] {
  const before = withoutMarker(words.before);
  const wanted = before + words.text + words.after.trimEnd();
  const found = [];
  for (let at = words.text === '' ? -1 : text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + 1)) {
    const from = offset + at + before.length;
    found.push({
      whole: { from: offset + at, to: offset + at + wanted.length },
      passage: { from, to: from + words.text.length },
    });
  }
  return found;
}

/** A pasted line may get another indentation, bullet or number. */
function withoutMarker(start: string): string {
  return start.replace(/^[\s>]*(?:(?:[-*+]|\d+[.)])\s+(?:\[[ xX]\]\s+)?)?/, '');
}

function joined({ before, text, after }: PassageWords): string {
  return before + text + after;
}
