/** Installs the `raftpad` package with npm, in both documented ways. Needs the package registry. */
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { appVersion, projectDirectory, run, ScriptError } from '../../../build/project.ts';

/** Returns the environment of a user's terminal, without this project's programs or the variables set by `npm run`. */
export function userEnvironment(): NodeJS.ProcessEnv {
  const folders = (process.env['PATH'] ?? '').split(path.delimiter).filter((each) => !each.includes('node_modules'));
  const ofNpmRun = /^(npm_(package_.*|lifecycle_.*|command|config_(local_prefix|global_prefix|prefix))|INIT_CWD|NODE)$/;
  const kept = Object.entries(process.env).filter(([name]) => !ofNpmRun.test(name));
  return { ...Object.fromEntries(kept), PATH: folders.join(path.delimiter) };
}

export interface Installation {
  /** The path of the globally installed CLI. */
  readonly command: string;
  /** A project that has the package as a dependency. */
  readonly project: string;
}

/** Packs this checkout, and installs the tarball into `folder`. */
export async function installPacked(folder: string): Promise<Installation> {
  await npm(['pack', '--pack-destination', folder], projectDirectory);
  return await install(path.join(folder, `raftpad-${appVersion}.tgz`), path.join(folder, 'packed'));
}

/** Installs this checkout's latest commit into `folder`. */
export function installFromGit(folder: string): Promise<Installation> {
  return install(`git+${pathToFileURL(projectDirectory).href}`, path.join(folder, 'git'));
}

async function install(source: string, prefix: string): Promise<Installation> {
  await mkdir(prefix);
  await npm(['install', '-g', '--install-links', '--prefix', prefix, source], prefix);
  const project = `${prefix}-project`;
  await mkdir(project);
  await writeFile(path.join(project, 'package.json'), '{ "type": "module" }');
  await npm(['install', source], project);
  return { command: path.join(prefix, 'bin', 'raftpad'), project };
}

async function npm(args: readonly string[], cwd: string): Promise<void> {
  const status = await run('npm', [...args, '--loglevel=error'], { cwd, env: userEnvironment() });
  if (status !== 0) throw new ScriptError(`npm ${args.join(' ')} failed with status ${status}.`);
}
