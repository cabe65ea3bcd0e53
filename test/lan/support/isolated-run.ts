import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { ensureSystemPackages } from '../../../build/runtime/system-packages.ts';
import { findUnshare, pathWithSystemPrograms } from '../../support/namespace.ts';

const init = path.join(import.meta.dirname, 'isolated-init.ts');

/**
 * Runs `command` in new network, PID and mount namespaces. Loopback is the only network interface, and TMPDIR is a
 * tmpfs. When the command or this process exits, even on SIGKILL, the kernel kills every process in the namespaces and
 * deletes their networks.
 *
 * @returns the command's exit status
 */
export async function runIsolated(command: readonly string[]): Promise<number> {
  await ensureSystemPackages(null, 'lan');
  const unshare = findUnshare('--net', '--pid', '--mount', '--fork', '--kill-child', '--mount-proc');
  const folder = await mkdtemp(path.join(tmpdir(), 'raftpad-lan-'));
  try {
    const [program = '', ...args] = [...unshare, process.execPath, init, ...command];
    const child = spawn(program, args, {
      // The init process exits when this pipe closes, so it cannot outlive this process.
      stdio: ['pipe', 'inherit', 'inherit'],
      env: { ...process.env, PATH: pathWithSystemPrograms, TMPDIR: folder },
    });
    child.stdin.on('error', () => undefined);
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => child.stdin.end());
    const [status] = (await once(child, 'exit')) as [number | null];
    return status ?? 1;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
