import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { copyFile, link, mkdir, mkdtemp, readdir, readlink, rename, rm, symlink } from 'node:fs/promises';
import path from 'node:path';
import type { ElectronRuntime } from './electron-runtime.ts';
import { cacheDirectory, output, projectDirectory } from '../project.ts';

export interface Launch {
  readonly executable: string;
  /** Arguments for Electron, before those for the app. */
  readonly args: readonly string[];
  /** Warnings for the user. */
  readonly warnings: readonly string[];
}

/** Returns the command that starts the built app of a checkout on `runtime`. */
export async function prepareLaunch(runtime: ElectronRuntime, checkout = projectDirectory): Promise<Launch> {
  const sandbox = await sandboxArguments();
  const standalone =
    existsSync(path.join(runtime.directory, 'resources', 'default_app.asar')) || process.platform === 'darwin';
  if (standalone) return { executable: runtime.executable, ...sandbox, args: [...sandbox.args, checkout] };
  const directory = await linkedRuntime(runtime, checkout);
  return { executable: path.join(directory, path.basename(runtime.executable)), ...sandbox };
}

/** Electron refuses to start if Chromium's sandbox cannot work, unless `--no-sandbox` is given. */
async function sandboxArguments(): Promise<{ args: readonly string[]; warnings: readonly string[] }> {
  if (process.platform !== 'linux') return { args: [], warnings: [] };
  if (process.getuid?.() === 0) {
    return {
      args: ['--no-sandbox'],
      warnings: ['Chromium runs without its sandbox because you are root. Use an ordinary account for daily work.'],
    };
  }
  const restricted = await output('sysctl', ['-n', 'kernel.apparmor_restrict_unprivileged_userns']);
  if (restricted?.trim() !== '1') return { args: [], warnings: [] };
  return {
    args: ['--no-sandbox'],
    warnings: [
      'Chromium runs without its sandbox, because this system does not let ordinary programs create user namespaces.\n' +
        'To allow the sandbox: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0',
    ],
  };
}

/**
 * Copies the runtime with hard links and links `resources/app` to the checkout. A runtime without `default_app.asar`
 * loads its app only from there, and the cached runtime must stay unchanged. Symbolic links do not work, because Chromium
 * looks for its files next to the resolved path of its executable.
 */
async function linkedRuntime(runtime: ElectronRuntime, checkout: string): Promise<string> {
  const name = createHash('sha256')
    .update(`${runtime.directory}\n${runtime.version}\n${checkout}`)
    .digest('hex')
    .slice(0, 16);
  const directory = path.join(cacheDirectory(), 'with-app', name);
  if (await isComplete(directory, checkout)) return directory;

  await mkdir(path.dirname(directory), { recursive: true });
  const temporary = await mkdtemp(`${directory}-`);
  try {
    await linkTree(runtime.directory, temporary);
    await mkdir(path.join(temporary, 'resources'), { recursive: true });
    await rm(path.join(temporary, 'resources', 'app'), { recursive: true, force: true });
    await symlink(checkout, path.join(temporary, 'resources', 'app'));
    await rename(temporary, directory);
  } catch (error) {
    // Another start may have created the folder in the meantime.
    if (!(await isComplete(directory, checkout))) throw error;
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
  return directory;
}

async function isComplete(directory: string, checkout: string): Promise<boolean> {
  const target = await readlink(path.join(directory, 'resources', 'app')).catch(() => null);
  return target === checkout;
}

async function linkTree(from: string, to: string): Promise<void> {
  for (const entry of await readdir(from, { withFileTypes: true })) {
    const source = path.join(from, entry.name);
    const target = path.join(to, entry.name);
    if (entry.isDirectory()) {
      await mkdir(target);
      await linkTree(source, target);
    } else {
      await link(source, target).catch(() => copyFile(source, target));
    }
  }
}
