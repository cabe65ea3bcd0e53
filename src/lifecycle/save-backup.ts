import { z } from 'zod';
import { isImageName, typeOfAttachment } from '../api/attachments/attachments.ts';
import type { BackupLine, Results } from '../api/contract.ts';
import type { StateCapture } from '../notes/state/state-capture.ts';
import type { NotesState } from '../notes/state/state-machine.ts';
import { limits } from '../notes/types.ts';
import type { LogIndex } from '../raft/types.ts';
import type { DataDirectory, StoragePorts } from '../storage/data-directory.ts';
import type { BackupAttachment } from '../storage/snapshot/backup-attachments.ts';
import {
  BackupError,
  readBackup,
  writeBackup,
  type BackupFile,
  type BackupPlacement,
} from '../storage/snapshot/backup-file.ts';
import type { Clock } from '../system/clock.ts';
import type { AttachmentReader } from '../notebook/attachments/attachment-store.ts';
import { identifyAs, identifyImage, type Attachment } from '../notebook/attachments/identify-image.ts';
import { collectReferences, referencesInHistory, referencesInTexts } from '../notebook/attachments/references.ts';
import { ApiError } from '../replica/errors.ts';
import { fileError } from '../replica/shared/file-errors.ts';
import { appVersion } from '../replica/shared/version.ts';
import { interruptible, restoreStateFrom } from '../replica/disk/restore-state.ts';
import { looksPrivate } from './private-backups.ts';

/** The notes to back up, from a running cluster, an archived copy, or whatever is readable of corrupt files. */
export interface BackupSource {
  readonly notes: NotesState;
  readonly attachments: AttachmentReader;
  /** Captures the notes and the applied index. Returns null if this laptop has not received anything yet. */
  readonly capture: () => { readonly index: LogIndex; readonly state: StateCapture } | null;
  readonly cluster: { readonly id: string; readonly name: string; readonly members: readonly string[] };
  /** The number of uncommitted edits, which the backup does not contain. */
  readonly waiting: number;
  /** Describes the unreadable parts. Null if everything was readable. */
  readonly missing: readonly string[] | null;
  /** The notes including drafts and pending edits, for exports. Defaults to `notes`. */
  readonly shown?: {
    lines(): readonly { readonly note: string; readonly title: string; readonly changedAtMs: number }[];
    textOf(note: string): string;
  };
}

/**
 * Writes the current notes to a backup file, without blocking other work.
 *
 * @param savedBy this laptop's name
 * @throws ApiError
 */
export async function saveBackup(
  source: BackupSource,
  path: string,
  savedBy: string,
  ports: StoragePorts & Pick<DataDirectory, 'isPrivate'>,
  placement?: BackupPlacement,
): Promise<Results['backup.save']> {
  const { notes: state, cluster, waiting, missing } = source;
  const captured = source.capture();
  if (captured === null) {
    throw new ApiError(
      'refused',
      'This laptop has not received any notes from its cluster yet. Wait until it has caught up.',
    );
  }
  const { index } = captured;
  const notes = state.noteCount;
  // A backup has no bin, so it must not reveal the images of deleted notes either.
  const names = await collectReferences(ports.clock, referencesInHistory(state, state.texts()));
  const absent = new Set<string>();
  async function* attachments(): AsyncGenerator<BackupAttachment> {
    for (const name of names) {
      const content = await source.attachments.read(name);
      if (content === null) absent.add(name);
      else yield { type: isImageName(name) ? null : typeOfAttachment(name), content };
    }
  }
  const metadata = backupMetadata.parse({
    savedAtMs: ports.clock.dateMs(),
    appVersion,
    savedBy,
    cluster: { ...cluster, members: [...cluster.members] },
    notes,
    isPrivate: ports.isPrivate,
    missing: missing === null ? null : [...missing],
  });
  const data = interruptible(ports.clock, captured.state.forBackup().chunks());
  try {
    const description = Buffer.from(JSON.stringify(metadata));
    const { bytes } = await writeBackup(path, index, description, data, attachments(), ports, placement);
    const { size: missingImages } = await collectReferences(ports.clock, referencesInTexts(state), absent);
    return { path, bytes, notes, index, waiting, missingImages };
  } catch (error) {
    throw fileError(error, 'file-unwritable');
  }
}

const name = z.string().min(1).max(1024);

/** The metadata of a backup file: JSON in UTF-8. */
const backupMetadata = z.object({
  savedAtMs: z.int().min(0),
  appVersion: z.string().max(100),
  /** The name of the laptop that saved the backup. */
  savedBy: name,
  /** Contains names only, so that nobody can use a backup to act as a member. */
  cluster: z.object({ id: z.string().max(64), name, members: z.array(name).max(1_000) }),
  notes: z.int().min(0).max(limits.notes),
  /** Absent up to release 0.8. */
  isPrivate: z.boolean().optional(),
  /** Describes what could not be salvaged from corrupt files. Null if nothing is missing. */
  missing: z.array(z.string().max(1_000)).max(100).nullable(),
});

export interface OpenedBackup {
  readonly file: BackupFile;
  readonly description: BackupLine;
}

/** Checks every byte of a backup. Throws ApiError. */
export async function openBackup(path: string, ports: StoragePorts): Promise<OpenedBackup> {
  try {
    const file = await readBackup(path, ports);
    const metadata = parseMetadata(file.metadata);
    if (metadata === null) throw new BackupError('damaged', 'The description of its contents cannot be read.');
    // The log of a new cluster continues after this index.
    if (file.index < 1 || file.index > maxIndex)
      throw new BackupError('damaged', 'The index of its last entry is invalid.');
    const { cluster, savedBy, savedAtMs, notes, missing, isPrivate = looksPrivate(cluster) } = metadata;
    const { id: clusterId, name: clusterName, members } = cluster;
    const { index, bytes, imageCount: images, fileCount: files } = file;
    return {
      file,
      description: {
        clusterId,
        clusterName,
        members,
        savedBy,
        savedAtMs,
        notes,
        images,
        files,
        index,
        bytes,
        missing,
        isPrivate,
      },
    };
  } catch (error) {
    throw fileError(error, 'file-unreadable');
  }
}

const maxIndex = 2 ** 48;

function parseMetadata(bytes: Uint8Array): z.infer<typeof backupMetadata> | null {
  try {
    return backupMetadata.safeParse(JSON.parse(Buffer.from(bytes).toString('utf8'))).data ?? null;
  } catch {
    return null;
  }
}

/** Reads the notes of a backup. Calls `progress` with the number of bytes read, out of `plainBytes`. Throws ApiError. */
export async function notesIn(
  file: BackupFile,
  clock: Clock,
  progress: (bytes: number) => void = () => undefined,
): Promise<NotesState> {
  try {
    if (!file.isEarlier) return await restoreStateFrom(clock, file.data(), { progress });
    const { convertBackup } = await import('../replica/disk/conversion/legacy-snapshot.ts');
    return await convertBackup(file);
  } catch (error) {
    throw fileError(error, 'file-unreadable');
  }
}

/** Yields the content and metadata of each attachment in a backup. Throws ApiError. */
export async function* attachmentsOf(file: BackupFile): AsyncGenerator<readonly [Uint8Array, Attachment]> {
  try {
    for await (const { type, content } of file.attachments())
      yield [content, await (type === null ? identifyImage(content) : identifyAs(content, type))];
  } catch (error) {
    throw error instanceof ApiError ? error : fileError(error, 'file-unreadable');
  }
}
