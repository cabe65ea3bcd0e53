import type { VirtualNetwork } from './virtual-network.ts';

const rules = `
table bridge udp_counter {
  counter total {}
  counter fragments {}
  set sizes { typeof meta length; flags dynamic; }
  chain entering {
    type filter hook prerouting priority 0;
    meta l4proto != udp accept
    counter name total add @sizes { meta length }
    ip frag-off & 0x3fff != 0 counter name fragments
    exthdr frag exists counter name fragments
  }
}`;

export interface UdpCount {
  /** Each fragment counts as a packet. A multicast packet counts once. */
  readonly packets: number;
  readonly fragments: number;
  /** The size of the largest packet, with its IP header. */
  readonly largestBytes: number;
}

interface Listing {
  readonly nftables: readonly {
    readonly counter?: { readonly name: string; readonly packets: number };
    readonly set?: { readonly elem?: readonly number[] };
  }[];
}

/**
 * Uses nftables to count all UDP packets that enter a network's switches. Members use UDP only for mDNS. Matching on
 * the mDNS port would miss IP fragments, because only the first one contains the port.
 */
export class UdpCounter {
  readonly #network: VirtualNetwork;

  private constructor(network: VirtualNetwork) {
    this.#network = network;
  }

  static async start(network: VirtualNetwork): Promise<UdpCounter> {
    await network.switches.run('nft', ['-f', '-'], rules);
    return new UdpCounter(network);
  }

  /** Returns the totals since the start. */
  async read(): Promise<UdpCount> {
    const listing = await this.#network.switches.run('nft', ['--json', 'list table bridge udp_counter']);
    const { nftables } = JSON.parse(listing) as Listing;
    const count = (name: string): number =>
      nftables.find(({ counter }) => counter?.name === name)?.counter?.packets ?? NaN;
    const sizes = nftables.flatMap(({ set }) => set?.elem ?? []);
    return { packets: count('total'), fragments: count('fragments'), largestBytes: Math.max(0, ...sizes) };
  }
}
