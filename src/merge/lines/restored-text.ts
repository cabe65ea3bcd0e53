/**
 * When two people restore the same deleted text, by undo, from the history or by pasting, it is kept once, with a
 * notice. The rule compares *blocks*: the lines written by a single edit. Two blocks are the same text if their lines
 * mostly match, have the same parent, and were previously deleted from the note. Other blocks must not differ, because
 * two people may have filled in the same form.
 *
 *     side 0 pastes    side 1 pastes, and types on    result
 *     ## Food          ## Food                        ## Food
 *     - tea            - tea and milk                 - tea and milk
 *     - bread          - bread                        - bread
 */
import { firstIdOf } from '../../notes/stamps/lines.ts';
import { pairEqualKeys } from '../../notes/stamps/pair-lines.ts';
import { isConflictHeading } from '../../text/second-version.ts';
import { isPasted } from '../places/origins.ts';
import { haveSameParent, newLine, textOn } from '../places/places.ts';
import type { AlignedLines, LinePlace, Parents } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { isBlank, isFence, hasBodyText } from '../words/line-syntax.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';
import { areFilledDifferently, isEntry, isDistinctive } from './blocks.ts';
import { dropDuplicate, type KeepBothPredicate } from './equal-lines.ts';

/** The lines written by one edit, including any that were later changed or inserted among them. */
type Block = readonly LinePlace[];
type Twins = PerSide<LinePlace>;

export function deduplicateRestoredText(
  alignment: AlignedLines,
  parents: PerSide<Parents>,
  areTwoAmounts: KeepBothPredicate,
  budget: DiffBudget,
): void {
  const blocks = mapSides((side) => blocksOf(alignment.orders[side], side));
  const linesOfSecond = blocks[1].flatMap((block) => block.map((place) => ({ block, text: textOn(place, 1) })));
  const byText = Map.groupBy(linesOfSecond, ({ text }) => text);
  const regions = regionsOf(alignment.places);
  const used = new Set<Block>();
  for (const block of blocks[0]) {
    const texts = new Set(block.map((place) => textOn(place, 0)).filter(hasBodyText));
    const sharing = [...texts].flatMap((text) => byText.get(text) ?? []);
    if (!budget.spend(sharing.length)) return;
    for (const other of new Set(sharing.map((each) => each.block))) {
      if (used.has(other) || !budget.spend(block.length + other.length)) continue;
      const twins = twinsIn([block, other], parents);
      if (!isOneText([block, other], twins, regions) || !budget.spend(alignment.places.length)) continue;
      if (!isRestoredText(twins, alignment) && !isOneNewText([block, other], twins, areTwoAmounts, alignment)) continue;
      unite([block, other], twins, alignment);
      used.add(other);
      break;
    }
  }
}

function blocksOf(order: readonly LinePlace[], side: Side): Block[] {
  const isWritten = ({ isChanged, result, lines }: LinePlace): boolean =>
    isChanged[side] && result.some(({ text }) => text === lines[side]?.text);
  const written = order.flatMap((place, index) => {
    const line = place.lines[side];
    return line?.edit && isWritten(place) ? [{ index, line, place, edit: firstIdOf(line.edit) }] : [];
  });
  const blocks = [...Map.groupBy(written, ({ edit }) => edit).values()].flatMap((lines) => {
    if (!lines.some(({ line, place }) => newLine(place, side) !== null && isPasted(line))) return [];
    // A line that was changed later is attributed to another edit, but keeps the ID it got in the block.
    const firstId = lines[0]?.edit ?? 0;
    const isFromBlock = (place: LinePlace | undefined): boolean =>
      place !== undefined && place.id >= firstId && place.id < firstId + order.length;
    let from = lines[0]?.index ?? 0;
    let to = (lines.at(-1)?.index ?? 0) + 1;
    while (isFromBlock(order[from - 1])) from -= 1;
    while (isFromBlock(order[to])) to += 1;
    return [order.slice(from, to).filter(isWritten)];
  });
  return blocks.filter((block) => !block.some((place) => isConflictHeading(textOn(place, side))));
}

/** Pairs lines with identical words, then lines that one side has merely extended. */
function twinsIn(blocks: PerSide<Block>, parents: PerSide<Parents>): Twins[] {
  const lines = mapSides((side) => blocks[side].filter((place) => hasBodyText(textOn(place, side))));
  const texts = mapSides((side) => lines[side].map((place) => textOn(place, side)));
  const equal = pairEqualKeys(texts[0], texts[1]);
  const twins: Twins[] = [];
  const pair = (i: number, j: number): void => {
    const a = lines[0][i];
    const b = lines[1][j];
    if (a !== undefined && b !== undefined && (texts[0][i] === texts[1][j] || sideThatTypedOn([a, b]) !== null))
      twins.push([a, b]);
  };
  let i = 0;
  let j = 0;
  for (const [nextI, nextJ] of [...equal, [lines[0].length, lines[1].length] as const]) {
    while (i < nextI && j < nextJ) pair(i++, j++);
    pair(nextI, nextJ);
    i = nextI + 1;
    j = nextJ + 1;
  }
  const partners = new Map(twins);
  const haveTwinParents = ([a, b]: Twins): boolean => {
    const parent = parents[0].get(a);
    return parent !== undefined && partners.has(parent) && partners.get(parent) === parents[1].get(b);
  };
  return twins.filter((each) => haveSameParent(each, parents) || haveTwinParents(each));
}

/** Returns the side whose line was changed after the paste, and still has all words of the other side's pasted line. */
function sideThatTypedOn(twins: Twins): Side | null {
  const pasted = mapSides((side) => {
    const line = twins[side].lines[side];
    return line !== null && isPasted(line);
  });
  if (pasted[0] === pasted[1]) return null;
  const side = pasted[0] ? 1 : 0;
  const own = WordBag.of(textOn(twins[side], side));
  const other = WordBag.of(textOn(twins[otherSide(side)], otherSide(side)));
  return own.shared(other) === other.size ? side : null;
}

function isOneText(blocks: PerSide<Block>, twins: readonly Twins[], regions: ReadonlyMap<LinePlace, number>): boolean {
  const [first] = twins;
  if (first === undefined || twins.every(([a, b]) => a === b)) return false;
  const texts = mapSides((side) => blocks[side].map((place) => textOn(place, side)));
  const [smaller = 0, larger = 0] = texts.map((each) => each.filter(hasBodyText).length).sort((a, b) => a - b);
  // Two different blocks of code must not be mixed.
  if (texts.flat().some(isFence) && twins.length < larger) return false;
  if (twins.length === 1 && larger > 1) return false;
  if (3 * twins.length < 2 * smaller) return false;
  const text = textOn(first[0], 0);
  return twins.length > 1 || isEntry(text) || isDistinctive(text) || regions.get(first[0]) === regions.get(first[1]);
}

function isRestoredText(twins: readonly Twins[], { wasDeleted }: AlignedLines): boolean {
  const equal = twins.filter(([a, b]) => textOn(a, 0) === textOn(b, 1));
  return equal.length > 0 && equal.every(([a]) => wasDeleted(textOn(a, 0)));
}

/**
 * Whether two new blocks are the same text. One must be contained in the other, with no empty field that the other
 * fills in. Two lists of amounts never count as the same.
 */
function isOneNewText(
  blocks: PerSide<Block>,
  twins: readonly Twins[],
  areTwoAmounts: KeepBothPredicate,
  { orders }: AlignedLines,
): boolean {
  const isContained = (side: Side): boolean => {
    const paired = new Set(twins.map((each) => each[side]));
    const below = newLinesBelow(blocks[side], side, orders[side]);
    const end = below.findIndex((place) => isBlank(textOn(place, side)));
    const lines = [...blocks[side], ...(end < 0 ? below : below.slice(0, end))];
    return (
      lines.every((place) => paired.has(place) || !hasBodyText(textOn(place, side))) &&
      twins.every((each) => sideThatTypedOn(each) !== side || textOn(each[0], 0) === textOn(each[1], 1))
    );
  };
  const texts = mapSides((side) => blocks[side].map((place) => textOn(place, side)));
  const isRunningText = twins.length > 1 && texts[0].some((text) => isDistinctive(text) && !isEntry(text));
  const hasAmounts = !isRunningText && twins.some(([a, b]) => a !== b && areTwoAmounts(a, b));
  return sides.some(isContained) && !areFilledDifferently(texts[0], texts[1]) && !hasAmounts;
}

function newLinesBelow(block: Block, side: Side, order: readonly LinePlace[]): LinePlace[] {
  const last = block.at(-1);
  const below = last === undefined ? [] : order.slice(order.indexOf(last) + 1);
  const end = below.findIndex((place) => newLine(place, side) === null);
  return end < 0 ? below : below.slice(0, end);
}

/** Numbers the regions between unchanged, non-blank lines. */
function regionsOf(places: readonly LinePlace[]): Map<LinePlace, number> {
  let region = 0;
  const endsRegion = (place: LinePlace): boolean =>
    place.owner === null && !place.isChanged.includes(true) && !isBlank(textOn(place, 0));
  return new Map(places.map((place) => [place, endsRegion(place) ? ++region : region]));
}

/** Keeps the longer block. The lines that only the other block has move into it. */
function unite(blocks: PerSide<Block>, twins: readonly Twins[], alignment: AlignedLines): void {
  const keeper: Side = blocks[1].length > blocks[0].length ? 1 : 0;
  const loser = otherSide(keeper);
  const { stamp } = alignment;
  const keptTwins = new Map(twins.map((each) => [each[loser], each[keeper]]));
  const followers = followersOf(blocks[loser], loser, keptTwins, alignment.orders[loser]);
  const moving = new Set([...followers.values()].flat());
  const [firstTwins] = twins;

  for (const place of blocks[keeper]) place.result = place.result.map((line) => ({ ...line, stamp }));
  for (const each of twins) {
    const kept = each[keeper];
    const twin = each[loser];
    if (kept === twin) continue;
    const typedOn = sideThatTypedOn(each) === loser ? twin.lines[loser] : null;
    if (typedOn !== null) kept.result = [{ ...typedOn, id: kept.id, stamp }];
    dropDuplicate(kept, twin, loser, stamp, each === firstTwins);
  }
  const isSpare = (place: LinePlace): boolean =>
    !keptTwins.has(place) && !moving.has(place) && newLine(place, loser) !== null;
  for (const place of blocks[loser].filter(isSpare)) place.result = [];
  for (const place of moving) place.owner = keeper;
  const before = followers.get(null) ?? [];
  alignment.places = alignment.places.flatMap((place) => {
    if (moving.has(place)) return [];
    return [...(place === firstTwins?.[keeper] ? before : []), place, ...(followers.get(place) ?? [])];
  });
}

/**
 * Returns the dropped block's new lines that have no twin, plus any typed directly below it. They are keyed by the kept
 * line that they follow, or by null if they come first. Groups without any words are omitted.
 */
function followersOf(
  block: Block,
  side: Side,
  keptTwins: ReadonlyMap<LinePlace, LinePlace>,
  order: readonly LinePlace[],
): Map<LinePlace | null, LinePlace[]> {
  const lines = [...block, ...newLinesBelow(block, side, order)];
  let leader: LinePlace | null = null;
  const followers = lines.flatMap((place) => {
    leader = keptTwins.get(place) ?? leader;
    return keptTwins.has(place) || newLine(place, side) === null ? [] : [{ leader, place }];
  });
  const byLeader = new Map<LinePlace | null, LinePlace[]>();
  for (const [key, group] of Map.groupBy(followers, (each) => each.leader)) {
    const run = group.map(({ place }) => place);
    // Drop trailing blank lines, which the kept block already has.
    while (key !== null && run.slice(-1).some((place) => block.includes(place) && isBlank(textOn(place, side))))
      run.pop();
    if (run.some((place) => hasBodyText(textOn(place, side)))) byLeader.set(key, run);
  }
  return byLeader;
}
