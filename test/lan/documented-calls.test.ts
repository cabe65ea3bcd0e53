/** Runs every `raftpad` command line in the docs. A test fails if its steps leave one out. */
import { readFile } from 'node:fs/promises';
import { parse } from 'csv-parse/sync';
import { afterEach, expect, test } from 'vitest';
import { markdownIn, writeFolder } from '../support/members/folders.ts';
import { everyoneVotes } from '../support/members/harness.ts';
import { notesOf, longTimeout, writeNote } from '../support/members/notes.ts';
import { step, story } from '../support/story.ts';
import { Computer, type ShellSetup } from './support/computer.ts';
import { untestedCalls } from './support/documented-calls.ts';
import { Lan, type Laptop } from './support/lan.ts';

const files = '/var/lib/raftpad-files';

let lan: Lan;
let shelf: Computer;
afterEach(async () => {
  await shelf.close();
  await lan.close();
});

async function open(setting: ShellSetup): Promise<void> {
  lan = await Lan.open();
  shelf = await Computer.open(setting, await lan.network.addMachine());
}

const failure = (status: number, words: string) => ({ status, stderr: expect.stringContaining(words) });
const unhealthy = (words: string) => ({ status: 2, stdout: expect.stringContaining(words) });
/** `test/packaging/command.test.ts` opens the app on a display. */
const wantsWindow = failure(1, 'No window can open');

test('every example in command.md works in PowerShell', { ...story, tags: 'powershell' }, async () => {
  await open('PowerShell');
  await typeCommandPage();

  await step('the documented PowerShell workarounds preserve every character', async () => {
    const setting = /^.*OutputEncoding =.*$/m.exec(await readFile('docs/command.md', 'utf8'))![0];
    await shelf.output(`${setting}; '买牛 Größe' | raftpad new Sizes`);
    await shelf.output(`raftpad append Sizes '--' '--all' '@Ana' '#food' 'a,b'`);
    expect(await shelf.output('raftpad cat Sizes')).toBe('买牛 Größe\n--all @Ana #food a,b');
  });
});

test('every example in command.md works with the service', { ...story, tags: 'root' }, async () => {
  await open('service');
  await typeCommandPage();

  await step('the service has its own account and its own /tmp', async () => {
    expect(await shelf.run('raftpad import minutes.md')).toMatchObject(failure(66, files));
    expect(await shelf.run('raftpad backup /tmp/unseen.raftpad')).toMatchObject(failure(73, files));
  });
});

test('every example in own-raft.md works in PowerShell', { tags: ['powershell', 'python'] }, async () => {
  await open('PowerShell');
  const firstFailure = { status: 1, stdout: expect.stringContaining('Candidates 1') };
  expect(await shelf.output('raftpad check --start python')).toContain('run: raftpad check -- python3 raft.py');
  expect(await shelf.run('raftpad check -- python3 raft.py')).toMatchObject(firstFailure);
  expect(await shelf.run('raftpad failed.raftrun')).toMatchObject(wantsWindow);

  // This computer has no built pages. `test/desktop/lab/lab-page-play.test.ts` uses the real one.
  await writeFolder(shelf.pathOf('../package/out/lab'), { 'index.html': '', 'assets/lab.js': '' });
  await shelf.startMember('raftpad check --play -- python3 raft.py', 'http://127.0.0.1:');

  const starter = await readFile(shelf.pathOf('raft.py'));
  await writeFolder(shelf.pathOf('submissions'), { 'ana/raft.py': starter, 'bo/raft.py': '', 'list.txt': '' });
  await shelf.run('raftpad check --each submissions/* --seed 48151623 -- python3 raft.py > grades.csv');
  expect(parse(await readFile(shelf.pathOf('grades.csv')), { columns: true })).toMatchObject([
    { folder: 'submissions/ana', rule: 'Candidates 1' },
    { folder: 'submissions/bo', explanation: expect.stringContaining('ended with status 0') },
  ]);
  expect(untestedCalls('own-raft.md', shelf.typed)).toEqual([]);
});

async function typeCommandPage(): Promise<void> {
  const ana = await lan.add('Ana');
  await ana.member.call('create', { clusterName: 'Field team', votes: 'keep' });
  const link = await inviteOf(ana);
  await shelf.startMember(`raftpad member --name Shelf --join '${link}'`, 'joined the group');
  await everyoneVotes([ana.member], 2);

  await step('commands that need no member', callWithoutMember);
  await step('writing and reading notes', () => writeAndRead(ana));
  await step('importing and exporting files', importAndExport);
  await step('sharing browser links', share);
  await step('removing a laptop and joining again', () => removeAndJoin(ana));
  await step('rejoining after another laptop recovers the group', () => rejoin(ana, link));
  await step('recovering the group on this computer', () => recover(ana));
  await step('starting over on a new computer', startAnew);
  expect(untestedCalls('command.md', shelf.typed)).toEqual([]);
}

const inviteOf = async ({ member }: Laptop): Promise<string> => (await member.call('createInvite', longTimeout)).link;

async function callWithoutMember(): Promise<void> {
  expect(await shelf.run('raftpad')).toMatchObject(wantsWindow);
  expect(await shelf.output('raftpad --help')).toContain('--profile');
  expect(await shelf.run('raftpad check')).toMatchObject(failure(64, 'End with the command'));
  // test/cli/demo.test.ts plays the tour.
  expect(await shelf.output('raftpad demo --help')).toContain('--headless');
}

async function writeAndRead(ana: Laptop): Promise<void> {
  await writeFolder(shelf.pathOf('.'), { 'minutes.md': '买牛 #travel\n', 'tag.json': '{"tag":"travel"}' });
  await shelf.output('raftpad new "Fridge log"');
  await shelf.output('raftpad append "Fridge log" "$(date +%T) $(read-sensor)"');
  expect(await shelf.output('raftpad cat "Fridge log"')).toMatch(/^\d\d:\d\d:\d\d -4 °C$/);

  const note = await shelf.output('raftpad new Minutes --file minutes.md');
  await shelf.output(`raftpad append ${note} '- [ ] @Shelf buys tents' --committed`);
  expect(await notesOf(ana.member)).toContainEqual(['Minutes', '买牛 #travel\n- [ ] @Shelf buys tents\n']);
  await shelf.output('raftpad new Sketch "A draft about tents"');
  expect(await shelf.output('raftpad list --tag travel')).toMatch(/^[^\n]*\tMinutes$/);
  expect(await shelf.output('raftpad search tents -draft')).toMatch(/^\S+\tMinutes\t[^\n]*$/);
  expect(await shelf.output('raftpad tasks Minutes --mine')).toBe('-\tMinutes\t@Shelf buys tents');
  expect(await shelf.output('raftpad call tags.notes --file tag.json')).toContain(note);
  expect(await shelf.output(`raftpad call tags.list '{}'`)).toContain('travel');
  await shelf.output('raftpad today "Defrosted the fridge" --date 2027-01-08');
  expect(await shelf.output('raftpad today --date 2027-01-08')).toBe('Defrosted the fridge');
}

async function importAndExport(): Promise<void> {
  await writeFolder(shelf.pathOf(files), { 'vault/Boats.md': 'Two boats\n', 'Oars.txt': 'Four oars\n' });
  expect(await shelf.output(`raftpad import ${files}/vault`)).toBe('Imported 1 note.');
  expect(await shelf.output(`raftpad import ${files}/Oars.txt`)).toBe('Imported 1 note.');
  const exported = await shelf.output(`raftpad export ${files}/new --note Oars`);
  expect(await markdownIn(shelf.pathOf(exported))).toEqual({ 'Oars.md': 'Four oars\n' });
  expect(await shelf.output('raftpad export . --format docx --note Oars --comments')).toMatch(/\/Oars\.docx$/);
  await shelf.output(`raftpad export ${files}/Oars.docx --format docx --note Oars`);
  await shelf.output(`raftpad import ${files}/Oars.docx --review Oars`);
  expect(await shelf.output(`raftpad backup ${files}/`)).toMatch(/\/Field team \d{4}-\d\d-\d\d\.raftpad$/);
  await shelf.output(`raftpad backup ${files}/camp.raftpad`);
}

async function share(): Promise<void> {
  expect((await shelf.run(`raftpad share --tag '#Travel'`)).stderr).toContain('#travel has 1 note now');
  for (const subject of ['Minutes --write', '--all', '--lab', '--for day Boats'])
    expect(await shelf.output(`raftpad share ${subject}`)).toMatch(/^http:\/\/10\.77\./);
  const rows = (await shelf.output('raftpad share --list')).split('\n').map((row) => row.split('\t'));
  expect(rows.map(([, access, , , subject]) => `${access} ${subject}`)).toEqual([
    'read Boats',
    'read (practice lab)',
    'read (all notes)',
    'write Minutes',
    'read #travel',
  ]);
  expect(await shelf.output(`raftpad share --extend ${rows[0]![0]}`)).toMatch(/^The link now ends at /);
  expect((await shelf.run('raftpad share --now Minutes')).status).toBe(0);
  expect(await shelf.output(`raftpad share --end ${rows[0]![0]}`)).toBe('Ended 1 link.');
  expect(await shelf.output('raftpad share --end all')).toBe('Ended 4 links.');
  expect(JSON.parse(await shelf.output('raftpad share --list --json'))).toEqual({ visits: [], port: null });
}

async function removeAndJoin(ana: Laptop): Promise<void> {
  expect(await shelf.output('raftpad status --check --group "Field team"')).toMatch(/Ana \(.*\): here/);
  await shelf.output('raftpad invite');
  const [invite] = (await shelf.output('raftpad invites')).split('\t');
  expect(await shelf.output(`raftpad invites --end ${invite}`)).toBe('Ended 1 invite.');
  const others = ana.member.status.cluster!.members.filter(({ name }) => name === 'Shelf');
  await ana.member.call('remove', { members: others.map(({ member }) => member), ...longTimeout });
  await expect.poll(() => shelf.log).toContain('was removed from the group “Field team” by Ana');
  expect(await shelf.run('raftpad status --check')).toMatchObject(unhealthy('raftpad join LINK'));
  expect(await shelf.output('raftpad status --data-dir /var/lib/raftpad')).toContain('was removed');

  expect(await shelf.output(`raftpad join ${await inviteOf(ana)}`)).toContain('Shelf is in the group “Field team”');
  await everyoneVotes([ana.member], 2);
}

async function rejoin(ana: Laptop, usedLink: string): Promise<void> {
  await shelf.killMember();
  await expect.poll(() => ana.member.output).toContain('The group has no majority');
  await ana.member.call('recover', { clusterName: 'Field team', lost: [] });
  await writeNote(ana.member, 'Later', 'after the loss');
  await shelf.startMember(`raftpad member --join ${usedLink}`, 'The group continued with Ana');
  await shelf.output('raftpad rejoin --yes');
  expect(await shelf.output('raftpad cat Later --committed')).toBe('after the loss');
  await everyoneVotes([ana.member], 2);
}

async function recover(ana: Laptop): Promise<void> {
  const earlier = shelf.log.length;
  await ana.kill();
  await expect.poll(() => shelf.log.slice(earlier)).toContain('The group has no majority without Ana');
  expect((await shelf.run('raftpad recover --away')).status, 'without a confirmation').toBe(77);
  expect(await shelf.output('raftpad recover --lost Ana --yes')).toContain('Shelf is in the group “Field team”');
}

async function startAnew(): Promise<void> {
  await shelf.killMember();
  await shelf.emptyMemberFolders();
  await shelf.startMember('raftpad member', 'is running');
  await shelf.output(`raftpad restore ${files}/camp.raftpad`);
  expect(await shelf.output('raftpad cat Boats')).toBe('Two boats');

  await shelf.killMember();
  await shelf.emptyMemberFolders();
  await shelf.startMember(`raftpad member --name Shelf --create 'Field team'`, 'started the group');
  const bo = await lan.add('Bo');
  await bo.member.call('joinByInvite', { link: await shelf.output('raftpad invite') });
  await everyoneVotes([bo.member], 2);
  await bo.member.call('setName', { name: 'Shelf' });
  await expect.poll(() => shelf.output('raftpad mine')).toMatch(/^Shelf .*: not answered$/);
  expect(await shelf.output('raftpad mine Shelf')).toMatch(/: yours$/);
  await bo.member.call('setName', { name: 'Bo' });
  await expect.poll(() => shelf.output('raftpad mine')).toMatch(/^Bo /);
  expect(await shelf.run('raftpad remove bo')).toMatchObject(failure(77, '--yes'));
  await shelf.output('raftpad remove bo --yes');
  await bo.member.until('it is removed', ({ phase }) => phase.type === 'removed');
}
