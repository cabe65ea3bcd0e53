/** Injects random faults into a virtual LAN of five voters and two observers, all real members. */
import { fileURLToPath } from 'node:url';
import { buildIfNeeded } from '../../../build/build.ts';
import { ScriptError } from '../../../build/project.ts';
import { parseChoice, readCommandLine } from '../../fuzz/command-line.ts';
import { runIsolated } from '../support/isolated-run.ts';
import { joinAsObservers, Lan, type Laptop } from '../support/lan.ts';
import { attackHonestMembers } from './hostile-attack.ts';
import { roundKinds, torture } from './torture.ts';
import { exitOnCrash } from '../../support/process-watch.ts';

const names = ['Ana', 'Bo', 'Chen', 'Dora', 'Eva'];
const observerNames = ['Finn', 'Gus'];
const roundMs = 40_000;
const hostileRoundMs = 25_000;
/** The fraction of lines that may be duplicated, because an edit in flight when a connection drops can be applied twice. */
const repeatedShareLimit = 0.005;
const pauseLimitMs = 3_000;
/** For rounds of graceful faults only. */
const gracefulPauseLimitMs = 2_000;
/** The clients keep inserting lines at the same position without pausing, so a merge is deferred for 4 s. */
const linePauseLimitMs = 4_000 + pauseLimitMs;
/**
 * Recovering from a cut link takes up to 5 s. A new topology may also depend on a restored link, which is redialled
 * every 5 to 10 s.
 */
const partialWaitLimitMs = 15_000;
/** An election and a commit take about ten steps, and each can wait 1.8 s for a core. */
const throttledPauseLimitMs = 25_000;
/** A hostile member also modifies existing lines, in which case a merge is deferred for 20 s. */
const hostileLinePauseLimitMs = 20_000 + pauseLimitMs;

const { seeds, values } = readCommandLine(String(Date.now() % 1_000_000), {
  minutes: { type: 'string', help: 'how long to run each seed (default: 30, or 10 with --hostile)' },
  kind: { type: 'string', help: `only rounds of this kind: ${roundKinds.join(', ')}` },
  hostile: { type: 'boolean', help: 'run a malicious member against three honest ones instead' },
  inside: { type: 'boolean', help: 'internal: this process is already in its own namespaces' },
});
const minutes = Number(values.minutes ?? (values.hostile ? '10' : '30'));
if (!(minutes > 0)) throw new ScriptError(`--minutes expects a positive number, not “${values.minutes}”.`);
const kinds = values.kind === undefined ? roundKinds : [parseChoice('kind', values.kind, roundKinds)];

exitOnCrash();
if (values.inside === true) await (values.hostile ? insideHostile(seeds.first) : inside(seeds.first));
else process.exitCode = await outside();

async function outside(): Promise<number> {
  await buildIfNeeded(['member']);
  for (let seed = seeds.first; seed <= seeds.last; seed++) {
    const status = await runSeed(seed);
    if (status !== 0) return status;
  }
  return 0;
}

async function runSeed(seed: number): Promise<number> {
  const args = ['--seeds', String(seed), '--minutes', String(minutes)];
  if (values.kind !== undefined) args.push('--kind', values.kind);
  if (values.hostile) args.push('--hostile');
  console.log(`To repeat this run: npm run fuzz -- torture ${args.join(' ')}`);
  return await runIsolated([process.execPath, fileURLToPath(import.meta.url), '--inside', ...args]);
}

async function inside(seed: number): Promise<void> {
  const lan = await Lan.open();
  const laptops: Laptop[] = [];
  try {
    const settings = { awaySeconds: 3, digestCommands: 300 };
    const voters = await lan.clusterWith(settings, ...names);
    const observers = await Promise.all(observerNames.map((name) => lan.add(name, undefined, settings)));
    laptops.push(...voters, ...observers);
    await joinAsObservers(voters[0]!, ...observers);
    const options = { seed, totalMs: minutes * 60_000, roundMs, kinds, observers };
    const figures = await torture(lan, voters, options, console.log);
    console.log(JSON.stringify(figures, null, 2));
    const { longest, longestPauseMs } = figures;
    const isTooLong = longest !== null && longest.durationMs >= pauseLimitMs;
    if (isTooLong || longestPauseMs['one by one'] >= gracefulPauseLimitMs) {
      console.error('A majority was connected, but nothing was committed for too long.');
      process.exitCode = 1;
    }
    if (figures.longestWithoutLineMs >= linePauseLimitMs) {
      console.error('A majority was connected, but no line was committed for too long.');
      process.exitCode = 1;
    }
    if (figures.partial.longestWaitMs >= partialWaitLimitMs) {
      console.error('A laptop had a neighbour in common with all others, but could not commit for too long.');
      process.exitCode = 1;
    }
    if (figures.longestThrottledPauseMs >= throttledPauseLimitMs) {
      console.error('Throttled members committed nothing for too long.');
      process.exitCode = 1;
    }
    if (figures.minorities.repeatedLines > repeatedShareLimit * figures.minorities.lines) {
      console.error('Minorities repeated too many lines.');
      process.exitCode = 1;
    }
  } catch (error) {
    printOutputs(laptops);
    throw error;
  } finally {
    await lan.close();
  }
}

function printOutputs(laptops: readonly Laptop[]): void {
  for (const { name, member } of laptops) console.error(`The last output of ${name}:\n${member.output.slice(-2_000)}`);
}

async function insideHostile(seed: number): Promise<void> {
  const options = { seed, totalMs: minutes * 60_000, roundMs: hostileRoundMs, leaderlessMs: 8_000 };
  const figures = await attackHonestMembers(options, console.log);
  console.log(JSON.stringify(figures, null, 2));
  if (figures.longestWithoutLeaderMs < pauseLimitMs && figures.longestWithoutLineMs < hostileLinePauseLimitMs) return;
  console.error('The honest members committed nothing for too long after the removal of the hostile member.');
  process.exitCode = 1;
}
