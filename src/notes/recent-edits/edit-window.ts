import type { ChangeSet } from '@codemirror/state';
import { weightOf } from '../text/change-json.ts';

/** The array is only copied when it has this many dropped entries at the front. */
const compactAfter = 512;

/** The part of `edits` from index `from` up to, but not including, `to`. */
export interface EditSpan<Edit> {
  readonly edits: readonly Edit[];
  readonly from: number;
  readonly to: number;
}

/**
 * The latest edits of a text, to rebase late edits over them. Version n is the text after n edits. The number and
 * weight of the edits are limited. All members drop the same edits, because only the edits themselves decide.
 */
export class EditWindow<Edit extends { readonly changes: ChangeSet }> {
  readonly #maximumLength: number;
  readonly #maximumWeight: number;
  #edits: Edit[] = [];
  /** The number of dropped entries at the front of `#edits`. */
  #dropped = 0;
  #weight = 0;
  #version = 0;

  constructor(maximumLength: number, maximumWeight: number, startVersion = 0) {
    this.#maximumLength = maximumLength;
    this.#maximumWeight = maximumWeight;
    this.#version = startVersion;
  }

  /** The version after the last edit. */
  get version(): number {
    return this.#version;
  }

  /** The oldest version that an edit may still be based on. */
  get oldestVersion(): number {
    return this.#version - (this.#edits.length - this.#dropped);
  }

  /** The total weight of the edits. */
  get weight(): number {
    return this.#weight;
  }

  /** Returns the edits that were dropped, oldest first. */
  push(edit: Edit): readonly Edit[] {
    this.#edits.push(edit);
    this.#version += 1;
    this.#weight += weightOf(edit.changes);
    const dropped: Edit[] = [];
    while (this.#edits.length - this.#dropped > this.#maximumLength || this.#weight > this.#maximumWeight)
      dropped.push(this.#dropOldest());
    return dropped;
  }

  /** Returns all edits after `version`, or null if the version is unknown or too old. */
  since(version: number): readonly Edit[] | null {
    if (!Number.isSafeInteger(version) || version < this.oldestVersion || version > this.#version) return null;
    return this.#edits.slice(this.#edits.length - (this.#version - version));
  }

  /** Returns the current edits without copying. Later changes do not affect the result. */
  span(): EditSpan<Edit> {
    return { edits: this.#edits, from: this.#dropped, to: this.#edits.length };
  }

  #dropOldest(): Edit {
    const oldest = this.#edits[this.#dropped];
    if (oldest === undefined) throw new Error('an empty edit window exceeds its limit');
    this.#weight -= weightOf(oldest.changes);
    this.#dropped += 1;
    if (this.#dropped >= compactAfter && this.#dropped * 2 >= this.#edits.length) {
      this.#edits = this.#edits.slice(this.#dropped);
      this.#dropped = 0;
    }
    return oldest;
  }
}
