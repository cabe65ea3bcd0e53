/** Each release's name and commit. The first four all report their version as 0.1.0. */
const commits: ReadonlyMap<string, string> = new Map([
  ['0.1', '3ccad12'],
  ['0.2', 'f61add3'],
  ['0.3', '38f6b2b'],
  ['0.4', '1aaf3fc'],
  ['0.5', 'bb58c43'],
  ['0.6', 'e4f8245'],
  ['0.7', '63a29cb'],
  ['0.8', '7687124'],
  ['0.9', '98f2a95'],
  ['0.10', 'd2bb5b7'],
  ['0.11', '29eec7e'],
]);

/** Oldest first. */
export const releaseNames = [...commits.keys()];

/** The last release with earlier rules. Later ones sync with the current version, and their data needs no migration. */
export const lastOutdatedRelease = '0.10';

export function isAfter(release: string, other: string): boolean {
  return releaseNames.indexOf(release) > releaseNames.indexOf(other);
}

/**
 * Maps a release name to its commit, such as `0.3` to `38f6b2b`. Anything else, such as a hash or `main`, is returned
 * unchanged.
 */
export function commitOf(release: string): string {
  return commits.get(release) ?? release;
}
