import type { NoteLine } from '../../../src/api/contract.ts';

/** Returns true if the person at the laptop `self` has made the last change of a note. Their visitors are other people. */
export function isOwnChange({ changedByMember, changedByVisitor }: NoteLine, self: string | null): boolean {
  return changedByMember === self && changedByVisitor === undefined;
}
