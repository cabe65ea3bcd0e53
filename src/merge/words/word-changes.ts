/** Finds the changes of one side as a person would describe them: in whole words, phrases and sentences. */
import { diffArrays } from 'diff';
import { commonEnds } from '../../notes/text/common-ends.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { endsSentence, hasWords, isCjkToken, wordWeightOf } from '../../text/tokens.ts';
import type { DiffBudget } from './diff-budget.ts';
import type { Side } from './sides.ts';

/** Replaces the base's tokens in the range [`from`, `to`). */
export interface WordChange {
  readonly from: number;
  readonly to: number;
  readonly insert: readonly string[];
  /** Whether most of the sentence was replaced, so that words the other side adds to it no longer fit. */
  readonly isRewrite?: boolean;
}

export interface SideChange extends WordChange {
  readonly side: Side;
}

const maxChangedTokens = 1_000;
/** This many changes in a line are found even when the budget is exhausted, since that takes linear time. */
const freeChangedTokens = 8;

/**
 * Diffs two texts, combining adjacent changes into phrases. From `We take the red bus` to `We take the blue train`,
 * there is one change: “red bus” becomes “blue train”.
 */
export function wordChanges(base: readonly string[], changed: readonly string[], budget: DiffBudget): WordChange[] {
  const phrases = joinWhere(base, differences(base, changed, budget), (last, next) =>
    isCoincidence(base.slice(last.to, next.from)),
  );
  const placed = phrases.map((change, i) => {
    const previous = phrases[i - 1];
    const next = phrases[i + 1];
    return slide(base, change, previous ? previous.to + 1 : 0, next ? next.from - 1 : base.length);
  });
  const withRewrites = [...placed, ...rewrittenSentences(base, placed)].sort((a, b) => a.from - b.from || a.to - b.to);
  return joinWhere(base, withRewrites, (last, next) => next.from <= last.to);
}

/** Like `wordChanges`, but doesn't combine adjacent changes into phrases or sentences. */
export function smallestChanges(base: readonly string[], changed: readonly string[], budget: DiffBudget): WordChange[] {
  return joinWhere(base, differences(base, changed, budget), (last, next) => next.from <= last.to);
}

/** Converts token-level changes to character splices. */
export function splicesOfWordChanges(base: readonly string[], changes: readonly WordChange[]): Splice[] {
  const offsets = [0];
  for (const token of base) offsets.push((offsets.at(-1) ?? 0) + token.length);
  return changes.map(({ from, to, insert }) => ({
    from: offsets[from] ?? 0,
    to: offsets[to] ?? 0,
    insert: insert.join(''),
  }));
}

/** Returns the text after changes, which must be in order. */
export function applyWordChanges(base: readonly string[], changes: readonly WordChange[]): string {
  let text = '';
  let done = 0;
  for (const { from, to, insert } of changes) {
    text += base.slice(done, from).join('') + insert.join('');
    done = to;
  }
  return text + base.slice(done).join('');
}

/**
 * Returns a minimal token diff. If that is too expensive, returns a single change from the first difference to the
 * last.
 */
function differences(base: readonly string[], changed: readonly string[], budget: DiffBudget): WordChange[] {
  const { start, end } = commonEnds(base, changed);
  const removed = base.slice(start, base.length - end);
  const insert = changed.slice(start, changed.length - end);
  if (removed.length + insert.length === 0) return [];
  const whole = [{ from: start, to: start + removed.length, insert }];
  if (removed.length === 0 || insert.length === 0) return whole;
  const affordable = Math.min(maxChangedTokens, budget.remaining / (removed.length + insert.length));
  const parts = diffArrays(removed, insert, {
    comparator: (a, b) => {
      budget.spend(1);
      return a === b;
    },
    maxEditLength: Math.max(freeChangedTokens, affordable),
  });
  if (parts === undefined) return whole;
  let at = start;
  return parts.flatMap(({ added, removed: isRemoved, value }) => {
    const from = at;
    if (!added) at += value.length;
    return added || isRemoved ? [{ from, to: at, insert: added ? value : [] }] : [];
  });
}

/** A space or single character between two changes only matches by chance. */
function isCoincidence(kept: readonly string[]): boolean {
  return kept.length <= 1 && kept.every((token) => /^[^\S\n]/.test(token) || isCjkToken(token));
}

/**
 * Coalesces adjacent changes that belong together, including the unchanged tokens between them. A change from
 * `rewrittenSentences` replaces nothing itself, and only widens the result to the whole sentence.
 */
function joinWhere(
  base: readonly string[],
  changes: readonly WordChange[],
  belongTogether: (last: WordChange, next: WordChange) => boolean,
): WordChange[] {
  const runs: { from: number; to: number; insert: string[]; isRewrite: boolean; done: number }[] = [];
  const copyUpTo = (run: (typeof runs)[number], to: number): void => {
    for (; run.done < to; run.done += 1) run.insert.push(base[run.done] ?? '');
  };
  for (const change of changes) {
    let run = runs.at(-1);
    if (run === undefined || !belongTogether(run, change))
      runs.push((run = { from: change.from, to: change.to, insert: [], isRewrite: false, done: change.from }));
    run.to = Math.max(run.to, change.to);
    run.isRewrite ||= change.isRewrite === true;
    if (change.isRewrite === true) continue;
    copyUpTo(run, change.from);
    for (const token of change.insert) run.insert.push(token);
    run.done = change.to;
  }
  for (const run of runs) copyUpTo(run, run.to);
  return runs.map(({ from, to, insert, isRewrite }) => ({ from, to, insert, ...(isRewrite && { isRewrite }) }));
}

/**
 * Normalises an ambiguous insertion or deletion, so that both sides choose the same position. Inserting “We go. ”
 * before “We stay.” is equivalent to inserting “go. We ” after “We ”. Slides the change to the last equivalent sentence
 * start, or else as far right as possible.
 */
function slide(base: readonly string[], change: WordChange, lowest: number, highest: number): WordChange {
  const { from, to, insert } = change;
  if (from < to && insert.length > 0) return change;
  const moved = from < to ? base.slice(from, to) : insert;
  const movedAt = (shift: number): string => moved.at(shift % moved.length) ?? '';
  let left = 0;
  let right = 0;
  while (from + left > lowest && base[from + left - 1] === movedAt(left - 1)) left -= 1;
  while (to + right < highest && base[to + right] === movedAt(right)) right += 1;
  let shift = right;
  while (shift >= left && !startsSentence(base, from + shift)) shift -= 1;
  if (shift < left) shift = right;
  return { from: from + shift, to: to + shift, insert: insert.map((_, i) => movedAt(shift + i)) };
}

function startsSentence(base: readonly string[], at: number): boolean {
  const previous = base[at - 1]?.trim() === '' && base[at - 1] !== '\n' ? base[at - 2] : base[at - 1];
  return previous === undefined || endsSentence(previous);
}

/**
 * Returns the sentences that lost more than two thirds of their letters. Whatever remains may only match by
 * coincidence.
 */
function rewrittenSentences(base: readonly string[], changes: readonly WordChange[]): WordChange[] {
  const isRemoved = new Uint8Array(base.length);
  for (const { from, to, insert } of changes) {
    const onlyFinishesWord = to === from + 1 && insert[0]?.startsWith(base[from] ?? '') === true;
    if (!onlyFinishesWord) isRemoved.fill(1, from, to);
  }
  const sentences: WordChange[] = [];
  let from = 0;
  let to = 0;
  let letters = 0;
  let kept = 0;
  for (const [i, token] of [...base, '\n'].entries()) {
    if (endsSentence(token)) {
      if (kept * 3 < letters) sentences.push({ from, to, insert: [], isRewrite: true });
      letters = 0;
      kept = 0;
    } else if (hasWords(token)) {
      if (letters === 0) from = i;
      to = i + 1;
      const weight = wordWeightOf(token);
      letters += weight;
      if (isRemoved[i] === 0) kept += weight;
    }
  }
  return sentences;
}
