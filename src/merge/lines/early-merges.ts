/**
 * A merge can happen too early and catch a half-typed word. When the finished word arrives, that merge is undone for
 * this line, unless someone has edited its result. The outcome is the same as if the merge had waited:
 *
 *     Bo's draft    Ana so far    early merge    Ana in the end    now
 *     - egg         - egg         - egg          - eggplant        - eggplant
 *                                                                  - egg
 */
import { isLogWriter, sameStamp, stampKey } from '../../notes/stamps/version-vector.ts';
import type { EarlierLine } from '../../notes/stamps/earlier-lines.ts';
import type { LineId, StampedLine } from '../../notes/stamps/lines.ts';
import { isConflictHeading } from '../../text/second-version.ts';
import { wordsOf } from '../../text/tokens.ts';
import { mergePassage } from '../passages/merge-passage.ts';
import { unquote } from '../passages/quotes.ts';
import { firstAddedId } from '../passages/settle-passage.ts';
import type { LineHistories } from '../places/line-histories.ts';
import { isPasted } from '../places/origins.ts';
import { newLine, noUncertainty, textOn, vacate, type AlignedLines, type LinePlace } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';

/**
 * Merging one line adds at most a heading, a second version and a blank line, with IDs at these offsets from
 * `firstAddedId`.
 */
const addedIdOffsets = [1, 2, 3];
const maxBasesTried = 4;

/** The inputs to the merges that produced a line's current text. */
interface MergeInputs {
  /** The text of the merging side before the first of these merges. */
  readonly own: EarlierLine;
  /** The texts that came from the other side, newest first. */
  readonly received: readonly EarlierLine[];
}

type FormerLine = Pick<EarlierLine, 'id' | 'text'>;

export function undoEarlyMerges(alignment: AlignedLines, budget: DiffBudget): void {
  const byId = new Map(alignment.places.map((place) => [place.id, place]));
  // If both sides undid their merges, the text that they both received would be lost.
  const takenBack = new Set<LinePlace>();
  for (const side of sides) {
    const order = alignment.orders[side];
    const isDropped = ({ id, replacedBy }: EarlierLine): boolean => replacedBy === null && !byId.get(id)?.lines[side];
    const droppedByMerge = Map.groupBy(alignment.notes[side].earlier.filter(isDropped), ({ until }) => stampKey(until));
    const outlived = outlivedDeletions(order, side);
    for (const [i, place] of order.entries()) {
      const line = place.lines[side];
      const other = otherSide(side);
      // A line that the other side lacks may merely have moved, and undoing would restore words that this side's merge
      // removed.
      const hasOtherMovedOn = place.lines[other] !== null && place.isChanged[other];
      if (line === null || !place.isChanged[side] || !hasOtherMovedOn || takenBack.has(place)) continue;
      const dropped = droppedByMerge.get(stampKey(line.stamp)) ?? [];
      const inputs = inputsOf(line, side, alignment.histories);
      const former = inputs === null ? dropped : [...dropped, ...outlived];
      if (!budget.spend(former.length)) return;
      if (inputs === null) restoreEqualLine(place, side, dropped, alignment);
      else if (!isPartOfSplit(order, i, side, inputs) && !isJoined(line, former, inputs))
        undoMerge(place, side, inputs, byId, alignment, budget);
      if (place.lines[side] !== line) takenBack.add(place);
    }
  }
}

/** Returns null unless `line` is the result of merging an unseen text of `side` with a text that the other side has had. */
function inputsOf(line: StampedLine, side: Side, histories: LineHistories): MergeInputs | null {
  const received: EarlierLine[] = [];
  let own: EarlierLine | undefined;
  for (;;) {
    const inputs = replacedByMerge(own ?? line, side, histories);
    const unseen = inputs.find(({ stamp }) => !histories.isCommon(stamp));
    const common = inputs.find(({ stamp }) => histories.isCommon(stamp));
    if (inputs.length !== 2 || unseen === undefined || common === undefined || received.includes(common)) break;
    own = unseen;
    received.push(common);
  }
  return own === undefined ? null : { own, received };
}

function replacedByMerge({ id, stamp }: StampedLine, side: Side, histories: LineHistories): EarlierLine[] {
  if (isLogWriter(stamp.writer)) return [];
  return histories.textsOf(id, side).filter(({ until, replacedBy }) => replacedBy === null && sameStamp(until, stamp));
}

/** Returns true if the merge has also written a neighbouring line that the other side lacks. That line may hold part of the result. */
function isPartOfSplit(order: readonly LinePlace[], index: number, side: Side, inputs: MergeInputs): boolean {
  const line = order[index]?.lines[side];
  const added = addedIdsOf(inputs);
  return [order[index - 1], order[index + 1]].some((place) => {
    const neighbour = place?.owner === side && !added.includes(place.id) ? place.lines[side] : null;
    return line && neighbour && sameStamp(neighbour.stamp, line.stamp);
  });
}

/** Returns the bases of the lines that `side` has changed and the other side lacks. That side may have joined them to another line. */
function outlivedDeletions(order: readonly LinePlace[], side: Side): FormerLine[] {
  return order.flatMap(({ id, base, lines, isChanged }) =>
    base !== null && isChanged[side] && lines[otherSide(side)] === null ? [{ id, text: base }] : [],
  );
}

/** Whether the line contains most of the words of a different, former line. */
function isJoined(line: StampedLine, former: readonly FormerLine[], inputs: MergeInputs): boolean {
  const words = WordBag.of(line.text);
  const ownIds = [line.id, ...addedIdsOf(inputs)];
  return former.some(({ id, text }) => {
    const part = WordBag.of(text);
    return !ownIds.includes(id) && part.size > 0 && 3 * part.shared(words) >= 2 * part.size;
  });
}

function addedIdsOf({ own, received }: MergeInputs): LineId[] {
  return [own, ...received].flatMap((line) => addedIdOffsets.map((offset) => firstAddedId(line) + offset));
}

/**
 * Restores the side's own text. Nothing is lost, because re-merging the inputs must reproduce the current lines
 * exactly.
 */
function undoMerge(
  place: LinePlace,
  side: Side,
  inputs: MergeInputs,
  byId: ReadonlyMap<LineId, LinePlace>,
  { histories }: AlignedLines,
  budget: DiffBudget,
): void {
  const [lastReceived] = inputs.received;
  const finished = place.lines[otherSide(side)];
  if (lastReceived === undefined || finished === null) return;
  const addedIds = addedIdsOf(inputs);
  const added = addedIds.flatMap((id) => byId.get(id) ?? []);
  const wasEdited = addedIds.some((id) => histories.textsOf(id, side).some(({ replacedBy }) => replacedBy !== null));
  if (wasEdited || added.some((each) => newLine(each, side) === null)) return;

  const present = versionsIn(
    textOn(place, side),
    added.map((each) => textOn(each, side)),
  );
  const host = { ...place, baseUncertainty: noUncertainty, linkUpdate: null };
  const mergeOwnWith = (other: StampedLine, base: string): PerSide<string> => {
    const lines = mapSides((each) => [each === side ? inputs.own : other]);
    return mergePassage({ host, places: [host], base, lines }, false, budget).versions;
  };
  const base = possibleBases(inputs, side, histories).find(({ text }) => {
    const versions = mergeOwnWith(lastReceived, text);
    return versions.every((each) => present.includes(each)) && present.every((each) => versions.includes(each));
  });
  if (base === undefined) return;
  // The side's own text may contain a word that both sides have since removed, which a conflict would reintroduce.
  const written = new Set([...present, finished.text].flatMap(wordsOf));
  if (
    !mergeOwnWith(finished, base.text)
      .flatMap(wordsOf)
      .every((word) => written.has(word))
  )
    return;

  for (const each of added) vacate(each);
  const { id, text, edit } = inputs.own;
  place.lines[side] = { id, text, edit, stamp: inputs.own.stamp };
  place.base = base.text;
  place.baseUncertainty = noUncertainty;
}

/** Returns the text of a line, and the second entry or version in the lines that a merge added below it. */
function versionsIn(text: string, added: readonly string[]): string[] {
  const isQuote = added.some(isConflictHeading);
  return [text, ...(isQuote ? added.filter((line) => line !== '' && !isConflictHeading(line)).map(unquote) : added)];
}

/** Returns the common texts that the side's own change may be based on, newest first. */
function possibleBases({ own, received }: MergeInputs, side: Side, histories: LineHistories): EarlierLine[] {
  const isPossible = ({ stamp, until }: EarlierLine): boolean =>
    histories.isCommon(stamp) &&
    (isLogWriter(until.writer) || !histories.isCommon(until)) &&
    !received.some((each) => sameStamp(each.stamp, stamp));
  return histories.textsOf(own.id, side).filter(isPossible).reverse().slice(0, maxBasesTried);
}

/**
 * An early merge deduplicated two identical new lines, but the other side kept typing in its copy, so they were
 * different lines after all.
 */
function restoreEqualLine(
  place: LinePlace,
  side: Side,
  dropped: readonly EarlierLine[],
  { histories, stamp }: AlignedLines,
): void {
  const line = place.lines[side];
  const other = place.lines[otherSide(side)];
  if (line === null || other === null || other.text === line.text) return;
  const [kept] = replacedByMerge(line, side, histories);
  const twin = dropped.find((each) => each.text === line.text && !histories.isCommon(each.stamp));
  if (kept?.text !== line.text || !histories.isCommon(kept.stamp) || twin === undefined) return;
  if (!isPasted(kept) || !isPasted(twin)) place.appended.push({ id: twin.id, text: twin.text, edit: twin.edit, stamp });
}
