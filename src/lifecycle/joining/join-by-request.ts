import type { Phase } from '../../api/contract.ts';
import { BadAddressError, IncompatibleVersionError, UnreachableError } from '../../network/errors.ts';
import type { Network } from '../../network/network.ts';
import { isBlankHello, type JoinAnswer, type LostLaptop, type NearbyPeer } from '../../network/types.ts';
import { sanitizeName } from '../../notes/text/names.ts';
import { limits } from '../../raft/limits.ts';
import { supportedFeatureLevel } from '../../notes/supported-level.ts';
import type { Clock } from '../../system/clock.ts';
import type { Randomness } from '../../system/randomness.ts';
import { tagOf } from '../../membership/peers/laptop-tags.ts';
import { isOutdated } from '../../membership/peers/outdated-members.ts';
import { ApiError } from '../../rpc/errors.ts';
import { fingerprint } from '../../rpc/names.ts';

type Failure = Extract<Phase, { type: 'join-failed' }>['reason'];
type RequestNetwork = Pick<Network, 'join' | 'hello' | 'nearby'>;
export type Approval = Extract<JoinAnswer, { type: 'approved' }>;

export type JoinByRequestOutcome =
  | { readonly type: 'approved'; readonly approval: Approval }
  | { readonly type: 'refused'; readonly by: string }
  | { readonly type: 'failed'; readonly reason: Failure }
  | { readonly type: 'cancelled' };

const maxAttempts = 5;
/** If too many other requests are pending, keep retrying for about as long as it takes someone to work through them. */
const maxAttemptsWhenBusy = 60;
const pauseMs = 1_000;
const maxHelloAddresses = 3;

/** Asks to join a cluster, and waits for someone to decide. On failure, it retries through the cluster's other laptops. */
export class JoinByRequest {
  readonly clusterId: string;
  readonly clusterName: string;
  readonly sinceMs: number;
  readonly #clock: Clock;
  readonly #random: Randomness;
  readonly #network: RequestNetwork;
  readonly #abort = new AbortController();
  readonly #onChange: () => void;
  readonly #lostLaptop: LostLaptop | undefined;
  #via: NearbyPeer;
  #code: string | null = null;

  constructor(
    {
      clock,
      random,
      network,
    }: { readonly clock: Clock; readonly random: Randomness; readonly network: RequestNetwork },
    via: NearbyPeer,
    cluster: { id: string; name: string },
    onChange: () => void,
    lostLaptop?: LostLaptop,
  ) {
    this.#clock = clock;
    this.#random = random;
    this.#network = network;
    this.#via = via;
    this.clusterId = cluster.id;
    this.clusterName = sanitizeName(cluster.name, '');
    this.sinceMs = clock.dateMs();
    this.#onChange = onChange;
    this.#lostLaptop = lostLaptop;
  }

  phase(): Extract<Phase, { type: 'asking' }> {
    return {
      type: 'asking',
      clusterName: this.clusterName,
      via: sanitizeName(this.#via.name, fingerprint(this.#via.peer)),
      viaFingerprint: fingerprint(this.#via.peer),
      sinceMs: this.sinceMs,
      code: this.#code,
    };
  }

  cancel(): void {
    this.#abort.abort();
  }

  async run(): Promise<JoinByRequestOutcome> {
    const { signal } = this.#abort;
    for (let attempt = 1; ; attempt++) {
      const show = (code: string | null): void => {
        this.#code = code;
        this.#onChange();
      };
      const answer = await this.#network
        .join(this.#via, this.clusterId, show, signal, this.#lostLaptop)
        .catch(() => null);
      if (signal.aborted) return { type: 'cancelled' };
      if (answer?.type === 'approved') return { type: 'approved', approval: answer };
      // Each request gives a man in the middle another chance to match the code, so automatic retries are limited.
      const hadCode = this.#code !== null;
      show(null);
      if (answer?.type === 'refused') return { type: 'refused', by: sanitizeName(answer.by, '') };
      const reason = failureIn(answer);
      if (reason === 'busy' && (await this.#isFull())) return { type: 'failed', reason: 'cluster-full' };
      const canRetry = reason === 'busy' || reason === 'unreachable';
      const isQueued = reason === 'busy' && !hadCode && this.#via.cluster?.isObserver !== true;
      const limit = isQueued ? maxAttemptsWhenBusy : maxAttempts;
      if (!canRetry || attempt >= limit) return { type: 'failed', reason };
      // Add jitter, so that laptops that were turned away together do not retry together.
      await pause(this.#clock, pauseMs * (0.5 + this.#random.fraction()), signal);
      this.#chooseNextLaptop();
    }
  }

  /** A full cluster also answers `busy`, so check the member count in its hello. */
  async #isFull(): Promise<boolean> {
    const { signal } = this.#abort;
    for (const address of this.#via.addresses.slice(0, maxHelloAddresses)) {
      const hello = await this.#network.hello(address, signal).catch(() => null);
      if (hello?.cluster?.id !== this.clusterId) continue;
      return hello.cluster.memberCount >= limits.members;
    }
    return false;
  }

  #chooseNextLaptop(): void {
    const { epoch } = this.#via.cluster ?? {};
    const isOne = ({ cluster }: NearbyPeer): boolean => cluster?.id === this.clusterId && cluster.epoch === epoch;
    const others = admittersAmong(this.#network.nearby().filter(isOne), this.#lostLaptop);
    const next = others[(others.findIndex((peer) => peer.peer === this.#via.peer) + 1) % Math.max(1, others.length)];
    if (next === undefined) return;
    this.#via = next;
    this.#onChange();
  }
}

/** Filters out the lost laptop, which is about to be locked out, and observers unless there is nobody else. */
function admittersAmong(nearby: readonly NearbyPeer[], lost: LostLaptop | undefined): readonly NearbyPeer[] {
  const laptops = nearby.filter(({ peer }) => tagOf(peer) !== lost?.tag);
  const admitters = laptops.filter(({ cluster }) => cluster?.isObserver !== true);
  return admitters.length > 0 ? admitters : laptops;
}

function failureIn(answer: JoinAnswer | null): Failure {
  if (answer?.type !== 'unavailable') return 'unreachable';
  // An observer gives this answer while no member that could admit us is online.
  if (answer.reason === 'no-majority') return 'unreachable';
  return answer.reason === 'other-epoch' ? 'other-cluster' : answer.reason;
}

export function pause(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const timer = clock.after(ms, done);
    signal.addEventListener('abort', done, { once: true });
    function done(): void {
      timer.cancel();
      signal.removeEventListener('abort', done);
      resolve();
    }
  });
}

/** The cluster that the user chose, either from the nearby list or by a laptop's address. */
export type JoinTarget =
  | { readonly clusterId: string; readonly epoch?: number | undefined }
  | { readonly address: string };

const helloTimeoutMs = 10_000;

/**
 * Finds a laptop in the chosen cluster.
 *
 * @throws ApiError `bad-address`, `unreachable`, `other-version`, `newer-version`, `invite-only`, `no-cluster`,
 * `lost-laptop`, `unknown-cluster`
 */
export async function findCluster(
  network: Network,
  target: JoinTarget,
  lost?: LostLaptop,
): Promise<{ readonly via: NearbyPeer; readonly cluster: NonNullable<NearbyPeer['cluster']> }> {
  const via = 'address' in target ? await helloAt(network, target.address) : nearbyOf(network, target, lost);
  if (tagOf(via.peer) === lost?.tag)
    throw new ApiError('lost-laptop', 'That address belongs to the lost laptop. Ask a colleague for theirs.');
  if (isBlankHello(via)) {
    throw new ApiError(
      'invite-only',
      'That member does not accept join requests. Ask someone in its group for an invite.',
    );
  }
  if (via.cluster === null) {
    const who = sanitizeName(via.name, 'That laptop');
    throw new ApiError('no-cluster', `${who} is not in a cluster. Create one there first.`);
  }
  if ((via.cluster.featureLevel ?? 1) > supportedFeatureLevel) {
    const name = sanitizeName(via.cluster.name, 'That cluster');
    throw new ApiError(
      'newer-version',
      `${name} uses features of a newer Raftpad. Update Raftpad on this laptop first.`,
    );
  }
  if (isOutdated(via.cluster))
    throw new ApiError('other-version', 'That laptop has an older Raftpad. Update Raftpad on it first.');
  return { via, cluster: via.cluster };
}

async function helloAt(network: Network, address: string): Promise<NearbyPeer> {
  try {
    return await network.hello(address, AbortSignal.timeout(helloTimeoutMs));
  } catch (error) {
    if (error instanceof BadAddressError) throw new ApiError('bad-address', error.message);
    if (error instanceof IncompatibleVersionError) {
      throw new ApiError(error.mismatch === 'newer' ? 'newer-version' : 'other-version', error.message);
    }
    if (error instanceof UnreachableError) throw new ApiError('unreachable', error.message);
    throw error;
  }
}

function nearbyOf(
  network: Network,
  { clusterId, epoch }: { readonly clusterId: string; readonly epoch?: number | undefined },
  lost: LostLaptop | undefined,
): NearbyPeer {
  const isOne = ({ cluster }: NearbyPeer): boolean =>
    cluster?.id === clusterId && (epoch === undefined || epoch === (cluster.epoch ?? 0));
  const [peer] = admittersAmong(network.nearby().filter(isOne), lost);
  if (peer === undefined)
    throw new ApiError('unknown-cluster', 'No laptop from that cluster is on this network any more.');
  return peer;
}
