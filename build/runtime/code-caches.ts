import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { run } from '../project.ts';
import type { ElectronRuntime } from './electron-runtime.ts';
import { prepareLaunch } from './launch.ts';
import { electronEnvironment, hasDisplay } from './open-app.ts';

const limitMs = 120_000;

/** Lets Electron write the code caches of the bundles in `out/`, because a packaged app cannot change its own files. */
export async function writeCodeCaches(runtime: ElectronRuntime): Promise<void> {
  const { executable, args } = await prepareLaunch(runtime);
  const profile = await mkdtemp(path.join(os.tmpdir(), 'raftpad-code-caches-'));
  const command = [executable, ...args, `--user-data-dir=${profile}`, '--write-code-caches'];
  // Electron opens no window, but needs a display.
  const [program = '', ...rest] = hasDisplay() ? command : ['xvfb-run', '-a', ...command];
  const status = await run(program, rest, { env: electronEnvironment(), timeout: limitMs }).catch(() => null);
  await rm(profile, { recursive: true, force: true, maxRetries: 5 });
  if (status === 0) return;
  console.warn(
    'Electron could not write the code caches, so the packaged app may start more slowly. On Linux, it needs a display or xvfb-run.',
  );
}
