import type { ClusterStatus, MemberLine } from '../../../src/api/contract.ts';
import { sortPeople } from '../../ui/people/person.ts';

/** Sorts the members, and puts `unknownName` in place of the fingerprint by which the member calls a nameless laptop. */
export function shownCluster(cluster: ClusterStatus, unknownName: string): ClusterStatus {
  const named = <Laptop extends Pick<MemberLine, 'name' | 'fingerprint'>>(laptop: Laptop): Laptop =>
    laptop.name === laptop.fingerprint ? { ...laptop, name: unknownName } : laptop;
  const { members, newcomers, recovery, elsewhere } = cluster;
  return {
    ...cluster,
    members: sortPeople(members.map(named)),
    newcomers: newcomers.map(named),
    recovery: recovery && { ...recovery, former: recovery.former.map(named) },
    elsewhere: elsewhere.map((each) => ({ ...each, laptops: each.laptops.map(named) })),
  };
}
