/** Tracks other people's changes to an open note, and restores the earlier text on request. */
import { isolateHistory } from '@codemirror/commands';
import { ChangeSet, Transaction, type Text, type TransactionSpec } from '@codemirror/state';
import { mapAroundComments } from '../../../../src/markdown/review/around-comments.ts';
import { CommentFreeText } from '../../../../src/text/comment-free-text.ts';
import { mayHaveCriticMarks, withoutCriticMarks } from '../../../../src/notes/text/critic-marks.ts';
import type { Splice } from '../../../../src/notes/text/splices.ts';
import { wordDifferences, wordSplices, type Difference } from '../../../../src/text/word-diff.ts';
import { headlessEditor } from '../../../../src/markdown/typing/headless-editor.ts';
import { restoreEvent } from '../../../editor/marks/hidden-text.ts';
import { commentFreeChanges, commentFreeLines } from './comment-free-changes.ts';
import { updateReverts } from './own-edits.ts';

/** Both exclude comments, which have their own unread indicator. */
export interface SeenAndCurrentText {
  readonly seen: string;
  readonly present: string;
}

/** Excludes edits that the member makes on the user's behalf, such as a restore, which are added to the undo history. */
export const isRemoteChange = (transaction: Transaction): boolean =>
  transaction.annotation(Transaction.remote) === true && transaction.annotation(Transaction.addToHistory) === false;

export class RemoteChanges {
  #doc: Text;
  #bare: Text;
  /** Undo other people's changes to `#bare`. The reader's own writing is left alone, so it does not count as a difference. */
  #reverts: readonly Splice[];

  /** `seen` is null if the note is opened for the first time. */
  constructor(doc: Text, seen: string | null) {
    const source = doc.toString();
    this.#doc = doc;
    this.#bare = mayHaveCriticMarks(source) ? commentFreeLines(source) : doc;
    this.#reverts =
      seen === null || seen === source ? [] : wordSplices(this.#bare.toString(), commentFreeLines(seen).toString());
  }

  get isEmpty(): boolean {
    return this.#reverts.length === 0;
  }

  /** True if others have removed words that the user has seen or written. */
  get hasRemovals(): boolean {
    return this.#reverts.some(({ insert }) => insert.trim() !== '');
  }

  get texts(): SeenAndCurrentText {
    const seen = this.#changesOf(this.#reverts).apply(this.#bare);
    return { seen: withoutCriticMarks(seen.toString()), present: withoutCriticMarks(this.#doc.toString()) };
  }

  /** Returns false if the transaction changes nothing but comments. */
  follow(transaction: Transaction, isByOthers = isRemoteChange(transaction)): boolean {
    if (!transaction.docChanged) return false;
    const splices = commentFreeChanges(transaction, this.#bare);
    // The seen text already has the words that are restored.
    if (isByOthers || transaction.isUserEvent(restoreEvent)) this.#keepSeenText(splices);
    else this.#editSeenText(splices, transaction.isUserEvent('undo') || transaction.isUserEvent('redo'));
    this.#doc = transaction.newDoc;
    return splices.length > 0;
  }

  /** Reverts `wanted`, one of the differences in `shown`. Returns null if the passage has changed since. */
  restoreChange(shown: SeenAndCurrentText, wanted: Difference): TransactionSpec | null {
    const { seen, present } = this.texts;
    const removed = shown.seen.slice(wanted.fromA, wanted.toA);
    const added = shown.present.slice(wanted.fromB, wanted.toB);
    const start = ChangeSet.of(wordSplices(shown.seen, seen), shown.seen.length).mapPos(wanted.fromA, 1);
    const difference = wordDifferences(seen, present).find(({ fromA }) => fromA === start);
    if (difference === undefined) return null;
    const { toA, fromB: from, toB: to } = difference;
    if (seen.slice(start, toA) !== removed || present.slice(from, to) !== added) return null;
    const edit = headlessEditor(present).update({ changes: { from, to, insert: removed } });
    const changes = mapAroundComments(new CommentFreeText(this.#doc.toString()), edit);
    return { changes, userEvent: restoreEvent, annotations: isolateHistory.of('full') };
  }

  #keepSeenText(splices: readonly Splice[]): void {
    // Diff each replacement, because a merge can replace words with themselves.
    const changes = this.#changesOf(
      splices.flatMap(({ from, to, insert }) =>
        from === to || insert === ''
          ? { from, to, insert }
          : wordSplices(this.#bare.sliceString(from, to), insert, from),
      ),
    );
    const reverts: Splice[] = [];
    const back = changes.invert(this.#bare).compose(this.#changesOf(this.#reverts));
    back.iterChanges((from, to, _from, _to, insert) => reverts.push({ from, to, insert: insert.toString() }));
    this.#reverts = reverts;
    this.#bare = changes.apply(this.#bare);
  }

  #editSeenText(splices: readonly Splice[], isUndo: boolean): void {
    for (const splice of [...splices].reverse()) {
      if (!this.isEmpty) this.#reverts = updateReverts(this.#reverts, splice, this.#bare, isUndo);
      this.#bare = this.#changesOf([splice]).apply(this.#bare);
    }
  }

  #changesOf(splices: readonly Splice[]): ChangeSet {
    return ChangeSet.of(splices, this.#bare.length);
  }
}
