import { ChangeSet, type Text } from '@codemirror/state';
import type { Closeness } from '../../merge/can-merge-by-position.ts';
import type { AuthoredChange, RebasedEdits } from '../../merge/review-rebase.ts';
import { SideChangeExtractor } from '../../text/side-change-extractor.ts';
import type { Edit } from '../../notes/text/rebase.ts';
import type { EditorId } from '../../notes/types.ts';

/** A change as the log, a sequencer or a visitor's host has applied it. */
interface OrderedChange extends AuthoredChange {
  /** False if the change may contain the late edits. */
  readonly isTheirs: boolean;
}

/**
 * Edits that were rebased although their author didn't see the concurrent edits in time. Rebasing interleaves the two
 * sides, so this class keeps what each one typed, to be reviewed once the edits have been ordered.
 */
export class LateEdits {
  readonly base: Text;
  readonly closeness: Closeness;
  readonly #own: SideChangeExtractor;
  readonly #history: OrderedChange[] = [];
  #continues: boolean;

  /** `waiting` applies to `base`. */
  constructor(base: Text, waiting: Edit, closeness: Closeness) {
    this.base = base;
    this.closeness = closeness;
    this.#own = new SideChangeExtractor(base);
    this.#own.include(waiting.changes);
    this.#continues = waiting.continues;
  }

  /** The author's edits, as one change of `base`. */
  get own(): Edit {
    return { changes: this.#own.changes, continues: this.#continues };
  }

  /** Records a change to the local text by the author. */
  typed({ changes, continues }: Edit): void {
    this.#own.include(changes);
    this.#continues &&= continues;
  }

  /** Records a change to the local text by someone else. */
  received(changes: ChangeSet): void {
    this.#own.exclude(changes);
  }

  /** Call this for each change since `base`, including the late edits. */
  ordered(change: OrderedChange): void {
    this.#history.push(change);
  }

  /** Returns null if nobody else has changed the text, or if the ordered changes do not lead to `present`, if that is given. */
  sidesOf(present: Text | null, self: EditorId): RebasedEdits | null {
    if (!this.#history.some(({ isTheirs }) => isTheirs)) return null;
    const { base, own, closeness } = this;
    const theirs = new SideChangeExtractor(base);
    const authors: AuthoredChange[] = [];
    let rebased = ChangeSet.empty(base.length);
    for (const { editor, changes, isTheirs } of this.#history) {
      if (changes.length !== rebased.newLength) return null;
      if (isTheirs) {
        theirs.include(changes);
        authors.push({ editor, changes: changes.map(rebased.invertedDesc) });
      } else theirs.exclude(changes);
      rebased = rebased.compose(changes);
    }
    if (present !== null && rebased.newLength !== present.length) return null;
    return { base, own, theirs: theirs.changes, rebased, closeness, self, authors };
  }
}
