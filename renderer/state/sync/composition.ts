import { ChangeSet, type EditorState } from '@codemirror/state';
import { confirmOwn, receive } from '../../editor/synchronization.ts';
import type { QueuedEvent } from './event-queue.ts';

/** Returns true if someone else changed the line in which an input method is composing. */
export function disturbsComposition(before: EditorState, event: QueuedEvent, ownClientId: string): boolean {
  if (event.type !== 'updates') return false;
  let state = before;
  for (const { clientId, changes: json, continues } of event.updates) {
    const changes = ChangeSet.fromJSON(json);
    const isOwn = clientId === ownClientId;
    const transaction = isOwn ? confirmOwn(state) : receive(state, { changes, continues });
    const line = state.doc.lineAt(state.selection.main.head);
    if (!isOwn && transaction.changes.touchesRange(line.from, line.to) !== false) return true;
    ({ state } = transaction);
  }
  return false;
}
