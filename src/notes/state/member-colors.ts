import { Hasher } from '../encoding/hash128.ts';
import type { Hash128 } from '../encoding/hash128.ts';
import { isValidId } from './valid-values.ts';
import { limits } from '../types.ts';
import type { NoEffectReason } from '../types.ts';

/**
 * Assigns each current member a colour index. The assignment is derived from the log, so a person has the same colour
 * in every window.
 */
export class MemberColors {
  readonly #colors = new Map<string, number>();

  of(member: string): number | null {
    return this.#colors.get(member) ?? null;
  }

  entries(): (readonly [member: string, color: number])[] {
    return [...this.#colors];
  }

  /** Gives each new member the colour that the fewest members have. Other members keep their colour. */
  configured(members: readonly string[]): void {
    for (const member of this.#colors.keys()) if (!members.includes(member)) this.#colors.delete(member);
    for (const member of members) if (!this.#colors.has(member)) this.#colors.set(member, this.#leastUsed());
  }

  /** Adds an entry from a snapshot. */
  restore(member: string, color: number): NoEffectReason | null {
    if (!isValidId(member) || this.#colors.has(member)) return 'bad-id';
    if (color >= limits.colors) return 'bad-color';
    this.#colors.set(member, color);
    return null;
  }

  hash(): Hash128 {
    const hasher = new Hasher();
    for (const [member, color] of this.#colors) hasher.text(member).number(color);
    return hasher.finish();
  }

  #leastUsed(): number {
    const uses = Array.from({ length: limits.colors }, () => 0);
    for (const color of this.#colors.values()) uses[color] = (uses[color] ?? 0) + 1;
    return uses.indexOf(Math.min(...uses));
  }
}
