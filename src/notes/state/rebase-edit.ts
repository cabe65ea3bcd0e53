import type { Text } from '@codemirror/state';
import type { LevelRules } from '../feature-levels.ts';
import type { NoteHistory } from '../recent-edits/note-history.ts';
import { addedComments, addsCommentIn, overlapsNewThread, repeatsComment } from '../text/added-comments.ts';
import { wouldJoinAddedLine } from '../text/added-lines.ts';
import { countChangedRanges, insertedLength, parseChanges } from '../text/change-json.ts';
import { rebaseOver } from '../text/rebase.ts';
import type { Edit } from '../text/rebase.ts';
import { deletedRanges, includesWordStart, touchesAny } from '../text/deleted-ranges.ts';
import { touchesEditedWord } from '../text/edited-words.ts';
import { validAuthors } from '../text/edit-authors.ts';
import { keepsSurrogatePairs } from '../text/unicode.ts';
import { limits } from '../types.ts';
import type { AcceptedEdit, Command, NoEffectReason } from '../types.ts';

/**
 * Whether an edit was made during an outage or is a merge. This includes merged tag renames, and also link updates,
 * which are indistinguishable from them.
 */
export function isFromOutage({ sequence, afterBreak }: Pick<AcceptedEdit, 'sequence' | 'afterBreak'>): boolean {
  return afterBreak === true || sequence === 0;
}

/**
 * Rebases an edit onto the note's current text, or returns the reason to reject it. See `EditorProgress.version` for
 * `ownVersion`.
 */
export function rebaseEdit(
  { base, changes: json, continues = false, afterBreak, guardsWords, authors }: Extract<Command, { type: 'edit-note' }>,
  ownVersion: number,
  history: NoteHistory,
  text: Text,
  rules: LevelRules,
): Edit | NoEffectReason {
  if (!Number.isSafeInteger(base) || base < ownVersion || base > history.version) return 'bad-base';
  if (base < history.oldestVersion) return 'base-too-old';
  if (!Array.isArray(json)) return 'bad-change';
  if (json.length > limits.editParts) return 'too-large';
  const since = history.isTooMuchWork(json.length, base) ? null : history.since(base);
  if (since === null) return 'base-too-old';
  // Two laptops that reconnect together cannot have checked their edits against each other's.
  if (afterBreak && rules.guardsEditsAfterBreak && since.some(isFromOutage)) return 'base-too-old';
  const made = parseChanges(json, since[0]?.changes.length ?? text.length);
  if (made === null) return 'bad-change';
  if (insertedLength(made) > limits.editLength) return 'too-large';

  let rebased: Edit = { changes: made, continues, ...(rules.namesVisitors && validAuthors(authors)) };
  const comments = rules.returnsRepeatedComments && since.length > 0 ? addedComments(made) : null;
  let work = 0;
  let deletesEditedText = false;
  for (const accepted of since) {
    // The edit can grow with each step, because an insertion splits a deletion of the surrounding text.
    work += countChangedRanges(rebased.changes);
    if (rebased.authors !== undefined) work += rebased.authors.length * countChangedRanges(accepted.changes);
    if (work > limits.rebaseWork) return 'base-too-old';
    // If Ana's `D` is delayed by a broken connection while Bo deletes its line, rebasing would attach it to a word on
    // another line.
    if (rules.returnsEditsOfDeletedText && touchesAny(rebased.changes, deletedRanges(accepted.changes)))
      return 'base-too-old';
    if (rules.returnsEditsAtAddedLines && wouldJoinAddedLine(accepted.changes, rebased)) return 'base-too-old';
    if (comments !== null && repeatsComment(accepted.changes, comments)) return 'base-too-old';
    if (rules.returnsOverlappingThreads && overlapsNewThread(rebased.changes, accepted.changes)) return 'base-too-old';
    if (rules.returnsDeletionsOfEditedText) {
      const deleted = deletedRanges(rebased.changes);
      if (addsCommentIn(accepted.changes, deleted)) return 'base-too-old';
      deletesEditedText ||= deleted.length > 0 && touchesAny(accepted.changes, deleted);
    }
    rebased = rebaseOver(rebased, accepted);
  }
  // Deleting a line or word that someone has just added to would attach their text to its neighbour.
  if (deletesEditedText && deletedRanges(rebased.changes).some((range) => includesWordStart(range, text)))
    return 'base-too-old';
  // The author may have drafted the edit by now, and its letters would end up in the other person's side of the conflict.
  if (guardsWords && touchesEditedWord(rebased.changes, since, text)) return 'base-too-old';
  if (rebased.changes.newLength > limits.noteLength) return 'too-large';
  return keepsSurrogatePairs(rebased.changes, text) ? rebased : 'bad-change';
}
