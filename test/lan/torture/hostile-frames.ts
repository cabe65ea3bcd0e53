import { randomBytes } from 'node:crypto';
import { encodeCommand } from '../../../src/replica/raft/command-codec.ts';
import { decodePeerFrame, encodePeerFrame } from '../../../src/network/codec/frame-codec.ts';
import type { PeerFrame } from '../../../src/network/types.ts';
import type { Command } from '../../../src/notes/types.ts';
import {
  asEventId,
  asLogIndex,
  asMemberId,
  asRequestId,
  asSequence,
  asTerm,
  type MemberId,
  type Message,
  type MessageBody,
} from '../../../src/raft/types.ts';
import type { HostileDrafts } from './hostile-drafts.ts';
import type { HostileValues } from './hostile-values.ts';

type MessageType = MessageBody['type'];
type Excluded = 'append-request' | 'snapshot-offer' | 'timeout-now' | 'transfer-request';
type Fields<Type extends MessageType> = Omit<Extract<MessageBody, { type: Type }>, 'type' | 'term'>;

/** The cluster's current state, used to keep the random values plausible. */
export interface ClusterState {
  readonly term: number;
  readonly lastIndex: number;
  readonly members: readonly MemberId[];
}

/**
 * Generates random frames of a hostile member. Excludes attacks that no Raft cluster can resist (docs/development/protocol.md, "A
 * malicious member"): sending entries without having won an election, acknowledging entries that were not stored, and
 * voting twice. Also excludes requests that every member may send: removing members and transferring leadership.
 */
export class HostileFrames {
  readonly #values: HostileValues;
  readonly #drafts: HostileDrafts;
  readonly #self: MemberId;
  #sequence = 1_000 * 2 ** 32;

  constructor(values: HostileValues, self: MemberId, drafts: HostileDrafts) {
    this.#values = values;
    this.#drafts = drafts;
    this.#self = self;
  }

  /** Returns the next frame, which may be damaged. */
  next(cluster: ClusterState): Uint8Array {
    for (;;) {
      const bytes =
        this.#values.random() < 0.01 ? new Uint8Array(randomBytes(this.#values.below(200))) : this.#encoded(cluster);
      if (bytes !== null && !isExcluded(bytes)) return bytes;
    }
  }

  #encoded(cluster: ClusterState): Uint8Array | null {
    try {
      const bytes = encodePeerFrame(this.#frame(cluster));
      return this.#values.random() < 0.03 ? this.#values.damaged(bytes) : bytes;
    } catch {
      return null; // the random value cannot be encoded
    }
  }

  #frame(cluster: ClusterState): PeerFrame {
    const index = (): ReturnType<typeof asLogIndex> => asLogIndex(this.#values.number(cluster.lastIndex));
    const member = (): MemberId => this.#member(cluster);
    const request = {
      peer: member(),
      name: this.#values.text(),
      addresses: [this.#values.text()],
      isRepair: false,
      code: '123456',
    };
    const others: { readonly [Type in PeerFrame['type']]: (() => unknown) | null } = {
      raft: null,
      'draft-part': null, // see HostileDrafts
      'draft-receipt': this.#values.random() < 0.1 ? () => ({ size: this.#values.number(1) }) : null,
      condition: () => ({ disk: this.#values.one(['ok', 'low', 'full']) }),
      images: () => {
        const name = (): string => this.#values.one([`${'0'.repeat(64)}.png`, this.#values.text()]);
        const image = {
          name: name(),
          bytes: this.#values.below(2 ** 25),
          width: this.#values.below(9),
          height: this.#values.below(9),
        };
        return { added: [image], removed: [name()] };
      },
      'join-asked': () => ({ request }),
      'join-withdrawn': () => ({ peer: member() }),
      progress: () => ({ matches: [{ member: member(), matchIndex: index() }] }),
      membership: () => ({
        configurationIndex: index(),
        members: [{ member: member(), name: this.#values.text(), addresses: [this.#values.text()] }],
      }),
      'snapshot-wanted': () => ({ request: this.#values.number(0), atLeast: index() }),
      'start-known': () => ({
        latest: { session: this.#values.number(1), proof: this.#values.text() },
        isPair: this.#values.random() < 0.5,
      }),
      presence: () => ({
        place: {
          note: this.#values.one(['0'.repeat(32), this.#values.text()]),
          version: this.#values.number(0),
          anchor: this.#values.number(0),
          head: this.#values.number(0),
        },
      }),
      started: () => ({ start: { session: this.#values.number(1), proof: this.#values.text() } }),
    };
    const type = this.#values.one(Object.keys(others) as PeerFrame['type'][]);
    const fields = this.#values.random() < 0.6 ? null : others[type];
    if (fields === null) return { type: 'raft', message: this.#message(cluster) };
    return { type, ...(fields() as object) } as PeerFrame;
  }

  #message(cluster: ClusterState): Message {
    const index = (): ReturnType<typeof asLogIndex> => asLogIndex(this.#values.number(cluster.lastIndex));
    const term = (): ReturnType<typeof asTerm> => asTerm(this.#values.number(cluster.term));
    const id = (): ReturnType<typeof asRequestId> => asRequestId(this.#values.number(1));
    const round = this.#values.number(1);
    const messages: { readonly [Type in Exclude<MessageType, Excluded>]: () => Fields<Type> } = {
      'pre-vote-request': () => ({ lastLogIndex: index(), lastLogTerm: term() }),
      'pre-vote-response': () => ({ granted: false, askedTerm: term() }),
      'vote-request': () => ({ lastLogIndex: index(), lastLogTerm: term() }),
      'vote-response': () => ({ granted: false }),
      'append-accepted': () => ({ matchIndex: asLogIndex(0), round }),
      'append-rejected': () => ({ rejectedIndex: index(), conflictIndex: index(), conflictTerm: term(), round }),
      'snapshot-accepted': () => ({ session: this.#values.number(1), round }),
      propose: () => ({ commands: this.#commands(cluster) }),
      'propose-held': () => ({ reason: this.#values.one(['leadership-transfer', 'disk-full']) }),
      'change-request': () => ({
        request: id(),
        changes: [{ type: 'add-learner', member: asMemberId(this.#values.text()) }],
      }),
      'change-response': () => ({ request: id(), outcome: { type: 'already' } }),
      'transfer-response': () => ({ request: id(), outcome: { type: 'already' } }),
      'read-request': () => ({ request: id() }),
      'read-response': () => ({ request: id(), readIndex: index() }),
    };
    const type = this.#values.one(Object.keys(messages) as (keyof typeof messages)[]);
    const header = {
      epoch: this.#values.random() < 0.9 ? 0 : this.#values.number(0),
      event: asEventId(1),
      term: term(),
    };
    return { type, ...header, ...messages[type]() } as Message;
  }

  #commands(cluster: ClusterState): Fields<'propose'>['commands'] {
    return Array.from({ length: 1 + this.#values.below(5) }, () => {
      const payload = encodeCommand(this.#command(cluster));
      const sequence = asSequence(this.#values.random() < 0.9 ? (this.#sequence += 1) : this.#values.number(1));
      return { sequence, payload: this.#values.random() < 0.3 ? this.#values.damaged(payload) : payload };
    });
  }

  /** Excludes changes of the notes and registers that the clients use, because every member may change them. */
  #command(cluster: ClusterState): Command {
    const note = Buffer.from(randomBytes(16)).toString('hex');
    const commands: readonly Command[] = [
      { type: 'create-note', note: this.#values.one([note, this.#values.text()]), title: this.#values.text() },
      { type: 'rename-note', note, title: this.#values.text(), sequence: this.#values.number(1) },
      { type: 'delete-note', note, base: 0, sequence: 1 },
      {
        type: 'set-register',
        name: `mallory/${this.#values.below(20_000)}`,
        value: new Uint8Array(this.#values.below(100)),
      },
      { type: 'set-register', name: 'raftpad/recovery', value: new Uint8Array(randomBytes(this.#values.below(100))) },
      { type: 'create-invite', invite: note, publicKey: new Uint8Array(32), durationMs: this.#values.number(0) },
      { type: 'claim-invite', invite: note, newcomer: this.#member(cluster) },
      { type: 'name-cluster', name: this.#values.text() },
      {
        type: 'introduce-member',
        member: this.#member(cluster),
        name: this.#values.text(),
        addresses: [this.#values.text()],
        featureLevel: this.#values.number(1),
      },
      { type: 'raise-feature-level', level: this.#values.number(1) },
      this.#drafts.command(),
    ];
    return this.#values.one(commands);
  }

  #member({ members }: ClusterState): MemberId {
    return this.#values.random() < 0.7 ? this.#values.one([...members, this.#self]) : asMemberId(this.#values.text());
  }
}

const excluded: readonly Excluded[] = ['append-request', 'snapshot-offer', 'timeout-now', 'transfer-request'];

/** Checks the encoded frame, because damage can turn any frame into an excluded one. */
function isExcluded(bytes: Uint8Array): boolean {
  try {
    const frame = decodePeerFrame(bytes);
    if (frame.type !== 'raft') return false;
    const { message } = frame;
    if (message.type === 'append-accepted') return message.matchIndex > 0;
    if (message.type === 'vote-response' || message.type === 'pre-vote-response') return message.granted;
    if (message.type === 'change-request') return message.changes.some(({ type }) => type !== 'add-learner');
    return (excluded as readonly MessageType[]).includes(message.type);
  } catch {
    return false;
  }
}
