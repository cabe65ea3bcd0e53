/** Says which attachments a backup can supply. The others are named by their notes, because their own names are hashes. */
import { attachmentsIn, hashOfAttachment, isImageName } from '../api/attachments/attachments.ts';
import type { BackupLine } from '../api/contract.ts';
import type { UnsuppliedAttachments } from '../api/import-export/backups.ts';
import type { NotesState } from '../notes/state/state-machine.ts';
import type { NoteId } from '../notes/types.ts';
import type { RecoveredTextRecord } from '../storage/recovered-text-store.ts';
import type { Clock } from '../system/clock.ts';
import { collectReferences, referencesIn, referencesInHistory } from '../notebook/attachments/references.ts';
import { fileError } from '../rpc/file-errors.ts';
import { notesIn, type OpenedBackup } from './open-backup.ts';
import { attachmentsUsedBy } from './save-backup.ts';

/**
 * @param depth `names` trusts the folder's listing, so that a cloud drive downloads no attachment
 * @throws ApiError
 */
export async function describeBackup(
  backup: OpenedBackup,
  clock: Clock,
  depth: 'names' | 'content',
): Promise<BackupLine> {
  const { file, description, recoveredTexts, listed } = backup;
  const notes = await notesIn(file, clock);
  const used = await attachmentsUsedBy({ notes, keepsInBin: () => true, recoveredTexts }, { clock });
  const absent = used.difference(new Set(listed));
  try {
    for await (const { name, read } of file.copiesOf(absent))
      if (depth === 'names' || (await read()) !== null) absent.delete(name);
  } catch (error) {
    throw fileError(error, 'file-unreadable');
  }
  const found = [...used].filter((name) => !absent.has(name));
  const images = found.filter(isImageName).length;
  const gaps = await nameMissing(absent, { notes, recoveredTexts }, clock);
  const missing = [...(description.missing ?? []), ...gaps.missing];
  const { incompleteNotes } = gaps;
  return {
    ...description,
    images,
    files: found.length - images,
    missing: missing.length > 0 ? missing : null,
    incompleteNotes,
  };
}

interface NamingTexts {
  readonly notes: NotesState;
  /** Defaults to all notes, including those in the bin. */
  readonly only?: readonly { readonly note: NoteId }[];
  readonly recoveredTexts?: readonly RecoveredTextRecord[];
}

/** Names the notes that refer to one of the `absent` attachments, in any of their versions. */
export async function nameMissing(
  absent: ReadonlySet<string>,
  { notes, only = [...notes.texts(), ...notes.deletedNotes()], recoveredTexts = [] }: NamingTexts,
  clock: Clock,
): Promise<UnsuppliedAttachments> {
  const lines: { readonly title: string; readonly count: number }[] = [];
  for (const { note } of absent.size === 0 ? [] : only) {
    const count = await countMissing(absent, notes, note, clock);
    if (count > 0) lines.push({ title: notes.find(note)?.titles.at(-1)?.title ?? '', count });
  }
  for (const { title, text, erasedBy } of recoveredTexts) {
    const { size: count } = new Set(attachmentsIn(text).filter((name) => absent.has(name)));
    // The text of an erased note stays hidden, and so does its title.
    if (count > 0 && erasedBy === undefined && !lines.some((line) => line.title === title))
      lines.push({ title, count });
  }
  return {
    missing: lines.map(({ title, count }) => {
      const what = count === 1 ? 'an attachment' : `${count} attachments`;
      return `${what} of ${title === '' ? 'an untitled note' : `“${title}”`}`;
    }),
    incompleteNotes: lines.map(({ title }) => title),
  };
}

/** Deleting an address by keystrokes leaves versions that name `….pn` instead of `….png`, and nothing of those is missing. */
async function countMissing(
  absent: ReadonlySet<string>,
  notes: NotesState,
  note: NoteId,
  clock: Clock,
): Promise<number> {
  const text = notes.find(note)?.text;
  const shown = new Set(text === undefined ? [] : referencesIn(text));
  const named = await collectReferences(clock, referencesInHistory(notes, [{ note }]));
  const suppliedHashes = new Set([...named.difference(absent)].map(hashOfAttachment));
  const isMissing = (name: string): boolean => shown.has(name) || !suppliedHashes.has(hashOfAttachment(name));
  return [...named.intersection(absent)].filter(isMissing).length;
}
