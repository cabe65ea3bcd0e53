import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { projectDirectory } from '../../../build/project.ts';
import { Laptops } from '../../member/support/harness.ts';
import { withComparison, medians, prefixKeys, type BenchResults } from '../bench-results.ts';
import { measureInterleaved } from '../measure-interleaved.ts';
import type { BenchOptions, Report } from '../types.ts';
import { AgedGroup, bundleIn } from './aged-group.ts';
import { buildNotebook } from './build-notebook.ts';

export const agedParts = ['start', 'sidebar', 'away', 'window'];

/** Measures a team's notebook after two years of use. `file` is a folder in which the notebooks are kept for later runs. */
export async function benchAged(options: BenchOptions): Promise<Report> {
  const { against, notes, file } = options;
  const checkouts = against === null ? [projectDirectory] : [projectDirectory, against];
  const laptops = new Laptops();
  const figures: Record<string, number> = {};
  try {
    for (const size of notes === null ? [500, 5_000] : [notes]) {
      const notebook = join(file ?? (await laptops.folder()), String(size));
      // The older version creates the group, so that both can open it.
      if (!existsSync(notebook)) await buildNotebook(notebook, size, bundleIn(against ?? projectDirectory));
      const groups = await Promise.all(checkouts.map((checkout) => AgedGroup.prepare(laptops, checkout, notebook)));
      const [ours = {}, theirs = {}] = await measure(groups, options);
      Object.assign(figures, prefixKeys(`aged.${size}`, withComparison(ours, theirs)));
    }
  } finally {
    await laptops.close();
  }
  return { figures };
}

async function measure(groups: readonly AgedGroup[], options: BenchOptions): Promise<BenchResults[]> {
  const rounds = options.rounds ?? 3;
  const has = (part: string): boolean => (options.parts ?? agedParts).includes(part);
  const launch = async (group: AgedGroup) => [await group.measureLaunch({ withSidebar: has('sidebar') })];
  // No warm-up round is needed, because preparing the groups has already warmed them up.
  const launches =
    has('start') || has('sidebar') ? await measureInterleaved(groups, rounds, launch, () => Promise.resolve()) : [];
  const results: BenchResults[] = [];
  for (const [side, group] of groups.entries()) {
    const figures = {
      ...medians(launches[side] ?? []),
      ...(has('window') && (await group.measureWindow(rounds))),
      ...(has('away') && (await group.measureCatchUp())),
    };
    console.error(side === 0 ? 'This version:' : 'The other version:', figures);
    results.push(figures);
  }
  return results;
}
