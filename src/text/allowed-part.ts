import { ChangeSet, type Text } from '@codemirror/state';
import type { Splice } from '../notes/text/splices.ts';
import { surrogateSafeLength } from '../notes/text/unicode.ts';

/** Decides whether the text after a change is allowed. May yield, to keep the member responsive. */
export type TextCheck = (text: Text) => Generator<void, boolean>;

/**
 * The approximate total number of characters that the checks may read. Isolating one forbidden character in the longest
 * insertion takes about 40 checks.
 */
const checkedCharacters = 20_000_000;
const checkCount = { least: 48, most: 1_000 } as const;

/**
 * Returns as much of a change as can be applied while keeping the text allowed. Rejected parts are bisected down to
 * single characters, so typing "a```b" above a passage that must not become code leaves "a``b". Anything still
 * undecided when the checks run out is dropped.
 *
 * @param before an allowed text
 * @param splices in ascending order
 */
export function* allowedPart(
  before: Text,
  splices: readonly Splice[],
  isAllowed: TextCheck,
): Generator<void, ChangeSet> {
  const length = splices.reduce((sum, { insert }) => sum + insert.length, before.length + 1);
  const checks = Math.min(checkCount.most, Math.max(checkCount.least, checkedCharacters / length));
  let kept: readonly Splice[] = [];
  const undecided = [splices];
  for (let count = 0; count < checks; count += 1) {
    const part = undecided.pop();
    if (part === undefined) break;
    const candidate = kept.concat(part);
    if (yield* isAllowed(ChangeSet.of(candidate, before.length).apply(before))) kept = candidate;
    else undecided.push(...halvesOf(part, before).reverse());
    yield;
  }
  return ChangeSet.of(kept, before.length);
}

export function splicesOf(changes: ChangeSet): Splice[] {
  const splices: Splice[] = [];
  changes.iterChanges((from, to, _fromB, _toB, inserted) => splices.push({ from, to, insert: inserted.toString() }));
  return splices;
}

/** Splits a change in half. Returns an empty list if it is a single character. */
function halvesOf(part: readonly Splice[], before: Text): (readonly Splice[])[] {
  const [only] = part;
  if (only === undefined) return [];
  if (part.length > 1) return [part.slice(0, part.length >> 1), part.slice(part.length >> 1)];
  const { from, to, insert } = only;
  if (from < to && insert !== '') return [[{ from, to, insert: '' }], [{ from: to, to, insert }]];
  const middle = middleOf(insert || before.sliceString(from, to));
  if (middle === null) return [];
  if (insert !== '') return [insert.slice(0, middle), insert.slice(middle)].map((half) => [{ from, to, insert: half }]);
  return [[{ from, to: from + middle, insert }], [{ from: from + middle, to, insert }]];
}

/**
 * Prefers to split at the end of a line, then of a word, because each half is checked next to the text that follows.
 * Never splits a surrogate pair.
 */
function middleOf(text: string): number | null {
  const half = Math.ceil(text.length / 2);
  const ends = ['\n', ' '].flatMap((mark) => [text.indexOf(mark, half - 1) + 1, text.lastIndexOf(mark, half) + 1]);
  const isCentral = (end: number): boolean =>
    end > 0 && end < text.length && Math.abs(end - half) <= text.length / 4 + 80;
  const middle = ends.find(isCentral) ?? (surrogateSafeLength(text, half) || half + 1);
  return middle < text.length ? middle : null;
}
