import type { JoinRequestLine, LostLaptopLine } from '../api/contract.ts';
import { laptopWithTag } from '../membership/peers/laptop-tags.ts';
import type { JoinRequest } from '../network/types.ts';
import { withoutAlias } from '../notes/text/author-ids.ts';
import { asMemberId, type MemberId } from '../raft/types.ts';
import { fingerprint } from '../rpc/names.ts';
import type { Cluster } from './cluster.ts';

type DecidingCluster = Pick<Cluster, 'parts' | 'members' | 'canExpel' | 'isAloneWithout'>;

/** Describes the requests that await a person's decision, with what this cluster knows about each laptop. */
export function joinRequestLines(cluster: DecidingCluster): JoinRequestLine[] {
  return cluster.parts.admissions.approvals.requests.list().flatMap(({ request, sinceMs }) => {
    const { peer: member, name, code } = request;
    if (code === null) return [];
    const earlier = earlierStandingOf(member, cluster);
    const lostLaptops = lostLaptopsOf(request, cluster);
    const known = { ...(earlier !== null && { earlier }), ...(lostLaptops.length > 0 && { lostLaptops }) };
    return { member, fingerprint: fingerprint(member), name, code, sinceMs, ...known };
  });
}

function earlierStandingOf(laptop: MemberId, cluster: DecidingCluster): NonNullable<JoinRequestLine['earlier']> | null {
  const { notes, admissions } = cluster.parts;
  if (cluster.canExpel(laptop)) return null;
  if (admissions.former.isBlocked(laptop)) return 'blocked';
  return notes.member(laptop) === undefined ? null : 'removed';
}

/**
 * Returns the laptops that fit the requester's claim, or none if they are all locked out. Otherwise those are listed
 * too, or a claim by name would seem to mean the owner's other laptop.
 */
function lostLaptopsOf({ peer, name, lostLaptop }: JoinRequest, cluster: DecidingCluster): LostLaptopLine[] {
  if (lostLaptop === undefined) return [];
  const { self, notes, directory, admissions } = cluster.parts;
  const { tag } = lostLaptop;
  const tagged = tag === undefined ? undefined : laptopWithTag(notes, tag);
  const everListed = notes.roster().map(({ member }) => asMemberId(withoutAlias(member)));
  const fitting = [...new Set([...cluster.members(), ...admissions.former.all(), ...everListed])]
    // An approval makes a full member, so it does not replace a guest.
    .filter((laptop) => laptop !== peer && laptop !== self && !directory.isGuest(laptop))
    .filter((laptop) => (tag === undefined ? directory.nameOf(laptop) === name : laptop === tagged));
  if (!fitting.some((laptop) => cluster.canExpel(laptop))) return [];
  return fitting.map((member) => ({
    member,
    fingerprint: fingerprint(member),
    name: directory.nameOf(member),
    ...directory.labelOf(member),
    isOnlyColleague: cluster.isAloneWithout([member]),
    ...(!cluster.canExpel(member) && { isLockedOut: true }),
  }));
}
