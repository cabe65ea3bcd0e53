import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { ensureSystemPackages } from '../../../build/runtime/system-packages.ts';
import { findUnshare, pathWithSystemPrograms } from '../../namespace.ts';

const init = path.join(import.meta.dirname, 'isolated-init.ts');

/**
 * Runs `command` in new namespaces of networks, processes and mounts. Loopback is the only network interface, and
 * TMPDIR is a file system in memory. When the command or this process ends, even by SIGKILL, the system kills all
 * processes in the namespaces and deletes their networks.
 *
 * @returns the exit status of the command
 */
export async function runIsolated(command: readonly string[]): Promise<number> {
  await ensureSystemPackages(null, 'lan');
  const unshare = findUnshare('--net', '--pid', '--mount', '--fork', '--kill-child', '--mount-proc');
  const folder = await mkdtemp(path.join(tmpdir(), 'raftpad-lan-'));
  try {
    const [program = '', ...args] = [...unshare, process.execPath, init, ...command];
    const child = spawn(program, args, {
      // The init process ends when this pipe closes, which happens at the latest when this process ends.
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
