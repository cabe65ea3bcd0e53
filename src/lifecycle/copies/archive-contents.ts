/** Reads an archived copy, without the notes that its group has erased since. */
import { join } from 'node:path';
import { z } from 'zod';
import type { NoteId } from '../../notes/types.ts';
import { asLogIndex } from '../../raft/types.ts';
import type { StoragePorts } from '../../storage/data-directory.ts';
import { writeFileDurably } from '../../storage/files/durable-file.ts';
import type { FileLayer } from '../../storage/files/file-layer.ts';
import { readOptionalJson } from '../../storage/files/optional-json.ts';
import { salvageLog, type SalvagedLog } from '../../storage/log/log-salvage.ts';
import { noteOfKey, type OutboxEntries } from '../../sync/session/outbox-records.ts';
import { readNotes, type ReadableNotes } from '../../replica/disk/salvage-notes.ts';
import { archivedOutbox } from '../recovered-text/find-texts.ts';

export interface ArchivePlace {
  /** The folder in `left/`. */
  readonly keptIn: string;
  /** The folder with the log and snapshots. It is in `damaged/` if the laptop left during a repair. */
  readonly notesIn: string;
  /** See `ArchivedCopyRecord`. */
  readonly appliedIndex?: number | undefined;
}

export interface ArchiveContents {
  readonly log: SalvagedLog;
  readonly readable: ReadableNotes;
  readonly outbox: OutboxEntries;
}

const erasuresSchema = z.object({
  /** The erased notes that the archive's files contain, or once contained. */
  notes: z.array(z.string()),
  /** Whether a snapshot has replaced the log. */
  isCompacted: z.boolean(),
  /** A hash of the group's erasures when they were last applied completely. */
  applied: z.string(),
});

/** The contents of `erased.json` in an archive. */
export type ArchiveErasures = z.infer<typeof erasuresSchema>;

const erasuresPath = (keptIn: string): string => join(keptIn, 'erased.json');

export async function readErasures(keptIn: string, files: FileLayer): Promise<ArchiveErasures> {
  const saved = await readOptionalJson(erasuresPath(keptIn), erasuresSchema, files);
  return saved ?? { notes: [], isCompacted: false, applied: '' };
}

export function saveErasures(keptIn: string, erasures: ArchiveErasures, files: FileLayer): Promise<void> {
  return writeFileDurably(erasuresPath(keptIn), Buffer.from(JSON.stringify(erasures)), files);
}

const noLog: SalvagedLog = { entries: [], hardState: null, reachedIndex: asLogIndex(0), problems: [] };

/** Reads everything that the files contain, even erased notes. Throws disk errors. */
export async function readArchiveFiles(
  { keptIn, notesIn, appliedIndex = Infinity }: ArchivePlace,
  { isCompacted }: Pick<ArchiveErasures, 'isCompacted'>,
  ports: StoragePorts,
): Promise<ArchiveContents> {
  const log = isCompacted ? noLog : await salvageLog(join(notesIn, 'log'), ports.files);
  const readable = await readNotes(join(notesIn, 'snapshots'), log, appliedIndex, ports);
  const outbox = new Map<string, Uint8Array>();
  for (const folder of new Set([notesIn, keptIn]))
    for (const [key, value] of await archivedOutbox(folder, ports.files)) outbox.set(key, value);
  return { log, readable, outbox };
}

/**
 * Throws disk errors.
 *
 * @param erasedSince erasures that the archive may not have recorded yet, for example because the disk is full
 */
export async function readArchive(
  place: ArchivePlace,
  erasedSince: readonly NoteId[],
  ports: StoragePorts,
): Promise<Omit<ArchiveContents, 'log'>> {
  const erasures = await readErasures(place.keptIn, ports.files);
  const { readable, outbox } = await readArchiveFiles(place, erasures, ports);
  const erased = new Set([...erasures.notes, ...erasedSince]);
  readable.notes.discard(erased);
  return { readable, outbox: new Map([...outbox].filter(([key]) => !erased.has(noteOfKey(key)))) };
}
