import type { ChangeSet, Text } from '@codemirror/state';
import type { Splice } from '../notes/text/splices.ts';
import type { TextRange } from '../notes/text/text-range.ts';
import { wouldJoinWords } from './tokens.ts';

/** Limits the search for word boundaries in languages without spaces. */
export const maxWordLength = 30;

/**
 * Returns the words of `text` that both changes replace, in different ways. A rebase would blend the replacements: it
 * turns `10` into `3524` if one person writes `35` and the other `24`, and into `25` if they write `15` and `20`.
 */
export function contestedWords(a: ChangeSet, b: ChangeSet, text: Text): TextRange[] {
  return wordsReplacedByBoth(a, b, text, (x, y) => !isSame(x, y));
}

/** Returns the words of `text` in which each change has a replacement, if that pair `counts`. */
export function wordsReplacedByBoth(
  a: ChangeSet,
  b: ChangeSet,
  text: Text,
  counts: (ofA: Splice, ofB: Splice) => boolean = () => true,
): TextRange[] {
  const ofA = replacementsOf(a);
  const ofB = ofA.length === 0 ? [] : replacementsOf(b);
  if (ofB.length === 0) return [];
  const rivals = ofB.map((replacement) => ({ replacement, words: widenToWords(replacement, text) }));
  const contested: TextRange[] = [];
  let next = 0;
  for (const replacement of ofA) {
    const { from, to } = widenToWords(replacement, text);
    while ((rivals[next]?.words.to ?? Infinity) <= from) next += 1;
    for (let i = next, rival = rivals[i]; rival !== undefined && rival.words.from < to; rival = rivals[++i]) {
      if (!counts(replacement, rival.replacement)) continue;
      const words = { from: Math.min(from, rival.words.from), to: Math.max(to, rival.words.to) };
      const joined = words.from < (contested.at(-1)?.to ?? 0) ? contested.pop() : undefined;
      contested.push({ from: joined?.from ?? words.from, to: Math.max(words.to, joined?.to ?? 0) });
    }
  }
  return contested;
}

/** Returns the changes that both delete and insert text. */
export function replacementsOf(changes: ChangeSet): Splice[] {
  const replacements: Splice[] = [];
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    if (from < to && inserted.length > 0) replacements.push({ from, to, insert: inserted.toString() });
  });
  return replacements;
}

function widenToWords({ from, to }: Splice, text: Text): TextRange {
  const isInWord = (at: number): boolean => wouldJoinWords(text.sliceString(at - 2, at), text.sliceString(at, at + 2));
  let start = from;
  let end = to;
  while (from - start < maxWordLength && isInWord(start)) start -= 1;
  while (end - to < maxWordLength && isInWord(end)) end += 1;
  return { from: start, to: end };
}

function isSame(a: Splice, b: Splice): boolean {
  return a.from === b.from && a.to === b.to && a.insert === b.insert;
}
