import type { Results } from '../../api/contract.ts';
import { isMember, isObserver, membersOf } from '../../raft/configuration.ts';
import type { ConfigurationChange, MemberId } from '../../raft/types.ts';
import type { Clock } from '../../system/clock.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { AdmissionRecord, Guest } from './admission-record.ts';
import type { Removals } from './removals.ts';
import type { ConnectedPeers } from '../../consensus/connected-peers.ts';
import type { MajorityRecovery } from '../recovery/majority-recovery.ts';

/** How many former guests the log remembers. The oldest are dropped first. */
const maxFormer = 100;
/** How many used invites are remembered per guest, to keep the register small. */
const maxUsedInvites = 4;
const transferTimeoutMs = 1_500;

export interface GuestsOptions {
  readonly clock: Clock;
  readonly self: MemberId;
  readonly record: AdmissionRecord;
  readonly removals: Pick<Removals, 'around'>;
  readonly consensus: Pick<NotesConsensus, 'status' | 'change' | 'transferLeadership'>;
  readonly connected: Pick<ConnectedPeers, 'has'>;
  readonly recovery: Pick<MajorityRecovery, 'facts'>;
}

/** The room invite that a guest joins with, and the role that it grants. */
export type Room = Pick<Guest, 'invite' | 'isObserver'>;

/** The members that joined with a room invite, as voters or observers. They can be removed together. */
export class Guests {
  readonly #options: GuestsOptions;

  constructor(options: GuestsOptions) {
    this.#options = options;
  }

  /** Returns an invite's guests that are still members, in order of arrival. */
  of(invite: string): readonly MemberId[] {
    const { configuration } = this.#options.consensus.status();
    const listed = this.#options.record.read().guests.filter((guest) => guest.invite === invite);
    return listed.map(({ member }) => member).filter((member) => isMember(configuration, member));
  }

  /** Returns the record of a current or former guest. */
  find(member: MemberId): Guest | undefined {
    return this.#options.record.read().guests.find((guest) => guest.member === member);
  }

  /** Returns the room invites that a laptop has used, oldest first. */
  invitesUsedBy(member: MemberId): readonly string[] {
    const guest = this.find(member);
    if (guest === undefined) return [];
    return guest.hasJoined ? [...new Set([...guest.usedInvites, guest.invite])] : guest.usedInvites;
  }

  /** Returns the change that readmits a member that has lost its log. Call this before removing the member. */
  readmissionOf(member: MemberId): ConfigurationChange {
    const { configuration } = this.#options.consensus.status();
    const wasObserver = isMember(configuration, member)
      ? isObserver(configuration, member)
      : this.find(member)?.isObserver === true;
    return additionOf(member, wasObserver);
  }

  /**
   * Records how laptops are joining. Call this before admitting them, so that a crash cannot leave an unrecorded guest.
   *
   * @param room null if they are joining some other way, in which case they stop being guests
   * @throws ApiError
   */
  async expect(newcomers: readonly MemberId[], room: Room | null): Promise<void> {
    if (room === null && newcomers.every((member) => this.find(member) === undefined)) return;
    const usedBy = (member: MemberId) =>
      this.invitesUsedBy(member)
        .filter((invite) => invite !== room?.invite)
        .slice(-maxUsedInvites);
    const added =
      room === null
        ? []
        : newcomers.map((member) => ({ member, ...room, hasJoined: false, usedInvites: usedBy(member) }));
    await this.#options.record.change((record) => {
      // If we forgot a guest from before a recovery, it could rejoin without approval.
      const { former = [] } = this.#options.recovery.facts() ?? {};
      const members = new Set([...membersOf(this.#options.consensus.status().configuration), ...former]);
      const guests = [...record.guests.filter(({ member }) => !newcomers.includes(member)), ...added];
      const forgotten = guests.filter(({ member }) => !members.has(member)).slice(0, -maxFormer);
      return { ...record, guests: guests.filter((guest) => !forgotten.includes(guest)) };
    });
  }

  /** Removes an invite's guests in a single membership change. Throws ApiError. */
  async remove(invite: string, timeoutMs: number): Promise<Results['removeGuests']> {
    const { self, consensus, removals } = this.#options;
    const deadlineMs = this.#options.clock.awakeMs() + timeoutMs;
    const leftMs = (): number => Math.max(1, deadlineMs - this.#options.clock.awakeMs());
    const guests = this.of(invite);
    const staying = this.#neededForMajority(guests);
    const removed = guests.filter((guest) => !staying.includes(guest));
    const { leader } = consensus.status();
    if (leader !== null && removed.includes(leader)) {
      // Left to itself, the leader would probably pick another guest. If the transfer fails, it steps down once it is
      // removed.
      await consensus.transferLeadership(self, Math.min(timeoutMs, transferTimeoutMs)).catch((error: unknown) => {
        if (!(error instanceof ApiError)) throw error;
      });
    }
    const changes = removed.map((member) => ({ type: 'remove', member }) as const);
    if (changes.length > 0) await removals.around(removed, leftMs(), () => consensus.change(changes, leftMs()));
    return { removed, staying };
  }

  /**
   * Returns the fewest guests that must stay for a majority of the remaining voters to be online. Otherwise the removal
   * could not commit, and its joint configuration would depend on the guests indefinitely. The other voters outnumber
   * these guests, so they can remove them later on their own.
   */
  #neededForMajority(guests: readonly MemberId[]): MemberId[] {
    const { self, consensus, connected } = this.#options;
    const { voters } = consensus.status().configuration;
    const isHere = (voter: MemberId): boolean => voter === self || connected.has(voter);
    const others = voters.filter((voter) => !guests.includes(voter));
    const missing = others.length + 1 - 2 * others.filter(isHere).length;
    return voters.filter((voter) => guests.includes(voter) && isHere(voter)).slice(0, Math.max(0, missing));
  }
}

export function additionOf(member: MemberId, asObserver: boolean): ConfigurationChange {
  return asObserver ? { type: 'add-learner', member, isObserver: true } : { type: 'add-learner', member };
}
