import { expect, it } from 'vitest';
import { oneSeed } from '../support/seeded-random.ts';
import { playClass, type ClassRun } from './classroom/play-class.ts';
import { thoroughOnly } from '../support/thorough.ts';

const usual = { laptops: 3, language: 'English', layout: 'paragraph', isWatched: false } as const;

type Overload = Pick<ClassRun, 'load'> & Partial<ClassRun>;

const overloads: Overload[] = [
  { load: 'bloat', isWatched: true },
  { load: 'disk', language: 'Chinese' },
  ...thoroughOnly<Overload>({ load: 'onedisk', layout: 'lines' }, { load: 'leader' }, { load: 'disk', laptops: 10 }),
];

it.each(overloads)('under overload, the note ends up with exactly what was typed: %o', async (run) => {
  const seed = oneSeed();
  const { text, wanted } = await playClass({ ...usual, seed, ...run });
  expect(text, `seed ${seed}`).toBe(wanted);
});

it('ten typists partitioned into pairs get their exact text, or else a conflict or merge warning', async () => {
  const seed = oneSeed();
  const { text, wanted, isMarked } = await playClass({ ...usual, laptops: 10, load: 'pairs', seed });
  expect(text === wanted || isMarked, `seed ${seed}: ${text}`).toBe(true);
});
