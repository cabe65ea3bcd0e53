/** The merge that a laptop makes as a step of its own. The state machine does not use it, so it can improve in any release. */
import { isLogWriter, newestStamp, type Clock, type Stamp } from '../stamps/clock.ts';
import { derivedId, type LineId, type StampedLine } from '../stamps/lines.ts';
import { mergeVersions } from '../stamps/merge.ts';
import type { StampedNote } from '../stamps/stamped-note.ts';
import { alignColumns } from './lines/columns.ts';
import { findingsOfKind, type MergeFinding } from '../stamps/findings.ts';
import { pairMoves } from './lines/moves.ts';
import { arrangeGaps, doubtStrays, followMoves, parentsOnSides } from './lines/new-lines.ts';
import { changedPassages } from './passages/passages.ts';
import { align, type LinePlace } from './places/places.ts';
import { settlePassage, type Signer } from './passages/settle-passage.ts';
import { Effort } from './words/effort.ts';

export interface FineMerge {
  readonly note: StampedNote;
  readonly findings: readonly MergeFinding[];
}

/** The finer merge takes about three times as long as that of the state machine, and blocks the member meanwhile. */
const mostLines = 50_000;

/** Like `mergeVersions`, but merges by word and by cell, and follows moved, split and joined lines. */
export function mergeFinely(theirs: StampedNote, own: StampedNote, nextStamp: () => Stamp, sign: Signer): FineMerge {
  if (Math.max(theirs.text.lines, own.text.lines) > mostLines)
    return { note: mergeVersions(theirs, own, nextStamp), findings: [] };
  let places: readonly LinePlace[] = [];
  const note = mergeVersions(theirs, own, nextStamp, (a, b, stamp) => {
    const alignment = align(comesFirst(a.clock, b.clock) ? [a, b] : [b, a], stamp);
    const effort = new Effort();
    const moved = pairMoves(alignment, effort);
    const parents = parentsOnSides(alignment);
    alignColumns(alignment);
    for (const passage of changedPassages(alignment, effort)) settlePassage(passage, stamp, sign, effort);
    arrangeGaps(alignment);
    followMoves(alignment, moved, parents);
    doubtStrays(alignment, parents);
    ({ places } = alignment);
    return withUniqueIds(
      places.flatMap(({ result }) => result),
      stamp,
    );
  });
  return { note, findings: [...findingsIn(places, 'two-versions'), ...findingsIn(places, 'doubt')] };
}

/**
 * The first side breaks ties and gives the order of the common lines, so the choice must not depend on who merges. The side with more
 * of the log comes first: if committed lines changed places, a keystroke on its way to the log would miss its line.
 */
function comesFirst(a: Clock, b: Clock): boolean {
  const logSteps = (clock: Clock): number =>
    [...clock].reduce((sum, [writer, step]) => (isLogWriter(writer) ? sum + step : sum), 0);
  const lead = logSteps(a) - logSteps(b);
  return lead === 0 ? newestStamp(a).writer < newestStamp(b).writer : lead > 0;
}

/** Like `fromLines`, but the new IDs do not depend on who merges. Another merge may have quoted the same line with the same IDs. */
function withUniqueIds(lines: readonly StampedLine[], stamp: Stamp): StampedLine[] {
  if (lines.length === 0) return [{ id: derivedId('empty'), text: '', stamp, edit: null }];
  const used = new Set<LineId>();
  return lines.map((line) => {
    let { id } = line;
    while (used.has(id)) id = derivedId(id);
    used.add(id);
    return id === line.id ? line : { ...line, id, stamp };
  });
}

function findingsIn(places: readonly LinePlace[], kind: MergeFinding['kind']): MergeFinding[] {
  return places
    .filter(({ finding }) => finding === kind)
    .slice(0, findingsOfKind)
    .flatMap(({ result: [first], lines }) =>
      first === undefined ? [] : { kind, line: first.id, editors: lines.flatMap((line) => line?.edit?.editor ?? []) },
    );
}
