/**
 * Keeps merged front matter valid: it must be at the very top of the note, each key must have one value, and valid YAML
 * must remain valid.
 */
import {
  isTagProperty,
  propertiesByLine,
  propertiesInYaml,
  hasDuplicateKey,
} from '../../markdown/grammar/properties.ts';
import { derivedId, type StampedLine } from '../../notes/stamps/lines.ts';
import { isConflictHeading, quoteMark, quoteVersion } from '../../text/second-version.ts';
import { textOfLines } from '../passages/merge-passage.ts';
import { firstAddedId, lastChanged, leadingSide, type ConflictSigner } from '../passages/settle-passage.ts';
import { flagStructure, newLine, resultLines, type AlignedLines, type LinePlace } from '../places/places.ts';
import { mapSides, otherSide, sides, type Side } from '../words/sides.ts';
import { frontMatterLineCount, type ContestedProperty, type PairedProperties } from './property-pairs.ts';
import { hasTags, isPlainTagList, mergedTags, tagListLines } from './tag-lists.ts';

/**
 * Keeps new front matter above the other side's new first line. If both sides added front matter, combines the two
 * blocks.
 */
export function putPropertiesFirst(alignment: AlignedLines, { blocks }: PairedProperties): void {
  const [first, second] = sides
    .map((side) => ({ side, block: blocks[side] }))
    .filter(({ side, block }) => block.length > 0 && block.every((place) => newLine(place, side) !== null))
    .map(({ block }) => block);
  if (first === undefined) return;
  const joined = second === undefined ? first : [...first.slice(0, -1), ...second.slice(1)];
  const moved = new Set([...first, ...(second ?? [])]);
  for (const place of joined) {
    // Clearing the owner takes the line out of its gap, so that it isn't rearranged later.
    place.owner = null;
    if (second !== undefined) place.result = place.result.map((line) => ({ ...line, stamp: alignment.stamp }));
  }
  alignment.places = [...joined, ...alignment.places.filter((place) => !moved.has(place))];
}

/** Checks what the line rules did to each property, and repairs it as a whole. */
export function keepPropertiesValid(alignment: AlignedLines, properties: PairedProperties, sign: ConflictSigner): void {
  const { blocks, contested } = properties;
  const ends = blocks.map((block) => block.at(-1));
  const closing = alignment.places.filter((place) => ends.includes(place) && place.result.length > 0).at(-1);
  if (closing !== undefined) for (const property of contested) settleProperty(alignment, property, closing, sign);
  warnAboutLinesOutside(alignment, properties);
}

/**
 * If one side deletes a property (or all of them) that the other side changed, keeps the property's name and the
 * surrounding dashes too.
 */
export function keepChangedProperties(alignment: AlignedLines, properties: PairedProperties): void {
  for (const side of sides) keepChangedOn(alignment, properties, side);
}

function keepChangedOn({ stamp }: AlignedLines, { blocks, single }: PairedProperties, side: Side): void {
  const isDeleted = (place: LinePlace): boolean => place.lines[otherSide(side)] === null;
  const keep = (places: readonly LinePlace[]): void => {
    for (const place of places) {
      const line = place.lines[side];
      if (line !== null) place.result = [{ ...line, stamp }];
    }
  };
  const block = blocks[side];
  const staysChanged = (place: LinePlace): boolean =>
    place.result.length > 0 && (place.isChanged[side] || isDeleted(place));
  const dashes =
    blocks[otherSide(side)].length === 0 && block.every(isDeleted) ? [...block.slice(0, 1), ...block.slice(-1)] : [];
  for (const { places } of single[side]) {
    const [head] = places;
    if (head === undefined || !isDeleted(head) || !places.some(staysChanged)) continue;
    const deleted = [...places, ...dashes].filter(({ result }) => result.length === 0);
    if (deleted.length > 0) flagStructure(head, 'deleted');
    keep(deleted);
  }
}

function settleProperty(
  alignment: AlignedLines,
  property: ContestedProperty,
  closing: LinePlace,
  sign: ConflictSigner,
): void {
  const { versions, base } = property;
  const { stamp } = alignment;
  const places = alignment.places.filter((place) => property.places.has(place));
  const texts = mapSides((side) => textOfLines(versions[side].lines));
  const merged = textOfLines(resultLines(places).map(({ line }) => line));
  const isWhole = isOneProperty(merged, property) && standTogether(places, alignment);
  const newest = mapSides((side) => lastChanged(versions[side].lines));
  const first = leadingSide(newest);
  const kept = versions[first];
  const other = newest[otherSide(first)];
  const host = places[0];
  if (other === undefined || host === undefined) return;

  if (versions.every(isTagProperty) && texts.every(isPlainTagList)) {
    const tags = mergedTags(base, texts);
    for (const place of places) place.finding = null;
    if (isWhole && hasTags(merged, tags)) return;
    const lines = tagListLines(kept.name, tags, texts).map((text, i): StampedLine => {
      const known = i === 0 ? kept.lines[0] : versions.flatMap((each) => each.lines).find((each) => each.text === text);
      return { id: known?.id ?? derivedId(host.id, text), text, stamp, edit: known?.edit ?? other.edit };
    });
    return replaceResult(places, lines);
  }
  if (isWhole) return;
  replaceResult(
    places,
    kept.lines.map((line) => ({ ...line, stamp })),
  );
  if (texts[0] === texts[1]) return;
  host.finding = 'two-versions';
  const second = texts[otherSide(first)].split('\n');
  if (isQuoted(second, alignment)) return;
  const quote = other.edit === null ? second : quoteVersion(second, sign(other.edit), kept.name);
  // Using the same IDs as any other quote allows an early merge to be undone.
  closing.appended.push(
    ...quote.map((text, i) => ({ id: firstAddedId(other) + 1 + i, text, stamp, edit: other.edit })),
  );
}

/** Whether the merged text is still a single valid property. Errors that one side already had are ignored. */
function isOneProperty(text: string, { versions }: ContestedProperty): boolean {
  const wasValid = versions.every(({ lines }) => propertiesInYaml(textOfLines(lines)) !== null);
  const [only, ...more] = (wasValid ? propertiesInYaml(text) : propertiesByLine(text)) ?? [];
  if (only === undefined || more.length > 0 || text.split('\n').some(isConflictHeading)) return false;
  if (hasDuplicateKey(text) && !versions.some(({ lines }) => hasDuplicateKey(textOfLines(lines)))) return false;
  // After `by: Ana`, YAML would parse a list item or block line as a continuation of that scalar.
  const losesList = !only.isList && versions.some(({ isList }) => isList);
  const losesBlock = !beginsBlock(text) && versions.some(({ lines }) => beginsBlock(textOfLines(lines)));
  return !losesList && !losesBlock;
}

/** Detects block scalars, such as `summary: |` and `summary: >-`. */
const beginsBlock = (property: string): boolean => /^.*?:[ \t]+[|>]/.test(property);

function standTogether(places: readonly LinePlace[], alignment: AlignedLines): boolean {
  const own = places.filter(({ result }) => result.length > 0);
  const all = alignment.places.filter(({ result }) => result.length > 0);
  const start = all.findIndex((place) => place === own[0]);
  return own.every((place, i) => all[start + i] === place);
}

function isQuoted(lines: readonly string[], { places }: AlignedLines): boolean {
  const note = textOfLines(resultLines(places).map(({ line }) => line));
  return note.includes(`)\n${lines.map((line) => `${quoteMark}${line}\n`).join('')}`);
}

/** Replaces the combined result of several places, storing all the lines in the first. */
function replaceResult(places: readonly LinePlace[], lines: readonly StampedLine[]): void {
  for (const [i, place] of places.entries()) {
    place.result = i === 0 ? lines : [];
    place.appended.length = 0;
    place.finding = null;
  }
}

/** Warns about a changed line that is no longer a property. */
function warnAboutLinesOutside({ places }: AlignedLines, { blocks }: PairedProperties): void {
  const changed = sides.flatMap((side) =>
    blocks[side].filter((place) => place.isChanged[side] && place.result.length > 0),
  );
  if (changed.length === 0) return;
  const lines = resultLines(places);
  const count = frontMatterLineCount(textOfLines(lines.map(({ line }) => line)));
  const inside = new Set(lines.slice(0, count).map(({ place }) => place));
  const outside = changed.find((place) => !inside.has(place) && places.includes(place));
  if (outside !== undefined) flagStructure(outside, 'property');
}
