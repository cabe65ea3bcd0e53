import type { MemberLine } from '../../../../src/api/contract.ts';

/** The names of offline members, grouped by reason. */
export interface OfflineMembers {
  readonly resting: readonly string[];
  readonly silent: readonly string[];
  /** Still voters, so they count towards the quorum size. */
  readonly missing: readonly string[];
}

export function offlineMembers(members: readonly MemberLine[], nameOf: (member: string) => string): OfflineMembers {
  const away = members.filter((each) => !each.self && !each.connected);
  const named = (isOne: (line: MemberLine) => boolean): string[] =>
    away.filter(isOne).map(({ member }) => nameOf(member));
  return {
    resting: named((each) => each.demotedFor === 'resting'),
    silent: named((each) => each.demotedFor === 'silent'),
    missing: named((each) => each.vote),
  };
}
