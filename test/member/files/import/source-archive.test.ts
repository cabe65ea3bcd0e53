import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ZipFile } from 'yazl';
import { convertedNotes } from '../../support/converted-notes.ts';
import { icon, iconAddress, type FolderContents } from '../../support/folders.ts';

function zipOf(files: FolderContents): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [name, content] of Object.entries(files))
    zip.addBuffer(Buffer.from(content), name, {
      compress: name !== 'stored.md',
      mode: name === 'link.md' ? 0o120777 : 0o100644,
    });
  zip.end();
  return buffer(zip.outputStream);
}

/** Returns the record of a file in the directory at the end of an archive. Its name begins at byte 46. */
const recordOf = (zip: Buffer, name: string): Buffer => zip.subarray(zip.lastIndexOf(name) - 46);

async function convert(zip: Buffer) {
  const folder = await mkdtemp(join(tmpdir(), 'raftpad-archive-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'notes.zip'), zip);
  return convertedNotes(join(folder, 'notes.zip'));
}

describe('A ZIP file', () => {
  it('gives the same notes as its folder', async () => {
    const files = { 'Vault/计划.md': '![[a.png]]', 'Vault/Files/a.png': icon, '__MACOSX/Vault/._计划.md': 'x' };
    expect(await convert(await zipOf(files))).toEqual({
      notes: { 计划: `![a](${iconAddress})` },
      images: 1,
      remarks: ['converted 计划.md', 'hidden __MACOSX'],
    });
  });

  it('may consist of the parts that Notion packs into it', async () => {
    const parts = { 'Part-1.zip': await zipOf({ 'A.md': '[b](B.md)' }), 'Part-2.zip': await zipOf({ 'B.md': 'b' }) };
    expect((await convert(await zipOf(parts))).notes).toEqual({ A: '[[B|b]]', B: 'b' });
  });

  it.each([
    ['UTF-8', Buffer.from('会议记录')],
    ['GBK', Buffer.from('bbe1d2e9bcc7c2bc', 'hex')],
  ])('may have names in %s without saying so', async (_encoding, name) => {
    const placeholder = 'x'.repeat(name.length);
    const zip = await zipOf({ [`${placeholder}.md`]: 'text' });
    const record = recordOf(zip, placeholder);
    record.writeUInt16LE(0, 8);
    name.copy(record, 46);
    expect((await convert(zip)).notes).toEqual({ 会议记录: 'text' });
  });

  it('gives its good files, and names the cause for each other file', async () => {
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

  it('is rejected as a whole if it is cut off or too large', async () => {
    const zip = await zipOf({ 'a.md': 'a' });
    await expect(convert(zip.subarray(0, -10))).rejects.toMatchObject({ code: 'file-unreadable' });
    recordOf(zip, 'a.md').writeUInt32LE(2 ** 30, 24);
    await expect(convert(zip)).rejects.toMatchObject({ code: 'too-many-files' });
  });
});
