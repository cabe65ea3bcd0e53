/** Finds attachments by their content, not by where a backup has put them, so any intact copy in the folder will do. */
import { basename, dirname, join } from 'node:path';
import { typeOfAttachment } from '../../api/attachments/attachments.ts';
import { codecFor, plainCodec, readWithCodec } from './backup-codec.ts';
import type { BackupFile } from './backup-file.ts';
import { nextTurn } from '../../system/clock.ts';
import { identifyAs, identifyImage, type Attachment } from '../../notebook/attachments/identify-image.ts';
import { isBackupName, isStoreName, listShelf, shelves, type ShelvedFiles } from './backup-layout.ts';
import { readMetadata, readPart, type BackupReadingPorts } from './backup-part.ts';
import { nameBehindPlaceholder } from './online-only.ts';

export interface AttachmentCopy {
  readonly name: string;
  /** Returns null if this copy is damaged or cannot be read. */
  readonly read: () => Promise<readonly [Uint8Array, Attachment] | null>;
}

/**
 * Yields the copies of the `wanted` attachments in the backup at `path`, in its store, and then in the other stores and
 * portable backups of the folder. Remove a name from `wanted` to skip its other copies.
 *
 * @throws BackupError, or a system error if the drive is gone
 */
export async function* copiesOf(
  { path, file, cluster }: { readonly path: string; readonly file: BackupFile; readonly cluster: string },
  wanted: ReadonlySet<string>,
  ports: BackupReadingPorts,
): AsyncGenerator<AttachmentCopy> {
  const own = dirname(path);
  if (wanted.size > 0) yield* file.isPortable ? copiesInside(file, wanted) : copiesInStore(own, wanted, ports);
  if (wanted.size === 0) return;
  const folder = file.isPortable ? own : dirname(own);
  const names = await ports.files.list(folder).catch(() => []);
  for (const name of names.toSorted().toReversed()) {
    const other = join(folder, name);
    if (wanted.size === 0) return;
    if (other === path || other === own) continue;
    if (isStoreName(name)) yield* copiesInStore(other, wanted, ports);
    else if (isBackupName(name)) yield* copiesInOther(other, cluster, wanted, ports);
  }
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
  cluster: string,
  wanted: ReadonlySet<string>,
  ports: BackupReadingPorts,
): AsyncGenerator<AttachmentCopy> {
  try {
    if ((await ports.files.kindOf(path)) !== 'file') return;
    const { attachments, cluster: own } = await readMetadata(path, ports);
    // Release 0.9 wrote no list.
    if (attachments === undefined ? own.id === cluster : Object.keys(attachments).some((name) => wanted.has(name)))
      yield* copiesInside((await readPart(path, ports)).file, wanted);
  } catch {
    // What this file would have supplied is reported as missing.
  }
}

async function* copiesInStore(
  store: string,
  wanted: ReadonlySet<string>,
  { files, clock, backupKeys = [] }: BackupReadingPorts,
): AsyncGenerator<AttachmentCopy> {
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
        // An attachment that is only online counts as missing, so that the notes can be restored without it.
        const isHere = nameBehindPlaceholder(basename(copy)) === null;
        if (isHere && wanted.has(name)) yield { name, read: () => read().catch(() => null) };
      }
    }
  }
}
