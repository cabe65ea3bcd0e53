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
]);

/** Oldest first. */
export const releaseNames = [...commits.keys()];

/**
 * Maps a release name to its commit, such as `0.3` to `38f6b2b`. Anything else, such as a hash or `main`, is returned
 * unchanged.
 */
export function commitOf(release: string): string {
  return commits.get(release) ?? release;
}
