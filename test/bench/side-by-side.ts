import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { withComparison, medians, type BenchResults } from './bench-results.ts';
import type { Report } from './types.ts';

const thisCheckout = join(import.meta.dirname, '../..');

/** The environment variable that names the checkout to measure. Defaults to this program's checkout. */
export const checkoutKey = 'RAFTPAD_BENCH_CHECKOUT';

/**
 * Runs a benchmark alternately in this checkout and another, so that drift in the machine's speed affects both equally.
 * Each checkout runs its own benchmark program, because their formats and APIs may differ. Idle members do not compete
 * for CPU, so both versions idle at the same time, using this checkout's program.
 */
export async function sideBySide(
  bench: string,
  otherCheckout: string,
  runs: { readonly count: number; readonly args: readonly string[] },
): Promise<Report> {
  const checkouts = [thisCheckout, resolve(otherCheckout)];
  const isIdle = bench === 'idle' || bench === 'wake-ups';
  const results = checkouts.map((): BenchResults[] => []);
  const run = async (side: number): Promise<void> => {
    const checkout = checkouts[side] ?? thisCheckout;
    const program = isIdle ? thisCheckout : checkout;
    results[side]?.push(await runOnce(program, checkout, [bench, ...runs.args]));
  };
  for (let round = 0; round < runs.count; round += 1) {
    if (isIdle) await Promise.all([run(0), run(1)]);
    // Alternate the order, since whichever version runs second gets a warmer machine.
    else for (const side of round % 2 === 0 ? [0, 1] : [1, 0]) await run(side);
  }
  const [here = [], there = []] = results;
  const figures = withComparison(medians(here), medians(there));
  return { figures, remarks: [`.other: ${checkouts[1]}; .ratio: this checkout divided by the other one`] };
}

async function runOnce(
  programCheckout: string,
  memberCheckout: string,
  args: readonly string[],
): Promise<BenchResults> {
  const program = join(programCheckout, 'test/bench/main.ts');
  const env = { ...process.env, [checkoutKey]: memberCheckout, RAFTPAD_MEMBER: join(memberCheckout, 'out/member.cjs') };
  const child = spawn(process.execPath, [program, ...args, '--json'], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  const [output, [status]] = await Promise.all([text(child.stdout), once(child, 'close')]);
  if (status !== 0) throw new Error(`the benchmark of ${memberCheckout} ended with ${String(status)}`);
  return (JSON.parse(output) as { figures: BenchResults }).figures;
}
