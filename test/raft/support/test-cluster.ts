import type { MemberId, Message } from '../../../src/raft/types.ts';
import { seededRandom } from '../../support/seeded-random.ts';
import { TestMember, electionTimeoutMs, type MemberOptions } from './test-member.ts';

export interface Envelope {
  readonly from: MemberId;
  readonly to: MemberId;
  readonly message: Message;
}

/**
 * A few cores, and the messages between them. Nothing happens by itself: each test decides which messages arrive and
 * whose time passes. Disks finish immediately.
 */
export class TestCluster {
  readonly members = new Map<MemberId, TestMember>();
  /** Messages for which this function returns true are lost. */
  isLost: (envelope: Envelope) => boolean = () => false;
  deliveredCount = 0;
  readonly #cutLinks = new Set<string>();

  /** @param differing the options that only one member has, such as its log */
  constructor(
    ids: readonly MemberId[],
    differing: Partial<Record<MemberId, MemberOptions>> = {},
    common: MemberOptions & { readonly seed?: number } = {},
  ) {
    const { seed = 0, ...options } = common;
    ids.forEach((self, position) => {
      const random = seededRandom(1 + position + seed * ids.length);
      this.members.set(self, new TestMember({ voters: ids, random, ...options, ...differing[self], self }));
      this.of(self).step({ type: 'tick' });
    });
  }

  /** Creates a cluster in which `leader` was elected and all others follow it. */
  static ledBy(leader: MemberId, ...options: ConstructorParameters<typeof TestCluster>): TestCluster {
    const cluster = new TestCluster(...options);
    cluster.campaign(leader);
    if (cluster.of(leader).status.role !== 'leader') throw new Error(`${leader} was not elected`);
    return cluster;
  }

  of(id: MemberId): TestMember {
    const member = this.members.get(id);
    if (member === undefined) throw new Error(`${id} is not in this cluster`);
    return member;
  }

  get leaders(): MemberId[] {
    return [...this.members.keys()].filter((id) => this.of(id).status.role === 'leader');
  }

  /** Removes and returns every member's outgoing messages. */
  takeMessages(): Envelope[] {
    return [...this.members].flatMap(([from, member]) => {
      const envelopes = member.sends().map(({ to, message }) => ({ from, to, message }));
      member.clear();
      return envelopes;
    });
  }

  deliver(envelopes: readonly Envelope[]): void {
    for (const envelope of envelopes) {
      const { from, to, message } = envelope;
      if (this.isLost(envelope) || this.#cutLinks.has(link(from, to))) continue;
      this.deliveredCount += 1;
      this.members.get(to)?.step({ type: 'message', from, message });
    }
  }

  /** Delivers all messages and the responses to them. */
  settle(): void {
    for (let turn = 0; turn < 200; turn += 1) {
      const envelopes = this.takeMessages();
      if (envelopes.length === 0) return;
      this.deliver(envelopes);
    }
    throw new Error('The members never stop sending messages.');
  }

  /** Lets time pass for all members. Messages arrive at the end of each step. */
  pass(ms: number, stepMs = 5): void {
    this.passUntil(() => false, ms, stepMs);
  }

  /** Lets time pass until the condition is true. Returns false if it is still false after `withinMs`. */
  passUntil(condition: () => boolean, withinMs: number, stepMs = 5): boolean {
    for (let passedMs = 0; passedMs < withinMs && !condition(); passedMs += stepMs) {
      for (const member of this.members.values()) member.pass(stepMs);
      this.settle();
    }
    return condition();
  }

  /** Expires this member's election timeout, but nobody else's. */
  campaign(id: MemberId): void {
    this.startCampaign(id);
    this.settle();
  }

  /** Starts a campaign without sending its messages. */
  startCampaign(id: MemberId): void {
    const member = this.of(id);
    for (let turn = 0; turn < 100 && member.sentOf('pre-vote-request').length === 0; turn += 1) member.pass(20);
  }

  /** Advances these members' clocks until they would grant a vote, without letting them campaign. */
  forgetLeader(...ids: readonly MemberId[]): void {
    for (const id of ids) this.of(id).pass(electionTimeoutMs);
    this.takeMessages();
  }

  /** All messages from and to these members are lost. */
  isolate(...ids: readonly MemberId[]): void {
    this.isLost = ({ from, to }) => ids.includes(from) || ids.includes(to);
  }

  heal(): void {
    this.isLost = () => false;
  }

  /** Permanently closes the connection between two members. Both notice. */
  disconnect(a: MemberId, b: MemberId): void {
    this.#cutLinks.add(link(a, b)).add(link(b, a));
    this.members.get(a)?.step({ type: 'peer-disconnected', peer: b });
    this.members.get(b)?.step({ type: 'peer-disconnected', peer: a });
  }

  /** Kills a member. The others notice its connections closing. */
  crash(id: MemberId): void {
    this.members.delete(id);
    for (const member of this.members.values()) member.step({ type: 'peer-disconnected', peer: id });
  }
}

function link(from: MemberId, to: MemberId): string {
  return `${from}>${to}`;
}
