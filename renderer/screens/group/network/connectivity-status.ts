import type { FirewallLine, NetworkFinding, NetworkReport, Platform } from '../../../../src/api/cluster/network.ts';

/** The state of one hop between this laptop and the others. */
export type Link = 'works' | 'broken' | 'searching' | 'unknown';

export interface ConnectivityStatus {
  /** The main finding, or null while searching or if nothing is wrong. */
  readonly finding: NetworkFinding | null;
  /** From this laptop to the network, and from the network to the others. */
  readonly links: readonly [Link, Link];
  /** Commands that allow Raftpad through this laptop's firewall. */
  readonly commands: readonly FirewallLine[];
  readonly inviteHelps: boolean;
}

/** Laptops announce themselves every 10 s, so a shorter silence means nothing. */
const listenMs = 11_000;

export function connectivityStatusOf(report: NetworkReport): ConnectivityStatus {
  const finding = report.findings.find(({ weight }) => weight !== 'tells') ?? null;
  if (finding === null) {
    const others = report.watchedMs < listenMs ? 'searching' : 'unknown';
    return { finding, links: ['works', others], commands: [], inviteHelps: false };
  }
  return {
    finding,
    links: linksOf(finding),
    commands: firewallBlocks(finding) ? ownFirewalls(report) : [],
    inviteHelps: withoutDiscovery.includes(finding.type),
  };
}

function linksOf({ type, weight }: NetworkFinding): ConnectivityStatus['links'] {
  if (weight === 'fine') return ['works', 'works'];
  return beyondThisLaptop.includes(type) ? ['works', 'broken'] : ['broken', 'unknown'];
}

const beyondThisLaptop: readonly NetworkFinding['type'][] = [
  'nobody-heard',
  'peers-do-not-answer',
  'large-packets-lost',
  'falling-behind',
  'foreign-peers',
  'newer-peers',
];

/** An invite link contains addresses. It works where laptops cannot discover each other, but can connect. */
const withoutDiscovery: readonly NetworkFinding['type'][] = [
  'discovery-off',
  'mdns-port-taken',
  'multicast-not-permitted',
  'multicast-no-route',
  'multicast-failed',
  'nobody-heard',
];

function firewallBlocks(finding: NetworkFinding): boolean {
  if (finding.type === 'incoming-blocked') return finding.outcome !== 'other-peer';
  return finding.type === 'multicast-not-heard';
}

const firewallsOf: { readonly [P in Platform]: readonly FirewallLine['firewall'][] } = {
  linux: ['ufw', 'firewalld'],
  windows: ['windows'],
  macos: ['macos'],
  other: [],
};

function ownFirewalls({ firewalls, platform }: NetworkReport): readonly FirewallLine[] {
  return firewalls.filter(({ firewall }) => firewallsOf[platform].includes(firewall));
}

/** Names a person once, however many of their laptops the finding is about. */
export function aboutPeople(finding: NetworkFinding): NetworkFinding {
  return 'names' in finding ? { ...finding, names: [...new Set(finding.names)] } : finding;
}
