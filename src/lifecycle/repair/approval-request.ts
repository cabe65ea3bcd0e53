import type { RepairStep } from '../../api/contract.ts';
import type { Network } from '../../network/network.ts';
import type { Clock } from '../../system/clock.ts';
import type { Randomness } from '../../system/randomness.ts';
import { JoinByRequest, type Approval } from '../joining/join-by-request.ts';

export interface ApprovalRequestOptions {
  readonly clock: Clock;
  readonly random: Randomness;
  readonly network: Pick<Network, 'join' | 'hello' | 'nearby'>;
}

/** An epoch of the cluster, and the known laptops in it. */
export interface TargetEpoch {
  readonly cluster: { readonly id: string; readonly name: string };
  readonly epoch: number;
  readonly laptops: readonly { readonly member: string; readonly name: string }[];
}

/**
 * Requests approval to enter a recovered cluster that will not readmit this laptop automatically, because it was a
 * guest or is blocked.
 */
export class ApprovalRequest {
  /** Null if no known laptop is nearby any more. */
  readonly #request: JoinByRequest | null;
  readonly #target: TargetEpoch;
  #failure: RepairStep | null = null;

  constructor({ clock, random, network }: ApprovalRequestOptions, target: TargetEpoch, onChange: () => void) {
    // The admitting member determines the notes that this laptop receives, so strangers are never asked.
    const known: ApprovalRequestOptions['network'] = {
      join: (...request) => network.join(...request),
      hello: (...request) => network.hello(...request),
      nearby: () =>
        network.nearby().flatMap((nearby) => {
          const laptop = target.laptops.find(({ member }) => member === nearby.peer);
          // A blocked laptop receives no names, but remembers them.
          return laptop === undefined ? [] : { ...nearby, name: laptop.name };
        }),
    };
    const via = known.nearby().find(({ cluster }) => cluster?.epoch === target.epoch);
    this.#request =
      via === undefined ? null : new JoinByRequest({ clock, random, network: known }, via, target.cluster, onChange);
    this.#target = target;
  }

  get step(): RepairStep {
    if (this.#request === null) return { type: 'unanswered', reason: 'unreachable' };
    const { via, code } = this.#request.phase();
    return this.#failure ?? { type: 'approval', by: via, code };
  }

  cancel(): void {
    this.#request?.cancel();
  }

  /** Resolves to null if the request was cancelled or failed. `step` then gives the reason for a failure. */
  async run(): Promise<Approval | null> {
    if (this.#request === null) return null;
    const outcome = await this.#request.run();
    if (outcome.type === 'approved' && outcome.approval.epoch === this.#target.epoch) return outcome.approval;
    if (outcome.type === 'refused') this.#failure = { type: 'refused', by: outcome.by };
    else this.#failure = { type: 'unanswered', reason: outcome.type === 'failed' ? outcome.reason : 'other-cluster' };
    return null;
  }
}
