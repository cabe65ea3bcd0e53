import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import type { Lifecycle } from '../../lifecycle/lifecycle.ts';
import type { TimeLimit } from '../../system/time-limits.ts';
import type { Member } from '../member.ts';

/** What the handlers of all areas share. */
export interface HandlerContext {
  readonly member: Member;
  readonly lifecycle: Lifecycle;
  /** Throws ApiError unless this laptop is in a cluster and its notes can be trusted. */
  readonly soundParts: () => ClusterParts;
  /** An explicit `timeoutMs` is a fixed limit. Without one, a call waits for as long as the log makes progress. */
  readonly limitOf: (timeoutMs: number | undefined) => TimeLimit;
  readonly readIfLinearizable: (linearizable: boolean | undefined, timeoutMs: number | undefined) => Promise<void>;
}

export function handlerContextOf(member: Member): HandlerContext {
  const { lifecycle } = member;
  const soundParts = (): ClusterParts => lifecycle.requireNotes().parts;
  const limitOf = (timeoutMs: number | undefined): TimeLimit => timeoutMs ?? soundParts().commitProgress.stallLimit();
  return {
    member,
    lifecycle,
    soundParts,
    limitOf,
    readIfLinearizable: async (linearizable, timeoutMs) => {
      if (linearizable === true) await soundParts().consensus.read(limitOf(timeoutMs));
    },
  };
}
