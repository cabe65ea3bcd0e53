import { resolve } from 'node:path';
import { Desktop } from '../desktop/support/desktop.ts';
import { withComparison, median, quantile, type BenchResults } from './bench-results.ts';
import { countOption, versionOption, type Values } from './command-line/options.ts';
import { measureInterleaved } from './measure-interleaved.ts';
import { measureOtherWindow, startPair, type AppPair } from './keystroke.ts';
import { noteCount } from './notes.ts';
import { environmentFor } from './with-virtual-display.ts';
import { teamNotes } from './organize.ts';
import type { Report } from './types.ts';

export const notebookOptions = {
  notes: countOption('the number of notes in the large notebook', noteCount),
  rounds: countOption('the number of bursts of typing', 10),
  against: versionOption,
};

/** Compares keystroke latency in a large notebook with that in a notebook of one note. */
export async function benchNotebook({ against, rounds, notes }: Values<typeof notebookOptions>): Promise<Report> {
  const measure = (environment: NodeJS.ProcessEnv): Promise<BenchResults> => measureVersion(environment, notes, rounds);
  const ours = await measure(process.env);
  return {
    figures: withComparison(ours, against === null ? {} : await measure(await environmentFor(resolve(against)))),
  };
}

async function measureVersion(environment: NodeJS.ProcessEnv, notes: number, rounds: number): Promise<BenchResults> {
  const desktops = [new Desktop(environment), new Desktop(environment)] as const;
  const pairs: AppPair[] = [];
  try {
    const large = await startPair(desktops[0], teamNotes(notes));
    pairs.push(large);
    pairs.push(await startPair(desktops[1]));
    // Each member reads all notes once, for the tag tree.
    for (const { page } of [large.ana, large.bo])
      await page.locator('[data-testid=tag-tree][aria-busy=false]').waitFor();
    const [largeMs = [], smallMs = []] = await measureInterleaved(pairs, rounds, measureOtherWindow);
    return {
      'notebook.p50Ms': median(largeMs),
      'notebook.p95Ms': quantile(largeMs, 0.95),
      'notebook.p50.timesOneNote': median(largeMs) / median(smallMs),
      'notebook.p95.timesOneNote': quantile(largeMs, 0.95) / quantile(smallMs, 0.95),
    };
  } finally {
    for (const { bosMember } of pairs) bosMember.close();
    for (const desktop of desktops) await desktop.close();
  }
}
