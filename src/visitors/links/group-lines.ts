import type { GroupVisitLine } from '../../api/contract.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';

/** Describes every member's links, including this laptop's, without their secrets. */
export async function groupLines({
  self,
  sharing,
  directory,
  connected,
}: Pick<ClusterParts, 'self' | 'sharing' | 'directory' | 'connected'>): Promise<GroupVisitLine[]> {
  return (await sharing.contents.all()).map(({ link, contents }) => {
    const { visit, host: member, scope, access, lifetime, visitors } = link;
    const expiresAtMs = lifetime.dates.expiresAtMs;
    const host = { member, name: directory.nameOf(member), connected: member === self || connected.has(member) };
    return { visit, host, scope, access, expiresAtMs, ...contents, visitors };
  });
}
