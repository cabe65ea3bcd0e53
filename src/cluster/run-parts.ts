/** Connects, starts and stops the parts that `createParts` has created. */
import type { PeerFrame } from '../network/types.ts';
import { quorumOf } from '../raft/configuration.ts';
import { ApiError, divergedError, messageOf, SavingPausedError } from '../rpc/errors.ts';
import { backgroundDelay } from '../system/clock.ts';
import type { ClusterParts } from './cluster-parts.ts';

/** How long shutdown waits for the commit index to be persisted. */
const persistTimeoutMs = 500;

/** Subscribes the parts to each other's events. */
export function connectParts(parts: ClusterParts): void {
  const { events, disk, diskQuorum, documents, noteSync, snapshots, divergence, quarantine, consensus } = parts;
  events.halted.listen((error) => {
    quarantine.stop();
    consensus.stop(error);
  });
  disk.changed.listen(() => {
    if (events.isOver) return;
    diskQuorum.diskChanged();
    if (!disk.hasRoom) noteSync.diskFull(new SavingPausedError(disk.obstacle, { isApplied: true }));
    events.updateStatus();
  });
  snapshots.transfersChanged.listen(() => events.updateStatus());
  // Commands queue behind these transfers, so their progress counts too.
  for (const { advanced } of [snapshots, parts.draftLinks]) advanced.listen(() => parts.commitProgress.advanced());
  parts.draftLinks.standingHeard.listen(({ peer, hasLeader }) => parts.neighboursWithLeader.heard(peer, hasLeader));
  divergence.selfReported.listen(() => quarantine.selfReported());
  divergence.diverged.listen((wrong) => {
    quarantine.begin(wrong);
    events.notice({ type: 'own-notes-differ' });
  });
  quarantine.began.listen(() => {
    noteSync.stop(divergedError());
    consensus.proposals.stop(unknownResultError());
  });
  quarantine.failed.listen((error) => events.halt(new ApiError('storage-failed', messageOf(error))));
  parts.newcomers.changed.listen(() => {
    parts.connected.broadcast(parts.directory.membershipFrame());
    for (const note of documents.waitingNotes()) parts.noteListChanges.changed(note);
    events.updateStatus();
  });
  parts.inviteAges.corrected.listen(() => {
    parts.connected.broadcast(conditionFrame(parts));
    parts.invitations.changed();
    events.updateStatus();
  });
  parts.noteListChanges.reported.listen((change) => parts.mentionWatch.notesChanged(change));
  parts.noteListChanges.binReported.listen(() => void parts.deletionWatch.refresh());
  parts.noteListChanges.reported.listen((change) => {
    if (change.type === 'changed') parts.deletionWatch.notesChanged(change.notes);
  });
  parts.streams.changed.listen(() => parts.sharing.changed());
  parts.streams.changed.listen(() => parts.own.update());
  parts.own.changed.listen(() => {
    parts.versions.forgetOwnPassages();
    parts.mentionWatch.ownLaptopsChanged();
    parts.deletionWatch.ownLaptopsChanged();
  });
  noteSync.restored.listen(() => parts.linkUpdates.start());
  parts.sharing.links.ownEnded.listen(() => parts.linkUpdates.catchUp());
  documents.opened.listen((note) => parts.duplicateRestores.watch(note));
  documents.noteChanged.listen((note) => parts.presence.draftChanged(note));
  parts.noteListChanges.reported.listen((change) => parts.memberEvents.noteListChanged.emit(change));
}

/** Runs after the committed entries are applied. */
export function startParts({
  noteListChanges,
  directory,
  invitations,
  disk,
  attachments,
  mentionWatch,
  mergeBases,
  sharing,
}: ClusterParts): void {
  sharing.remarks.start();
  mentionWatch.start();
  noteListChanges.replaced();
  directory.introduceSelf();
  invitations.changed();
  disk.start();
  attachments.start();
  mergeBases.start();
}

export function conditionFrame({ disk, inviteAges }: Pick<ClusterParts, 'disk' | 'inviteAges'>): PeerFrame {
  return { type: 'condition', disk: disk.status().state, inviteAges: inviteAges.ofOpenInvites() };
}

/** Call this whenever the leader, the voters or a connection changes. */
export function checkLeader({
  self,
  consensus,
  connected,
  noteSync,
}: Pick<ClusterParts, 'self' | 'consensus' | 'connected' | 'noteSync'>): void {
  const { leader, configuration } = consensus.status();
  const reachesMajority = quorumOf(configuration).outcome((voter) => voter === self || connected.has(voter)) === 'won';
  const reachesLeader = leader === self ? reachesMajority : leader !== null && connected.has(leader);
  if (reachesLeader) noteSync.reachChanged('leader');
  else noteSync.reachChanged(reachesMajority ? 'majority' : 'minority');
}

/** Resolves when all files are closed. */
export async function stopParts(parts: ClusterParts): Promise<void> {
  const { consensus, invitations, shutdown, progress, disk, divergence, quarantine, admissions, streams } = parts;
  const { noteSync, presence, attachments, snapshots, noteListChanges, search, logChanges } = parts;
  noteSync.saveDeferred();
  // This lets a restart show the same notes and inbox, even offline. A hung disk must not delay shutdown.
  const persisted = Promise.all([consensus.persistCommitIndex(), parts.mentionWatch.refreshNow()]);
  await Promise.race([persisted, backgroundDelay(parts.clock, persistTimeoutMs)]);
  consensus.stop(
    new ApiError('not-a-member', 'This member stopped or left its cluster before the call was completed.'),
  );
  for (const part of [invitations, shutdown, progress, disk, divergence, quarantine, admissions, streams]) part.stop();
  for (const part of [parts.duplicateRestores, parts.mentionWatch, noteSync, presence, attachments]) part.stop();
  parts.mergeBaseTransfers.stop();
  await Promise.all([parts.sharing.stop(), snapshots.stop(), parts.mergeBases.stop()]);
  for (const part of [noteListChanges, search, logChanges]) part.stop();
  await parts.inviteAges.stop();
  await parts.seenDeletions.stop();
  await parts.attachmentStore.close();
  await noteSync.stopped();
  await parts.appliedFile.close();
  await parts.outbox.close();
  await parts.store.close();
  await parts.purge.stop();
}

const unknownResultError = (): ApiError =>
  new ApiError(
    'timeout',
    "This laptop's notes have diverged, so the result is unknown. Check again once they have been repaired.",
  );
