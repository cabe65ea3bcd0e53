/** Finds the files that a store must never lose. It opens them, so it is only for when the latest backup is not whole. */
import { filesNeededBy, hasCopyOf, type DatedFile } from '../../lifecycle/backup-format/backup-layout.ts';
import { notesIn, openBackup } from '../../lifecycle/open-backup.ts';
import { attachmentsUsedBy } from '../../lifecycle/save-backup.ts';
import { ApiError } from '../../rpc/errors.ts';
import { rethrowIfBug } from './backup-failure.ts';
import type { BackupStore } from './backup-store.ts';
import type { SubjectSource } from './backup-subject.ts';

/** What a store must not lose. */
export interface Indispensable {
  readonly files: readonly DatedFile[];
  /** The attachments that those files name, and expect to find in the store. */
  readonly attachments: ReadonlySet<string>;
}

interface StoreSurvey {
  readonly indispensable: Indispensable;
  readonly damaged: readonly DatedFile[];
}

interface BackupHoldings {
  /** The attachments that it expects to find in the store. */
  readonly shelved: ReadonlySet<string>;
  /** The attachments that it names and this laptop has, but that it cannot supply. It is whole if there are none. */
  readonly lacking: ReadonlySet<string>;
  /** The attachments in the file itself. */
  readonly inside: ReadonlySet<string>;
}

/**
 * Goes back to the last whole backup, which is indispensable. So are, on the way there:
 *
 * - the newest one that opens, because it has the latest text;
 * - one that has an attachment which that one lacks;
 * - one that cannot be read right now, because it may be either.
 *
 * If nothing opens, the damaged files may be all that is left in the folder. But the laptop has the notes.
 *
 * @param all the store's dated files, newest first
 */
export async function surveyStore(
  store: BackupStore,
  all: readonly DatedFile[],
  source: SubjectSource,
): Promise<StoreSurvey> {
  const chosen: DatedFile[] = [];
  const damaged: DatedFile[] = [];
  let attachments = new Set<string>();
  let unsupplied: ReadonlySet<string> | null = null;
  for (const file of all) {
    const holdings = await holdingsOf(file, store, source).catch(problemOf);
    if (typeof holdings === 'string') {
      (holdings === 'damaged' ? damaged : chosen).push(file);
      continue;
    }
    const isWhole = holdings.lacking.size === 0;
    const isNewest = unsupplied === null;
    const suppliesNewest = unsupplied?.isDisjointFrom(holdings.inside) === false;
    if (isWhole || isNewest || suppliesNewest) {
      chosen.push(file);
      attachments = attachments.union(holdings.shelved);
    }
    if (isWhole) break;
    unsupplied = (unsupplied ?? holdings.lacking).difference(holdings.inside);
  }
  return { indispensable: { files: filesNeededBy(chosen, all), attachments }, damaged };
}

function problemOf(error: unknown): 'damaged' | 'unknown' {
  rethrowIfBug(error);
  return error instanceof ApiError && ['backup-damaged', 'not-a-backup'].includes(error.code) ? 'damaged' : 'unknown';
}

async function holdingsOf(file: DatedFile, store: BackupStore, source: SubjectSource): Promise<BackupHoldings> {
  const { directory } = store;
  const backup = await openBackup(store.at(file.name), directory);
  const notes = await notesIn(backup.file, directory.clock);
  // Release 0.9 wrote no list, but left nothing out.
  if (file.kind === 'chained' && backup.listed === null)
    return { shelved: new Set(), lacking: new Set(), inside: new Set() };
  const { recoveredTexts } = backup;
  const named = await attachmentsUsedBy({ notes, keepsInBin: () => true, recoveredTexts }, directory);
  const inside = new Set(backup.listed);
  const shelved = file.kind === 'stored' ? await store.shelvedFiles() : null;
  const lacking = new Set<string>();
  for (const name of named.difference(inside)) {
    const isListed = hasCopyOf(name, shelved?.get(store.codec.idOf(name)));
    const isStored =
      isListed && !store.damagedCopies.has(name) && (await store.isLongEnough(name, source.sizeOf(name)));
    if (!isStored && (await source.attachments.holds(name))) lacking.add(name);
  }
  return { shelved: file.kind === 'stored' ? named : new Set(), lacking, inside };
}
