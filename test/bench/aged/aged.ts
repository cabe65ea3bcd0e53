import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { projectDirectory } from '../../../build/project.ts';
import { Laptops } from '../../support/members/harness.ts';
import { withComparison, medians, prefixKeys, type BenchResults } from '../bench-results.ts';
import {
  countOption,
  countsOption,
  partsOption,
  pathOption,
  versionOption,
  type Values,
} from '../command-line/options.ts';
import { measureInterleaved } from '../measure-interleaved.ts';
import type { Report } from '../types.ts';
import { AgedGroup, bundleIn } from './aged-group.ts';
import { buildNotebook } from './build-notebook.ts';

const parts = partsOption({
  start: 'a member’s startup and idle memory',
  sidebar: 'startup, followed by the first note list, tag tree, inbox and mention',
  away: 'catching up on one working day',
  window: 'opening recent and old notes in a real app',
});

export const agedOptions = {
  file: pathOption('FOLDER', 'keeps the aged notebooks for later runs against the same version'),
  parts,
  notes: countsOption('the notebook sizes', [500, 5_000]),
  rounds: parts.only(['start', 'sidebar', 'window'], countOption('the number of startups, or of notes opened', 3)),
  against: versionOption,
};

/** Measures a team's notebook after two years of use. */
export async function benchAged(options: Values<typeof agedOptions>): Promise<Report> {
  const { against, notes, file } = options;
  const checkouts = against === null ? [projectDirectory] : [projectDirectory, against];
  const laptops = new Laptops();
  const figures: Record<string, number> = {};
  try {
    for (const size of notes) {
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

async function measure(groups: readonly AgedGroup[], options: Values<typeof agedOptions>): Promise<BenchResults[]> {
  const { rounds } = options;
  const has = (part: (typeof options.parts)[number]): boolean => options.parts.includes(part);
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
