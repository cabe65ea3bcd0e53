/** The verdicts on model programs in this process. `sweep.ts` does the same with many seeds and runs. */
import { describe, expect, it } from 'vitest';
import { findingInChinese } from '../../src/api/checked-run/zh-CN/findings.ts';
import { playScenes } from '../../src/check/scenes/play-scenes.ts';
import { playRuns, defaultRuns } from '../../src/check/search/play-runs.ts';
import { fixedSeeds, seededRandom, seeds } from '../support/seeded-random.ts';
import { englishIn } from './support/english.ts';
import { checkStyles, firstFailure, modelProgram } from './support/model-program.ts';
import { correctPrograms, drawStyles, mistakes, stageOf, stylesOf, type Mistake } from './support/variations.ts';
import { sampleSize } from '../support/thorough.ts';

const runs = sampleSize(8);

describe.each(seeds(1))('with seed %i', (seed) => {
  it.each(Object.entries(correctPrograms))('a correct program passes: %s', async (_, styles) => {
    const { failure, stages } = await checkStyles(styles, { seed, runs });
    expect([failure?.run.breach, failure?.run.damage]).toEqual([undefined, undefined]);
    expect(stages.map(({ result }) => result)).toEqual(Array(5).fill('passed'));
  });

  it('a random mix of valid implementation styles passes', async () => {
    const styles = drawStyles(seededRandom(seed));
    const { failure } = await checkStyles(styles, { seed, runs });
    expect([failure?.run.breach, failure?.run.damage], styles.join(', ')).toEqual([undefined, undefined]);
  });
});

const withoutScene: readonly Mistake[] = [
  // The read invariant finds this one, even though no stale value is returned.
  'takes its no-op as a confirmation',
  // These only break liveness, and need a liveness phase in which some servers are cut off.
  'needs all votes',
  'campaigns only once',
  'misses the term of a reply',
  'wants a newer and a longer log',
  'commits only what all have',
];

describe('the scripted scenes, without any random runs,', () => {
  const found = (Object.keys(mistakes) as Mistake[]).filter((mistake) => !withoutScene.includes(mistake));
  it.each(found)('identify the rule broken by a program that %s', async (mistake) => {
    const program = modelProgram([mistake, ...stylesOf(mistake)]);
    const failed = await firstFailure(playScenes(program, stageOf(mistake)));
    expect(failed?.breach?.rule).toBe(mistakes[mistake].rule);
    const findings = [...failed!.breaches.map(({ text }) => text), failed!.damage?.text ?? '', ...failed!.advice];
    expect(findings.map(findingInChinese).flatMap(englishIn)).toEqual([]);
  });

  it.each([
    ['confirms reads with replies of an earlier term', 'refuses early commands'],
    ['confirms reads with any reply to a snapshot', 'steps down without replies'],
  ] as const)('catch a program that %s, even if it %s', async (mistake, style) => {
    const program = modelProgram([mistake, style, ...stylesOf(mistake)]);
    const failed = await firstFailure(playScenes(program, 'clients'));
    expect(failed?.breach?.rule).toBe('client-reads');
  });
});

// The seeds are fixed because a search can miss a mistake by chance, whereas a false alarm is a bug with any seed.
describe.each(fixedSeeds(1))('random runs with seed %i', (seed) => {
  const sample: Mistake[] = ['commits old entries', 'keeps conflicting entries', 'reads at once as a leader'];
  it.each([...withoutScene, ...sample])('identify the rule broken by a program that %s', async (mistake) => {
    const stage = stageOf(mistake);
    const program = modelProgram([mistake, ...stylesOf(mistake)]);
    const failed = await firstFailure(playRuns(program, { stage, seed, runs: defaultRuns[stage] }));
    expect(failed?.breach?.rule).toBe(mistakes[mistake].rule);
  });
});
