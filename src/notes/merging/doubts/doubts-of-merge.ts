/** Turns the places that a merge has doubted into doubts that stay with the note, with the text and the author of each side. */
import { derivedId, type EditName } from '../../stamps/lines.ts';
import { linesOf, type DraftDoubt, type StampedNote } from '../../stamps/stamped-note.ts';
import { withoutCriticMarks } from '../../text/critic-marks.ts';
import { doubtLimits, withinLimit } from '../../text/doubts.ts';
import { textOf } from '../passages/merge-passage.ts';
import type { Passage } from '../passages/passages.ts';
import type { AlignedLines, LinePlace } from '../places/places.ts';
import { Effort } from '../words/effort.ts';
import { forBoth, type Side } from '../words/sides.ts';
import { doubtedSentences } from './doubted-sentences.ts';
import { doubtedPlaces } from './doubted-places.ts';
import { RealDoubts } from './real-doubts.ts';

/** `merged`: the result of the alignment. */
export function doubtsOfMerge(
  alignment: AlignedLines,
  passages: readonly Passage[],
  merged: StampedNote,
): DraftDoubt[] {
  const effort = new Effort();
  const doubted = doubtedPlaces(alignment, passages, effort);
  if (doubted.length === 0) return [];
  const judge = new RealDoubts(alignment, effort);
  const real = doubted.filter((each) => judge.isReal(each)).slice(0, doubtLimits.doubts);
  const numbers = new Map(linesOf(merged).map(({ id }, i) => [id, i + 1]));
  return real.flatMap(({ place, texts }) => {
    const number = numbers.get(place.result[0]?.id ?? -1);
    if (number === undefined) return [];
    const { start, text, versions } = doubtedSentences(textOf(place.result), texts);
    if (text === '') return [];
    const sides = forBoth((side) => {
      const [edit, version] = [nearestEdit(place, side, alignment), versions[side]];
      return { editor: edit?.editor ?? null, atMs: edit?.atMs ?? 0, text: version && withoutCriticMarks(version) };
    });
    const id = derivedId(place.id, ...sides.map((side) => side.text ?? '').sort());
    const from = merged.text.line(number).from + start;
    return withinLimit({ id, from, text, sides, isCut: false, stamp: alignment.stamp });
  });
}

/** Returns the change of a side at a place, or else its nearest change. Null: the side has only deleted lines in the log. */
function nearestEdit(place: LinePlace, side: Side, { places, histories }: AlignedLines): EditName | null {
  const editAt = (each: LinePlace | undefined): EditName | null => {
    if (each === undefined) return null;
    const line = each.lines[side];
    if (line === null) return histories.textsOf(each.id, side).at(-1)?.replacedBy ?? null;
    return each.isChanged[side] || each.base === null ? line.edit : null;
  };
  const at = places.indexOf(place);
  for (let distance = 0; distance < places.length; distance += 1) {
    const edit = editAt(places[at - distance]) ?? editAt(places[at + distance]);
    if (edit !== null) return edit;
  }
  return null;
}
