import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { hash } from 'node:crypto';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { backupName } from '../../../renderer/screens/backups/backup-name.ts';
import { proposedFileName, safeFileName } from '../../../src/api/files/file-names.ts';
import { exportNotes, type ExportedNote } from '../../../src/import-export/export/note-export.ts';
import { icon, iconAddress, markdownIn } from '../../support/members/folders.ts';
import { latitude, withExif } from '../../support/members/photos.ts';
import { recordSyncs } from '../../support/recorded-syncs.ts';

function notesOf(...notes: readonly (readonly [title: string, text: string])[]): ExportedNote[] {
  return notes.map(([title, text]) => ({ note: title, title, warnings: 0, changedAtMs: 0, text: () => text }));
}

describe('A file name', () => {
  it.each([
    ['Camp', 'Camp'],
    ['实验记录 · 第三组 😀', '实验记录 · 第三组 😀'],
    ['a/b\\c: "d" <e>|f?*', 'a b c d e f'],
    ['../../etc/passwd', 'etc passwd'],
    ['.hidden', 'hidden'],
    ['ends with dots... ', 'ends with dots'],
    ['con', '_con'],
    ['NUL.txt', '_NUL.txt'],
    ['COM¹', '_COM¹'],
    ['CONOUT$', '_CONOUT$'],
    ['half\ud83d of\uffff', 'half of'],
    ['console', 'console'],
    ['a\u0000b\u202ecod.exe', 'a b cod.exe'],
    ['line\nbreak\ttab', 'line break tab'],
    ['e\u0301', 'é'],
    ['', ''],
    ['...', ''],
    ['???', ''],
  ])('for a note called %j is %j', (title, name) => {
    expect(safeFileName(title)).toBe(name);
  });

  it('is short enough for every file system, and never splits a character', () => {
    for (const character of ['x', '中', '😀']) {
      const name = safeFileName(character.repeat(200));
      expect(Buffer.byteLength(name)).toBeLessThanOrEqual(200);
      expect(name.replaceAll(character, '')).toBe('');
    }
  });

  it("suggested by a dialog follows the same rules, and keeps a backup's date", () => {
    expect(proposedFileName('aux', 'pdf')).toBe('_aux.pdf');
    expect(proposedFileName('?', 'html')).toBe('Raftpad.html');
    expect(Buffer.byteLength(proposedFileName('中'.repeat(200), 'html'))).toBeLessThanOrEqual(255);
    expect(proposedFileName(backupName('组'.repeat(80), new Date(2026, 10, 2)), 'raftpad')).toMatch(
      /^组+ 2026-11-02\.raftpad$/,
    );
  });
});

describe('Exported notes', () => {
  let parent: string;
  beforeEach(async () => {
    parent = await mkdtemp(join(tmpdir(), 'raftpad-export-'));
  });
  afterEach(() => rm(parent, { recursive: true, force: true }));
  const attachments = { read: () => Promise.resolve(null) };
  const options = {
    attachments,
    linkedNote: () => undefined,
    name: 'Field team',
    purpose: 'complete' as const,
    untitled: 'Untitled',
    progress: () => undefined,
  };

  it('keep their exact text, and get file names that are distinct on every platform', async () => {
    const notes = notesOf(['Camp', 'tents\n帐篷'], ['camp', 'two'], ['CAMP (2)', 'three'], ['', 'four'], ['?', '']);
    const { folder } = await exportNotes(parent, notes, options);
    expect(folder).toBe(join(parent, 'Field team'));
    const names = (await readdir(folder)).sort();
    const texts = await Promise.all(names.map((name) => readFile(join(folder, name), 'utf8')));
    expect(texts.sort()).toEqual(['', 'four', 'tents\n帐篷', 'three', 'two']);
    expect(new Set(names.map((name) => name.toLowerCase())).size).toBe(5);
    expect(names).toContain('Untitled (2).md');
  });

  it('each get a file that Windows accepts, whatever their titles are', async () => {
    const alike = ['Query', 'query', 'QUERY', 'Cafe\u0301', 'Caf\u00e9', 'straße', 'STRASSE'];
    const reserved = ['7" pipe | a<b>c?', '2014/12/01', 'CON', 'aux.md', 'Done...', '~$lock', 'desktop.ini'];
    const titles = [
      ...alike,
      ...reserved,
      ' ',
      'a\u200bb',
      'tab\there',
      '日'.repeat(200),
      '😀'.repeat(100),
      'x'.repeat(200),
    ];
    const { folder } = await exportNotes(parent, notesOf(...titles.map((title) => [title, title] as const)), options);
    const files = await markdownIn(folder);
    expect(Object.values(files).sort()).toEqual(titles.sort());
    const names = Object.keys(files);
    expect(new Set(names.map((name) => name.normalize('NFC').toUpperCase())).size).toBe(titles.length);
    for (const name of names) expect(name).not.toMatch(/[<>:"/\\|?*\p{Cc}]|^(?:con|aux)\./iu);
  });

  it('get default file permissions, so that shared folders work', async () => {
    await mkdir(join(parent, 'usual'));
    await writeFile(join(parent, 'usual/a.md'), '');
    const { folder } = await exportNotes(parent, notesOf(['a', '1']), options);
    for (const path of ['.', 'a.md'])
      expect((await stat(join(folder, path))).mode).toBe((await stat(join(parent, 'usual', path))).mode);
  });

  it('are written even if an image is missing', async () => {
    const notes = notesOf(['a', `![](${iconAddress})`]);
    expect(await exportNotes(parent, notes, options)).toMatchObject({ notes: 1, missingImages: 1 });
  });

  it('never replace existing files', async () => {
    await mkdir(join(parent, 'field TEAM'));
    const notes = notesOf(['Camp', 'tents']);
    expect(await exportNotes(parent, notes, options)).toHaveProperty('folder', join(parent, 'Field team (2)'));
    expect(await exportNotes(parent, notes, options)).toHaveProperty('folder', join(parent, 'Field team (3)'));
    expect(await readdir(parent)).toHaveLength(3);
  });

  it('are deleted again if the export fails partway', async () => {
    const progress = (done: number): void => {
      if (done === 2) throw new Error('stopped');
    };
    const notes = notesOf(['a', '1'], ['b', '2'], ['c', '3']);
    await expect(exportNotes(parent, notes, { ...options, progress })).rejects.toThrow('stopped');
    expect(await readdir(parent)).toEqual([]);
  });

  it('are all on the disk when the export ends, however many there are', { tags: 'posix' }, async () => {
    const syncs = await recordSyncs();
    const notes = notesOf(...Array.from({ length: 201 }, (_, count) => [`${count}`, `![](${iconAddress})`] as const));
    const { folder } = await exportNotes(parent, notes, { ...options, attachments: { read: async () => icon } });
    const written = (await readdir(folder, { recursive: true })).map((path) => join(folder, path));
    expect(written).toHaveLength(203);
    expect(await syncs.lacking([parent, folder, ...written])).toEqual([]);
    expect(syncs.mostAtOnce).toBeGreaterThan(1);
  });

  describe('with remarks, comments and an old photo', () => {
    const photo = withExif(icon, 1);
    const photoAddress = `attachments/${hash('sha256', photo)}.png`;
    const stored = new Map([
      [basename(photoAddress), photo],
      [basename(iconAddress), icon],
    ]);
    const withFiles = { ...options, attachments: { read: async (name: string) => stored.get(name) ?? null } };
    const offer = `{==9,000==}{>>They pay late<<}\n%%![floor](${iconAddress})%%\n![site](${photoAddress})`;
    const notes = notesOf(['Offer %%7,000%%', offer], ['Plan', 'Monday']);

    it('keep everything in a complete copy', async () => {
      const result = await exportNotes(parent, notes, withFiles);
      expect(await markdownIn(result.folder)).toEqual({ 'Offer %%7,000%%.md': offer, 'Plan.md': 'Monday' });
      expect(await readFile(join(result.folder, photoAddress))).toEqual(photo);
      expect(result).not.toHaveProperty('omitted');
    });

    it('lose them for other people, along with the files that only a remark names', async () => {
      const name = 'Offer %%7,000%%';
      const { folder, omitted } = await exportNotes(parent, notes, { ...withFiles, name, purpose: 'for-others' });
      expect([basename(folder), omitted]).toEqual(['Offer', { remarks: 1, comments: 1, locations: 1 }]);
      const [file = '', ...others] = await readdir(join(folder, 'attachments'));
      const copy = await readFile(join(folder, 'attachments', file));
      expect([file, others, copy.includes(latitude)]).toEqual([`${hash('sha256', copy)}.png`, [], false]);
      expect(await markdownIn(folder)).toEqual({
        'Offer.md': `9,000\n![site](attachments/${file})`,
        'Plan.md': 'Monday',
      });
    });

    it.each([
      ['Offer', '%%7,000%%'],
      ['Offer', '900 %%or 700'],
      ['Offer', '{==9,000==}{>>Too low<<}'],
      ['Offer', `![](${photoAddress})`],
      ['Offer <!-- late', ''],
    ])('are not written until someone has chosen a purpose: %j, %j', async (title, text) => {
      const exporting = exportNotes(parent, notesOf([title, text]), { ...withFiles, purpose: 'undecided' });
      await expect(exporting).rejects.toMatchObject({ code: 'purpose-needed' });
      expect(await readdir(parent)).toEqual([]);
    });

    it('need no purpose if they have none of these', async () => {
      const text = `\`%%code%%\` ![](${iconAddress})`;
      const { folder } = await exportNotes(parent, notesOf(['Plan', text]), { ...withFiles, purpose: 'undecided' });
      expect(await markdownIn(folder)).toEqual({ 'Plan.md': text });
    });

    it('go to other people with an unpaired mark only if that is allowed', async () => {
      const unclear = notesOf(['Offer', 'Price\n\n900 %%or 700']);
      const forOthers = { ...options, purpose: 'for-others' } as const;
      await expect(exportNotes(parent, unclear, forOthers)).rejects.toMatchObject({
        code: 'unclear-remarks',
        message: expect.stringContaining('“Offer”, line 3'),
      });
      const { folder } = await exportNotes(parent, unclear, { ...forOthers, allowUnclear: true });
      expect(await markdownIn(folder)).toEqual({ 'Offer.md': 'Price\n\n900 ' });
    });
  });
});
