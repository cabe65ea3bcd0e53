import { z } from 'zod';
import type { NearbyStatus } from './member-status.ts';
import { memberId, none } from '../shared/parameters.ts';

export const networkMethods = {
  /** Returns the clusters and laptops on this network. */
  nearby: none,
  /**
   * Diagnoses the network of this laptop. The diagnosis runs until 12 s after the last call, so call this every few seconds
   * while a person looks at the result.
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
  network: NetworkReport;
  testPeer: PeerTestLine;
  cancelTest: Record<string, never>;
}

/** A diagnosis of this laptop's network. Names that end in `AgoMs` are ages in milliseconds. */
export interface NetworkReport {
  /** The duration of the diagnosis so far. After a short time, other laptops may still be missing. */
  readonly watchedMs: number;
  readonly platform: Platform;
  /** The conclusions, most serious first. Empty: nothing is known yet. */
  readonly findings: readonly NetworkFinding[];
  /** False if the member was started without discovery. */
  readonly mdns: boolean;
  readonly port: NetworkPort;
  readonly interfaces: readonly InterfaceLine[];
  /** The interface of the default route. Null: none, or not known yet. */
  readonly defaultInterface: string | null;
  /** The interface of the system's route for multicast. Null: none, or not known yet. */
  readonly multicastInterface: string | null;
  /** True if the system has no route for multicast. */
  readonly noMulticastRoute: boolean;
  /** The last mDNS packet of any other device. Null: none yet. */
  readonly othersHeardAgoMs: number | null;
  /** The last mDNS announcement of another Raftpad. Null: none yet. */
  readonly announcedAgoMs: number | null;
  /** The other members, then other laptops that were seen recently. */
  readonly peers: readonly PeerLine[];
  /** Commands that allow Raftpad in a firewall, those for this platform first. */
  readonly firewalls: readonly FirewallLine[];
}

export type Platform = 'linux' | 'macos' | 'windows' | 'other';

export interface NetworkPort {
  /** The TCP port. Null: the member does not listen. */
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
  /** The result of the multicast test: this laptop must receive its own packets. Null: not tested. */
  readonly multicast: MulticastLine | null;
}

export type MulticastLine =
  | { readonly type: 'waiting' }
  | { readonly type: 'heard'; readonly tookMs: number }
  | { readonly type: 'not-heard'; readonly sent: number }
  /** `code`: the error code of the system, for example `EADDRINUSE`. */
  | { readonly type: 'failed'; readonly at: 'listen' | 'join' | 'send'; readonly code: string };

/** The result of an attempt to connect to a TCP port. */
export type DialOutcome = 'connected' | 'refused' | 'no-answer' | 'no-route' | 'not-allowed' | 'failed';

/** The result of another laptop's attempt to connect to this one. `behind-router`: it sees only the address of a router (NAT). */
export type ReachOutcome = DialOutcome | 'other-peer' | 'behind-router' | 'busy' | 'unsupported' | 'silent';

export interface PeerLine {
  readonly member: string;
  readonly fingerprint: string;
  /** The fingerprint if the name is not known. */
  readonly name: string;
  readonly isMember: boolean;
  /** Null: not known since this start. */
  readonly appVersion: string | null;
  /**
   * Set if the laptop's version of Raftpad cannot communicate with this one. `newer`: update Raftpad on this laptop.
   * `unsure`: one of the two versions is too old.
   */
  readonly foreign: 'newer' | 'unsure' | null;
  /** The last known addresses. */
  readonly addresses: readonly string[];
  /** `outgoing`: this laptop opened the connection. `through`: the ID of the member that relays it, and has `address`. */
  readonly connection: {
    readonly address: string;
    readonly direction: 'outgoing' | 'incoming';
    readonly through?: string;
  } | null;
  /** The last message over a connection. */
  readonly heardAgoMs: number | null;
  /** The last mDNS announcement. */
  readonly announcedAgoMs: number | null;
  readonly roundTripMs: number | null;
  /** The last failed attempt to connect to the laptop. */
  readonly failedAgoMs: number | null;
  /** The last attempt of the laptop to connect to this one. */
  readonly reach: { readonly outcome: ReachOutcome; readonly tookMs: number; readonly agoMs: number } | null;
  /** Present if small packets pass between the two laptops, and full ones do not. */
  readonly losesLargePackets?: true;
}

export interface FirewallLine {
  readonly firewall: 'ufw' | 'firewalld' | 'windows' | 'windows-netsh' | 'macos';
  readonly command: string;
}

/**
 * - `blocks`: the reason why this laptop finds no other one.
 * - `hinders`: the reason why it does not find some of them.
 * - `tells`: information that may help.
 * - `fine`: everything works.
 */
export type FindingWeight = 'blocks' | 'hinders' | 'tells' | 'fine';

/** A conclusion of the diagnosis. The client composes the sentence, in its own language. */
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
  /** The member was started to listen on loopback, where no other laptop can reach it. */
  | { readonly type: 'listens-on-loopback' }
  | { readonly type: 'discovery-off' }
  /** Another program uses the port of mDNS exclusively. */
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
  /** The same, and this laptop has the older version. */
  | { readonly type: 'newer-peers'; readonly names: readonly string[] }
  /** These laptops could not connect to this one. */
  | {
      readonly type: 'incoming-blocked';
      readonly names: readonly string[];
      readonly port: number;
      readonly outcome: ReachOutcome;
    }
  /** The network drops full packets between this laptop and these ones. A lower MTU helps. */
  | { readonly type: 'large-packets-lost'; readonly names: readonly string[] }
  /** These laptops are connected, but have lacked changes for some seconds. This laptop may be one of them. */
  | { readonly type: 'falling-behind'; readonly names: readonly string[] }
  /** A router hides this laptop from these ones, as at home. This laptop connects to them, which is enough. */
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
  /** The steps so far. `result` null: the step is running. */
  readonly steps: readonly PeerTestStepLine[];
  /** Null: the test is running. */
  readonly verdict: PeerTestVerdict | null;
}

export type PeerTestStepLine =
  /** `isCarried`: the present connection runs through another member. */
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
            /** True if this laptop has another version. */
            readonly versionDiffers: boolean;
            readonly roundTripMs: number;
          }
        /** The two versions of Raftpad cannot communicate. */
        | { readonly outcome: 'foreign' }
        /** The same, and this laptop has the older version. */
        | { readonly outcome: 'newer' }
        | { readonly outcome: 'silent' }
        | null;
    }
  | {
      readonly type: 'dial-back';
      readonly result: { readonly outcome: ReachOutcome; readonly tookMs: number } | null;
    }
  /** Sends 8 KiB each way. `untested`: the other laptop has release 0.5 or an earlier one, or has refused. */
  | { readonly type: 'large-packets'; readonly result: { readonly outcome: 'passed' | 'lost' | 'untested' } | null };

export type PeerTestVerdict =
  | 'works'
  /** The other laptop answers, but cannot connect to this one. */
  | 'works-outgoing-only'
  /** The same because a router hides this laptop, which is no fault. */
  | 'works-behind-router'
  /** This laptop cannot connect to the other one, which has opened the present connection. */
  | 'works-incoming-only'
  /** This laptop cannot connect to the other one, and another member relays their connection. */
  | 'works-through-member'
  /** Only small packets pass. */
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
