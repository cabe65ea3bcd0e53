import { ChangeSet } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import { commonTextEnds, type CommonEnds } from '../text/common-ends.ts';
import type { Splice } from '../text/splices.ts';
import type { StampedLine } from './lines.ts';
import { pairEqualEnds, pairEqualKeys, applyPairings, pairTexts, pairSuccessors } from './pair-lines.ts';
import type { IndexPair, Pairing } from './pair-lines.ts';
import { stampedLinesOf } from './stamped-note.ts';
import type { StampedNote } from './stamped-note.ts';

/**
 * Diffs two versions, in such a way that edits and cursors mapped through the result stay on their lines.
 *
 * @param typingAt a position in `before`. If lines were reordered, its line stays put and the others move around it
 */
export function changeBetween(before: StampedNote, after: StampedNote, typingAt: number | null = null): ChangeSet {
  // The same result without pairing lines, which every member would do for each imported note.
  if (before.text.length === 0) return ChangeSet.of({ from: 0, insert: after.text }, 0);
  const old = stampedLinesOf(before);
  const lines = stampedLinesOf(after);
  const i = typingAt === null ? -1 : before.text.lineAt(typingAt).number - 1;
  const j = i === -1 ? -1 : lines.findIndex(({ id, text }) => id === old[i]?.id && text === old[i].text);
  const typedLine: Pairing<StampedLine> = () => (j === -1 ? [] : [[i, j]]);
  return ChangeSet.of(
    lineDiffSplices(textsOf(old), textsOf(lines), applyPairings(old, lines, [typedLine, ...pairings])),
    before.text.length,
    '\n',
  );
}

/** Like `changeBetween`, for texts without IDs. */
export function changeBetweenTexts(before: Text, after: Text): ChangeSet {
  const old = before.toJSON();
  const lines = after.toJSON();
  return ChangeSet.of(lineDiffSplices(old, lines, pairTexts(old, lines)), before.length, '\n');
}

/** Matching text takes priority over a matching ID, because either version in a conflict may keep the ID. */
const pairings: readonly Pairing<StampedLine>[] = [
  (before, after) => pairEqualKeys(idsOf(before), idsOf(after)).filter(([i, j]) => before[i]?.text === after[j]?.text),
  (before, after) =>
    pairEqualKeys(
      before.map(({ text }) => text || null),
      after.map(({ text }) => text || null),
    ),
  // A line that became the quoted second version of a conflict.
  (before, after) =>
    pairEqualKeys(
      before.map(({ text }) => text && `> ${text}`),
      after.map(({ text }) => text || null),
    ),
  (before, after) => pairEqualKeys(idsOf(before), idsOf(after)),
  (before, after) => pairEqualEnds(textsOf(before), textsOf(after)),
  (before, after) => pairSuccessors(textsOf(before), textsOf(after)),
];

/** Returns the change between two lists of lines, in which `pairs` are versions of the same line. */
export function lineDiffSplices(
  before: readonly string[],
  after: readonly string[],
  pairs: readonly IndexPair[],
): Splice[] {
  const splices: Splice[] = [];
  let at = 0;
  const replace = (old: string, text: string): void => {
    if (old !== text) for (const splice of wordDiffSplices(old, text, at)) splices.push(splice);
    at += old.length;
  };
  const replaceWhole = (old: string, text: string): void => {
    if (old !== text) splices.push({ from: at, to: at + old.length, insert: text });
    at += old.length;
  };
  let nextOld = 0;
  let next = 0;
  for (const [i, j] of pairs) {
    // Insert and delete lines with their trailing break, so that typing at the end of the previous line stays there.
    const ended = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');
    if (nextOld > 0) at += 1;
    if (i > nextOld || j > next) replaceWhole(ended(before.slice(nextOld, i)), ended(after.slice(next, j)));
    replace(before[i] ?? '', after[j] ?? '');
    nextOld = i + 1;
    next = j + 1;
  }
  const rest = (lines: readonly string[]): string => (pairs.length === 0 ? lines : ['', ...lines]).join('\n');
  replaceWhole(rest(before.slice(nextOld)), rest(after.slice(next)));
  return splices;
}

/** Avoids Unicode property escapes, which differ between runtimes. Each Chinese or Japanese character counts as a word. */
const wordPattern = / +|[^ \u2e80-\u{10ffff}]+|[^ ]/gu;
/** A comment mark is a single token, so that a mapped edit can never land inside it or delete half of it. */
const commentMark = /(\{>>#\w{6}<<\}\{==|\{==|==\}|\{>>[^{}]*<<\})/;
/** Longer lines are only compared by their common prefix and suffix. */
export const maxComparedLineLength = 20_000;

/** How to split text into words, and how to match them up. The first pairing must be `pairEqualEnds`. */
export interface WordComparison {
  readonly word: RegExp;
  readonly pairings: readonly Pairing<string>[];
}

export const withinLine: WordComparison = {
  word: wordPattern,
  pairings: [
    pairEqualEnds,
    (before, after) => pairEqualKeys(before.map(unlessBlank), after.map(unlessBlank)),
    pairEqualEnds,
  ],
};

/** Replaces only the changed words of the line starting at `at`, which preserves a cursor between two changes. */
export function wordDiffSplices(old: string, text: string, at: number, { word, pairings } = withinLine): Splice[] {
  const hasComments = commentMark.test(old) || commentMark.test(text);
  if (!hasComments && old.length + text.length > maxComparedLineLength) return [withoutSharedEnds(old, text, at)];
  const { start, end } = hasComments ? { start: 0, end: 0 } : equalWordsAtEnds(old, text);
  const before = wordsOf(old.slice(start, old.length - end), word);
  const after = wordsOf(text.slice(start, text.length - end), word);
  const splices: Splice[] = [];
  let nextOld = 0;
  let next = 0;
  let from = at + start;
  for (const [i, j] of [...applyPairings(before, after, pairings), [before.length, after.length] as const]) {
    if (i === nextOld && j === next) {
      from += before[i]?.length ?? 0;
      nextOld += 1;
      next += 1;
      continue;
    }
    const deleted = before.slice(nextOld, i).join('');
    const insert = after.slice(next, j).join('');
    const [shorter, longer] = deleted.length < insert.length ? [deleted, insert] : [insert, deleted];
    const to = from + deleted.length;
    const kept = hasComments && commentMark.test(longer + shorter) ? -1 : longer.indexOf(shorter);
    if (kept === -1) splices.push({ from, to, insert });
    else if (shorter === deleted) {
      // The word was only extended, so keep its existing characters in place.
      splices.push(
        { from, to: from, insert: insert.slice(0, kept) },
        { from: to, to, insert: insert.slice(kept + deleted.length) },
      );
    } else splices.push({ from, to: from + kept, insert: '' }, { from: from + kept + insert.length, to, insert: '' });
    nextOld = i + 1;
    next = j + 1;
    from = to + (before[i]?.length ?? 0);
  }
  return splices.filter((splice) => splice.from < splice.to || splice.insert !== '');
}

/**
 * Measures common ends that consist of whole words. Every comparison begins by pairing those, so skipping them does not
 * change the result, and makes the diff of a paragraph with one change several times as fast.
 */
function equalWordsAtEnds(old: string, text: string): CommonEnds {
  let { start, end } = commonTextEnds(old, text);
  const startsWord = (at: number): boolean => old[at - 1] === ' ' && old[at] !== ' ';
  // Both characters around a boundary must be common.
  do start -= 1;
  while (start > 0 && !startsWord(start));
  do end -= 1;
  while (end > 0 && !startsWord(old.length - end));
  return { start: Math.max(0, start), end: Math.max(0, end) };
}

function wordsOf(line: string, word: RegExp): string[] {
  if (!commentMark.test(line)) return line.match(word) ?? [];
  return line.split(commentMark).flatMap((part, i) => (i % 2 === 1 ? part : (part.match(word) ?? [])));
}

function withoutSharedEnds(old: string, text: string, at: number): Splice {
  const { start, end } = commonTextEnds(old, text);
  return { from: at + start, to: at + old.length - end, insert: text.slice(start, text.length - end) };
}

function unlessBlank(word: string): string | null {
  return word.startsWith(' ') ? null : word;
}

function idsOf(lines: readonly StampedLine[]): number[] {
  return lines.map(({ id }) => id);
}

function textsOf(lines: readonly StampedLine[]): string[] {
  return lines.map(({ text }) => text);
}
