import { SvelteMap } from 'svelte/reactivity';
import type { NetworkReport, PeerTestLine } from '../../../../src/api/cluster/network.ts';
import { failureCode } from '../../../client/failure.ts';
import type { FailureCode, MemberConnection } from '../../../client/rpc.ts';
import { Query } from '../../../ui/query.svelte.ts';

const everyMs = 2_000;
/** Long enough to see that the button did something. */
const checkMs = 900;

/** The network screen's diagnosis. The member keeps it running for as long as this class polls. */
export class NetworkState extends Query<NetworkReport> {
  readonly #connection: MemberConnection;
  /** The keys are member IDs, and addresses as the user typed them. */
  readonly #tests = new SvelteMap<string, PeerTestLine>();
  readonly #testFailures = new SvelteMap<string, FailureCode>();
  #isChecking = $state(false);

  constructor(connection: MemberConnection) {
    super(() => connection.call('network', {}));
    this.#connection = connection;
  }

  get isChecking(): boolean {
    return this.#isChecking;
  }

  /** Refreshes the diagnosis without waiting for the next poll. */
  async check(): Promise<void> {
    this.#isChecking = true;
    await Promise.all([this.load(), new Promise((resolve) => setTimeout(resolve, checkMs))]);
    this.#isChecking = false;
  }

  /** Polls until the returned function is called. */
  watch(): () => void {
    let timer: ReturnType<typeof setTimeout> | null = null;
    let watching = true;
    const refresh = async (): Promise<void> => {
      await this.load();
      if (watching) timer = setTimeout(() => void refresh(), everyMs);
    };
    const deafen = this.#connection.on('peerTest', (test) => {
      if (this.#tests.has(test.target)) this.#tests.set(test.target, test);
    });
    void refresh();
    return () => {
      watching = false;
      if (timer !== null) clearTimeout(timer);
      deafen();
      for (const [target, { verdict }] of this.#tests) if (verdict === null) this.cancel(target);
    };
  }

  /** Returns null if the target has not been tested. */
  testOf(target: string): PeerTestLine | null {
    return this.#tests.get(target) ?? null;
  }

  testFailureOf(target: string): FailureCode | null {
    return this.#testFailures.get(target) ?? null;
  }

  async test(target: { readonly member: string } | { readonly address: string }): Promise<void> {
    const key = 'member' in target ? target.member : target.address;
    this.#testFailures.delete(key);
    this.#tests.set(key, { target: key, steps: [], verdict: null });
    try {
      this.#tests.set(key, await this.#connection.call('testPeer', target));
    } catch (error) {
      this.#tests.delete(key);
      this.#testFailures.set(key, failureCode(error));
    }
  }

  cancel(target: string): void {
    // The test may already have finished.
    this.#connection.call('cancelTest', { target }).catch(() => undefined);
  }
}
