/** Project paths and versions, and helpers for running programs from scripts. */
import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';

export const projectDirectory = path.dirname(path.dirname(fileURLToPath(import.meta.url)));

/** Where the bundles are written. */
export const outputDirectory = path.join(projectDirectory, 'out');

const packageSchema = z.object({
  version: z.string(),
  scripts: z.record(z.string(), z.string()),
  devDependencies: z.object({ electron: z.string() }),
});
const packageJson = packageSchema.parse(JSON.parse(readFileSync(path.join(projectDirectory, 'package.json'), 'utf8')));
export const appVersion = packageJson.version;
export const packageScripts = packageJson.scripts;
/** The Electron version that the installers ship. */
export const pinnedElectronVersion = packageJson.devDependencies.electron;

/** For NODE_COMPILE_CACHE. The tests start hundreds of members and scripts, which would each compile the same code. */
export const compileCacheDirectory = path.join(projectDirectory, 'test-results', 'compile-cache');

/** The folder for downloads, outside the repository. */
export function cacheDirectory(): string {
  const root = process.env['XDG_CACHE_HOME'];
  return path.join(root !== undefined && path.isAbsolute(root) ? root : path.join(os.homedir(), '.cache'), 'raftpad');
}

/** An expected error. `runScript` prints only its message, which tells the user how to continue. */
export class ScriptError extends Error {
  override name = 'ScriptError';
}

/** Runs the main function of a script and sets the exit status. */
export async function runScript(main: () => Promise<number>): Promise<void> {
  let status = 1;
  try {
    status = await main();
  } catch (error) {
    console.error(error instanceof ScriptError ? `\n${error.message}` : error);
  }
  // Set the status as late as possible, because electron-builder's cleanup hook calls `process.exit(0)`.
  if (status !== 0) process.once('exit', () => (process.exitCode = status));
}

/**
 * Runs a program in this terminal and returns its exit status, or 128 + signal number. Forwards SIGINT and SIGTERM to the
 * program.
 */
export function run(command: string, args: readonly string[], options: SpawnOptions = {}): Promise<number> {
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, { stdio: 'inherit', cwd: projectDirectory, ...options });
    const pass = forwardSignalTo(child);
    process.on('SIGINT', pass).on('SIGTERM', pass);
    const done = (): void => void process.off('SIGINT', pass).off('SIGTERM', pass);
    child.once('error', (error) => {
      done();
      reject(new ScriptError(`Could not run ${command}: ${error.message}`));
    });
    child.once('exit', (code, signal) => {
      done();
      resolve(exitStatus(code, signal));
    });
  });
}

/** Returns a listener for SIGINT and SIGTERM. */
export function forwardSignalTo(child: ChildProcess): (signal: NodeJS.Signals) => void {
  return (signal) => {
    // Windows already sends Ctrl+C to every process in the console, and `kill` would terminate the child abruptly.
    if (process.platform !== 'win32') child.kill(signal);
  };
}

/** Returns the status as a shell does: the exit code, or 128 + signal number. */
export function exitStatus(code: number | null, signal: NodeJS.Signals | null): number {
  return code ?? 128 + (signal === null ? 0 : os.constants.signals[signal]);
}

/** Runs a program and returns its standard output, or null if it is missing or failed. */
export function output(
  command: string,
  args: readonly string[],
  options: Pick<SpawnOptions, 'cwd' | 'env' | 'shell' | 'stdio'> = {},
): Promise<string | null> {
  return new Promise((resolve) => {
    const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'ignore'], ...options });
    let text = '';
    child.stdout?.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
    child.once('error', () => resolve(null));
    child.once('close', (code) => resolve(code === 0 ? text : null));
  });
}

/** Returns every file with this name on the PATH. Always empty on Windows. */
export function findAllOnPath(name: string): string[] {
  if (process.platform === 'win32') return [];
  const files = (process.env['PATH'] ?? '').split(':').map((folder) => path.join(folder, name));
  return files.filter((file) => existsSync(file));
}
