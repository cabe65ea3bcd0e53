import type { Clock } from '../../system/clock.ts';
import type { FileLayer } from '../files/file-layer.ts';
import type { LogStore, LogWrite, SpaceState } from '../types.ts';
import { openLogStore, type LogStoreOptions } from './log-store.ts';

export interface LogLocation {
  readonly logPath: string;
  readonly logSizes: Pick<LogStoreOptions, 'segmentBytes' | 'spareBytes'>;
  readonly files: FileLayer;
  readonly clock: Clock;
}

/**
 * Opens or creates a log for one write. Unlike the log of a running cluster, it fails on a full disk instead of waiting
 * for space.
 */
export async function writeLog(
  { logPath, logSizes, files, clock }: LogLocation,
  write: LogWrite | null,
): Promise<void> {
  const onSpace = (space: SpaceState): void => {
    if (space === 'full') store.close().catch(() => undefined); // the write reports the failure
  };
  await using store: LogStore = (await openLogStore(logPath, { ...logSizes, files, clock, onSpace })).store;
  if (write !== null) await store.write(write);
}
