/** The changes that others have made to an open note, and the way to restore the earlier text. */
import { isolateHistory } from '@codemirror/commands';
import { ChangeSet, Text, Transaction, type ChangeSpec, type TransactionSpec } from '@codemirror/state';
import { aroundComments } from '../../../../src/notes/review/around-comments.ts';
import { BareText } from '../../../../src/notes/text/bare-text.ts';
import { criticMarksIn, withoutCriticMarks } from '../../../../src/notes/text/critic-marks.ts';
import { wordDifferences, wordSplices, type Difference } from '../../../../src/notes/text/word-diff.ts';
import { headlessEditor } from '../../../../src/notes/typing/headless-editor.ts';
import { restoreEvent } from '../../../editor/marks/hidden-text.ts';

/** Both texts are without comments, which have their own sign of being new. */
export interface SeenAndPresent {
  readonly seen: string;
  readonly present: string;
}

/** An edit that the member makes for this person, such as a restored version, is a step of their undo history. */
export const isByOthers = (transaction: Transaction): boolean =>
  transaction.annotation(Transaction.remote) === true && transaction.annotation(Transaction.addToHistory) === false;

export class ChangesOfOthers {
  #doc: Text;
  /** Reverts other people's changes. The person's own writing stays, so it never counts as a difference. */
  #back: ChangeSet;

  /** `seen` null: the person opens the note for the first time. */
  constructor(doc: Text, seen: string | null) {
    this.#doc = doc;
    const present = seen === null ? '' : doc.toString();
    this.#back = seen === null || seen === present ? ChangeSet.empty(doc.length) : changeOfWords(present, seen);
  }

  get isEmpty(): boolean {
    return this.#back.empty;
  }

  /** True if others have removed words that the person has seen or written. */
  get hasRemovals(): boolean {
    let found = false;
    this.#back.iterChanges(
      (_fromA, _toA, _fromB, _toB, removed) => (found ||= withoutCriticMarks(removed.toString()).trim() !== ''),
    );
    return found;
  }

  get texts(): SeenAndPresent {
    const [seen = '', present = ''] = [this.#back.apply(this.#doc), this.#doc].map((text) =>
      withoutCriticMarks(text.toString()),
    );
    return { seen, present };
  }

  follow(transaction: Transaction): void {
    const { changes } = transaction;
    if (changes.empty) return;
    // The seen text already has the words that are restored.
    const leavesSeenText = isByOthers(transaction) || transaction.isUserEvent(restoreEvent);
    this.#back = leavesSeenText ? wayBackFrom(transaction).compose(this.#back) : this.#back.map(changes);
    this.#doc = transaction.newDoc;
  }

  /** Swaps a passage for its earlier text. `wanted` is a difference of `shown`. Null: someone has changed the passage since. */
  restoreChange(shown: SeenAndPresent, wanted: Difference): TransactionSpec | null {
    const { seen, present } = this.texts;
    const [removed, added] = [
      shown.seen.slice(wanted.fromA, wanted.toA),
      shown.present.slice(wanted.fromB, wanted.toB),
    ];
    const start = ChangeSet.of(wordSplices(shown.seen, seen), shown.seen.length).mapPos(wanted.fromA, 1);
    const difference = wordDifferences(seen, present).find(({ fromA }) => fromA === start);
    if (difference === undefined) return null;
    const { toA, fromB: from, toB: to } = difference;
    if (seen.slice(start, toA) !== removed || present.slice(from, to) !== added) return null;
    const edit = headlessEditor(present).update({ changes: { from, to, insert: removed } });
    const changes = aroundComments(new BareText(this.#doc.toString()), edit);
    return { changes, userEvent: restoreEvent, annotations: isolateHistory.of('full') };
  }
}

/** A merge also replaces words that stay the same. If the person then changed one of them, the seen text would have it twice. */
function wayBackFrom({ changes, startState }: Transaction): ChangeSet {
  const splices: ChangeSpec[] = [];
  changes.iterChanges((fromA, toA, start, end, inserted) => {
    const old = startState.sliceDoc(fromA, toA);
    if (old === '' || start === end) splices.push({ from: start, to: end, insert: old });
    else
      changeOfWords(inserted.toString(), old).iterChanges((from, to, _from, _to, insert) =>
        splices.push({ from: start + from, to: start + to, insert }),
      );
  });
  return ChangeSet.of(splices, changes.newLength);
}

/** Leads from one text to the other, and leaves their common words in place, also between the marks of comments. */
function changeOfWords(present: string, seen: string): ChangeSet {
  const removalOfMarks = (text: string): ChangeSet => ChangeSet.of(criticMarksIn(text), text.length);
  const bare = withoutCriticMarks(present);
  return removalOfMarks(present)
    .compose(ChangeSet.of(wordSplices(bare, withoutCriticMarks(seen)), bare.length))
    .compose(removalOfMarks(seen).invert(Text.of(seen.split('\n'))));
}
