import { emptyConfiguration } from '../../raft/configuration.ts';
import { Log } from '../../raft/log.ts';
import type { Configuration, MemberId } from '../../raft/types.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import type { Clock } from '../../system/clock.ts';
import type { Randomness } from '../../system/randomness.ts';
import { isDamageError } from '../../replica/disk/diagnose-damage.ts';
import type { MemberRecord } from '../../replica/disk/member-record.ts';
import { openCluster } from '../../replica/disk/open-cluster.ts';
import { recoverOnDisk } from './recover-on-disk.ts';

interface RestoredHost {
  readonly clock: Clock;
  readonly random: Randomness;
  readonly directory: DataDirectory;
  readonly record: MemberRecord;
  readonly network: { readonly self: MemberId };
}

/**
 * Starts a new epoch if a sole voter's directory was restored and it has observers. They may hold committed entries
 * that the copy lacks, and in the old epoch this laptop would commit different ones at the same indexes.
 */
export async function leaveObserversBehind({ clock, random, directory, record, network }: RestoredHost): Promise<void> {
  const { voters, observers = [] } = await configurationOnDisk(directory);
  const hasObservers = observers.length > 0 || record.file.hadObservers === true;
  if (voters.length === 0 || !hasObservers) return;
  const { self } = network;
  const plan = { self, ownName: record.file.name, nowMs: clock.dateMs(), others: observers, before: null };
  await recoverOnDisk(directory, record, { ...plan, isRestored: true }, random.fraction);
}

/** Returns an empty configuration for corrupt files, which are diagnosed when the cluster is opened. */
async function configurationOnDisk(directory: DataDirectory): Promise<Configuration> {
  try {
    const { store, outbox, log, state } = await openCluster(directory);
    await outbox.close();
    await store.close();
    return new Log(log.entries, state.snapshot).configuration;
  } catch (error) {
    if (isDamageError(error)) return emptyConfiguration;
    throw error;
  }
}
