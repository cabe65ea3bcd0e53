import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { output, projectDirectory, ScriptError } from '../../../build/project.ts';

/** Wraps `command` to simulate a laptop's disk, adding `syncMs` to every fsync in its processes. */
export async function withSlowSyncs(command: readonly string[], syncMs: number): Promise<string[]> {
  const program = join(projectDirectory, 'test-results', 'slow-syncs');
  await mkdir(dirname(program), { recursive: true });
  const built = await output('cc', ['-O2', '-pthread', '-o', program, join(import.meta.dirname, 'slow-syncs.c')]);
  if (built === null) throw new ScriptError('--sync-ms needs a C compiler. On Debian: apt-get install build-essential');
  return [program, String(syncMs), ...command];
}
