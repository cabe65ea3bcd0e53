/**
 * Patches libp2p, whose per-message overhead otherwise exceeds the cost of the cryptography. An implementation with
 * different internals is left unpatched.
 */
import type { Connection, ConnectionEncrypter, MessageStream, SecuredConnection } from '@libp2p/interface';
import { Uint8ArrayList } from 'uint8arraylist';

/**
 * Makes the connections of `encrypter` (noise) cheaper. After the last message of each packet, noise throws and catches
 * an error to find that no complete length follows. Without this patch, a round trip (a frame and its reply, across
 * both members) takes 44% more CPU time.
 */
export function patchNoise<E, C extends ConnectionEncrypter<E>>(encrypter: C): C {
  const secureInbound = encrypter.secureInbound.bind(encrypter);
  const secureOutbound = encrypter.secureOutbound.bind(encrypter);
  encrypter.secureInbound = async (connection, options) =>
    withCheapReads(await secureInbound(joiningWrites(connection), options));
  encrypter.secureOutbound = async (connection, options) =>
    withCheapReads(await secureOutbound(joiningWrites(connection), options));
  return encrypter;
}

/**
 * Noise passes each message to TCP in two pieces, the length and the rest. Joined, they need only one `write` call. Without
 * this patch, three members commit 10% fewer register writes (`bench commit`).
 */
function joiningWrites(connection: MessageStream): MessageStream {
  const send = connection.send.bind(connection);
  connection.send = (data) => send(data.subarray());
  skipEventsWithoutListeners(connection);
  return connection;
}

function withCheapReads<E>(secured: SecuredConnection<E>): SecuredConnection<E> {
  const { connection } = secured;
  skipEventsWithoutListeners(connection);
  if ('decoder' in connection && isDecoder(connection.decoder)) {
    const { buffer } = connection.decoder;
    connection.decoder.decode = (data) => takeMessages(buffer, data);
  }
  return secured;
}

interface Decoder {
  readonly buffer: Uint8ArrayList;
  decode: (data: Uint8Array | Uint8ArrayList) => Iterable<Uint8Array | Uint8ArrayList>;
}

function isDecoder(decoder: unknown): decoder is Decoder {
  return (
    typeof decoder === 'object' &&
    decoder !== null &&
    'decode' in decoder &&
    'buffer' in decoder &&
    decoder.buffer instanceof Uint8ArrayList
  );
}

/** Returns the messages that `data` completes, without their lengths. `buffer` keeps the rest. */
export function takeMessages(buffer: Uint8ArrayList, data: Uint8Array | Uint8ArrayList): Uint8Array[] {
  buffer.append(data);
  const messages: Uint8Array[] = [];
  while (buffer.byteLength >= lengthBytes) {
    const end = lengthBytes + ((buffer.get(0) << 8) | buffer.get(1));
    if (buffer.byteLength < end) break;
    if (end > lengthBytes) messages.push(buffer.subarray(lengthBytes, end));
    buffer.consume(end);
  }
  return messages;
}

const lengthBytes = 2;

/**
 * Stops `target` from creating events that nobody listens to. Each layer creates several per message. Without this
 * patch, a round trip takes 16% longer, and five members commit 8% fewer writes (`bench commit`).
 */
export function skipEventsWithoutListeners(target: object): void {
  if (!isDispatcher(target)) return;
  const dispatch = target.safeDispatchEvent.bind(target);
  target.safeDispatchEvent = (type, detail) => target.listenerCount(type) === 0 || dispatch(type, detail);
}

interface Libp2pDispatcher {
  safeDispatchEvent: (type: string, detail?: object) => boolean;
  readonly listenerCount: (type: string) => number;
}

function isDispatcher(target: object): target is Libp2pDispatcher {
  return (
    'safeDispatchEvent' in target &&
    typeof target.safeDispatchEvent === 'function' &&
    'listenerCount' in target &&
    typeof target.listenerCount === 'function'
  );
}

/** Sends a yamux ping, which libp2p does not expose. The reply proves that the peer has read everything sent before it. */
export async function ping(connection: Connection): Promise<void> {
  if ('muxer' in connection && isPinging(connection.muxer)) await connection.muxer.ping();
}

function isPinging(muxer: unknown): muxer is { ping(): Promise<number> } {
  return typeof muxer === 'object' && muxer !== null && 'ping' in muxer && typeof muxer.ping === 'function';
}
