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
  const nothing = { cases: 0, failed: 0, warnings: 0, conflicts: 0, repeated: 0, corrected: 0 };
  const totals = new Map<Shape, typeof nothing>();
  for (let seed = seeds.first; seed <= seeds.last; seed++) {
    const story = storyOf(seed);
    const { faults, warnings, conflicts, hasUnmarkedRepetition, isCorrected, trace } = play(story);
    if (seeds.isReplay) console.log(trace.join('\n'));
    if (faults.length > 0)
      console.log(`\nSeed ${seed} fails: ${describeMinimalStory(story, (ending) => ending.faults.length > 0)}`);
    const total = totals.get(story.shape) ?? { ...nothing };
    total.cases += 1;
    total.failed += Number(faults.length > 0);
    total.warnings += warnings;
    total.conflicts += conflicts;
    total.repeated += Number(hasUnmarkedRepetition);
    total.corrected += Number(isCorrected);
    totals.set(story.shape, total);
  }

  const rows = [...totals].map(([shape, { cases, failed, warnings, conflicts, repeated, corrected }]) => {
    const percentOf = (count: number): number => Number(((100 * count) / cases).toFixed(2));
    return {
      shape,
      cases,
      failed,
      warnings,
      conflicts,
      'unmarked repetitions %': percentOf(repeated),
      'gate steps in %': percentOf(corrected),
    };
  });
  console.table(rows);
  const sumOf = (key: keyof typeof nothing): number => [...totals.values()].reduce((sum, total) => sum + total[key], 0);
  console.log(`${sumOf('warnings')} warnings and ${sumOf('conflicts')} conflicts in ${seeds.count} stories.`);
  const hidesBrokenRule = sumOf('corrected') > Math.ceil(maxRepairRate * seeds.count);
  if (hidesBrokenRule) console.log('The gate steps in too often. A rule of the merge may be broken.');
  if (hidesBrokenRule || rows.some(({ failed }) => failed > 0)) process.exitCode = 1;
}
