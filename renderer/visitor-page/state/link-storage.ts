/**
 * Everything that the browser keeps about one link. A page in another network may have the same address, and then reads the same
 * `localStorage`. So all values are encrypted with a key from the secret of the link.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import { managedNonce } from '@noble/ciphers/utils.js';
import type { LinkKeys } from '../../../src/visit/link-keys.ts';
import { randomId } from '../../client/random-id.ts';

/** `localStorage`, which may be full or forbidden. */
export const browserStorage = {
  read(key: string): string | null {
    try {
      return localStorage.getItem(key);
    } catch {
      return null;
    }
  },

  /** Returns false if the value is not stored. */
  write(key: string, value: string): boolean {
    try {
      localStorage.setItem(key, value);
      return true;
    } catch {
      return false;
    }
  },
};

/** The newest tab of a link owns its storage. If two tabs sent the same kept edits, these would arrive twice. */
export class LinkStorage {
  readonly #id: string;
  readonly #cipher: { encrypt(plain: Uint8Array): Uint8Array; decrypt(sealed: Uint8Array): Uint8Array };
  readonly #tab = randomId();
  readonly #isAvailable: boolean;

  constructor({ id, storage }: Pick<LinkKeys, 'id' | 'storage'>) {
    this.#id = id;
    this.#cipher = managedNonce(xchacha20poly1305)(storage);
    this.#isAvailable = browserStorage.write(`${id}.tab`, this.#tab);
  }

  /** True if a newer tab has opened the link. */
  get isTakenOver(): boolean {
    const owner = browserStorage.read(`${this.#id}.tab`);
    return this.#isAvailable && owner !== null && owner !== this.#tab;
  }

  /** Returns null if the value is missing or was altered. */
  getItem(key: string): string | null {
    const sealed = this.#isAvailable ? browserStorage.read(`${this.#id}.${key}`) : null;
    if (sealed === null) return null;
    try {
      return new TextDecoder().decode(this.#cipher.decrypt(fromBase64(sealed)));
    } catch {
      return null;
    }
  }

  /** Returns false if the value is not stored. */
  setItem(key: string, value: string): boolean {
    if (!this.#isAvailable || this.isTakenOver) return false;
    return browserStorage.write(`${this.#id}.${key}`, toBase64(this.#cipher.encrypt(new TextEncoder().encode(value))));
  }
}

export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
}

export function toBase64(bytes: Uint8Array): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}
