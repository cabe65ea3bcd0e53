import { namesAfterChange } from '../../../../notes/text/names.ts';

export interface SavedNames {
  readonly names: readonly string[];
}

/**
 * The earlier names of this laptop in its cluster. Texts keep a name as it was written, and still mean the same person. The log has
 * these names only from feature level 4 on, and only if it has seen them.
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
