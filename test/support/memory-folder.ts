import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';

/** A RAM-backed folder, if the system has one. Avoiding disk writes makes hundreds of startups fast. */
export const memoryFolder = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();
