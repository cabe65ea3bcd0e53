import { z } from 'zod';
import type { NearbyStatus } from './member-status.ts';
import { memberId, none } from '../shared/parameters.ts';

export const networkMethods = {
  /** Returns the clusters and laptops on this network. */
  nearby: none,
  /** Lets strangers on this network see the names of this laptop, its cluster and five members, for 15 minutes. */
  showNames: none,
  /**
   * Diagnoses this laptop's network. The diagnosis keeps running for 12 s after the last call, so poll every few
   * seconds while the result is on screen.
   */
  network: none,
  /**
   * Tests the connection to a laptop. Sends a `peerTest` event after each step, and resolves within about 30 s. Simultaneous
   * calls for the same laptop share one test.
   */
  testPeer: z.union([
    z.object({ member: memberId }).strict(),
    z.object({ address: z.string().min(1).max(300) }).strict(),
  ]),
  /** Cancels a running test. `target` is the parameter of `testPeer`. */
  cancelTest: z.object({ target: z.string().min(1).max(300) }).strict(),
} as const;

export interface NetworkResults {
  nearby: NearbyStatus;
  showNames: Record<string, never>;
  network: NetworkReport;
  testPeer: PeerTestLine;
  cancelTest: Record<string, never>;
}

/** A diagnosis of this laptop's network. Names that end in `AgoMs` are ages in milliseconds. */
export interface NetworkReport {
  /** How long the diagnosis has been running. Early on, some laptops may not have been found yet. */
  readonly watchedMs: number;
  readonly platform: Platform;
  /** The findings, most serious first. Empty if nothing is known yet. */
  readonly findings: readonly NetworkFinding[];
  /** False if the member was started without discovery. */
  readonly mdns: boolean;
  readonly port: NetworkPort;
  readonly interfaces: readonly InterfaceLine[];
  /** The interface of the default route. Null if there is none or it is not known yet. */
  readonly defaultInterface: string | null;
  /** The interface of the system's multicast route. Null if there is none or it is not known yet. */
  readonly multicastInterface: string | null;
  /** True if the system has no route for multicast. */
  readonly noMulticastRoute: boolean;
  /** Time since the last mDNS packet from any other device, or null if there has been none. */
  readonly othersHeardAgoMs: number | null;
  /** Time since the last mDNS announcement from another Raftpad, or null if there has been none. */
  readonly announcedAgoMs: number | null;
  /** The other members, then other laptops that were seen recently. */
  readonly peers: readonly PeerLine[];
  /** Commands that allow Raftpad through a firewall, with this platform's first. */
  readonly firewalls: readonly FirewallLine[];
}

export type Platform = 'linux' | 'macos' | 'windows' | 'other';

export interface NetworkPort {
  /** The TCP port, or null if the member is not listening. */
  readonly number: number | null;
  /** `usual`: 47101, or `--first-port`. `next-free`, `any-free`: another program uses that port. `given`: chosen by `--listen`. */
  readonly choice: 'usual' | 'next-free' | 'any-free' | 'given';
}

export interface InterfaceLine {
  readonly name: string;
  readonly kind: 'loopback' | 'vpn' | 'container' | 'virtual-machine' | 'ordinary';
  /** The product that created the interface, if its name reveals one. */
  readonly product: string | null;
  readonly addresses: readonly {
    readonly address: string;
    readonly family: 'IPv4' | 'IPv6';
    readonly prefixBits: number;
    readonly isLinkLocal: boolean;
    readonly isListening: boolean;
  }[];
  /** The result of the multicast test, in which this laptop should receive its own packets. Null if not tested. */
  readonly multicast: MulticastLine | null;
}

export type MulticastLine =
  | { readonly type: 'waiting' }
  | { readonly type: 'heard'; readonly tookMs: number }
  | { readonly type: 'not-heard'; readonly sent: number }
  /** `code` is the system error code, such as `EADDRINUSE`. */
  | { readonly type: 'failed'; readonly at: 'listen' | 'join' | 'send'; readonly code: string };

/** The result of an attempt to connect to a TCP port. */
export type DialOutcome = 'connected' | 'refused' | 'no-answer' | 'no-route' | 'not-allowed' | 'failed';

/** The result of another laptop's attempt to connect to this one. `behind-router`: it sees only the address of a router (NAT). */
export type ReachOutcome = DialOutcome | 'other-peer' | 'behind-router' | 'busy' | 'unsupported' | 'silent';

export interface PeerLine {
  readonly member: string;
  readonly fingerprint: string;
  /** Falls back to the fingerprint if the name is unknown. */
  readonly name: string;
  readonly isMember: boolean;
  /** Null if the laptop has not reported its version since startup. */
  readonly appVersion: string | null;
  /**
   * Set if the laptop's version of Raftpad cannot communicate with this one. `newer`: update Raftpad on this laptop.
   * `unsure`: one of the two versions is too old.
   */
  readonly foreign: 'newer' | 'unsure' | null;
  /** The last known addresses. */
  readonly addresses: readonly string[];
  /**
   * `outgoing` means that this laptop dialled. For a relayed connection, `through` is the relay's ID and `address` is
   * its address.
   */
  readonly connection: {
    readonly address: string;
    readonly direction: 'outgoing' | 'incoming';
    readonly through?: string;
  } | null;
  /** Time since the last message over a connection. */
  readonly heardAgoMs: number | null;
  /** Time since the last mDNS announcement. */
  readonly announcedAgoMs: number | null;
  readonly roundTripMs: number | null;
  /** Time since the last failed attempt to connect to the laptop. */
  readonly failedAgoMs: number | null;
  /** The laptop's last attempt to connect to this one. */
  readonly reach: { readonly outcome: ReachOutcome; readonly tookMs: number; readonly agoMs: number } | null;
  /** Set if small packets get through between the two laptops, but full-sized ones do not. */
  readonly losesLargePackets?: true;
}

export interface FirewallLine {
  readonly firewall: 'ufw' | 'firewalld' | 'windows' | 'windows-netsh' | 'macos';
  readonly command: string;
}

/**
 * - `blocks`: prevents this laptop from finding any others.
 * - `hinders`: prevents it from finding some of them.
 * - `tells`: information that may help.
 * - `fine`: everything works.
 */
export type FindingWeight = 'blocks' | 'hinders' | 'tells' | 'fine';

/** A result of the diagnosis, which the client turns into a localised sentence. */
export type NetworkFinding = { readonly weight: FindingWeight } & FindingKind;

export type FindingKind =
  /** Only the loopback interface has an address. */
  | { readonly type: 'no-network' }
  /**
   * The network assigned no address. A link-local IPv6 address is not enough, because it only works with an interface
   * name.
   */
  | { readonly type: 'no-address' }
  | { readonly type: 'listens-nowhere' }
  /** The member was told to listen on loopback, where no other laptop can reach it. */
  | { readonly type: 'listens-on-loopback' }
  | { readonly type: 'discovery-off' }
  /** Another program has bound the mDNS port exclusively. */
  | { readonly type: 'mdns-port-taken' }
  | { readonly type: 'multicast-not-permitted'; readonly interfaces: readonly string[] }
  | { readonly type: 'multicast-no-route'; readonly interfaces: readonly string[] }
  | { readonly type: 'multicast-failed'; readonly interfaces: readonly string[]; readonly code: string }
  | { readonly type: 'multicast-not-heard'; readonly interfaces: readonly string[] }
  /** Multicast works on this laptop, but no other Raftpad was heard. `othersHeard`: other devices were heard. */
  | { readonly type: 'nobody-heard'; readonly othersHeard: boolean; readonly networks: readonly string[] }
  /** Other laptops are connected, but their multicast announcements do not arrive. */
  | { readonly type: 'announcements-do-not-pass' }
  /** These laptops announce themselves, but do not accept connections. */
  | { readonly type: 'peers-do-not-answer'; readonly names: readonly string[] }
  /** These laptops have versions of Raftpad that cannot communicate with this one. */
  | { readonly type: 'foreign-peers'; readonly names: readonly string[] }
  /** Like `foreign-peers`, but this laptop is known to have the older version. */
  | { readonly type: 'newer-peers'; readonly names: readonly string[] }
  /** These laptops could not connect to this one. */
  | {
      readonly type: 'incoming-blocked';
      readonly names: readonly string[];
      readonly port: number;
      readonly outcome: ReachOutcome;
    }
  /** The network drops full-sized packets between this laptop and these peers. Lowering the MTU helps. */
  | { readonly type: 'large-packets-lost'; readonly names: readonly string[] }
  /** These laptops are connected, but have been missing changes for several seconds. May include this laptop. */
  | { readonly type: 'falling-behind'; readonly names: readonly string[] }
  /**
   * These laptops cannot dial this one because it is behind NAT, as on a home network. Its outgoing connections are
   * enough.
   */
  | { readonly type: 'behind-router'; readonly names: readonly string[] }
  | {
      readonly type: 'vpn';
      readonly interface: string;
      readonly product: string | null;
      readonly takesDefaultRoute: boolean;
      readonly takesMulticast: boolean;
    }
  | { readonly type: 'port-not-usual'; readonly port: number }
  | { readonly type: 'members-away'; readonly names: readonly string[] }
  | {
      readonly type: 'other-versions';
      readonly own: string;
      readonly peers: readonly { readonly name: string; readonly appVersion: string }[];
    }
  /** `away`: the number of members that are not connected. */
  | { readonly type: 'all-well'; readonly connected: number; readonly away: number };

/** A test of the connection to one laptop. Events contain the complete object after each step. */
export interface PeerTestLine {
  /** The parameter of `testPeer`: a member or an address. */
  readonly target: string;
  /** The steps so far. A step's `result` is null while it is running. */
  readonly steps: readonly PeerTestStepLine[];
  /** Null while the test is running. */
  readonly verdict: PeerTestVerdict | null;
}

export type PeerTestStepLine =
  /** `isCarried` is set if the current connection is relayed through another member. */
  | {
      readonly type: 'addresses';
      readonly addresses: readonly string[];
      readonly isConnected: boolean;
      readonly isCarried?: true;
    }
  | {
      readonly type: 'dial';
      readonly address: string;
      readonly result: { readonly outcome: DialOutcome; readonly tookMs: number } | null;
    }
  | {
      readonly type: 'handshake';
      readonly address: string;
      readonly result:
        | {
            readonly outcome: 'proved' | 'other-peer';
            readonly member: string;
            readonly fingerprint: string;
            readonly tookMs: number;
          }
        | { readonly outcome: 'not-raftpad'; readonly tookMs: number }
        | null;
    }
  | {
      readonly type: 'hello';
      readonly result:
        | {
            readonly outcome: 'answered';
            readonly name: string;
            readonly appVersion: string;
            /** Whether the version differs from this laptop's. */
            readonly versionDiffers: boolean;
            readonly roundTripMs: number;
          }
        /** The two versions of Raftpad cannot communicate. */
        | { readonly outcome: 'foreign' }
        /** Like `foreign`, but this laptop is known to have the older version. */
        | { readonly outcome: 'newer' }
        | { readonly outcome: 'silent' }
        | null;
    }
  | {
      readonly type: 'dial-back';
      readonly result: { readonly outcome: ReachOutcome; readonly tookMs: number } | null;
    }
  /** Sends 8 KiB each way. `untested` means that the other laptop refused. */
  | { readonly type: 'large-packets'; readonly result: { readonly outcome: 'passed' | 'lost' | 'untested' } | null };

export type PeerTestVerdict =
  | 'works'
  /** The other laptop answers, but cannot connect to this one. */
  | 'works-outgoing-only'
  /** The same, but because this laptop is behind NAT, which is not a problem. */
  | 'works-behind-router'
  /** This laptop cannot dial the other one, which opened the current connection. */
  | 'works-incoming-only'
  /** This laptop cannot connect to the other one, and another member relays their connection. */
  | 'works-through-member'
  /** Only small packets get through. */
  | 'large-packets-lost'
  | 'no-address'
  | 'refused'
  | 'no-answer'
  | 'no-route'
  | 'not-allowed'
  | 'failed'
  | 'other-peer'
  | 'not-raftpad'
  | 'foreign'
  | 'newer'
  | 'silent'
  | 'cancelled';
