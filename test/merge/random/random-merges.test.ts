import { expect, it } from 'vitest';
import { mergeChecked } from '../../../src/merge/gate/gate.ts';
import { mergeNotes } from '../../../src/merge/merge-notes.ts';
import { fromLines, stampedLinesOf } from '../../../src/notes/stamps/stamped-note.ts';
import { seeds } from '../../support/seeded-random.ts';
import { brokenMerger, type Damage } from '../broken-merger.ts';
import { Judge } from './judge.ts';
import { playOwnSections } from './own-sections.ts';
import { countedWord } from './phrase-generator.ts';
import { play, describeMinimalStory, type StoryOutcome } from './play.ts';
import { maxRepairRate, shrink, storyOf } from './story.ts';
import { sampleSize } from '../../support/thorough.ts';

const fails = ({ faults }: StoryOutcome): boolean => faults.length > 0;

it('random stories never lose or invent words, whoever merges, and rarely need the gate', () => {
  const corrected: number[] = [];
  const sample = seeds(sampleSize(2_400));
  for (const seed of sample) {
    const ending = play(storyOf(seed));
    if (fails(ending))
      expect.fail(`npm run fuzz -- merges --seeds ${seed}\n${describeMinimalStory(storyOf(seed), fails)}`);
    if (ending.isCorrected) corrected.push(seed);
  }
  // The typical rate is about one in 800.
  expect(corrected.length, `The gate has stepped in for the seeds ${corrected.join()}`).toBeLessThanOrEqual(
    Math.ceil(maxRepairRate * sample.length),
  );
});

it('a section that only one person edits ends exactly as they left it', () => {
  for (const seed of seeds(sampleSize(900)))
    expect(playOwnSections(seed).problems, `npm run fuzz -- merges --own-sections --seeds ${seed}`).toEqual([]);
});

it.each<[string, (text: string) => string | null]>([
  ['drop a line', () => null],
  ['drop a word', (text) => text.replace(new RegExp(countedWord.source), '')],
  ['invent a word', (text) => `${text} unheard`],
])('the gate restores the text and reports a correction if the rules %s', (_name, harm) => {
  const stories = Array.from({ length: 60 }, (_, i) => storyOf(5 * i));
  const endings = stories.map((story, i) => {
    const damage: Damage = (lines) => {
      const withWords = lines.filter(({ text }) => text.search(countedWord) >= 0);
      return lines.flatMap((line) => {
        const text = line === withWords[i % withWords.length] ? harm(line.text) : line.text;
        return text === null ? [] : { ...line, text };
      });
    };
    return play(story, (a, b, { nextStamp, sign }) => mergeChecked(a, b, nextStamp, sign, brokenMerger(damage)));
  });
  expect(endings.filter(fails)).toEqual([]);
  expect(endings.filter(({ isCorrected }) => isCorrected).length).toBeGreaterThan(stories.length / 2);
});

it('a failing story shrinks to the steps needed to reproduce it', () => {
  const dropsTickedTasks: typeof mergeNotes = (theirs, own, context) => {
    const merged = mergeNotes(theirs, own, context);
    const lines = stampedLinesOf(merged.note).filter(({ text }) => !text.includes('[x]'));
    return { ...merged, note: { ...merged.note, ...fromLines(lines, context.nextStamp()) } };
  };
  const isLost = (story: ReturnType<typeof storyOf>): boolean => fails(play(story, dropsTickedTasks));
  const long = Array.from({ length: 100 }, (_, seed) => storyOf(seed)).find(isLost)!;
  expect(shrink(long, isLost)).toMatchObject({ lines: [expect.stringContaining('[ ]')], steps: [{ deed: 'ticks' }] });
});

it('the judge detects a lost copy, an invented word, and an unflagged duplicate', () => {
  const judge = new Judge();
  judge.sawDeed('', 'banana banana tomato potato salami', false);
  judge.sawDeed('salami', '', false);
  expect(judge.read('banana tomato tomato potato potato papaya', ['potato'])).toEqual({
    lost: ['banana'],
    invented: ['papaya'],
    repeated: ['tomato'],
    conflicts: 0,
  });
});
