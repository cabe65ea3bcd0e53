import { ChangeSet } from '@codemirror/state';
import { expect, it, onTestFinished, vi } from 'vitest';
import { restoredVersion } from '../../../src/markdown/review/restored-version.ts';
import { withoutCriticMarks } from '../../../src/notes/text/critic-marks.ts';
import { runToCompletion } from '../../../src/notes/text/run-to-completion.ts';
import type { ClosedThread } from '../../../src/notes/types.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { seeds } from '../../support/seeded-random.ts';
import { comment, randomlyEdited, randomReport, applySplices, withThreads, wordsIn } from './support/reports.ts';
import { sampleSize } from '../../support/thorough.ts';

const restored = (current: string, version: string, closed: ClosedThread[] = [], isComplete = true): string =>
  runToCompletion(restoredVersion(withThreads(current), withThreads(version), { closed, isComplete }));

const vote = 'The vote is on Monday in the hall.';
const roof = 'The roof costs 4000 euros this year.';
const onRoof = roof.replace('4000', '«4000»');

it.each([
  ['keeps a newer thread', onRoof, `${vote}\n\n${roof}`, `${vote}\n\n${onRoof}`],
  ['keeps a thread on a changed word', onRoof.replace('4', '9'), roof, onRoof],
  ['keeps a thread in a rewritten sentence', 'Who pays «4000» for that?', roof, onRoof],
  ['keeps a thread that moves up', `${vote}\n\n${onRoof}`, `${roof}\n\n${vote}`, `${onRoof}\n\n${vote}`],
  ['keeps a thread that moves down', `${onRoof}\n\n${vote}`, `${vote}\n\n${roof}`, `${vote}\n\n${onRoof}`],
  ['reattaches a thread that lost its passage', `${vote}«»`, `${vote}\n\n${onRoof}`, `${vote}\n\n${onRoof}`],
  ['drops a thread along with its paragraph', `«The roof» leaks.\n\n${vote}`, vote, vote],
  ['leaves out a comment that its author deleted', vote, `${vote}\n\n${onRoof}`, `${vote}\n\n${roof}`],
  ['treats highlights and code as text', 'a {==b==} `c`', '{==a==} b `{>>c<<}`', '{==a==} b `{>>c<<}`'],
])('restoring %s', (_case, current, version, expected) => {
  expect(restored(current, version)).toBe(withThreads(expected));
});

const reply = comment('c', 'Slate.');
const record: ClosedThread = {
  id: '00000c',
  outcome: 'removed',
  by: 'Ana',
  atMs: 0,
  line: 3,
  prefix: 'The roof costs ',
  passage: '4000',
  suffix: ' euros this year.',
  comments: [comment('c', 'Why?'), reply],
};

it.each([roof, onRoof])(
  'restoring %j brings back a deleted thread with its replies, but not a resolved one',
  (line) => {
    const version = `${vote}\n\n${line}`;
    expect(restored(vote, version, [record])).toBe(withThreads(`${vote}\n\n${onRoof.replace('»', `»${reply}`)}`));
    expect(restored(vote, version, [{ ...record, outcome: 'resolved' }], false)).toBe(`${vote}\n\n${roof}`);
  },
);

it('a deleted thread does not attach to the same figure in another sentence', () => {
  expect(restored(vote, `${vote}\n\nWe lent 4000 books.`, [record])).toBe(`${vote}\n\nWe lent 4000 books.`);
});

it('without closed-thread records, a restored passage gets the threads it had in the old version', () => {
  expect(restored(vote, `${vote}\n\n${onRoof}`, [], false)).toBe(withThreads(`${vote}\n\n${onRoof}`));
});

it.each(seeds(sampleSize(300)))(
  'the text is restored exactly, and an unchanged line keeps its thread (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const version = randomReport(random);
    const edited = randomlyEdited(random, version);
    const word = random.pick(wordsIn(edited));
    const current = applySplices(edited, [{ ...word, insert: `«${edited.slice(word.from, word.to)}»` }]);
    const result = restored(current, version);
    const line = withThreads(current.split('\n').find((each) => each.includes('«'))!);
    expect(withoutCriticMarks(result)).toBe(version);
    if (version.split('\n').includes(withoutCriticMarks(line))) expect(result).toContain(line);
  },
);

it('keeping many threads does not go through the changes once for each of them', () => {
  const walks = vi.spyOn(ChangeSet.prototype, 'iterChangedRanges');
  onTestFinished(() => walks.mockRestore());
  const report = (ending: string): string =>
    Array.from(
      { length: 100 },
      (_, i) => `Room ${i} has a {==roof==}${comment(i.toString(16), 'Why?')} of slate${ending}`,
    ).join('\n\n');
  expect(runToCompletion(restoredVersion(report('!'), report('.'), { closed: [], isComplete: true }))).toBe(
    report('.'),
  );
  expect(walks.mock.calls.length).toBeLessThan(20);
});
