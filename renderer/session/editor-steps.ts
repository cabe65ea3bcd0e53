import { ChangeSet } from '@codemirror/state';
import type { Edit } from '../../src/notes/text/rebase.ts';
import type { QueuedUpdate } from './incoming-events.ts';

/** A group of updates that is applied as one editor transaction. */
export interface EditorStep {
  readonly edits: readonly Edit[];
  /** Absent if the step combines several updates. */
  readonly clientId?: string;
  readonly by: string | undefined;
}

/** A few people typing produce no more than this many updates per render. */
const longestRow = 3;

/**
 * Combines long runs of updates into one step. The editor reparses the changed block after every transaction, so a
 * large group or a fast script would otherwise freeze the window.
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
