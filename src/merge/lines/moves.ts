/**
 * A move is a deletion and an insertion. Pairing them by text lets the other side's change apply at the new place:
 *
 *     base            the mover       the other side    result
 *     - [ ] Pack      - [ ] Pay       - [ ] Pack        - [x] Pay
 *     - [ ] Pay       - [ ] Pack      - [x] Pay         - [ ] Pack
 *
 * A deletion does not follow a move, because a line that was written anew looks the same.
 */
import { sameEdit } from '../../notes/stamps/lines.ts';
import type { LineHistories } from '../places/line-histories.ts';
import { isPasted } from '../places/origins.ts';
import { haveSameParent, newLine, parentsOnSides, textOn, vacate } from '../places/places.ts';
import type { AlignedLines, DeletedLine, LinePlace, Parents } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { isReplaced } from '../words/likeness.ts';
import { hasBodyText, splitMarker } from '../words/line-syntax.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { findMovedLines } from './find-moved-lines.ts';

interface Move {
  /** The place of the line in the old order. */
  readonly old: LinePlace;
  /** Where the line is on the side that did not move it. */
  readonly from: LinePlace;
  readonly to: LinePlace;
  readonly mover: Side;
  readonly base: string;
  /** Whether the line carried over from `from` was edited, and nobody has seen it in its new form or position. */
  readonly needsWarning: boolean;
}

/** Returns the new places of the moved lines. Afterwards, each of them has the lines of both sides. */
export function pairMoves(alignment: AlignedLines, budget: DiffBudget): Set<LinePlace> {
  const { places, orders, deletedByBoth, histories } = alignment;
  const parents = parentsOnSides(alignment);
  const left = mapSides((mover) =>
    places.filter((place) => hasLeft(place, mover)).map((place) => ({ place, text: place.base ?? '' })),
  );
  const destinations = mapSides((mover) =>
    findMovedLines([...left[mover], ...deletedByBoth], orders[mover], mover, budget),
  );
  const ofOneSide = sides.flatMap((mover) =>
    left[mover].flatMap(
      (old) => moveOfOneSide(old.place, destinations[mover].get(old), mover, parents, histories) ?? [],
    ),
  );
  const ofBothSides = deletedByBoth.flatMap((old) => {
    const both = mapSides((side) => destinations[side].get(old));
    warnAboutPastedLines(old.text, both);
    return moveOfBothSides(old, both, parents) ?? [];
  });
  return applyMoves([...ofOneSide, ...ofBothSides], alignment);
}

/**
 * Returns true if a line no longer holds its base text on one side, because it was deleted, emptied by a cut or
 * overwritten.
 */
function hasLeft(place: LinePlace, side: Side): boolean {
  const { base, lines } = place;
  if (base === null || lines[side]?.text === base || !hasBodyText(base)) return false;
  if (!hasBodyText(textOn(place, otherSide(side)))) return false;
  const text = textOn(place, side);
  return !hasBodyText(text) || (place.isChanged[otherSide(side)] && isReplaced(base, text));
}

/** Returns null if the new line is more likely a different line with the same words, in which case both are kept. */
function moveOfOneSide(
  from: LinePlace,
  to: LinePlace | undefined,
  mover: Side,
  parents: PerSide<Parents>,
  histories: LineHistories,
): Move | null {
  if (to === undefined) return null;
  const base = from.base ?? '';
  const changed = textOn(from, otherSide(mover));
  const move = { old: from, from, to, mover, base, needsWarning: false };
  if (!from.isChanged[otherSide(mover)]) return move;
  // If the other side replaced `- milk` with `- beer`, that must not overwrite a newly written `- milk`.
  if (isReplaced(base, changed)) return null;
  const hasSameParent = haveSameParent(mover === 0 ? [to, from] : [from, to], parents);
  const changesTick = boxOf(changed) !== boxOf(base);
  // A new task that is typed in front of an old one can take over its line.
  if (hasBodyText(textOn(from, mover))) return hasSameParent ? { ...move, needsWarning: true } : null;
  // The same text in a different section is not a move: `Paid: no` in a new section about Okafor is unrelated to the
  // one in a deleted section about Meier.
  if (!hasSameParent && hasReplacedParent(from, to, mover, parents)) return null;
  // A retyped line is not a move: ticking Monday's task must not tick the same task retyped under Thursday.
  const isTyped = isTypedAgain(to, mover, base) && !wasRelayed(from, to, mover, histories);
  if (isTyped && (changesTick || !hasSameParent)) return null;
  return { ...move, needsWarning: changesTick && !hasSameParent };
}

/** Returns true if the mover has deleted the old parent of a line, and has written its new parent. */
function hasReplacedParent(from: LinePlace, to: LinePlace, mover: Side, parents: PerSide<Parents>): boolean {
  const before = parents[otherSide(mover)].get(from);
  const after = parents[mover].get(to);
  return before?.lines[mover] === null && after !== undefined && newLine(after, mover) !== null;
}

/**
 * A line that both sides moved is kept once, where side 0 put it. If one side retyped it under another heading, it is a
 * separate line.
 */
function moveOfBothSides(
  { place: old, text: base }: DeletedLine,
  [first, second]: PerSide<LinePlace | undefined>,
  parents: PerSide<Parents>,
): Move | null {
  if (first === undefined || second === undefined) return null;
  const hasSameParent = haveSameParent([first, second], parents);
  const isTyped = isTypedAgain(first, 0, base) || isTypedAgain(second, 1, base);
  if (isTyped && !hasSameParent) return null;
  return { old, from: second, to: first, mover: 0, base, needsWarning: isTyped || !hasSameParent };
}

/**
 * Warns if both sides deleted a line and one pasted it elsewhere. The line is kept, although the other side may have
 * wanted it gone.
 */
function warnAboutPastedLines(base: string, destinations: PerSide<LinePlace | undefined>): void {
  for (const side of sides) {
    const place = destinations[side];
    if (place === undefined || destinations[otherSide(side)] !== undefined) continue;
    if (textOn(place, side) === base && !isTypedAgain(place, side, base)) place.finding = 'warning';
  }
}

function boxOf(line: string): string {
  return splitMarker(line).marker[2];
}

function isTypedAgain({ lines }: LinePlace, side: Side, base: string): boolean {
  const line = lines[side];
  return line?.text === base && !isPasted(line);
}

/**
 * Whether the new line is attributed to an edit of the old one, which means that an earlier merge carried that edit
 * over.
 */
function wasRelayed(from: LinePlace, to: LinePlace, side: Side, histories: LineHistories): boolean {
  return histories.textsOf(from.id, side).some(({ edit }) => sameEdit(edit, to.lines[side]?.edit ?? null));
}

/** Carries the non-moving side's line over to the new place, and updates that side's order to match. */
function applyMoves(moves: readonly Move[], { orders, oldOrder, stamp }: AlignedLines): Set<LinePlace> {
  const newPlaces = mapSides(() => new Map<LinePlace, LinePlace>());
  for (const { from, to, mover, base, needsWarning } of moves) {
    const side = otherSide(mover);
    const carried = from.lines[side];
    const leftBehind = from.lines[mover];
    if (carried === null) continue;
    to.lines[side] = { ...carried, id: to.id };
    to.isChanged[side] = from.isChanged[side];
    to.base = base;
    to.baseUncertainty = from.baseUncertainty;
    if (needsWarning) to.finding = 'warning';
    vacate(from);
    if (leftBehind !== null) {
      // The line that the mover emptied or overwrote now counts as a new line on that side.
      from.lines[mover] = leftBehind;
      from.isChanged[mover] = true;
      from.base = null;
      from.result = [{ ...leftBehind, stamp }];
    }
    newPlaces[side].set(from, to);
  }
  for (const side of sides)
    for (const [i, place] of orders[side].entries()) orders[side][i] = newPlaces[side].get(place) ?? place;
  const destinations = new Map(moves.map(({ old, to }) => [old, to]));
  for (const [i, place] of oldOrder.entries()) oldOrder[i] = destinations.get(place) ?? place;
  return new Set(newPlaces.flatMap((each) => [...each.values()]));
}
