/**
 * The encrypted channel between a member and a visitor. The member and the visitor page both use this module.
 *
 * The page is served over plain HTTP, so the channel does its own encryption: length-prefixed JSON messages over Noise,
 * carried by a WebSocket or by long polling (`long-poll-client-socket.ts`). Each side derives both key pairs from the link's
 * secret (`link-keys.ts`), so the handshake only succeeds if the other side knows the secret too.
 */
import { noise } from '@chainsafe/libp2p-noise';
import type { Logger, MessageStream, Upgrader } from '@libp2p/interface';
import { peerIdFromPrivateKey } from '@libp2p/peer-id';
import { AbstractMessageStream, LengthPrefixedDecoder, type SendResult } from '@libp2p/utils';
import type { RpcNotification, RpcResponse } from '../api/contract.ts';
import { visitLimits, visitRefusals, type LinkExtension, type VisitRefusal } from '../api/visits/visitor.ts';
import type { LinkKeys } from './link-keys.ts';

/** The URL path for opening a connection, which is followed by the link's ID. */
export const channelPath = '/visit/1/';
/** The maximum size of a WebSocket message or HTTP body. Longer channel messages are split. */
export const maxPieceBytes = 64 * 1024;

/** The interface shared by browser WebSockets, `ws` sockets and `LongPollSocket`. */
export interface VisitSocket {
  binaryType: string;
  readonly readyState: number;
  send(data: Uint8Array<ArrayBuffer>): void;
  close(code?: number): void;
  addEventListener(type: 'open' | 'error', listener: () => void): void;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void;
  addEventListener(type: 'close', listener: (event: { readonly code: number }) => void): void;
}

/** `lost` means that the connection dropped with no reason given, so a retry may succeed. */
export type ChannelCloseReason = VisitRefusal | 'lost';

export class ChannelEndedError extends Error {
  override readonly name = 'ChannelEndedError';
  readonly reason: ChannelCloseReason;

  constructor(reason: ChannelCloseReason) {
    super(`The visit has no connection: ${reason}.`);
    this.reason = reason;
  }
}

export type VisitorBatch = readonly (RpcResponse | RpcNotification | LinkExtension)[];

/** A message that is parsed lazily, when the receiver has time for it. */
export interface ChannelMessage {
  readonly bytes: number;
  /** Closes the channel and returns undefined if the message is not JSON. */
  read(): unknown;
}

type Side = 'host' | 'visitor';

/**
 * The host's limit is low because visitors are untrusted. The page must accept the longest note, even if JSON escapes
 * every character.
 */
const maxIncomingBytes: Record<Side, number> = { host: visitLimits.callBytes, visitor: 64 * 1024 * 1024 };
const headerBytes = 4;
const normalClosure = 1000;
const socketIsConnecting = 0;

export class Channel {
  /** Resolves as soon as either side has closed the channel. */
  readonly ended: Promise<ChannelCloseReason>;
  readonly #socket: VisitSocket;
  readonly #side: Side;
  readonly #raw: SocketStream;
  #encrypted: MessageStream | null = null;
  #end: ChannelCloseReason | null = null;
  #reportEnd: (end: ChannelCloseReason) => void = () => undefined;
  #take: (message: ChannelMessage) => void = () => undefined;

  /** Wraps a socket that is open or still connecting. Call `secure` next. */
  constructor(socket: VisitSocket, side: Side) {
    this.#socket = socket;
    this.#side = side;
    this.#raw = new SocketStream(socket);
    this.ended = new Promise((resolve) => (this.#reportEnd = resolve));
    socket.binaryType = 'arraybuffer';
    socket.addEventListener('message', ({ data }) => {
      if (data instanceof ArrayBuffer) this.#raw.onData(new Uint8Array(data));
      else this.close('invalid');
    });
    socket.addEventListener('close', ({ code }) => this.#finish(endOf(code)));
    socket.addEventListener('error', () => this.#finish('lost'));
  }

  get isOpen(): boolean {
    return this.#end === null;
  }

  /** Runs the handshake. Call `listen` first. Rejects with ChannelEndedError. */
  async secure(keys: LinkKeys): Promise<void> {
    const handshake = this.#shakeHands(keys).catch(() => this.close(this.#side === 'host' ? 'ended' : 'lost'));
    await Promise.race([handshake, this.ended]);
    if (this.#end !== null) throw new ChannelEndedError(this.#end);
  }

  /** Replaces the earlier listener. */
  listen(take: (message: ChannelMessage) => void): void {
    this.#take = take;
  }

  /** Does nothing once the channel has closed. */
  send(message: unknown): void {
    if (this.#end !== null) return;
    const json = new TextEncoder().encode(JSON.stringify(message));
    const frame = new Uint8Array(headerBytes + json.length);
    new DataView(frame.buffer).setUint32(0, json.length);
    frame.set(json, headerBytes);
    this.#encrypted?.send(frame);
  }

  close(reason: ChannelCloseReason = 'lost'): void {
    if (this.#end !== null) return;
    this.#finish(reason);
    this.#socket.close(reason === 'lost' ? normalClosure : visitRefusals[reason]);
  }

  #finish(end: ChannelCloseReason): void {
    if (this.#end !== null) return;
    this.#end = end;
    this.#raw.abort(new ChannelEndedError(end));
    this.#reportEnd(end);
  }

  async #shakeHands(keys: LinkKeys): Promise<void> {
    if (this.#socket.readyState === socketIsConnecting)
      await new Promise<void>((resolve) => this.#socket.addEventListener('open', () => resolve()));
    const isHost = this.#side === 'host';
    const [own, other] = isHost ? [keys.host, keys.visitor] : [keys.visitor, keys.host];
    const encrypter = noise()({
      privateKey: own,
      peerId: peerIdFromPrivateKey(own),
      logger: { forComponent: () => silence },
      upgrader: {} as Upgrader, // Noise needs it only to negotiate a multiplexer
    });
    const options = { remotePeer: peerIdFromPrivateKey(other), skipStreamMuxerNegotiation: true };
    const { connection } = await (isHost
      ? encrypter.secureInbound(this.#raw, options)
      : encrypter.secureOutbound(this.#raw, options));
    this.#encrypted = connection;
    this.#readMessages(connection);
  }

  #readMessages(stream: MessageStream): void {
    const maxDataLength = maxIncomingBytes[this.#side];
    const frames = new LengthPrefixedDecoder({
      maxDataLength,
      maxBufferSize: maxDataLength + 2 * maxPieceBytes,
      lengthDecoder: (data) => lengthIn(data.subarray(0, headerBytes)),
      encodingLength: () => headerBytes,
    });
    // Noise closes its stream if the data was tampered with.
    stream.addEventListener('close', () => this.close('invalid'));
    stream.addEventListener('message', ({ data }) => {
      for (const frame of this.#framesIn(frames, data.subarray())) {
        if (this.isOpen) this.#take({ bytes: frame.length, read: () => this.#parse(frame) });
      }
    });
  }

  #framesIn(frames: LengthPrefixedDecoder, data: Uint8Array): Uint8Array[] {
    try {
      return Array.from(frames.decode(data), (frame) => frame.subarray());
    } catch {
      this.close('too-large');
      return [];
    }
  }

  #parse(frame: Uint8Array): unknown {
    try {
      return JSON.parse(new TextDecoder().decode(frame));
    } catch {
      this.close('invalid');
      return undefined;
    }
  }
}

/** Throws RangeError for a header that is not complete yet, as the decoder expects. */
function lengthIn({ buffer, byteOffset, byteLength }: Uint8Array): number {
  return new DataView(buffer, byteOffset, byteLength).getUint32(0);
}

function endOf(code: number): ChannelCloseReason {
  const refusals = Object.keys(visitRefusals) as VisitRefusal[];
  return refusals.find((refusal) => visitRefusals[refusal] === code) ?? 'lost';
}

/** Presents a WebSocket as the stream that Noise expects. `Channel` feeds it, and closes the socket. */
class SocketStream extends AbstractMessageStream {
  readonly #socket: VisitSocket;

  constructor(socket: VisitSocket) {
    super({ log: silence, maxMessageSize: maxPieceBytes, maxReadBufferLength: 2 * maxPieceBytes });
    this.#socket = socket;
  }

  sendData(data: Parameters<AbstractMessageStream['sendData']>[0]): SendResult {
    this.#socket.send(new Uint8Array(data.subarray()));
    return { sentBytes: data.byteLength, canSendMore: true };
  }

  sendReset = ignore;
  sendPause = ignore;
  sendResume = ignore;

  close(): Promise<void> {
    return Promise.resolve();
  }
}

function ignore(): void {
  // WebSockets have no flow control, and Noise's log output would contain keys.
}

const silence: Logger = Object.assign(() => undefined, {
  error: ignore,
  trace: ignore,
  enabled: false,
  newScope: () => silence,
});
