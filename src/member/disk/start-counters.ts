import { createHmac } from 'node:crypto';
import type { PeerFrame, Start } from '../../network/types.ts';
import type { MemberId } from '../../raft/types.ts';
import type { KnownStart } from '../../storage/types.ts';
import type { MemberRecord } from '../shared/member-record.ts';

type StartKnownFrame = Extract<PeerFrame, { type: 'start-known' }>;

/**
 * Detects that an older copy of this laptop's data directory was restored. Such a laptop has forgotten its votes and the
 * entries that it acknowledged, so it must not continue as the same voter.
 *
 * Members count their starts and remember each other's latest counter. Each stream begins with a `start-known` frame: the
 * latest start that the sender knows of the receiver. If the receiver's own counter is lower, its directory is an older
 * copy. A member ignores consensus messages of a peer until this comparison. So it neither votes for the peer nor
 * acknowledges its entries before, and does not wait for members that are away.
 */
export class StartCounters {
  readonly #record: Pick<MemberRecord, 'file'>;
  readonly #key: Uint8Array;
  readonly #compared = new Set<MemberId>();
  readonly #others: Map<string, KnownStart>;
  #foundSession: number;

  /** @param key this member's private key. It proves a start, so that no other member can invent one. */
  constructor(record: Pick<MemberRecord, 'file' | 'foundSession'>, key: Uint8Array) {
    this.#record = record;
    this.#key = key;
    this.#foundSession = record.foundSession;
    this.#others = new Map((record.file.starts ?? []).map((start) => [start.member, start]));
  }

  latestOf(peer: MemberId): Start | null {
    return this.#others.get(peer) ?? null;
  }

  ofAll(members: readonly { readonly member: string }[]): readonly KnownStart[] {
    return members.flatMap(({ member }) => this.#others.get(member) ?? []);
  }

  heard(member: MemberId, { session, proof }: Start): void {
    // Starts count from 1, and `member.json` accepts no others.
    if (session >= 1) this.#others.set(member, { member, session, proof });
  }

  own(): Start {
    const { session } = this.#record.file;
    return { session, proof: this.#prove(session) };
  }

  hasCompared(peer: MemberId): boolean {
    return this.#compared.has(peer);
  }

  /** Returns the later session that `peer` knows and this data directory has forgotten. Null: none. */
  compare(peer: MemberId, { latest }: StartKnownFrame): number | null {
    // Later frames may contain a start of this process, which is no sign of a restored copy.
    if (this.#compared.has(peer)) return null;
    const isForgotten =
      latest !== null && latest.session > this.#foundSession && latest.proof === this.#prove(latest.session);
    if (!isForgotten) {
      this.#compared.add(peer);
      return null;
    }
    this.#foundSession = latest.session;
    return latest.session;
  }

  #prove(session: number): string {
    return createHmac('sha256', this.#key).update(`raftpad start ${session}`).digest('hex').slice(0, 32);
  }
}
