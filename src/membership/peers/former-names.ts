import { namesAfterChange } from '../../notes/text/names.ts';

export interface SavedNames {
  readonly names: readonly string[];
}

/**
 * This laptop's previous names in its cluster. Notes keep names as they were written, so old ones must still identify
 * the same person. The log only records those that it has seen.
 */
export class FormerNames {
  #names: readonly string[];
  readonly #save: (saved: SavedNames) => Promise<void>;

  /** `save` never rejects. */
  constructor(saved: SavedNames | null, save: (saved: SavedNames) => Promise<void>) {
    this.#names = saved?.names ?? [];
    this.#save = save;
  }

  get names(): readonly string[] {
    return this.#names;
  }

  async changed(before: string, after: string): Promise<void> {
    this.#names = namesAfterChange(this.#names, before, after);
    await this.#save({ names: this.#names });
  }
}
