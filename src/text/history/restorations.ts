import type { Text } from '@codemirror/state';
import { withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import { growthOf } from './describe-revision.ts';
import type { RevisionStep } from '../../notes/revisions/versions.ts';

/**
 * Finds the revisions that restored a version. A change of tags begins the same kind of revision, as does a visitor's first edit
 * below feature level 7, so the only proof is an older version with the same text, apart from comments.
 */
export class Restorations {
  /** The revisions that may be restores, by log index. */
  readonly #candidates = new Map<number, { readonly text: Text; readonly length: number }>();
  readonly #proven = new Set<number>();
  /** The length of the text without comments, relative to the first candidate. It rules out most versions without reading them. */
  #length = 0;

  /** Call this for each revision, newest first. */
  follow(step: RevisionStep): void {
    const { revision, before, after } = step;
    if (revision.kind === 'restore') this.#candidates.set(revision.index, { text: after, length: this.#length });
    if (this.#candidates.size === 0) return;
    this.#length -= growthOf(step);
    for (const [index, { text, length }] of this.#candidates) {
      if (length !== this.#length || withoutCriticMarks(text.toString()) !== withoutCriticMarks(before.toString()))
        continue;
      this.#candidates.delete(index);
      this.#proven.add(index);
    }
  }

  has(index: number): boolean {
    return this.#proven.has(index);
  }
}
