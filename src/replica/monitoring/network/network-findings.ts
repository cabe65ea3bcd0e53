import type {
  FindingWeight,
  InterfaceLine,
  NetworkFinding,
  NetworkReport,
  PeerLine,
  PeerTestStepLine,
  PeerTestVerdict,
} from '../../../api/cluster/network.ts';

/** The part of a report that the findings are derived from. */
export type ReportFacts = Omit<NetworkReport, 'findings' | 'firewalls'>;

/**
 * An announcement counts as recent for this long. While diagnostics are running, this laptop prompts the others to
 * announce themselves about every 8 s.
 */
const announcedLatelyMs = 15_000;
const triedLatelyMs = 60_000;

/** Explains why this laptop cannot find others, most serious reason first. `behind` names the laptops that are lagging. */
export function networkFindings(
  facts: ReportFacts,
  ownVersion: string,
  behind: readonly string[] = [],
): readonly NetworkFinding[] {
  const found = [
    ...aboutListening(facts),
    ...aboutDelivery(facts, behind),
    ...aboutMulticast(facts),
    ...aboutOthers(facts),
    ...aboutVpns(facts),
    ...aboutVersions(facts, ownVersion),
  ];
  if (!found.some(({ weight }) => weight === 'blocks' || weight === 'hinders')) found.push(...allWell(facts));
  const rank = (finding: NetworkFinding): number => weights.indexOf(finding.weight);
  return found.sort((left, right) => rank(left) - rank(right));
}

const weights: readonly FindingWeight[] = ['blocks', 'hinders', 'fine', 'tells'];

// This laptop

function aboutListening({ interfaces, port, peers }: ReportFacts): NetworkFinding[] {
  const isOnNetwork = interfaces.some((each) => each.kind !== 'loopback' && each.addresses.length > 0);
  if (!isOnNetwork) return [{ weight: 'blocks', type: 'no-network' }];
  const hasAddress = interfaces.some((each) => each.kind !== 'loopback' && each.addresses.some(isUsable));
  if (!hasAddress) return [{ weight: 'blocks', type: 'no-address' }];
  if (port.number === null) return [{ weight: 'blocks', type: 'listens-nowhere' }];
  const listensOnNetwork = interfaces.some(
    (each) => each.kind !== 'loopback' && each.addresses.some(({ isListening }) => isListening),
  );
  if (!listensOnNetwork)
    return [{ weight: connected(peers).length > 0 ? 'hinders' : 'blocks', type: 'listens-on-loopback' }];
  if (port.choice === 'next-free' || port.choice === 'any-free') {
    return [{ weight: 'tells', type: 'port-not-usual', port: port.number }];
  }
  return [];
}

const isUsable = ({ family, isLinkLocal }: InterfaceLine['addresses'][number]): boolean =>
  family === 'IPv4' || !isLinkLocal;

// Multicast

function aboutMulticast(facts: ReportFacts): NetworkFinding[] {
  const { mdns, interfaces, peers } = facts;
  const someConnected = connected(peers).length > 0;
  if (!mdns) return [{ weight: someConnected ? 'tells' : 'blocks', type: 'discovery-off' }];
  const tried = networks(interfaces).filter(({ multicast }) => multicast !== null);
  // The test uses IPv4. On an interface without IPv4, laptops find each other by IPv6.
  const hasIPv4 = ({ addresses }: InterfaceLine): boolean => addresses.some(({ family }) => family === 'IPv4');
  const onlyIPv6 = networks(interfaces).filter((each) => !hasIPv4(each) && each.addresses.some(isUsable));
  const works = [...tried.filter(({ multicast }) => multicast?.type === 'heard'), ...onlyIPv6];
  const isHeard = announcedLately(facts);
  // If multicast works on one interface, a failure on another one is less serious.
  const weight: FindingWeight = works.length > 0 || isHeard || someConnected ? 'hinders' : 'blocks';
  const found = failures(tried, weight);
  // Raftpad always specifies the interface, so a missing route alone does not prevent discovery.
  if (
    facts.noMulticastRoute &&
    interfaces.some((each) => each.kind !== 'loopback' && hasIPv4(each)) &&
    !found.some(({ type }) => type === 'multicast-no-route')
  ) {
    found.push({ weight: works.length > 0 ? 'tells' : weight, type: 'multicast-no-route', interfaces: [] });
  }
  if (works.length === 0 || isHeard || facts.watchedMs < announcedLatelyMs) return found;
  if (someConnected) return [...found, { weight: 'tells', type: 'announcements-do-not-pass' }];
  const othersHeard = facts.othersHeardAgoMs !== null;
  return [...found, { weight: 'blocks', type: 'nobody-heard', othersHeard, networks: works.map(networkOf) }];
}

function failures(tried: readonly InterfaceLine[], weight: FindingWeight): NetworkFinding[] {
  const taken = tried.some(({ multicast }) => multicast?.type === 'failed' && multicast.code === 'EADDRINUSE');
  if (taken) return [{ weight, type: 'mdns-port-taken' }];
  const failed = (isOne: (code: string) => boolean): readonly string[] =>
    namesOf(tried.filter(({ multicast }) => multicast?.type === 'failed' && isOne(multicast.code)));
  const found: NetworkFinding[] = [];
  const forbidden = failed((code) => notPermitted.includes(code));
  if (forbidden.length > 0) found.push({ weight, type: 'multicast-not-permitted', interfaces: forbidden });
  const withoutRoute = failed((code) => noRoute.includes(code));
  if (withoutRoute.length > 0) found.push({ weight, type: 'multicast-no-route', interfaces: withoutRoute });
  for (const { name, multicast } of tried) {
    if (multicast?.type !== 'failed' || [...notPermitted, ...noRoute].includes(multicast.code)) continue;
    found.push({ weight, type: 'multicast-failed', interfaces: [name], code: multicast.code });
  }
  const unheard = namesOf(tried.filter(({ multicast }) => multicast?.type === 'not-heard' && multicast.sent > 1));
  if (unheard.length > 0) found.push({ weight, type: 'multicast-not-heard', interfaces: unheard });
  return found;
}

const notPermitted: readonly string[] = ['EACCES', 'EPERM'];
const noRoute: readonly string[] = ['ENETUNREACH', 'EHOSTUNREACH', 'EADDRNOTAVAIL', 'ENETDOWN', 'ENODEV'];

/** Returns the interfaces that probably lead to other laptops, judged by their names. */
function networks(interfaces: readonly InterfaceLine[]): readonly InterfaceLine[] {
  const ordinary = interfaces.filter(({ kind }) => kind === 'ordinary');
  return ordinary.length > 0 ? ordinary : interfaces.filter(({ kind }) => kind !== 'loopback');
}

function networkOf({ name, addresses }: InterfaceLine): string {
  const address = addresses.find(({ family }) => family === 'IPv4');
  return address === undefined ? name : `${name} (${address.address}/${address.prefixBits})`;
}

function announcedLately({ announcedAgoMs }: ReportFacts): boolean {
  return announcedAgoMs !== null && announcedAgoMs <= announcedLatelyMs;
}

// Other laptops

function aboutDelivery({ peers }: ReportFacts, behind: readonly string[]): NetworkFinding[] {
  const names = peers.filter(({ losesLargePackets }) => losesLargePackets).map(nameOf);
  if (names.length > 0) return [{ weight: 'hinders', type: 'large-packets-lost', names }];
  return behind.length > 0 ? [{ weight: 'hinders', type: 'falling-behind', names: behind }] : [];
}

function aboutOthers({ peers, port }: ReportFacts): NetworkFinding[] {
  const found: NetworkFinding[] = [];
  const silent = peers.filter(
    ({ connection, announcedAgoMs, failedAgoMs }) =>
      connection === null && lately(announcedAgoMs, announcedLatelyMs) && lately(failedAgoMs, triedLatelyMs),
  );
  if (silent.length > 0) found.push({ weight: 'hinders', type: 'peers-do-not-answer', names: silent.map(nameOf) });

  const unsure = peers.filter(({ foreign }) => foreign === 'unsure');
  if (unsure.length > 0) found.push({ weight: 'hinders', type: 'foreign-peers', names: unsure.map(nameOf) });
  const newer = peers.filter(({ foreign }) => foreign === 'newer');
  if (newer.length > 0) found.push({ weight: 'hinders', type: 'newer-peers', names: newer.map(nameOf) });

  const failed = ({ reach }: PeerLine): boolean => reach !== null && failsToReach.includes(reach.outcome);
  // A recent failure outweighs an older connection from the same laptop.
  const reachedUs = peers.some((peer) => peer.reach?.outcome === 'connected' || (hasDialedUs(peer) && !failed(peer)));
  const [first, ...others] = peers.filter(failed);
  if (first?.reach && !reachedUs && port.number !== null) {
    const names = [first, ...others].map(nameOf);
    found.push({ weight: 'hinders', type: 'incoming-blocked', names, port: port.number, outcome: first.reach.outcome });
  }

  const outside = peers.filter(({ reach }) => reach?.outcome === 'behind-router');
  if (outside.length > 0) found.push({ weight: 'tells', type: 'behind-router', names: outside.map(nameOf) });

  const away = peers.filter((peer) => peer.isMember && peer.connection === null && !silent.includes(peer));
  if (away.length > 0) found.push({ weight: 'tells', type: 'members-away', names: away.map(nameOf) });
  return found;
}

const hasDialedUs = ({ connection }: PeerLine): boolean =>
  connection?.direction === 'incoming' && connection.through === undefined;
const failsToReach: readonly string[] = ['no-answer', 'refused', 'no-route', 'other-peer'];

function lately(agoMs: number | null, withinMs: number): boolean {
  return agoMs !== null && agoMs <= withinMs;
}

function aboutVpns(facts: ReportFacts): NetworkFinding[] {
  const { interfaces, defaultInterface, multicastInterface } = facts;
  const isAlone = connected(facts.peers).length === 0 && !announcedLately(facts);
  return interfaces
    .filter(({ kind, addresses }) => kind === 'vpn' && addresses.some(({ isLinkLocal }) => !isLinkLocal))
    .map(({ name, product }): NetworkFinding => {
      const takesDefaultRoute = name === defaultInterface;
      const takesMulticast = name === multicastInterface;
      const weight = isAlone && (takesDefaultRoute || takesMulticast) ? 'hinders' : 'tells';
      return { weight, type: 'vpn', interface: name, product, takesDefaultRoute, takesMulticast };
    });
}

function aboutVersions({ peers }: ReportFacts, own: string): NetworkFinding[] {
  const others = peers.flatMap(({ name, appVersion, foreign }) =>
    appVersion === null || foreign !== null || appVersion === own ? [] : [{ name, appVersion }],
  );
  return others.length === 0 ? [] : [{ weight: 'tells', type: 'other-versions', own, peers: others }];
}

function allWell({ peers }: ReportFacts): NetworkFinding[] {
  const count = connected(peers).length;
  const away = peers.filter(({ isMember, connection }) => isMember && connection === null).length;
  return count === 0 ? [] : [{ weight: 'fine', type: 'all-well', connected: count, away }];
}

const connected = (peers: readonly PeerLine[]): readonly PeerLine[] =>
  peers.filter(({ connection, foreign }) => connection !== null && foreign === null);
const namesOf = (interfaces: readonly InterfaceLine[]): readonly string[] => interfaces.map(({ name }) => name);
const nameOf = ({ name }: PeerLine): string => name;

export function peerTestVerdict(steps: readonly PeerTestStepLine[]): PeerTestVerdict {
  if (steps.some((step) => step.type === 'large-packets' && step.result?.outcome === 'lost'))
    return 'large-packets-lost';
  const handshakes = steps.flatMap((step) => (step.type === 'handshake' && step.result !== null ? [step.result] : []));
  const isProved = handshakes.some(({ outcome }) => outcome === 'proved');
  const isCarried = steps.some((step) => step.type === 'addresses' && step.isCarried === true);
  for (const step of steps) {
    if (step.type !== 'hello' || step.result === null) continue;
    if (step.result.outcome !== 'answered') return step.result.outcome;
    if (!isProved) return isCarried ? 'works-through-member' : 'works-incoming-only';
    return verdictOfWayBack(steps);
  }
  if (isProved) return 'silent';
  if (handshakes.some(({ outcome }) => outcome === 'other-peer')) return 'other-peer';
  if (handshakes.length > 0) return 'not-raftpad';
  const outcomes = steps.flatMap((step) => (step.type === 'dial' && step.result !== null ? [step.result.outcome] : []));
  // The most informative result comes first: `refused` proves that a device has the address.
  const order = ['refused', 'not-allowed', 'no-answer', 'no-route', 'failed'] as const;
  return order.find((outcome) => outcomes.includes(outcome)) ?? 'no-address';
}

function verdictOfWayBack(steps: readonly PeerTestStepLine[]): PeerTestVerdict {
  const outcome = steps.find((step) => step.type === 'dial-back')?.result?.outcome ?? '';
  if (outcome === 'behind-router') return 'works-behind-router';
  return failsToReach.includes(outcome) ? 'works-outgoing-only' : 'works';
}
