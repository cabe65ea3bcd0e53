import { describe, expect, it } from 'vitest';
import { CheckedCluster } from './checked-cluster.ts';
import { CrashRunner, type CrashKind } from './crash-runner.ts';
import type { SimulatedLaptop } from './simulated-laptop.ts';
import { oneSeed, seededRandom } from '../../support/seeded-random.ts';
import { sampleSize } from '../../support/thorough.ts';

/** Statistics that show whether a run covered what it should. */
interface RunFacts {
  readonly crashes: number;
  /** The number of disk operations that the victim performed. */
  readonly operations: number;
  readonly snapshotsTaken: number;
  readonly firstSegment: number;
  readonly snapshotsReceived: number;
}

/** Runs a script in which `victim` crashes at disk operation `at`, and checks all acknowledged writes at the end. */
async function crashAt(
  at: number,
  kind: CrashKind,
  names: readonly string[],
  victim: string,
  seed: number,
): Promise<RunFacts> {
  const runner = new CrashRunner(names, kind, seed);
  const { disk } = runner.laptops.find(({ name }) => name === victim) as SimulatedLaptop;
  disk.dieAfter(at);
  const cluster = await (names.length === 1 ? runAlone(runner) : runTogether(runner));
  await cluster.expectAcknowledged();
  const paths = disk.paths();
  const facts = {
    crashes: runner.crashes,
    operations: disk.operations.length,
    snapshotsTaken: paths.filter((path) => path.endsWith('.snapshot')).length,
    firstSegment: Math.min(...paths.flatMap(segmentAt)),
    snapshotsReceived: runner.network.snapshotsSent,
  };
  // The members must also survive a crash of all laptops, and accept writes again.
  for (const laptop of runner.laptops) await cluster.writeWord(laptop, true);
  runner.crashAll();
  await cluster.expectAcknowledged();
  return facts;
}

function segmentAt(path: string): number[] {
  const number = /^\/data\/log\/(\d+)\.log$/.exec(path)?.[1];
  return number === undefined ? [] : [Number(number)];
}

async function runAlone(runner: CrashRunner): Promise<CheckedCluster> {
  const [ana] = runner.laptops as [SimulatedLaptop];
  const first = new CheckedCluster(runner);
  await first.create(ana);
  await fill(first, ana);
  await runner.start(ana);
  await first.addAndRemoveGhost(ana);
  await fill(first, ana);
  await first.expectAcknowledged();
  await first.leave(ana);
  const second = new CheckedCluster(runner);
  await second.create(ana);
  await fill(second, ana);
  await fill(second, ana);
  return second;
}

async function runTogether(runner: CrashRunner): Promise<CheckedCluster> {
  const [ana, bo, chen] = runner.laptops as [SimulatedLaptop, SimulatedLaptop, SimulatedLaptop];
  const cluster = new CheckedCluster(runner);
  await cluster.create(ana);
  await cluster.writeWord(ana, true);
  await cluster.join(ana, [bo, chen]);
  await fill(cluster, bo);
  // Chen is down until the others have deleted log entries that he lacks.
  if (chen.lifecycle !== null) await runner.run(chen, 'stopping', () => chen.stop());
  await fill(cluster, ana);
  await runner.start(chen);
  await cluster.writeWord(chen, false);
  await cluster.writeWord(chen, true);
  await cluster.leave(bo);
  await fill(cluster, ana);
  await cluster.join(ana, [bo]);
  await fill(cluster, bo);
  return cluster;
}

/** Writes enough to take snapshots, and to create and delete log segments. */
async function fill(cluster: CheckedCluster, laptop: SimulatedLaptop): Promise<void> {
  for (const bytes of [300, 900, 20, 700, 1_500, 400, 900, 800, 30, 600]) {
    await cluster.setRegister(laptop, bytes);
    await cluster.writeWord(laptop, bytes % 4 === 0);
  }
}

const three = ['Ana', 'Bo', 'Chen'];
/** How many disk operations to crash at, each in a separate run. */
const crashes = sampleSize(10);
const seed = oneSeed();

describe.each(['power cut', 'kill'] as const)('a %s during a disk operation', (kind) => {
  it.each([
    ['the only member', ['Ana'], 'Ana'],
    ['the first of three members', three, 'Ana'],
    ['a member that leaves and joins again', three, 'Bo'],
    ['a member that needs a snapshot', three, 'Chen'],
  ] as const)(
    'loses no acknowledged write, and %s keeps working after it restarts',
    async (_member, names, victim) => {
      const ats = await operationsToCrashAt(kind, names, victim);
      for (const at of ats) {
        try {
          await crashAt(at, kind, names, victim, seed + at);
        } catch (error) {
          throw new Error(`crash at operation ${at} with RAFTPAD_SEED=${seed}`, { cause: error });
        }
      }
    },
    3_600_000,
  );
});

/** Picks crash points from a crash-free run, and checks that the run covers snapshots and log segments. */
async function operationsToCrashAt(
  kind: CrashKind,
  names: readonly string[],
  victim: string,
): Promise<readonly number[]> {
  const whole = await crashAt(Infinity, kind, names, victim, seed);
  expect(whole.crashes).toBe(0);
  expect(whole.snapshotsTaken).toBeGreaterThan(1);
  expect(whole.firstSegment).toBeGreaterThan(1);
  if (names.length > 1) expect(whole.snapshotsReceived).toBeGreaterThan(0);
  const all = Array.from({ length: whole.operations }, (_, at) => at);
  const random = seededRandom(seed);
  return crashes >= all.length ? all : Array.from({ length: crashes }, () => Math.floor(random() * all.length));
}
