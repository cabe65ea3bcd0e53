/**
 * Merges changes to line breaks. A *split* inserts line breaks between two words, possibly along with bullets or whole
 * new lines. A *join* removes them.
 */
import { hasWords } from '../../text/tokens.ts';
import { isBlank, hasBodyText } from './line-syntax.ts';
import { mapSides, otherSide, type PerSide } from './sides.ts';
import type { SideChange, WordChange } from './word-changes.ts';

/** Adjusts both sides' changes so that two ways of breaking a line never conflict. */
export function reconcileLineBreaks(base: readonly string[], changes: PerSide<SideChange[]>): PerSide<SideChange[]> {
  const whole = mapSides((side) => changes[side].map((change) => withSpaceOfMarker(base, change)));
  const kept = mapSides((side) => whole[side].filter((change) => !givesWayToAny(base, change, whole[otherSide(side)])));
  return mapSides((side) => {
    const splits = kept[otherSide(side)].filter((change) => isSplit(base, change));
    return kept[side].flatMap((change) => (isDeletion(base, change) ? cutAround(change, splits) : [change]));
  });
}

/**
 * The diff mistakes the space after a new bullet for the old space between two sentences, but it belongs to the bullet.
 */
function withSpaceOfMarker(base: readonly string[], change: SideChange): SideChange {
  const { to, insert } = change;
  const endsWithMarker = isSplit(base, change) && !isBlank(insert.at(-1) ?? '');
  return endsWithMarker && base[to] === ' ' ? { ...change, to: to + 1, insert: [...insert, ' '] } : change;
}

/**
 * A split or join that adds no words yields to a competing change:
 *
 * - A plain split yields to a split at the same position that adds a heading or more line breaks.
 * - A join yields to a new line between its two parts, or to the deletion of either part.
 */
function givesWayToAny(base: readonly string[], change: SideChange, others: readonly SideChange[]): boolean {
  const { from, to } = change;
  if (isJoin(base, change)) {
    return others.some((other) => {
      if (other.from > to || other.to < from) return false;
      if (isJoin(base, other)) return other.from === from && other.to === to && isShorter(change, other);
      if (isDeletion(base, other)) return other.from <= from && other.to >= to;
      return other.insert.includes('\n') && !base.slice(other.from, other.to).some(hasWords);
    });
  }
  if (!isSplit(base, change) || addsLineWithWords(change)) return false;
  return others.some((other) => {
    const isAtSamePlace = other.from <= to && other.to >= from && isSplit(base, other);
    return isAtSamePlace && (addsLineWithWords(other) || isShorter(change, other));
  });
}

/** Splits a deletion such as `Two. Three. ` around the space where the other side broke the paragraph. */
function cutAround(deletion: SideChange, splits: readonly SideChange[]): SideChange[] {
  const pieces: SideChange[] = [];
  let { from } = deletion;
  for (const split of splits) {
    if (split.to <= deletion.from || split.from >= deletion.to) continue;
    if (split.from > from) pieces.push({ ...deletion, from, to: split.from });
    from = split.to;
  }
  return from < deletion.to ? [...pieces, { ...deletion, from }] : pieces;
}

/**
 * Cleans up after combining a split with a deletion: removes empty items, extra blank lines, and leading or trailing
 * spaces, unless either side already has them.
 */
export function withoutLeftoverLines(merged: string, texts: PerSide<string>): string {
  if (!merged.includes('\n')) return merged;
  const removeIfNew = (text: string, pattern: RegExp, replacement: string): string =>
    texts.some((each) => each.search(pattern) >= 0) ? text : text.replace(pattern, replacement);
  const written = new Set(texts.flatMap((text) => text.split('\n')));
  const isLeftover = (line: string): boolean => !isBlank(line) && !hasBodyText(line) && !written.has(line);
  const lines = merged.split('\n').filter((line) => !isLeftover(line));
  let text = removeIfNew(lines.join('\n'), / \n/g, '\n');
  text = removeIfNew(text, /\n (?=\S)/g, '\n');
  text = removeIfNew(text, /\n{3,}/g, '\n\n');
  text = removeIfNew(text, /^\n+/g, '');
  return removeIfNew(text, /\n{1,2}$/g, '');
}

function isSplit(base: readonly string[], { from, to, insert }: WordChange): boolean {
  if (!insert.includes('\n') || base.slice(from, to).some(hasWords)) return false;
  const lines = insert.join('').split('\n');
  return !hasWords(lines[0] ?? '') && !hasBodyText(lines.at(-1) ?? '');
}

function isJoin(base: readonly string[], { from, to, insert }: WordChange): boolean {
  const removed = base.slice(from, to);
  return removed.includes('\n') && !insert.includes('\n') && ![...removed, ...insert].some(hasWords);
}

function isDeletion(base: readonly string[], { from, to, insert }: WordChange): boolean {
  return insert.length === 0 && base.slice(from, to).some(hasWords);
}

function addsLineWithWords({ insert }: WordChange): boolean {
  return insert.join('').split('\n').some(hasBodyText);
}

/** Ties are broken by side, so exactly one of two opposing changes is shorter. */
function isShorter(a: SideChange, b: SideChange): boolean {
  const lead = a.insert.join('').length - b.insert.join('').length;
  return lead === 0 ? a.side === 1 : lead < 0;
}
