import { ChangeSet, type Text } from '@codemirror/state';
import type { Closeness } from '../merging/fit-by-position.ts';
import type { AuthoredChange, RebasedEdits } from '../merging/review-rebase.ts';
import type { NoteDocument } from '../state/notebook.ts';
import { applyChanges } from '../text/apply-changes.ts';
import { parseChanges } from '../text/change-json.ts';
import type { Edit } from '../text/rebase.ts';
import type { AcceptedEdit, EditorId } from '../types.ts';

/**
 * Edits that are rebased although their author could not see the edits of others in time. Rebasing mixes both, so this class keeps what
 * each side typed, for one review after the commit. It lives only in memory.
 */
export class LateEdits {
  readonly #base: Pick<NoteDocument, 'version' | 'text'>;
  readonly #closeness: Closeness;
  readonly #own: OneSide;
  #continues: boolean;
  /** The last version of the note that the author got too late. */
  #lastMissed: number;

  /** `waiting` applies to `base`. */
  constructor(base: Pick<NoteDocument, 'version' | 'text'>, waiting: Edit, closeness: Closeness) {
    this.#base = base;
    this.#closeness = closeness;
    this.#own = new OneSide(base.text);
    this.#own.include(waiting.changes);
    this.#continues = waiting.continues;
    this.#lastMissed = base.version;
  }

  get baseVersion(): number {
    return this.#base.version;
  }

  missed(version: number): void {
    this.#lastMissed = version;
  }

  /** This laptop has changed the local text. */
  typed({ changes, continues }: Edit): void {
    this.#own.include(changes);
    this.#continues &&= continues;
  }

  /** Another laptop has changed the local text. */
  received({ changes }: Edit): void {
    this.#own.exclude(changes);
  }

  /** `history`: all edits that the log has accepted since `baseVersion`. Null: there is nothing to review. */
  against(history: readonly AcceptedEdit[], self: EditorId): RebasedEdits | null {
    if (!history.some(({ editor, version }) => editor !== self && version <= this.#lastMissed)) return null;
    const { text: base } = this.#base;
    const theirs = new OneSide(base);
    const authors: AuthoredChange[] = [];
    let rebased = ChangeSet.empty(base.length);
    for (const edit of history) {
      const changes = parseChanges(edit.changes, rebased.newLength);
      if (changes === null) return null;
      if (edit.editor !== self) {
        theirs.include(changes);
        authors.push({ editor: edit.editor, changes: changes.map(rebased.invertedDesc) });
      } else theirs.exclude(changes);
      rebased = rebased.compose(changes);
    }
    const own = { changes: this.#own.changes, continues: this.#continues };
    return { base, own, theirs: theirs.changes, rebased, closeness: this.#closeness, self, authors };
  }
}

/** Picks the changes of one side out of a sequence, as if the other changes had not happened. */
class OneSide {
  changes: ChangeSet;
  #text: Text;
  /** Takes the excluded changes out of `#text`. */
  #undo: ChangeSet;

  constructor(base: Text) {
    this.#text = base;
    this.changes = this.#undo = ChangeSet.empty(base.length);
  }

  include(changes: ChangeSet): void {
    this.changes = this.changes.compose(changes.map(this.#undo));
    this.#undo = this.#undo.map(changes, true);
    this.#text = applyChanges(changes, this.#text);
  }

  exclude(changes: ChangeSet): void {
    this.#undo = changes.invert(this.#text).compose(this.#undo);
    this.#text = applyChanges(changes, this.#text);
  }
}
