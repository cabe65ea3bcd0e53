/** Each release costs a build and many startups, so most runs only test the newest that is outdated, and the newest that syncs. */
import { describe } from 'vitest';
import { reportSkipped } from '../../../build/test-runs/skipped.ts';
import { isAfter, lastOutdatedRelease, releaseNames } from '../support/release-names.ts';

/** A group that runs 0.1 is converted instead: see `stored-files.test.ts`. */
const updatableReleases = releaseNames.slice(1);
export const outdatedReleases = updatableReleases.filter((release) => !isAfter(release, lastOutdatedRelease));
export const syncingReleases = updatableReleases.filter((release) => isAfter(release, lastOutdatedRelease));

const wanted = process.env['RAFTPAD_RELEASES'] ?? '';
if (!['', 'all'].includes(wanted)) throw new Error(`RAFTPAD_RELEASES must be "all" or empty, but is "${wanted}".`);
export const chosenReleases =
  wanted === 'all' ? updatableReleases : [lastOutdatedRelease, ...syncingReleases.slice(-1)];

/** Declares the tests for each release, whose name replaces `%s`. Reports the releases that this run leaves out. */
export function describeReleases(releases: readonly string[], title: string, declare: (release: string) => void): void {
  for (const release of releases) {
    const name = title.replace('%s', release);
    const isChosen = chosenReleases.includes(release);
    if (!isChosen) reportSkipped(name, 'it needs RAFTPAD_RELEASES=all');
    describe.runIf(isChosen)(name, () => declare(release));
  }
}
