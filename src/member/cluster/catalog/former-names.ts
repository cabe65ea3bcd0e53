export interface SavedNames {
  readonly names: readonly string[];
}

const mostNames = 10;

/** The earlier names of this laptop in its cluster. Texts keep a name as it was written, and still mean the same person. */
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

  async add(name: string): Promise<void> {
    this.#names = [...this.#names.filter((each) => each !== name), name].slice(-mostNames);
    await this.#save({ names: this.#names });
  }
}
