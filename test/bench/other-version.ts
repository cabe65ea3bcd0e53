import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildRelease } from '../compatibility/support/build-release.ts';

/**
 * Turns each release or commit in the value of `--against` into a built checkout. Call this outside the network namespace, because a build
 * needs the package registry.
 */
export async function withCheckouts(against: string): Promise<string> {
  const versions: string[] = [];
  for (const version of against.split(',')) {
    if (version === 'etcd' || version === 'syncthing') versions.push(version);
    else versions.push(existsSync(join(version, 'package.json')) ? resolve(version) : await buildRelease(version));
  }
  return versions.join(',');
}
