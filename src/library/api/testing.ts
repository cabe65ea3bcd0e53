/** The public types of `raftpad/raft/testing`. */
import type { StateMachine, Transport } from './node.ts';

/** Connects all nodes that are opened with it. */
export interface TestNetwork extends Transport {
  /** Cuts these nodes, or the nodes with these IDs, off from all others, replacing any earlier partition. */
  partition(...nodes: readonly (string | { readonly id: string })[]): void;
  heal(): void;
}

export interface SimulateOptions<State extends object, Command, Result> {
  readonly machine: StateMachine<State, Command, Result>;
  /** An integer. The same seed gives the same run. */
  readonly seed: number;
  /**
   * Returns a client's next command.
   *
   * @param random returns a number from 0 up to, but not including, 1. Use it instead of `Math.random`.
   * @param state that of the node that will get the command. It may be stale.
   * @param nowMs the simulated time, for commands that carry one
   */
  readonly command: (random: () => number, state: NoInfer<State>, nowMs: number) => NoInfer<Command>;
  /** Called after each command on each node. Throw, or return false, if the state breaks one of your own rules. */
  readonly check?: (state: NoInfer<State>) => unknown;
  /** The simulated time with faults. Default: 60. */
  readonly seconds?: number;
}

export interface SimulateReport<State, Command, Result> {
  /** The final state, which is the same on all nodes. */
  readonly state: State;
  /** Every applied command, in the order of the log. */
  readonly history: readonly { readonly index: number; readonly command: Command; readonly result: Result }[];
  readonly faults: number;
  readonly membershipChanges: number;
  readonly snapshotsSent: number;
}
