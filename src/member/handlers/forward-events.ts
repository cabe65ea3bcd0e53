import type { Events, EventTopic } from '../../api/contract.ts';
import type { Client } from '../../rpc/server/rpc.ts';
import type { Member } from '../member.ts';

export const logLinesInEvents = 50;

/** Sends a client the events it has subscribed to. Returns a function that unsubscribes it and closes its notes. */
export function forwardEvents(member: Member, client: Client): () => void {
  const { lifecycle } = member;
  const on = (topic: EventTopic): boolean => client.topics.has(topic);
  const stops = [
    member.events.statusChanged.listen(() => on('status') && client.notify('status', member.status())),
    member.nearbyChanged.listen(() => on('nearby') && client.notify('nearby', member.nearby())),
    member.events.noteListChanged.listen((change) => {
      const cluster = lifecycle.readyCluster;
      if (!on('notes') || cluster?.parts.divergence.hasDiverged === true) return;
      if (change.type === 'replaced' || cluster === null) return client.notify('notes', { type: 'replaced' });
      const lines = new Map(change.notes.map((note) => [note, cluster.parts.noteList.line(note)]));
      const notes = [...lines.values()].filter((line) => line !== null);
      const deleted = change.notes.filter((note) => lines.get(note) === null);
      client.notify('notes', { type: 'changed', notes, deleted });
    }),
    member.events.binChanged.listen(() => on('bin') && client.notify('bin', {})),
    member.events.logChanged.listen(
      () => on('log') && client.notify('log', { entries: lifecycle.readyCluster?.log(logLinesInEvents) ?? [] }),
    ),
    member.events.documentChanged.listen((event) => {
      // During a rejoin, an event would make the editor reopen its note too early.
      if (lifecycle.readyCluster?.parts.divergence.hasDiverged !== false) return;
      if (on('document') && client.openNotes.has(event.note)) client.notify('document', event);
    }),
    member.events.imagesChanged.listen((changes) => on('images') && client.notify('images', changes)),
    member.events.filesChanged.listen((changes) => on('files') && client.notify('files', changes)),
    member.events.presenceChanged.listen(
      () => on('presence') && client.notify('presence', presenceFor(member, client)),
    ),
    member.events.shareLinksChanged.listen((list) => on('visits') && client.notify('visits', list)),
    member.events.noticed.listen((notice) => on('notice') && client.notify('notice', notice)),
    member.networkReports.tested.listen((test) => on('peerTest') && client.notify('peerTest', test)),
  ];
  return () => {
    for (const stop of stops) stop();
    member.events.removeNoticeReader(client);
    member.traceWatches.setWatching(client, false);
    for (const note of client.openNotes) lifecycle.cluster?.parts.documents.close(note, client);
    lifecycle.cluster?.parts.presence.show(client, null);
  };
}

export function presenceFor({ lifecycle }: Member, client: Client): Events['presence'] {
  const cluster = lifecycle.readyCluster;
  return {
    people: cluster?.parts.divergence.hasDiverged === false ? cluster.parts.presence.people(client.openNotes) : [],
  };
}
