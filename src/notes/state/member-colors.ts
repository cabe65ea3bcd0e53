import { Hasher } from '../encoding/hash128.ts';
import type { Hash128 } from '../encoding/hash128.ts';
import type { LevelRules } from '../feature-levels.ts';
import { isValidId } from './valid-values.ts';
import { limits } from '../types.ts';
import type { NoEffectReason } from '../types.ts';

/**
 * Assigns each member a colour index. The assignment is derived from the log, so a person has the same colour
 * in every window.
 */
export class MemberColors {
  readonly #colors = new Map<string, number>();

  of(member: string): number | null {
    return this.#colors.get(member) ?? null;
  }

  get all(): ReadonlyMap<string, number> {
    return this.#colors;
  }

  /** Gives each new member a colour. The others keep theirs, even while a recovery has left them out. */
  configured(members: readonly string[], { keepsFormerColors }: Pick<LevelRules, 'keepsFormerColors'>): void {
    const current = new Set(members);
    const former = [...this.#colors.keys()].filter((member) => !current.has(member));
    for (const member of keepsFormerColors ? former.slice(0, -limits.rosterEntries) : former)
      this.#colors.delete(member);
    for (const member of members) if (!this.#colors.has(member)) this.#colors.set(member, this.#leastUsed(current));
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

  /** Returns the colour that the fewest members have. Former members only break a tie. */
  #leastUsed(current: ReadonlySet<string>): number {
    const uses = Array.from({ length: limits.colors }, () => 0);
    for (const [member, color] of this.#colors)
      uses[color] = (uses[color] ?? 0) + (current.has(member) ? this.#colors.size : 1);
    return uses.indexOf(Math.min(...uses));
  }
}
