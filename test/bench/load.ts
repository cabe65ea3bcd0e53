import { quantile } from './bench-results.ts';

/** A closed loop with a constant number of commands in flight. */
export interface Load {
  readonly inFlight: number;
  readonly seconds: number;
}

export const maxInFlight = 512;

export interface LoadResult {
  readonly commands: number;
  readonly perSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

/** Sends a command in one of the `inFlight` slots, and calls `done` when the response arrives. */
export type Send = (slot: number, done: () => void) => void;

/**
 * Sends commands for `seconds`, and measures until the last one is answered. Answers come in batches of up to `inFlight`,
 * so a fixed window would count whole batches only.
 */
export function applyLoad({ inFlight, seconds }: Load, send: Send): Promise<LoadResult> {
  return new Promise((resolve) => {
    const latenciesMs: number[] = [];
    const startedAtMs = performance.now();
    const endsAtMs = startedAtMs + seconds * 1000;
    let pending = 0;
    const next = (slot: number): void => {
      const sentAtMs = performance.now();
      pending += 1;
      send(slot, () => {
        pending -= 1;
        const nowMs = performance.now();
        latenciesMs.push(nowMs - sentAtMs);
        if (nowMs < endsAtMs) next(slot);
        else if (pending === 0) resolve(resultOf(latenciesMs, (nowMs - startedAtMs) / 1000));
      });
    };
    for (let slot = 0; slot < inFlight; slot += 1) next(slot);
  });
}

function resultOf(latenciesMs: readonly number[], seconds: number): LoadResult {
  return {
    commands: latenciesMs.length,
    perSecond: latenciesMs.length / seconds,
    p50Ms: quantile(latenciesMs, 0.5),
    p99Ms: quantile(latenciesMs, 0.99),
  };
}

/** Each slot writes 100 bytes into its own register. */
export const registerName = (slot: number): string => `register-${slot}`;
export function registerValue(slot: number): Buffer {
  return Buffer.alloc(100, `value of ${registerName(slot)}, `);
}

/** Runs each load that the parent process sends, and answers with the result. */
export function serveLoads(prepare: () => Promise<Send>): void {
  const send = prepare();
  process.on('message', (load: Load) => void send.then(async (ready) => process.send?.(await applyLoad(load, ready))));
}
