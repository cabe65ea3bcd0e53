import { once } from 'node:events';
import { watch } from 'node:fs';
import { readdir, stat, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { supportedFeatureLevel } from '../../src/notes/supported-level.ts';
import { markdownIn, writeFolder, type FolderContents } from '../support/members/folders.ts';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { appendText, readText, writeNote } from '../support/members/notes.ts';

describe('A member', () => {
  const laptops = new Laptops();
  let ana: MemberProcess;
  const folderOf = async (files: FolderContents) => writeFolder(await laptops.folder(), files);
  const list = async () => (await ana.call('notes.list', {})).notes;
  const idOf = async (title: string) => (await list()).find((line) => line.title === title)!.note;

  beforeAll(async () => {
    ana = (await laptops.cluster('Ana'))[0]!;
    await ana.until('the level has risen', ({ cluster }) => cluster?.featureLevel.current === supportedFeatureLevel);
  });
  afterEach(async () => {
    for (const { note } of await list()) await ana.call('notes.delete', { note });
  });
  afterAll(() => laptops.close());

  it('lists imported notes under their original dates until they are edited, and exports those dates', async () => {
    await writeNote(ana, 'Today', 'text');
    const path = await folderOf({
      'Old.md': `---\nupdated: 2019-02-01 12:00Z\n---\n${'long '.repeat(30_000)}`,
      'Empty.md': '',
      'Bear.textbundle/text.md': 'text',
      'Bear.textbundle/info.json': '{"net.shinyfrog.bear":{"modificationDate":"2024-06-01T12:00:00Z"}}',
    });
    await utimes(join(path, 'Empty.md'), new Date(), new Date('2021-01-01T12:00Z'));
    await ana.call('notes.import', { path });
    const [today, ...imported] = await list();
    expect(today?.title).toBe('Today');
    expect(
      imported.map(({ title, changedAtMs }) => `${title} ${new Date(changedAtMs).toISOString().slice(0, 13)}`),
    ).toEqual(['Bear 2024-06-01T12', 'Empty 2021-01-01T12', 'Old 2019-02-01T12']);
    const { folder } = await ana.call('notes.export', { path: await laptops.folder() });
    expect((await stat(join(folder, 'Old.md'))).mtime).toEqual(new Date('2019-02-01T12:00Z'));
    await appendText(ana, await idOf('Old'), '!');
    await expect.poll(async () => (await list())[0]?.title).toBe('Old');
  });

  it('pins the notes that were pinned in Bear', async () => {
    const path = await folderOf({
      'Keys.textbundle/text.md': '# Keys',
      'Keys.textbundle/info.json': '{"net.shinyfrog.bear":{"pinned":1}}',
      'Lunch.textbundle/text.md': '# Lunch',
      'Lunch.textbundle/info.json': '{"net.shinyfrog.bear":{"pinned":0,"pinnedDate":"2024-06-01T12:00:00Z"}}',
    });
    await ana.call('notes.import', { path, committed: true });
    expect((await list()).filter(({ pinned }) => pinned).map(({ title }) => title)).toEqual(['Keys']);
  });

  it('recognises a note that starts with its title in its own export', async () => {
    await writeNote(ana, 'Plan', '# Plan\n\nMonday');
    const { folder } = await ana.call('notes.export', { path: await laptops.folder() });
    expect(await ana.call('notes.import', { path: folder })).toMatchObject({ imported: [], skipped: 1 });
  });

  it('recognises a note whose file repeated the title twice', async () => {
    const path = await folderOf({ 'Twice.md': Buffer.from('# Twice\n\n# Twice\n\n£8', 'latin1') });
    await ana.call('notes.import', { path, encoding: 'windows-1252' });
    expect(await ana.call('notes.import', { path, encoding: 'windows-1252' })).toMatchObject({ skipped: 1 });
  });

  it('previews a line of each ambiguous file, and reads only those files in the chosen encoding', async () => {
    const path = await folderOf({
      'Tea.md': Buffer.from('Menu\r\n\xd7\xe0\xe9\r\nend', 'latin1'),
      'Plain.md': 'Größe',
      'Marked.md': Buffer.from('\ufeffGröße', 'utf16le'),
    });
    const samples = async (encoding?: string) => (await ana.call('notes.previewImport', { path, encoding })).samples;
    expect(await samples()).toMatchObject([{ file: 'Tea.md' }]);
    expect(await samples('Windows-1251')).toEqual([{ file: 'Tea.md', encoding: 'windows-1251', line: 'Чай' }]);
    await expect(samples('ansi')).rejects.toMatchObject({ code: 'invalid-request' });
    await ana.call('notes.import', { path, encoding: 'windows-1251' });
    const texts = ['Tea', 'Plain', 'Marked'].map(async (title) => readText(ana, await idOf(title)));
    expect(await Promise.all(texts)).toEqual(['Menu\nЧай\nend', 'Größe', 'Größe']);
  });

  it('imports a misread file again if its encoding is chosen, but only once', async () => {
    const path = await folderOf({
      'Torn.md': Buffer.concat([Buffer.from('Größe '), Buffer.of(0xe4), Buffer.from(' für zwei')]),
    });
    const imported = async (encoding?: string) =>
      (await ana.call('notes.import', { path, mark: ' 2', encoding })).imported;
    expect([await imported(), await imported('utf-8'), await imported('utf-8'), await imported()]).toEqual([
      ['Torn'],
      ['Torn 2'],
      [],
      [],
    ]);
    expect(await readText(ana, await idOf('Torn 2'))).toBe('Größe \ufffd für zwei');
  });

  it('previews an import, and reports the folders or turns them into tags', async () => {
    const path = await folderOf({ 'Harbour/Q1 plans/Offer.md': '500', '2024/Code.md': '```\nopen', 'a.pdf': '' });
    const before = await list();
    expect(await ana.call('notes.previewImport', { path })).toEqual({
      titles: ['Code', 'Offer'],
      otherFiles: 1,
      folderTags: ['Harbour/Q1-plans', '_2024'],
      remarks: [],
      samples: [],
    });
    expect(await list()).toHaveLength(before.length);
    await ana.call('notes.import', { path, folderTags: true });
    expect((await ana.call('tags.notes', { tag: 'harbour' })).notes).toEqual([await idOf('Offer')]);
    expect((await ana.call('tags.notes', { tag: '_2024' })).notes).toEqual([await idOf('Code')]);

    const { remarks } = await ana.call('notes.import', { path: await folderOf({ 'Airport/Contract.md': '900' }) });
    expect(remarks).toEqual([{ kind: 'folder', file: 'Airport' }]);
    expect(await readText(ana, await idOf('Contract'))).toBe('900');
  });

  it('rewrites links to match the exported file names', async () => {
    for (const title of ['Plan', 'Plan?', 'Meeting: 3 May', 'C# [1]']) await writeNote(ana, title, 'text');
    const kept = '[[plan]] [[Missing?]] `[[Plan?]]`';
    await writeNote(ana, 'Index', `${kept} ![[Plan?#Day]] [[C# ［1］|C]]\n\n| [[Meeting: 3 May]] |\n|-|`);
    const files = await markdownIn((await ana.call('notes.export', { path: await laptops.folder() })).folder);
    expect(files['Index.md']).toBe(
      `${kept} ![[Plan (2)#Day|Plan?]] [C](C%23%20%5B1%5D.md)\n\n| [[Meeting 3 May\\|Meeting: 3 May]] |\n|-|`,
    );
    expect(Object.keys(files)).toEqual(expect.arrayContaining(['Plan (2).md', 'C# [1].md', 'Meeting 3 May.md']));
  });

  it('exports each link to the file of the note that it opens', async () => {
    const older = await writeNote(ana, 'Rota', 'older');
    await writeNote(ana, 'Rota', 'newer');
    await ana.call('notes.rename', { note: await writeNote(ana, 'Draft', 'text'), title: 'Offer?' });
    await writeNote(ana, 'Index', '[[Rota]] [a](Old/Rota.md#Day) [[Draft]] [b][1]\n\n[1]: Draft.md');
    const files = await markdownIn((await ana.call('notes.export', { path: await laptops.folder() })).folder);
    expect(files['Rota (2).md']).toBe(await readText(ana, older));
    expect(files['Index.md']).toBe(
      '[[Rota (2)|Rota]] [a](Rota%20%282%29.md#Day) [[Offer|Draft]] [b][1]\n\n[1]: Offer.md',
    );
  });

  it('keeps old and imported links apart when an import reuses a former title', async () => {
    await ana.call('notes.rename', { note: await writeNote(ana, 'Minutes', 'text'), title: 'March' });
    const roof = await writeNote(ana, 'Roof', '[[Minutes]]');
    await ana.call('notes.import', { path: await folderOf({ 'Agenda.md': '[[Minutes]]', 'Minutes.md': 'April' }) });
    await expect.poll(() => readText(ana, roof)).toBe('[[March]]');
    expect(await readText(ana, await idOf('Agenda'))).toBe('[[Minutes]]');
  });

  it('removes the hidden folder of an export that was killed', async () => {
    const files = Array.from({ length: 100 }, (_, count) => [`${count}.md`, 'text'] as const);
    await ana.call('notes.import', { path: await folderOf(Object.fromEntries(files)) });
    const path = await laptops.folder();
    const watcher = watch(path);
    ana.call('notes.export', { path }).catch(() => undefined);
    await once(watcher, 'change').finally(() => watcher.close());
    await ana.end('SIGKILL');
    ana = await laptops.restart(ana);
    await expect.poll(async () => (await readdir(path)).filter((name) => name.startsWith('.'))).toEqual([]);
  });
});
