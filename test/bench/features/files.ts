/** The features that read or write the user's files. */
import assert from 'node:assert/strict';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { Shell } from '../../cli/support/shell.ts';
import { writeFolder } from '../../support/members/folders.ts';
import type { Laptops, MemberProcess } from '../../support/members/harness.ts';
import { backupRefresh } from './backup-refresh.ts';
import type { Inputs } from './inputs.ts';
import { folderOf, probed, startWithNote, startWithNotebook, timeoutMs, type Feature, type Trial } from './trial.ts';

export const fileFeatures = {
  async 'import-markdown'(laptops, inputs) {
    const notes = [...inputs.shortNotes(), { title: 'Manuscript', text: inputs.manuscript() }];
    return await importInto(laptops, await folderOf(laptops, notes), notes.length);
  },

  /** One database, whose rows share ten titles. Every tenth has a file. */
  async 'import-notion'(laptops, inputs) {
    const folder = `Meetings ${'a'.repeat(32)}`;
    const files: Record<string, string> = {};
    const rows = inputs.shortNotes().map(({ text }, number) => {
      const name = `Meeting ${number % 10}`;
      const slides = number % 10 === 0 ? `${number}.pdf` : '';
      if (slides !== '') files[`${folder}/${slides}`] = `%PDF ${number}`;
      files[`${folder}/${name} ${String(number).padStart(32, 'b')}.md`] =
        `# ${name}\n\nNumber: ${number}\nSlides: ${slides}\n\n<aside>\n💡 ${inputs.prose.words(8)}\n\n</aside>\n\n${text}`;
      return `${number},${name},${slides && `${encodeURI(folder)}/${slides}`}\n`;
    });
    files[`${folder}.csv`] = `Number,Name,Slides\n${rows.join('')}`;
    return await importInto(laptops, await writeFolder(await laptops.folder(), files), rows.length + 1);
  },

  async 'import-cli'(laptops, inputs) {
    const notes = inputs.shortNotes();
    const path = await folderOf(laptops, notes);
    const member = await startEmpty(laptops);
    const run = async (): Promise<void> =>
      assert.ok((await Shell.of(member).output('import', path)).startsWith(`Imported ${notes.length} notes`));
    return { members: [member], run };
  },

  async 'import-word'(laptops, inputs) {
    const author = await startWithNote(laptops, inputs.manuscript());
    const path = await exportToWord(author, await laptops.folder());
    await author.end('SIGKILL');
    return await importInto(laptops, path, 1);
  },

  async 'export-markdown'(laptops, inputs) {
    const { member, count } = await startWithNotebook(laptops, inputs);
    const path = await laptops.folder();
    const run = async (): Promise<void> => {
      const { folder } = await member.call('notes.export', { path });
      assert.equal(await countMarkdownFiles(folder), count);
    };
    return { members: [member], run };
  },

  async 'export-word'(laptops, inputs) {
    const member = await startWithNote(laptops, inputs.manuscript());
    const folder = await laptops.folder();
    return { members: [member], run: () => exportToWord(member, folder) };
  },

  async 'backup-save'(laptops, inputs) {
    const { member, count } = await startWithNotebook(laptops, inputs);
    const path = await backupPath(laptops);
    return {
      members: [member],
      run: async () => assert.equal((await member.call('backup.save', { path })).notes, count),
    };
  },

  'backup-refresh': backupRefresh,

  async 'backup-restore'(laptops, inputs) {
    const { path, count } = await savedBackup(laptops, inputs);
    const member = await laptops.start(probed('Bo'));
    const run = async (): Promise<void> => {
      await member.call('backup.restore', { path });
      assert.equal((await member.call('notes.list', { linearizable: true, timeoutMs })).notes.length, count);
    };
    return { members: [member], run };
  },

  async 'backup-import'(laptops, inputs) {
    const { path, count } = await savedBackup(laptops, inputs);
    const member = await startEmpty(laptops);
    const run = async (): Promise<void> =>
      assert.equal((await member.call('backup.import', { path, timeoutMs })).imported, count);
    return { members: [member], run };
  },

  async mirror(laptops, inputs) {
    const { member, count } = await startWithNotebook(laptops, inputs);
    const path = await laptops.folder();
    const run = async (): Promise<void> => {
      await member.call('mirror.start', { path });
      const { mirror } = await member.call('mirror.check', {});
      assert.equal(await countMarkdownFiles(mirror!.folder), count);
    };
    return { members: [member], run };
  },
} satisfies Record<string, Feature>;

async function startEmpty(laptops: Laptops): Promise<MemberProcess> {
  return (await laptops.clusterOf([probed('Bo')]))[0]!;
}

async function importInto(laptops: Laptops, path: string, count: number): Promise<Trial> {
  const member = await startEmpty(laptops);
  const run = async (): Promise<void> => {
    const { imported, remarks } = await member.call('notes.import', { path, timeoutMs });
    assert.equal(imported.length, count, JSON.stringify(remarks));
  };
  return { members: [member], run };
}

/** Returns the file's path. */
async function exportToWord(member: MemberProcess, folder: string): Promise<string> {
  return (await Shell.of(member).output('export', folder, '--format', 'docx')).trim();
}

async function savedBackup(laptops: Laptops, inputs: Inputs): Promise<{ path: string; count: number }> {
  const { member, count } = await startWithNotebook(laptops, inputs);
  const { path } = await member.call('backup.save', { path: await backupPath(laptops) });
  await member.end('SIGKILL');
  return { path, count };
}

async function backupPath(laptops: Laptops): Promise<string> {
  return join(await laptops.folder(), 'notes.raftpad');
}

async function countMarkdownFiles(folder: string): Promise<number> {
  return (await readdir(folder)).filter((name) => name.endsWith('.md')).length;
}
