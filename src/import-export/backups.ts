import { basename, join } from 'node:path';
import type { BackupLine, Results } from '../api/contract.ts';
import type { NotesState } from '../notes/state/state-machine.ts';
import type { NoteId } from '../notes/types.ts';
import type { BackupFile } from '../storage/snapshot/backup-file.ts';
import type { Timer } from '../system/clock.ts';
import { requireKeptPrivate } from '../lifecycle/private-backups.ts';
import { notesIn, openBackup, saveBackup, type BackupSource } from '../lifecycle/save-backup.ts';
import type { RecoveredTexts } from '../lifecycle/recovered-text/recovered-texts.ts';
import { nothingChangedError } from '../replica/disk/disk-trial.ts';
import { temporaryPathBeside } from '../storage/files/temporary-names.ts';
import { ApiError } from '../replica/errors.ts';
import { requireOutsideDataDirectory } from './shared/user-files.ts';
import { bootstrapFromNotes } from '../lifecycle/cluster-bootstrap.ts';
import type { FileTaskRunner } from './shared/file-task-runner.ts';
import { notesSource, type NotesSources } from './shared/notes-source.ts';
import { BackupDestination } from './backup-destination.ts';
import { startFromLocalCopy } from './own-cluster.ts';
import { withLocalChanges } from './local-backup.ts';
import type { UnfinishedFiles } from './shared/unfinished-files.ts';
import type { ImportResult } from './import/add-notes.ts';
import type { MemberParts } from '../lifecycle/current-cluster.ts';
import type { Departure } from '../lifecycle/leave-coordinator.ts';
import { saveRecoveredTexts } from '../lifecycle/recovered-text/save-recovered-texts.ts';

export interface BackupsOptions
  extends NotesSources, Pick<MemberParts, 'directory' | 'record' | 'recoveredTextStore' | 'events'> {
  readonly work: FileTaskRunner;
  readonly recoveredTexts: RecoveredTexts;
  readonly unfinished: UnfinishedFiles;
}

interface RestoreChoices {
  readonly clusterName: string | undefined;
  /** A new name for this laptop. */
  readonly name?: string | undefined;
  /** How to leave the current cluster. If absent, this laptop must not be in one. */
  readonly departure?: Departure | undefined;
  /** Whether private notes may become a group that others can join. */
  readonly share?: boolean | undefined;
}

interface ImportChoices {
  readonly mark: string;
  readonly only: readonly NoteId[] | undefined;
  /** Whether private notes may be added to a group. */
  readonly share: boolean;
  readonly stallMs: number;
}

const previewMs = 60_000;

/**
 * Saves the notes of a cluster in one file, and creates new clusters or new notes from it. A backup never restores a member,
 * because that member would have forgotten its later votes and acknowledgements.
 */
export class Backups {
  readonly #options: BackupsOptions;
  #previewed: { readonly path: string; readonly notes: NotesState } | null = null;
  #previewTimer: Timer | undefined;

  constructor(options: BackupsOptions) {
    this.#options = options;
  }

  save(path: string, copy?: string, setAside = false): Promise<Results['backup.save']> {
    return this.#options.work.run('saving', async () => await this.write(await this.source(copy), path, setAside));
  }

  /** Returns the notes as the user sees them, including unsent work, or those of an archived copy. Throws ApiError. */
  async source(copy?: string): Promise<BackupSource> {
    const committed = await notesSource(this.#options, copy);
    const { cluster } = this.#options.lifecycle;
    return committed.notes === cluster?.parts.notes ? await withLocalChanges(committed, cluster.parts) : committed;
  }

  /** Writes a backup into one of the user's folders, without waiting for other file tasks. Throws ApiError. */
  async write(source: BackupSource, path: string, setAside: boolean): Promise<Results['backup.save']> {
    const { directory, record, unfinished } = this.#options;
    await requireOutsideDataDirectory(directory.path, path, directory.files);
    const destination = new BackupDestination(path, source, setAside, directory);
    await destination.check();
    const temporary = temporaryPathBeside(path);
    const saved = await unfinished.track(temporary, () =>
      saveBackup(source, path, record.file.name, directory, { temporary, place: () => destination.take(temporary) }),
    );
    return { ...saved, ...(destination.keptAs !== null && { keptAs: destination.keptAs }) };
  }

  inspect(path: string): Promise<BackupLine> {
    return this.#options.work.run('reading', async () => {
      return (await openBackup(path, this.#options.directory)).description;
    });
  }

  /** Creates a cluster from a backup, atomically with respect to crashes. */
  restore(path: string, { clusterName, name, departure, share = false }: RestoreChoices): Promise<void> {
    return this.#options.work.run('reading', async () => {
      const { lifecycle, record } = this.#options;
      if (departure === undefined) lifecycle.requireNoCluster();
      const { file, description } = await openBackup(path, this.#options.directory);
      requireKeptPrivate(description, this.#options.directory, share);
      const newName = clusterName ?? description.clusterName;
      const bootstrap = bootstrapFromNotes(await this.#notesIn(file), file, newName);
      if (departure === undefined || record.file.cluster === null)
        await lifecycle.create(newName, name, bootstrap, description);
      else await lifecycle.replace({ clusterName: newName, name, bootstrap, origin: description }, departure);
    });
  }

  /** Creates a cluster from a copied data directory, via an intermediate backup in the same folder. */
  async restoreCopied(clusterName: string): Promise<void> {
    const { directory, record, archivedCopies, work } = this.#options;
    if (record.file.copied === undefined) throw new ApiError('refused', 'This data directory is not a copy.');
    const folder = basename(record.file.copied);
    const keptIn = join(directory.leftPath, folder);
    const path = join(keptIn, 'copied.raftpad');
    try {
      await work.run('saving', async () => {
        const notes = await archivedCopies.copiedNotes(folder, clusterName);
        await saveBackup(notes.source(), path, record.file.name, directory);
        await saveRecoveredTexts(this.#options, keptIn, clusterName).catch((error: unknown) => {
          throw nothingChangedError(error);
        });
      });
      await this.restore(path, { clusterName });
    } finally {
      await directory.files.removeTree(path);
    }
  }

  /** Creates a cluster from corrupt files or an observer's notes. Returns the folder that the old files were moved to. */
  startAnew(clusterName: string | undefined): Promise<string> {
    const { work, lifecycle } = this.#options;
    const isObserver = lifecycle.readyCluster?.isObserver() === true;
    return work.run('saving', () =>
      isObserver ? startFromLocalCopy(this.#options, clusterName) : lifecycle.startAnew(clusterName),
    );
  }

  /** Lists the notes of a backup that the cluster lacks, or has with another text. */
  compare(path: string, mark: string): Promise<Results['backup.compare']> {
    return this.#options.work.run('reading', async () => {
      const { compareBackup } = await import('./import/backup-import.ts');
      const cluster = this.#options.lifecycle.requireCluster();
      this.#previewed = null;
      return { notes: await compareBackup(cluster, await this.#notesToPreview(path), mark) };
    });
  }

  read(path: string, note: NoteId): Promise<Results['backup.read']> {
    return this.#options.work.run('reading', async () => {
      const { summaryIn } = await import('./import/backup-import.ts');
      const notes = await this.#notesToPreview(path);
      return { title: summaryIn(notes, note).title, text: notes.note(note)?.text ?? '' };
    });
  }

  import(path: string, { mark, only, share, stallMs }: ImportChoices): Promise<ImportResult> {
    return this.#options.work.run('reading', async () => {
      const { importBackup } = await import('./import/backup-import.ts');
      const { lifecycle, directory, work } = this.#options;
      const cluster = lifecycle.requireCluster();
      const { file, description } = await openBackup(path, directory);
      requireKeptPrivate(description, directory, share);
      this.#previewed = null;
      const notes = await this.#notesIn(file);
      const timeoutMs = cluster.parts.commitProgress.stallLimit(stallMs);
      return await importBackup(cluster, file, notes, { mark, only, timeoutMs, progress: work.progress('importing') });
    });
  }

  /** Keeps the notes in memory for a while, so that someone can page through a large backup without waiting. */
  async #notesToPreview(path: string): Promise<NotesState> {
    const { directory } = this.#options;
    const kept = this.#previewed?.path === path ? this.#previewed.notes : null;
    const notes = kept ?? (await this.#notesIn((await openBackup(path, directory)).file));
    this.#previewed = { path, notes };
    this.#previewTimer?.cancel();
    this.#previewTimer = directory.clock.after(previewMs, () => (this.#previewed = null)).unref();
    return notes;
  }

  #notesIn(file: BackupFile): Promise<NotesState> {
    return notesIn(file, this.#options.directory.clock, (done) =>
      this.#options.work.progress('reading')(done, file.plainBytes),
    );
  }
}
