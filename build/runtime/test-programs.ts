/** Programs that tests need besides Node. If micromamba is available, it installs them into the cache. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { cacheDirectory, findAllOnPath } from '../project.ts';
import { condaForgeOnly, hasMicromamba, installInto, micromamba } from './conda-forge.ts';

export interface TestProgram {
  readonly executable: string;
  /** The conda-forge package. */
  readonly packageName: string;
  readonly version: string;
  /** Matches the output of `--version` if a program on the PATH can take the place of the package. */
  readonly substitute: RegExp;
}

export const powerShell: TestProgram = {
  executable: 'pwsh',
  packageName: 'powershell',
  version: '7.6.6',
  substitute: /^PowerShell 7\./,
};

/** Returns the executable in the cache, or else on the PATH, or null. */
export function findProgram(program: TestProgram): string | null {
  const cached = path.join(folderOf(program), 'bin', program.executable);
  if (existsSync(cached)) return cached;
  const fits = (file: string): boolean => program.substitute.test(String(spawnSync(file, ['--version']).stdout));
  return findAllOnPath(program.executable).find(fits) ?? null;
}

/**
 * Installs the program once if the machine has micromamba. Returns the result of `findProgram`.
 *
 * @throws ScriptError if the installation fails
 */
export async function ensureProgram(program: TestProgram): Promise<string | null> {
  if (hasMicromamba() && !existsSync(folderOf(program))) await install(program);
  return findProgram(program);
}

async function install(program: TestProgram): Promise<void> {
  const specifier = `${program.packageName}=${program.version}`;
  const folder = folderOf(program);
  console.error(`Installing ${specifier} from conda-forge, once …`);
  await installInto(folder, async (scratch) => {
    const prefix = path.join(scratch, 'program');
    const places = ['--prefix', prefix, '--relocate-prefix', folder];
    await micromamba(scratch, ['create', '--quiet', '--yes', ...places, ...condaForgeOnly, specifier]);
    return prefix;
  });
}

function folderOf({ packageName, version }: TestProgram): string {
  return path.join(cacheDirectory(), `${packageName}-${version}`);
}
