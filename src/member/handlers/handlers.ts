import type { InviteKind } from '../../network/types.ts';
import { asMemberId } from '../../raft/types.ts';
import { binHandlers } from './bin-handlers.ts';
import { listClosedThreads } from '../../notebook/catalog/closed-thread-lines.ts';
import { listConflicts } from '../../notebook/catalog/conflicts.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import { appendingSplice, requireTextHash, textHashOf } from '../../notebook/editing/script-edits.ts';
import { ImageAssembler } from '../../notebook/attachments/image-assembler.ts';
import { ApiError } from '../../replica/errors.ts';
import { emptyBootstrap } from '../../lifecycle/cluster-bootstrap.ts';
import { setVotes } from '../../lifecycle/vote-choice.ts';
import { logLinesInEvents, presenceFor } from './forward-events.ts';
import type { Member } from '../member.ts';
import { committedIndex, noEffectError } from '../../replica/raft/proposals.ts';
import type { Client, Handlers } from '../../lifecycle/server/rpc.ts';
import { suggestionHandlers } from './suggestion-handlers.ts';
import { tagHandlers } from './tag-handlers.ts';
import { withSharedNoteReporting } from '../../visitors/newly-shared.ts';
import { shareLinkHandlers } from './share-link-handlers.ts';
import { defaultTimeoutMs, type TimeLimit } from '../../replica/shared/time-limits.ts';

const defaultHits = 20;
const defaultAgendaLines = 1_000;
const defaultInviteMs = 3_600_000;

/** Implements the methods of `src/api/methods.ts`. */
export function handlersFor(member: Member): Handlers {
  return withSharedNoteReporting(plainHandlers(member), member.lifecycle);
}

function plainHandlers(member: Member): Handlers {
  const { lifecycle } = member;
  const soundParts = (): ClusterParts => lifecycle.requireNotes().parts;
  const invitations = (): ClusterParts['invitations'] => {
    lifecycle.requireFullMember();
    return soundParts().invitations;
  };
  /** An explicit `timeoutMs` is a fixed limit. Without one, a call waits for as long as the log makes progress. */
  const limitOf = (timeoutMs: number | undefined): TimeLimit => timeoutMs ?? soundParts().commitProgress.stallLimit();
  const readIfLinearizable = async (linearizable: boolean | undefined, timeoutMs?: number): Promise<void> => {
    if (linearizable === true) await soundParts().consensus.read(limitOf(timeoutMs));
  };
  /** Partial uploads are garbage-collected along with their client. */
  const imagePieces = new WeakMap<Client, ImageAssembler>();
  const checkAttachment = async ({ name }: { readonly name: string }): Promise<{ intact: boolean }> => ({
    intact: await lifecycle.requireCluster().parts.attachmentStore.check(name),
  });
  return {
    status: () => member.status(),
    subscribe: ({ topics }, client) => {
      member.traceWatches.setWatching(client, topics.includes('trace'));
      client.topics.clear();
      for (const topic of topics) client.topics.add(topic);
      if (client.topics.has('notice'))
        for (const notice of member.events.addNoticeReader(client)) client.notify('notice', notice);
      else member.events.removeNoticeReader(client);
      if (client.topics.has('presence')) client.notify('presence', presenceFor(member, client));
      return {};
    },
    setName: async ({ name }) => {
      await member.setName(name);
      return {};
    },
    create: async ({ clusterName, name, votes = 'keep' }) => {
      await lifecycle.create(clusterName, name, emptyBootstrap(votes));
      return {};
    },
    setVotes: async ({ votes, timeoutMs = defaultTimeoutMs }) => {
      await setVotes(lifecycle.requireFullMember().parts, votes, timeoutMs);
      return {};
    },
    nearby: () => member.nearby(),
    network: () =>
      member.networkReports.report(member.shareLinks.port, lifecycle.readyCluster?.parts.progress.behind()),
    testPeer: (params) => {
      if (member.unplugging.untilMs !== null) {
        throw new ApiError('refused', 'This laptop has been disconnected for a few seconds as an experiment.');
      }
      return 'member' in params
        ? member.networkReports.test(params.member, false)
        : member.networkReports.test(params.address, true);
    },
    cancelTest: ({ target }) => {
      member.networkReports.cancel(target);
      return {};
    },
    requestJoin: async (params) => {
      await lifecycle.joining.request(params, params.name);
      return {};
    },
    cancelJoin: () => {
      lifecycle.cancelJoin();
      return {};
    },
    createInvite: ({ expiresInMs = defaultInviteMs, room = false, guestsVote = !room, timeoutMs = defaultTimeoutMs }) =>
      invitations().create(expiresInMs, timeoutMs, inviteKind(room, guestsVote)),
    revokeInvite: async ({ invite, timeoutMs = defaultTimeoutMs }) => {
      await invitations().revoke(invite, timeoutMs);
      return {};
    },
    removeGuests: async ({ invite, timeoutMs = defaultTimeoutMs }) => {
      const result = await invitations().removeGuests(invite, timeoutMs);
      const cluster = lifecycle.requireCluster();
      await cluster.expel(cluster.parts.admissions.former.guestsOf(invite), timeoutMs);
      return result;
    },
    readInvite: ({ link }) => lifecycle.readInvite(link),
    joinByInvite: async ({ link, name }) => {
      await lifecycle.joinByInvite(link, name);
      return {};
    },
    approve: async ({ members, codes = {}, timeoutMs = defaultTimeoutMs }) => ({
      approved: [
        ...(await lifecycle
          .requireFullMember()
          .parts.admissions.approvals.approve(members.map(asMemberId), timeoutMs, codes)),
      ],
    }),
    refuse: async ({ member: peer, timeoutMs = defaultTimeoutMs }) => {
      await lifecycle.requireFullMember().parts.admissions.approvals.refuse(asMemberId(peer), timeoutMs);
      return {};
    },
    leave: async ({ force = false, timeoutMs = defaultTimeoutMs }) => ({
      keptIn: await lifecycle.leaving.leave({ force, timeoutMs }),
    }),
    remove: async ({ members, timeoutMs = defaultTimeoutMs }) => {
      const cluster = lifecycle.requireFullMember();
      const { former } = cluster.parts.admissions;
      const peers = [...new Set(members.map(asMemberId))];
      for (const peer of peers) if (!former.has(peer)) requireMember(cluster, peer);
      if (members.includes(member.self)) {
        throw new ApiError('refused', 'This laptop cannot remove itself. Leave the cluster instead.');
      }
      await cluster.expel(peers, timeoutMs);
      return {};
    },
    declineRemoval: async ({ member: kept }) => {
      const cluster = lifecycle.requireFullMember();
      requireMember(cluster, kept);
      if (kept === member.self) throw new ApiError('refused', 'Another laptop must decide whether to remove this one.');
      await cluster.parts.admissions.rejoins.decided([asMemberId(kept)]);
      return {};
    },
    handOver: async ({ to, timeoutMs = defaultTimeoutMs }) => {
      const cluster = lifecycle.requireFullMember();
      if (to !== undefined) requireMember(cluster, to);
      return {
        leader: await cluster.parts.consensus.transferLeadership(to === undefined ? null : asMemberId(to), timeoutMs),
      };
    },
    recover: async ({ clusterName }) => {
      await lifecycle.recovery.recover(clusterName);
      return {};
    },
    rejoin: async ({ epoch }) => {
      await lifecycle.repair.rejoin(epoch);
      return {};
    },
    cancelRejoin: async () => {
      await lifecycle.repair.cancelRejoin();
      return {};
    },
    sleep: async ({ timeoutMs }) => ({ closing: await member.sleep(timeoutMs) }),
    wake: () => {
      member.wake();
      return {};
    },
    unplug: () => ({ untilMs: member.unplugging.begin() }),
    metrics: () => member.metrics(),
    'found.list': () => ({ texts: member.recoveredTexts.list() }),
    'found.read': async ({ id }) => ({ text: await member.recoveredTexts.read(id) }),
    'found.add': async ({ id, title, timeoutMs }) => ({
      note: await member.recoveredTexts.add(id, title ?? null, limitOf(timeoutMs)),
    }),
    'found.discard': async ({ id }) => {
      await member.recoveredTexts.discard(id);
      return {};
    },
    'viewed.read': async () => ({ texts: await member.viewedFile.read() }),
    'viewed.write': async ({ texts }) => {
      await member.viewedFile.write(texts);
      return {};
    },
    'unsent.read': () => member.unsentFile.read(),
    'unsent.write': async ({ clusterId, notes }) => {
      await member.unsentFile.write(clusterId, notes);
      return {};
    },
    'copies.list': () => ({ copies: member.archivedCopies.list() }),
    'copies.open': ({ copy }) => member.archivedCopies.open(copy),
    'copies.read': async ({ copy, note }) => (await member.archivedCopies.notes(copy)).read(note),
    'copies.delete': async ({ copy }) => ({ remainsIn: await member.archivedCopies.delete(copy) }),
    dismiss: async () => {
      await lifecycle.dismiss();
      return {};
    },
    log: ({ limit = logLinesInEvents }) => ({ entries: lifecycle.requireCluster().log(limit) }),

    'notes.list': async ({ linearizable, named, timeoutMs }) => {
      await readIfLinearizable(linearizable, timeoutMs);
      if (named === undefined) await member.lifecycle.cluster?.parts.noteList.prepare();
      return { notes: member.noteLines(named) };
    },
    'notes.create': async ({ title, note = member.newNoteId(), timeoutMs }) => ({
      note,
      index: await soundParts().documents.create(note, title, limitOf(timeoutMs)),
    }),
    'notes.rename': async ({ note, title, timeoutMs }) => ({
      index: await soundParts().noteLinks.rename(note, title, limitOf(timeoutMs)),
    }),
    'notes.pin': async ({ note, pinned, timeoutMs }) => ({
      index: await soundParts().documents.pin(note, pinned, limitOf(timeoutMs)),
    }),
    'notes.delete': async ({ note, moved, timeoutMs }) => ({
      index: await soundParts().documents.delete(note, limitOf(timeoutMs), moved),
    }),
    'notes.read': async ({ note, linearizable, local = false, timeoutMs }) => {
      await readIfLinearizable(linearizable, timeoutMs);
      const confirmed = member.notes().note(note);
      const documents = local ? (lifecycle.readyCluster?.parts.documents ?? null) : null;
      const own = documents?.local(note) ?? null;
      const found =
        confirmed ??
        (documents?.isArriving(note) === true
          ? { note, version: 0, text: '', title: member.notes().deletedDocument(note)?.title ?? '' }
          : null);
      if (found === null || own?.isDeleted === true) throw noEffectError('unknown-note');
      const read = own === null ? found : { ...found, title: own.title ?? found.title, text: own.text.toString() };
      return { ...read, textHash: textHashOf(read.text) };
    },
    'notes.edit': async ({ note, splices, ifTextHash, committed = false, timeoutMs }) => {
      const { documents } = soundParts();
      if (ifTextHash !== undefined) requireTextHash(documents.use(note).text, ifTextHash);
      return { index: await documents.edit(note, splices, committed ? limitOf(timeoutMs) : null, { shares: true }) };
    },
    'notes.append': async ({ note, text, committed = false, timeoutMs }) => {
      const { documents } = soundParts();
      const splice = appendingSplice(documents.use(note).text, text);
      return { index: await documents.edit(note, [splice], committed ? limitOf(timeoutMs) : null, { shares: true }) };
    },
    'notes.open': ({ note }, client) => {
      const state = soundParts().documents.open(note, client);
      client.openNotes.add(note);
      return state;
    },
    'notes.push': (push) => soundParts().documents.push(push),
    'notes.close': ({ note }, client) => {
      client.openNotes.delete(note);
      lifecycle.cluster?.parts.documents.close(note, client);
      return {};
    },
    search: async ({ text, limit = defaultHits, operators = false, all = false }, client) => {
      const cluster = lifecycle.requireNotes();
      const hits = await cluster.parts.search.find(client, { text, limit: all ? Infinity : limit, operators });
      cluster.requireSound(); // divergence may have been detected during the search
      return { hits };
    },
    'notes.backlinks': async ({ note }) => ({ links: await soundParts().noteLinks.backlinks(note) }),
    'links.targets': ({ title }) => ({ targets: soundParts().noteLinks.targets(title) }),
    ...tagHandlers(soundParts, member.shareLinks),
    ...suggestionHandlers(soundParts, member),
    'threads.closed': ({ note }) => ({ threads: listClosedThreads(soundParts(), note) }),
    ...shareLinkHandlers(soundParts, member.shareLinks),
    'notes.insertedSince': ({ note, version }) => soundParts().presence.insertedSince(note, version),
    'presence.show': ({ selection }, client) => {
      const { notes, presence } = soundParts();
      presence.show(client, selection);
      return { version: selection === null ? null : (notes.document(selection.note)?.version ?? null) };
    },

    'tasks.list': ({ mine = false, others = false, note = null, limit = defaultAgendaLines, withinMs = Infinity }) =>
      soundParts().agenda.tasks({ mine, others, note }, { limit, withinMs }),
    'tasks.tick': async ({ note, task, done = true, committed = false, timeoutMs }) => ({
      index: await soundParts().agenda.tick(note, task, done, committed ? limitOf(timeoutMs) : null),
    }),
    'mentions.list': ({ limit = defaultAgendaLines, withinMs = Infinity }) =>
      soundParts().agenda.mentions({ limit, withinMs }),
    'inbox.list': ({ limit = defaultAgendaLines, withinMs = Infinity, newSinceMs = Infinity, groupsReviews = false }) =>
      soundParts().inbox.list({ limit, withinMs, newSinceMs, groupsReviews }),
    'inbox.see': async () => {
      await soundParts().inbox.see();
      return {};
    },
    'inbox.setDone': async ({ note, mention, done = true }) => {
      await soundParts().inbox.setDone(note, mention, done);
      return {};
    },
    'inbox.dismiss': async ({ notes = null }) => {
      await soundParts().inbox.dismiss(notes);
      return {};
    },

    'doubts.list': ({ note = null, mine = false, limit = defaultAgendaLines }) =>
      soundParts().warnings.list({ note, mine }, limit),
    'doubts.versions': ({ note = null, mine = false, limit = defaultAgendaLines }) =>
      listConflicts(soundParts(), { note, mine }, limit),
    'doubts.settle': async ({ note, doubt: warning, take = null, timeoutMs }) => ({
      index: await soundParts().warnings.settle(note, warning, take, limitOf(timeoutMs)),
    }),

    'history.list': async ({ note, local = false }) => ({ versions: await soundParts().versions.list(note, local) }),
    'history.read': async ({ note, index, local = false }) => ({
      text: await soundParts().versions.read(note, index, local),
    }),
    'history.authors': ({ note, from = 0, to = Infinity }) => soundParts().versions.authors(note, from, to),
    'history.restore': async ({ note, index, local = false, timeoutMs }) => ({
      index: await soundParts().versions.restore(note, index, local, limitOf(timeoutMs)),
    }),

    ...binHandlers(lifecycle, limitOf),
    'notes.export': ({ path, ...options }, client) => member.folders.export(client.pathOf(path, 'write'), options),
    'notes.previewImport': ({ path }, client) => member.folders.preview(client.pathOf(path, 'read')),
    'notes.import': ({ path, mark = '', folderTags = false, timeoutMs = defaultTimeoutMs }, client) =>
      member.folders.import(client.pathOf(path, 'read'), { mark, folderTags }, timeoutMs),
    'notes.cancelImport': () => {
      member.folders.cancelImports();
      return {};
    },
    'mirror.start': async ({ path, untitled = '' }, client) => {
      await member.mirror.start(client.pathOf(path, 'write'), untitled);
      return {};
    },
    'mirror.stop': async () => {
      await member.mirror.stop();
      return {};
    },
    'mirror.check': async () => ({ mirror: await member.mirror.check() }),
    'backup.save': ({ path, copy, setAside }, client) =>
      member.backups.save(client.pathOf(path, 'write'), copy, setAside),
    'backup.inspect': ({ path }, client) => member.backups.inspect(client.pathOf(path, 'read')),
    'backup.restore': async ({ path, clusterName, name, leave, share }, client) => {
      const departure = leave && { force: leave.force ?? false, timeoutMs: defaultTimeoutMs };
      await member.backups.restore(client.pathOf(path, 'read'), { clusterName, name, departure, share });
      return {};
    },
    'backup.startAnew': async ({ clusterName }) => ({ keptIn: await member.backups.startAnew(clusterName) }),
    'backup.restoreCopied': async ({ clusterName }) => {
      await member.backups.restoreCopied(clusterName);
      return {};
    },
    'backup.compare': ({ path, mark = '' }, client) => member.backups.compare(client.pathOf(path, 'read'), mark),
    'backup.read': ({ path, note }, client) => member.backups.read(client.pathOf(path, 'read'), note),
    'backup.import': ({ path, mark = '', notes, share = false, timeoutMs = defaultTimeoutMs }, client) =>
      member.backups.import(client.pathOf(path, 'read'), { mark, only: notes, share, stallMs: timeoutMs }),

    'images.add': (params, client) => {
      const { attachments } = lifecycle.requireCluster().parts;
      return attachments.addImage('path' in params ? client.pathOf(params.path, 'read') : params.content);
    },
    'images.addPiece': async (piece, client) => {
      const { attachments } = lifecycle.requireCluster().parts;
      const pieces = imagePieces.get(client) ?? new ImageAssembler();
      imagePieces.set(client, pieces);
      const content = pieces.add(client, piece);
      return { name: content && (await attachments.addImage(content)).name };
    },
    'images.list': async () => ({ images: (await lifecycle.requireCluster().parts.attachments.lines()).images }),
    'images.check': checkAttachment,
    'files.add': (params, client) => {
      const { attachments } = lifecycle.requireCluster().parts;
      if ('content' in params) return attachments.addFile(params.content, params.fileName);
      const path = client.pathOf(params.path, 'read');
      return attachments.addFile(path, params.fileName ?? path);
    },
    'files.list': async () => ({ files: (await lifecycle.requireCluster().parts.attachments.lines()).files }),
    'files.check': checkAttachment,
    'files.read': ({ name, offset = 0 }) => lifecycle.requireCluster().parts.attachments.readPiece(name, offset),
    'files.space': () => soundParts().attachments.space(),
    'files.stopWaiting': async () => {
      await lifecycle.requireFullMember().parts.attachments.release.stopWaiting();
      return {};
    },

    'registers.set': async ({ name, value, timeoutMs }) => ({
      index: committedIndex(
        await lifecycle
          .requireNotes()
          .run({ type: 'set-register', name, value: bytes(value) }, 'The register', limitOf(timeoutMs)),
      ),
    }),
    'registers.get': async ({ name, linearizable, timeoutMs }) => {
      await readIfLinearizable(linearizable, timeoutMs);
      return { value: base64(soundParts().notes.register(name)) };
    },
    'registers.compareAndSet': async ({ name, expected, value, timeoutMs }) => {
      const command = {
        type: 'compare-and-set-register',
        name,
        expected: expected === null ? null : bytes(expected),
        value: bytes(value),
      } as const;
      const applied = await lifecycle.requireNotes().run(command, 'The register', limitOf(timeoutMs));
      if (applied.outcome.type === 'no-effect' && applied.outcome.reason === 'not-equal') {
        return { swapped: false, current: base64(applied.outcome.current ?? null), index: applied.index };
      }
      return { swapped: true, current: value, index: committedIndex(applied) };
    },
  };
}

function inviteKind(room: boolean, guestsVote: boolean): InviteKind {
  if (guestsVote) return room ? { isForRoom: true } : {};
  if (!room) throw new ApiError('invalid-request', 'Only a room invite has guests. Set `room` to true.');
  return { isForRoom: true, isForObservers: true };
}

function requireMember(cluster: Cluster, peer: string): void {
  if (cluster.status().members.some((line) => line.member === peer)) return;
  throw new ApiError('unknown-member', 'No member of this cluster has that id.');
}

const bytes = (text: string): Uint8Array => Buffer.from(text, 'base64');
const base64 = (value: Uint8Array | null): string | null =>
  value === null ? null : Buffer.from(value).toString('base64');
