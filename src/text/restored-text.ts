/** Recognises text that two people have both restored after an accident, so that only one copy is kept. */
import type { ChangeSet, Text } from '@codemirror/state';
import type { TextRange } from '../notes/text/text-range.ts';

/** The text that one edit inserted at one place, and the range that this text has now. */
export interface TrackedInsertion extends TextRange {
  readonly text: string;
}

/**
 * The shortest text that counts as a duplicate restore. If two people type a single character or line break at the same
 * position, both are intended.
 */
const shortestCorrection = 2;

export function insertionsIn(changes: ChangeSet): TrackedInsertion[] {
  const insertions: TrackedInsertion[] = [];
  changes.iterChanges((_fromA, _toA, from, to, inserted) => {
    const text = inserted.toString();
    if (text.trim().length >= shortestCorrection) insertions.push({ from, to, text });
  });
  return insertions;
}

/** Moves insertions through a later change. Omits those that have lost half of their text. */
export function mapInsertions<Each extends TrackedInsertion>(insertions: readonly Each[], changes: ChangeSet): Each[] {
  return insertions
    .map((each) => ({ ...each, from: changes.mapPos(each.from, 1), to: changes.mapPos(each.to, -1) }))
    .filter(({ from, to, text }) => to - from > text.length / 2);
}

/**
 * Whether one text is a rotation of the other, and so fills the same gap. A diff may report "\nSoup" where the user
 * deleted "Soup\n".
 */
export function isSameRestoredText(a: string, b: string): boolean {
  return a.length === b.length && (a + a).includes(b);
}

/**
 * Returns the range to delete if two insertions put the same text twice in a row, or else null. The range depends only
 * on the text and is as far right as possible, so one copy remains even if two laptops both delete it.
 */
export function findDuplicateRange(text: Text, a: TrackedInsertion, b: TrackedInsertion): TextRange | null {
  const { length } = a.text;
  const [first, second] = a.from < b.from ? [a, b] : [b, a];
  const isWhole = ({ from, to }: TextRange): boolean => to - from === length;
  if (!isWhole(a) || !isWhole(b) || second.from < first.to || !isSameRestoredText(a.text, b.text)) return null;
  const rest = text.sliceString(first.from);
  let repeated = 0;
  while (repeated + length < rest.length && rest[repeated] === rest[repeated + length]) repeated += 1;
  // The two copies may be followed by different characters that begin with the same half of a surrogate pair.
  if ((rest.codePointAt(repeated - 1) ?? 0) > 0xffff) repeated -= 1;
  const from = first.from + repeated;
  // If the repetition continues past the second copy, the note had this text anyway, and nobody could tell whether a
  // copy has already been deleted.
  return second.from <= from && from < second.to ? { from, to: from + length } : null;
}
