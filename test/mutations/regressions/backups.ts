import type { Regression } from './regression.ts';

/**
 * In the order of the draw, which also gave these commits.
 * No bug fix: 44d54543f. No longer exists: 79cfab621.
 */
export const backups: readonly Regression[] = [
  {
    name: 'Replacing a backup key does not say to keep the earlier one',
    commit: '71362defa',
    file: 'renderer/screens/backups/keys/EncryptDialog.svelte',
    snippet: '{#if replacesKey}',
    replacement: '{#if false}',
    tests: [{ file: 'test/desktop/notes/details.test.ts', title: 'keep the earlier one' }],
  },
  {
    name: 'Repeating a backup’s import adds no closed comments',
    commit: '452ba8a6e',
    file: 'src/import-export/import/backup-import.ts',
    snippet: `    async afterText(note) {
      const present = new Set(parts.notes.find(note)?.closedThreads.map(({ id }) => id));
      const missing = closedThreads.filter(({ id }) => !present.has(id));
      if (missing.length > 0) await parts.documents.addClosedThreads(note, missing, limit);`,
    replacement: `    async whenSaved(note) {
      await withoutPast(cluster, carried).whenSaved?.(note);
      if (closedThreads.length > 0) await parts.documents.addClosedThreads(note, closedThreads, limit);
    },
    async afterText(note) {`,
    tests: [{ file: 'test/virtual/alone/importing.test.ts', title: 'closed comments once it is repeated' }],
  },
  {
    name: 'A backup builds on another file that has taken its base’s name',
    commit: '6023e946c',
    file: 'src/import-export/automatic-backups/stored-text.ts',
    snippet: 'baseData(store.at(base.file.name), base.file.counter, store.directory)',
    replacement: `readPart(store.at(base.file.name), store.directory)
      .then(async ({ file }) => Buffer.concat(await Array.fromAsync(file.data())))`,
    tests: [{ file: 'test/virtual/backups/bad-drive.test.ts', title: 'by an intact older one' }],
  },
  {
    name: 'A backup that is saved by hand leaves out unsent work',
    commit: '8ea25aa8c',
    file: 'src/import-export/backups.ts',
    snippet: `const source = await this.source(copy);
      const destination`,
    replacement: `const source = await notesSource(this.#options, copy);
      const destination`,
    tests: [{ file: 'test/import-export/backup.test.ts', title: 'always includes unsent work' }],
  },
  {
    name: 'A power cut loses the marks of a backup’s unused attachments',
    commit: 'aaf09fa2b',
    file: 'src/import-export/automatic-backups/stored-attachments.ts',
    snippet: `store.touch(path));
    await store.syncFolders(paths.map(dirname));`,
    replacement: 'store.touch(path));',
    tests: [{ file: 'test/virtual/backups/unused-marks.test.ts' }],
  },
  {
    name: 'A backup’s bin lacks what was written offline before the deletion',
    commit: '726a0d32b',
    file: 'src/import-export/local-backup.ts',
    snippet: 'this.#merge(shown);',
    replacement: 'if (!shown.isDeleted) this.#merge(shown);',
    tests: [{ file: 'test/virtual/backups/restore.test.ts', title: 'in a note before it was deleted' }],
  },
  {
    name: 'The header of an encrypted backup has no size limit',
    commit: 'd3b6d39ed',
    file: 'src/lifecycle/backup-format/age-file.ts',
    snippet: 'Buffer.alloc(maxHeaderBytes)',
    replacement: 'Buffer.alloc(await file.size())',
    tests: [{ file: 'test/virtual/backups/keys.test.ts', title: 'thousands of recipients' }],
  },
  {
    name: 'A restore deletes a note that someone edits in the meantime',
    commit: 'a5f010a8e',
    file: 'src/import-export/restore/merge-local-work.ts',
    snippet: 'if (stillApplies && ',
    replacement: 'if (',
    tests: [{ file: 'test/virtual/backups/unsent-work.test.ts', title: 'writes in that note during the restore' }],
  },
  {
    name: 'An automatic backup may expand to any size',
    commit: 'ad09da77e',
    file: 'src/lifecycle/backup-format/backup-part.ts',
    snippet: 'file.plainBytes > maxSnapshotBytes',
    replacement: 'false',
    tests: [{ file: 'test/lifecycle/backup-format/backup-part.test.ts' }],
  },
];
