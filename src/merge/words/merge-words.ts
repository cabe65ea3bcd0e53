/**
 * Merges two changes of one text by word. No word of the result consists of parts of both sides.
 *
 *     base      Ana cooks. We meet at nine.
 *     side 0    Eva cooks. We meet at ten.
 *     side 1    Ana cooks. We meet at eight.
 *     versions  Eva cooks. We meet at ten.      Eva cooks. We meet at eight.
 *
 * “Eva” fits, so both versions have it. “ten” and “eight” are *contested*: each is only in the version of its side.
 */
import { endsSentence, hasWords, isPairedMark, tokensOf } from '../../text/tokens.ts';
import { groupOverlappingChanges, mergeGroup } from './change-groups.ts';
import type { DiffBudget } from './diff-budget.ts';
import { reconcileLineBreaks } from './line-breaks.ts';
import { cleanMerge, type MergedText } from './merged-text.ts';
import { changesInOneName } from './names-and-numbers.ts';
import { separateSharedInsertions } from './shared-insertions.ts';
import { mapSides, otherSide, type PerSide, type Side } from './sides.ts';
import { applyWordChanges, wordChanges, type SideChange, type WordChange } from './word-changes.ts';

export function mergeWords(baseText: string, texts: PerSide<string>, budget: DiffBudget): MergedText {
  if (texts[0] === texts[1] || texts[1] === baseText) return cleanMerge(texts[0]);
  if (texts[0] === baseText) return cleanMerge(texts[1]);
  const base = tokensOf(baseText);
  const diffs = mapSides((side) =>
    wordChanges(base, tokensOf(texts[side]), budget).map((change) => ({ ...change, side })),
  );
  const changes = separateSharedInsertions(base, reconcileLineBreaks(base, diffs));
  const oneSided = withoutCommonChanges(changes);
  const groups = groupOverlappingChanges(changes.flat()).map((group) => ({ ...group, text: mergeGroup(base, group) }));
  const contested = new Set([
    ...groups.filter(({ text }) => text === null).flatMap((group) => group.changes),
    ...changesInOneName(base, oneSided.flat()),
  ]);
  contestBrokenPairs(base, changes, contested);

  const versionOf = (side: Side): string => {
    const chosen = groups.flatMap(({ from, to, text, changes: all }): WordChange[] => {
      const fits = text !== null && !all.some((change) => contested.has(change));
      return fits ? [{ from, to, insert: [text] }] : all.filter((change) => change.side === side);
    });
    return withoutLeftoverSpace(applyWordChanges(base, chosen), texts);
  };
  return { versions: mapSides(versionOf), needsReading: changeOneSentence(base, oneSided) };
}

/** Omits the changes that both sides made, such as the same correction. */
function withoutCommonChanges(changes: PerSide<SideChange[]>): PerSide<SideChange[]> {
  const keyOf = ({ from, to, insert }: WordChange): string => `${from} ${to} ${insert.join('')}`;
  return mapSides((side) => {
    const others = new Set(changes[otherSide(side)].map(keyOf));
    return changes[side].filter((change) => !others.has(keyOf(change)));
  });
}

/**
 * The two changes that add or remove a pair of marks apply together or not at all. A pair never crosses another pair or
 * a new line break, so `**one two** three` and `one _two three_` conflict.
 */
function contestBrokenPairs(base: readonly string[], changes: PerSide<SideChange[]>, contested: Set<SideChange>): void {
  const isHalfOfPair = ({ from, to, insert }: WordChange): boolean =>
    [...base.slice(from, to), ...insert].filter(isPairedMark).length % 2 === 1;
  const pairs: PerSide<SideChange>[] = [];
  /** For each side, the first half of a pair whose second half is still to come. */
  const open: [SideChange | null, SideChange | null] = [null, null];
  for (const change of changes.flat().sort((a, b) => a.from - b.from)) {
    const own = open[change.side];
    const other = open[otherSide(change.side)];
    if (other !== null && (isHalfOfPair(change) || change.insert.includes('\n'))) contested.add(other).add(change);
    if (!isHalfOfPair(change)) continue;
    if (own !== null) pairs.push([own, change]);
    open[change.side] = own === null ? change : null;
  }
  for (const [opening, closing] of pairs)
    if (contested.has(opening) || contested.has(closing)) contested.add(opening).add(closing);
}

/** Two deletions at the end can leave the space between them. */
function withoutLeftoverSpace(text: string, texts: PerSide<string>): string {
  return text.endsWith(' ') && !texts.some((each) => each.endsWith(' ')) ? text.slice(0, -1) : text;
}

/**
 * Whether both sides changed words in the same sentence. In `The Lisbon hotel costs 80`, “Porto” and “95” merge
 * cleanly, but nobody said that the Porto hotel costs 95.
 */
function changeOneSentence(base: readonly string[], changes: PerSide<SideChange[]>): boolean {
  const sentenceAt = [0];
  for (const [i, token] of base.entries()) sentenceAt.push((sentenceAt[i] ?? 0) + Number(endsSentence(token)));
  const [first, second] = mapSides((side) =>
    changes[side].filter((change) => changesSentence(base, change)).map(({ from }) => sentenceAt[from]),
  );
  const changedByFirst = new Set(first);
  return second.some((sentence) => changedByFirst.has(sentence));
}

/** Returns false for formatting marks, and for whole sentences or lines that are added or removed. */
function changesSentence(base: readonly string[], { from, to, insert }: WordChange): boolean {
  const removed = base.slice(from, to);
  const tokens = [...removed, ...insert];
  const onlyAddsOrRemoves = !removed.some(hasWords) || insert.length === 0;
  return tokens.some(hasWords) && !(onlyAddsOrRemoves && tokens.some(endsSentence));
}
