import type { ChangeSet, EditorState, Text, Transaction } from '@codemirror/state';
import type { Params } from '../../src/api/contract.ts';
import { SideChangeExtractor } from '../../src/text/side-change-extractor.ts';
import { sharedChangesOf } from '../editor/suggesting/mode-state.ts';
import { syncProgressOf } from '../editor/synchronization.ts';
import { batchSize, sizeInBatch, toChange } from './batches.ts';
import type { CarryOver } from './carry-over.ts';

/** Small enough to fit in a visitor's call alongside a full batch. */
const maxSize = batchSize / 16;

/** The unconfirmed edits of an editor as they were typed. The editor rebases them, but the member needs the originals to review late edits. */
export class OriginalEdits {
  readonly #own: SideChangeExtractor;
  readonly #version: number;
  /** The changes that `#own` has not processed yet. */
  readonly #steps: { readonly changes: ChangeSet; readonly isOwn: boolean }[] = [];
  /** The number of unconfirmed edits that have been recorded. */
  #known = 0;
  /** Turns `#version` into the text that the edits were typed on, if that text is from an earlier epoch. */
  #back: ChangeSet | null = null;

  /** `base` is the member's text as of `state`. */
  constructor(base: Text, state: EditorState) {
    this.#own = new SideChangeExtractor(base);
    this.#version = syncProgressOf(state).version;
  }

  /** For edits that the transaction `resync` has carried over into a new epoch. */
  static carriedOver({ base, unconfirmed, difference }: CarryOver, resync: Transaction): OriginalEdits {
    const original = new OriginalEdits(base, resync.state);
    for (const { changes } of unconfirmed) original.#steps.push({ changes, isOwn: true });
    original.#steps.push({ changes: sharedChangesOf(resync), isOwn: false });
    original.#known = unconfirmed.length;
    original.#back = difference.empty ? null : difference.invert(base);
    return original;
  }

  /** Call this for each transaction that comes from the member. */
  received(transaction: Transaction): void {
    const { startState, state } = transaction;
    this.#addTyped(startState);
    this.#steps.push({ changes: sharedChangesOf(transaction), isOwn: false });
    this.#known = syncProgressOf(state).unconfirmed.length;
  }

  /** Returns nothing if the edits are too large to send twice. */
  toPush(state: EditorState): Pick<Params<'notes.push'>, 'original'> {
    this.#addTyped(state);
    const own = this.#own;
    const back = this.#back;
    for (const { changes, isOwn } of this.#steps.splice(0)) {
      if (isOwn) own.include(changes);
      else own.exclude(changes);
    }
    if (sizeInBatch(own.changes) + (back === null ? 0 : sizeInBatch(back)) > maxSize) return {};
    return {
      original: { version: this.#version, changes: toChange(own.changes), ...(back && { back: toChange(back) }) },
    };
  }

  #addTyped(state: EditorState): void {
    const { unconfirmed } = syncProgressOf(state);
    for (const { changes } of unconfirmed.slice(this.#known)) this.#steps.push({ changes, isOwn: true });
    this.#known = unconfirmed.length;
  }
}
