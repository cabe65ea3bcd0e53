import type { ChangeSet, EditorState, Text } from '@codemirror/state';
import type { Edit } from '../../src/notes/text/rebase.ts';
import { sharedTextOf } from '../editor/suggesting/mode-state.ts';
import { syncProgressOf } from '../editor/synchronization.ts';
import type { Range } from './editor-positions.ts';

interface Received extends Edit {
  readonly before: Text;
  /** The 1-based sequence number of a local change, or null for a remote one. */
  readonly number: number | null;
}

/**
 * The member's text as an editor last received it. The member confirms changes before they are on disk, so a crash can
 * roll back the latest local ones.
 */
export class SyncedText {
  /** The member's editing session that this text came from. Empty before the first one. */
  readonly epoch: string;
  /** The text's uncommitted ranges. */
  pending: readonly Range[] = [];
  #text: Text;
  #confirmed: number;
  #persisted: number;
  /** All changes from the oldest unpersisted local one onwards. */
  #recent: Received[] = [];

  /** `confirmed` is the number of this editor's changes that `text` contains. */
  constructor(text: Text, confirmed: number, epoch = '') {
    this.epoch = epoch;
    this.#text = text;
    this.#confirmed = this.#persisted = confirmed;
  }

  get text(): Text {
    return this.#text;
  }

  /** The number of local changes confirmed over the editor's lifetime. */
  get confirmed(): number {
    return this.#confirmed;
  }

  /** `after` is the editor's state with the edits applied. */
  received(edits: readonly Edit[], isOwn: boolean, after: EditorState): void {
    const isShown = syncProgressOf(after).unconfirmed.length === 0;
    for (const edit of edits) {
      const number = isOwn ? ++this.#confirmed : null;
      if (this.#confirmed > this.#persisted) this.#recent.push({ ...edit, before: this.#text, number });
      this.#text = isShown && edit === edits.at(-1) ? sharedTextOf(after) : edit.changes.apply(this.#text);
    }
  }

  /** Records that the first `count` local changes are on disk. They may not have been confirmed yet. */
  persisted(count: number): void {
    this.#persisted = Math.max(this.#persisted, count);
    const first = this.#recent.findIndex(({ number }) => number !== null && number > count);
    this.#recent = first === -1 ? [] : this.#recent.slice(first);
  }

  /** Returns an undo stack for the unpersisted local changes, to be applied to the text from last to first. */
  reversals(): Edit[] {
    return this.#recent.reduce<Edit[]>(
      (stack, { changes, continues, before, number }) =>
        number === null ? mapStack(stack, changes) : [...stack, { changes: changes.invert(before), continues }],
      [],
    );
  }
}

/** Rebases an undo stack over a remote change. */
function mapStack(stack: readonly Edit[], outside: ChangeSet): Edit[] {
  const mapped: Edit[] = [];
  let other = outside;
  for (const reversal of [...stack].reverse()) {
    mapped.unshift({ ...reversal, changes: reversal.changes.map(other) });
    other = other.map(reversal.changes, true);
  }
  return mapped;
}
