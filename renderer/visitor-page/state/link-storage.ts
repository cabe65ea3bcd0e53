/**
 * Browser storage for a visit. A page on another network may have the same origin, and so share this `localStorage`.
 * Values are therefore encrypted, with a key derived from the link's secret or one supplied by the host.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import { managedNonce } from '@noble/ciphers/utils.js';
import type { LinkKeys } from '../../../src/visitor-channel/link-keys.ts';
import { randomId } from '../../client/random-id.ts';

/** Wraps `localStorage`, which may be full or blocked. */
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

  remove(key: string): void {
    if (this.read(key) !== null) localStorage.removeItem(key);
  },

  keys(): string[] {
    try {
      return Object.keys(localStorage);
    } catch {
      return [];
    }
  },
};

/** A link's storage, owned by the newest tab to open it. Otherwise two tabs could each send the same stored edits. */
export class LinkStorage {
  /** The ID of the link. */
  readonly id: string;
  readonly #key: Uint8Array;
  readonly #tab = randomId();
  readonly #isAvailable: boolean;

  constructor({ id, storage }: Pick<LinkKeys, 'id' | 'storage'>) {
    this.id = id;
    this.#key = storage;
    this.#isAvailable = browserStorage.write(`${id}.tab`, this.#tab);
  }

  /** True if a newer tab has opened the link. */
  get isTakenOver(): boolean {
    const owner = browserStorage.read(`${this.id}.tab`);
    return this.#isAvailable && owner !== null && owner !== this.#tab;
  }

  /** Returns null if the value is missing or was altered. */
  getItem(name: string): string | null {
    return this.#isAvailable ? readSealed(`${this.id}.${name}`, this.#key) : null;
  }

  /** Returns false if the value is not stored. */
  setItem(name: string, value: string): boolean {
    return this.#isAvailable && !this.isTakenOver && writeSealed(`${this.id}.${name}`, value, this.#key);
  }

  /** Leaves a value for the tab that has taken over, replacing this tab's earlier one. */
  handOver(value: string): void {
    writeSealed(this.#handOverPrefix + this.#tab, value, this.#key);
  }

  /** Removes and returns the values that older tabs have handed over. */
  takeHandedOver(): string[] {
    if (this.isTakenOver) return [];
    const names = browserStorage.keys().filter((name) => name.startsWith(this.#handOverPrefix));
    const values = names.flatMap((name) => readSealed(name, this.#key) ?? []);
    for (const name of names) browserStorage.remove(name);
    return values;
  }

  get #handOverPrefix(): string {
    return `${this.id}.from-tab.`;
  }
}

const forOtherLinks = '.for-other-links';

/** Stores one value per link, which the same host's other links can also read. */
export class HostStorage {
  readonly #key: Uint8Array;
  readonly #ownName: string;

  /** See `VisitorWelcome` for `hostKey`. */
  constructor(hostKey: string, linkId: string) {
    this.#key = fromBase64(hostKey);
    this.#ownName = linkId + forOtherLinks;
  }

  /** Null removes this link's value. */
  write(value: string | null): void {
    if (value === null) browserStorage.remove(this.#ownName);
    else writeSealed(this.#ownName, value, this.#key);
  }

  readOtherLinks(): string[] {
    return this.#otherNames().flatMap((name) => readSealed(name, this.#key) ?? []);
  }

  /** Leaves other hosts' values alone. */
  forgetOtherLinks(): void {
    for (const name of this.#otherNames()) if (readSealed(name, this.#key) !== null) browserStorage.remove(name);
  }

  #otherNames(): string[] {
    return browserStorage.keys().filter((name) => name.endsWith(forOtherLinks) && name !== this.#ownName);
  }
}

const cipherOf = managedNonce(xchacha20poly1305);

/** Returns null if the value is missing, was tampered with, or was encrypted with a different key. */
function readSealed(name: string, key: Uint8Array): string | null {
  const sealed = browserStorage.read(name);
  try {
    return sealed === null ? null : new TextDecoder().decode(cipherOf(key).decrypt(fromBase64(sealed)));
  } catch {
    return null;
  }
}

function writeSealed(name: string, value: string, key: Uint8Array): boolean {
  return browserStorage.write(name, toBase64(cipherOf(key).encrypt(new TextEncoder().encode(value))));
}

export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
}

export function toBase64(bytes: Uint8Array): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}
