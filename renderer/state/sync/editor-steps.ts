import { ChangeSet } from '@codemirror/state';
import type { Edit } from '../../../src/notes/text/rebase.ts';
import type { QueuedUpdate } from './incoming-events.ts';

/** The updates that become one transaction of the editor. */
export interface EditorStep {
  readonly edits: readonly Edit[];
  /** Absent in a step of several updates. */
  readonly clientId?: string;
  readonly by: string | undefined;
}

/** A few people do not type more while a window draws once. */
const longestRow = 3;

/**
 * The editor parses the changed block after each transaction, so a longer row of updates becomes one step. Otherwise a crowd, or a script
 * that writes faster than the window parses, would freeze it.
 */
export function editorSteps(
  updates: readonly QueuedUpdate[],
  standsAlone: (clientId: string) => boolean,
): EditorStep[] {
  const steps: EditorStep[] = [];
  let row: EditorStep[] = [];
  for (const { clientId, changes, continues, by } of updates) {
    const step = { edits: [{ changes: ChangeSet.fromJSON(changes), continues }], clientId, by };
    if (standsAlone(clientId)) {
      steps.push(...joinedIfLong(row), step);
      row = [];
    } else row.push(step);
  }
  return [...steps, ...joinedIfLong(row)];
}

function joinedIfLong(row: readonly EditorStep[]): readonly EditorStep[] {
  if (row.length <= longestRow) return row;
  const [by, ...otherAuthors] = new Set(row.map((step) => step.by));
  return [{ edits: row.flatMap(({ edits }) => edits), by: otherAuthors.length === 0 ? by : undefined }];
}
