/** The conversation with the API that is recorded for each release. A new method or event needs a step here. */
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { MemberStatus, Params } from '../../src/api/contract.ts';
import { backupKey } from '../support/backup-keys.ts';
import { png } from '../support/members/images.ts';
import { reviewed, saveWordFile } from '../word/support/reviewed.ts';
import { Recorder } from './conversation-recorder.ts';
import { writeConversation, writeInvite } from './conversation-steps.ts';

type Updates = Params<'notes.push'>['updates'];

const clusterName = 'Field team';
const plan = '1'.repeat(32);
const list = '2'.repeat(32);
const draft = '3'.repeat(32);
const chores = '4'.repeat(32);
const report = '5'.repeat(32);
const quote = '6'.repeat(32);

/** Talks to members of the built `checkout`, and writes the conversation into `folder`. Uses only the loopback interface. */
export async function recordConversation(checkout: string, folder: string): Promise<void> {
  const talk = await Recorder.of(checkout);
  try {
    const files = await talk.folder();
    const backup = path.join(files, 'camp.raftpad');
    const ana = await talk.start('Ana');
    await writeAlone(talk);
    await useRegisters(talk);
    await organize(talk);
    await useTasksAndTags(talk);
    await useWarningsAndUnsentWords(talk);
    await useSuggestions(talk);
    await useReviews(talk, files);
    await useFiles(talk, files, backup);
    const bo = await admit(talk, ana);
    await writeTogether(talk);
    await manageVotes(talk);
    await loseMajority(talk, bo.member);
    await leave(talk, bo.member, folder);
    await recoverText(talk, backup);
    await startAfterDamage(talk);
    await replaceLaptop(talk);
    await useDays(talk);
    const uncovered = talk.uncovered();
    if (uncovered.length > 0) throw new Error(`Add steps to conversation.ts for: ${uncovered.join(', ')}`);
    await writeConversation(folder, talk.steps);
  } finally {
    await talk.room.close();
  }
}

const allVote =
  (count: number) =>
  ({ cluster, waitingEdits }: MemberStatus): boolean =>
    waitingEdits === 0 &&
    cluster?.writable === true &&
    cluster.members.length === count &&
    cluster.members.every(({ vote, connected }) => vote && connected);

const inPhase =
  (type: MemberStatus['phase']['type']) =>
  ({ phase }: MemberStatus): boolean =>
    phase.type === type;

const lostMajority = ({ cluster }: MemberStatus): boolean => (cluster?.lostMajority ?? null) !== null;

const insert = (note: string, text: string) => ({ note, splices: [{ from: 0, to: 0, insert: text }], committed: true });

async function writeAlone(talk: Recorder): Promise<void> {
  await talk.call('Ana', 'status', {});
  await talk.call('Ana', 'subscribe', { topics: talk.topics });
  await talk.fails('Ana', 'notes.list', {}, 'not-a-member');
  await talk.fails('Ana', 'notes.format', {}, 'unknown-method');
  await talk.fails('Ana', 'create', {}, 'invalid-request');
  await talk.call('Ana', 'setName', { name: 'Ana Lima' });
  await talk.call('Ana', 'create', { clusterName });
  await talk.fails('Ana', 'create', { clusterName }, 'already-a-member');
  await talk.until('Ana', allVote(1));

  await talk.call('Ana', 'notes.create', { note: plan, title: 'Plan' });
  await talk.call('Ana', 'notes.edit', insert(plan, 'Boats in 里斯本 #travel'));
  await talk.event('Ana', 'notes');
  await talk.call('Ana', 'notes.create', { note: draft, title: 'Draft' });
  await talk.call('Ana', 'notes.rename', { note: draft, title: 'Old draft' });
  await talk.call('Ana', 'log', { limit: 4 });
  await talk.event('Ana', 'log');
  await talk.call('Ana', 'notes.delete', { note: draft });
  await talk.fails('Ana', 'notes.read', { note: draft }, 'unknown-note');

  await talk.call('Ana', 'notes.create', { note: list, title: 'List' });
  const { epoch, version } = await talk.call('Ana', 'notes.open', { note: list });
  const update = { clientId: 'editor', changes: [[0, 'tent', 'See [[Plan]]'] as [number, ...string[]]] };
  const updates = [{ ...update, continues: false }] as Updates;
  await talk.fails('Ana', 'notes.push', { note: list, epoch: 'other', version, updates }, 'stale-document');
  await talk.call('Ana', 'notes.push', { note: list, epoch, version, updates });
  await talk.event('Ana', 'document', ({ type }) => type === 'updates');
  await talk.until('Ana', allVote(1));
  await talk.call('Ana', 'notes.close', { note: list });
  await talk.call('Ana', 'notes.read', { note: list, linearizable: true });
  await talk.call('Ana', 'notes.read', { note: plan, local: true });
  await talk.poll('Ana', 'notes.list', { linearizable: true });
  await talk.event('Ana', 'status');
}

async function useRegisters(talk: Recorder): Promise<void> {
  await talk.call('Ana', 'registers.get', { name: 'x' });
  await talk.call('Ana', 'registers.set', { name: 'x', value: 'aGk=' });
  await talk.call('Ana', 'registers.compareAndSet', { name: 'x', expected: null, value: 'bm8=' });
  await talk.call('Ana', 'registers.compareAndSet', { name: 'x', expected: 'aGk=', value: 'aG8=' });
  await talk.call('Ana', 'registers.get', { name: 'x', linearizable: true });
}

async function organize(talk: Recorder): Promise<void> {
  await talk.call('Ana', 'notes.pin', { note: plan, pinned: true });
  await talk.call('Ana', 'notes.backlinks', { note: plan });
  await talk.call('Ana', 'links.targets', { title: 'Plan' });
  await talk.call('Ana', 'history.authors', { note: plan });
  await talk.call('Ana', 'tags.list', {});
  await talk.call('Ana', 'tags.notes', { tag: 'travel' });
  await talk.call('Ana', 'search', { text: 'boats', limit: 5 });

  const { versions } = await talk.call('Ana', 'history.list', { note: plan });
  const { index } = versions[0]!;
  await talk.call('Ana', 'history.read', { note: plan, index });
  await talk.call('Ana', 'history.restore', { note: plan, index });
  await talk.fails('Ana', 'history.read', { note: plan, index: 1_000_000 }, 'unknown-version');

  await talk.call('Ana', 'bin.list', {});
  await talk.call('Ana', 'bin.read', { note: draft });
  await talk.event('Ana', 'bin');
  await talk.call('Ana', 'bin.restore', { note: draft });
  await talk.call('Ana', 'notes.delete', { note: draft });
  await talk.call('Ana', 'bin.previewEmpty', {});
  await talk.call('Ana', 'bin.empty', {});
  const { note: secret } = await talk.call('Ana', 'notes.create', { note: '7'.repeat(32), title: 'Secret' });
  await talk.call('Ana', 'bin.previewErase', { notes: [secret] });
  await talk.call('Ana', 'bin.erase', { notes: [secret] });
  await talk.call('Ana', 'bin.erased', { notes: [secret, plan] });
  await talk.call('Ana', 'inbox.dismiss', {});
  await talk.call('Ana', 'metrics', {});
}

async function useTasksAndTags(talk: Recorder): Promise<void> {
  await talk.call('Ana', 'notes.create', { note: chores, title: 'Chores' });
  const text = 'Ask @Ana Lima #home\n- [ ] Buy gas @Ana Lima 2026-03-14';
  await talk.call('Ana', 'notes.append', { note: chores, text, committed: true });
  await talk.fails('Ana', 'notes.edit', { ...insert(chores, 'Late '), ifTextHash: 'other' }, 'text-changed');
  await talk.call('Ana', 'notes.list', { named: 'Chores' });
  await talk.call('Ana', 'search', { text: 'tag:home is:task', operators: true, all: true });
  await talk.call('Ana', 'mentions.list', {});
  const { mentions } = await talk.call('Ana', 'inbox.list', {});
  await talk.call('Ana', 'inbox.see', {});
  await talk.call('Ana', 'inbox.setDone', { note: chores, mention: mentions.lines[0]!.mention });
  const { tasks } = await talk.call('Ana', 'tasks.list', { mine: true });
  await talk.call('Ana', 'tasks.tick', { note: chores, task: tasks[0]!.task, committed: true });
  await talk.fails('Ana', 'tasks.tick', { note: chores, task: 'other' }, 'unknown-task');

  await talk.call('Ana', 'tags.add', { tag: 'home/garden', notes: [chores] });
  await talk.event('Ana', 'retagging');
  await talk.call('Ana', 'tags.tree', {});
  await shareTag(talk);
  await talk.call('Ana', 'tags.rename', { tag: 'home', to: 'house' });
  const { change } = await talk.call('Ana', 'tags.remove', { tag: 'house' });
  await talk.call('Ana', 'tags.undo', { change });
  await talk.until('Ana', allVote(1));
  await talk.call('Ana', 'notes.read', { note: chores });
}

async function shareTag(talk: Recorder): Promise<void> {
  const { visit } = await talk.call('Ana', 'visits.create', { scope: { type: 'tag', tag: 'travel' } });
  await talk.event('Ana', 'visits', ({ visits }) => visits.length === 1);
  await talk.call('Ana', 'visits.list', {});
  await talk.call('Ana', 'visits.previewRename', { tag: 'home', to: 'travel' });
  await talk.fails('Ana', 'tags.rename', { tag: 'home', to: 'travel' }, 'shares-more');
  await talk.call('Ana', 'visits.extend', { visit });
  await talk.call('Ana', 'visits.preview', { step: { type: 'add-tag', tag: 'travel', notes: [chores] } });
  await talk.call('Ana', 'visits.previewResume', { note: plan });
  await talk.call('Ana', 'visits.shareNow', { notes: [chores] });
  await talk.fails('Ana', 'tags.move', { tag: 'home', to: 'travel', notes: [chores] }, 'shares-more');
  await talk.call('Ana', 'tags.move', { tag: 'home/garden', to: 'home/shed', notes: [chores] });
  await talk.call('Ana', 'visits.end', { visit });
}

/** Creates no real merge warning, because the group's stored files already cover that. */
async function useWarningsAndUnsentWords(talk: Recorder): Promise<void> {
  await talk.call('Ana', 'doubts.list', { note: plan, mine: true, limit: 5 });
  await talk.call('Ana', 'doubts.versions', { note: plan });
  await talk.fails('Ana', 'doubts.settle', { note: plan, doubt: 1, take: 0 }, 'unknown-doubt');
  const { clusterId } = await talk.call('Ana', 'unsent.read', {});
  const notes = [{ note: plan, knownTitle: 'Plan', typedTitle: 'Plan for', comments: [] }];
  await talk.call('Ana', 'unsent.write', { clusterId: clusterId!, notes });
  await talk.call('Ana', 'unsent.read', {});
  await talk.call('Ana', 'viewed.write', { texts: [{ note: plan, text: 'Tents' }] });
  await talk.call('Ana', 'viewed.read', {});
}

async function useSuggestions(talk: Recorder): Promise<void> {
  const target = { note: report, committed: true };
  await talk.call('Ana', 'notes.create', { note: report, title: 'Report' });
  await talk.call('Ana', 'notes.edit', insert(report, 'Two boats leave at nine.'));
  const suggestFirstWord = async (word: string) => {
    const { suggestion } = await talk.call('Ana', 'suggestions.add', { ...target, from: 0, to: 3, insert: word });
    return { ...target, suggestion };
  };

  const rejected = await suggestFirstWord('Ten');
  await talk.call('Ana', 'suggestions.reply', { ...rejected, text: 'Too many.' });
  await talk.call('Ana', 'suggestions.list', { note: report });
  await talk.call('Ana', 'suggestions.reject', rejected);
  await talk.fails('Ana', 'suggestions.accept', rejected, 'unknown-suggestion');
  await talk.call('Ana', 'suggestions.accept', await suggestFirstWord('Six'));
  await suggestFirstWord('Five');
  await talk.call('Ana', 'suggestions.acceptAll', target);
  await talk.call('Ana', 'notes.read', { note: report });
}

async function useReviews(talk: Recorder, files: string): Promise<void> {
  const target = { note: quote, committed: true };
  const text = 'The tents cost ninety euros.';
  await talk.call('Ana', 'notes.create', { note: quote, title: 'Quote' });
  await talk.call('Ana', 'notes.edit', insert(quote, text));
  const { suggestion } = await talk.call('Ana', 'suggestions.add', { ...target, from: 0, to: 3, insert: 'Our' });
  await talk.call('Ana', 'suggestions.reject', { ...target, suggestion });
  await talk.call('Ana', 'threads.closed', { note: quote });

  const review = path.join(files, 'Quote.docx');
  await saveWordFile(review, await reviewed('The tents cost ⟪ninety⟫⟦eighty⟧ euros.'));
  await talk.file(review, await readFile(review));
  await talk.call('Ana', 'reviews.plan', { text, path: review });
  await talk.call('Ana', 'reviews.import', { ...target, path: review });
  await talk.call('Ana', 'suggestions.list', { note: quote });
  await talk.call('Ana', 'suggestions.acceptAll', target);
  await talk.call('Ana', 'notes.read', { note: quote });
}

async function useFiles(talk: Recorder, files: string, backup: string): Promise<void> {
  await talk.call('Ana', 'backup.save', { path: backup });
  await talk.call('Ana', 'backup.inspect', { path: backup });
  await talk.call('Ana', 'backup.scan', { path: await talk.folder() });
  await talk.fails('Ana', 'backup.now', {}, 'refused');
  await talk.fails('Ana', 'backup.listUnused', {}, 'refused');
  await talk.fails('Ana', 'backup.deleteUnused', { id: 'Raftpad 5f0c91ab' }, 'refused');
  await talk.call('Ana', 'backup.unlock', { key: backupKey });
  await talk.call('Ana', 'backup.recover', { path: backup });
  await talk.call('Ana', 'backup.compare', { path: backup });
  await talk.call('Ana', 'backup.read', { path: backup, note: plan });
  await talk.call('Ana', 'backup.import', { path: backup, mark: ' (imported)' });
  await talk.fails('Ana', 'backup.inspect', { path: path.join(files, 'missing') }, 'file-unreadable');
  const { folder } = await talk.call('Ana', 'notes.export', { path: files, untitled: 'Untitled' });
  await talk.fails('Ana', 'backup.inspect', { path: path.join(folder, 'Plan.md') }, 'not-a-backup');

  await talk.file(path.join(folder, 'Menu.md'), Buffer.from('Soup and bread\n'));
  await talk.call('Ana', 'notes.previewImport', { path: folder });
  await talk.call('Ana', 'notes.cancelImport', {});
  await talk.call('Ana', 'notes.import', { path: folder, mark: ' (imported)' });
  await talk.call('Ana', 'mirror.start', { path: await talk.folder() });
  await talk.call('Ana', 'mirror.check', {});
  await talk.call('Ana', 'mirror.stop', {});

  const { name, content } = png();
  await talk.file(path.join(files, 'plan.png'), content);
  await talk.call('Ana', 'images.add', { path: path.join(files, 'plan.png') });
  await talk.fails('Ana', 'images.add', { path: backup }, 'not-an-image');
  await talk.event('Ana', 'images');
  await talk.call('Ana', 'images.list', {});
  await talk.call('Ana', 'images.check', { name });
  await talk.call('Ana', 'images.addPiece', {
    content: content.toString('base64'),
    offset: 0,
    bytes: content.length,
  });

  await talk.file(path.join(files, 'Offer.pdf'), Buffer.from('%PDF-1.7\n'));
  const offer = await talk.call('Ana', 'files.add', { path: path.join(files, 'Offer.pdf') });
  await talk.event('Ana', 'files');
  await talk.call('Ana', 'files.list', {});
  await talk.call('Ana', 'files.check', { name: offer.name });
  await talk.call('Ana', 'files.holders', { names: [offer.name] });
  await talk.call('Ana', 'files.onlyHere', {});

  await talk.call('Ana', 'files.read', { name: offer.name });
  await talk.call('Ana', 'files.space', {});
  await talk.call('Ana', 'files.stopWaiting', {});
  await talk.fails('Ana', 'backup.restoreCopied', { clusterName }, 'refused');
}

/** Bo asks to join three times: first he cancels, then he is refused, and finally he is approved. */
async function admit(talk: Recorder, ana: { member: string; address: string }): Promise<{ member: string }> {
  const { member, address } = await talk.start('Bo');
  const ask = async (): Promise<string> => {
    await talk.call('Bo', 'requestJoin', { address: ana.address });
    const { joinRequests } = await talk.until('Ana', (status) => status.joinRequests.length === 1);
    await talk.until('Bo', ({ phase }) => phase.type === 'asking' && phase.code !== null);
    return joinRequests[0]!.code;
  };
  await talk.fails('Bo', 'requestJoin', { address: 'no address' }, 'bad-address');
  await ask();
  await talk.poll('Bo', 'nearby', {});
  await talk.event('Bo', 'nearby');
  await talk.call('Bo', 'cancelJoin', {});
  await talk.until('Ana', ({ joinRequests }) => joinRequests.length === 0);
  await talk.until('Bo', inPhase('alone'));
  await ask();
  await talk.call('Ana', 'refuse', { member });
  await talk.until('Bo', inPhase('refused'));
  await talk.call('Bo', 'dismiss', {});
  await talk.call('Ana', 'approve', { members: [member], codes: { [member]: await ask() } });
  await talk.until('Ana', allVote(2));
  await talk.until('Bo', allVote(2));

  await talk.call('Ana', 'setOwnLaptop', { member, isMine: false });
  await talk.call('Ana', 'testPeer', { address });
  await talk.event('Ana', 'peerTest');
  await talk.call('Ana', 'cancelTest', { target: member });
  await talk.poll('Ana', 'network', {});
  await talk.call('Ana', 'handOver', { to: member });
  await talk.call('Ana', 'sleep', { timeoutMs: 30_000 });
  await talk.until('Bo', ({ cluster }) => cluster?.members.some(({ vote }) => !vote) === true);
  await talk.call('Ana', 'wake', {});
  await talk.until('Ana', allVote(2));
  await talk.until('Bo', allVote(2));
  return { member };
}

async function writeTogether(talk: Recorder): Promise<void> {
  await talk.call('Ana', 'notes.open', { note: plan });
  const { epoch, version } = await talk.call('Bo', 'notes.open', { note: plan });
  const shown = await talk.call('Bo', 'presence.show', {
    selection: { note: plan, epoch, version, anchor: 0, head: 5 },
  });
  await talk.event('Ana', 'presence', ({ people }) => people.length > 0);
  await talk.call('Bo', 'notes.edit', insert(plan, 'Red '));
  await talk.event('Ana', 'document', (event) => event.type === 'updates' && event.note === plan);
  await talk.call('Ana', 'notes.insertedSince', { note: plan, version: shown.version! });
  await talk.event('Ana', 'trace', ({ lines }) => lines.some(({ event }) => event.type === 'state'));
}

async function manageVotes(talk: Recorder): Promise<void> {
  await talk.call('Ana', 'setVotes', { votes: 'shrink' });
  const { invite } = await talk.call('Ana', 'createInvite', { room: true, sharePast: true });
  await talk.call('Ana', 'removeGuests', { invite });
  await talk.until('Bo', ({ cluster }) => cluster?.votes === 'shrink');
}

/** Bo recovers alone while Ana holds text that only she has. Then she rejoins. */
async function loseMajority(talk: Recorder, bo: string): Promise<void> {
  await talk.fails('Bo', 'recover', { clusterName, lost: [] }, 'refused');
  await talk.call('Bo', 'notes.list', { linearizable: true });
  await talk.kill('Bo');
  await talk.until('Ana', lostMajority);
  for (const note of [plan, list])
    await talk.call('Ana', 'notes.edit', { ...insert(note, 'Only here. '), committed: false });
  await talk.kill('Ana');
  await talk.start('Bo');
  await talk.until('Bo', lostMajority);
  await talk.call('Bo', 'recover', { clusterName, lost: [] });
  await talk.until('Bo', allVote(1));
  await talk.start('Ana');
  const { cluster } = await talk.until(
    'Ana',
    (status) => lostMajority(status) && status.cluster?.elsewhere.length === 1,
  );
  await talk.fails('Ana', 'cancelRejoin', {}, 'refused');
  await talk.call('Ana', 'rejoin', { epoch: cluster!.elsewhere[0]!.epoch });
  await talk.until('Ana', allVote(2));
  await talk.event('Ana', 'notice', ({ type }) => type === 'rejoined');
  await talk.fails('Bo', 'remove', { members: [bo] }, 'refused');
  await talk.fails('Bo', 'declineRemoval', { member: bo }, 'refused');
}

/** Ana removes Bo, who returns with an invite and leaves. */
async function leave(talk: Recorder, bo: string, folder: string): Promise<void> {
  await talk.call('Bo', 'notes.list', { linearizable: true });
  await talk.call('Ana', 'remove', { members: [bo] });
  await talk.until('Bo', inPhase('removed'));
  const { copies } = await talk.call('Bo', 'copies.list', {});
  const { copy, clusterId } = copies[0]!;
  await talk.call('Bo', 'copies.open', { copy });
  await talk.call('Bo', 'copies.read', { copy, note: plan });
  await talk.call('Bo', 'copies.erase', { clusterId, notes: [{ note: plan, erasedBy: 'Ana Lima' }] });
  await talk.call('Bo', 'copies.delete', { copy });
  await talk.fails('Bo', 'copies.open', { copy }, 'unknown-copy');

  const revoked = await talk.call('Ana', 'createInvite', {});
  await talk.until('Ana', allVote(1));
  await talk.call('Ana', 'revokeInvite', { invite: revoked.invite });
  await talk.fails('Bo', 'joinByInvite', { link: revoked.link }, 'invite-revoked');
  await talk.fails('Bo', 'readInvite', { link: 'https://example.org' }, 'not-an-invite');
  await talk.fails('Bo', 'readInvite', { link: 'raftpad://join/AQ' }, 'invite-cut-off');
  const { link } = await talk.call('Ana', 'createInvite', { expiresInMs: 600_000 });
  await writeInvite(folder, { link, description: await talk.call('Bo', 'readInvite', { link }) });
  await talk.call('Bo', 'joinByInvite', { link, name: 'Bo' });
  await talk.until('Ana', allVote(2));
  await talk.until('Bo', allVote(2));
  await talk.call('Bo', 'leave', {});
  await talk.until('Bo', inPhase('alone'));
}

/** Bo joins again, leaves with unsent edits, and adds one of them to a cluster that he restores from the backup. */
async function recoverText(talk: Recorder, backup: string): Promise<void> {
  await talk.until('Ana', allVote(1));
  const { link } = await talk.call('Ana', 'createInvite', {});
  await talk.call('Bo', 'joinByInvite', { link, name: 'Bo' });
  await talk.until('Bo', allVote(2));
  await talk.call('Bo', 'notes.list', { linearizable: true });
  await talk.kill('Ana');
  for (const note of [plan, list])
    await talk.call('Bo', 'notes.edit', { ...insert(note, 'Unsent. '), committed: false });
  await talk.call('Bo', 'leave', { force: true });
  await talk.until('Bo', (status) => inPhase('alone')(status) && status.foundTexts === 2);

  await talk.call('Bo', 'backup.restore', { path: backup, clusterName: 'Home' });
  await talk.until('Bo', allVote(1));
  const { texts } = await talk.call('Bo', 'found.list', {});
  await talk.call('Bo', 'found.read', { id: texts[0]!.id });
  await talk.call('Bo', 'found.add', { id: texts[0]!.id, title: 'From Bo' });
  await talk.call('Bo', 'found.discard', { id: texts[1]!.id });
  await talk.call('Bo', 'found.keep', { note: quote, title: 'Quote', text: 'Tents and maps' });
}

async function startAfterDamage(talk: Recorder): Promise<void> {
  await talk.call('Bo', 'notes.create', { title: 'After the damage' });
  await talk.kill('Bo');
  await talk.damage('Bo');
  await talk.start('Bo');
  await talk.until('Bo', inPhase('read-only'));
  await talk.fails('Bo', 'notes.create', { title: 'New' }, 'damaged');
  await talk.call('Bo', 'backup.startAnew', { clusterName: 'Anew' });
  await talk.until('Bo', allVote(1));
  await talk.call('Bo', 'notes.read', { note: plan });
  await talk.call('Bo', 'unplug', {});
}

/** Dee's laptop is lost from a group of two, and Chen lets her new one in. */
async function replaceLaptop(talk: Recorder): Promise<void> {
  const { address } = await talk.start('Chen');
  await talk.call('Chen', 'create', { clusterName: 'Office' });
  await talk.call('Chen', 'setLabel', { label: 'Desk' });
  await talk.call('Chen', 'showNames', {});
  await talk.call('Chen', 'dismissReminder', {});
  await talk.until('Chen', allVote(1));
  const { link } = await talk.call('Chen', 'createInvite', {});
  const { member: lost } = await talk.start('Dee');
  await talk.call('Dee', 'joinByInvite', { link, name: 'Dee' });
  await talk.until('Chen', allVote(2));
  await talk.kill('Dee');
  await talk.until('Chen', lostMajority);

  const { member } = await talk.start('Spare');
  await talk.call('Spare', 'requestJoin', { address, name: 'Dee', lostLaptop: {} });
  const { joinRequests } = await talk.until('Chen', (status) => status.joinRequests.length === 1);
  await talk.call('Chen', 'approveReplacement', { member, code: joinRequests[0]!.code, lost });
  await talk.until('Spare', allVote(2));
  await talk.call('Spare', 'reportOldLaptop', { tag: '5f0c91ab', isLost: true });
}

async function useDays(talk: Recorder): Promise<void> {
  const date = '2027-01-08';
  await talk.call('Chen', 'notes.day', { date });
  await talk.call('Chen', 'notes.startDay', { date });
  await talk.call('Chen', 'notes.day', { date });
  await talk.call('Chen', 'notes.days', {});
}
