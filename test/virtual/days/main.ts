/** Plays random days of editing on complete members, in virtual time. */
import { readCommandLine } from '../../fuzz/command-line.ts';
import { reportSections } from '../../notes/support/sections.ts';
import { maxDuplicateRate } from './ledger.ts';
import { playSectionsDay } from './own-sections/play-day.ts';
import { playRandomStory } from './random-story.ts';

const { seeds, values } = readCommandLine('1..250', {
  'own-sections': { type: 'boolean', help: 'each person edits only their own section, so the result must be exact' },
});

if (values['own-sections']) await reportSections(seeds, playSectionsDay);
else await reportDays();

async function reportDays(): Promise<void> {
  const totals = { failed: 0, words: 0, repeated: 0, unmarked: 0, corrected: 0 };
  for (let seed = seeds.first; seed <= seeds.last; seed++) {
    const { description, problems, words, repeated, unmarked, isCorrected, trace } = await playRandomStory(seed);
    if (seeds.isReplay) console.log(trace.join('\n'));
    if (problems.length > 0) console.log(`seed ${seed} (${description}) fails: ${problems.slice(0, 4).join('; ')}`);
    const how = unmarked.length > 0 ? 'without a mark' : 'with a mark';
    if (repeated.length > 0)
      console.log(`seed ${seed} (${description}) repeats ${how}: ${repeated.slice(0, 8).join(' ')}`);
    if (isCorrected) console.log(`seed ${seed} (${description}) needs the gate`);
    totals.corrected += Number(isCorrected);
    totals.failed += problems.length > 0 ? 1 : 0;
    totals.unmarked += unmarked.length;
    totals.words += words;
    totals.repeated += repeated.length;
  }

  const shareOf = (count: number): string =>
    `${count} of ${totals.words} words (${((100 * count) / totals.words).toFixed(3)} %)`;
  const { user, system } = process.cpuUsage();
  console.log(
    `${totals.failed} of ${seeds.count} seeds failed, in ${((user + system) / 1e6).toFixed(0)} s of CPU time.`,
  );
  console.log(
    `${shareOf(totals.repeated - totals.unmarked)} are repeated, and a warning or a conflict points to them.`,
  );
  console.log(`${shareOf(totals.unmarked)} are repeated without any mark.`);
  console.log(`The gate stepped in on ${totals.corrected} days.`);
  if (totals.failed > 0 || totals.unmarked / totals.words >= maxDuplicateRate) process.exitCode = 1;
}
