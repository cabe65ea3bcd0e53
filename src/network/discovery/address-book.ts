import type { MemberId } from '../../raft/types.ts';
import { withoutPeerId } from '../transport/addresses.ts';
import type { AddressSource, AddressStore, RememberedAddress } from '../types.ts';

/**
 * The maximum number of addresses per member. Each source has its own limit, so that hints never evict an address that
 * worked.
 */
export const maxAddresses: Readonly<Record<AddressSource, number>> = { worked: 8, told: 24, hint: 16 };
/** Address sources, most reliable first. An address is never downgraded to a less reliable source. */
const sources: readonly AddressSource[] = ['worked', 'told', 'hint'];

const dayMs = 24 * 3_600_000;
/** How long addresses are remembered. This must outlast a holiday, or several months of working only in the office. */
export const forgetAfterMs = 180 * dayMs;
/** The maximum number of peers to remember, including former members. */
const maxPeers = 128;
const tcpPlace = /^\/(?:ip[46]|dns[46]?)\/[\w.:-]+\/tcp\/\d{1,5}$/;

/**
 * Remembers members' past addresses across restarts, since the log only has the current ones.
 *
 * For example, Bo turns off his VPN for a day in the office, so the log drops that address. Back at home, Ana can still
 * dial it.
 */
export class AddressBook {
  readonly #store: AddressStore | undefined;
  readonly #dateMs: () => number;
  /** Each member's addresses, most recent first. */
  readonly #addresses = new Map<MemberId, readonly RememberedAddress[]>();

  /** @param store if undefined, addresses are only kept in memory */
  constructor(store: AddressStore | undefined, dateMs: () => number = Date.now) {
    this.#store = store;
    this.#dateMs = dateMs;
  }

  async load(): Promise<void> {
    for (const { member, addresses } of (await this.#store?.load()) ?? []) this.#addresses.set(member, addresses);
  }

  /** Returns the addresses from one source, latest first. */
  of(member: MemberId, source: AddressSource): string[] {
    return (this.#addresses.get(member) ?? []).filter((each) => each.source === source).map(({ address }) => address);
  }

  /**
   * Returns true if an address is new, or has a better source now.
   *
   * @param addresses multiaddrs, best first
   */
  add(member: MemberId, source: AddressSource, addresses: readonly string[]): boolean {
    const before = this.#addresses.get(member) ?? [];
    const entryOf = (address: string): RememberedAddress | undefined => before.find((each) => each.address === address);
    const places = [...new Set(addresses.map(withoutPeerId))]
      .filter((place) => tcpPlace.test(place) && !isBetter(entryOf(place)?.source, source))
      .slice(0, maxAddresses[source]);
    const atMs = this.#dateMs();
    const isNews = places.some((place) => entryOf(place)?.source !== source);
    const isRenewed = places.some((place) => Math.abs(atMs - (entryOf(place)?.atMs ?? atMs)) > dayMs);
    const hasOtherLead = source === 'worked' && places[0] !== this.of(member, source)[0];
    // Most calls add nothing new, so avoid a disk write.
    if (!isNews && !isRenewed && !hasOtherLead) return false;

    const added = places.map((address) => ({ address, source, atMs }));
    const older = before.filter(({ address }) => !places.includes(address));
    const rivals = older.filter((each) => each.source === source);
    const kept = thinnedOut(rivals, added, maxAddresses[source]);
    this.#addresses.set(member, [...added, ...older.filter((each) => each.source !== source || kept.includes(each))]);
    this.#save();
    return isNews;
  }

  /** Forgets old addresses, except the last one that worked for each member, which may be the only way to reach it. */
  expire(isMember: (peer: MemberId) => boolean): void {
    const nowMs = this.#dateMs();
    let isChanged = false;
    for (const [peer, addresses] of this.#addresses) {
      const lastWorked = isMember(peer) ? addresses.find(({ source }) => source === 'worked') : undefined;
      const isSurplus = !isMember(peer) && this.#addresses.size > maxPeers;
      const kept = isSurplus
        ? []
        : addresses.filter((each) => each === lastWorked || nowMs - each.atMs < forgetAfterMs);
      isChanged ||= kept.length < addresses.length;
      if (kept.length > 0) this.#addresses.set(peer, kept);
      else this.#addresses.delete(peer);
    }
    if (isChanged) this.#save();
  }

  #save(): void {
    this.#store?.save([...this.#addresses].map(([member, addresses]) => ({ member, addresses })));
  }
}

function isBetter(source: AddressSource | undefined, other: AddressSource): boolean {
  return source !== undefined && sources.indexOf(source) < sources.indexOf(other);
}

/**
 * Returns the `older` addresses that fit alongside the `added` ones, evicting the oldest from the network that has the
 * most.
 *
 * For example, if an office gives Bo a new address every morning, those evict each other rather than his VPN address.
 */
function thinnedOut(
  older: readonly RememberedAddress[],
  added: readonly RememberedAddress[],
  most: number,
): readonly RememberedAddress[] {
  const kept = [...older];
  while (kept.length + added.length > most) {
    const networks = [...kept, ...added].map(networkOf);
    const crowds = kept.map((entry) => networks.filter((network) => network === networkOf(entry)).length);
    kept.splice(crowds.lastIndexOf(Math.max(...crowds)), 1);
  }
  return kept;
}

/**
 * Guesses an address's network, such as `/ip4/192.168` for `/ip4/192.168.1.7/tcp/47101`. Only its owner knows the real
 * subnet.
 */
function networkOf({ address }: RememberedAddress): string {
  return address.split(/[.:]/, 2).join('.');
}
