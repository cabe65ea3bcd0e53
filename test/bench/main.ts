/** `npm run bench -- NAME` runs a benchmark. Without a name, it lists them. docs/development/bench.md explains the figures. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run, runScript } from '../../build/project.ts';
import { findBrowser } from '../../build/runtime/browser.ts';
import { inNetworkNamespace, requireIsolatedNetwork } from '../support/namespace.ts';
import { exitOnCrash } from '../support/process-watch.ts';
import { formatTable } from './bench-results.ts';
import { benchmarks } from './benchmarks.ts';
import { readCommandLine, type Invocation } from './command-line/command-line.ts';
import { withCheckouts } from './other-version.ts';
import { checkoutKey, sideBySide } from './side-by-side.ts';
import { withSlowSyncs } from './slow-disk/slow-disk.ts';
import type { Report } from './types.ts';
import { environmentFor, withVirtualDisplay } from './with-virtual-display.ts';

/** Set for the process that runs inside the namespace. */
const insideKey = 'RAFTPAD_BENCH_INSIDE';

await runScript(async () => {
  const invocation = readCommandLine(benchmarks, process.argv.slice(2));
  if ('help' in invocation) {
    console.log(invocation.help);
    return 0;
  }
  if (process.env[insideKey] === undefined) return await prepareAndRun(invocation);
  requireIsolatedNetwork();
  exitOnCrash();
  return print(invocation, await invocation.benchmark.run(invocation.values));
});

/** Builds all versions, then reruns this program in its own network namespace. Returns the exit status. */
async function prepareAndRun(invocation: Invocation): Promise<number> {
  const { name, benchmark, syncMs, separateRuns } = invocation;
  // This comes first, so that an unknown version fails before anything is built.
  const against = invocation.against === null ? null : await withCheckouts(invocation.against);
  const build = [join(import.meta.dirname, '../../build/build.ts'), '--if-needed', '--command'];
  // Only the result goes to stdout.
  const built = await run(process.execPath, build, { stdio: ['ignore', 2, 2] });
  if (built !== 0) return built;
  await benchmark.prepare?.(invocation.values);
  if (against !== null && separateRuns !== null)
    return print(invocation, await sideBySide(name, against, separateRuns));
  // A missing browser cannot be installed from inside the namespace.
  if (name === 'visitors') await findBrowser();
  // If an option is repeated, the last value wins.
  const given = [...process.argv.slice(2), ...(against === null ? [] : ['--against', against])];
  const plain = [process.execPath, fileURLToPath(import.meta.url), ...given];
  const itself = syncMs === null ? plain : await withSlowSyncs(plain, syncMs);
  const { hasApps = false } = benchmark;
  const [program = '', ...args] = inNetworkNamespace(hasApps ? await withVirtualDisplay(itself) : itself);
  const environment = hasApps ? await environmentFor(process.env[checkoutKey]) : process.env;
  return await run(program, args, { env: { ...environment, [insideKey]: '1' } });
}

/** Returns the exit status. */
function print({ name, isJson }: Invocation, { figures, remarks = [], hasFailed = false }: Report): number {
  const text = [formatTable(figures), ...remarks].join('\n');
  if (isJson) {
    console.error(text);
    console.log(JSON.stringify({ bench: name, figures }));
  } else console.log(text);
  return hasFailed ? 1 : 0;
}
