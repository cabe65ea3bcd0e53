/**
 * Decides which automatic backups to delete. Expiry reads only names, so a crash, a swapped drive, or a file that is
 * unreadable or online-only cannot put any bookkeeping out of step.
 */
import { DiskFullError, errorCode, isDiskFull } from '../../storage/errors.ts';
import type { DatedFile } from '../../lifecycle/backup-layout.ts';
import { openBackup } from '../../lifecycle/open-backup.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { BackupStore } from './backup-store.ts';

export const keptDays = 3;
export const keptWeeks = 5;
/** If a drive refuses a file although it reports this much to spare, deleting backups would not help. */
const ampleBytes = 100e6;

/**
 * Keeps the last three days that have backups, and the last such day in each of the last five weeks that have any. "Last"
 * is the order of writing, so a wrong date takes up one place among each, and then expires like any other.
 *
 * @param files newest first
 * @returns `hasAllWeeks` is false while older backups may exist that the folder does not show
 */
export function keptOf(files: readonly DatedFile[]): { readonly kept: DatedFile[]; readonly hasAllWeeks: boolean } {
  const byDay = Map.groupBy(files, ({ day }) => day);
  const weekly = [...Map.groupBy(byDay.keys(), weekOf).values()].map(([day]) => day);
  const days = new Set([...[...byDay.keys()].slice(0, keptDays), ...weekly.slice(0, keptWeeks)]);
  const counters = new Set([...byDay].flatMap(([day, own]) => (days.has(day) ? countersToKeep(own) : [])));
  return { kept: files.filter(({ counter }) => counters.has(counter)), hasAllWeeks: weekly.length >= keptWeeks };
}

/** Weeks begin on Monday. Day 0 was a Thursday. */
export function weekOf(day: number): number {
  return Math.floor((day + 3) / 7);
}

/** Call this only once a new backup is durable and has been read back. */
export async function removeExpired(store: BackupStore): Promise<void> {
  const all = await store.datedFiles();
  const { kept, hasAllWeeks } = keptOf(all);
  for (const file of all) if (!kept.includes(file)) await store.remove(file.name);
  if (hasAllWeeks) for (const path of await unusedBy(store, kept)) await store.remove(path);
}

/**
 * Runs `write`, and deletes the oldest days for as long as the drive is too full for it and that can help.
 *
 * @param spareBytes how much room must be left afterwards
 */
export async function withRoom(
  store: BackupStore,
  bytes: number,
  spareBytes: number,
  write: () => Promise<void>,
): Promise<void> {
  for (;;) {
    try {
      if (spareBytes > 0 && ((await store.freeBytes()) ?? Infinity) < bytes + spareBytes)
        throw new DiskFullError(store.path, undefined);
      return await write();
    } catch (error) {
      if (!isDiskFull(error)) throw error;
      // A drive's free space says nothing about a quota.
      const freeBytes = errorCode(error) === 'EDQUOT' ? 0 : ((await store.freeBytes()) ?? 0);
      if (!(await makeRoom(store, bytes + spareBytes, freeBytes))) throw error;
    }
  }
}

/**
 * The day's first file has a note that is erased later that day. The last may not be uploaded yet when the deletion of
 * its predecessor is. The files of release 0.10 need each other.
 */
function countersToKeep(ofDay: readonly DatedFile[]): number[] {
  const distinct = [...new Map(ofDay.map((file) => [file.counter, file])).values()];
  const current = distinct.filter(isInStore);
  const earlier = distinct.filter((file) => !isInStore(file));
  return [...current.slice(0, 2), ...current.slice(-1), ...earlier].flatMap(({ counter, base }) => [
    counter,
    base ?? counter,
  ]);
}

function isInStore({ counter }: DatedFile): boolean {
  return counter >= 0;
}

/** Deletes the oldest day, but never the newest backup that opens, and nothing if `bytes` would not fit anyway. */
async function makeRoom(store: BackupStore, bytes: number, freeBytes: number): Promise<boolean> {
  if (freeBytes >= bytes + ampleBytes) return false;
  const all = await store.datedFiles();
  const spare = await spareFiles(store, all);
  const pathsOf = async (gone: readonly DatedFile[]): Promise<string[]> => [
    ...gone.map(({ name }) => name),
    ...(await unusedBy(
      store,
      all.filter((file) => !gone.includes(file)),
    )),
  ];
  let possibleBytes = freeBytes;
  for (const path of await pathsOf(spare)) possibleBytes += (await store.sizeOf(path)) ?? 0;
  if (possibleBytes < bytes) return false;
  const paths = await pathsOf(spare.filter(({ day }) => day === spare.at(-1)?.day));
  for (const path of paths) await store.remove(path);
  return paths.length > 0;
}

/** Returns the files that the newest backup which opens does not need, the most expendable last. */
async function spareFiles(store: BackupStore, all: readonly DatedFile[]): Promise<DatedFile[]> {
  const damaged: DatedFile[] = [];
  for (const [position, file] of all.entries()) {
    try {
      await openBackup(store.at(file.name), store.directory);
    } catch (error) {
      // Any other file may be intact, and only fail to download.
      if (error instanceof ApiError && ['backup-damaged', 'not-a-backup'].includes(error.code)) damaged.push(file);
      continue;
    }
    const isNeeded = ({ counter, day }: DatedFile): boolean =>
      isInStore(file) ? counter === file.base : day === file.day;
    return [...all.slice(position + 1).filter((older) => !isNeeded(older)), ...damaged];
  }
  // Damaged files may be all that is left of the notes, but the laptop has those, and the drive has no room for them.
  return damaged;
}

/** Returns the copies, followed by the marks, of each attachment that was already unused in the oldest of these backups. */
async function unusedBy(store: BackupStore, kept: readonly DatedFile[]): Promise<string[]> {
  const oldest = kept.findLast(isInStore)?.counter ?? -1;
  return [...(await store.shelvedFiles()).values()]
    .filter(({ marks }) => marks.length > 0 && marks.every(({ counter }) => counter <= oldest))
    .flatMap(({ copies, marks }) => [...copies, ...marks.map(({ path }) => path)]);
}
