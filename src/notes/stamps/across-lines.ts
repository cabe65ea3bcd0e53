// The state machine depends on this file from feature level 4 on, so changing its results requires a new level.
import { ChangeSet, type Text } from '@codemirror/state';
import { applyChanges } from '../text/apply-changes.ts';
import type { Splice } from '../text/splices.ts';
import { maxComparedLineLength, wordDiffSplices, withinLine, type WordComparison } from './difference.ts';
import { pairEqualEnds, pairEqualKeys, type Pairing } from './pair-lines.ts';

/** Neighbouring changed lines. `from` and `to` are in the old text, `newFrom` and `newTo` in the new one. */
interface ChangedPassage {
  readonly from: number;
  readonly to: number;
  readonly newFrom: number;
  readonly newTo: number;
  readonly splices: Splice[];
}

/**
 * Line breaks count as words. Phrases are matched first, because a new sentence also shares many single words with the
 * old text.
 */
const withinPassage: WordComparison = {
  word: /[ \n]|[^ \n\u2e80-\u{10ffff}]+|[^ ]/gu,
  pairings: [pairEqualEnds, equalPhrases(12), pairEqualEnds, equalPhrases(5), ...withinLine.pairings],
};

/**
 * Refines a line-based diff without changing its result. If Enter has split `We go. We stay.`, that diff deletes and
 * reinserts `We stay.`, which would make a cursor there jump. The refined change only inserts the line break.
 */
export function refineAcrossLines(byLine: ChangeSet, before: Text): ChangeSet {
  const after = applyChanges(byLine, before);
  const splices = passagesOf(byLine, before, after).flatMap(({ from, to, newFrom, newTo, splices }) => {
    const deleted = deletedLength(splices);
    const inserted = deleted + (newTo - newFrom) - (to - from);
    const replaced = Math.min(deleted, inserted);
    if (replaced === 0 || to - from + newTo - newFrom > maxComparedLineLength) return splices;
    const byWord = wordDiffSplices(
      before.sliceString(from, to),
      after.sliceString(newFrom, newTo),
      from,
      withinPassage,
    );
    // Only use the word diff if it keeps enough text. Unrelated lines share a few words by chance, and a cursor must
    // not follow those into another line.
    const kept = deleted - deletedLength(byWord);
    return 2 * kept >= replaced ? byWord : splices;
  });
  return ChangeSet.of(splices, before.length, '\n');
}

/**
 * Pairs the first words of equal phrases. `length` counts words and spaces. Joining only the phrases whose hash occurs on
 * both sides gives the same pairs, and makes restoring a rewritten note about twice as fast.
 */
function equalPhrases(length: number): Pairing<string> {
  return (before, after) => {
    if (Math.min(before.length, after.length) < length) return [];
    const buckets = 2 ** Math.ceil(Math.log2(8 * (before.length + after.length)));
    const oldHashes = phraseHashes(before, length, buckets);
    const newHashes = phraseHashes(after, length, buckets);
    const phrasesOf = (words: readonly string[], hashes: Int32Array, others: Int32Array): (string | null)[] => {
      const occurs = new Uint8Array(buckets);
      for (const hash of others) occurs[hash] = 1;
      return words.map((_, i) =>
        i < hashes.length && occurs[hashes[i] ?? 0] === 1 ? words.slice(i, i + length).join('\0') : null,
      );
    };
    return pairEqualKeys(phrasesOf(before, oldHashes, newHashes), phrasesOf(after, newHashes, oldHashes));
  };
}

/** Returns each phrase's sum of word hashes. A NUL ends a word here too, since it does in the joined phrase. */
function phraseHashes(words: readonly string[], length: number, buckets: number): Int32Array {
  const sums = new Int32Array(words.length + 1);
  let sum = 0;
  for (let i = 0; i < words.length; i += 1) {
    const word = words[i] ?? '';
    for (let at = 0, hash = 0; at < word.length; at += 1) {
      const code = word.charCodeAt(at);
      hash = code === 0 ? 0 : Math.imul(hash + code, 0x9e3779b1) >>> 7;
      sum = (sum + hash) | 0;
    }
    sums[i + 1] = sum;
  }
  return sums.subarray(length).map((end, i) => (end - (sums[i] ?? 0)) & (buckets - 1));
}

function passagesOf(changes: ChangeSet, before: Text, after: Text): ChangedPassage[] {
  const passages: ChangedPassage[] = [];
  changes.iterChanges((from, to, newFrom, newTo, inserted) => {
    const last = passages.at(-1);
    const joined = last !== undefined && !hasTextBetween(before, last.to, from) ? passages.pop() : undefined;
    const splices = joined?.splices ?? [];
    splices.push({ from, to, insert: inserted.toString() });
    passages.push({
      from: joined?.from ?? before.lineAt(from).from,
      to: before.lineAt(to).to,
      newFrom: joined?.newFrom ?? after.lineAt(newFrom).from,
      newTo: after.lineAt(newTo).to,
      splices,
    });
  }, true);
  return passages;
}

/** Whether there is a non-empty line strictly between the lines of two positions. */
function hasTextBetween(text: Text, first: number, second: number): boolean {
  const end = text.lineAt(second).number;
  for (let number = text.lineAt(first).number + 1; number < end; number += 1)
    if (text.line(number).length > 0) return true;
  return false;
}

function deletedLength(splices: readonly Splice[]): number {
  return splices.reduce((sum, { from, to }) => sum + to - from, 0);
}
