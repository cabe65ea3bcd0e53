import { ChangeSet } from '@codemirror/state';
import type { Edit } from '../../../src/notes/text/rebase.ts';
import type { QueuedUpdate } from './event-queue.ts';

/** One transaction of the editor. */
export interface EditorStep {
  readonly edit: Edit;
  /** The number of the member's updates in it. */
  readonly versions: number;
  /** Absent in a step of several updates. */
  readonly clientId?: string;
  readonly by: string | undefined;
}

/** People never type this many edits while a window draws once. */
const longestRow = 20;

/**
 * The editor parses the changed block after each transaction, so a long row of updates becomes one step if `mayJoin`. Otherwise a script
 * that writes faster than the window parses would freeze it.
 */
export function editorSteps(updates: readonly QueuedUpdate[], mayJoin: boolean): EditorStep[] {
  const steps = updates.map(({ clientId, changes, continues, by }) => ({
    edit: { changes: ChangeSet.fromJSON(changes), continues },
    versions: 1,
    clientId,
    by,
  }));
  if (!mayJoin || steps.length <= longestRow) return steps;
  const changes = steps.map(({ edit }) => edit.changes).reduce((earlier, next) => earlier.compose(next));
  const [by, ...otherAuthors] = new Set(steps.map((step) => step.by));
  return [
    { edit: { changes, continues: false }, versions: steps.length, by: otherAuthors.length === 0 ? by : undefined },
  ];
}
