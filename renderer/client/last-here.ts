import type { MemberStatus } from '../../src/api/contract.ts';

/** Returns when an absent laptop was last here, which is still known after a restart. */
export function lastHereAtMs(status: Pick<MemberStatus, 'sightings'> | null, member: string): number | undefined {
  return status?.sightings.find((each) => each.member === member)?.atMs ?? undefined;
}
