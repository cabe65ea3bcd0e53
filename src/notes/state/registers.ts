import { Hasher } from '../encoding/hash128.ts';
import type { Hash128 } from '../encoding/hash128.ts';
import type { LazyHash } from './state-digest.ts';
import { limits } from '../types.ts';
import type { NoEffectReason } from '../types.ts';

export type RegisterResult =
  | { readonly type: 'set'; readonly value: Uint8Array }
  | { readonly type: 'not-equal'; readonly current: Uint8Array | null }
  | { readonly type: 'refused'; readonly reason: NoEffectReason };

interface Register {
  value: Uint8Array;
  /** Whether the value still points into its command's buffer, rather than being a copy. */
  isBorrowed: boolean;
  /** The hash of name and value, if known. */
  hash: Hash128 | null;
}

/** API calls cannot set registers with this prefix. */
export const ownRegisterPrefix = 'raftpad/';
/** Raftpad's own registers, which don't count towards the limit. */
export const ownRegisters = {
  /** See `RecoveryFacts`. */
  recovery: 'raftpad/recovery',
  /** Signed admissions of members: see `signed-admissions.ts`. */
  admissions: 'raftpad/admissions',
  /** The PeerId of the last rejected join request. Stored here so that the log orders rejections and approvals. */
  refusal: 'raftpad/refusal',
  /** Only in logs from 0.2, whose laptops took turns to merge. */
  mergeTurn: 'raftpad/merge-turn',
} as const;
const ownNames: readonly string[] = Object.values(ownRegisters);
export const maxRegisters = limits.registers + ownNames.length;

/**
 * Small replicated key–value pairs. Until the next snapshot, a value points into its command's buffer, which the log
 * retains anyway. This avoids copying values that are soon overwritten. Never modify a value's bytes.
 */
export class Registers {
  readonly #registers = new Map<string, Register>();

  get(name: string): Uint8Array | null {
    return this.#registers.get(name)?.value ?? null;
  }

  set(name: string, value: Uint8Array): RegisterResult {
    const register = this.#registers.get(name);
    // Only a new register's name needs validating.
    if (register === undefined && !isName(name)) return refused('bad-name');
    if (!(value instanceof Uint8Array) || value.length > limits.registerBytes) return refused('too-large');
    if (register !== undefined) {
      // Reuse the object. The garbage collector frees long-lived objects late, and each would keep an old value in
      // memory.
      register.value = value;
      register.isBorrowed = true;
      register.hash = null;
    } else if (ownNames.includes(name) || this.#registers.size < limits.registers) {
      this.#registers.set(name, { value, isBorrowed: true, hash: null });
    } else {
      return refused('too-many');
    }
    return { type: 'set', value };
  }

  compareAndSet(name: string, expected: Uint8Array | null, value: Uint8Array): RegisterResult {
    const current = this.get(name);
    return sameBytes(current, expected) ? this.set(name, value) : { type: 'not-equal', current };
  }

  /**
   * Returns all registers in the order of their creation, for a snapshot. Copies borrowed values, because the log may
   * be compacted afterwards.
   */
  entries(): (readonly [name: string, value: Uint8Array])[] {
    for (const register of this.#registers.values()) {
      if (!register.isBorrowed) continue;
      register.value = new Uint8Array(register.value); // faster than `Uint8Array.from`
      register.isBorrowed = false;
    }
    return Array.from(this.#registers, ([name, { value }]) => [name, value]);
  }

  /** Yields hashes of the current values, in the order of `entries`. */
  *hashings(): Generator<LazyHash> {
    for (const [name, register] of this.#registers) {
      const { value } = register;
      yield register.hash ?? (() => hashOf(name, value, register));
    }
  }
}

// A single step, because values are small.
// eslint-disable-next-line require-yield
function* hashOf(name: string, value: Uint8Array, register: Register): Generator<void, Hash128> {
  const hash = new Hasher().text(name).bytes(value).finish();
  // The register may have a new value by now.
  if (register.value === value) register.hash = hash;
  return hash;
}

function isName(name: string): boolean {
  if (typeof name !== 'string' || (name.startsWith(ownRegisterPrefix) && !ownNames.includes(name))) return false;
  return name.length > 0 && name.length <= limits.registerNameLength && name.isWellFormed();
}

function refused(reason: NoEffectReason): RegisterResult {
  return { type: 'refused', reason };
}

function sameBytes(a: Uint8Array | null, b: Uint8Array | null): boolean {
  if (a === null || !(b instanceof Uint8Array)) return a === b;
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}
