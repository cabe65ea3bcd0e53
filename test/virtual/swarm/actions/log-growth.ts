import type { Laptop } from '../../support/laptop.ts';
import type { Turn } from './turn.ts';

const valueBytes = 4 * 1024;
const value = Buffer.alloc(valueBytes).toString('base64');

/** A script overwrites a register, which causes snapshots and fills log segments without changing any note. */
export async function growLog(turn: Turn, laptop: Laptop, bytes: number): Promise<void> {
  for (let written = 0; written < bytes; written += valueBytes)
    await turn.call('registers.set', { name: 'ballast', value }, laptop);
}
