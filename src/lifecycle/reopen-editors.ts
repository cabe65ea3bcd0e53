import type { NoteId } from '../notes/types.ts';
import type { MemberEvents } from '../rpc/member-events.ts';
import type { Lifecycle } from './lifecycle.ts';

/** Makes every editor reopen its note as soon as a stopped cluster has a successor: after a recovery, a repair or a rejoin. */
export function reopenEditorsWithCluster(lifecycle: Lifecycle, events: MemberEvents): void {
  const stale = new Set<NoteId>();
  lifecycle.current.stopped.listen(({ parts }) => {
    for (const note of parts.documents.openNotes()) stale.add(note);
    // Until then, editors still open their notes in the stopped cluster.
    parts.documents.opened.listen((note) => stale.add(note));
  });
  events.statusChanged.listen(() => {
    if (stale.size === 0 || lifecycle.readyCluster?.parts.events.isOver !== false) return;
    // An empty epoch matches no open document, which forces editors to reopen it.
    for (const note of stale)
      events.documentChanged.emit({ type: 'pending', note, epoch: '', version: 0, pending: [] });
    stale.clear();
  });
}
