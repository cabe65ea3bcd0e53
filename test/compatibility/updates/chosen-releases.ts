/** Each release costs a build and many startups, so most runs only test upgrades from the oldest and the newest. */
import { describe } from 'vitest';
import { reportSkipped } from '../../../build/test-runs/skipped.ts';
import { releaseNames } from '../support/release-names.ts';

/** Release 0.1 cannot be in a group with later ones. */
export const updatableReleases = releaseNames.slice(1);
export const previousRelease = releaseNames.at(-1)!;

const levels: Readonly<Record<string, number>> = { '0.2': 1, '0.3': 2, '0.4': 3, '0.5': 4, '0.6': 5, '0.7': 6 };

/** Returns the highest feature level of a release. */
export function levelOf(release: string): number {
  const level = levels[release];
  if (level === undefined) throw new Error(`Add the feature level of ${release} to chosen-releases.ts.`);
  return level;
}

const wanted = process.env['RAFTPAD_RELEASES'] ?? '';
if (!['', 'all'].includes(wanted)) throw new Error(`RAFTPAD_RELEASES must be "all" or empty, but is "${wanted}".`);
export const chosenReleases = wanted === 'all' ? updatableReleases : ['0.2', previousRelease];

/** Declares the tests for each release, whose name replaces `%s`. Reports the releases that this run leaves out. */
export function describeReleases(releases: readonly string[], title: string, declare: (release: string) => void): void {
  for (const release of releases) {
    const name = title.replace('%s', release);
    const isChosen = chosenReleases.includes(release);
    if (!isChosen) reportSkipped(name, 'it needs RAFTPAD_RELEASES=all');
    describe.runIf(isChosen)(name, () => declare(release));
  }
}
