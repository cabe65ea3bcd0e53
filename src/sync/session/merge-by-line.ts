import { ChangeSet, type Text } from '@codemirror/state';
import type { NoteDocument } from '../../notes/state/note.ts';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { mergeLines } from '../../text/merge-lines.ts';
import type { VersionAuthor } from '../../text/second-version.ts';
import { diffText } from '../../text/text-diff.ts';
import type { SessionNotes } from './saved-session.ts';
import type { PendingCommands } from './pending-commands.ts';

interface TextsApart {
  /** The confirmed text that the pending edits apply to. */
  readonly base: Text;
  readonly present: NoteDocument;
  readonly author: VersionAuthor;
  readonly nowMs: number;
}

/**
 * The maximum number of edits to rebase over. A merge blocks the member, and rebasing over a full history can take
 * seconds.
 */
const maxRebasedEdits = 1_000;

/**
 * Merges feature level 1 edits, which have no stamps, with everyone else's changes. Afterwards, `waiting` applies to
 * the current text. `ofLocal` turns the local text into the merged one.
 */
export function mergeByLine(
  state: SessionNotes,
  waiting: PendingCommands,
  { base, present: { version, text }, author, nowMs }: TextsApart,
): { readonly ofLocal: ChangeSet; readonly hasConflict: boolean } {
  const { note, editor, sentEdit } = waiting;
  const local = waiting.localText(base);
  const missed = state.find(note)?.history(waiting.version) ?? null;
  const isAccepted = sentEdit !== null && sentEdit.sequence <= (state.find(note)?.lastAccepted(editor) ?? 0);
  const common = isAccepted ? applyChanges(sentEdit.changes, base) : base;
  const { text: merged, quoting } = mergeLines(common, text, local, author);
  waiting.restartWaiting(nowMs);
  // Separate edits preserve their revisions, so keep them if rebasing gives the same text.
  const isRebased = missed !== null && missed.length <= maxRebasedEdits;
  if (isRebased) for (const edit of missed) waiting.applied(edit, ChangeSet.fromJSON(edit.changes));
  if (isRebased && waiting.localText(text).eq(merged)) waiting.sendAgain();
  else waiting.skipTo(version, { changes: diffText(text, merged), sinceMs: nowMs });
  waiting.settledUpTo(state.lastSequence(note, editor));
  // Insert the quote markers first, so that the user's cursor stays in their own version.
  return { ofLocal: quoting.compose(diffText(applyChanges(quoting, local), merged)), hasConflict: !quoting.empty };
}
