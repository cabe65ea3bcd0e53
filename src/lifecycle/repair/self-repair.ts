import { basename } from 'node:path';
import type { Damage, Phase, RecoveredElsewhere, RepairStep } from '../../api/contract.ts';
import type { Network } from '../../network/network.ts';
import { asMemberId } from '../../raft/types.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { deleteRepairedFiles, moveToArchive, unusedDamagedPath, unusedArchivePath } from '../../storage/archive.ts';
import type { ArchivedCopyRecord, MemberAddress, MemberFile, RejoinLimits, RepairRecord } from '../../storage/types.ts';
import { logger } from '../../system/logger.ts';
import type { DiskRetry } from '../../replica/disk/disk-retry.ts';
import { requireDiskSpace } from '../../replica/disk/disk-trial.ts';
import { linkAttachments } from '../../replica/disk/link-attachments.ts';
import type { Approval } from '../joining/join-by-request.ts';
import { recoveredElsewhere } from '../../membership/recovery/majority-recovery.ts';
import type { MemberRecord } from '../../replica/disk/member-record.ts';
import { ApiError, messageOf } from '../../rpc/errors.ts';
import type { MemberEvents } from '../../rpc/member-events.ts';
import { createEmptyLog } from '../cluster-bootstrap.ts';
import { ApprovalRequest, type ApprovalRequestOptions, type TargetEpoch } from './approval-request.ts';
import { RepairRequest, type RepairOutcome } from './repair-request.ts';

/** Another epoch of the cluster. `by` is the name of the laptop that recovered it. */
export interface RejoinTarget extends RejoinLimits {
  readonly epoch: number;
  readonly by: string;
  readonly laptops: readonly { readonly member: string; readonly name: string }[];
}

export interface SelfRepairOptions extends ApprovalRequestOptions {
  readonly directory: DataDirectory;
  readonly diskWait: Pick<DiskRetry, 'retry'>;
  readonly record: MemberRecord;
  readonly network: Pick<Network, 'askForRepair' | 'join' | 'hello' | 'nearby'>;
  readonly events: Pick<MemberEvents, 'updateStatus'>;
}

/**
 * Replaces this laptop's cluster files with data from the other members, either after corruption or to join another
 * epoch (`rejoin`).
 *
 * A laptop with a corrupt log must not vote, because it has forgotten entries that it acknowledged. The repair is
 * therefore recorded in `member.json` before any files are moved. From then on, even across a crash, `log/` is not used
 * until this laptop has been readmitted as a new learner. A rejoin moves no files before that point, so that the user
 * can still cancel it.
 */
export class SelfRepair {
  readonly #options: SelfRepairOptions;
  #request: RepairRequest | ApprovalRequest | null = null;

  constructor(options: SelfRepairOptions) {
    this.#options = options;
  }

  /** Returns null if no repair is in progress. */
  phase(): Extract<Phase, { type: 'repairing' | 'rejoining' }> | null {
    const { cluster, repair } = this.#options.record.file;
    if (cluster === null || repair === undefined) return null;
    const { damage, over, keptIn, sinceMs } = repair;
    const step = this.#step(repair);
    const { name: clusterName } = cluster;
    const copy = copyBeingMerged(repair)?.folder;
    if (over !== undefined)
      return {
        type: 'rejoining',
        clusterName,
        by: over.by,
        keptIn,
        step,
        sinceMs,
        ...(copy !== undefined && { copy }),
      };
    if (damage === null) throw new Error('a repair needs damage');
    return { type: 'repairing', clusterName, damage, keptIn, step, sinceMs };
  }

  #step(repair: RepairRecord): RepairStep {
    if (repair.letIn) return { type: 'catching-up' };
    const step = this.#request?.step;
    if (step === undefined) return { type: 'looking', known: repair.members.map(({ name }) => name) };
    return step.type === 'recovered' ? { ...step, elsewhere: this.elsewhere() } : step;
  }

  /** Returns the cluster's epochs other than the one that this laptop is asking to join. Only known laptops count. */
  elsewhere(): readonly RecoveredElsewhere[] {
    const { network, record } = this.#options;
    const { cluster, repair, epoch, members = [] } = record.file;
    if (cluster === null || repair === undefined) return [];
    const known = new Set([...members, ...repair.members].map(({ member }) => member));
    return recoveredElsewhere(network.nearby(), {
      clusterId: cluster.id,
      epoch: repair.over?.epoch ?? epoch ?? null,
      facts: null,
      hasMajority: false,
      isKnown: (peer) => known.has(peer),
    });
  }

  /** True until this laptop is readmitted. `log/` and `snapshots/` must not be used in the meantime. */
  get awaitsAdmission(): boolean {
    return this.#options.record.file.repair?.letIn === false;
  }

  /** Records the repair. All files of the cluster must be closed. Call `requestAdmission` next. */
  async begin(damage: Damage, members: readonly MemberAddress[]): Promise<void> {
    const { directory, record } = this.#options;
    const sinceMs = this.#options.clock.dateMs();
    const keptIn = await unusedDamagedPath(directory, sinceMs);
    await record.save({ repair: { damage, keptIn, sinceMs, members, letIn: false } });
  }

  /** Records that this laptop joins another epoch of the cluster. Otherwise like `begin`. */
  async beginRejoin({ epoch, by, laptops, needsApproval }: RejoinTarget): Promise<void> {
    const { directory, record, network } = this.#options;
    const { cluster, repair, members = [] } = record.file;
    if (cluster === null) throw new Error('a rejoin needs a cluster');
    const addressesOf = (member: string): readonly string[] => [
      ...(network.nearby().find(({ peer }) => peer === member)?.addresses ?? []),
      ...(members.find((known) => known.member === member)?.addresses ?? []),
    ];
    const targets = laptops.map(({ member, name }) => ({ member, name, addresses: [...addressesOf(member)] }));
    const sinceMs = this.#options.clock.dateMs();
    const keptIn = repair?.keptIn ?? (await unusedArchivePath(directory, cluster.id, sinceMs));
    const damage = repair?.damage ?? null;
    // A rejoin that changes its target keeps the archive that it has already made.
    const { from = cluster.name, decided = false } = repair?.over ?? {};
    const over = { epoch, by, from, decided, needsApproval };
    await record.save({ repair: { damage, over, keptIn, sinceMs, members: targets, letIn: false } });
    this.cancel();
  }

  /**
   * Cancels a rejoin. Returns true if the files are intact and can be opened again. Returns false if they are damaged, so
   * that the repair in this laptop's own epoch continues.
   *
   * @throws ApiError `refused`, if no rejoin is in progress or the other members have already admitted this laptop
   */
  async cancelRejoin(): Promise<boolean> {
    const { record } = this.#options;
    const { repair } = requireRepair(record.file);
    if (repair.over === undefined) throw new ApiError('refused', 'This laptop is not joining a recovered cluster.');
    if (repair.over.decided) {
      throw new ApiError('refused', 'This laptop has already joined the recovered cluster. Leave the cluster instead.');
    }
    this.cancel();
    const isIntact = repair.damage === null;
    const members = record.file.members ?? repair.members;
    await record.save({ repair: isIntact ? undefined : { ...repair, over: undefined, members } });
    return isIntact;
  }

  /** Call this at startup, in case a crash has interrupted the move of a rejoin's files. If it fails, `admitted` tries again. */
  async completeArchive(): Promise<void> {
    const { repair } = requireRepair(this.#options.record.file);
    if (repair.over?.decided !== true) return;
    await this.#archiveFiles(repair).catch((error: unknown) => {
      logger.warn(`the earlier notes could not be archived yet: ${messageOf(error)}`);
    });
  }

  /** Moves damaged files away, then asks the other members until there is an outcome. */
  async requestAdmission(): Promise<RepairOutcome> {
    const { network, record, events, diskWait } = this.#options;
    const { cluster, repair } = requireRepair(record.file);
    const others = repair.members.map((other) => ({ ...other, member: asMemberId(other.member) }));
    const epoch = repair.over?.epoch ?? record.file.epoch;
    const request = new RepairRequest(
      this.#options.clock,
      network,
      { clusterId: cluster.id, epoch, isRejoin: repair.over !== undefined },
      others,
      () => events.updateStatus(),
    );
    this.#request = request;
    events.updateStatus();
    const retryUnlessCancelled = (step: () => Promise<void>): Promise<void> =>
      diskWait.retry(() => (this.#request === request ? step() : Promise.resolve()));
    if (repair.damage !== null) await retryUnlessCancelled(() => this.#archiveFiles(repair));
    const outcome = await request.run();
    if (outcome.type !== 'removed' || repair.over === undefined) return outcome;
    await retryUnlessCancelled(() =>
      record.save(({ repair: now }) => ({
        repair: now?.over ? { ...now, over: { ...now.over, needsApproval: true } } : now,
      })),
    );
    if (this.#request !== request) return { type: 'cancelled' };
    return await this.#requestApproval({ cluster, epoch: repair.over.epoch, laptops: repair.members });
  }

  /** If approval is not granted, the rejoin stays at its last step until the user cancels it. */
  async #requestApproval(target: TargetEpoch): Promise<RepairOutcome> {
    const { events } = this.#options;
    const request = new ApprovalRequest(this.#options, target, () => events.updateStatus());
    this.#request = request;
    events.updateStatus();
    const approval = await request.run();
    events.updateStatus();
    return approval === null ? { type: 'cancelled' } : { type: 'approved', approval };
  }

  cancel(): void {
    this.#request?.cancel();
    this.#request = null;
  }

  /** Creates an empty log, like that of a new member, after the other members have admitted this laptop. */
  async admitted(approval: Approval): Promise<void> {
    const { clusterId: id, clusterName: name, configurationIndex, term, epoch, members } = approval;
    const { record, directory, diskWait } = this.#options;
    const { repair: before } = requireRepair(record.file);
    if (before.over?.decided === false) {
      // Check the disk space again, because approval can come hours after the request.
      await requireDiskSpace(directory);
      await record.save({ repair: { ...before, over: { ...before.over, decided: true } } });
    }
    const { repair } = requireRepair(record.file);
    // A crash may have left the log of an earlier admission. This one is newer.
    await diskWait.retry(() => this.#archiveFiles(repair));
    await diskWait.retry(() => createEmptyLog(directory, epoch));
    await diskWait.retry(() =>
      record.save({
        cluster: {
          id,
          name,
          introduction: { configurationIndex, term, epoch, atMs: this.#options.clock.dateMs(), members },
        },
        members,
        epoch,
        repair: { ...repair, letIn: true },
      }),
    );
  }

  /**
   * Completes the repair, once this laptop has caught up and regained its role.
   *
   * @param isRedundant whether the cluster has everything in the old files, which could otherwise outlive an erasure
   */
  async finish(isRedundant = false): Promise<void> {
    const { record, directory } = this.#options;
    const { repair } = requireRepair(record.file);
    if (isRedundant && repair.damage !== null)
      await deleteRepairedFiles(directory, repair.keptIn).catch((error: unknown) => {
        logger.warn(`the damaged files could not be deleted: ${messageOf(error)}`);
      });
    await record.save((file) => ({ repair: undefined, ...archivedCopyOfRejoin(file, isRedundant) }));
  }

  async #archiveFiles({ keptIn, over }: RepairRecord): Promise<void> {
    const { directory } = this.#options;
    const { logPath, snapshotsPath, outboxPath } = directory;
    // Pending edits do not apply to another epoch's notes.
    const edits = over?.decided === true ? [outboxPath] : [];
    await moveToArchive(directory, [...edits, snapshotsPath, logPath], keptIn);
    // Keep the images, because the other members may lack them, and link them into the archive, which needs them too.
    if (over?.decided === true) await linkAttachments(directory.files, directory.path, keptIn);
  }
}

function requireRepair({ cluster, repair }: MemberFile): {
  readonly cluster: NonNullable<MemberFile['cluster']>;
  readonly repair: RepairRecord;
} {
  if (cluster === null || repair === undefined) throw new Error('no repair is in progress');
  return { cluster, repair };
}

/** Returns `kept` with a finished rejoin's archive added, or `{}` if there was no rejoin. */
export function archivedCopyOfRejoin({ repair, kept }: MemberFile, isRedundant = false): Pick<MemberFile, 'kept'> {
  const copy = repair?.letIn === true ? copyBeingMerged(repair) : null;
  return copy === null ? {} : { kept: withArchivedCopy(kept, isRedundant ? { ...copy, isRedundant } : copy) };
}

/** Returns the archived copy of an unfinished rejoin, which `member.json` does not list yet. */
export function copyBeingMerged(repair: RepairRecord | undefined): ArchivedCopyRecord | null {
  // Damaged files are in `damaged/` and not in the archive.
  if (repair?.over?.decided !== true || repair.damage !== null) return null;
  const { keptIn, over, sinceMs: atMs } = repair;
  return { folder: basename(keptIn), cameOver: true, clusterName: over.from, by: null, atMs };
}

/** Limits the list in `member.json`. The files of older clusters stay on disk. */
export const maxArchivedCopies = 50;

export function withArchivedCopy(
  kept: readonly ArchivedCopyRecord[] = [],
  added: ArchivedCopyRecord,
): readonly ArchivedCopyRecord[] {
  return [...kept, added].slice(-maxArchivedCopies);
}
