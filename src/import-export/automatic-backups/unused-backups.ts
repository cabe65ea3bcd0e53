/**
 * The automatic backups in a folder that this laptop will never expire: those of a lost laptop, a left group or a former
 * key. A colleague's backups in a shared folder look like a lost laptop's, so only a person can decide to delete them.
 */
import { join } from 'node:path';
import type { UnusedBackups } from '../../api/import-export/backups.ts';
import { listIfPresent } from '../../storage/archive.ts';
import { isEncryptedFile, type BackupCodec } from '../../storage/snapshot/backup-codec.ts';
import {
  attachmentsFolder,
  dateOf,
  datedFilesIn,
  earlierFilesIn,
  isStoreName,
  storeName,
  type DatedFile,
} from '../../lifecycle/backup-layout.ts';
import type { BackupMetadata } from '../../lifecycle/backup-metadata.ts';
import { readMetadata, type BackupReadingPorts } from '../../lifecycle/backup-part.ts';
import { ApiError } from '../../rpc/errors.ts';
import { fileError } from '../../rpc/file-errors.ts';
import { earlierPrefix } from './backup-store.ts';

/** A laptop that backs up into a folder. */
export interface FolderUser {
  readonly folder: string;
  /** The ID in its marker. */
  readonly laptop: string;
  readonly codec: BackupCodec;
  /** The store of the member that is asking. */
  readonly ownStore: string | null;
  /** Whether another of the app's members is in this cluster. */
  isSibling(cluster: string): boolean;
}

/** A store, or the files that release 0.9 or 0.10 wrote for one member and group. */
interface Series {
  readonly id: string;
  /** Null for files from those releases. */
  readonly store: string | null;
  /** Newest first, named by their paths within the folder. */
  readonly files: readonly [DatedFile, ...DatedFile[]];
  readonly isReadable: boolean;
  /** Null if no file opens. */
  readonly metadata: BackupMetadata | null;
}

/** Throws ApiError. */
export async function listUnusedBackups(user: FolderUser, ports: BackupReadingPorts): Promise<UnusedBackups[]> {
  return (await findUnused(user, ports)).map(({ id, files, isReadable, metadata, isOwn }) => ({
    id,
    lastDate: dateOf(files[0].day),
    isReadable,
    isOwn,
    clusterName: metadata?.cluster.name ?? null,
    savedBy: metadata?.savedBy ?? null,
  }));
}

/** Deletes only the files that Raftpad has written. Throws ApiError. */
export async function deleteUnusedBackups(id: string, user: FolderUser, ports: BackupReadingPorts): Promise<void> {
  const { store = null, files } = (await findUnused(user, ports)).find((series) => series.id === id) ?? {};
  if (files === undefined) throw new ApiError('refused', 'These backups are in use, or are gone. Nothing was deleted.');
  try {
    // The dated files go last, so that an interrupted deletion stays on the list.
    if (store !== null) await ports.files.removeTree(join(user.folder, store, attachmentsFolder));
    for (const { name } of files.toReversed()) await ports.files.remove(join(user.folder, name));
    if (store !== null && (await ports.files.list(join(user.folder, store))).every((name) => name.startsWith('.')))
      await ports.files.removeTree(join(user.folder, store));
  } catch (error) {
    throw fileError(error, 'file-unwritable');
  }
}

async function findUnused(
  user: FolderUser,
  ports: BackupReadingPorts,
): Promise<(Series & { readonly isOwn: boolean })[]> {
  const names = await ports.files.list(user.folder).catch((error: unknown) => {
    throw fileError(error, 'file-unreadable');
  });
  const stores: Series[] = [];
  for (const store of names.filter((name) => isStoreName(name) && name !== user.ownStore)) {
    const dated = datedFilesIn(await listIfPresent(join(user.folder, store), ports.files).catch(() => []));
    const files = dated.map((file) => ({ ...file, name: join(store, file.name) }));
    stores.push(...(await describeSeries({ id: store, store }, files, user.folder, ports)));
  }
  const inUse = new Set([user.ownStore, ...siblingStores(stores, user)]);
  const unused = stores.filter(({ id }) => !inUse.has(id)).map((series) => ({ ...series, isOwn: isOwn(series, user) }));
  for (const [id, files] of Map.groupBy(earlierFilesIn(names), ({ prefix, tag }) => `${prefix} (auto ${tag})`)) {
    for (const series of await describeSeries({ id, store: null }, files, user.folder, ports)) {
      const { tag = '', prefix } = files[0] ?? {};
      const isContinued = inUse.has(storeName(tag, user.codec));
      const expires = isContinued && prefix === earlierPrefix(series.metadata?.cluster.name ?? '');
      // Someone who has chosen a key should not have to wait five weeks.
      if (!expires || user.codec.isEncrypted) unused.push({ ...series, isOwn: isContinued || isOwn(series, user) });
    }
  }
  return unused.sort((a, b) => b.files[0].day - a.files[0].day);
}

function isOwn({ metadata }: Series, { laptop }: FolderUser): boolean {
  return metadata?.automatic?.laptop === laptop;
}

/** Returns this laptop's newest store with the current key for each of the app's other groups. */
function siblingStores(stores: readonly Series[], user: FolderUser): string[] {
  const byCluster = new Map<string, string>();
  for (const series of stores.toSorted((a, b) => a.files[0].counter - b.files[0].counter)) {
    const { cluster, automatic } = series.metadata ?? {};
    const hasCurrentKey = series.id === storeName(automatic?.series ?? '', user.codec);
    if (cluster !== undefined && hasCurrentKey && user.isSibling(cluster.id) && isOwn(series, user))
      byCluster.set(cluster.id, series.id);
  }
  return [...byCluster.values()];
}

async function describeSeries(
  identity: Pick<Series, 'id' | 'store'>,
  [newest, ...older]: readonly DatedFile[],
  folder: string,
  ports: BackupReadingPorts,
): Promise<Series[]> {
  if (newest === undefined) return [];
  const files = [newest, ...older] as const;
  let isReadable = true;
  let metadata: BackupMetadata | null = null;
  for (const { name } of files) {
    isReadable &&= !(await isEncryptedFile(join(folder, name), ports.files).catch(() => false));
    metadata = await readMetadata(join(folder, name), ports).catch(() => null);
    if (metadata !== null) break;
  }
  return [{ ...identity, files, isReadable, metadata }];
}
