import type { ChangeSet, Text } from '@codemirror/state';
import { mayHaveCriticMarks } from '../../notes/text/critic-marks.ts';
import type { TextRange } from '../../notes/text/text-range.ts';

/** A recent edit that can strand a comment if it crosses another client's edit at the same place. */
export interface Crossing extends TextRange {
  readonly type: 'line-deleted' | 'comment-added';
  readonly clientId: string;
}

const maxCrossings = 64;

/** Maps the known crossings through a change of `before`, and adds those of the change. */
export function crossingsAfter(
  known: readonly Crossing[],
  changes: ChangeSet,
  before: Text,
  clientId: string,
): Crossing[] {
  const all = known.map((each) => ({ ...each, from: changes.mapPos(each.from, -1), to: changes.mapPos(each.to, -1) }));
  changes.iterChanges((fromA, toA, from, to, inserted) => {
    if (fromA < toA && before.lineAt(fromA).to < toA) all.push({ type: 'line-deleted', clientId, from, to });
    if (mayHaveCriticMarks(inserted.toString())) all.push({ type: 'comment-added', clientId, from, to });
  });
  return all.slice(-maxCrossings);
}

/** Whether another client added a comment in this range or, if the range is empty, deleted a line break there. */
export function isCrossed(known: readonly Crossing[], { from, to }: TextRange, clientId: string): boolean {
  const type = from === to ? 'line-deleted' : 'comment-added';
  return known.some((each) => each.type === type && each.clientId !== clientId && each.from <= to && each.to >= from);
}
