import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { MemberMutation } from './member-mutations.ts';

export interface MutationDetection {
  readonly seed: number;
  readonly invariant: string;
}

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
const swarm = ['--import', new URL('./plant.ts', import.meta.url).href, pathOf('../main.ts'), '--bail'];
const vitest = [pathOf('../../../../node_modules/vitest/vitest.mjs'), 'run', '--config', pathOf('./vitest.config.ts')];

/** Looks for a seed or test that fails with the planted bug and passes without it. */
export async function detectMemberMutation(
  { name, foundBy }: MemberMutation,
  first: number,
  last: number,
): Promise<MutationDetection | undefined> {
  if ('test' in foundBy) {
    const args = [...vitest, foundBy.test, '--testNamePattern', foundBy.title];
    const isCaught = (await failureOf(args, name)) !== null && (await failureOf(args)) === null;
    return isCaught ? { seed: first, invariant: foundBy.test } : undefined;
  }
  const seeds = (from: number, to: number) => [...swarm, `--seeds=${from}..${to}`, '--with', foundBy.swarmWith.join()];
  for (let seed = first; seed <= last; seed++) {
    const output = await failureOf(seeds(seed, last), name);
    if (output === null) break;
    const [, failedSeed, invariant] = /^seed (\d+) \| (.*?) \|/m.exec(output) ?? [];
    if (invariant === undefined) throw new Error(`The swarm failed without naming a seed:\n${output}`);
    seed = Number(failedSeed);
    if ((await failureOf(seeds(seed, seed))) === null) return { seed, invariant };
  }
  return undefined;
}

/** Runs Node, and returns its output if it fails. */
function failureOf(args: readonly string[], planted = ''): Promise<string | null> {
  const env = { ...process.env, RAFTPAD_MUTATION: planted };
  return new Promise((resolve) => {
    execFile(process.execPath, args, { env }, (error, stdout, stderr) => resolve(error && stdout + stderr));
  });
}
