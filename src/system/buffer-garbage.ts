import { setFlagsFromString } from 'node:v8';

/**
 * Stops V8 from counting buffers against the limit of a member's small old generation. Otherwise, a file transfer causes a
 * full collection for every 2 MB sent. On Electron 41, this saves 27% of the sender's CPU time and 19% of the receiver's.
 */
export function collectBuffersLessOften(): void {
  setFlagsFromString('--external-memory-accounted-in-global-limit');
}
