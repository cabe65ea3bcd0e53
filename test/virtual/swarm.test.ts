/** Tests the swarm's own machinery. The seeds run as `npm run fuzz -- swarm`. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { mutate } from '../../src/simulation/mutations/mutation.ts';
import { oneSeed } from '../support/seeded-random.ts';
import { detectMemberMutation } from './swarm/mutations/hunt.ts';
import { memberMutations, sourceUrlOf } from './swarm/mutations/member-mutations.ts';
import { planOf } from './swarm/plan.ts';
import { play } from './swarm/play.ts';
import { shrink } from './swarm/shrink.ts';

it(`a seed replays exactly, down to each frame and its time (seed ${oneSeed()})`, async () => {
  // These two features import modules lazily, which under Vitest needs the real event loop.
  const playSeed = (seed: number) => play(planOf(seed, { without: ['attachments', 'backups'] }));
  const first = await playSeed(oneSeed());
  const other = await playSeed(oneSeed() + 1);
  expect(await playSeed(oneSeed())).toEqual(first);
  expect(other.checksum).not.toBe(first.checksum);
});

it('shrinking keeps exactly the steps that a failure needs', async () => {
  const { steps } = planOf(1);
  const needed = steps.filter(({ id }) => [1, 17, 18, 64].includes(id));
  expect(await shrink(steps, async (rest) => needed.every((step) => rest.includes(step)))).toEqual(needed);
});

it('every planted bug matches the source code in exactly one place', () => {
  for (const mutation of memberMutations) {
    const source = readFileSync(sourceUrlOf(mutation), 'utf8');
    expect(mutate(source, mutation)).not.toBe(source);
  }
});

it('every test that a planted bug names exists', () => {
  const missing = memberMutations.filter(
    ({ foundBy }) => 'test' in foundBy && !readFileSync(foundBy.test, 'utf8').includes(foundBy.title),
  );
  expect(missing).toEqual([]);
});

// `npm run mutate` plants all of them, which takes minutes.
it('the swarm finds a planted bug', async () => {
  const mutation = memberMutations.find(({ name }) => name === 'A purge keeps the old log')!;
  expect(await detectMemberMutation(mutation, 1, 20)).toMatchObject({ invariant: 'purged word on disk' });
});
