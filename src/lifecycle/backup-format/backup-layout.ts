/**
 * The names in a folder for automatic backups. Each member keeps a _store_ in it for each group and key.
 *
 *     Raftpad 5f0c91ab/2027-03-14 mf3k2a1c.raftpad                  all text
 *     Raftpad 5f0c91ab/2027-03-14 mf3k9zzq after mf3k2a1c.raftpad   the changes since that file
 *     Raftpad 5f0c91ab/attachments/7/7e…c1.jpg.age                  an attachment
 *     Raftpad 5f0c91ab/attachments/7/7e…c1.unused-mf3k9zzq          empty: no backup from that one on names it
 *     Raftpad 5f0c91ab/.raftpad-backups-9d41e07b-5f0c91ab           empty: whose store this is (`StoreLabel`)
 *     Field team 2027-03-14_2 (auto 5f0c91ab).raftpad               a file from release 0.9 or 0.10
 *
 * In a store, only the start of a name counts, because cloud drives append words to their conflicted copies. Up to
 * macOS 13, iCloud lists an online-only file as `.NAME.icloud`.
 */
import { basename, join } from 'node:path';
import { tagOf } from '../../membership/peers/laptop-tags.ts';
import { typeOfAttachment } from '../../api/attachments/attachments.ts';
import { backupExtension, backupMarkerName } from '../../api/files/file-names.ts';
import { listIfPresent } from '../../storage/archive.ts';
import type { FileLayer } from '../../storage/files/file-layer.ts';
import type { BackupCodec } from './backup-codec.ts';

export const dayMs = 24 * 3_600_000;
export const attachmentsFolder = 'attachments';
/** One folder on FAT32 holds only about 13,000 such names. */
export const shelves = Array.from({ length: 16 }, (_, digit) => join(attachmentsFolder, digit.toString(16)));

export type DatedFile = StoredFile | ChainedFile;

/** A backup in a store. */
export interface StoredFile {
  readonly kind: 'stored';
  readonly name: string;
  /** See `localDay`. */
  readonly day: number;
  /** Orders the files, because dates can be wrong. */
  readonly counter: number;
  /** The counter of the file that this one holds the changes since. */
  readonly base?: number | undefined;
}

/** A backup from release 0.9 or 0.10. It may leave out the attachments that an earlier file of its day has. */
export interface ChainedFile {
  readonly kind: 'chained';
  readonly name: string;
  readonly day: number;
  readonly numberInDay: number;
  /** Whatever precedes the date, which is the group's name unless someone has renamed the file to keep it. */
  readonly prefix: string;
  /** See `seriesTag`. */
  readonly tag: string;
}

/** Says whose a store is. It is all in a file's name, so that it needs neither the key nor a download. */
export interface StoreLabel {
  /** The ID in the laptop's marker. */
  readonly laptop: string;
  /** See `seriesTag`. */
  readonly series: string;
  /** The laptop from whose backup this one was restored. */
  readonly predecessor?: string | undefined;
}

/** The files of one attachment, as paths within the store. */
export interface ShelvedFiles {
  readonly copies: string[];
  readonly marks: { readonly path: string; readonly counter: number }[];
}

/** Tells apart groups, and laptops that share a folder. */
export function seriesTag(member: string, cluster: string): string {
  return tagOf(`${member} ${cluster}`);
}

export function storeName(tag: string, codec: BackupCodec): string {
  return `Raftpad ${codec.idOf(tag).slice(0, 8)}`;
}

export function labelName({ laptop, series, predecessor }: StoreLabel): string {
  return backupMarkerName(`${laptop}-${series}${predecessor === undefined ? '' : `-after-${predecessor}`}`);
}

/** Returns null for any other name. The stores of release 0.11 have no label. */
export function labelFromName(name: string): StoreLabel | null {
  const [, laptop, series, predecessor] = /^\.+raftpad-backups-(\w+)-([0-9a-f]{8})(?:-after-(\w+))?/.exec(name) ?? [];
  return laptop === undefined || series === undefined ? null : { laptop, series, predecessor };
}

export function labelIn(names: readonly string[]): StoreLabel | null {
  return names.map(labelFromName).find((label) => label !== null) ?? null;
}

export function isStoreName(name: string): boolean {
  return /^Raftpad [0-9a-f]{8}\b/.test(name) && !isBackupName(name);
}

/** macOS leaves a hidden `._NAME` beside each file on a USB drive. */
export function isBackupName(name: string): boolean {
  return name.endsWith(`.${backupExtension}`) && !name.startsWith('._');
}

/** Counts the days since 1970 in the local time zone. */
export function localDay(atMs: number): number {
  return Math.floor((atMs - new Date(atMs).getTimezoneOffset() * 60_000) / dayMs);
}

export function dateOf(day: number): string {
  return new Date(day * dayMs).toISOString().slice(0, 10);
}

export function storedFile(day: number, counter: number, base?: number): StoredFile {
  const after = base === undefined ? '' : ` after ${encodeCounter(base)}`;
  const name = `${dateOf(day)} ${encodeCounter(counter)}${after}.${backupExtension}`;
  return { kind: 'stored', name, day, counter, base };
}

/** Returns the newest first, and a file before its conflicted copies. */
export function storedFilesIn(names: readonly string[]): StoredFile[] {
  const pattern = /^\.?(\d{4}-\d\d-\d\d) ([0-9a-z]{8,9})(?: after ([0-9a-z]{8,9}))?(?![0-9a-z]).*\.raftpad/;
  return names
    .flatMap((name): StoredFile | [] => {
      const [, date = '', counter = '', base] = pattern.exec(name) ?? [];
      const day = Date.parse(date) / dayMs;
      if (Number.isNaN(day)) return [];
      return { ...storedFile(day, parseInt(counter, 36), base === undefined ? base : parseInt(base, 36)), name };
    })
    .sort((a, b) => b.counter - a.counter || a.name.length - b.name.length);
}

/** Returns the newest first. */
export function chainedFilesIn(names: readonly string[]): ChainedFile[] {
  const pattern = /^(.+) (\d{4}-\d\d-\d\d)(?:_(\d+))? \(auto ([0-9a-f]{8})\)\.raftpad$/;
  return names
    .filter(isBackupName)
    .flatMap((name): ChainedFile | [] => {
      // Some file systems list names in decomposed form.
      const [, prefix = '', date = '', numberInDay = 1, tag = ''] = pattern.exec(name.normalize('NFC')) ?? [];
      const day = Date.parse(date) / dayMs;
      return Number.isNaN(day) ? [] : { kind: 'chained', name, day, numberInDay: Number(numberInDay), prefix, tag };
    })
    .sort((a, b) => b.day - a.day || b.numberInDay - a.numberInDay);
}

/** Whether the backup in `file` may need `other`: the file itself, its base, a conflicted copy of those, or its chain. */
export function needsFile(file: DatedFile, other: DatedFile): boolean {
  if (file.day !== other.day) return false;
  if (file.kind === 'chained' || other.kind === 'chained') return file.kind === other.kind;
  return other.counter === file.counter || other.counter === file.base;
}

/** Returns the files among `all` that the `chosen` backups need, in their order. */
export function filesNeededBy(chosen: readonly DatedFile[], all: readonly DatedFile[]): DatedFile[] {
  return all.filter((other) => chosen.some((file) => needsFile(file, other)));
}

export function copyPath(attachment: string, codec: BackupCodec): string {
  return shelvedPath(codec.idOf(attachment), typeOfAttachment(attachment) + (codec.isEncrypted ? '.age' : ''));
}

/** Names with the same content share an ID in a readable store, but each gets a file of its own type. */
export function hasCopyOf(attachment: string, files: ShelvedFiles | undefined): boolean {
  const type = typeOfAttachment(attachment);
  const hasType = (path: string): boolean =>
    basename(path)
      .match(/(?<=\.)[0-9a-z]+/g)
      ?.includes(type) === true;
  return files?.copies.some(hasType) === true;
}

export function markPath(id: string, counter: number): string {
  return shelvedPath(id, `unused-${encodeCounter(counter)}`);
}

/** Lists a shelf's attachments by ID. It opens no file, so a cloud drive downloads nothing. */
export async function listShelf(store: string, shelf: string, files: FileLayer): Promise<Map<string, ShelvedFiles>> {
  const found = new Map<string, ShelvedFiles>();
  for (const name of await listIfPresent(join(store, shelf), files)) {
    const [, id, counter] = /^\.?([0-9a-f]{32})(?:.*\.unused-([0-9a-z]+))?/.exec(name) ?? [];
    if (id === undefined) continue;
    const entry = found.getOrInsert(id, { copies: [], marks: [] });
    if (counter === undefined) entry.copies.push(join(shelf, name));
    else entry.marks.push({ path: join(shelf, name), counter: parseInt(counter, 36) });
  }
  return found;
}

function shelvedPath(id: string, ending: string): string {
  return join(attachmentsFolder, id.charAt(0), `${id}.${ending}`);
}

function encodeCounter(counter: number): string {
  return counter.toString(36).padStart(8, '0');
}
