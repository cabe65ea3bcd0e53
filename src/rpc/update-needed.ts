import type { NewerVersion } from '../api/shell/newer-version.ts';
import { SnapshotError } from '../notes/encoding/snapshot-error.ts';
import { NewerFormatError } from '../storage/errors.ts';
import { ApiError } from './errors.ts';

/** A newer version of Raftpad wrote data that this one cannot read. The member exits, and restarting will not help. */
export class UpdateNeededError extends ApiError {
  readonly newer: NewerVersion;

  constructor(newer: NewerVersion) {
    super('update-needed', newer.detail);
    this.newer = newer;
  }
}

/** The log has reached a feature level that this version does not support. */
export function newerClusterError(): UpdateNeededError {
  const detail =
    'The cluster uses features that this version of Raftpad does not support. No text was lost. ' +
    'Update Raftpad on this laptop.';
  return new UpdateNeededError({ type: 'cluster', detail });
}

/**
 * Converts an error about a newer file format, or returns null for any other. `dataDirectory` is reported if the error
 * has no path.
 */
export function newerFileError(error: unknown, dataDirectory: string): UpdateNeededError | null {
  if (error instanceof NewerFormatError) {
    return new UpdateNeededError({ type: 'file', path: error.path, detail: error.message });
  }
  if (error instanceof SnapshotError && error.problem === 'newer-format') {
    const detail = `${error.message} Nothing was changed.`;
    return new UpdateNeededError({ type: 'file', path: dataDirectory, detail });
  }
  return null;
}
