/** Asks people to read a line of one side whose surroundings the other side has changed. */
import { parentsIn, resultText, textOn, type AlignedLines, type LinePlace, type Parents } from '../places/places.ts';
import { isReplaced } from '../words/likeness.ts';
import { isHeading, isListItem, saysSomething } from '../words/line-syntax.ts';
import { otherSide, type Both, type Side } from '../words/sides.ts';

/**
 * Doubts a changed line that the other side has deleted, and a new line that has got another parent: `- stove` was added under
 * `# Gear`, the other side deleted that section, and now it stands under `# Food`.
 */
export function doubtDisplacedLines({ places }: AlignedLines, parents: Both<Parents>): void {
  const kept = places.filter(({ result }) => result.length > 0);
  const parentsNow = parentsIn(kept, resultText);
  const doubtedParents = new Set<LinePlace | undefined>();
  const doubted = new Set<LinePlace | undefined>();
  for (const [i, place] of kept.entries()) {
    const { owner } = place;
    if (owner === null || !place.lines.includes(null) || !saysSomething(resultText(place))) continue;
    const parent = parentsNow.get(place);
    const wasDeleted = place.base !== null;
    // A deleted line of tags stays deleted, whatever the other side has added to it.
    if (/^(?:\s*#[^\s#]+)+\s*$/.test(place.base ?? '')) continue;
    if (!wasDeleted && isSameParent(parents[owner].get(place), parent, owner)) continue;
    // One finding is enough for neighbouring lines, and for the new lines below one parent.
    const isCovered = wasDeleted ? doubted.has(kept[i - 1]) : doubtedParents.has(parent);
    if (!isCovered) place.finding ??= 'doubt';
    doubted.add(place);
    doubtedParents.add(parent);
  }
}

function isSameParent(before: LinePlace | undefined, now: LinePlace | undefined, side: Side): boolean {
  if (now === undefined) return before === undefined;
  // A first heading above everything changes the meaning of no line.
  if (before === undefined) return isHeading(resultText(now));
  const text = textOn(before, side);
  if (before !== now) return resultText(now) === text;
  // A step that was added to one task does not belong to another task in the same line.
  return !(before.isChanged[otherSide(side)] && isListItem(text) && isReplaced(text, resultText(now)));
}
