/**
 * `npm run bench -- NAME [FILE] [--json] [--against etcd|CHECKOUT] [--rounds N] [--seconds S]`: measures real member processes
 * with real disk writes. docs/bench.md explains the figures.
 */
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { run } from '../../build/project.ts';
import { inOwnNetwork, requireOwnNetwork } from '../namespace.ts';
import { check } from './check.ts';
import { classParts, wholeClass } from './class/class.ts';
import { command } from './command.ts';
import { commit } from './commit.ts';
import { failover } from './failover.ts';
import { table } from './figures.ts';
import { groups } from './groups/groups.ts';
import { idle } from './idle.ts';
import { install } from './install.ts';
import { keystroke } from './keystroke.ts';
import { notes } from './notes.ts';
import { environmentFor, onDisplay } from './on-display.ts';
import { organize } from './organize.ts';
import { practice } from './practice.ts';
import { recording } from './recording.ts';
import { reopen } from './reopen.ts';
import { search } from './search.ts';
import { checkoutKey, sideBySide } from './side-by-side.ts';
import { snapshot } from './snapshot.ts';
import { trace } from './trace.ts';
import type { BenchOptions, Report } from './types.ts';

const benches: Readonly<Record<string, (options: BenchOptions) => Promise<Report>>> = {
  commit,
  failover,
  class: wholeClass,
  reopen,
  install,
  keystroke,
  idle,
  groups,
  practice,
  recording,
  check,
  search,
  command,
  notes,
  organize,
  snapshot,
  trace,
};

const withApps = ['keystroke', 'organize', 'idle', 'groups', 'practice', 'recording'];
/** These benchmarks run both versions themselves, in turns. */
const takingTurns = ['commit', 'class', 'keystroke', 'organize', 'snapshot'];

const usage = `Usage: npm run bench -- NAME [FILE] [--json] [--against etcd|CHECKOUT] [--rounds N] [--seconds S]

NAME is one of: ${Object.keys(benches).join(', ')}. CHECKOUT is a folder with another version of Raftpad, built.
FILE is an editing trace, for the benchmark trace.
The benchmark class also takes [--members 10,20,40] [--wifi-members 5] [--parts ${classParts.join(',')}].
The benchmark groups also takes [--parts crowd] [--members 40].
The benchmark organize also takes [--notes 5000].`;

/** Set for the process that runs inside the namespace. */
const insideKey = 'RAFTPAD_BENCH_INSIDE';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    json: { type: 'boolean', default: false },
    against: { type: 'string' },
    rounds: { type: 'string' },
    seconds: { type: 'string' },
    members: { type: 'string' },
    'wifi-members': { type: 'string' },
    parts: { type: 'string' },
    notes: { type: 'string' },
  },
});
const [name = '', file = null] = positionals;
const bench = benches[name];
if (bench === undefined) {
  console.error(usage);
  process.exit(64);
}
const options = {
  file: file === null ? null : resolve(file),
  against: values.against ?? null,
  rounds: values.rounds === undefined ? null : Number(values.rounds),
  seconds: values.seconds === undefined ? null : Number(values.seconds),
  members: values.members?.split(',').map(Number) ?? null,
  wifiMembers: values['wifi-members'] === undefined ? null : Number(values['wifi-members']),
  parts: values.parts?.split(',') ?? null,
  notes: values.notes === undefined ? null : Number(values.notes),
};

if (process.env[insideKey] === undefined) {
  const build = [join(import.meta.dirname, '../../build/build.ts'), '--if-needed', '--command'];
  const itself = [process.execPath, fileURLToPath(import.meta.url), ...process.argv.slice(2)];
  // Only the result goes to stdout.
  const built = await run(process.execPath, build, { stdio: ['ignore', 2, 2] });
  if (built === 0 && options.against !== null && !takingTurns.includes(name)) {
    print(await sideBySide(name, options.against, options));
  } else if (built === 0) {
    const hasApps = withApps.includes(name);
    const [program = '', ...args] = inOwnNetwork(hasApps ? await onDisplay(itself) : itself);
    const environment = hasApps ? await environmentFor(process.env[checkoutKey]) : process.env;
    process.exitCode = await run(program, args, { env: { ...environment, [insideKey]: '1' } });
  } else process.exitCode = built;
} else {
  requireOwnNetwork();
  print(await bench(options));
}

function print({ figures, remarks = [] }: Report): void {
  const text = [table(figures), ...remarks].join('\n');
  if (values.json) {
    console.error(text);
    console.log(JSON.stringify({ bench: name, figures }));
  } else console.log(text);
}
