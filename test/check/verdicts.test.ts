/**
 * The verdicts on model programs in this process. For a thorough test, set `RAFTPAD_SEED=1,2,3,4,5,6,7,8,9,10` and
 * `RAFTPAD_CHECK_RUNS=60`: each mistake must then fail with ten seeds, and the correct programs pass 12,600 runs.
 */
import { describe, expect, it } from 'vitest';
import { searchStage, usualRuns } from '../../src/check/search/search-stage.ts';
import { fixedSeeds, seededRandom, seeds } from '../seeded-random.ts';
import { checkStyles, modelProgram } from './support/model-program.ts';
import { correctPrograms, drawStyles, mistakes, stageOf, stylesOf, type Mistake } from './support/variations.ts';

const runs = Number(process.env['RAFTPAD_CHECK_RUNS'] ?? 16);

describe.each(seeds(1))('with the seed %i', (seed) => {
  it.each(Object.entries(correctPrograms))('a correct program passes: %s', async (_, styles) => {
    const { failure, stages } = await checkStyles(styles, { seed, runs });
    expect([failure?.run.breach, failure?.run.damage]).toEqual([undefined, undefined]);
    expect(stages.map(({ result }) => result)).toEqual(['passed', 'passed', 'passed']);
  });

  it('a random mix of legal styles passes', async () => {
    const styles = drawStyles(seededRandom(seed));
    const { failure } = await checkStyles(styles, { seed, runs });
    expect([failure?.run.breach, failure?.run.damage], styles.join(', ')).toEqual([undefined, undefined]);
  });
});

// A false alarm is a fault with any seed, but a search can miss a mistake by chance.
describe.each(fixedSeeds(1))('a search with the seed %i', (seed) => {
  it.each(Object.keys(mistakes) as Mistake[])('a program that %s breaks the right rule', async (mistake) => {
    const stage = stageOf(mistake);
    const program = modelProgram([mistake, ...stylesOf(mistake)]);
    const { failed } = await searchStage(program, { stage, seed, runs: usualRuns[stage] });
    expect(failed?.breach?.rule).toBe(mistakes[mistake].rule);
  });
});
