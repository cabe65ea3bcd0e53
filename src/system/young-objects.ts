import { setFlagsFromString } from 'node:v8';

/**
 * Lets all objects begin in the young generation. V8 otherwise takes the objects of waiting calls for long-lived ones, and only a
 * collection of the whole heap frees those. With edits in 200 notes at once, this saves 11 % of the CPU time on Node 24, and 11 to 21 %
 * of the memory on Electron 41.
 */
export function allocateAllObjectsYoung(): void {
  setFlagsFromString('--no-allocation-site-pretenuring');
}
