/** Finds a note's unresolved conflicts, in both its body and its properties. */
import type { Line, Text } from '@codemirror/state';
import { isConflictHeading, conflictAt, type TextConflict } from '../text/second-version.ts';
import { propertyConflictAt } from './property-versions.ts';

/**
 * The maximum number of conflicts reported, because the editor reads them on every keystroke. More appear as the first
 * ones are resolved.
 */
const maxVersions = 200;

export function openConflictsIn(text: Text): TextConflict[] {
  return headingsIn(text)
    .slice(0, maxVersions)
    .flatMap((number) => openVersionsAt(text, text.line(number)) ?? []);
}

function openVersionsAt(text: Text, heading: Line): TextConflict | null {
  return conflictAt(text, heading) ?? propertyConflictAt(text, heading);
}

/** Cached per node of the `Text` tree, so only the changed branch is rescanned after an edit. */
const knownHeadings = new WeakMap<Text, readonly number[]>();

/** Returns the line numbers of the conflict headings. */
function headingsIn(text: Text): readonly number[] {
  const known = knownHeadings.get(text);
  if (known !== undefined) return known;
  const numbers =
    text.children === null ? text.toJSON().flatMap((line, i) => (isConflictHeading(line) ? i + 1 : [])) : [];
  let linesAbove = 0;
  for (const child of text.children ?? []) {
    for (const number of headingsIn(child)) numbers.push(linesAbove + number);
    linesAbove += child.lines;
  }
  knownHeadings.set(text, numbers);
  return numbers;
}
