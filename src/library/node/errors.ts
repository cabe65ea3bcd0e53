/** Words the failures of the engine, the storage and the network for the library's users. */
import type { ChangeRefusal, Failure, TransferRefusal } from '../../consensus/failures.ts';
import { SnapshotMissingError } from '../../consensus/snapshot-format.ts';
import { limits } from '../../raft/limits.ts';
import {
  DataDirectoryInUseError,
  errorCode,
  LogDamagedError,
  NewerFormatError,
  StorageFailedError,
} from '../../storage/errors.ts';
import { RaftError } from '../api/errors.ts';

const replaceNode = 'Remove this node from its cluster, empty its storage, and join again.';

export function raftErrorOf(failure: Failure): RaftError {
  switch (failure.type) {
    case 'too-large':
      return new RaftError(
        'too-large',
        'no',
        `An encoded command must be smaller than ${limits.payloadBytes / 1024} KiB.`,
      );
    case 'too-many-waiting':
      return new RaftError('busy', 'no', 'Too many commands are waiting for a majority. Try again later.');
    case 'busy':
      return new RaftError('busy', 'no', 'Another membership change or leadership transfer is in progress.');
    case 'stopped':
      return new RaftError('closed', 'no', 'The node is closed.');
    case 'no-leader':
    case 'read-timeout':
      return new RaftError('timeout', 'no', 'No majority answered in time.');
    case 'timeout':
      return new RaftError('timeout', 'maybe', `${failure.what} was not confirmed in time, and may still take effect.`);
    case 'result-unknown':
      return new RaftError(
        'result-unknown',
        'yes',
        'The command was applied, but reached this node in a snapshot, which only has the results of commands with a key.',
      );
    case 'change-refused':
      return new RaftError('refused', 'no', changeRefusals[failure.reason]);
    case 'transfer-refused':
      // The successor may still win its election after the leader has stopped waiting for it.
      return new RaftError('refused', failure.reason === 'timeout' ? 'maybe' : 'no', transferRefusals[failure.reason]);
    default:
      return failure satisfies never;
  }
}

const changeRefusals: Readonly<Record<ChangeRefusal, string>> = {
  'last-voter': 'The last voter cannot be removed.',
  'too-many-members': `A cluster can have at most ${limits.members} nodes.`,
  'not-a-member': 'That node is not a member.',
  'learner-behind': 'That node has not caught up yet.',
  observer: 'That node never votes.',
  contradictory: 'One change cannot name a node twice.',
};

const transferRefusals: Readonly<Record<TransferRefusal, string>> = {
  'not-a-voter': 'That node is not a voter.',
  observer: 'That node never votes.',
  'no-voter-present': 'The leader cannot reach any other voter.',
  'target-unreachable': 'The leader cannot reach that node.',
  'target-behind': 'That node did not receive the whole log in time.',
  timeout: 'That node was not elected in time.',
  superseded: 'Another leadership transfer took its place.',
};

export function staleError(why = 'Another node has seen a later state of this storage'): RaftError {
  return new RaftError(
    'stale-storage',
    'maybe',
    `${why}, so it may have forgotten votes and entries. ${replaceNode} If the cluster is lost, pass recover instead.`,
  );
}

export function removedError(): RaftError {
  return new RaftError('removed', 'maybe', 'This node was removed from its cluster. To join again, empty its storage.');
}

export function damagedStorageError(path: string, reason: string, cause?: unknown): RaftError {
  return new RaftError('storage-failed', 'maybe', `${path} is damaged: ${reason}. ${replaceNode}`, { cause });
}

/** Converts whatever stopped a node, or kept it from opening. */
export function stopErrorOf(cause: unknown): RaftError {
  if (cause instanceof RaftError) return cause;
  if (cause instanceof SuppressedError) return stopErrorOf(cause.suppressed);
  if (cause instanceof DataDirectoryInUseError) {
    const { path, holder } = cause;
    return new RaftError('storage-in-use', 'no', `${path} is in use by process ${holder.pid} on ${holder.host}.`);
  }
  // The storage's own messages advise the app's users, so they are not passed on.
  if (cause instanceof LogDamagedError) return damagedStorageError(cause.file, cause.reason);
  if (cause instanceof SnapshotMissingError)
    return damagedStorageError('The snapshot', 'the log does not continue from any other');
  if (cause instanceof NewerFormatError) return newerFormatError(cause.path);
  if (cause instanceof StorageFailedError && errorCode(cause.cause) !== null) return stopErrorOf(cause.cause);
  const code = errorCode(cause)?.startsWith('ERR_') === false ? 'storage-failed' : 'internal';
  return new RaftError(code, 'maybe', cause instanceof Error ? cause.message : String(cause), { cause });
}

export function newerFormatError(path: string): RaftError {
  return new RaftError('storage-failed', 'no', `${path} was written by a newer release of this library.`);
}

/** Returns the same error for another call. A node's stop reason says `maybe`, which is only right for pending changes. */
export function withEffect({ code, message, cause }: RaftError, applied: RaftError['applied']): RaftError {
  return new RaftError(code, applied, message, cause === undefined ? {} : { cause });
}
