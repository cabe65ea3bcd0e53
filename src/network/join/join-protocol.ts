import { randomBytes } from 'node:crypto';
import type { Connection, Stream } from '@libp2p/interface';
import type { MemberId } from '../../raft/types.ts';
import { DecodeError } from '../../wire/checks.ts';
import { longDialTimeouts } from '../transport/dialing.ts';
import { reasonOf, UnreachableError } from '../errors.ts';
import { FrameConversation } from '../transport/frame-conversation.ts';
import {
  nonceBytes,
  decodeJoinReply,
  encodeJoinAsk,
  encodeJoinReveal,
  fieldLimits,
  type JoinAsk,
  type JoinReply,
} from '../codec/frame-codec.ts';
import type { Host } from '../transport/host.ts';
import { JoinResponder } from './join-responder.ts';
import { commitmentTo, isCommittedTo, joinCode } from './verification-code.ts';
import { maxApprovalBytes } from '../shared/approval-size.ts';
import type { MisbehaviourReporter } from '../shared/misbehaviour-reporter.ts';
import { timeout } from '../shared/timeout.ts';
import { networkLimits } from '../protocols.ts';
import type { JoinAnswer, LocalMember, RequestHandler } from '../types.ts';

/** The member that receives the request. */
interface Target {
  readonly peer: MemberId;
  readonly addresses: readonly string[];
}

/**
 * The newcomer's side of `/raftpad/join/3`. It sends the request, agrees on a verification code with the member, and
 * waits for someone to decide. `JoinResponder` is the member's side.
 */
export class JoinProtocol {
  readonly #host: Host;
  readonly #member: LocalMember;
  readonly #notices: MisbehaviourReporter;
  readonly #responder: JoinResponder;

  constructor(
    host: Host,
    member: LocalMember,
    requests: Pick<RequestHandler, 'onJoinRequest'>,
    notices: MisbehaviourReporter,
  ) {
    this.#host = host;
    this.#member = member;
    this.#notices = notices;
    this.#responder = new JoinResponder(host, member, requests, notices);
  }

  async start(): Promise<void> {
    const handler = (stream: Stream, connection: Connection): void => void this.#responder.serve(stream, connection);
    const limits = { maxInboundStreams: 2, maxOutboundStreams: 2 };
    await this.#host.libp2p.handle(this.#host.protocols.join, handler, limits);
  }

  stop(): void {
    this.#responder.stop();
  }

  /** Asks to join, passing the verification code to `onCode` for display. Throws UnreachableError. */
  async ask(
    target: Target,
    { clusterId, epoch, lostLaptop }: Pick<JoinAsk, 'clusterId' | 'epoch' | 'lostLaptop'>,
    onCode: (code: string) => void,
    signal: AbortSignal,
  ): Promise<JoinAnswer> {
    const parties = { clusterId, asker: this.#host.self, member: target.peer };
    const nonce = randomBytes(nonceBytes);
    const commitment = commitmentTo(nonce, 'asker', parties);
    return await this.#converse(target, signal, async (conversation, untilDecided) => {
      conversation.send(this.#request({ clusterId, epoch, lostLaptop, isRepair: false, commitment }));
      const first = await nextReply(conversation, untilDecided);
      if (first.type === 'answer') return first.answer;
      if (first.type !== 'commitment') throw new DecodeError('a nonce came before the commitment');
      // From here on, the peer learns the code before we do, so an aborted exchange counts as one of its attempts.
      conversation.send(encodeJoinReveal(nonce));
      const second = await nextReply(conversation, untilDecided);
      if (second.type !== 'nonce' || !isCommittedTo(first.commitment, second.nonce, 'member', parties)) {
        throw new DecodeError('the nonce does not match its commitment');
      }
      onCode(joinCode(parties, { asker: nonce, member: second.nonce }));
      return await decision(conversation, untilDecided);
    });
  }

  /** Requests a repair, which needs no approval. Throws UnreachableError. */
  async askForRepair(
    target: Target,
    { clusterId, epoch }: Pick<JoinAsk, 'clusterId' | 'epoch'>,
    signal: AbortSignal,
  ): Promise<JoinAnswer> {
    return await this.#converse(target, signal, async (conversation, untilDecided) => {
      conversation.send(this.#request({ clusterId, epoch, isRepair: true, commitment: null }));
      return await decision(conversation, untilDecided);
    });
  }

  #request(ask: Omit<JoinAsk, 'name' | 'addresses'>): Uint8Array {
    const addresses = this.#host.addresses().slice(0, fieldLimits.addresses);
    return encodeJoinAsk({ ...ask, name: this.#member.hello().name, addresses });
  }

  async #converse(
    { peer, addresses }: Target,
    signal: AbortSignal,
    talk: (conversation: FrameConversation, untilDecided: AbortSignal) => Promise<JoinAnswer>,
  ): Promise<JoinAnswer> {
    // Slightly longer than the member's timeout, so that its answer arrives first.
    using timed = timeout(signal, networkLimits.joinTimeoutMs + 5_000);
    let stream: Stream | null = null;
    try {
      const connection = await this.#host.connect(peer, addresses, timed.signal, longDialTimeouts);
      stream = await connection.newStream(this.#host.protocols.join, { signal: timed.signal });
      const conversation = new FrameConversation(stream, maxApprovalBytes);
      return await talk(conversation, timed.signal);
    } catch (error) {
      if (error instanceof DecodeError) this.#notices.raise('bad-frame', peer, `join answer: ${error.message}`);
      throw new UnreachableError(`The join request failed: ${reasonOf(error)}.`);
    } finally {
      stream?.abort(new Error('done'));
    }
  }
}

async function decision(conversation: FrameConversation, untilDecided: AbortSignal): Promise<JoinAnswer> {
  const reply = decodeJoinReply(await conversation.next(untilDecided));
  if (reply.type !== 'answer') throw new DecodeError('expected an answer');
  return reply.answer;
}

/** Reads a reply with a short timeout, since it does not involve the user. */
async function nextReply(conversation: FrameConversation, signal: AbortSignal): Promise<JoinReply> {
  using timed = timeout(signal, networkLimits.helloTimeoutMs);
  return decodeJoinReply(await conversation.next(timed.signal));
}
