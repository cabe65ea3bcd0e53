import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** Treats zombies as dead. A killed orphan remains one until init reaps it, and a container may have no init. */
export function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return process.platform !== 'linux' || !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
  } catch {
    return false;
  }
}

export function killIfRunning(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // The process has already exited.
  }
}

export function killTree(pid: number | undefined): void {
  if (pid === undefined) return;
  if (process.platform === 'win32') return void spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
  for (const each of [pid, ...descendantsOf(pid)]) killIfRunning(each);
}

/** @param part limits the result to processes whose command line contains this text */
export function descendantsOf(pid: number, part = ''): number[] {
  const all = allProcesses();
  // Windows reuses the IDs of exited parents, so the tree can contain a cycle.
  const family = new Set([pid]);
  for (const member of family) for (const each of all) if (each.parent === member) family.add(each.pid);
  return all
    .filter((each) => each.pid !== pid && family.has(each.pid) && each.command.includes(part))
    .map((each) => each.pid);
}

function allProcesses(): { pid: number; parent: number; command: string }[] {
  const query = "Get-CimInstance Win32_Process | % { $_.ProcessId, $_.ParentProcessId, $_.CommandLine -join ' ' }";
  const table =
    process.platform === 'win32'
      ? execFileSync('powershell', ['-NoProfile', '-Command', query], { encoding: 'utf8' })
      : execFileSync('ps', ['-eww', '-o', 'pid=', '-o', 'ppid=', '-o', 'args='], {
          encoding: 'utf8',
          maxBuffer: 2 ** 26,
        });
  return [...table.matchAll(/^ *(\d+) +(\d+) (.*)/gm)].map(([, pid, parent, command = '']) => ({
    pid: Number(pid),
    parent: Number(parent),
    command,
  }));
}
