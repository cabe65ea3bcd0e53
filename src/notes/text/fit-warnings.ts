/**
 * Limits the number of a note's merge warnings without leaving any flagged text unmarked. The state machine depends on
 * this file from feature level 9 on, so changing its results requires a new level.
 */
import type { Text } from '@codemirror/state';
import { Hasher } from '../encoding/hash128.ts';
import {
  authorsKeyOf,
  truncateWarning,
  warningHashes,
  warningLimits,
  type MergeWarning,
  type MergeWarningSide,
} from './merge-warnings.ts';

type Shown<Each> = Each & { readonly from: number };

/**
 * Beyond the limit, drops hidden warnings, and then joins neighbours: first those about the same people on adjacent
 * lines, then those further apart. Only the hard limit joins the warnings of different people.
 */
export function fitWarnings<Each extends MergeWarning>(warnings: readonly Each[], text: Text): readonly Each[] {
  const excess = warnings.length - warningLimits.warnings;
  if (excess <= 0) return warnings;
  const hidden = warnings.filter(({ from }) => from === null);
  if (hidden.length >= excess) {
    const dropped = new Set(hidden.slice(0, excess));
    return warnings.filter((warning) => !dropped.has(warning));
  }
  const haveSameAuthors = (a: MergeWarning, b: MergeWarning): boolean => authorsKeyOf(a) === authorsKeyOf(b);
  const areAdjacent = (a: Shown<Each>, b: Shown<Each>): boolean =>
    haveSameAuthors(a, b) && text.lineAt(b.from).number <= text.lineAt(endOf(a)).number + 2;
  let shown = warnings.filter((each): each is Shown<Each> => each.from !== null).sort((a, b) => a.from - b.from);
  shown = joinNeighbours(shown, text, warningLimits.warnings, areAdjacent);
  shown = joinNeighbours(shown, text, warningLimits.warnings, haveSameAuthors);
  // Without overlaps, any two neighbours that remain span more than `textLength`, which bounds their number.
  if (shown.length > warningLimits.joined)
    shown = joinNeighbours(withoutOverlaps(shown), text, warningLimits.joined, () => true);
  // Only a draft that is too long to be committed can still have more.
  return shown.slice(0, warningLimits.joined);
}

/** Joins from the top of the note, until at most `wanted` warnings remain or no more fit together. */
function joinNeighbours<Each extends Shown<MergeWarning>>(
  sorted: readonly Each[],
  text: Text,
  wanted: number,
  mayJoin: (a: Each, b: Each) => boolean,
): Each[] {
  const result: Each[] = [];
  let excess = sorted.length - wanted;
  for (const warning of sorted) {
    const last = result.at(-1);
    const fits = last !== undefined && endOf(warning) - last.from <= warningLimits.textLength;
    if (excess > 0 && fits && mayJoin(last, warning)) {
      result[result.length - 1] = joined(last, warning, text);
      excess -= 1;
    } else result.push(warning);
  }
  return result;
}

function joined<Each extends Shown<MergeWarning>>(first: Each, second: Each, text: Text): Each {
  const others = first.sides[0].editor === second.sides[0].editor ? second.sides : second.sides.toReversed();
  const sideOf = (side: MergeWarningSide, other: MergeWarningSide | undefined): MergeWarningSide =>
    other?.editor !== side.editor || other.text === null
      ? side
      : { ...side, text: side.text === null ? other.text : `${side.text}\n${other.text}` };
  return truncateWarning({
    ...first,
    // This leaves the reason at 0, the general one.
    id: (new Hasher().number(first.id).number(second.id).finish()[0] >>> 0) % warningHashes,
    text: text.sliceString(first.from, Math.max(endOf(first), endOf(second))),
    sides: [sideOf(first.sides[0], others[0]), sideOf(first.sides[1], others[1])],
    isCut: true,
  });
}

/** Leaves out of each warning what an earlier one already covers. */
function withoutOverlaps<Each extends Shown<MergeWarning>>(sorted: readonly Each[]): Each[] {
  let covered = 0;
  return sorted.flatMap((warning) => {
    const from = covered;
    covered = Math.max(covered, endOf(warning));
    if (warning.from >= from) return warning;
    return endOf(warning) <= from
      ? []
      : { ...warning, from, text: warning.text.slice(from - warning.from), isCut: true };
  });
}

const endOf = ({ from, text }: Shown<MergeWarning>): number => from + text.length;
