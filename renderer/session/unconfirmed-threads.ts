import { Transaction, type ChangeSet, type EditorState, type Text } from '@codemirror/state';
import { anchorsIn, reattachThreads, type Anchors } from '../../src/markdown/review/thread-anchors.ts';
import { CommentFreeText } from '../../src/text/comment-free-text.ts';
import { criticMarksIn } from '../../src/notes/text/critic-marks.ts';
import { sharedChangesOf, sharedTextOf, showIncoming } from '../editor/suggesting/mode-state.ts';
import { syncProgressOf } from '../editor/synchronization.ts';

/** A host reverts a repair that the visitor may not make, which would otherwise prompt the next one forever. */
const maxRepairs = 20;

/**
 * Keeps an editor's unconfirmed threads on their passages. The member may only ever see the rebased marks, so it cannot
 * tell what the author selected. The same goes for a colleague's new thread on a passage that an unconfirmed edit moves.
 */
export class UnconfirmedThreads {
  /** An anchor outlives its passage, because a cut and the following paste arrive separately. */
  #anchors: Anchors = new Map();
  /** How often each thread has been through a repair. */
  readonly #repairs = new Map<string, number>();

  /**
   * Returns the edit that must follow the `received` changes, or null if no thread is displaced.
   *
   * @param synced the member's text after those changes
   */
  repair(before: EditorState, received: readonly Transaction[], synced: Text): Transaction | null {
    const after = received.at(-1)?.state ?? before;
    if (sharedTextOf(before) === sharedTextOf(after)) return null;
    const own = insertedMarks(syncProgressOf(before).unconfirmed);
    const incoming = received.map((transaction) => ({ changes: sharedChangesOf(transaction) }));
    const arrived = insertedMarks(syncProgressOf(after).unconfirmed.length === 0 ? [] : incoming);
    const current = [...anchorsOf(arrived, synced), ...anchorsOf(own, sharedTextOf(before))];
    const repairsOf = (comment: string): number => this.#repairs.get(comment) ?? 0;
    const isTracked = (comment: string): boolean =>
      (own.has(comment) || arrived.has(comment)) && repairsOf(comment) < maxRepairs;
    this.#anchors = new Map([...this.#anchors, ...current].filter(([comment]) => isTracked(comment)));
    if (this.#anchors.size === 0) return null;

    // The member also moves a stranded thread that was already in flight, which leaves a second copy.
    const changes = reattachThreads(new CommentFreeText(sharedTextOf(after).toString()), this.#anchors, 'remove');
    if (changes.empty) return null;
    for (const comment of this.#anchors.keys()) this.#repairs.set(comment, repairsOf(comment) + 1);
    const shown = showIncoming(after, changes);
    const annotations = [...shown.annotations, Transaction.remote.of(true), Transaction.addToHistory.of(false)];
    return after.update({ changes: shown.changes, annotations, filter: false });
  }
}

function anchorsOf(marks: ReadonlySet<string>, text: Text): Anchors {
  const anchors = marks.size === 0 ? [] : anchorsIn(new CommentFreeText(text.toString()));
  return new Map([...anchors].filter(([comment]) => marks.has(comment)));
}

function insertedMarks(edits: readonly { readonly changes: ChangeSet }[]): Set<string> {
  const marks = new Set<string>();
  for (const { changes } of edits) {
    changes.iterChanges((_fromA, _toA, _fromB, _toB, inserted) => {
      for (const { source } of criticMarksIn(inserted.toString())) marks.add(source);
    });
  }
  return marks;
}
