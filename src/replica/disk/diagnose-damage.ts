import type { Damage } from '../../api/contract.ts';
import { fullMembersOf } from '../../raft/configuration.ts';
import { asLogIndex, type Configuration, type MemberId } from '../../raft/types.ts';
import { messageOf } from '../../rpc/errors.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { isIoError, LogDamagedError, SnapshotDamagedError } from '../../storage/errors.ts';
import { salvageLog, type SalvagedLog } from '../../storage/log/log-salvage.ts';
import { openSnapshotStore } from '../../storage/snapshot/snapshot-store.ts';
import type { MemberAddress, MemberFile, SnapshotStore } from '../../storage/types.ts';
import { decodeCommand } from '../raft/command-codec.ts';
import { decodeSnapshotMetadata, SnapshotMissingError } from '../../consensus/snapshot-format.ts';

/**
 * How a corrupt log or snapshot can be handled.
 *
 * - `repairable`: the cluster has, or may have, other members that can resend all the data.
 * - `alone`: the readable data lists no other members except observers. The files are irreplaceable, so they stay in
 *   place, and the user can export whatever is readable.
 */
export type DamageDiagnosis =
  | {
      readonly type: 'repairable';
      readonly damage: Damage;
      /** The other known members. Empty if no readable file lists them. */
      readonly others: readonly MemberAddress[];
    }
  | {
      readonly type: 'alone';
      readonly damage: Damage;
      /** The error that opening the files failed with. */
      readonly error: Error;
      readonly salvaged: SalvagedLog;
    };

/** Diagnoses an error from `openCluster`, without modifying any files. Returns null if corruption is not the cause. */
export async function diagnoseDamage(
  error: unknown,
  directory: Pick<DataDirectory, 'logPath' | 'snapshotsPath' | 'files'>,
  { self, file }: { readonly self: MemberId; readonly file: MemberFile },
): Promise<DamageDiagnosis | null> {
  const damage = damageIn(error);
  if (damage === null || !(error instanceof Error)) return null;
  const salvaged = await salvageLog(directory.logPath, directory.files).catch((problem: unknown) => {
    if (isIoError(problem)) throw problem;
    return emptyLogWith(problem);
  });
  const found = await membersFound(salvaged, directory);
  const known = [...(file.members ?? file.cluster?.introduction?.members ?? []), ...(found ?? [])];
  const others = new Map(known.map((each) => [each.member, each]));
  others.delete(self);
  // Without any list of members, this laptop cannot know that it is the only one.
  const isCertain = file.members !== undefined || found !== null;
  if (others.size === 0 && isCertain) return { type: 'alone', damage, error, salvaged };
  return { type: 'repairable', damage, others: [...others.values()] };
}

export const isDamageError = (error: unknown): boolean => damageIn(error) !== null;

function damageIn(error: unknown): Damage | null {
  if (error instanceof LogDamagedError) {
    return { what: 'log', file: error.file, detail: `at byte ${error.offset}: ${error.reason}` };
  }
  if (error instanceof SnapshotMissingError) {
    const [first] = error.damaged;
    if (first !== undefined) {
      return { what: 'snapshot', file: first.file, detail: `at byte ${first.offset}: ${first.reason}` };
    }
    return { what: 'snapshot', file: null, detail: `no snapshot contains the entries up to ${error.base.index}` };
  }
  if (error instanceof SnapshotDamagedError) {
    return { what: 'snapshot', file: error.file, detail: `at byte ${error.offset}: ${error.reason}` };
  }
  return null;
}

/** Returns the full members of the newest readable configuration in the log or a snapshot, or null if there is none. */
async function membersFound(
  log: SalvagedLog,
  directory: Pick<DataDirectory, 'snapshotsPath' | 'files'>,
): Promise<readonly MemberAddress[] | null> {
  const found: { index: number; configuration: Configuration }[] = [];
  for (const stored of await soundSnapshots(directory)) {
    try {
      const { configuration, index } = decodeSnapshotMetadata(stored.metadata);
      found.push({ index, configuration });
    } catch {
      // Another snapshot or the log may contain a readable configuration.
    }
  }
  const named = new Map<string, MemberAddress>();
  for (const entry of log.entries) {
    if (entry.kind === 'configuration') found.push(entry);
    if (entry.kind !== 'command') continue;
    try {
      const command = decodeCommand(entry.payload);
      if (command.type === 'introduce-member') named.set(command.member, command);
    } catch {
      // Unreadable commands have no effect.
    }
  }
  const newest = found.reduce<(typeof found)[number] | null>((a, b) => (a === null || b.index > a.index ? b : a), null);
  if (newest === null) return null;
  return fullMembersOf(newest.configuration).map((member) => {
    const { name = '', addresses = [] } = named.get(member) ?? {};
    return { member, name, addresses: [...addresses] };
  });
}

async function soundSnapshots({
  snapshotsPath,
  files,
}: Pick<DataDirectory, 'snapshotsPath' | 'files'>): Promise<SnapshotStore['all']> {
  try {
    return (await openSnapshotStore(snapshotsPath, { files })).store.all;
  } catch (error) {
    if (isIoError(error)) throw error;
    return [];
  }
}

function emptyLogWith(problem: unknown): SalvagedLog {
  return { entries: [], hardState: null, reachedIndex: asLogIndex(0), problems: [messageOf(problem)] };
}
