import { describe, expect, it } from 'vitest';
import { Raft, limits, recoverFromLostMajority } from '../../src/raft/raft.ts';
import { Coverage } from '../../src/simulation/shared/coverage.ts';
import { Trace } from '../../src/simulation/shared/trace.ts';
import { defaultOptions, simulate } from './simulation.ts';
import type { VoteRule } from '../../src/raft/types.ts';
import type { SimulationResult } from './simulation.ts';
import { oneSeed } from '../support/seeded-random.ts';
import { isThorough, sampleSize } from '../support/thorough.ts';

const core = { Raft, limits, recoverFromLostMajority };
/** Read before a run replaces the limits. */
const memberLimit = limits.members;

/** @throws Error with the command that reproduces the failure. */
function run(seed: number, votes: VoteRule = 'shrink'): SimulationResult {
  const result = simulate(core, seed, { ...defaultOptions, votes });
  const { failure } = result;
  if (failure !== null)
    throw new Error(
      `npm run fuzz -- simulate --seeds ${seed} --votes ${votes} --shrink   (${failure.invariant}: ${failure.description})`,
    );
  return result;
}

const seedsUpTo = (last: number): number[] => Array.from({ length: last }, (_, place) => place + 1);

/** Reached by only one seed in a few hundred. `npm run fuzz -- simulate` covers them. */
const rare = [
  'voters demoted',
  'joint states reached',
  'configurations rolled back',
  'readmitted members cut off as an old quorum',
  'snapshot transfers resumed',
  'snapshots received for an earlier attempt',
  'snapshot chunks of a former leader',
];

/** Seeds that once failed, with the situation that the core or the simulation did not handle. */
const formerFailures = [
  1100, // A candidate slept, and won an old term after others had continued in later terms.
  2689,
  2784, // Two leaders sent snapshots at the same time.
  2793, // A scheduled restart brought back a member that was lost later.
  2936,
  3163, // A crash after a snapshot was durable, and before its term was.
  3295, // As 2793.
  6353, // A member stopped because of a removal that was not committed.
  101_120, // A member became a voter after it had lost contact.
  101_737, // A member crashed just after receiving a snapshot that contained its own pending commands.
  105_223, // As 101120.
  106_416, // Many small writes looked like a stalled disk.
  106_545, // A notification about an older snapshot arrived late.
  113_231, // A recovered member had applied its own command, which was only on the disks of the lost members.
  115_728, // As 113231.
  116_946, // Two members that had lost their disks elected one of them.
  117_695, // As 113231.
  119_391, // A learner with an old configuration did not know that the only writer was a voter.
  119_651, // A removed member was counted.
  3_002_288, // A member that joined again stopped when it applied its old removal.
  3_002_768, // A former member kept an old configuration.
  3_003_006, // With a low limit, the backlog took too long.
];

describe('A simulated cluster with all kinds of faults', () => {
  it('upholds every invariant on a fixed set of seeds that covers nearly all situations', () => {
    const coverage = new Coverage();
    for (const seed of seedsUpTo(sampleSize(200))) coverage.add(run(seed).coverage);
    for (const seed of seedsUpTo(sampleSize(50))) coverage.add(run(seed, 'keep').coverage);
    if (isThorough) expect(coverage.missing().filter((name) => !rare.includes(name))).toEqual([]);
  });

  it('upholds every invariant on seeds that used to fail', () => {
    for (const seed of formerFailures) run(seed);
  });

  it("reaches the core's member limit on some seeds, and still upholds every invariant", () => {
    const trace = new Trace();
    expect(simulate(core, 400, { ...defaultOptions, steps: 500 }, { trace }).failure).toBe(null);
    expect(trace.lines[0]).toContain(` ${memberLimit} members;`);
  });

  it("upholds every invariant on this run's seeds", () => {
    const first = 1_000_000 + oneSeed();
    const last = first + sampleSize(150) - 1;
    console.log(`seeds: ${first} to ${last}`);
    for (let seed = first; seed <= last; seed += 1) run(seed);
  });

  it('violates an invariant if detection of restored data directories is disabled', () => {
    const fails = (seed: number): boolean =>
      simulate(core, seed, { ...defaultOptions, detectsRestoredDirectory: false }).failure !== null;
    expect(seedsUpTo(60).some(fails)).toBe(true);
  });

  it("replays identically from a seed's recorded actions", () => {
    const { faultPhase, events } = run(11);
    expect(simulate(core, 11, defaultOptions, { faultPhase }).events).toBe(events);
  });
});
