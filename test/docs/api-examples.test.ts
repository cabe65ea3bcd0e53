import { execFile, spawn } from 'node:child_process';
import { backupKey } from '../support/backup-keys.ts';
import { globSync, readFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, expect, it } from 'vitest';
import { errorCodes, eventTopics, methods, type MemberStatus } from '../../src/api/contract.ts';
import { restartAsCopy } from '../support/members/copied-directory.ts';
import { writeFolder } from '../support/members/folders.ts';
import {
  addressOf,
  requestJoinAt,
  everyoneVotes,
  idOf,
  Laptops,
  type ControlClient,
  type MemberProcess,
} from '../support/members/harness.ts';
import { png } from '../support/members/images.ts';
import { appendText, notesOf, writeNote } from '../support/members/notes.ts';
import { waitForDraft } from '../support/members/wait-for-draft.ts';
import { inNetworkNamespace } from '../support/namespace.ts';
import { callExamples, eventExamples, namesInList, projectDirectory, shellExamples } from './support/api-page.ts';
import { ExampleRunner } from './support/example-runner.ts';
import { typeNamesIn } from './support/shown-value.ts';
import { ProcessWatch } from '../support/process-watch.ts';
import { reviewed, saveWordFile } from '../word/support/reviewed.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

it('docs/api.md has an example of every method and event', () => {
  expect(new Set(callExamples().map(({ method }) => method))).toEqual(new Set(Object.keys(methods)));
  expect(new Set(namesInList('Events'))).toEqual(new Set(eventTopics));
});

it('every type and error code mentioned in docs/api.md exists', () => {
  const files = globSync('src/api/**/*.ts', { cwd: projectDirectory });
  const contract = files.map((file) => readFileSync(join(projectDirectory, file), 'utf8')).join('\n');
  const declared = [...contract.matchAll(/^export (?:interface|type) (\w+)/gm)].map(([, name]) => name);
  const shown = [...callExamples().map(({ answer }) => answer), ...eventExamples().map(({ params }) => params)];
  expect(shown.flatMap(typeNamesIn).filter((name) => !declared.includes(name))).toEqual([]);
  expect(errorCodes).toEqual(expect.arrayContaining(namesInList('Errors')));
});

it('docs/api.md lists the metrics that a member serves', async () => {
  const [ana] = await laptops.clusterOf([{ name: 'Ana', metricsPort: 0 }]);
  const answer = await fetch(/http:\S+\/metrics/.exec(ana!.output)![0]);
  const served = [...(await answer.text()).matchAll(/^# TYPE (\w+)/gm)].map(([, name = '']) => name);
  const listed = namesInList('Metrics').map((name) => name.replace(/\{.*/, ''));
  expect(new Set(listed)).toEqual(new Set(served.map((name) => name.replace(/^process_.*/, 'process_*'))));
});

it('the shell example creates a group, prints the response and exits', { tags: 'linux' }, async () => {
  const folder = await laptops.folder();
  const blocks = shellExamples().map((commands) => commands.replaceAll('/tmp/ana', folder));
  expect(blocks).toHaveLength(2);
  const [startMember, createGroup] = blocks as [string, string];

  // This member sends mDNS, so it needs its own network. A separate process group lets the test kill it together with
  // npm.
  const [program, ...args] = inNetworkNamespace(['sh', '-c', startMember]);
  const env = { ...process.env, XDG_STATE_HOME: `${folder}.state` };
  const member = spawn(program!, args, {
    cwd: projectDirectory,
    env,
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const watch = new ProcessWatch('The member', member);
  let output = '';
  member.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
  try {
    await expect.poll(() => output).toContain('is running');
    const { stdout } = await promisify(execFile)('sh', ['-c', createGroup], { timeout: 60_000 });
    expect(JSON.parse(stdout)).toEqual({ jsonrpc: '2.0', id: 1, result: {} });
  } finally {
    watch.expectEnd('SIGKILL');
    process.kill(-member.pid!, 'SIGKILL');
    await watch.ended;
  }
});

it('every example has the same fields as the real response or event', async () => {
  const examples = new ExampleRunner();
  const ana = await laptops.start({ name: 'Ana' });
  const bo = await laptops.start({ name: 'Bo' });
  const watcher = await examples.watch(ana);

  await startGroup(examples, ana);
  const note = await writeNotes(examples, ana);
  await useTagsAndBin(examples, ana, note);
  await useVisits(examples, ana);
  await useTasks(examples, ana);
  await useDays(examples, ana);
  await useSuggestions(examples, ana);
  await useAttachments(examples, ana);
  await useFolders(examples, ana);
  const backup = await useBackups(examples, ana);
  await askToJoin(examples, ana, bo);
  await writeTogether(examples, bo, watcher, note);
  await useCluster(examples, ana, bo);
  await useInvites(examples, ana, bo, note);
  await startAfterDamage(examples, backup);
  await startFromCopy(examples);
  await settleWarning(examples);
  await recoverGroup(examples);
  await replaceLaptop(examples);

  expect(
    examples.remaining.map(({ method }) => method),
    'Add a step for each new example',
  ).toEqual([]);
  await expect.poll(() => eventExamples().flatMap((event) => examples.differencesFromEvents(event))).toEqual([]);
});

async function startGroup(examples: ExampleRunner, ana: MemberProcess): Promise<void> {
  await examples.run(ana, 'setName');
  await examples.run(ana, 'setLabel');
  await examples.run(ana, 'create');
  await ana.until('it leads at its highest feature level', ({ cluster }) => {
    return cluster !== null && cluster.featureLevel.current === cluster.featureLevel.supported;
  });
  const { cluster } = await examples.run(ana, 'status');
  await examples.run(ana, 'unsent.write', { clusterId: cluster!.id });
  await examples.run(ana, 'unsent.read');
  await examples.run(ana, 'viewed.write', { texts: [{ note: 'a'.repeat(32), text: 'Tents' }] });
  await examples.run(ana, 'viewed.read');
  await examples.run(ana, 'subscribe');
  await examples.run(ana, 'setVotes');
  await examples.run(ana, 'log');
  await examples.run(ana, 'metrics');
  await examples.run(ana, 'registers.set');
  await examples.run(ana, 'registers.get');
  await examples.run(ana, 'registers.compareAndSet');
}

async function writeNotes(examples: ExampleRunner, ana: MemberProcess): Promise<string> {
  await examples.run(ana, 'notes.read'); // the example of an error
  const { note } = await examples.run(ana, 'notes.create');
  await examples.run(ana, 'notes.rename', { note });
  await examples.run(ana, 'notes.pin', { note });
  await examples.run(ana, 'notes.edit', { note });
  await examples.run(ana, 'notes.read', { note });
  await examples.run(ana, 'notes.list');
  await examples.run(ana, 'search');

  const { epoch, version } = await examples.run(ana, 'notes.open', { note });
  await examples.run(ana, 'notes.push', { note, epoch, version });
  await examples.run(ana, 'notes.close', { note });
  await appendText(ana, note, ' #travel');

  const { versions } = await examples.run(ana, 'history.list', { note });
  const { index } = versions[0]!;
  await examples.run(ana, 'history.read', { note, index });
  await examples.run(ana, 'history.authors', { note });
  // A large deletion starts a new history version, so that there is something to restore.
  await ana.call('notes.edit', { note, splices: [{ from: 0, to: 12, insert: '' }], committed: true });
  await examples.run(ana, 'history.restore', { note, index });
  await examples.run(ana, 'notes.append', { note });
  return note;
}

async function useTagsAndBin(examples: ExampleRunner, ana: MemberProcess, trip: string): Promise<void> {
  const note = await writeNote(ana, 'Plan', 'See [[Trip]]');
  await examples.run(ana, 'tags.list');
  await examples.run(ana, 'tags.tree');
  await examples.run(ana, 'tags.notes');
  await examples.run(ana, 'tags.add', { notes: [trip] });
  await examples.run(ana, 'tags.rename');
  await examples.run(ana, 'tags.move', { notes: [trip] });
  const { change } = await examples.run(ana, 'tags.remove');
  await examples.run(ana, 'tags.undo', { change });
  await examples.run(ana, 'notes.backlinks', { note: trip });
  await examples.run(ana, 'links.targets');

  await examples.run(ana, 'notes.delete', { note });
  await examples.run(ana, 'bin.list');
  await examples.run(ana, 'bin.read', { note });
  await examples.run(ana, 'bin.restore', { note });
  await ana.call('notes.delete', { note });
  await examples.run(ana, 'bin.previewEmpty');
  await examples.run(ana, 'bin.empty');
  await examples.run(ana, 'bin.previewErase', { notes: [note] });
  await examples.run(ana, 'bin.erase', { notes: [note] });
  await examples.run(ana, 'bin.erased', { notes: [note] });
}

async function useVisits(examples: ExampleRunner, ana: MemberProcess): Promise<void> {
  const { visit } = await examples.run(ana, 'visits.create');
  await examples.run(ana, 'visits.list');
  await examples.run(ana, 'visits.shareNow', { notes: ['0'.repeat(32)] });
  const { note } = await ana.call('notes.create', { title: 'Offer' });
  await examples.run(ana, 'visits.previewResume', { note });
  await examples.run(ana, 'visits.preview');
  await examples.run(ana, 'visits.previewRename');
  // A link that is revoked immediately emits no event, so keep a second one open.
  await ana.call('visits.create', { scope: { type: 'tag', tag: 'guests' }, access: 'read', duration: 'day' });
  await examples.run(ana, 'visits.extend', { visit });
  await examples.run(ana, 'visits.end', { visit });
}

async function useDays(examples: ExampleRunner, ana: MemberProcess): Promise<void> {
  await examples.run(ana, 'notes.day');
  await examples.run(ana, 'notes.startDay');
  await examples.run(ana, 'notes.days');
}

async function useTasks(examples: ExampleRunner, ana: MemberProcess): Promise<void> {
  const { name } = (await ana.now()).self;
  const note = await writeNote(ana, 'Minutes', `Ask @${name}.\n\n- [ ] @${name} books the room`);
  const { tasks } = await examples.run(ana, 'tasks.list');
  const { mentions } = await examples.run(ana, 'inbox.list');
  await examples.run(ana, 'tasks.tick', { note, task: tasks[0]!.task });
  await examples.run(ana, 'mentions.list');
  await examples.run(ana, 'inbox.see');
  await examples.run(ana, 'inbox.dismiss', { notes: [note] });
  await examples.run(ana, 'inbox.setDone', { note, mention: mentions.lines[0]!.mention });
}

async function useSuggestions(examples: ExampleRunner, ana: MemberProcess): Promise<void> {
  const note = await writeNote(ana, 'Meeting', 'We meet at nine.');
  const { suggestion } = await examples.run(ana, 'suggestions.add', { note });
  await examples.run(ana, 'suggestions.list', { note });
  await examples.run(ana, 'suggestions.reply', { note, suggestion });
  await examples.run(ana, 'suggestions.accept', { note, suggestion });
  const other = await ana.call('suggestions.add', { note, from: 0, to: 2, insert: 'All' });
  await examples.run(ana, 'suggestions.reject', { note, suggestion: other.suggestion });
  await examples.run(ana, 'suggestions.acceptAll', { note });
  await examples.run(ana, 'threads.closed', { note });

  const review = await saveWordFile(
    join(await laptops.folder(), 'Plan.docx'),
    await reviewed('We ⟪meet⟫⟦leave⟧ at ten.'),
  );
  await examples.run(ana, 'reviews.import', { note, path: review });
  await examples.run(ana, 'reviews.plan', { path: review });
  await ana.call('suggestions.acceptAll', { note });
}

async function useAttachments(examples: ExampleRunner, ana: MemberProcess): Promise<void> {
  const folder = await writeFolder(await laptops.folder(), { 'plan.png': png().content, 'Offer.pdf': '%PDF-1.7\n' });
  const image = await examples.run(ana, 'images.add', { path: join(folder, 'plan.png') });
  await examples.run(ana, 'images.addPiece');
  await examples.run(ana, 'images.list');
  await examples.run(ana, 'images.check', { name: image.name });
  const file = await examples.run(ana, 'files.add', { path: join(folder, 'Offer.pdf') });
  await examples.run(ana, 'files.list');
  await examples.run(ana, 'files.holders', { names: [file.name] });
  await examples.run(ana, 'files.onlyHere');
  await examples.run(ana, 'files.space');
  await examples.run(ana, 'files.stopWaiting');
  await examples.run(ana, 'files.check', { name: file.name });
  await examples.run(ana, 'files.read', { name: file.name });
}

async function useFolders(examples: ExampleRunner, ana: MemberProcess): Promise<void> {
  const vault = await writeFolder(await laptops.folder(), { 'Work/Camp.md': 'Tents\n' });
  await examples.run(ana, 'notes.previewImport', { path: vault });
  await examples.run(ana, 'notes.import', { path: vault });
  await examples.run(ana, 'notes.cancelImport');
  await examples.run(ana, 'notes.export', { path: await laptops.folder() });

  const mirror = await laptops.folder();
  await examples.run(ana, 'mirror.start', { path: mirror });
  await ana.call('mirror.check', {});
  await writeFile(join(mirror, 'Camp.md'), 'Changed in the folder\n');
  await examples.run(ana, 'mirror.check');
  await examples.run(ana, 'mirror.stop');
}

/** Returns the path of a backup. */
async function useBackups(examples: ExampleRunner, ana: MemberProcess): Promise<string> {
  const path = join(await laptops.folder(), 'camp.raftpad');
  await examples.run(ana, 'backup.save', { path });
  await examples.run(ana, 'backup.inspect', { path });
  await examples.run(ana, 'backup.compare', { path });
  await examples.run(ana, 'backup.read', { path, note: (await ana.call('notes.list', {})).notes[0]!.note });
  await examples.run(ana, 'backup.import', { path });
  const backupFolder = await laptops.folder();
  const [dee] = (await laptops.clusterOf([{ name: 'Dee', backupFolder, backupKeyFile: 'none' }])) as [MemberProcess];
  await examples.run(dee, 'backup.now');
  await examples.run(dee, 'backup.scan', { path: backupFolder });
  await examples.run(dee, 'backup.recover', { path });
  await examples.run(dee, 'backup.unlock', { key: backupKey });
  await dee.call('leave', { force: true });
  const { backups } = await examples.run(dee, 'backup.listUnused');
  await examples.run(dee, 'backup.deleteUnused', { id: backups[0]!.id });
  return path;
}

async function startFromCopy(examples: ExampleRunner): Promise<void> {
  const [original] = await laptops.cluster('Ana');
  await examples.run(await restartAsCopy(laptops, original!), 'backup.restoreCopied');
}

/** Bo asks to join three times: first he cancels, then he is refused, and finally he is approved. */
async function askToJoin(examples: ExampleRunner, ana: MemberProcess, bo: MemberProcess): Promise<void> {
  const hasRequests = (count: number) => (status: MemberStatus) => status.joinRequests.length === count;
  await examples.run(ana, 'showNames');
  await examples.run(bo, 'requestJoin', { address: addressOf(ana) });
  await ana.until('the request arrives', hasRequests(1));
  await expect.poll(async () => (await bo.call('nearby', {})).clusters).toHaveLength(1);
  const { clusters } = await examples.run(bo, 'nearby');
  await examples.run(bo, 'cancelJoin');
  await ana.until('the request is gone', hasRequests(0));

  await examples.run(bo, 'requestJoin', { clusterId: clusters[0]!.id });
  await ana.until('the second request arrives', hasRequests(1));
  await examples.run(ana, 'refuse', { member: idOf(bo) });
  await bo.until('it is refused', ({ phase }) => phase.type === 'refused');
  await examples.run(bo, 'dismiss');
  await examples.run(bo, 'dismissReminder');

  await requestJoinAt(ana, bo);
  const { member, code } = ana.status.joinRequests[0]!;
  await examples.run(ana, 'approve', { members: [member], codes: { [member]: code } });
  await untilBothCommit(ana, bo);
}

/** Bo shows a cursor and types in a note that the watcher of Ana's events has open. */
async function writeTogether(
  examples: ExampleRunner,
  bo: MemberProcess,
  watcher: ControlClient,
  note: string,
): Promise<void> {
  await watcher.call('notes.open', { note });
  const isCursorShown = new Promise<void>((resolve) => {
    watcher.on('presence', ({ people }) => {
      if (people.some(({ selection }) => selection !== null)) resolve();
    });
  });
  const { epoch, version, confirmedVersion } = await examples.call(bo, 'notes.open', { note });
  await examples.run(bo, 'presence.show', { selection: { note, epoch, version, anchor: 0, head: 5 } });
  await isCursorShown;
  await examples.run(bo, 'presence.show');

  await watcher.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'Boats. ' }], committed: true });
  await watcher.call('tags.add', { tag: 'boats', notes: [note] });
  await notesOf(bo);
  await examples.run(bo, 'notes.insertedSince', { note, version: confirmedVersion });
}

async function useCluster(examples: ExampleRunner, ana: MemberProcess, bo: MemberProcess): Promise<void> {
  await examples.run(ana, 'network');
  await examples.run(ana, 'testPeer', { address: addressOf(bo) });
  await examples.run(ana, 'testPeer', { member: idOf(bo) });
  await examples.run(ana, 'cancelTest', { target: idOf(bo) });
  await examples.run(ana, 'handOver', { to: idOf(ana) });
  await examples.run(bo, 'sleep');
  await examples.run(bo, 'wake');
  await untilBothCommit(ana, bo);
}

/** Ana removes Bo, who reads his copy of the notes, returns as a guest, is removed again, returns again, and leaves. */
async function useInvites(examples: ExampleRunner, ana: MemberProcess, bo: MemberProcess, note: string): Promise<void> {
  await examples.run(ana, 'remove', { members: [idOf(bo)] });
  await bo.until('it is removed', ({ phase }) => phase.type === 'removed');
  const { copies } = await examples.run(bo, 'copies.list');
  const { copy } = copies[0]!;
  await examples.run(bo, 'copies.open', { copy });
  await examples.run(bo, 'copies.read', { copy, note });
  await examples.run(bo, 'copies.erase', { clusterId: copies[0]!.clusterId, notes: [{ note, erasedBy: 'Ana' }] });
  await examples.run(bo, 'copies.delete', { copy });

  const { invite } = await examples.run(ana, 'createInvite');
  await examples.run(ana, 'revokeInvite', { invite });
  await examples.run(ana, 'previewRoom');
  const room = await ana.call('createInvite', { room: true, guestsVote: true, sharePast: true });
  await examples.run(bo, 'readInvite', { link: room.link });
  await examples.run(bo, 'joinByInvite', { link: room.link });
  await untilBothCommit(ana, bo);
  await examples.run(ana, 'removeGuests', { invite: room.invite });
  await bo.until('it is removed again', ({ phase }) => phase.type === 'removed');

  await bo.call('joinByInvite', { link: (await ana.call('createInvite', {})).link });
  await untilBothCommit(ana, bo);
  await examples.run(bo, 'leave');
}

async function startAfterDamage(examples: ExampleRunner, backup: string): Promise<void> {
  const chen = await laptops.start({ name: 'Chen' });
  await examples.run(chen, 'backup.restore', { path: backup });
  await writeNote(chen, 'Later', 'text');
  await chen.end('SIGKILL');
  const segment = join(chen.dataDirectory, globSync('log/*.log', { cwd: chen.dataDirectory }).sort().at(-1)!);
  await writeFile(segment, (await readFile(segment)).fill('damage', 100, 106));

  const damaged = await laptops.restart(chen);
  await damaged.until('it is read-only', ({ phase }) => phase.type === 'read-only');
  await examples.run(damaged, 'backup.startAnew');
  await examples.run(damaged, 'unplug');
}

/** Fay ticks a task, and Gus changes it, each while the other laptops are off. */
async function settleWarning(examples: ExampleRunner): Promise<void> {
  const members = await laptops.cluster('Fay', 'Gus', 'Hal');
  let [fay, gus] = members as [MemberProcess, MemberProcess];
  await fay.call('setVotes', { votes: 'keep' });
  const note = await writeNote(fay, 'Trip', '- [ ] Book the bus');
  await notesOf(gus);
  // Writing another entry also persists the fact that the note is committed, which Gus must know when he restarts
  // alone.
  await gus.call('registers.set', { name: 'next', value: '' });
  await Promise.all(members.slice(1).map((member) => member.end('SIGTERM')));
  await fay.call('notes.edit', { note, splices: [{ from: 3, to: 4, insert: 'x' }] });
  await waitForDraft(fay, note);
  await fay.end('SIGTERM');
  gus = await laptops.restart(gus);
  await gus.call('notes.edit', { note, splices: [{ from: 6, to: 10, insert: 'Cancel' }] });
  await waitForDraft(gus, note);
  fay = await laptops.restart(fay);
  await expect.poll(async () => (await fay.call('doubts.list', {})).total, { timeout: 60_000 }).toBe(1);
  const exported = await fay.call('notes.export', { path: await laptops.folder() });
  expect(exported.unsettled).toEqual([{ note, title: 'Trip', versions: 0, doubts: 1, suggestions: 0 }]);
  const { doubts: warnings } = await examples.run(fay, 'doubts.list');
  await examples.run(fay, 'doubts.versions');
  await examples.run(fay, 'doubts.settle', { note, doubt: warnings[0]!.doubt });
}

/** Ida's laptop is lost from a group of two, and Hal lets her new one in. */
async function replaceLaptop(examples: ExampleRunner): Promise<void> {
  const [hal, old] = (await laptops.cluster('Hal', 'Ida')) as [MemberProcess, MemberProcess];
  await old.end('SIGKILL');
  await hal.until('it has no majority', ({ cluster }) => cluster?.lostMajority !== null);
  const ida = await laptops.start({ name: 'Ida' });
  await ida.call('requestJoin', { address: addressOf(hal), lostLaptop: {} });
  const { joinRequests } = await hal.until('she asks', (status) => status.joinRequests.length === 1);
  const { member, code, lostLaptops } = joinRequests[0]!;
  await examples.run(hal, 'approveReplacement', { member, code, lost: lostLaptops![0]!.member });
  await everyoneVotes([hal, ida]);
  await examples.run(ida, 'reportOldLaptop');
}

/** Dee recovers the group alone. Eli cancels his first attempt to rejoin, and later leaves with two unsent texts. */
async function recoverGroup(examples: ExampleRunner): Promise<void> {
  const hasNoMajority = ({ cluster }: MemberStatus): boolean => (cluster?.lostMajority ?? null) !== null;
  let [dee, eli] = (await laptops.cluster('Dee', 'Eli')) as [MemberProcess, MemberProcess];
  const notes = [await writeNote(eli, 'Tents', 'two'), await writeNote(eli, 'Boats', 'one')];
  await notesOf(dee);
  await dee.end('SIGKILL');
  await eli.until('it has no majority', hasNoMajority);
  await eli.end('SIGKILL');

  dee = await laptops.restart(dee);
  await dee.until('it has no majority', hasNoMajority);
  await examples.run(dee, 'recover');
  eli = await laptops.restart(eli);
  const knowsRecovery = ({ cluster }: MemberStatus): boolean => cluster?.elsewhere.length === 1;
  const { epoch } = (await eli.until('it hears of the recovery', knowsRecovery)).cluster!.elsewhere[0]!;
  await dee.end('SIGKILL');
  await examples.run(eli, 'rejoin', { epoch });
  await eli.until('it rejoins', ({ phase }) => phase.type === 'rejoining');
  await examples.run(eli, 'cancelRejoin');

  dee = await laptops.restart(dee);
  await eli.until('it hears of the recovery again', knowsRecovery);
  await eli.call('rejoin', { epoch });
  await eli.until('it has rejoined', ({ phase }) => phase.type === 'member');
  await everyoneVotes([dee, eli]);
  await examples.run(dee, 'declineRemoval', { member: eli.status.self.member });
  await examples.run(dee, 'setOwnLaptop', { member: eli.status.self.member });

  await dee.end('SIGKILL');
  for (const note of notes)
    await eli.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'Only here. ' }] });
  await eli.call('leave', { force: true });
  await eli.until('it has found both texts', ({ foundTexts }) => foundTexts === 2);
  await eli.call('create', { clusterName: 'Home' });
  const { texts } = await examples.run(eli, 'found.list');
  await examples.run(eli, 'found.read', { id: texts[0]!.id });
  await examples.run(eli, 'found.add', { id: texts[0]!.id });
  await examples.run(eli, 'found.keep', { note: texts[0]!.note });
  await examples.run(eli, 'found.discard', { id: texts[1]!.id });
}

async function untilBothCommit(ana: MemberProcess, bo: MemberProcess): Promise<void> {
  await everyoneVotes([ana, bo]);
  await notesOf(bo);
}
