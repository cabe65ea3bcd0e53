import assert from 'node:assert/strict';
import { encodePeerFrame } from '../../../src/network/codec/frame-codec.ts';
import type { NetworkOptions, PeerFrame } from '../../../src/network/types.ts';
import type { Random } from '../../../src/simulation/shared/random.ts';
import { MemoryNetwork } from '../../../src/virtual/memory-network.ts';
import type { ProcessClock } from '../../../src/virtual/process-clock.ts';
import type { StreamEnd } from '../../../src/virtual/stream.ts';
import type { VirtualTrace } from '../../../src/virtual/trace.ts';
import type { Time } from '../../../src/virtual/virtual-time.ts';
import { FullEndpoint } from './full-endpoint.ts';

/** One radio channel, on which Raft's frames and the attachments of all laptops wait in the same queue. */
export class SharedWifi extends MemoryNetwork {
  mbit = 200;
  delayMs = 5;
  /** The bytes of attachments that have been sent. */
  attachmentBytes = 0;
  /** Sees each chunk of an attachment as it is sent, and may change it. */
  onChunk: (chunk: Uint8Array) => void = () => undefined;
  readonly #time: Time;
  #freeAtMs = 0;

  constructor(time: Time, random: Random, trace: VirtualTrace | null) {
    super(time, random, trace);
    this.#time = time;
  }

  override send(from: StreamEnd, frame: PeerFrame): void {
    const bytes = encodePeerFrame(frame);
    const arrived = from.other.expect(bytes);
    void this.carry(bytes).then(() => {
      arrived();
      if (this.reach(from.host, from.peer.self) !== null) from.other.deliverDueFrames();
    });
  }

  /** Resolves when the bytes have arrived. */
  carry({ length }: Uint8Array): Promise<void> {
    const { nowMs } = this.#time;
    this.#freeAtMs = Math.max(this.#freeAtMs, nowMs) + (8 * length) / (1_000 * this.mbit);
    return this.#time.delay(this.#freeAtMs + this.delayMs - nowMs);
  }
}

export class WifiEndpoint extends FullEndpoint {
  readonly #wifi: SharedWifi;

  constructor(network: MemoryNetwork, name: string, clock: ProcessClock, options: NetworkOptions) {
    super(network, name, clock, options);
    assert(network instanceof SharedWifi);
    this.#wifi = network;
  }

  protected override carryRequest(request: Uint8Array): Promise<void> {
    return this.#wifi.carry(request);
  }

  protected override carryAnswer(answer: Uint8Array): Promise<void> {
    this.#wifi.attachmentBytes += answer.length;
    this.#wifi.onChunk(answer);
    return this.#wifi.carry(answer);
  }
}
