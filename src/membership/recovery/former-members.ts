import type { RecoveryLine } from '../../api/contract.ts';
import type { Network } from '../../network/network.ts';
import { ownRegisters } from '../../notes/state/registers.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { isMember } from '../../raft/configuration.ts';
import { asMemberId, type MemberId } from '../../raft/types.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import type { ClusterEvents } from '../../rpc/cluster-events.ts';
import { ApiError } from '../../rpc/errors.ts';
import { fingerprint } from '../../rpc/names.ts';
import type { RecoveryFacts } from '../../storage/types.ts';
import type { MemberDirectory } from '../peers/member-directory.ts';
import type { MajorityRecovery } from './majority-recovery.ts';
import { encodeFacts, withBlocked, withoutLaptops } from './recovery-facts.ts';

export interface FormerMembersOptions {
  readonly network: Pick<Network, 'self'>;
  readonly notes: Pick<NotesState, 'register'>;
  readonly consensus: Pick<NotesConsensus, 'status' | 'run'>;
  readonly recovery: Pick<MajorityRecovery, 'epoch' | 'facts' | 'nearbyOfEarlierEpochs'>;
  readonly directory: Pick<MemberDirectory, 'nameOf' | 'labelOf'>;
  /** Looks up laptops that joined with a room invite. */
  readonly guests: { find(member: MemberId): { readonly invite: string } | undefined };
  readonly events: Pick<ClusterEvents, 'notice' | 'updateStatus'>;
}

const settleTimeoutMs = 15_000;

/**
 * The members that a recovery left out. Each may rejoin once without approval, unless it was a guest or has been
 * blocked.
 */
export class FormerMembers {
  readonly #options: FormerMembersOptions;
  /**
   * The former members that have rejoined. Only used for status reports, so it omits any that did so before the
   * snapshot loaded at startup.
   */
  readonly #returned = new Set<MemberId>();

  constructor(options: FormerMembersOptions) {
    this.#options = options;
  }

  /** The laptops that have neither returned nor been blocked. */
  all(): MemberId[] {
    const { former = [] } = this.#options.recovery.facts() ?? {};
    return former.map(asMemberId).filter((peer) => !this.#isMember(peer));
  }

  /** True for a laptop that has neither returned nor been blocked. */
  has(peer: MemberId): boolean {
    return this.#isListed(peer) && !this.#isMember(peer);
  }

  mayReturn(peer: MemberId): boolean {
    return this.has(peer) && this.#options.guests.find(peer) === undefined;
  }

  /** True for a laptop that was blocked, and has not been let in since. */
  isBlocked(peer: MemberId): boolean {
    return this.#options.recovery.facts()?.blocked?.includes(peer) === true;
  }

  /** Blocks these laptops, so that they need an invite or approval like any stranger. Throws ApiError. */
  bar(peers: readonly MemberId[], timeoutMs: number): Promise<void> {
    return this.#change(() => peers.filter((peer) => this.#isListed(peer)), withBlocked, timeoutMs);
  }

  /** Applies `edit` until no laptop is `pending`. That takes several attempts if another member writes concurrently. */
  async #change(
    pending: () => readonly MemberId[],
    edit: (facts: RecoveryFacts, peers: readonly MemberId[]) => RecoveryFacts,
    timeoutMs: number,
  ): Promise<void> {
    const { notes, consensus, recovery, events } = this.#options;
    while (pending().length > 0) {
      const facts = recovery.facts();
      if (facts === null) return;
      const name = ownRegisters.recovery;
      const value = encodeFacts(edit(facts, pending()));
      const command = { type: 'compare-and-set-register', name, expected: notes.register(name), value } as const;
      const { outcome } = await consensus.run(command, 'The list of earlier laptops', timeoutMs);
      if (outcome.type === 'no-effect' && outcome.reason !== 'not-equal') {
        throw new ApiError('refused', 'This laptop is not allowed to block other laptops. Nothing was changed.');
      }
    }
    events.updateStatus();
  }

  /** The former members that joined with this room invite. */
  guestsOf(invite: string): MemberId[] {
    return this.all().filter((peer) => this.#options.guests.find(peer)?.invite === invite);
  }

  /** Called when an admission is committed. */
  admitted(member: MemberId, isReplay: boolean): void {
    const { network, directory, events } = this.#options;
    if (!this.#isListed(member)) return;
    this.#returned.add(member);
    const isNews = !isReplay && member !== network.self;
    if (isNews) events.notice({ type: 'came-back', member, memberName: directory.nameOf(member) });
  }

  /** Ends `peer`'s right to rejoin after this laptop has admitted or removed it, and its block after an admission. */
  settle(peer: MemberId): void {
    const isPending = (): boolean => this.#isListed(peer) || (this.isBlocked(peer) && this.#isMember(peer));
    this.#change(() => (isPending() ? [peer] : []), withoutLaptops, settleTimeoutMs).catch((error: unknown) => {
      // This is retried if the member is later removed.
      if (!(error instanceof ApiError)) throw error;
    });
  }

  line(): RecoveryLine | null {
    const { network, recovery, directory } = this.#options;
    const facts = recovery.facts();
    if (facts === null) return null;
    const seen = recovery.nearbyOfEarlierEpochs();
    const laptop = (member: MemberId) => ({
      member,
      fingerprint: fingerprint(member),
      name: directory.nameOf(member),
      ...directory.labelOf(member),
    });
    return {
      by: facts.by === network.self ? directory.nameOf(facts.by) : facts.byName,
      bySelf: facts.by === network.self,
      atMs: facts.atMs,
      former: this.all().map((member) => ({
        ...laptop(member),
        seen: seen.includes(member),
        needsApproval: !this.mayReturn(member),
      })),
      returned: [...this.#returned].filter((member) => this.#isMember(member)).map(laptop),
    };
  }

  #isListed(peer: MemberId): boolean {
    return this.#options.recovery.facts()?.former.includes(peer) === true;
  }

  #isMember(peer: MemberId): boolean {
    return isMember(this.#options.consensus.status().configuration, peer);
  }
}
