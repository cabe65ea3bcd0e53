/**
 * A *place* is one line of the note: its text on each side, its base, and its result. Each rule of the merge changes places.
 * Here, side 0 has changed one line and deleted another, and side 1 has added one:
 *
 *     base      side 0       side 1     result
 *     - tea     - coffee     - tea      - coffee
 *     - eggs                 - eggs
 *                            - milk     - milk
 */
import type { Stamp } from '../../notes/stamps/version-vector.ts';
import type { EarlierLine } from '../../notes/stamps/earlier-lines.ts';
import type { MergeFinding } from '../../notes/stamps/findings.ts';
import type { LineId, StampedLine } from '../../notes/stamps/lines.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { MergeWarningReason } from '../../text/warning-reasons.ts';
import { isFence, isListItem, parentsOf } from '../words/line-syntax.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import type { LineHistories } from './line-histories.ts';

export interface LinePlace {
  readonly id: LineId;
  /** The only side that has a line at this position, or null if both have one. */
  owner: Side | null;
  /** The line on each side, or null if that side deleted it or never had it. */
  readonly lines: [StampedLine | null, StampedLine | null];
  /** True if the other side hasn't seen this side's line. */
  readonly isChanged: [boolean, boolean];
  /** The newest text that both sides have seen. Null if the line is new or that text has been forgotten. */
  base: string | null;
  baseUncertainty: BaseUncertainty;
  /** The side whose only change is an automatic update of link titles, which loses to any change by a user. */
  readonly linkUpdate: Side | null;
  /** The merged lines. Initially what the state machine's merge would produce, or empty if both sides changed the line. */
  result: readonly StampedLine[];
  /** Lines that follow the result, whatever becomes of it. */
  readonly appended: StampedLine[];
  /** Why the authors should be notified about this line. A `warning` asks them to review it. */
  finding: MergeFinding['kind'] | null;
  /** Set if the result may be broken as a footnote, property, tag or code, however harmless the wording looks. */
  breaksStructure?: MergeWarningReason;
}

/** Reasons why the base may not be the true common ancestor. */
export interface BaseUncertainty {
  /** Both sides have seen a later text, which no side has kept. */
  readonly isOutdated: boolean;
  /** The side that was in the middle of typing that later text, and has continued since. */
  readonly typedOnBy: Side | null;
  /**
   * The text after an edit that a side sent and then repeated. It may have reached the other side, and certainly did if
   * `isInLog`.
   */
  readonly unanswered: { readonly side: Side; readonly text: string; readonly isInLog: boolean } | null;
  /** Other equally valid candidates for the base. */
  readonly rivals: readonly string[];
  /** The oldest known text that both sides have seen, from which the base and its rivals descend. */
  readonly ancestor: string | null;
}

export const noUncertainty: BaseUncertainty = {
  isOutdated: false,
  typedOnBy: null,
  unanswered: null,
  rivals: [],
  ancestor: null,
};

export interface AlignedLines {
  readonly notes: PerSide<StampedNote>;
  readonly histories: LineHistories;
  /** The step of the merge. A line that a rule rewrites or chooses gets this stamp. */
  readonly stamp: Stamp;
  /** All places, in the order in which they appear in the result. */
  places: LinePlace[];
  /** The places of each side's lines, in the order of that side. */
  readonly orders: PerSide<LinePlace[]>;
  /** The places that have a base, in their order before the sides diverged. */
  readonly oldOrder: LinePlace[];
  readonly deletedByBoth: readonly DeletedLine[];
  readonly wasDeleted: DeletionPredicate;
}

/** A line that each side deleted without knowing that the other side did. Its place is only in the old order. */
export interface DeletedLine extends EarlierLine {
  readonly place: LinePlace;
}

/** Returns true if a line with this text was deleted from the note, so that pasting it counts as restoring it. */
export type DeletionPredicate = (text: string) => boolean;

/** Returns true if a side has changed, added or deleted the line. */
export function isTouchedBy({ lines, isChanged, base }: LinePlace, side: Side): boolean {
  return lines[side] === null ? base !== null : isChanged[side];
}

/** Returns the line of `side` if the other side never had it. */
export function newLine({ lines, base }: LinePlace, side: Side): StampedLine | null {
  return base === null && lines[otherSide(side)] === null ? lines[side] : null;
}

export function textOn({ lines }: LinePlace, side: Side): string {
  return lines[side]?.text ?? '';
}

/** Returns the first line of the result. */
export function resultText({ result }: LinePlace): string {
  return result[0]?.text ?? '';
}

/** Returns each line of the result so far, with its place. */
export function resultLines(places: readonly LinePlace[]): ResultLine[] {
  return places.flatMap((place) => [...place.result, ...place.appended].map((line) => ({ line, place })));
}

export interface ResultLine {
  readonly line: StampedLine;
  readonly place: LinePlace;
}

export function flagStructure(place: LinePlace, reason: MergeWarningReason): void {
  place.finding ??= 'warning';
  place.breaksStructure = reason;
}

/** Takes a place out of the merge, because another place has its content. */
export function vacate(place: LinePlace): void {
  place.lines.fill(null);
  place.isChanged.fill(false);
  place.result = [];
}

/** Each place's parent, as defined by `parentsOf`. */
export type Parents = ReadonlyMap<LinePlace, LinePlace | undefined>;

export function parentsIn(places: readonly LinePlace[], textOf: (place: LinePlace) => string): Parents {
  const parents = parentsOf(places.map(textOf));
  return new Map(places.map((place, i) => [place, places[parents[i] ?? -1]]));
}

export function parentsOnSides({ orders }: AlignedLines): PerSide<Parents> {
  return mapSides((side) => parentsIn(orders[side], (place) => textOn(place, side)));
}

/** Whether a line on side 0 and a line on side 1 have the same parent, or parents with identical text. */
export function haveSameParent(places: PerSide<LinePlace>, parents: PerSide<Parents>): boolean {
  const [first, second] = mapSides((side) => parents[side].get(places[side]));
  return first === second || (first !== undefined && second !== undefined && textOn(first, 0) === textOn(second, 1));
}

/** Whether the line is in fenced or indented code on either side. */
export function isPlaceInCode(place: LinePlace, parents: PerSide<Parents>): boolean {
  return sides.some((side) => {
    const text = textOn(place, side);
    const parent = parents[side].get(place);
    const parentText = parent === undefined ? '' : textOn(parent, side);
    if (isFence(parentText)) return !isFence(text);
    return /^(?: {4}|\t)/.test(text) && !isListItem(text) && !isListItem(parentText);
  });
}
