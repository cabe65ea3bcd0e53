import type { NoteLine } from '../../../src/api/contract.ts';

/** See `MemberState.isOwn`. */
export interface LocalUser {
  isOwn(member: string): boolean;
}

/** Whether this laptop's user, rather than one of their visitors or anyone else, made a note's last change. */
export function isOwnChange({ changedByMember, changedByVisitor }: NoteLine, user: LocalUser): boolean {
  return user.isOwn(changedByMember) && changedByVisitor === undefined;
}
