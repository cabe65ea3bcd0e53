/** Measures CPU time. Only Linux reports that of child processes, so the results are null elsewhere. */
import { readFileSync } from 'node:fs';

const ticksPerSecond = 100;

let takenSeconds = 0;

/** Returns the CPU time of this process, and of its descendants that have exited. */
export function totalCpuSeconds(): number | null {
  const times = readTimes();
  return times && times.own + times.children;
}

/** Returns the CPU time of the children that have exited since the last call. Call it whenever one exits. */
export function takeChildCpuSeconds(): number | null {
  const times = readTimes();
  if (times === null) return null;
  const seconds = times.children - takenSeconds;
  takenSeconds = times.children;
  return seconds;
}

function readTimes(): { own: number; children: number } | null {
  if (process.platform !== 'linux') return null;
  // See proc_pid_stat(5). The process name may contain spaces, so the fields are counted from its end.
  const stat = readFileSync('/proc/self/stat', 'utf8');
  const fields = stat.slice(stat.lastIndexOf(')')).split(' ');
  const [user = 0, system = 0, childUser = 0, childSystem = 0] = fields.slice(12, 16).map(Number);
  return { own: (user + system) / ticksPerSecond, children: (childUser + childSystem) / ticksPerSecond };
}
