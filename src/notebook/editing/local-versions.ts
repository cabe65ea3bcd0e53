/** A note's uncommitted versions, from its draft and this laptop's pending edits. */
import { ChangeSet, Text } from '@codemirror/state';
import { changeBetweenTexts } from '../../notes/stamps/difference.ts';
import { draftVersions } from '../../notes/stamps/draft-versions.ts';
import { derivedId, type EditRef } from '../../notes/stamps/lines.ts';
import { newNote, stampWhole, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import { applyStep } from '../../notes/stamps/steps.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { authorsIn } from '../../notes/text/edit-authors.ts';
import type { LocalNote } from './documents.ts';

/** A point-in-time view of a note's local and committed state, unaffected by later changes. */
export interface LocalHistory {
  /** The local text. Its stamps must never be sent to another laptop. */
  readonly local: StampedNote;
  /** Null if the note is new. */
  readonly committed: StampedNote | null;
}

export interface LocalVersion {
  /** A synthetic index for this version. It is greater than any log index, and stays the same while people keep typing. */
  readonly index: number;
  /** Each author's first edit, plus the last edit overall. */
  readonly edits: readonly EditRef[];
  readonly before: Text;
  readonly after: Text;
}

export const firstLocalIndex = 2 ** 52;
const localIndexes = 2 ** 48;

/**
 * Applies the pending edits as steps to a copy of the draft. Feature level 1 has no stamps, so there the whole text
 * gets a single one.
 */
export function localHistory(session: LocalNote, notes: Pick<NotesState, 'find'>): LocalHistory {
  const whole = (text: Text): StampedNote => stampWhole('', text, { writer: 'confirmed', step: 1 });
  const text = session.base?.text ?? notes.find(session.note)?.text;
  const stamped = notes.find(session.note)?.stamped() ?? null;
  const isCurrent = session.hasDraft || (text !== undefined && stamped?.text.eq(text) === true);
  const committed = isCurrent ? stamped : text === undefined ? null : whole(text);
  let local = session.draft?.version ?? committed ?? newNote('', null);
  for (const [i, waiting] of session.waitingEdits.entries()) {
    const edit = { editor: session.editor, sequence: i + 1, atMs: waiting.atMs, ...authorsIn(waiting) };
    local = applyStep(local, waiting.changes, { writer: 'waiting', step: i + 1 }, edit);
  }
  return { local, committed };
}

/** Returns the versions as they will be committed, newest first. */
export function localVersions({ local, committed }: LocalHistory): LocalVersion[] {
  const versions: LocalVersion[] = [];
  const drafted = draftVersions(local, committed);
  let after = local.text;
  for (const { edits, back } of [...drafted].reverse()) {
    const isOldest = edits === drafted[0]?.edits;
    const before = isOldest
      ? (committed?.text ?? Text.empty)
      : applyChanges(ChangeSet.of(back, after.length, '\n'), after);
    let index = firstLocalIndex + (derivedId(edits[0]?.editor ?? '', edits[0]?.atMs ?? 0) % localIndexes);
    while (versions.some((later) => later.index === index)) index += 1;
    if (!before.eq(after)) versions.push({ index, edits, before, after });
    after = before;
  }
  return versions;
}

export function changesOf({ before, after }: LocalVersion): ChangeSet {
  return changeBetweenTexts(before, after);
}
