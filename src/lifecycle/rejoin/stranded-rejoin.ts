import { join } from 'node:path';
import type { NearbyPeer } from '../../network/types.ts';
import { ownRegisters } from '../../notes/state/registers.ts';
import { sanitizeName } from '../../notes/text/names.ts';
import type { RepairRecord } from '../../storage/types.ts';
import type { Timer } from '../../system/clock.ts';
import { logger } from '../../system/logger.ts';
import { admissionsIn } from '../../membership/joining/admission-record.ts';
import { decodeFacts } from '../../membership/recovery/recovery-facts.ts';
import { readNotes } from '../../replica/disk/salvage-notes.ts';
import { messageOf } from '../../rpc/errors.ts';
import { fingerprint } from '../../rpc/names.ts';
import type { CurrentCluster, MemberParts } from '../current-cluster.ts';
import { archivedLog } from '../recovered-text/find-texts.ts';
import type { RejoinTarget } from '../repair/self-repair.ts';

/** Both methods are called within `CurrentCluster.transitions`. */
export interface RejoinControl {
  /** Returns to this laptop's own epoch, whose files are still in place. */
  abortRejoin(): Promise<void>;
  startRejoin(target: RejoinTarget): Promise<void>;
}

const checkIntervalMs = 2_000;
/** How long to wait before giving up on the target epoch. This is longer than a restart or an election takes. */
const patienceMs = 15_000;

/**
 * Unblocks a rejoin whose target epoch has been abandoned or lost. If this laptop has not been admitted yet, it returns
 * to its own notes and the user is asked again. Otherwise its files are already archived, so it rejoins whichever epoch
 * its colleagues are now in.
 */
export class StrandedRejoin {
  readonly #parts: MemberParts;
  readonly #current: CurrentCluster;
  readonly #control: RejoinControl;
  #timer: Timer | null = null;
  #strandedMs = 0;
  #isStopped = false;
  #colleagues: { readonly folder: string; readonly members: readonly string[] } | null = null;

  constructor(parts: MemberParts, current: CurrentCluster, control: RejoinControl) {
    this.#parts = parts;
    this.#current = current;
    this.#control = control;
    parts.events.statusChanged.listen(() => this.#schedule());
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #schedule(): void {
    if (this.#isStopped || this.#rejoin() === null) return;
    this.#timer ??= this.#parts.clock.after(checkIntervalMs, () => void this.#check()).unref();
  }

  async #check(): Promise<void> {
    try {
      await this.#current.transitions.run(() => this.#freeIfStranded());
    } catch (error) {
      logger.warn(`a stranded rejoin could not be ended: ${messageOf(error)}`);
    }
    this.#timer = null;
    this.#schedule();
  }

  async #freeIfStranded(): Promise<void> {
    const wayOut = await this.#wayOut();
    this.#strandedMs = wayOut === null ? 0 : this.#strandedMs + checkIntervalMs;
    if (wayOut === null || this.#strandedMs < patienceMs || this.#isStopped) return;
    this.#strandedMs = 0;
    await (wayOut === 'back' ? this.#control.abortRejoin() : this.#control.startRejoin(wayOut));
  }

  /** Returns null if the rejoin can still succeed, or if there is nowhere else to go. */
  async #wayOut(): Promise<RejoinTarget | 'back' | null> {
    const repair = this.#rejoin();
    const leader = this.#current.cluster?.parts.consensus.status().leader ?? null;
    if (repair?.over === undefined || leader !== null) return null;
    const { epoch, decided } = repair.over;
    const nearby = this.#parts.network.nearby();
    const targets = nearby.filter(({ peer }) => repair.members.some(({ member }) => member === peer));
    if (targets.some((laptop) => this.#epochOf(laptop) === epoch && canAdmit(laptop))) return null;
    if (!decided) return targets.length > 0 ? 'back' : null;
    // The admitting member decides which notes this laptop gets, and receives its text, so strangers never count.
    const colleagues = await this.#colleaguesIn(repair.keptIn);
    const known = new Set([...targets, ...nearby.filter(({ peer }) => colleagues.includes(peer))]);
    return this.#targetAmong([...known].filter(canAdmit));
  }

  #targetAmong(candidates: readonly NearbyPeer[]): RejoinTarget | null {
    const epoch = candidates.map((laptop) => this.#epochOf(laptop)).find((each) => each !== undefined);
    const laptops = candidates
      .filter((laptop) => this.#epochOf(laptop) === epoch)
      .map(({ peer, name }) => ({ member: peer, name: sanitizeName(name, fingerprint(peer)) }));
    const [first] = laptops;
    if (epoch === undefined || first === undefined) return null;
    // Keep the flag, because an epoch that has already approved this laptop would now treat it as an ordinary member.
    return { epoch, by: first.name, laptops, needsApproval: this.#rejoin()?.over?.needsApproval };
  }

  #epochOf({ cluster }: NearbyPeer): number | undefined {
    return cluster?.id === this.#parts.record.file.cluster?.id ? cluster?.epoch : undefined;
  }

  /** Returns the laptops that the archived epoch would have let in. */
  async #colleaguesIn(folder: string): Promise<readonly string[]> {
    if (this.#colleagues?.folder === folder) return this.#colleagues.members;
    const { directory } = this.#parts;
    const log = await archivedLog(folder, directory.files);
    const { notes } = await readNotes(join(folder, 'snapshots'), log, Infinity, directory);
    const { former = [] } = decodeFacts(notes.register(ownRegisters.recovery)) ?? {};
    const { guests } = admissionsIn(notes);
    const members = [...notes.members, ...former].filter((laptop) => !guests.some(({ member }) => member === laptop));
    this.#colleagues = { folder, members };
    return members;
  }

  #rejoin(): RepairRecord | null {
    const { repair } = this.#parts.record.file;
    return repair?.over === undefined ? null : repair;
  }
}

function canAdmit({ cluster }: NearbyPeer): boolean {
  return cluster !== null && cluster.hasMajority !== false && cluster.isObserver !== true;
}
