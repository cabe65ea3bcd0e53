import { join } from 'node:path';
import jsQR from 'jsqr';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { writeFolder } from '../support/members/folders.ts';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { writeNote } from '../support/members/notes.ts';
import { Shell } from './support/shell.ts';

const laptops = new Laptops();
let shelf: MemberProcess;
let desk: MemberProcess;
let shell: Shell;

beforeAll(async () => {
  [shelf, desk] = (await laptops.cluster('Shelf', 'Desk')) as [MemberProcess, MemberProcess];
  shell = Shell.of(shelf);
  await writeNote(shelf, 'Shopping', 'Milk #home/food');
});
beforeEach(async () => {
  for (const { visit } of (await shelf.call('visits.list', {})).visits) await shelf.call('visits.end', { visit });
});
afterAll(() => laptops.close());

/**
 * Scans the QR code as a camera would see it on a dark terminal: each character is two pixels high, and blocks are
 * light.
 */
function scan(output: string): string | undefined {
  const scale = 4;
  const lines = output.split('\n').filter((line) => line.startsWith('█') || line.startsWith('▀'));
  const width = lines[0]!.length * scale;
  const height = 2 * lines.length * scale;
  const pixels = new Uint8ClampedArray(4 * width * height).map((_, at) => {
    const x = Math.floor(((at >> 2) % width) / scale);
    const y = Math.floor((at >> 2) / width / scale);
    return (y % 2 === 0 ? '█▀' : '█▄').includes(lines[y >> 1]![x]!) || at % 4 === 3 ? 255 : 0;
  });
  return jsQR(pixels, width, height, { inversionAttempts: 'dontInvert' })?.data;
}

describe('raftpad share', () => {
  it('says why a note is paused, shows its new words, and resumes it', async () => {
    const note = await writeNote(shelf, 'Offer', 'Price\n\n900 %%or 700%%');
    const cut = (from: number) => shelf.call('notes.edit', { note, splices: [{ from, to: from + 2, insert: '' }] });
    await shell.run('share', note);
    await cut(19);
    expect((await shell.run('share', '--list')).stderr).toMatch(/Paused: “Offer”.* line 3 has no partner/);
    await cut(11);
    expect((await shell.run('share', '--list')).stderr).toMatch(/lost a mark.*\n +New words in line 3: 900 or 700\n/);
    await expect.poll(async () => (await shell.run('share', '--now', note)).stdout).toBe('The note is shared.\n');
    expect((await shell.run('share', '--list')).stderr).toBe('');
    await shelf.call('notes.delete', { note });
  });

  it('prints a link, its QR code and what it exposes', async () => {
    const { stdout, stderr } = await shell.run('share', 'shopping', '--write', '--for', 'day');
    const [link] = (await shelf.call('visits.list', {})).visits;
    expect([link!.access, link!.expiresAtMs - link!.createdAtMs]).toEqual(['write', 86_400_000]);
    expect(stdout).toBe(`${link!.urls[0]}\n`);
    expect(scan(stderr)).toBe(link!.urls[0]);
    expect(stderr).toMatch(/can read and edit this note[^]*tampers with this network[^]*under the name Shelf/);
  });

  it('extends a link without changing its URL', async () => {
    const { visit, urls, expiresAtMs } = await shelf.call('visits.create', { scope: { type: 'all' } });
    expect((await shell.run('share', '--extend', visit, '--for', 'day')).stdout).toMatch(/^The link now ends at /);
    expect((await shelf.call('visits.list', {})).visits).toMatchObject([
      { urls, expiresAtMs: expiresAtMs + 86_400_000 },
    ]);
  });

  it("reports other laptops' links, notes with an unfinished tag, and notes that a command has just shared", async () => {
    const { visit } = await desk.call('visits.create', { scope: { type: 'tag', tag: 'work' } });
    await expect.poll(() => shelf.call('visits.list', {})).toHaveProperty('elsewhere');
    expect((await shell.run('new', 'Offer', '#work')).stderr).toContain('Visitors can now see “Offer”.');

    const note = await writeNote(shelf, 'Plan', '#wor');
    await shelf.call('notes.edit', { note, splices: [{ from: 4, to: 4, insert: 'k' }] });
    const { epoch, version } = await shelf.call('notes.open', { note });
    await shelf.call('presence.show', { selection: { note, epoch, version, anchor: 5, head: 5 } });
    expect(await shell.run('share', '--list')).toMatchObject({
      stdout: '',
      stderr: expect.stringMatching(/^Desk shares #work to read, until [^]*is finished: “Plan”/),
    });
    expect((await shell.run('share', '--now', 'Plan')).stdout).toBe('The note is shared.\n');
    expect((await shell.run('share', '--end', visit)).stderr).toContain('Only Desk can end this link.');

    const path = await writeFolder(await laptops.folder(), { 'Work/Tents.md': 'Two', 'Diary.md': 'Rain' });
    const { notes } = await shelf.call('visits.preview', { step: { type: 'import', path, folderTags: true } });
    expect(notes).toEqual([{ note: null, title: 'Tents' }]);
    expect((await shell.run('import', path, '--folder-tags')).stderr).toContain('now see “Tents”.');
    const backup = await shelf.call('backup.save', { path: join(path, 'all.raftpad') });
    const again = await shelf.call('visits.preview', { step: { type: 'import-backup', path: backup.path } });
    expect(again.notes.map(({ title }) => title).sort()).toEqual(['Offer', 'Plan', 'Tents']);
    await desk.call('visits.end', { visit });
  });

  it.each([
    [[], 64, 'Specify one of'],
    [['Shopping', '--all'], 64, 'Specify one of'],
    [['--all', '--for', 'month'], 64, 'hour, day or week'],
    [['--tag', ''], 64, 'tag'],
    [['Shoping'], 66, 'No note has the title'],
    [['--extend', 'nothing'], 66, 'No link has the ID'],
    [['--extend', 'nothing', '--write'], 64, 'applies only to a new link'],
    [['--all', '--write', '--suggest'], 64, 'not both'],
    [['--end', 'nothing'], 66, 'No link has the ID'],
  ])('fails without creating a link, given the arguments %j', async (args, status, words) => {
    expect(await shell.run('share', ...args)).toMatchObject({ status, stderr: expect.stringContaining(words) });
    expect((await shelf.call('visits.list', {})).visits).toEqual([]);
  });
});
