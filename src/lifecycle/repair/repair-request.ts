import type { RepairStep } from '../../api/contract.ts';
import type { Network } from '../../network/network.ts';
import type { JoinAnswer, KnownMember, RemovalRecord } from '../../network/types.ts';
import { sanitizeName } from '../../notes/text/names.ts';
import { fingerprint } from '../../rpc/names.ts';
import type { Clock } from '../../system/clock.ts';
import { type Approval, pause } from '../joining/join-by-request.ts';

/** In a removal that ends a repair, `by` is a name. */
export type RepairOutcome =
  | { readonly type: 'approved'; readonly approval: Approval }
  | RemovalRecord
  | { readonly type: 'cancelled' };

interface RepairTarget {
  readonly clusterId: string;
  readonly epoch: number | undefined;
  readonly isRejoin?: boolean;
}

/** The response timeout, which allows a responsive member to complete every step of a readmission. */
const answerLimitMs = 25_000;
/** The backoff between rounds. Members' rate limits allow a sustained rate of one request every five seconds. */
const firstPauseMs = 500;
const longestPauseMs = 6_000;

/**
 * Asks the known members to readmit this laptop after it has lost its log. Retries until one agrees, or a majority says
 * that it has been removed. Strangers are never asked, because the admitting member determines which notes this laptop
 * receives.
 */
export class RepairRequest {
  readonly #clock: Clock;
  readonly #network: Pick<Network, 'askForRepair' | 'nearby'>;
  readonly #clusterId: string;
  readonly #epoch: number | undefined;
  readonly #others: readonly KnownMember[];
  /** For a rejoin, one member's refusal is enough, because this laptop then just asks for approval instead. */
  readonly #isRejoin: boolean;
  readonly #onChange: () => void;
  readonly #abort = new AbortController();
  #step: RepairStep;

  constructor(
    clock: Clock,
    network: Pick<Network, 'askForRepair' | 'nearby'>,
    { clusterId, epoch, isRejoin = false }: RepairTarget,
    others: readonly KnownMember[],
    onChange: () => void,
  ) {
    this.#clock = clock;
    this.#network = network;
    this.#clusterId = clusterId;
    this.#epoch = epoch;
    this.#isRejoin = isRejoin;
    this.#others = others;
    this.#onChange = onChange;
    this.#step = this.#looking();
  }

  get step(): RepairStep {
    return this.#step;
  }

  cancel(): void {
    this.#abort.abort();
  }

  async run(): Promise<RepairOutcome> {
    const removalWitnesses = new Set<KnownMember>();
    for (let pauseMs = firstPauseMs; !this.#isCancelled(); pauseMs = Math.min(2 * pauseMs, longestPauseMs)) {
      let step = this.#looking();
      for (const other of this.#seenFirst()) {
        if (this.#step.type === 'looking' && this.#isSeen(other)) this.#goTo({ type: 'asking', by: nameOf(other) });
        const answer = await this.#ask(other);
        if (this.#isCancelled()) return { type: 'cancelled' };
        if (answer?.type === 'approved' && this.#isExpectedCluster(answer)) {
          return { type: 'approved', approval: answer };
        }
        if (answer?.type === 'removed' && this.#isRejoin) return answer;
        if (answer?.type === 'removed' && removalWitnesses.add(other).size > this.#others.length / 2)
          return { ...answer, by: this.#others.find(({ member }) => member === answer.by)?.name ?? '' };
        step = nextStep(answer, other, step);
      }
      this.#goTo(step);
      await pause(this.#clock, pauseMs, this.#abort.signal);
    }
    return { type: 'cancelled' };
  }

  /** Resolves to null if the member does not answer in time. */
  async #ask(other: KnownMember): Promise<JoinAnswer | null> {
    const attempt = new AbortController();
    const giveUp = (): void => attempt.abort();
    const timer = this.#clock.after(answerLimitMs, giveUp);
    this.#abort.signal.addEventListener('abort', giveUp, { once: true });
    try {
      return await this.#network.askForRepair(other, this.#clusterId, attempt.signal, this.#epoch);
    } catch {
      return null;
    } finally {
      timer.cancel();
      this.#abort.signal.removeEventListener('abort', giveUp);
    }
  }

  #isExpectedCluster({ clusterId, epoch }: Approval): boolean {
    return clusterId === this.#clusterId && (this.#epoch === undefined || epoch === this.#epoch);
  }

  #isCancelled(): boolean {
    return this.#abort.signal.aborted;
  }

  #seenFirst(): readonly KnownMember[] {
    const seen = this.#others.filter((other) => this.#isSeen(other));
    return [...seen, ...this.#others.filter((other) => !seen.includes(other))];
  }

  #isSeen({ member }: KnownMember): boolean {
    return this.#network.nearby().some(({ peer }) => peer === member);
  }

  #looking(): RepairStep {
    return { type: 'looking', known: this.#others.map(nameOf) };
  }

  #goTo(step: RepairStep): void {
    this.#step = step;
    this.#onChange();
  }
}

/** Returns the step to show after another answer: the one that is closest to success. */
function nextStep(answer: JoinAnswer | null, other: KnownMember, before: RepairStep): RepairStep {
  if (answer?.type !== 'unavailable') return before;
  // A member of our own epoch may still agree. Only the user can decide to join the other one.
  if (answer.reason === 'other-epoch') return { type: 'recovered', by: nameOf(other), elsewhere: [] };
  if (answer.reason === 'no-majority') {
    return before.type === 'recovered' ? before : { type: 'no-majority', by: nameOf(other) };
  }
  const isWorking = answer.reason === 'busy' || answer.reason === 'timed-out';
  return isWorking && before.type === 'looking' ? { type: 'asking', by: nameOf(other) } : before;
}

const nameOf = ({ member, name }: KnownMember): string => sanitizeName(name, fingerprint(member));
