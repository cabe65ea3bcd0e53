/** Programs that tests need beside the project's own Node. micromamba, if the machine has it, installs them into the cache. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { cacheDirectory, run, ScriptError } from '../project.ts';

export interface TestProgram {
  readonly executable: string;
  /** The package of conda-forge. */
  readonly packageName: string;
  readonly version: string;
  /** Matches the output of `--version` if a program on the PATH can take the place of the package. */
  readonly substitute: RegExp;
}

/** The Node inside the pinned Electron has this major version. The members of all apps run on it. */
export const usersNode: TestProgram = {
  executable: 'node',
  packageName: 'nodejs',
  version: '24.16.0',
  substitute: /^v24\./,
};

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
  return onPath(program.executable).find(fits) ?? null;
}

/**
 * Installs the program once if the machine has micromamba. Returns the result of `findProgram`.
 *
 * @throws ScriptError if the installation fails
 */
export async function provideProgram(program: TestProgram): Promise<string | null> {
  const [micromamba] = onPath('micromamba');
  if (micromamba !== undefined && !existsSync(folderOf(program))) await install(program, micromamba);
  return findProgram(program);
}

/** Makes the members that this process and its children start run on `usersNode`, if the machine can have it. */
export async function runMembersOnUsersNode(): Promise<void> {
  const node = await provideProgram(usersNode);
  if (node !== null) process.env['RAFTPAD_NODE'] = node;
}

/** Several processes may do this at the same time. The folder in the cache is always complete. */
async function install(program: TestProgram, micromamba: string): Promise<void> {
  const specifier = `${program.packageName}=${program.version}`;
  const folder = folderOf(program);
  console.error(`Installing ${specifier} from conda-forge, once …`);
  await mkdir(cacheDirectory(), { recursive: true });
  const temporary = await mkdtemp(`${folder}-`);
  try {
    const unfinished = path.join(temporary, 'program');
    const places = [
      '--root-prefix',
      path.join(temporary, 'downloads'),
      '--prefix',
      unfinished,
      '--relocate-prefix',
      folder,
    ];
    const source = ['--override-channels', '--channel', 'conda-forge', specifier];
    // micromamba writes into the home folder, so it gets another one, with the settings of the real one.
    const settings = path.join(homedir(), '.condarc');
    const env = { ...(existsSync(settings) && { CONDARC: settings }), ...process.env, HOME: temporary };
    const status = await run(micromamba, ['create', '--quiet', '--yes', ...places, ...source], { env });
    if (status !== 0)
      throw new ScriptError(
        `micromamba could not install ${specifier}. Check the connection, or take it off the PATH.`,
      );
    await rename(unfinished, folder).catch((error: unknown) => {
      // Another process may have been faster.
      if (!existsSync(folder)) throw error;
    });
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
}

function folderOf({ packageName, version }: TestProgram): string {
  return path.join(cacheDirectory(), `${packageName}-${version}`);
}

/** Returns the files with this name in the folders of the PATH. Finds none on Windows. */
export function onPath(name: string): string[] {
  if (process.platform === 'win32') return [];
  const files = (process.env['PATH'] ?? '').split(':').map((folder) => path.join(folder, name));
  return files.filter((file) => existsSync(file));
}
