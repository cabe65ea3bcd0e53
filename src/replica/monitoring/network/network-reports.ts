import type {
  NetworkReport,
  PeerLine,
  PeerTestLine,
  PeerTestStepLine,
  Platform,
} from '../../../api/cluster/network.ts';
import { defaultPort } from '../../../network/transport/addresses.ts';
import { BadAddressError } from '../../../network/errors.ts';
import type { Network } from '../../../network/network.ts';
import type { MemberLine } from '../../../api/contract.ts';
import type { NetworkObservations, PeerFacts } from '../../../network/diagnosis/network-diagnosis.ts';
import type { Greeting, PeerTestStep, PeerTestTarget } from '../../../network/diagnosis/peer-test.ts';
import type { Route } from '../../../network/diagnosis/routes.ts';
import { sanitizeName } from '../../../notes/text/names.ts';
import { asMemberId } from '../../../raft/types.ts';
import { ApiError } from '../../../rpc/errors.ts';
import { fingerprint } from '../../../rpc/names.ts';
import { Emitter } from '../../../system/emitter.ts';
import { appVersion } from '../../../system/version.ts';
import { firewallCommands } from './firewall-commands.ts';
import { networkFindings, peerTestVerdict, type ReportFacts } from './network-findings.ts';

const maxTests = 4;

/** Diagnoses this laptop's network, and tests connections to individual laptops. */
export class NetworkReports {
  /** Emitted after each step of a test. */
  readonly tested = new Emitter<PeerTestLine>();
  readonly #network: Pick<Network, 'self' | 'diagnosis'>;
  readonly #members: () => readonly Pick<MemberLine, 'member' | 'name'>[];
  readonly #running = new Map<string, { readonly cancel: AbortController; readonly done: Promise<PeerTestLine> }>();

  /** @param members returns the members of this laptop's cluster */
  constructor(
    network: Pick<Network, 'self' | 'diagnosis'>,
    members: () => readonly Pick<MemberLine, 'member' | 'name'>[],
  ) {
    this.#network = network;
    this.#members = members;
  }

  /**
   * @param visitorPort the port for browsers, or null if nothing is shared
   * @param behind see `ReplicationProgress.behind`
   */
  report(visitorPort: number | null = null, behind: readonly string[] = []): NetworkReport {
    const lagging = this.#members().flatMap(({ member, name }) => (behind.includes(member) ? name : []));
    const facts = this.#facts(this.#network.diagnosis.facts());
    const port = facts.port.number ?? defaultPort;
    return {
      ...facts,
      findings: networkFindings(facts, appVersion, lagging),
      firewalls: firewallCommands(
        visitorPort === null ? [port] : [port, visitorPort],
        facts.platform,
        process.execPath,
      ),
    };
  }

  /**
   * Tests the connection to a member or an address. Simultaneous calls for the same target share one test.
   *
   * @throws ApiError `bad-address`, `refused`, `unknown-member`, `too-many-tests`
   */
  async test(target: string, isAddress: boolean): Promise<PeerTestLine> {
    const running = this.#running.get(target);
    if (running !== undefined) return await running.done;
    if (target === this.#network.self)
      throw new ApiError('refused', 'This laptop cannot test the connection to itself.');
    if (!isAddress && !this.#network.diagnosis.knows(target)) {
      throw new ApiError('unknown-member', 'No laptop with that id is known.');
    }
    if (this.#running.size >= maxTests) {
      throw new ApiError('too-many-tests', `${maxTests} tests are running. Wait until one of them is finished.`);
    }
    const cancel = new AbortController();
    const done = this.#test(target, isAddress ? { address: target } : { peer: asMemberId(target) }, cancel.signal);
    this.#running.set(target, { cancel, done });
    try {
      return await done;
    } finally {
      this.#running.delete(target);
    }
  }

  cancel(target: string): void {
    this.#running.get(target)?.cancel.abort(new Error('cancelled'));
  }

  stop(): void {
    for (const target of this.#running.keys()) this.cancel(target);
  }

  async #test(target: string, peer: PeerTestTarget, signal: AbortSignal): Promise<PeerTestLine> {
    let steps: readonly PeerTestStepLine[] = [];
    const onSteps = (raw: readonly PeerTestStep[]): void => {
      steps = raw.map(stepLine);
      this.tested.emit({ target, steps, verdict: null });
    };
    try {
      await this.#network.diagnosis.test(peer, { signal, onSteps });
    } catch (error) {
      if (error instanceof BadAddressError) throw new ApiError('bad-address', error.message);
      if (!signal.aborted) throw error;
    }
    const result: PeerTestLine = { target, steps, verdict: signal.aborted ? 'cancelled' : peerTestVerdict(steps) };
    this.tested.emit(result);
    return result;
  }

  #facts(facts: NetworkObservations): ReportFacts {
    const members = new Map(this.#members().map(({ member, name }) => [member, name]));
    const { watchedMs, mdns, port, interfaces, routes, othersHeardAgoMs, announcedAgoMs } = facts;
    const peers = facts.peers.map((peer) => peerLine(peer, members));
    return {
      watchedMs,
      platform: platforms[process.platform] ?? 'other',
      mdns,
      port,
      interfaces,
      defaultInterface: interfaceOf(routes.default, interfaces),
      multicastInterface: interfaceOf(routes.multicast, interfaces),
      noMulticastRoute: routes.multicast?.type === 'none',
      othersHeardAgoMs,
      announcedAgoMs,
      peers: [...peers.filter(({ isMember }) => isMember), ...peers.filter(({ isMember }) => !isMember)],
    };
  }
}

function peerLine(
  { peer, name, appVersion: version, connection, reach, ...facts }: PeerFacts,
  members: ReadonlyMap<string, string>,
): PeerLine {
  const short = fingerprint(peer);
  return {
    ...facts,
    member: peer,
    fingerprint: short,
    name: members.get(peer) ?? (name === null ? short : sanitizeName(name, short)),
    isMember: members.has(peer),
    appVersion: version === null ? null : sanitizeName(version, '?'),
    connection: connection === null ? null : connectionLine(connection),
    reach: reach === null ? null : { outcome: reach.outcome, tookMs: reach.tookMs, agoMs: reach.agoMs },
  };
}

function connectionLine({ address, direction, through }: NonNullable<PeerFacts['connection']>): PeerLine['connection'] {
  return { address, direction, ...(through !== undefined && { through }) };
}

function stepLine(step: PeerTestStep): PeerTestStepLine {
  switch (step.type) {
    case 'addresses':
    case 'dial':
    case 'large-packets':
      return step;
    case 'handshake': {
      if (step.result === null || step.result.outcome === 'not-raftpad') return { ...step, result: step.result };
      const { peer, outcome, tookMs } = step.result;
      return { ...step, result: { outcome, member: peer, fingerprint: fingerprint(peer), tookMs } };
    }
    case 'hello':
      if (step.result?.outcome !== 'answered') return { ...step, result: step.result };
      return { ...step, result: greetingLine(step.result) };
    case 'dial-back': {
      if (step.result === null) return { ...step, result: null };
      const { outcome, tookMs } = step.result;
      return { ...step, result: { outcome, tookMs } };
    }
    default:
      return step satisfies never;
  }
}

function greetingLine({ name, appVersion: version, roundTripMs }: Extract<Greeting, { outcome: 'answered' }>) {
  return {
    outcome: 'answered',
    name: sanitizeName(name, ''),
    appVersion: sanitizeName(version, '?'),
    versionDiffers: version !== appVersion,
    roundTripMs: roundTripMs ?? 0,
  } as const;
}

function interfaceOf(route: Route | null, interfaces: NetworkObservations['interfaces']): string | null {
  if (route?.type !== 'from') return null;
  const found = interfaces.find(({ addresses }) => addresses.some(({ address }) => address === route.address));
  return found?.name ?? null;
}

const platforms: Partial<Readonly<Record<NodeJS.Platform, Platform>>> = {
  linux: 'linux',
  darwin: 'macos',
  win32: 'windows',
};
