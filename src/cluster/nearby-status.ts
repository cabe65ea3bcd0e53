import type { NearbyStatus } from '../api/contract.ts';
import { isBlankHello, type NearbyPeer } from '../network/types.ts';
import { sanitizeName } from '../notes/text/names.ts';
import { limits } from '../notes/types.ts';
import { fingerprint } from '../rpc/names.ts';

type Laptop = NearbyStatus['alone'][number];
type ClusterWithLaptops = Omit<NearbyStatus['clusters'][number], 'laptops'> & { readonly laptops: Laptop[] };

/** Groups the laptops on this network by cluster. Their names are untrusted, so `sanitizeName` sanitises them. */
export function nearbyStatus(peers: readonly NearbyPeer[]): NearbyStatus {
  const clusters = new Map<string, ClusterWithLaptops>();
  const alone: Laptop[] = [];
  // A cluster is described by its first laptop, so one that shows names goes first.
  for (const peer of peers.toSorted((a, b) => Number(a.name === '') - Number(b.name === ''))) {
    // A member running with `--announce` does not reveal which cluster it is in.
    if (isBlankHello(peer)) continue;
    if (peer.cluster === null) {
      alone.push(laptop(peer));
      continue;
    }
    const { id, name, memberCount, epoch = 0, people = [] } = peer.cluster;
    // After a recovery, laptops that were away are still in the earlier epoch.
    const key = `${id} ${epoch}`;
    const seen = clusters.get(key) ?? {
      ...{ id, epoch, name: sanitizeName(name, id.slice(0, 8)), memberCount, laptops: [] },
      people: people.map((person) => ({ name: sanitizeName(person.name, '?'), color: validColor(person.color) })),
    };
    seen.laptops.push(laptop(peer));
    clusters.set(key, seen);
  }
  return { clusters: [...clusters.values()], alone };
}

function validColor(color: number | undefined): number | null {
  return color !== undefined && color < limits.colors ? color : null;
}

/** Returns a function that looks up a nearby member's app version. */
export function appVersions(peers: readonly NearbyPeer[]): (member: string) => string | null {
  const versions = new Map<string, string>(peers.map(({ peer, appVersion }) => [peer, sanitizeName(appVersion, '?')]));
  return (member) => versions.get(member) ?? null;
}

function laptop(peer: NearbyPeer): Laptop {
  const short = fingerprint(peer.peer);
  return { member: peer.peer, name: sanitizeName(peer.name, short), fingerprint: short };
}
