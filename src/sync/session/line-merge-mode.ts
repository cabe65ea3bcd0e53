import type { VersionAuthor } from '../../text/second-version.ts';
import type { DocumentChange } from './document-change.ts';
import { mergeByLine } from './merge-by-line.ts';
import type { SessionNotes } from './saved-session.ts';
import type { SessionState } from './session-state.ts';

/** Merges offline edits line by line at feature level 1, which has no drafts. */
export class LineMergeMode {
  readonly #state: SessionState;

  constructor(state: SessionState) {
    this.#state = state;
  }

  require(): void {
    this.#state.mode = { type: 'needs-line-merge' };
  }

  /**
   * Merges the pending edits into the current text, line by line. The log must have accepted or rejected every edit
   * that was sent.
   */
  merge(notes: SessionNotes, author: VersionAuthor, nowMs: number): { change: DocumentChange; hasConflict: boolean } {
    const state = this.#state;
    const present = state.present(notes);
    const { ofLocal, hasConflict } = mergeByLine(notes, state.waiting, {
      base: state.confirmed,
      present,
      author,
      nowMs,
    });
    state.confirmed = present.text;
    state.mode = { type: 'follows-log' };
    return { change: state.repair(ofLocal), hasConflict };
  }
}
