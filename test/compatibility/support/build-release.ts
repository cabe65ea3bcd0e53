/** Builds an earlier release from the history of this repository. */
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import path from 'node:path';
import { cacheDirectory, output, projectDirectory, run, ScriptError } from '../../../build/project.ts';
import { commitOf } from './release-names.ts';

/**
 * Returns a built checkout. Its member is `out/member.cjs`. The first call for a commit needs the package registry and about
 * a minute. Later calls find the checkout in the cache.
 *
 * @param release the name of a release, such as `0.4`, or any commit
 */
export async function buildRelease(release: string): Promise<string> {
  const hash = await resolveCommit(commitOf(release));
  const releases = path.join(cacheDirectory(), 'releases');
  const checkout = path.join(releases, hash);
  if (existsSync(checkout)) return checkout;

  // Rename the checkout into place last, so that an interrupted build is never used.
  await mkdir(releases, { recursive: true });
  const unfinished = await mkdtemp(`${checkout}-unfinished-`);
  try {
    await buildIn(unfinished, hash);
    await rename(unfinished, checkout).catch((error: unknown) => {
      const builtByAnotherProcess = existsSync(checkout);
      if (!builtByAnotherProcess) throw error;
    });
    return checkout;
  } finally {
    await rm(unfinished, { recursive: true, force: true });
  }
}

async function resolveCommit(commit: string): Promise<string> {
  const args = ['rev-parse', '--verify', '--quiet', '--end-of-options', `${commit}^{commit}`];
  const hash = await output('git', args, { cwd: projectDirectory });
  if (hash === null)
    throw new ScriptError(
      `This repository has no release or commit ${commit}. In a shallow clone, run: git fetch --unshallow`,
    );
  return hash.trim();
}

async function buildIn(directory: string, hash: string): Promise<void> {
  const step = async (command: string, args: readonly string[], shell = false): Promise<void> => {
    // Keep stdout free for the caller's output.
    if ((await run(command, args, { cwd: directory, shell, stdio: ['ignore', 2, 2] })) !== 0)
      throw new ScriptError(`Could not build commit ${hash}: "${command} ${args.join(' ')}" failed.`);
  };
  await step('git', ['clone', '--quiet', '--shared', '--no-checkout', projectDirectory, '.']);
  await step('git', ['checkout', '--quiet', '--detach', hash]);
  // On Windows, npm is a shell script.
  await step(
    'npm',
    ['ci', '--ignore-scripts', '--include=dev', '--no-audit', '--no-fund'],
    process.platform === 'win32',
  );
  await step(process.execPath, [path.join('build', 'build.ts')]);
}
