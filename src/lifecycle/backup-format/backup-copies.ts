/** Finds attachments by their content, not by where a backup has put them, so any intact copy in the folder will do. */
import { basename, dirname, join } from 'node:path';
import { typeOfAttachment } from '../../api/attachments/attachments.ts';
import { codecFor, plainCodec, readWithCodec } from './backup-codec.ts';
import { notDownloadedError } from './backup-errors.ts';
import type { BackupFile } from './backup-file.ts';
import { BackupError } from '../../storage/errors.ts';
import { nextTurn } from '../../system/clock.ts';
import { identifyAs, identifyImage, type Attachment } from '../../notebook/attachments/identify-image.ts';
import {
  chainedFilesIn,
  hasType,
  isBackupName,
  isStoreName,
  listShelf,
  shelves,
  type ShelvedFiles,
} from './backup-layout.ts';
import { readMetadata, readPart, type BackupReadingPorts } from './backup-part.ts';
import { isOfflineError, nameBehindPlaceholder } from './online-only.ts';

export interface AttachmentCopy {
  readonly name: string;
  /** Returns null if this copy is damaged or cannot be read. */
  readonly read: () => Promise<readonly [Uint8Array, Attachment] | null>;
}

interface Search {
  readonly wanted: ReadonlySet<string>;
  /** Collects the names that a cloud drive only has online. */
  readonly online: Set<string>;
  readonly ports: BackupReadingPorts;
}

/**
 * Yields the copies of the `wanted` attachments in the backup at `path`, in its store, and then in the other stores and
 * portable backups of the folder. Remove a name from `wanted` to skip its other copies.
 *
 * @throws BackupError, which is `not-downloaded` if a name is still wanted and has a copy online, or a system error if
 * the drive is gone
 */
export async function* copiesOf(
  { path, file, cluster }: { readonly path: string; readonly file: BackupFile; readonly cluster: string },
  wanted: ReadonlySet<string>,
  ports: BackupReadingPorts,
): AsyncGenerator<AttachmentCopy> {
  const own = dirname(path);
  const search = { wanted, online: new Set<string>(), ports };
  if (wanted.size > 0) yield* file.isPortable ? copiesInside(file, wanted) : copiesInStore(own, search);
  if (wanted.size === 0) return;
  const folder = file.isPortable ? own : dirname(own);
  const names = await ports.files.list(folder).catch(() => []);
  for (const name of names.toSorted().toReversed()) {
    const other = join(folder, name);
    if (wanted.size === 0) return;
    if (other === path || other === own) continue;
    if (isStoreName(name)) yield* copiesInStore(other, search);
    else if (isBackupName(nameBehindPlaceholder(name) ?? name)) yield* copiesInOther(other, { path, cluster }, search);
  }
  if (!search.online.isDisjointFrom(wanted)) throw notDownloadedError(path);
  // If the drive was unplugged meanwhile, the rest is not missing.
  await ports.files.kindOf(path).then((kind) => (kind === 'missing' ? ports.files.list(own) : null));
}

async function* copiesInside(file: BackupFile, wanted: ReadonlySet<string>): AsyncGenerator<AttachmentCopy> {
  for await (const { type, content } of file.attachments()) {
    const described = await (type === null ? identifyImage(content) : identifyAs(content, type));
    if (wanted.has(described.name)) yield { name: described.name, read: () => Promise.resolve([content, described]) };
  }
}

async function* copiesInOther(
  path: string,
  backup: { readonly path: string; readonly cluster: string },
  { wanted, online, ports }: Search,
): AsyncGenerator<AttachmentCopy> {
  try {
    if ((await ports.files.kindOf(path)) !== 'file') return;
    const { attachments, cluster: own } = await readMetadata(path, ports);
    // Release 0.9 wrote no list.
    if (
      attachments === undefined ? own.id === backup.cluster : Object.keys(attachments).some((name) => wanted.has(name))
    )
      yield* copiesInside((await readPart(path, ports)).file, wanted);
  } catch (error) {
    // Otherwise, what this file would have supplied is reported as missing.
    const isOnline = error instanceof BackupError && error.problem === 'not-downloaded';
    if (isOnline && isEarlierInChain(path, backup.path)) for (const name of wanted) online.add(name);
  }
}

/** See `ChainedFile`. */
function isEarlierInChain(path: string, than: string): boolean {
  const [file] = chainedFilesIn([nameBehindPlaceholder(basename(path)) ?? basename(path)]);
  const [later] = chainedFilesIn([basename(than)]);
  if (file === undefined || later === undefined) return false;
  return file.tag === later.tag && file.day === later.day && file.numberInDay < later.numberInDay;
}

async function* copiesInStore(store: string, { wanted, online, ports }: Search): AsyncGenerator<AttachmentCopy> {
  const { files, clock, backupKeys = [] } = ports;
  for (const codec of [...Array.from(backupKeys, codecFor), plainCodec]) {
    const shelved = new Map<string, ShelvedFiles>();
    for (const shelf of shelves)
      for (const entry of await listShelf(store, shelf, files).catch(() => [])) shelved.set(...entry);
    for (const [position, name] of [...wanted].entries()) {
      if (position % 1_000 === 999) await nextTurn(clock); // let heartbeats run
      for (const copy of shelved.get(codec.idOf(name))?.copies ?? []) {
        const read = async (): ReturnType<AttachmentCopy['read']> => {
          const content = await readWithCodec(codec, join(store, copy), files);
          const described = await identifyAs(content, typeOfAttachment(name));
          return described.name === name ? [content, described] : null;
        };
        const skip = (isOnline: boolean): null => {
          // A copy of another type may only share the ID with an address that was cut short.
          if (isOnline && hasType(copy, name)) online.add(name);
          return null;
        };
        if (nameBehindPlaceholder(basename(copy)) !== null) skip(true);
        else if (wanted.has(name))
          yield { name, read: () => read().catch((error: unknown) => skip(isOfflineError(error))) };
      }
    }
  }
}
