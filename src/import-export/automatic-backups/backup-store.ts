import { dirname, join } from 'node:path';
import { backupMarkerName, safeFileName } from '../../api/files/file-names.ts';
import { hashOf } from '../../notebook/attachments/identify-image.ts';
import { listIfPresent } from '../../storage/archive.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { errorCode, nullIfMissing } from '../../storage/errors.ts';
import { temporaryPathBeside } from '../../storage/files/temporary-names.ts';
import { readWithCodec, type BackupCodec } from '../../lifecycle/backup-format/backup-codec.ts';
import {
  attachmentsFolder,
  storedFilesIn,
  chainedFilesIn,
  copyPath,
  labelFromName,
  labelName,
  listShelf,
  shelves,
  storeName,
  type DatedFile,
  type ShelvedFiles,
  type StoreLabel,
} from '../../lifecycle/backup-format/backup-layout.ts';
import { requireOutsideDataDirectory } from '../shared/user-files.ts';
import { WrongFolderError } from './backup-failure.ts';

/** One member's backups of one group. */
export interface StoreOwner {
  /** See `seriesTag`. */
  readonly tag: string;
  readonly groupName: string;
  label(): Promise<StoreLabel>;
  /** Throws once the backup has been abandoned, after which nothing may be added or deleted. */
  requireCurrent(): void;
}

/** The length to which releases 0.9 and 0.10 cut the group's name. */
const maxGroupBytes = 100;

/**
 * The files of one store (see `backup-layout.ts`), addressed by their paths within it. Nobody else writes there, so it
 * needs no lock. The chosen folder around it is never created, because a missing one is usually on an unplugged drive.
 */
export class BackupStore {
  readonly path: string;
  readonly codec: BackupCodec;
  readonly directory: DataDirectory;
  /** The attachments whose copies have failed a check, and have not been written again yet. */
  readonly damagedCopies = new Set<string>();
  readonly #owner: StoreOwner;

  constructor(folder: string, owner: StoreOwner, codec: BackupCodec, directory: DataDirectory) {
    this.path = join(folder, storeName(owner.tag, codec));
    this.codec = codec;
    this.directory = directory;
    this.#owner = owner;
  }

  /**
   * A path does not identify the folder, because drive letters are reused and an unplugged drive may leave its mount point
   * behind. So this throws WrongFolderError unless the folder has this laptop's marker or backups, or `isNew` is set.
   */
  async requireFolder(marker: { readonly id: string; readonly isNew: boolean }): Promise<void> {
    const { files } = this.directory;
    const folder = dirname(this.path);
    const markerName = backupMarkerName(marker.id);
    if ((await files.list(folder)).includes(markerName)) return;
    if (!marker.isNew && (await this.datedFiles()).length === 0) throw new WrongFolderError();
    await this.touch(join('..', markerName));
    await files.syncDirectory(folder);
  }

  /** Creates the store's folders, and removes what an interrupted backup has left. */
  async prepare(): Promise<void> {
    const { files, path } = this.directory;
    await requireOutsideDataDirectory(path, this.path, files);
    for (const name of await listIfPresent(this.path, files))
      if (/^\.raftpad-saving-.*\.tmp$/.test(name)) await this.remove(name);
    const present = (await listIfPresent(this.at(attachmentsFolder), files)).map((name) =>
      join(attachmentsFolder, name),
    );
    if (shelves.every((shelf) => present.includes(shelf))) return;
    for (const folder of ['.', attachmentsFolder, ...shelves]) await files.makeDirectory(this.at(folder));
    await this.syncFolders([attachmentsFolder, '.', '..']);
  }

  /** Writes the owner's label in place of any other. */
  async updateLabel(): Promise<void> {
    const wanted = labelName(await this.#owner.label());
    const present = (await this.directory.files.list(this.path)).filter((name) => labelFromName(name) !== null);
    if (present.some((name) => name.includes(wanted))) return;
    await this.touch(wanted);
    for (const name of present) await this.remove(name);
    await this.syncFolders(['.']);
  }

  /** Returns the newest first. The owner's files from releases 0.9 and 0.10 come last, unless someone has renamed them. */
  async datedFiles(): Promise<DatedFile[]> {
    const { files } = this.directory;
    const prefix = earlierPrefix(this.#owner.groupName);
    const chained = chainedFilesIn(await files.list(dirname(this.path)))
      .filter((file) => file.tag === this.#owner.tag && file.prefix === prefix)
      .map((file) => ({ ...file, name: join('..', file.name) }));
    return [...storedFilesIn(await listIfPresent(this.path, files)), ...chained];
  }

  /** Lists the attachments by ID. */
  async shelvedFiles(): Promise<Map<string, ShelvedFiles>> {
    const found = new Map<string, ShelvedFiles>();
    for (const shelf of shelves)
      for (const entry of await listShelf(this.path, shelf, this.directory.files)) found.set(...entry);
    return found;
  }

  /** Reads an attachment's copy, and compares it with the hash in its name. Throws like `BackupCodec.unlock`. */
  async isIntact(attachment: string): Promise<boolean> {
    const path = this.at(copyPath(attachment, this.codec));
    return attachment.startsWith(await hashOf(await readWithCodec(this.codec, path, this.directory.files)));
  }

  /**
   * Writes a file atomically. It is durable after `syncFolders`.
   *
   * @param verify gets the temporary file's path before the rename
   */
  async put(path: string, content: Uint8Array, verify?: (written: string) => Promise<void>): Promise<void> {
    const { files } = this.directory;
    const temporary = temporaryPathBeside('new');
    const file = await files.open(this.at(temporary), 'create');
    try {
      await this.codec
        .write(file, [content])
        .then(() => file.sync())
        .finally(() => file.close());
      await verify?.(temporary);
      this.requireCurrent();
      await files.rename(this.at(temporary), this.at(path));
    } catch (error) {
      await files.remove(this.at(temporary)).catch(() => undefined); // report the first error
      throw error;
    }
  }

  /** Creates an empty file, unless it exists: the app's other members may be creating the same marker. */
  async touch(path: string): Promise<void> {
    try {
      await (await this.directory.files.open(this.at(path), 'create')).close();
    } catch (error) {
      if (errorCode(error) !== 'EEXIST') throw error;
    }
  }

  async remove(path: string): Promise<void> {
    this.requireCurrent();
    await this.directory.files.remove(this.at(path));
  }

  async syncFolders(folders: Iterable<string>): Promise<void> {
    for (const folder of new Set(folders)) await this.directory.files.syncDirectory(this.at(folder));
  }

  /** Checks the size of an attachment's copy. True if it is only there under another name, as a placeholder is. */
  async isLongEnough(attachment: string, plainBytes: number): Promise<boolean> {
    return ((await this.sizeOf(copyPath(attachment, this.codec))) ?? Infinity) >= this.codec.storedBytes(plainBytes);
  }

  /** Returns null if the file is missing. */
  async sizeOf(path: string): Promise<number | null> {
    const file = await this.directory.files.open(this.at(path), 'read').catch(nullIfMissing);
    return file === null ? null : await file.size().finally(() => file.close());
  }

  /** Returns null for a drive that does not say. */
  async freeBytes(): Promise<number | null> {
    const space = await this.directory.files.freeSpace(dirname(this.path)).catch(() => null);
    return space === null || space.totalBytes === 0 ? null : space.freeBytes;
  }

  requireCurrent(): void {
    this.#owner.requireCurrent();
  }

  at(path: string): string {
    return join(this.path, path);
  }
}

/** Returns what precedes the date in the name of a file that release 0.9 or 0.10 wrote for this group. */
export function earlierPrefix(groupName: string): string {
  return safeFileName(groupName, maxGroupBytes).normalize('NFC') || 'Raftpad';
}
