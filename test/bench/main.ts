/**
 * `npm run bench -- NAME [FILE] [--json] [--against etcd|VERSION] [--rounds N] [--seconds S]`: measures real member processes
 * with real disk writes. docs/development/bench.md explains the figures.
 */
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { run, runScript, ScriptError } from '../../build/project.ts';
import { findBrowser } from '../../build/runtime/browser.ts';
import { useElectronNodeForMembers } from '../../build/runtime/test-programs.ts';
import { inNetworkNamespace, requireIsolatedNetwork } from '../support/namespace.ts';
import { benchAged, agedParts } from './aged/aged.ts';
import { check } from './check.ts';
import { benchRelay } from './class/carrier.ts';
import { classParts, benchClass } from './class/class.ts';
import { benchCli } from './command.ts';
import { benchCommit, commitParts } from './commit.ts';
import { compare } from './compare/compare.ts';
import { benchFailover } from './failover.ts';
import { benchFeatures, featureParts } from './features/features.ts';
import { formatTable } from './bench-results.ts';
import { benchGroups } from './groups/groups.ts';
import { benchIdle } from './idle.ts';
import { benchInstall } from './install.ts';
import { benchKeystroke, keystrokeParts } from './keystroke.ts';
import { benchNotebook } from './notebook.ts';
import { notes } from './notes.ts';
import { environmentFor, withVirtualDisplay } from './with-virtual-display.ts';
import { benchOrganize } from './organize.ts';
import { withCheckouts } from './other-version.ts';
import { benchPractice } from './practice.ts';
import { benchRecording } from './recording.ts';
import { benchReopen } from './reopen.ts';
import { benchSearch } from './search.ts';
import { checkoutKey, sideBySide } from './side-by-side.ts';
import { withSlowSyncs } from './slow-disk/slow-disk.ts';
import { benchSnapshot } from './snapshot.ts';
import { benchSoak, soakParts } from './soak/soak.ts';
import { trace } from './trace.ts';
import type { BenchOptions, Report } from './types.ts';
import { benchVisitors } from './visitors.ts';
import { exitOnCrash } from '../support/process-watch.ts';

const benches: Readonly<Record<string, (options: BenchOptions) => Promise<Report>>> = {
  compare,
  commit: benchCommit,
  failover: benchFailover,
  class: benchClass,
  carrier: benchRelay,
  reopen: benchReopen,
  install: benchInstall,
  keystroke: benchKeystroke,
  soak: benchSoak,
  idle: benchIdle,
  groups: benchGroups,
  visitors: benchVisitors,
  practice: benchPractice,
  recording: benchRecording,
  check,
  search: benchSearch,
  command: benchCli,
  notes,
  organize: benchOrganize,
  notebook: benchNotebook,
  aged: benchAged,
  features: benchFeatures,
  snapshot: benchSnapshot,
  trace,
};

const withApps = [
  'compare',
  'keystroke',
  'soak',
  'organize',
  'notebook',
  'aged',
  'idle',
  'groups',
  'visitors',
  'practice',
  'recording',
];
/** These benchmarks alternate between the two versions themselves. */
const takingTurns = ['compare', 'commit', 'class', 'keystroke', 'soak', 'organize', 'notebook', 'aged', 'snapshot'];

const usage = `Usage: npm run bench -- NAME [FILE] [--json] [--against etcd|VERSION] [--rounds N] [--seconds S] [--sync-ms MS]

NAME is one of: ${Object.keys(benches).join(', ')}.
VERSION is a release such as 0.4, a commit, or a folder with another version of Raftpad, built. The benchmark compare needs it.
MS is added to each sync of all programs.
--rounds and --seconds set the number and duration of the measurements, and --json prints the figures as JSON.
FILE is an editing trace, for the benchmark trace, or a folder in which the benchmark aged keeps its notebooks.
The benchmark commit also takes [--members 3,5] [--parts ${commitParts.join(',')}].
The benchmark class also takes [--members 10,20,40] [--wifi-members 5] [--parts ${classParts.join(',')}].
The benchmark carrier also takes [--members 20].
The benchmark groups also takes [--parts crowd] [--members 40].
The benchmark keystroke also takes [--parts ${keystrokeParts.join(',')}].
The benchmark soak also takes [--parts ${soakParts.join(',')}] [--edits 500000] [--keys 100000] [--changes 1000] [--notes 200].
The benchmark aged also takes [--parts ${agedParts.join(',')}] [--notes 5000].
The benchmark features takes no --against, but also takes:
  --parts A,B  runs only these features. The start of a name, such as merge, selects all that share it. The features are
               ${featureParts.join(', ')}.
  --seed N     repeats the inputs of the run that printed this seed. By default, each run has a new one.
The benchmark visitors also takes [--members 30], the number of visitors.
The benchmarks organize and notebook also take [--notes 5000], and organize takes [--parts start].`;

/** Set for the process that runs inside the namespace. */
const insideKey = 'RAFTPAD_BENCH_INSIDE';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    json: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
    against: { type: 'string' },
    rounds: { type: 'string' },
    seconds: { type: 'string' },
    'sync-ms': { type: 'string' },
    members: { type: 'string' },
    'wifi-members': { type: 'string' },
    parts: { type: 'string' },
    notes: { type: 'string' },
    edits: { type: 'string' },
    keys: { type: 'string' },
    changes: { type: 'string' },
    seed: { type: 'string' },
  },
});
if (values.help) {
  console.log(usage);
  process.exit(0);
}
const [name = '', file = null] = positionals;
const bench = benches[name];
if (bench === undefined || (name === 'compare' && values.against === undefined)) {
  console.error(usage);
  process.exit(64);
}
const numberOf = (value: string | undefined): number | null => (value === undefined ? null : Number(value));
const options = {
  file: file === null ? null : resolve(file),
  against: values.against ?? null,
  rounds: numberOf(values.rounds),
  seconds: numberOf(values.seconds),
  syncMs: numberOf(values['sync-ms']),
  members: values.members?.split(',').map(Number) ?? null,
  wifiMembers: numberOf(values['wifi-members']),
  parts: values.parts?.split(',') ?? null,
  notes: numberOf(values.notes),
  edits: numberOf(values.edits),
  keys: numberOf(values.keys),
  changes: numberOf(values.changes),
  seed: numberOf(values.seed),
};

await runScript(async () => {
  if (process.env[insideKey] === undefined) return await prepareAndRun();
  requireIsolatedNetwork();
  exitOnCrash();
  return print(await bench(options));
});

/** Builds all versions, then reruns this program in its own network namespace. Returns the exit status. */
async function prepareAndRun(): Promise<number> {
  if (options.syncMs !== null && options.against !== null && !takingTurns.includes(name))
    throw new ScriptError(`The benchmark ${name} takes either --sync-ms or --against.`);
  if (name === 'features' && options.against !== null)
    throw new ScriptError('The benchmark features takes no --against.');
  const build = [join(import.meta.dirname, '../../build/build.ts'), '--if-needed', '--command'];
  // Only the result goes to stdout.
  const built = await run(process.execPath, build, { stdio: ['ignore', 2, 2] });
  if (built !== 0) return built;
  const against = options.against === null ? null : await withCheckouts(options.against);
  if (against !== null && !takingTurns.includes(name)) return print(await sideBySide(name, against, options));
  // A missing browser or Node cannot be installed from inside the namespace.
  if (name === 'visitors') await findBrowser();
  if (name === 'commit' || name === 'compare') await useElectronNodeForMembers();
  // If an option is repeated, the last value wins.
  const given = [...process.argv.slice(2), ...(against === null ? [] : ['--against', against])];
  const plain = [process.execPath, fileURLToPath(import.meta.url), ...given];
  const itself = options.syncMs === null ? plain : await withSlowSyncs(plain, options.syncMs);
  const hasApps = withApps.includes(name);
  const [program = '', ...args] = inNetworkNamespace(hasApps ? await withVirtualDisplay(itself) : itself);
  const environment = hasApps ? await environmentFor(process.env[checkoutKey]) : process.env;
  return await run(program, args, { env: { ...environment, [insideKey]: '1' } });
}

/** Returns the exit status. */
function print({ figures, remarks = [], hasFailed = false }: Report): number {
  const text = [formatTable(figures), ...remarks].join('\n');
  if (values.json) {
    console.error(text);
    console.log(JSON.stringify({ bench: name, figures }));
  } else console.log(text);
  return hasFailed ? 1 : 0;
}
