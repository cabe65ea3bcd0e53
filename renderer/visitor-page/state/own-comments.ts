import type { CommentSignature } from '../../../src/notes/text/critic-marks.ts';
import type { LinkStorage } from './link-storage.ts';

type Signature = Pick<CommentSignature, 'name' | 'time'>;

const maxSignatures = 1_000;

/** The comments written in this browser, for which the page offers Edit and Delete. The host enforces ownership itself. */
export class OwnComments {
  readonly #storage: LinkStorage;
  #keys: readonly string[];

  constructor(storage: LinkStorage) {
    this.#storage = storage;
    this.#keys = JSON.parse(storage.getItem('own-comments') ?? '[]') as string[];
  }

  has(signature: Signature): boolean {
    return this.#keys.includes(keyOf(signature));
  }

  add(signature: Signature): void {
    this.#keys = [...this.#keys, keyOf(signature)].slice(-maxSignatures);
    this.#storage.setItem('own-comments', JSON.stringify(this.#keys));
  }
}

const keyOf = ({ name, time }: Signature): string => `${name} ${time}`;
