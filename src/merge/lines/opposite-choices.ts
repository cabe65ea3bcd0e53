/**
 * Reopens a conflict that two people have resolved differently. Keeping the first version leaves its lines untouched, so
 * the other rules only see one change, to the second version, and apply it:
 *
 *     base           side 0     side 1       result
 *     At ten.        At ten.    At eight.    At eight.
 *     > At eight.                            > At ten.
 */
import { Text } from '@codemirror/state';
import { propertyConflictAt } from '../../markdown/property-versions.ts';
import { derivedId } from '../../notes/stamps/lines.ts';
import { commonTextEnds } from '../../notes/text/common-ends.ts';
import { isConflictHeading, quotedProperty, quoteVersion, conflictAt } from '../../text/second-version.ts';
import { lastChanged, type ConflictSigner } from '../passages/settle-passage.ts';
import { textOn, type AlignedLines, type LinePlace } from '../places/places.ts';
import { mapSides, otherSide, sides, type Side } from '../words/sides.ts';

/** A conflict in the base that neither side has any more. */
interface ResolvedConflict {
  readonly heading: LinePlace;
  readonly first: readonly string[];
  readonly second: readonly string[];
  /** The range of `oldOrder` in which the chosen version ends up. */
  readonly from: number;
  readonly to: number;
  readonly property: string | null;
}

/** The lines of one side that come closest to a version. */
interface VersionMatch {
  readonly places: readonly LinePlace[];
  /** The share of the version that these lines have kept, or `identical`. */
  readonly score: number;
}

const identical = 2;
/** People may edit the version they chose. If less than this fraction remains, it counts as a third version. */
const minScore = 0.5;

export function reopenOppositeChoices(alignment: AlignedLines, sign: ConflictSigner): void {
  for (const conflict of resolvedConflicts(alignment)) {
    const regions = mapSides((side) => regionOn(side, conflict, alignment));
    if (regions.flat().some(({ finding }) => finding === 'two-versions')) continue;
    const choices = mapSides((side) => chosenVersions(regions[side], side, conflict));
    const overruled = sides.find((side) => choices[side].first.length > 0);
    if (overruled === undefined) continue;
    const { first, second } = choices[otherSide(overruled)];
    const winner = [...choices[overruled].first, ...choices[overruled].second, ...second].findLast(hasResult);
    if (first.length > 0 || second.length === 0 || winner === undefined) continue;

    const lost = choices[overruled].first.flatMap(({ lines }) => lines[overruled] ?? []);
    // These lines survived their deletion because they were edited. Move them into the quote.
    for (const place of choices[overruled].first) if (place !== winner && !second.includes(place)) place.result = [];
    const edit = lastChanged(lost)?.edit ?? null;
    const quote = quoteVersion(
      lost.map(({ text }) => text),
      sign(edit ?? { editor: '?', sequence: 0, atMs: winner.result[0]?.edit?.atMs ?? 0 }),
      conflict.property ?? second.length,
    );
    const id = derivedId('reopened', conflict.heading.id);
    const host = conflict.property === null ? winner : placeAbove(conflict.heading, alignment);
    host?.appended.push(...quote.map((text, i) => ({ id: id + i, text, edit, stamp: alignment.stamp })));
    for (const place of [winner, ...second]) place.finding = 'two-versions';
  }
}

function resolvedConflicts({ oldOrder }: AlignedLines): ResolvedConflict[] {
  const isResolved = (place: LinePlace): boolean =>
    isConflictHeading(place.base ?? '') && !sides.some((side) => isConflictHeading(textOn(place, side)));
  if (!oldOrder.some(isResolved)) return [];
  const base = Text.of(oldOrder.map((place) => place.base ?? ''));
  return oldOrder.flatMap((heading, i) => {
    if (!isResolved(heading)) return [];
    const line = base.line(i + 1);
    const versions = conflictAt(base, line) ?? propertyConflictAt(base, line);
    if (versions === null) return [];
    const property = quotedProperty(line.text);
    return {
      heading,
      property,
      first: base.slice(versions.from, versions.firstTo).toJSON(),
      second: versions.second,
      from: base.lineAt(versions.from).number - 1,
      to: base.lineAt(property === null ? versions.to : versions.firstTo).number,
    };
  });
}

/** Returns the lines that a side has where the conflict was, up to any further quoted version. */
function regionOn(side: Side, { from, to }: ResolvedConflict, { oldOrder, orders }: AlignedLines): LinePlace[] {
  const isPresent = ({ lines }: LinePlace): boolean => lines[side] !== null;
  const above = oldOrder.slice(0, from).findLast(isPresent);
  const below = oldOrder.slice(to).find(isPresent);
  const rest = orders[side].slice(above === undefined ? 0 : orders[side].indexOf(above) + 1);
  const end = rest.findIndex((place) => place === below || isConflictHeading(textOn(place, side)));
  return end === -1 ? rest : rest.slice(0, end);
}

/** Returns the lines of each version on a side. A version that the side has discarded has none. */
function chosenVersions(
  region: readonly LinePlace[],
  side: Side,
  conflict: ResolvedConflict,
): Record<'first' | 'second', readonly LinePlace[]> {
  const first = bestMatch(region, side, conflict.first);
  const second = bestMatch(region, side, conflict.second);
  const overlap = first.places.some((place) => second.places.includes(place));
  if (first.score === identical && second.score === identical && !overlap)
    return { first: first.places, second: second.places };
  // If one version contains the other, both match.
  const lead = first.score - second.score || conflict.first.join().length - conflict.second.join().length;
  return lead > 0 ? { first: first.places, second: [] } : { first: [], second: second.places };
}

function bestMatch(region: readonly LinePlace[], side: Side, version: readonly string[]): VersionMatch {
  const wanted = version.join('\n');
  let best: VersionMatch = { places: [], score: minScore };
  for (let at = 0; wanted !== '' && at + version.length <= region.length; at += 1) {
    const places = region.slice(at, at + version.length);
    const text = places.map((place) => textOn(place, side)).join('\n');
    const { start, end } = commonTextEnds(wanted, text);
    const score = text === wanted ? identical : (start + end) / wanted.length;
    if (score > best.score) best = { places, score };
  }
  return best;
}

function placeAbove(place: LinePlace, { oldOrder }: AlignedLines): LinePlace | undefined {
  return oldOrder.slice(0, oldOrder.indexOf(place)).findLast(hasResult);
}

function hasResult({ result }: LinePlace): boolean {
  return result.length > 0;
}
