import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { imageSize } from 'image-size';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { png } from '../support/members/images.ts';
import { writeNote } from '../support/members/notes.ts';
import { reviewed, saveWordFile, withBody } from '../word/support/reviewed.ts';
import { Shell } from './support/shell.ts';

describe('raftpad import of a Word file', () => {
  const laptops = new Laptops();
  const photo = png(4, 3);
  const image = `![Map](attachments/${photo.name})`;
  const pictures = new Map([
    [photo.name, { type: 'png', bytes: new Uint8Array(photo.content), width: 4, height: 3 } as const],
  ]);
  let shelf: MemberProcess;
  let shell: Shell;
  let folder: string;

  beforeAll(async () => {
    shelf = await laptops.start({ name: 'Shelf' });
    await shelf.call('create', { clusterName: 'Camp' });
    shell = Shell.of(shelf);
    folder = await laptops.folder();
  });
  afterAll(() => laptops.close());

  const at = (name: string): string => path.join(folder, name);

  it('creates one note with its images, and says what it simplified', async () => {
    const file = await saveWordFile(at('Plan.docx'), await reviewed(`So $x$\n\n${image}`, { pictures }));
    const stdout = 'Imported 1 note.\n  Plan.docx: simplified (formulas)\n';
    expect(await shell.run('import', file)).toMatchObject({ status: 0, stdout });
    const { note } = (await shelf.call('notes.list', {})).notes.find(({ title }) => title === 'Plan')!;
    expect((await shelf.call('notes.read', { note })).text).toBe(`So $x$\n\n${image}\n`);
    expect(await shelf.call('notes.import', { path: file })).toMatchObject({ imported: [], skipped: 1, images: 1 });
  });

  it("imports a review only once, including a suggested image, and warns that the note's text differs", async () => {
    const note = await writeNote(shelf, 'Meeting', 'We meet at nine.\n\nAdded later.');
    const picture = image.replace('Map', '');
    const file = await saveWordFile(at('Review.docx'), await reviewed(`We meet at ⟪nine⟫⟦${picture}⟧.`, { pictures }));
    expect(await shell.run('import', file, '--review', 'Meeting')).toEqual({
      status: 0,
      stdout: 'Added 1 suggestion and 0 comments.\n',
      stderr: expect.stringMatching(/note: “.*Added later.*as a new note/s),
    });
    expect(await shelf.call('reviews.import', { note, path: file, committed: true })).toMatchObject({
      suggestions: 0,
      skipped: 1,
    });
    expect((await shelf.call('suggestions.list', { note })).suggestions).toMatchObject([
      { by: 'Bo', before: 'nine', after: picture },
    ]);
  });

  it('does not reimport a tracked change that was rejected', async () => {
    const note = await writeNote(shelf, 'Fees', 'It costs nine euros.');
    const file = await saveWordFile(at('Fees.docx'), await reviewed('It costs ⟪nine⟫⟦ten⟧ euros.'));
    await shelf.call('reviews.import', { note, path: file });
    const [first] = (await shelf.call('suggestions.list', { note })).suggestions;
    await shelf.call('suggestions.reject', { note, suggestion: first!.suggestion });
    expect((await shell.run('import', file, '--review', 'Fees')).stdout).toMatch(/^Added 0 .*\nSkipped 1 .*Reopen/);
  });

  it('warns if the note from an earlier import has changed', async () => {
    const file = await saveWordFile(at('Rules.docx'), await reviewed('No dogs'));
    await shelf.call('notes.import', { path: file });
    const { note } = (await shelf.call('notes.list', { named: 'Rules' })).notes[0]!;
    await shelf.call('notes.rename', { note, title: 'Pets' });
    expect((await shell.run('import', file)).stdout).toBe('Imported 1 note.\n  Rules.docx: imported before (Pets)\n');
  });

  it('stores only the visible part of a cropped image', async () => {
    const parts = await reviewed(image, { pictures });
    const body = parts['word/document.xml']!.replace('<a:srcRect/>', '<a:srcRect l="50000"/>');
    const file = await saveWordFile(at('Cropped.docx'), { ...parts, 'word/document.xml': body });
    await shell.run('import', file);
    const { note } = (await shelf.call('notes.list', { named: 'Cropped' })).notes[0]!;
    const attachments = path.join((await shelf.call('notes.export', { note, path: folder })).folder, 'attachments');
    const [name] = await readdir(attachments);
    expect(imageSize(await readFile(path.join(attachments, name!)))).toMatchObject({ width: 2, height: 3 });
  });

  it('does not load an image that is stored outside the file', async () => {
    await writeFile(at('outside.png'), photo.content);
    const parts = await reviewed(image, { pictures });
    const list = 'word/_rels/document.xml.rels';
    const linked = parts[list]!.replace(
      /"media\/[^"]*"/,
      `"${pathToFileURL(at('outside.png')).href}" TargetMode="External"`,
    );
    const file = await saveWordFile(at('Linked.docx'), { ...parts, [list]: linked });
    expect(await shelf.call('notes.import', { path: file })).toMatchObject({
      images: 0,
      remarks: [{ detail: 'linked-images' }],
    });
  });

  it('skips a Word file inside an imported folder', async () => {
    const vault = await laptops.folder();
    await saveWordFile(path.join(vault, 'Inner.docx'), await reviewed('Tents'));
    expect(await shelf.call('notes.import', { path: vault })).toMatchObject({
      imported: [],
      remarks: [{ kind: 'other-file' }],
    });
  });

  const compoundFile = (stream: string): Buffer =>
    Buffer.concat([Buffer.from('d0cf11e0a1b11ae1', 'hex'), Buffer.from(stream, 'utf16le')]);
  const bytesWith = async (body: string): Promise<Buffer> =>
    readFile(await saveWordFile(at('draft'), await withBody(body)));

  it.each([
    ['Locked.docx', 'password-protected', () => Promise.resolve(compoundFile('EncryptedPackage'))],
    ['Old.doc', 'old .doc format', () => Promise.resolve(compoundFile('WordDocument'))],
    ['Truncated.docx', 'incomplete', async () => (await bytesWith('')).subarray(0, 3000)],
    ['Embedded.docx', 'cannot show', () => bytesWith('<w:altChunk/>')],
    ['Huge.docx', 'too large', () => bytesWith(' '.repeat(33 * 2 ** 20))],
    ['Endless.docx', 'too large', () => bytesWith('<w:p/>'.repeat(100_001))],
  ])('refuses %s', async (name, reason, content) => {
    await writeFile(at(name), await content());
    expect(await shell.run('import', at(name))).toMatchObject({ status: 1, stderr: expect.stringContaining(reason) });
  });
});
