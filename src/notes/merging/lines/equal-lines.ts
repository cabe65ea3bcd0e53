/**
 * Two people who each add `- milk` to one list mostly mean the same milk, but the merge cannot know. So equal new lines become one
 * with a notice. Typed entries with a number, such as `| bus ticket | 3 |`, are often two expenses: both stay, also with a notice.
 */
import type { Stamp } from '../../stamps/clock.ts';
import { sameEdit } from '../../stamps/lines.ts';
import { isPasted } from '../places/origins.ts';
import { resultText, type LinePlace } from '../places/places.ts';
import { isHeading, saysSomething, splitMarker } from '../words/line-syntax.ts';
import { otherSide, type Side } from '../words/sides.ts';

/** Drops the line that `side` has in `twin`, because `kept` says the same. */
export function keepOnce(kept: LinePlace, twin: LinePlace, side: Side, stamp: Stamp, addsNotice = true): void {
  const [keptLine, dropped, remaining] = [kept.lines[otherSide(side)], twin.lines[side], twin.lines[otherSide(side)]];
  const isOneEdit = keptLine !== null && dropped !== null && sameEdit(keptLine.edit, dropped.edit);
  if (addsNotice && !isOneEdit && saysSomething(resultText(kept))) kept.finding ??= 'doubt';
  // Another merge may keep the twin instead. The new stamp protects the kept line from that deletion.
  kept.result = kept.result.map((line) => ({ ...line, stamp }));
  kept.lines[side] ??= dropped;
  twin.result = remaining === null ? [] : [{ ...remaining, stamp }];
  twin.finding = null;
}

/** Returns true if two equal new lines must both stay. */
export function mayBeTwoAmounts(a: LinePlace, b: LinePlace): boolean {
  const text = resultText(a);
  const { marker, body } = splitMarker(text);
  const [, , checkbox] = marker;
  const isTask = checkbox !== '';
  const isTyped = [...a.lines, ...b.lines].some((line) => line !== null && !isPasted(line));
  return isTyped && /\d/.test(body) && !isTask && !isHeading(text);
}
