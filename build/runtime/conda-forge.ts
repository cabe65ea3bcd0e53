/** Installs packages from conda-forge into the cache, with the machine's own micromamba. */
import { existsSync } from 'node:fs';
import { mkdir, mkdtempDisposable, rename } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { findAllOnPath, output, ScriptError } from '../project.ts';
import { withProgress } from './download-progress.ts';

export const condaForgeOnly = ['--override-channels', '--channel', 'conda-forge'];

export function hasMicromamba(): boolean {
  return findAllOnPath('micromamba').length > 0;
}

/**
 * Creates `folder` atomically, so it is never incomplete and several processes can install at once.
 *
 * @param prepare works in a scratch directory, and returns the path in there that becomes `folder`
 */
export async function installInto(folder: string, prepare: (scratch: string) => Promise<string>): Promise<void> {
  await mkdir(path.dirname(folder), { recursive: true });
  await using scratch = await mkdtempDisposable(`${folder}-`);
  const prepared = await withProgress(scratch.path, () => prepare(scratch.path));
  await rename(prepared, folder).catch((error: unknown) => {
    const installedByAnotherProcess = existsSync(folder);
    if (!installedByAnotherProcess) throw error;
  });
}

/**
 * Runs micromamba with the user's settings, but keeps everything it writes in `scratch`. Returns its output.
 *
 * @throws ScriptError if it fails
 */
export async function micromamba(scratch: string, args: readonly string[]): Promise<string> {
  const settings = path.join(homedir(), '.condarc');
  const env = {
    ...(existsSync(settings) && { CONDARC: settings }),
    ...process.env,
    HOME: scratch,
    MAMBA_ROOT_PREFIX: path.join(scratch, 'root'),
    CONDA_PKGS_DIRS: path.join(scratch, 'packages'),
  };
  const printed = await output('micromamba', args, { env, stdio: ['ignore', 'pipe', 'inherit'] });
  if (printed === null)
    throw new ScriptError(
      `"micromamba ${args[0]}" failed. Check the connection to conda-forge and the free disk space.`,
    );
  return printed;
}
