/** The lines of both sides in the order of the merge. Each rule of the finer merge works on this list. */
import type { Stamp } from '../../stamps/clock.ts';
import type { EarlierLine } from '../../stamps/earlier-lines.ts';
import { sameEdit, type LineId, type StampedLine } from '../../stamps/lines.ts';
import { alignLines, type AlignedLine } from '../../stamps/merge.ts';
import { linesOf, type StampedNote } from '../../stamps/stamped-note.ts';
import { Bases } from './bases.ts';
import type { Both } from '../words/merge-words.ts';

export type Side = 0 | 1;
export const sides = [0, 1] as const;

export function otherSide(side: Side): Side {
  return side === 0 ? 1 : 0;
}

/** One line, as each side has it. */
export interface LinePlace {
  /** The side that has a line at this position, or null if both have one. */
  readonly owner: Side | null;
  /** Null: the side has deleted the line, or never had it. */
  readonly lines: [StampedLine | null, StampedLine | null];
  /** True if the other side has not seen the line of this side. */
  readonly isChanged: [boolean, boolean];
  /** The newest text that both sides have seen. Null: the line is new, or that text is forgotten. */
  base: string | null;
  /** Both sides have seen a later text than `base`, which no side has kept. */
  hasOldBase: boolean;
  /** Other texts that could be the base just as well. */
  rivalBases: readonly string[];
  /** The side on which only the titles in links were updated. Such a change gives way to every change of a person. */
  readonly linkUpdate: Side | null;
  /** Begins as the result of the state machine's merge, except that it is empty if both sides changed the line. */
  result: readonly StampedLine[];
  finding: 'two-versions' | 'doubt' | null;
}

export interface AlignedLines {
  readonly notes: Both<StampedNote>;
  /** The step of the merge. */
  readonly stamp: Stamp;
  places: LinePlace[];
  /** The places of each side's lines, in the order of that side. */
  readonly orders: Both<LinePlace[]>;
  /** The lines that each side deleted without knowing that the other side did. */
  readonly deletedByBoth: readonly EarlierLine[];
}

export function align(notes: Both<StampedNote>, stamp: Stamp): AlignedLines {
  const lines = [linesById(notes[0]), linesById(notes[1])] as const;
  const bases = new Bases(notes);
  const places = new Map<LineId, LinePlace>();
  for (const aligned of alignLines(notes[0], notes[1], stamp)) {
    const { id } = aligned.type === 'conflict' ? aligned.own : aligned.line;
    places.set(id, placeOf(id, aligned, [lines[0].get(id) ?? null, lines[1].get(id) ?? null], bases));
  }
  const orderOf = (side: Side): LinePlace[] => [...lines[side].keys()].flatMap((id) => places.get(id) ?? []);
  const deletedByBoth = bases
    .ids()
    .flatMap((id) => (places.has(id) ? [] : (bases.of(id) ?? [])))
    .filter((base) => !bases.isOld(base));
  return { notes, stamp, places: [...places.values()], orders: [orderOf(0), orderOf(1)], deletedByBoth };
}

function placeOf(id: LineId, aligned: AlignedLine, lines: LinePlace['lines'], bases: Bases): LinePlace {
  const isChanged = (side: Side): boolean =>
    aligned.type === 'conflict' || (aligned.type !== 'deleted' && aligned.side === (side === 0 ? 'theirs' : 'own'));
  // Two laptops that make the same merge give the same text different stamps.
  const [outdated, ...more] = sides.filter(
    (side) => aligned.type === 'conflict' && bases.wasReplaced(lines[side], otherSide(side)),
  );
  const unchanged = (more.length === 0 ? outdated : undefined) ?? sides.find((side) => lines[side] && !isChanged(side));
  const base = unchanged === undefined ? bases.of(id) : undefined;
  const linkUpdate = sides.find((side) => base !== undefined && isLinkUpdate(base, lines[side])) ?? null;
  const isDeleted = aligned.type === 'deleted' || (aligned.type === 'unseen' && linkUpdate !== null);
  return {
    owner: lines[0] && lines[1] ? null : lines[0] ? 0 : 1,
    lines,
    isChanged: [!isDeleted && isChanged(0), !isDeleted && isChanged(1)],
    base: (unchanged === undefined ? base : lines[unchanged])?.text ?? null,
    hasOldBase: base !== undefined && bases.isOld(base),
    rivalBases: base === undefined ? [] : bases.rivalsOf(base),
    linkUpdate,
    result: isDeleted || aligned.type === 'conflict' ? [] : [aligned.line],
    finding: null,
  };
}

function isLinkUpdate(base: StampedLine, line: StampedLine | null): boolean {
  const withoutTitles = (text: string): string => text.replace(/\[\[[^[\]|]*/g, '[[');
  if (line === null || line.text === base.text || !sameEdit(line.edit, base.edit)) return false;
  return withoutTitles(line.text) === withoutTitles(base.text);
}

/** Returns the line of `side` if the other side never had it. */
export function newLine({ lines, base }: LinePlace, side: Side): StampedLine | null {
  return base === null && lines[otherSide(side)] === null ? lines[side] : null;
}

/** Takes a place out of the merge, because another place has its content. */
export function vacate(place: LinePlace): void {
  place.lines.fill(null);
  place.isChanged.fill(false);
  place.result = [];
}

function linesById(note: StampedNote): Map<LineId, StampedLine> {
  return new Map(linesOf(note).map((line) => [line.id, line]));
}
