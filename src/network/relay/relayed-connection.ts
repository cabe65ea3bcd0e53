import type { Connection, Stream } from '@libp2p/interface';
import { AbstractMultiaddrConnection, type SendResult } from '@libp2p/utils';
import { multiaddr } from '@multiformats/multiaddr';
import type { Uint8ArrayList } from 'uint8arraylist';
import { asMemberId, type MemberId } from '../../raft/types.ts';
import { peerOf } from '../transport/addresses.ts';
import { maxBytesPerTurn, type RelayScheduler } from './relay-scheduler.ts';

/** Returns the member that relays `connection`, or null if it is direct. */
export function relayOf({ direct, remoteAddr }: Connection): MemberId | null {
  const relay = direct ? null : peerOf(remoteAddr);
  return relay === null ? null : asMemberId(relay);
}

/** Calls `onEnd` when either side closes a relayed stream, since a half-open connection is useless. */
export function onStreamEnd(stream: Stream, onEnd: () => void): void {
  stream.addEventListener('close', onEnd);
  stream.addEventListener('remoteCloseWrite', onEnd);
  if (stream.status !== 'open') queueMicrotask(onEnd);
}

/**
 * A stream through a relay, used in place of a TCP connection. libp2p runs Noise and yamux on it. The address names the
 * peer, so Noise rejects anybody else, whatever the relay claims.
 */
export class RelayedConnection extends AbstractMultiaddrConnection {
  readonly #stream: Stream;
  readonly #lane: RelayScheduler;

  constructor(
    stream: Stream,
    lane: RelayScheduler,
    { relay, peer }: { readonly relay: MemberId; readonly peer: MemberId },
  ) {
    const remoteAddr = multiaddr(`/p2p/${relay}/p2p-circuit/p2p/${peer}`);
    super({ remoteAddr, direction: stream.direction, log: stream.log, maxMessageSize: maxBytesPerTurn });
    this.#stream = stream;
    this.#lane = lane;
    stream.addEventListener('message', ({ data }) => this.onData(data));
    onStreamEnd(stream, () => this.abort(new Error('the way through the relay ended')));
  }

  sendData(data: Uint8ArrayList): SendResult {
    const sentBytes = data.byteLength;
    return { sentBytes, canSendMore: this.#lane.send(this.#stream, data, () => this.safeDispatchEvent('drain')) };
  }

  sendReset(error: Error): void {
    this.#stream.abort(error);
  }

  sendPause(): void {
    this.#stream.pause();
  }

  sendResume(): void {
    this.#stream.resume();
  }

  sendClose(): Promise<void> {
    return this.#stream.close();
  }
}
