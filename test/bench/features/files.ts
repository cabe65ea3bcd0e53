/** The features that read or write the user's files. */
import assert from 'node:assert/strict';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Shell } from '../../cli/support/shell.ts';
import type { Laptops, MemberProcess } from '../../support/members/harness.ts';
import { backupRefresh } from './backup-refresh.ts';
import type { Inputs } from './inputs.ts';
import { probed, startWithNote, startWithNotebook, timeoutMs, type Feature, type Trial } from './trial.ts';

export const fileFeatures = {
  async 'import-markdown'(laptops, inputs) {
    const path = await laptops.folder();
    const notes = [...inputs.shortNotes(), { title: 'Manuscript', text: inputs.manuscript() }];
    for (const { title, text } of notes) await writeFile(join(path, `${title}.md`), text);
    return await importInto(laptops, path, notes.length);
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
