/** Selects the lines whose words the gate counts. Untouched lines are never included. */
import { sameStamp } from '../../notes/stamps/version-vector.ts';
import type { LineId, StampedLine } from '../../notes/stamps/lines.ts';
import type { AlignedLine } from '../../notes/stamps/merge.ts';
import { placeOf } from '../places/align.ts';
import { isTouchedBy, textOn, type LinePlace } from '../places/places.ts';
import { mapSides, sides, type PerSide } from '../words/sides.ts';
import type { PlainMerge } from './plain-merge.ts';
import { WordCounts } from './word-counts.ts';

export interface TouchedScopes {
  /** The lines that the merge has written, chosen or dropped, and those that both sides have touched. */
  readonly byMerge: TouchedLines;
  /** Everything in `byMerge`, plus all lines that either side changed, added or deleted. */
  readonly byAnyone: TouchedLines;
}

/** A set of lines on both sides, and what the merge turned them into. */
export interface TouchedLines {
  readonly places: readonly LinePlace[];
  readonly result: readonly StampedLine[];
  readonly words: { readonly base: WordCounts; readonly ofSides: PerSide<WordCounts>; readonly kept: WordCounts };
}

export function findTouchedLines(result: readonly StampedLine[], plain: PlainMerge): TouchedScopes {
  const ofMerge = new Set<LineId>();
  const keptAsItWas = new Set<LineId>();
  for (const { id, stamp } of result) (sameStamp(stamp, plain.stamp) ? ofMerge : keptAsItWas).add(id);
  const touched = new Map<LineId, AlignedLine>();
  for (const [id, aligned] of plain.aligned) {
    if (aligned.type !== 'deleted' && !keptAsItWas.has(id)) ofMerge.add(id);
    if (aligned.type !== 'common' || aligned.side !== null || ofMerge.has(id)) touched.set(id, aligned);
  }
  const places = placesOf(touched, plain);
  for (const place of places) if (sides.every((side) => isTouchedBy(place, side))) ofMerge.add(place.id);

  const written = result.filter(({ id }) => touched.has(id) || ofMerge.has(id));
  const isOfMerge = ({ id }: LinePlace | StampedLine): boolean => ofMerge.has(id);
  const byMerge = counted(places.filter(isOfMerge), written.filter(isOfMerge), plain);
  return { byMerge, byAnyone: places.every(isOfMerge) ? byMerge : counted(places, written, plain) };
}

function placesOf(touched: ReadonlyMap<LineId, AlignedLine>, { lines, histories }: PlainMerge): LinePlace[] {
  const [first, second] = mapSides(
    (side) => new Map(lines[side].filter(({ id }) => touched.has(id)).map((line) => [line.id, line])),
  );
  return Array.from(touched, ([id, aligned]) =>
    placeOf(id, aligned, [first.get(id) ?? null, second.get(id) ?? null], histories),
  );
}

/** Words shared by the two versions of an existing conflict are counted once. */
function counted(places: readonly LinePlace[], result: readonly StampedLine[], { quoted }: PlainMerge): TouchedLines {
  const count = (textOf: (place: LinePlace) => string): WordCounts => {
    const words = WordCounts.in(places.filter(({ id }) => !quoted.has(id)).map(textOf));
    for (const place of places) {
      const above = quoted.get(place.id);
      if (above !== undefined) words.add(WordCounts.in([textOf(place)]).without(WordCounts.in(above)));
    }
    return words;
  };
  const words = {
    base: count(({ base }) => base ?? ''),
    ofSides: mapSides((side) => count((place) => textOn(place, side))),
    kept: WordCounts.in(result.map(({ text }) => text)),
  };
  return { places, result, words };
}
