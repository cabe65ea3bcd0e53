import type { VersionMismatch } from './shared/protocol-versions.ts';

/** The user entered an invalid address. The message says what is wrong with it. */
export class BadAddressError extends Error {
  override readonly name = 'BadAddressError';
}

/** No Raftpad answers, or the exchange failed. Nothing was changed, and a later attempt may work. */
export class UnreachableError extends Error {
  override readonly name: string = 'UnreachableError';
}

/** The peer runs another version of Raftpad without a common protocol. A retry does not help. */
export class IncompatibleVersionError extends UnreachableError {
  override readonly name = 'IncompatibleVersionError';
  readonly mismatch: VersionMismatch;

  constructor(mismatch: VersionMismatch) {
    super(
      mismatch === 'newer'
        ? 'The other laptop has a newer version of Raftpad that does not work with this one. Update Raftpad on this laptop.'
        : 'The other laptop has another version of Raftpad that does not work with this one. Update the laptop with the older version.',
    );
    this.mismatch = mismatch;
  }
}

/** This laptop cannot listen on the given address. */
export class ListenError extends Error {
  override readonly name = 'ListenError';
  /** The system's error code, such as `EADDRINUSE`, if it is known. */
  readonly code: string | null;

  constructor(message: string, code: string | null) {
    super(message);
    this.code = code;
  }
}

/** A peer violated a protocol. Only the affected stream is closed. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
}

/** A stream closed or timed out before the next frame, because a laptop slept, moved or stopped. */
export class StreamLostError extends Error {
  override readonly name = 'StreamLostError';
}

/** The receiver refused a snapshot or could not store it. The message is its reason. */
export class SnapshotRefusedError extends Error {
  override readonly name = 'SnapshotRefusedError';
}

/** The transfer of a snapshot was interrupted. Another attempt resumes it. */
export class SnapshotBrokenOffError extends Error {
  override readonly name = 'SnapshotBrokenOffError';
}

/** The receiver of a snapshot is silent or makes no progress. Another attempt resumes the transfer. */
export class SnapshotStalledError extends Error {
  override readonly name = 'SnapshotStalledError';
}

export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
