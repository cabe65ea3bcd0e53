/** Recovers the text of drafts that have lost some of their records (outbox-records.ts) to a damaged outbox. */
import type { ChangeSet } from '@codemirror/state';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { NoteId } from '../../notes/types.ts';
import { applyRecord, changesInRecord } from '../drafts/saved-draft.ts';
import { isRecord } from './listed-commands.ts';
import { decodeJson, savedSession, type OutboxEntries } from './outbox-records.ts';
import { PendingCommands } from './pending-commands.ts';
import { lostEdits } from './saved-session.ts';

export interface BrokenDraft {
  readonly note: NoteId;
  /** Null if the draft's first record is lost. */
  readonly title: string | null;
  /** The text up to the first lost record, followed by everything that was typed after it. */
  readonly text: string;
}

export function brokenDrafts(entries: OutboxEntries): BrokenDraft[] {
  const isBroken = (note: NoteId): boolean => !isRecord(savedSession(entries, note));
  return [...recordsByNote(entries)].flatMap(([note, records]) => {
    if (!isBroken(note)) return [];
    const { version, rest } = replayUntilGap(records);
    const later = [...rest.flatMap(changesInRecord), ...pendingChanges(decodeJson(entries.get(note)))];
    const texts = [version?.text.toString() ?? '', ...joined(later).map((each) => lostEdits('damaged', each).text)];
    return { note, title: version?.title.text ?? null, text: texts.filter((text) => text !== '').join('\n\n') };
  });
}

/** A draft's records by their number, oldest first. */
type NumberedRecords = Map<number, Uint8Array>;

function recordsByNote(entries: OutboxEntries): Map<NoteId, NumberedRecords> {
  const notes = new Map<NoteId, NumberedRecords>();
  for (const [key, record] of entries) {
    const [note = '', kind, number] = key.split('/');
    if (kind === 'draft') notes.getOrInsertComputed(note, () => new Map()).set(Number(number), record);
  }
  return notes;
}

/** A whole version replaces everything before it, so the replay starts again there. */
function replayUntilGap(records: NumberedRecords): { version: StampedNote | null; rest: Uint8Array[] } {
  let version: StampedNote | null = null;
  let rest: Uint8Array[] = [];
  for (const [number, record] of records) {
    const next: StampedNote | null = applyRecord(rest.length === 0 && records.has(number - 1) ? version : null, record);
    if (next === null) rest.push(record);
    else {
      version = next;
      rest = [];
    }
  }
  return { version, rest };
}

function pendingChanges(saved: unknown): ChangeSet[] {
  const draft = isRecord(saved) ? saved['draft'] : null;
  const changes = isRecord(draft) ? PendingCommands.restore(draft['waiting'])?.changes() : null;
  return changes ? [changes] : [];
}

/** Composes consecutive changes, so that keystrokes become words again. */
function joined(changes: readonly ChangeSet[]): ChangeSet[] {
  const runs: ChangeSet[] = [];
  for (const each of changes) {
    const previous = runs.at(-1)?.newLength === each.length ? runs.pop() : undefined;
    runs.push(previous?.compose(each) ?? each);
  }
  return runs;
}
