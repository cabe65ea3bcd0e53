import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { subcommands } from '../../src/cli/subcommands.ts';
import { zipWithRawNames } from '../support/members/archives.ts';
import { writeFolder } from '../support/members/folders.ts';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { readText, writeNote } from '../support/members/notes.ts';
import { waitForExit, Shell } from './support/shell.ts';

const laptops = new Laptops();
let shelf: MemberProcess;
let shell: Shell;

beforeAll(async () => {
  [shelf] = (await laptops.cluster('Shelf')) as [MemberProcess];
  shell = Shell.of(shelf);
});
afterAll(() => laptops.close());

const failure = (status: number, words: string) => ({ status, stderr: expect.stringContaining(words) });

describe("the CLI's note commands", () => {
  it('new, append and cat take a title or an ID, and text from arguments or standard input', async () => {
    const id = (await shell.feed('Für 雨\r\nno line break', 'new', 'Shopping')).stdout.trim();
    await shell.output('append', 'shopping', '- [ ] Milk', '#food');
    expect(await shell.output('tasks', 'Shopping')).toBe('-\tShopping\tMilk #food\n');
    await shell.feed(Buffer.from('\ufeff-4 °C\r\nlast', 'utf16le'), 'append', id, '--committed');
    expect(await shell.output('cat', 'Shopping')).toBe('Für 雨\nno line break\n- [ ] Milk #food\n-4 °C\nlast\n');
    expect(await shell.output('list', '--tag', '#food')).toMatch(
      new RegExp(`^${id}\t[-0-9]{10} [:0-9]{5}\tShopping\n$`),
    );
    expect(await shell.output('search', 'milk', 'tag:food')).toContain(`${id}\tShopping\t`);
  });

  it('today reads and appends to a daily note, and only its first line creates it', async () => {
    const day = ['today', '--date', '2027-01-08'];
    expect(await shell.run(...day)).toMatchObject({ stderr: expect.stringContaining('has no note yet') });
    await shell.feed('', ...day, '-');
    expect((await shelf.call('notes.days', {})).dates).toEqual([]);
    await shell.output(...day, '- Fixed the pump');
    await shell.feed('- Order seals\n', ...day, '-');
    expect(await shell.output(...day)).toBe('- Fixed the pump\n- Order seals\n');
    expect(await shell.output('search', 'pump', 'by:Shelf', 'after:yesterday')).toContain('\t2027-01-08\t');
    expect(await shell.output('search', 'pump', 'before:yesterday')).toBe('');
    expect(await shell.run('today', '--date', '3/4/2027')).toMatchObject(failure(64, 'is not a day'));
  });

  it('new, append and call read files, including those written by Windows PowerShell', async () => {
    const files = { utf8: '买牛\n', utf16: Buffer.from('\ufeffGröße\r\n', 'utf16le'), json: '{"named":"Sizes"}' };
    const folder = await writeFolder(await laptops.folder(), files);
    const file = (name: string) => ['--file', path.join(folder, name)];
    expect(await shell.run('new', 'Sizes', ...file('missing'))).toMatchObject(failure(66, 'could not be read'));
    expect(await shell.run('new', 'Sizes', 'text', ...file('utf8'))).toMatchObject(failure(64, 'too many'));
    await shell.output('new', 'Sizes', ...file('utf8'));
    await shell.output('append', 'Sizes', ...file('utf16'));
    expect(await shell.output('cat', 'Sizes')).toBe('买牛\nGröße\n');
    expect(JSON.parse(await shell.output('call', 'notes.list', ...file('json'))).notes).toHaveLength(1);
  });

  it('input with a NUL is refused by every command that reads text', async () => {
    const unmarked = Buffer.from('ok\n', 'utf16le');
    const folder = await writeFolder(await laptops.folder(), { 'out.txt': unmarked });
    const file = path.join(folder, 'out.txt');
    const note = await writeNote(shelf, 'Output');
    const refusal = failure(64, '--encoding utf-16le');
    expect(await shell.run('new', 'Refused', '--file', file)).toMatchObject(refusal);
    expect(await shell.feed(unmarked, 'append', note)).toMatchObject(refusal);
    expect(await shell.feed('a\0b', 'append', note, '--encoding', 'cp850')).toMatchObject(refusal);
    expect(await shell.run('import', file)).toMatchObject({ status: 64, stderr: expect.stringContaining('NUL') });
    expect([await readText(shelf, note), await shell.output('search', 'Refused')]).toEqual(['', '']);
    await shell.output('import', file, '--encoding', 'utf-16le');
    expect(await shell.output('cat', 'out')).toBe('ok\n');
  });

  it('--encoding names the encoding of a file or pipe, unless a byte order mark does', async () => {
    const price = Buffer.from('3 \x80\n', 'latin1');
    const file = path.join(await writeFolder(await laptops.folder(), { 'Fare.txt': price }), 'Fare.txt');
    expect(await shell.run('new', 'Prices', '--file', file)).toMatchObject(
      failure(64, 'another encoding, or a damaged byte'),
    );
    for (const command of [['new', 'Prices', '--file'], ['import']])
      expect(await shell.run(...command, file, '--encoding', 'ansi')).toMatchObject(
        failure(64, 'not a known encoding'),
      );
    await shell.output('new', 'Prices', '--file', file, '--encoding', 'windows-1252');
    await shell.feed(Buffer.from('d6d0cec40a', 'hex'), 'append', 'Prices', '--encoding', 'gbk');
    await shell.feed(Buffer.from('\ufeffß\n', 'utf16le').swap16(), 'append', 'Prices', '--encoding', 'gbk');
    expect(await shell.feed(Buffer.of(0xd6), 'append', 'Prices', '--encoding', 'gbk')).toMatchObject(
      failure(64, 'GBK'),
    );
    expect(await shell.output('cat', 'Prices')).toBe('3 €\n中文\nß\n');
  });

  it('import leaves out a file of unknown encoding until --encoding names it', async () => {
    const text = 'Lunch £20, taxi £8\n';
    const files = { 'Receipts.txt': Buffer.from(text, 'latin1'), 'Claim.md': '[costs](Receipts.txt)\n' };
    const folder = await writeFolder(await laptops.folder(), files);
    const refusal = { status: 64, stderr: expect.stringMatching(/Receipts\.txt.*not valid UTF-8[^]*--encoding/) };
    expect(await shell.run('import', path.join(folder, 'Receipts.txt'))).toMatchObject(refusal);
    expect(await shell.run('import', folder)).toMatchObject(refusal);
    expect(await shell.run('cat', 'Receipts')).toMatchObject({ stdout: '' });
    expect(await shell.output('import', folder, '--encoding', 'windows-1252')).toContain('Imported 1 note.');
    expect(await shell.output('cat', 'Receipts')).toBe(text);
    expect(await shell.output('cat', 'Claim')).toBe('[[Receipts|costs]]\n');
  });

  it('import refuses to guess the titles in a ZIP file', async () => {
    const name = Buffer.from('bbe1d2e9bcc7c2bcbacdcfeec4bfbcc6bbae', 'hex');
    const folder = await writeFolder(await laptops.folder(), { 'Old.zip': await zipWithRawNames([name], 'Text') });
    const zip = path.join(folder, 'Old.zip');
    expect(await shell.run('import', zip)).toMatchObject(failure(64, 'Extract it'));
    expect(await shell.run('import', zip, '--encoding', 'windows-1252')).toMatchObject(failure(64, 'Extract it'));
    await shell.output('import', zip, '--encoding', 'gbk');
    expect(await shell.output('cat', '会议记录和项目计划')).toContain('Text');
  });

  it('a lone CSV file and an overlong title get a plain message', async () => {
    const folder = await writeFolder(await laptops.folder(), { 'Costs.csv': 'a,b\n' });
    expect(await shell.run('import', path.join(folder, 'Costs.csv'))).toMatchObject(
      failure(64, 'paste them into a note'),
    );
    expect(await shell.run('new', 'x'.repeat(201), 'Text')).toMatchObject(failure(64, 'one line of at most 200'));
  });

  it('a command either works or gives advice when PowerShell has stripped -- or quotes', async () => {
    await writeNote(shelf, 'Small', 'tents');
    await writeNote(shelf, 'Large', 'tents draft');
    expect(await shell.output('search', 'tents', '-draft')).toMatch(/^\S+\tSmall\t.*\n$/);
    expect(await shell.run('append', 'Small', '--draft')).toMatchObject(failure(64, "'--' before it, with the quotes"));
    expect(await shell.run('call', 'tags.notes', '{tag:travel}')).toMatchObject(failure(64, '--file'));
  });

  it('append adds whole lines while its input stays open', async () => {
    const note = await writeNote(shelf, 'Stream');
    const child = shell.start('append', 'Stream');
    const end = waitForExit(child);
    child.stdin.write('one\ntw');
    await expect.poll(() => readText(shelf, note)).toBe('one\n');
    child.stdin.end('o\n');
    expect((await end).status).toBe(0);
    expect(await shell.output('cat', note)).toBe('one\ntwo\n');
  });

  it('different failures have different exit statuses, and an ambiguous title lists its candidates', async () => {
    const twins = [await writeNote(shelf, 'Twin'), await writeNote(shelf, 'Twin')];
    const ambiguous = await shell.run('append', 'Twin', 'text', '--json');
    expect(JSON.parse(ambiguous.stdout)).toMatchObject({ error: { status: 67, candidates: [{}, {}] } });
    for (const note of twins) expect(ambiguous).toMatchObject(failure(67, note));
    expect(await shell.run('cat', 'Twi')).toMatchObject(failure(66, 'similar title'));
    expect(await shell.run('cat', 'Two', 'words')).toMatchObject(failure(64, 'quotes'));
    expect(await shell.feed(Buffer.from([0xfc, 0x0a]), 'append', twins[0]!)).toMatchObject(failure(64, 'UTF-8'));
    expect(await shell.run('call', 'status', '{')).toMatchObject(failure(64, 'not JSON'));
    expect(await shell.run('list', '--data-dir', await laptops.folder())).toMatchObject(failure(69, 'No member'));
  });

  it('control sequences are escaped in a terminal, but written unchanged to a pipe', { tags: 'linux' }, async () => {
    const text = 'alarm \x1b]0;title\x07 \x9b2J\n';
    const note = await writeNote(shelf, 'Escape \x1b[31m', text);
    expect((await shell.onTerminal('', 'cat', note)).stdout).toBe('alarm \\x1b]0;title\\x07 \\x9b2J\r\n');
    expect(await shell.output('cat', note)).toBe(text);
    expect(await shell.output('list')).toContain('Escape \\x1b[31m');
    expect(await shell.output('cat', note, '--json')).toContain('\\u009b2J');
  });

  it('line separators and direction overrides in a title are escaped', async () => {
    await writeNote(shelf, 'Invoice\u202efdp\u2028x\u2067y', 'Text');
    for (const options of [[], ['--json']])
      expect(await shell.output('list', ...options)).toContain(String.raw`Invoice\u202efdp\u2028x\u2067y`);
  });

  it('a closed pipe is not an error', async () => {
    const note = await writeNote(shelf, 'Long', 'a line\n'.repeat(100_000));
    const child = shell.start('cat', note);
    child.stdout.once('data', () => child.stdout.destroy());
    expect(await waitForExit(child)).toMatchObject({ status: 0, stderr: '' });
  });

  it('backup expands ~, and asks before overwriting a file that is not a backup', async () => {
    const home = await writeFolder(await laptops.folder(), { 'Oars.txt': 'Four oars\n' });
    const own = new Shell({ RAFTPAD_DATA_DIR: shelf.dataDirectory, HOME: home, USERPROFILE: home });
    const file = (await own.output('backup', '~')).trim();
    expect(path.dirname(file)).toBe(home);
    expect(await shelf.call('backup.inspect', { path: file })).toMatchObject({ clusterName: 'Field team' });
    expect(await own.run('backup', '~/Oars.txt')).toMatchObject(failure(77, '--yes'));
  });

  it("every subcommand's help includes an example", async () => {
    const helps = await Promise.all(subcommands.map(({ name }) => shell.output(name, '--help')));
    for (const [i, { name }] of subcommands.entries())
      expect(helps[i]).toMatch(new RegExp(`--json[^]*Examples?:[^]*raftpad ${name}`));
  });
});

it(
  'the CLI finds either the app or a headless member, and refuses to guess if both are running',
  { tags: 'linux' },
  async () => {
    const home = await laptops.folder();
    const own = new Shell({ HOME: home, XDG_CONFIG_HOME: '', XDG_DATA_HOME: '' });
    const start = async (folder: string, clusterName: string): Promise<void> => {
      await mkdir(path.join(home, folder), { recursive: true });
      const member = await laptops.startIn(path.join(home, folder), { name: 'Ana' });
      await member.call('create', { clusterName });
      await writeNote(member, 'Plan', `of ${clusterName}`);
    };
    expect(await own.run('status')).toMatchObject(failure(69, 'No member'));
    await start('.config/Raftpad/member-2', 'Class');
    expect(await own.output('cat', 'Plan')).toBe('of Class');
    expect(await own.output('status')).toContain('is in the group “Class”');

    await start('.local/share/raftpad/member', 'Home');
    const { status, stderr } = await own.run('cat', 'Plan');
    expect([status, stderr]).toEqual([67, expect.stringMatching(/--group[^]*“Home”[^]*“Class”/)]);
    expect(await own.output('cat', 'Plan', '--group', 'Home')).toBe('of Home');
    for (const command of ['status', 'invite'])
      expect(await own.run(command)).toMatchObject(failure(67, 'Several members'));
    expect(await own.output('status', '--group', 'home')).toContain('is in the group “Home”');
  },
);
