/** Merges two changes of one passage by word. No word of the result consists of parts of both sides. */
import type { Effort } from './effort.ts';
import { endsSentence, hasWords, isPairedMark, tokensOf, wouldGlue } from './tokens.ts';
import { wordChanges, type WordChange } from './word-changes.ts';

export type Both<T> = readonly [T, T];

export interface MergedText {
  /** For each side, its text with the changes of the other side that fit. Equal if all changes fit. */
  readonly versions: Both<string>;
  /** Both sides changed words of one sentence, so nobody has read the result. */
  readonly sharesSentence: boolean;
}

interface SideChange extends WordChange {
  readonly side: 0 | 1;
}

/** Changes that overlap or touch. */
interface Cluster {
  readonly from: number;
  to: number;
  readonly changes: SideChange[];
}

export function mergeWords(baseText: string, texts: Both<string>, effort: Effort): MergedText {
  if (texts[0] === texts[1] || texts[1] === baseText) return agreed(texts[0]);
  if (texts[0] === baseText) return agreed(texts[1]);
  const base = tokensOf(baseText);
  const changesOf = (side: 0 | 1): SideChange[] =>
    wordChanges(base, tokensOf(texts[side]), effort).map((change) => ({ ...change, side }));
  const sides = [changesOf(0), changesOf(1)] as const;
  const clusters = clustersOf(sides.flat());
  const merged = clusters.map((cluster) => mergeCluster(base, cluster));
  const contested = new Set(clusters.flatMap(({ changes }, i) => (merged[i] === null ? changes : [])));
  withholdPairs(base, sides, contested);
  const versionOf = (side: 0 | 1): string => {
    const changes = clusters.flatMap(({ from, to, changes: all }, i): WordChange[] =>
      all.some((change) => contested.has(change))
        ? all.filter((change) => change.side === side)
        : [{ from, to, insert: [merged[i] ?? ''] }],
    );
    const text = applied(base, changes);
    // Two deletions can leave the space between them.
    return text.endsWith(' ') && !texts.some((each) => each.endsWith(' ')) ? text.slice(0, -1) : text;
  };
  return { versions: [versionOf(0), versionOf(1)], sharesSentence: sharesSentence(base, sides) };
}

export function agreed(text: string): MergedText {
  return { versions: [text, text], sharesSentence: false };
}

/** Returns the longer text if it only continues the other one. “100” does not continue “10”. */
export function continuation([a, b]: Both<string>): string | null {
  const [short, long] = a.trim().length < b.trim().length || (a.trim() === b.trim() && a < b) ? [a, b] : [b, a];
  const [start, whole] = [short.trim(), long.trim()];
  const isOtherNumber = /(?<![\p{L}\d])\d+$/u.test(start.slice(-30)) && /^[.,:]?\d/.test(whole.slice(start.length));
  return whole.startsWith(start) && !isOtherNumber ? long : null;
}

function clustersOf(changes: SideChange[]): Cluster[] {
  const clusters: Cluster[] = [];
  for (const change of changes.sort((a, b) => a.from - b.from || a.to - b.to)) {
    const last = clusters.at(-1);
    if (last === undefined || change.from > last.to) clusters.push({ ...change, changes: [change] });
    else {
      last.to = Math.max(last.to, change.to);
      last.changes.push(change);
    }
  }
  return clusters;
}

/** Returns the new text of the cluster's range, or null if a person must choose. */
function mergeCluster(base: readonly string[], { from, to, changes }: Cluster): string | null {
  const pieces: WordChange[] = [];
  for (const change of changes) {
    const last = pieces.at(-1);
    if (last === undefined) pieces.push(change);
    else if (change.from >= last.to && change.to > last.from) {
      if (!canTouch(last, change)) return null;
      pieces.push(change);
    } else {
      const combined = combine(base, last, change);
      if (combined === null) return null;
      pieces[pieces.length - 1] = combined;
    }
  }
  const texts = pieces.map(({ insert }) => insert.join('')).filter((text) => text !== '');
  const row = [base[from - 1] ?? '', ...texts, base[to] ?? ''];
  return changes.length > 1 && row.some((text, i) => wouldGlue(text, row[i + 1] ?? '')) ? null : texts.join('');
}

function canTouch(left: WordChange, right: WordChange): boolean {
  const fitsNextTo = (change: WordChange, other: WordChange): boolean => {
    if (other.insert.length === 0 && change.insert.some(isPairedMark)) return false;
    return other.isRewrite !== true || !hasWords(change.insert.join('')) || change.insert.some(endsSentence);
  };
  const glues = wouldGlue(left.insert.at(-1) ?? '', right.insert[0] ?? '', true);
  return !glues && fitsNextTo(left, right) && fitsNextTo(right, left);
}

/** Combines two changes that overlap, or insert at one place. */
function combine(base: readonly string[], a: WordChange, b: WordChange): WordChange | null {
  const range = { from: a.from, to: Math.max(a.to, b.to), isRewrite: a.isRewrite === true || b.isRewrite === true };
  const texts = [a.insert.join(''), b.insert.join('')] as const;
  if (texts.every((text) => text === '')) return { ...range, insert: [] };
  if (a.from !== b.from || a.to !== b.to) return null;
  if (texts[0] === texts[1]) return a;
  const longer = continuation(texts);
  if (a.from === a.to) {
    const isContinued = longer !== null && texts.every((text) => !text.includes('\n') || hasWords(text));
    const both = isContinued ? longer : bothInsertions(base, a.from, texts);
    return both === null ? null : { ...range, insert: tokensOf(both) };
  }
  const shorter = texts[0] === longer ? texts[1] : texts[0];
  if (longer === null || !hasWords(shorter)) return null;
  // “eight” and “eighteen” are different words, unless both people typed on from the old word.
  const isOtherWord = wouldGlue(shorter, longer.slice(shorter.length), true);
  return isOtherWord && !shorter.startsWith(base.slice(a.from, a.to).join(''))
    ? null
    : { ...range, insert: tokensOf(longer) };
}

/**
 * A closing mark comes first, then words that continue the sentence, then its end, and an opening mark last. Returns null if nothing
 * separates the texts: both people filled one gap, as with “ten” and “eight” after “We meet at ”.
 */
function bothInsertions(base: readonly string[], at: number, texts: Both<string>): string | null {
  const followsSpace = (base[at - 1] ?? '').trim() === '';
  const rank = (text: string): number => {
    const tokens = tokensOf(text);
    if (tokens.every(isPairedMark)) return followsSpace ? 4 : 0;
    if (followsSpace) return tokens.some(endsSentence) ? 1 : 2;
    return endsSentence(tokens[0] ?? '') ? 3 : Number(tokens.some(endsSentence)) + 1;
  };
  const [a, b] = texts;
  const [first, second] = (rank(a) - rank(b) || (a < b ? -1 : 1)) < 0 ? [a, b] : [b, a];
  if (wouldGlue(first, second, true)) return null;
  const needsSpace = /[.!?,;]$/.test(first) && wouldGlue('a', second);
  return first + (needsSpace ? ' ' : '') + second;
}

/** The two changes that add or remove a pair of marks apply together or not at all, and never cross another pair. */
function withholdPairs(base: readonly string[], sides: Both<SideChange[]>, contested: Set<SideChange>): void {
  const isHalf = ({ from, to, insert }: WordChange): boolean =>
    [...base.slice(from, to), ...insert].filter(isPairedMark).length % 2 === 1;
  const pairs: Both<SideChange>[] = [];
  const open: (SideChange | undefined)[] = [];
  for (const change of sides.flat().sort((a, b) => a.from - b.from)) {
    const [own, other] = [open[change.side], open[1 - change.side]];
    if (other !== undefined && (isHalf(change) || change.insert.includes('\n'))) contested.add(other).add(change);
    if (!isHalf(change)) continue;
    if (own !== undefined) pairs.push([own, change]);
    open[change.side] = own === undefined ? change : undefined;
  }
  for (const pair of pairs) if (pair.some((half) => contested.has(half))) for (const half of pair) contested.add(half);
}

function sharesSentence(base: readonly string[], sides: Both<SideChange[]>): boolean {
  const sentenceAt = [0];
  for (const [i, token] of base.entries()) sentenceAt.push((sentenceAt[i] ?? 0) + Number(endsSentence(token)));
  const keyOf = ({ from, to, insert }: WordChange): string => `${from} ${to} ${insert.join('')}`;
  const sentencesOf = (own: readonly WordChange[], other: readonly WordChange[]): (number | undefined)[] => {
    const common = new Set(other.map(keyOf));
    return own
      .filter((change) => !common.has(keyOf(change)) && changesSentence(base, change))
      .map(({ from }) => sentenceAt[from]);
  };
  const first = new Set(sentencesOf(sides[0], sides[1]));
  return sentencesOf(sides[1], sides[0]).some((sentence) => first.has(sentence));
}

/** Returns false for marks, and for whole sentences that come or go. */
function changesSentence(base: readonly string[], { from, to, insert }: WordChange): boolean {
  const tokens = [...base.slice(from, to), ...insert];
  return tokens.some(hasWords) && !((from === to || insert.length === 0) && tokens.some(endsSentence));
}

function applied(base: readonly string[], changes: readonly WordChange[]): string {
  let [text, done] = ['', 0];
  for (const { from, to, insert } of changes) {
    text += base.slice(done, from).join('') + insert.join('');
    done = to;
  }
  return text + base.slice(done).join('');
}
