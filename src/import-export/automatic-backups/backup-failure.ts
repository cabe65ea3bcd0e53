import type { BackupFailure } from '../../api/contract.ts';
import { InvariantError } from '../../raft/invariant.ts';
import { BackupError, errorCode, isDiskFull } from '../../storage/errors.ts';
import { messageOf } from '../../rpc/errors.ts';

/** libuv has no code of its own for an unreachable network share on Windows. */
const missingCodes: readonly (string | null)[] = ['ENOENT', 'UNKNOWN'];

/** Another folder has the path of the one that was chosen, such as the mount point of an unplugged drive. */
export class WrongFolderError extends Error {
  override readonly name = 'WrongFolderError';

  constructor() {
    super('this is not the folder that was chosen');
  }
}

/** The backup lacks attachments whose files on this laptop are damaged or cannot be read. */
export class UnreadableAttachmentsError extends Error {
  override readonly name = 'UnreadableAttachmentsError';

  constructor(count: number) {
    super(`${count} of this laptop's attachments cannot be read`);
  }
}

/** A backup outlasts any trouble with its drive, but must not pass a bug off as that. */
export function rethrowIfBug(error: unknown): void {
  if (error instanceof InvariantError) throw error;
}

export function failureReasonOf(error: unknown): Exclude<BackupFailure['reason'], 'stalled'> {
  if (error instanceof WrongFolderError) return 'missing';
  if (error instanceof UnreadableAttachmentsError) return 'unreadable';
  const cause = rootCause(error);
  return isDiskFull(cause) ? 'full' : missingCodes.includes(errorCode(cause)) ? 'missing' : 'unwritable';
}

/** For the log. Prefers the error code, because messages name the folder. */
export function describeFailure(error: unknown): string {
  if (error instanceof BackupError) return 'the file could not be read back';
  return errorCode(rootCause(error)) ?? messageOf(error);
}

function rootCause(error: unknown): unknown {
  return error instanceof Error && error.cause !== undefined ? rootCause(error.cause) : error;
}
