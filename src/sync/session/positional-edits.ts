import { ChangeSet, type Text } from '@codemirror/state';
import { isLargeRebase } from '../jobs/job-size.ts';
import { canMergeByPosition, type Closeness } from '../../merge/can-merge-by-position.ts';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { parseChanges } from '../../notes/text/change-json.ts';
import { rebaseAll, type Edit } from '../../notes/text/rebase.ts';
import type { AcceptedEdit, EditorId } from '../../notes/types.ts';
import {
  appendEdit,
  composeEdits,
  isEdit,
  type QueuedCommand,
  type NoteCommand,
  type QueuedEdit,
} from './listed-commands.ts';
import type { ExtractedTextCommands } from './pending-commands.ts';

/**
 * A private draft's edits, in the form they would have if they were still waiting. The draft only tracks lines, whereas
 * these edits keep the exact positions where the user typed. They are not persisted.
 */
export class PositionalEdits {
  readonly #sent: NoteCommand | null;
  #commands: readonly QueuedCommand[] = [];
  /** True if every insertion directly follows text by the same author. */
  #continues = true;

  /** Returns null if any command isn't an edit. */
  static of(taken: ExtractedTextCommands): PositionalEdits | null {
    return taken.commands.every(isEdit) ? new PositionalEdits(taken) : null;
  }

  private constructor({ commands, sent }: ExtractedTextCommands) {
    this.#sent = sent;
    for (const command of commands.filter(isEdit)) this.#append(command);
  }

  get text(): ExtractedTextCommands {
    return { commands: this.#commands, sent: this.#sent };
  }

  add(edit: Edit, atMs: number): void {
    if (edit.changes.empty) return;
    this.#append({ type: 'edit-note', ...edit, sinceMs: atMs, upTo: 0, atMs });
  }

  /** Returns true if the edits may be rebased over those that the log has accepted since `base`. */
  fitWith(missed: readonly AcceptedEdit[], base: Text, self: EditorId, closeness: Closeness): boolean {
    const sequence = this.#sent?.type === 'edit-note' ? this.#sent.sequence : null;
    const isSent = (edit: AcceptedEdit): boolean => edit.editor === self && edit.sequence === sequence;
    const edits = this.#commands.filter(isEdit);
    // A keystroke that has reached the log is on both sides, so it counts as part of the base.
    const arrived = missed.some(isSent) ? edits.splice(0, 1) : [];
    const start = arrived.reduce((text, { changes }) => applyChanges(changes, text), base);

    let theirs = ChangeSet.empty(start.length);
    let length = base.length;
    let inFlight: readonly Edit[] = arrived;
    for (const edit of missed) {
      const changes = parseChanges(edit.changes, length);
      if (changes === null) return false;
      length = changes.newLength;
      const rebased = isSent(edit) ? null : rebaseAll(inFlight, { changes, continues: edit.continues });
      inFlight = rebased?.edits ?? [];
      if (rebased === null && length !== theirs.newLength) return false;
      if (rebased !== null) theirs = theirs.compose(rebased.accepted.changes);
    }
    const changes = composeEdits(edits);
    if (changes === null || theirs.empty) return true;
    if (isLargeRebase(start, theirs, changes)) return false;
    return canMergeByPosition(start, theirs, { changes, continues: this.#continues }, closeness);
  }

  /** Combines edits even at different positions, so that another reconnecting laptop can check them as a whole. */
  #append(edit: QueuedCommand<QueuedEdit>): void {
    this.#continues &&= edit.continues;
    // The edit in flight must not be extended.
    const fixed = this.#sent === null ? 0 : 1;
    const open = this.#commands.slice(fixed);
    const continues = open.filter(isEdit).at(-1)?.continues ?? edit.continues;
    this.#commands = [...this.#commands.slice(0, fixed), ...appendEdit(open, { ...edit, continues })];
  }
}
