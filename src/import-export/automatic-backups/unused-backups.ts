/**
 * The automatic backups in a folder that no laptop will expire: those of a lost laptop, a left group or a former key. They
 * may be all that is left of some notes, so only a person can decide to delete them.
 */
import { join } from 'node:path';
import type { UnusedBackups } from '../../api/import-export/backups.ts';
import { listIfPresent } from '../../storage/archive.ts';
import { isEncryptedFile, type BackupCodec } from '../../lifecycle/backup-format/backup-codec.ts';
import {
  attachmentsFolder,
  dateOf,
  storedFilesIn,
  chainedFilesIn,
  isStoreName,
  labelIn,
  localDay,
  storeName,
  type DatedFile,
  type StoreLabel,
} from '../../lifecycle/backup-format/backup-layout.ts';
import type { BackupMetadata } from '../../lifecycle/backup-format/backup-metadata.ts';
import { readMetadata, type BackupReadingPorts } from '../../lifecycle/backup-format/backup-part.ts';
import { ApiError } from '../../rpc/errors.ts';
import { fileError } from '../../rpc/file-errors.ts';
import { isAbandoned, type OtherLaptops, type SeriesFacts } from './abandoned-backups.ts';
import { earlierPrefix } from './backup-store.ts';

/** A laptop that backs up into a folder. */
export interface FolderUser {
  readonly folder: string;
  /** The ID in its marker. */
  readonly laptop: string;
  readonly codec: BackupCodec;
  /** The `seriesTag` of the member that is asking. */
  readonly ownSeries: string | null;
  readonly others: OtherLaptops;
  /** Whether another of the app's members is in this cluster. */
  isSibling(cluster: string): boolean;
}

/** A store, or the files that release 0.9 or 0.10 wrote for one member and group. */
interface Series extends SeriesFacts {
  readonly id: string;
  /** Null for files from those releases. */
  readonly store: string | null;
  /** Newest first, named by their paths within the folder. */
  readonly files: readonly DatedFile[];
  readonly isReadable: boolean;
  /** Null if no file opens. */
  readonly metadata: BackupMetadata | null;
}

/** Throws ApiError. */
export async function listUnusedBackups(user: FolderUser, ports: BackupReadingPorts): Promise<UnusedBackups[]> {
  return (await findUnused(user, ports)).map(({ id, lastDay, isReadable, metadata, isOwn }) => ({
    id,
    lastDate: dateOf(lastDay),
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
  const ownStore = user.ownSeries === null ? null : storeName(user.ownSeries, user.codec);
  const all = await seriesIn(user.folder, ownStore, ports);
  const inUse = new Set([user.ownSeries, ...siblingSeries(all, user)]);
  const today = localDay(ports.clock.dateMs());
  // A profile that was copied in release 0.11 shares its marker with the original, which is another member.
  const isOwn = ({ laptop, tag }: Series): boolean =>
    (tag !== null && inUse.has(tag)) || (laptop === user.laptop && !user.others.members.has(tag));
  return all
    .map((series) => ({ ...series, isOwn: isOwn(series) }))
    .filter((series) => (series.isOwn ? !isKeptUp(series, inUse, user) : isAbandoned(series, all, user.others, today)))
    .sort((a, b) => b.lastDay - a.lastDay);
}

/** Whether one of this laptop's members still expires these backups of its own. */
function isKeptUp(series: Series, inUse: ReadonlySet<string | null>, { codec }: FolderUser): boolean {
  const { tag, metadata, files } = series;
  // Without its metadata, nothing shows that a store with the current key is of a group that was left.
  if (series.store !== null) return hasKey(series, codec) && (inUse.has(tag) || metadata === null);
  const prefix = earlierPrefix(metadata?.cluster.name ?? '');
  const isRenamed = files.some((file) => file.kind === 'chained' && file.prefix !== prefix);
  // Someone who has chosen a key should not have to wait five weeks for these readable files to expire.
  return inUse.has(tag) && !isRenamed && !codec.isEncrypted;
}

function hasKey({ store, tag }: Series, codec: BackupCodec): boolean {
  return tag !== null && store === storeName(tag, codec);
}

/** Returns the tag of this laptop's newest store with the current key, for each of the app's other groups. */
function siblingSeries(all: readonly Series[], user: FolderUser): (string | null)[] {
  const byCluster = new Map<string, string | null>();
  for (const series of all.toSorted((a, b) => a.lastAtMs - b.lastAtMs)) {
    const cluster = series.metadata?.cluster.id;
    const isCurrent = series.laptop === user.laptop && hasKey(series, user.codec);
    if (isCurrent && cluster !== undefined && user.isSibling(cluster)) byCluster.set(cluster, series.tag);
  }
  return [...byCluster.values()];
}

/** Leaves out the store that the member is writing to. */
async function seriesIn(folder: string, ownStore: string | null, ports: BackupReadingPorts): Promise<Series[]> {
  const names = await ports.files.list(folder).catch((error: unknown) => {
    throw fileError(error, 'file-unreadable');
  });
  const found: Series[] = [];
  for (const store of names.filter((name) => isStoreName(name) && name !== ownStore)) {
    const inside = await listIfPresent(join(folder, store), ports.files).catch(() => []);
    const files = storedFilesIn(inside).map((file) => ({ ...file, name: join(store, file.name) }));
    found.push(...(await describeSeries({ id: store, store, files }, labelIn(inside), folder, ports)));
  }
  for (const [id, files] of Map.groupBy(chainedFilesIn(names), ({ prefix, tag }) => `${prefix} (auto ${tag})`))
    found.push(...(await describeSeries({ id, store: null, files }, null, folder, ports)));
  return found;
}

async function describeSeries(
  series: Pick<Series, 'id' | 'store' | 'files'>,
  label: StoreLabel | null,
  folder: string,
  ports: BackupReadingPorts,
): Promise<Series[]> {
  const [newest] = series.files;
  if (newest === undefined) return [];
  let isReadable = true;
  let metadata: BackupMetadata | null = null;
  for (const { name } of series.files) {
    isReadable &&= !(await isEncryptedFile(join(folder, name), ports.files).catch(() => false));
    metadata = await readMetadata(join(folder, name), ports).catch(() => null);
    if (metadata !== null) break;
  }
  const origin = label ?? metadata?.automatic;
  return [
    {
      ...series,
      isReadable,
      metadata,
      laptop: origin?.laptop ?? null,
      tag: newest.kind === 'chained' ? newest.tag : (origin?.series ?? null),
      lastDay: newest.day,
      // Counters follow the date.
      lastAtMs: newest.kind === 'stored' ? newest.counter : (metadata?.savedAtMs ?? 0),
    },
  ];
}
