/**
 * Warns about merged code and labels. They must be exact, so two changes that merge cleanly as text may not work
 * together.
 */
import { criticMarksOf } from '../../markdown/note-comments.ts';
import { ParsedNote } from '../../markdown/parsed-note.ts';
import { criticMarksIn } from '../../notes/text/critic-marks.ts';
import { flagStructure, isPlaceInCode, isTouchedBy, resultLines, textOn } from '../places/places.ts';
import type { AlignedLines, LinePlace, Parents } from '../places/places.ts';
import { definedLabel } from '../words/line-syntax.ts';
import { sides, type PerSide } from '../words/sides.ts';

/** Warns when the two sides changed the same or adjacent lines of code differently. Reports once per block. */
export function flagAdjacentCodeEdits(places: readonly LinePlace[], parents: PerSide<Parents>): void {
  const lines = places.filter((place) => place.lines.some((line) => line !== null));
  const isSameChange = (place: LinePlace): boolean => place.lines[0]?.text === place.lines[1]?.text;
  const isChangedCode = (place: LinePlace): boolean => !isSameChange(place) && isPlaceInCode(place, parents);
  const flaggedBlocks = new Set<LinePlace | undefined>();
  let isDue = false;
  for (const [i, place] of lines.entries()) {
    if (!isDue && isSameChange(place)) continue;
    const near = lines.slice(i, i + 2).filter(isChangedCode);
    const block = parents[0].get(place) ?? parents[1].get(place);
    const areNeighbours = near.includes(place) && sides.every((side) => near.some((each) => isTouchedBy(each, side)));
    if (areNeighbours && !flaggedBlocks.has(block)) {
      flaggedBlocks.add(block);
      isDue = true;
    }
    // A deleted line cannot carry a finding, so the next line gets it.
    if (!isDue || place.result.length === 0) continue;
    flagStructure(place, 'code');
    isDue = false;
  }
}

/** Warns if one side comments on `make clean` while the other fences that line, making the comment part of the command. */
export function flagCommentsInCode({ places, notes }: AlignedLines): void {
  const hasComment = (text: string): boolean => text.includes('{>>');
  if (!places.some((place) => sides.some((side) => place.isChanged[side] && hasComment(textOn(place, side))))) return;
  const commentsIn = (text: string): Set<string> =>
    new Set(criticMarksOf(ParsedNote.of(text)).map(({ source }) => source));
  const lines = resultLines(places);
  const shown = commentsIn(lines.map(({ line }) => line.text).join('\n'));
  const hidden = lines.flatMap(({ line, place }) =>
    criticMarksIn(line.text).flatMap(({ type, source }) =>
      type === 'comment' && !shown.has(source) ? { source, place } : [],
    ),
  );
  if (hidden.length === 0) return;
  // If a side already has the comment in code, its author either put it there or has seen it.
  const hiddenBefore = notes.flatMap((note) => {
    const text = note.text.toString();
    const comments = commentsIn(text);
    return criticMarksIn(text).flatMap(({ source }) => (comments.has(source) ? [] : source));
  });
  const known = new Set(hiddenBefore);
  for (const { source, place } of hidden) if (!known.has(source)) flagStructure(place, 'comment');
}

/** Warns about a footnote or link label that the result defines more often than either side does. */
export function flagDuplicateDefinitions({ places, notes }: AlignedLines): void {
  const definitions = Map.groupBy(resultLines(places), ({ line }) => definedLabel(line.text));
  const repeated = [...definitions].filter(([label, lines]) => label !== undefined && lines.length > 1);
  if (repeated.length === 0) return;
  const before = notes.map(({ text }) => Map.groupBy(text.iterLines(), definedLabel));
  for (const [label, lines] of repeated) {
    const last = lines.at(-1);
    if (last && before.every((each) => (each.get(label)?.length ?? 0) < lines.length))
      flagStructure(last.place, 'label');
  }
}
