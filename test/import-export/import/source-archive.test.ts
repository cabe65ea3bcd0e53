import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import iconv from 'iconv-lite';
import { describe, expect, it, onTestFinished } from 'vitest';
import { recordOf, zipOf, zipWithRawNames } from '../../support/members/archives.ts';
import { convertedNotes } from '../../support/members/converted-notes.ts';
import { icon, iconAddress } from '../../support/members/folders.ts';

async function convert(zip: Buffer) {
  const folder = await mkdtemp(join(tmpdir(), 'raftpad-archive-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'notes.zip'), zip);
  return convertedNotes(join(folder, 'notes.zip'));
}

describe('A ZIP file', () => {
  it('yields the same notes as the unzipped folder', async () => {
    const files = { 'Vault/计划.md': '![[a.png]]', 'Vault/Files/a.png': icon, '__MACOSX/Vault/._计划.md': 'x' };
    expect(await convert(await zipOf(files))).toEqual({
      notes: { 计划: `![a](${iconAddress})` },
      images: 1,
      remarks: ['converted 计划.md', 'hidden __MACOSX'],
    });
  });

  it("may contain Notion's nested archives", async () => {
    const parts = { 'Part-1.zip': await zipOf({ 'A.md': '[b](B.md)' }), 'Part-2.zip': await zipOf({ 'B.md': 'b' }) };
    expect((await convert(await zipOf(parts))).notes).toEqual({ A: '[[B|b]]', B: 'b' });
  });

  it('may have UTF-8 names without the UTF-8 flag', async () => {
    const zip = await zipWithRawNames([Buffer.from('会议记录'), Buffer.from('Cafe\u0301')], 'text');
    expect(await convert(zip)).toMatchObject({ notes: { 会议记录: 'text', Café: 'text' }, remarks: [] });
  });

  it.each([
    ['gb18030', '会议记录, 行程'],
    ['big5', '會議記錄, 預算'],
    ['shift_jis', '会議メモ, 予定表'],
    ['euc-kr', '회의록, 일정'],
    ['ibm866', 'Протокол собрания, Маршрут'],
    ['windows-1251', 'Список покупок'],
    ['cp852', 'Spotkanie w środę, Podróż do Łodzi'],
    ['cp852', 'Zápis ze schůzky, Seznam věcí na příští týden'],
    ['cp850', 'Reunião, Ações'],
    ['cp850', 'Größe der Räume, Übungen für nächste Woche'],
    ['windows-1252', 'Réunion, Dépenses'],
    ['cp857', 'Toplantı, Alışveriş'],
    ['cp737', 'Σημειώσεις'],
    ['cp862', 'רשימה'],
    ['cp720', 'اجتماع'],
    ['windows-874', 'การประชุม'],
  ])('may have names in %s, and the guess is reported: %s', async (encoding, titles) => {
    const names = titles.split(', ').map((title) => Buffer.from(iconv.encode(title, encoding)));
    const { notes, remarks } = await convert(await zipWithRawNames(names, 'text'));
    expect(Object.keys(notes).sort()).toEqual(titles.split(', ').sort());
    expect(remarks).toEqual(
      titles
        .split(', ')
        .map((title) => `name-encoding ${title}.md ${encoding}`)
        .sort(),
    );
  });

  it('yields its valid files, with a reason for each one skipped', async () => {
    const zip = await zipOf({
      'good.md': 'good',
      'up/out.md': 'a',
      'link.md': 'good.md',
      'locked.md': 'a',
      'stored.md': 'original',
      'liar.md': 'a'.repeat(10_000),
      'long.md': 'a'.repeat(3_000_001),
    });
    recordOf(zip, 'up/out.md').write('..', 46);
    recordOf(zip, 'locked.md').writeUInt16LE(0x801, 8);
    recordOf(zip, 'liar.md').writeUInt32LE(10, 24);
    zip.write('O', zip.indexOf('original'));
    const { notes, remarks } = await convert(zip);
    expect(notes).toEqual({ good: 'good' });
    expect(remarks).toEqual([
      'encrypted locked.md',
      'symbolic-link link.md',
      'too-long long.md',
      'unreadable liar.md',
      'unreadable stored.md',
      'unsafe-path ../out.md',
    ]);
  });

  it('loses only the files that are compressed with Deflate64, however large they are', async () => {
    const zip = await zipOf({ 'a.md': 'a', 'b.md': 'b' });
    recordOf(zip, 'b.md').writeUInt16LE(9, 10);
    recordOf(zip, 'b.md').writeUInt32LE(2 ** 31, 24);
    expect(await convert(zip)).toEqual({ notes: { a: 'a' }, images: 0, remarks: ['unsupported-compression b.md'] });
    const parts = await zipOf({ '1.zip': await zipOf({ 'a.md': 'a' }), '2.zip': await zipOf({ 'b.md': 'b' }) });
    recordOf(parts, '2.zip').writeUInt16LE(9, 10);
    expect(await convert(parts)).toEqual({ notes: { a: 'a' }, images: 0, remarks: ['unsupported-compression 2.zip'] });
  });

  it('is refused with the advice to extract it if all its files are compressed with Deflate64', async () => {
    const zip = await zipOf({ 'b.md': 'b' });
    recordOf(zip, 'b.md').writeUInt16LE(9, 10);
    await expect(convert(zip)).rejects.toMatchObject({ code: 'zip-unsupported' });
    await expect(convert(await zipOf({ 'part.zip': zip }))).rejects.toThrow('Extract it first');
  });

  it('is rejected entirely if it is truncated or too large', async () => {
    const zip = await zipOf({ 'a.md': 'a' });
    await expect(convert(zip.subarray(0, -10))).rejects.toMatchObject({ code: 'file-unreadable' });
    recordOf(zip, 'a.md').writeUInt32LE(2 ** 30, 24);
    await expect(convert(zip)).rejects.toMatchObject({ code: 'too-many-files' });
  });
});
