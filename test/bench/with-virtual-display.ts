import { findElectronRuntime } from '../../build/runtime/electron-runtime.ts';
import { prepareLaunch } from '../../build/runtime/launch.ts';
import { ensureSystemPackages } from '../../build/runtime/system-packages.ts';

/** Wraps `command` to run on its own display. Call this outside the network namespace, because it may download Electron. */
export async function withVirtualDisplay(command: readonly string[]): Promise<string[]> {
  await ensureSystemPackages((await findElectronRuntime()).executable, 'tests');
  return ['xvfb-run', '-a', '-s', '-screen 0 1600x1000x24', ...command];
}

/** Returns the environment in which `DesktopApp` starts the app of a checkout. */
export async function environmentFor(checkout: string | undefined): Promise<NodeJS.ProcessEnv> {
  const { executable, args } = await prepareLaunch(await findElectronRuntime(), checkout);
  // The namespace makes every user root, and Chromium refuses to run as root with its sandbox.
  const unsandboxed = args.includes('--no-sandbox') ? args : ['--no-sandbox', ...args];
  return { ...process.env, RAFTPAD_EXECUTABLE: executable, RAFTPAD_ARGUMENTS: JSON.stringify(unsandboxed) };
}
