/** A note in which each person has a section of their own, and the runner for random tests on such notes. */
import type { SeedRange } from '../../fuzz/command-line.ts';

export function sectionedNote(sections: ReadonlyMap<string, string>): string {
  return Array.from(sections, ([name, text]) => `# ${name}\n${text}\nEnd of ${name}`).join('\n\n');
}

export function sectionOf(note: string, name: string): { readonly from: number; readonly text: string } {
  const heading = `# ${name}\n`;
  const from = note.indexOf(heading) + heading.length;
  return { from, text: note.slice(from, note.indexOf(`\nEnd of ${name}`)) };
}

export interface SectionsResult {
  readonly problems: readonly string[];
  readonly trace: readonly string[];
}

/** Prints each failing seed, and the trace of a single one. */
export async function reportSections(
  { first, last, count, isReplay }: SeedRange,
  play: (seed: number) => SectionsResult | Promise<SectionsResult>,
): Promise<void> {
  let failed = 0;
  for (let seed = first; seed <= last; seed++) {
    const { problems, trace } = await play(seed);
    if (isReplay) console.log(trace.join('\n'));
    if (problems.length > 0) console.log(`Seed ${seed} fails: ${problems.join('; ')}`);
    failed += Number(problems.length > 0);
  }
  console.log(`${failed} of ${count} seeds failed.`);
  if (failed > 0) process.exitCode = 1;
}
