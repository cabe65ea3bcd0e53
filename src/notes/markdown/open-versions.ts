/** Finds the places where a note still has a conflict in its lines or properties. */
import type { Line, Text } from '@codemirror/state';
import { isVersionHeading, versionsAt, type TwoVersions } from '../text/second-version.ts';
import { propertyVersionsAt } from './property-versions.ts';

/** The editor reads these after each key. Further ones follow when the first are settled. */
const maxVersions = 200;

export function openVersionsIn(text: Text): TwoVersions[] {
  return headingsIn(text)
    .slice(0, maxVersions)
    .flatMap((number) => openVersionsAt(text, text.line(number)) ?? []);
}

function openVersionsAt(text: Text, heading: Line): TwoVersions | null {
  return versionsAt(text, heading) ?? propertyVersionsAt(text, heading);
}

/** A text is a tree of whole lines. After an edit, only the changed branch is read again. */
const knownHeadings = new WeakMap<Text, readonly number[]>();

/** Returns the numbers of the lines. */
function headingsIn(text: Text): readonly number[] {
  const known = knownHeadings.get(text);
  if (known !== undefined) return known;
  const numbers =
    text.children === null ? text.toJSON().flatMap((line, i) => (isVersionHeading(line) ? i + 1 : [])) : [];
  let linesAbove = 0;
  for (const child of text.children ?? []) {
    for (const number of headingsIn(child)) numbers.push(linesAbove + number);
    linesAbove += child.lines;
  }
  knownHeadings.set(text, numbers);
  return numbers;
}
