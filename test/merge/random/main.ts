/** Plays random stories with the pure merge, and shrinks each failure. */
import { readCommandLine } from '../../fuzz/command-line.ts';
import { reportSections } from '../../notes/support/sections.ts';
import { playOwnSections } from './own-sections.ts';
import { play, describeMinimalStory } from './play.ts';
import { maxRepairRate, storyOf, type Shape } from './story.ts';

const { seeds, values } = readCommandLine('1..30000', {
  'own-sections': { type: 'boolean', help: 'each person edits only their own section, so the result must be exact' },
});

if (values['own-sections']) await reportSections(seeds, playOwnSections);
else reportStories();

function reportStories(): void {
  const totals = new Map<Shape, { cases: number; failed: number; repeated: number; mended: number }>();
  for (let seed = seeds.first; seed <= seeds.last; seed++) {
    const story = storyOf(seed);
    const { faults, hasUnmarkedRepetition, isMended, trace } = play(story);
    if (seeds.isReplay) console.log(trace.join('\n'));
    if (faults.length > 0)
      console.log(`\nSeed ${seed} fails: ${describeMinimalStory(story, (ending) => ending.faults.length > 0)}`);
    const total = totals.get(story.shape) ?? { cases: 0, failed: 0, repeated: 0, mended: 0 };
    total.cases += 1;
    total.failed += Number(faults.length > 0);
    total.repeated += Number(hasUnmarkedRepetition);
    total.mended += Number(isMended);
    totals.set(story.shape, total);
  }

  const rows = [...totals].map(([shape, { cases, failed, repeated, mended }]) => {
    const percentOf = (count: number): number => Number(((100 * count) / cases).toFixed(2));
    return {
      shape,
      cases,
      failed,
      'unmarked repetitions %': percentOf(repeated),
      'gate steps in %': percentOf(mended),
    };
  });
  console.table(rows);
  const mended = [...totals.values()].reduce((sum, total) => sum + total.mended, 0);
  const hidesBrokenRule = mended > Math.ceil(maxRepairRate * seeds.count);
  if (hidesBrokenRule) console.log('The gate steps in too often. A rule of the merge may be broken.');
  if (hidesBrokenRule || rows.some(({ failed }) => failed > 0)) process.exitCode = 1;
}
