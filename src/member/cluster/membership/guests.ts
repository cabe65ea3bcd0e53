import { isMember, membersOf } from '../../../raft/configuration.ts';
import type { MemberId } from '../../../raft/types.ts';
import { ApiError } from '../../errors.ts';
import type { Consensus } from '../../raft/consensus.ts';
import type { AdmissionRecord, Guest } from './admission-record.ts';

/** The number of former guests that the log remembers. The oldest go first. */
const mostFormer = 100;
const transferTimeoutMs = 1_500;

type GuestsConsensus = Pick<Consensus, 'status' | 'change' | 'transferLeadership'>;

/** The members that joined with an invite for a room. They have the rights of all members, and can be removed together. */
export class Guests {
  readonly #self: MemberId;
  readonly #record: AdmissionRecord;
  readonly #consensus: GuestsConsensus;

  constructor(self: MemberId, record: AdmissionRecord, consensus: GuestsConsensus) {
    this.#self = self;
    this.#record = record;
    this.#consensus = consensus;
  }

  /** Returns the guests of an invite that are members now, in the order of their arrival. */
  of(invite: string): readonly MemberId[] {
    const { configuration } = this.#consensus.status();
    const listed = this.#record.read().guests.filter((guest) => guest.invite === invite);
    return listed.map(({ member }) => member).filter((member) => isMember(configuration, member));
  }

  /** Returns the entry of a present or former guest. */
  find(member: MemberId): Guest | undefined {
    return this.#record.read().guests.find((guest) => guest.member === member);
  }

  /**
   * Records how laptops join. Call this before their admission, so that a crash leaves no unknown guest.
   *
   * @param invite an invite for a room. Null: the laptops join in another way, and are no guests any more
   * @throws ApiError
   */
  async expect(newcomers: readonly MemberId[], invite: string | null): Promise<void> {
    if (invite === null && newcomers.every((member) => this.find(member) === undefined)) return;
    const added = invite === null ? [] : newcomers.map((member) => ({ member, invite, hasJoined: false }));
    await this.#record.change((record) => {
      const members = new Set(membersOf(this.#consensus.status().configuration));
      const guests = [...record.guests.filter(({ member }) => !newcomers.includes(member)), ...added];
      const forgotten = guests.filter(({ member }) => !members.has(member)).slice(0, -mostFormer);
      return { ...record, guests: guests.filter((guest) => !forgotten.includes(guest)) };
    });
  }

  /** Removes the guests of an invite in one change of membership, and returns them. Throws ApiError. */
  async remove(invite: string, timeoutMs: number): Promise<readonly MemberId[]> {
    const deadlineMs = performance.now() + timeoutMs;
    const guests = this.of(invite);
    if (guests.length === 0) return guests;
    const { leader } = this.#consensus.status();
    if (leader !== null && guests.includes(leader)) {
      // Left to itself, the leader would probably choose another guest. After a failure, it steps down after its removal.
      await this.#consensus
        .transferLeadership(this.#self, Math.min(timeoutMs, transferTimeoutMs))
        .catch((error: unknown) => {
          if (!(error instanceof ApiError)) throw error;
        });
    }
    const changes = guests.map((member) => ({ type: 'remove', member }) as const);
    await this.#consensus.change(changes, Math.max(1, deadlineMs - performance.now()));
    return guests;
  }
}
