import { join } from 'node:path';
import { compile } from '../compile.ts';

/** Wraps `command` to simulate a laptop's disk, adding `syncMs` to every fsync in its processes. */
export async function withSlowSyncs(command: readonly string[], syncMs: number): Promise<string[]> {
  return [await compile(join(import.meta.dirname, 'slow-syncs.c')), String(syncMs), ...command];
}
