import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { markdownIn } from '../support/members/folders.ts';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { addImage, png } from '../support/members/images.ts';
import { writeNote } from '../support/members/notes.ts';
import { paragraphsIn, partsOf, picturesIn } from '../word/support/word-parts.ts';
import { Shell } from './support/shell.ts';

describe('raftpad export', () => {
  const laptops = new Laptops();
  /** Large enough to need several `files.read` calls. */
  const photo = png(4, 3, 500_000);
  let shelf: MemberProcess;
  let shell: Shell;
  let folder: string;

  beforeAll(async () => {
    shelf = await laptops.start({ name: 'Shelf' });
    await shelf.call('create', { clusterName: 'Camp' });
    shell = Shell.of(shelf);
    folder = await laptops.folder();
    await addImage(shelf, photo);
    await writeNote(shelf, 'Plan: day 1', `{==Tents==}{>>Two?<<} ${photo.markdown}`);
    await writeNote(shelf, 'Budget', '```mermaid\npie\n```');
    await writeNote(shelf, 'Private', '{==Diary==}{>>"Diary" → "Log"<<}\n> **Bo · 2026-03-14 09:30**\n> Journal\n');
  });
  afterAll(() => laptops.close());

  const toWord = (target: string, ...args: string[]) => shell.run('export', target, '--format', 'docx', ...args);
  const partsAt = async (file: string) => partsOf(await readFile(path.join(folder, file)));

  it('writes a note with its images and comments as a Word file, without overwriting anything', async () => {
    await writeFile(path.join(folder, 'Plan day 1.docx'), 'mine');
    const stdout = `${path.join(folder, 'Plan day 1 (2).docx')}\n`;
    expect(await toWord(folder, '--note', 'Plan: day 1', '--comments')).toEqual({ status: 0, stdout, stderr: '' });
    const parts = await partsAt('Plan day 1 (2).docx');
    expect(picturesIn(parts).map((bytes) => bytes.equals(photo.content))).toEqual([true]);
    expect(paragraphsIn(parts['word/comments.xml'])).toEqual(['Two?']);
    expect(await readFile(path.join(folder, 'Plan day 1.docx'), 'utf8')).toBe('mine');
  });

  it('needs --yes for a Word file, but not for Markdown, if a remark’s mark has no partner', async () => {
    const note = await writeNote(shelf, 'Offer', 'Price\n\n900 %%or 700');
    const target = path.join(folder, 'Offer.docx');
    const refused = await toWord(target, '--note', note);
    expect([refused.status === 0, existsSync(target)]).toEqual([false, false]);
    expect(refused.stderr).toMatch(/Offer, line 3\n.*--yes/);
    expect((await toWord(target, '--note', note, '--yes')).stdout).toBe(`${target}\n`);
    expect((await shell.run('export', await laptops.folder(), '--note', note)).status).toBe(0);
    await shelf.call('notes.delete', { note });
  });

  it('leaves remarks out of Markdown only with --for-others, which needs --yes for a mark without a partner', async () => {
    const note = await writeNote(shelf, 'Offer', '{==900==}{>>Too low<<} %%or 700');
    const exported = async (...args: string[]) => shell.run('export', await laptops.folder(), '--note', note, ...args);
    const complete = await shelf.call('notes.export', { path: await laptops.folder(), note });
    expect(await markdownIn(complete.folder)).toEqual({ 'Offer.md': '{==900==}{>>Too low<<} %%or 700' });
    expect(await exported('--for-others')).toMatchObject({
      stdout: '',
      stderr: expect.stringMatching(/line 1.*--yes/s),
    });
    const { stdout, stderr } = await exported('--for-others', '--yes');
    expect(await markdownIn(stdout.trim())).toEqual({ 'Offer.md': '900 ' });
    expect(stderr).toBe('Left out the remarks in 1 note.\nLeft out the comments and suggestions in 1 note.\n');
    await shelf.call('notes.delete', { note });
  });

  it('leaves a title’s remark out of a Word file and its name, and says so', async () => {
    const note = await writeNote(shelf, 'Quote %%go down to 700%% 2', 'Price');
    const { stdout, stderr } = await toWord(folder, '--note', note);
    expect(stdout).toBe(`${path.join(folder, 'Quote 2.docx')}\n`);
    expect(stderr).toContain('1 × hidden remarks');
    const parts = await partsAt('Quote 2.docx');
    expect(parts['word/document.xml']).toContain('>Quote 2<');
    expect(JSON.stringify(parts)).not.toContain('go down');
    await shelf.call('notes.delete', { note });
  });

  it('writes the selected notes in order, and reports what the file leaves out', async () => {
    const { stderr } = await toWord(path.join(folder, 'new', 'Two.docx'), '--note', 'budget', '--note', 'Plan: day 1');
    const lines = paragraphsIn((await partsAt('new/Two.docx'))['word/document.xml']);
    expect(lines.slice(0, 4)).toEqual(['Camp', 'Budget', 'Plan: day 1', 'Budget']);
    expect(stderr).toMatch(/1 × diagrams: .*\(in Budget\)\n {2}1 × comments: .*--comments/);
  });

  it('writes all notes, even if an image file is missing', async () => {
    await rm(path.join(shelf.dataDirectory, 'attachments', photo.name));
    expect(JSON.parse((await toWord(folder, '--json', '--comments')).stdout)).toEqual({
      path: path.join(folder, 'Camp.docx'),
      notes: 3,
      unsettled: [{ note: expect.any(String), title: 'Private', versions: 1, doubts: 0, suggestions: 1 }],
      losses: [
        { kind: 'missing-pictures', count: 1, notes: ['Plan: day 1'] },
        { kind: 'diagrams', count: 1, notes: ['Budget'] },
      ],
    });
  });

  it('writes several chosen notes as Markdown', async () => {
    const { stdout: written } = await shell.run('export', folder, '--note', 'Budget', '--note', 'Private');
    expect(Object.keys(await markdownIn(written.trim())).sort()).toEqual(['Budget.md', 'Private.md']);
  });

  it.each(['markdown', 'docx'])('lists the notes that still need review after exporting as %s', async (format) => {
    const { stderr } = await shell.run('export', await laptops.folder(), '--format', format);
    expect(stderr).toMatch(/still need review.*\n {2}Private: 1 × conflict, 1 × suggestion\n$/);
  });

  it('rejects an unknown format and an invalid destination', async () => {
    const usage = { status: 64, stderr: expect.stringContaining('docx for Word') };
    expect(await shell.run('export', folder, '--format', 'word')).toMatchObject(usage);
    await writeFile(path.join(folder, 'file'), '');
    const unwritable = { status: 73, stderr: expect.stringContaining('Nothing was saved') };
    expect(await toWord(path.join(folder, 'file'))).toMatchObject(unwritable);
  });
});
