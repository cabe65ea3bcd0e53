import type { Random } from '../shared/random.ts';
import type { WorldSettings } from '../shared/settings.ts';

/** Upper bound of member numbers. */
const maxMembers = 64;

/** The fate of one message. */
export interface Delivery {
  /** The arrival time of each copy. Empty if the message is lost. */
  readonly copiesAtMs: readonly number[];
  /** Identifies the connection that carries the message. */
  readonly connection: number;
  /** True if later messages may arrive earlier. */
  readonly mayBeOvertaken: boolean;
}

/** Identifies both directions of a dedicated connection between two members. */
export type ConnectionPair = readonly [there: number, back: number];

/** A link with extra latency or message loss. */
export interface DegradedLink {
  /** A latency multiplier. */
  readonly slowness: number;
  /** The probability that a message is lost. */
  readonly loss: number;
}

type Behaviour = Pick<WorldSettings, 'delayMs' | 'loss' | 'duplication' | 'lateCopyMs' | 'reordering'>;
const reliable: Behaviour = { delayMs: [0.3, 5], loss: 0, duplication: 0, lateCopyMs: 0, reordering: 0 };

/** Decides which message arrives, when, and how often. Members are addressed by number. */
export class VirtualNetwork {
  /** The number of cuts that block each direction. */
  readonly #cuts = new Uint8Array(maxMembers * maxMembers);
  /** Incremented when a connection closes. Messages of the earlier connection are lost. */
  readonly #connections = new Uint32Array(maxMembers * maxMembers);
  readonly #poorLinks = new Map<number, DegradedLink>();
  readonly #lastArrivalMs = new Float64Array(maxMembers * maxMembers);
  readonly #random: Random;
  #behaviour: Behaviour;

  constructor(random: Random, behaviour: Behaviour) {
    this.#random = random;
    this.#behaviour = behaviour;
  }

  /** From now on, no message is lost, late, duplicated or out of order. */
  makeReliable(delayMs = reliable.delayMs): void {
    this.#behaviour = { ...reliable, delayMs };
  }

  send(from: number, to: number, nowMs: number): Delivery {
    const link = linkOf(from, to);
    const random = this.#random;
    const behaviour = this.#behaviour;
    const connection = this.#connections[link] ?? 0;
    const poorLink = this.#poorLinks.get(link);
    if (this.#isCut(from, to) || random.chance(poorLink?.loss ?? behaviour.loss))
      return { copiesAtMs: [], connection, mayBeOvertaken: false };
    let atMs = nowMs + this.drawDelayMs() * (poorLink?.slowness ?? 1);
    const mayBeOvertaken = random.chance(behaviour.reordering);
    if (mayBeOvertaken) {
      atMs += random.mostlySmall(0, 10 * behaviour.delayMs[1]);
    } else {
      atMs = Math.max(atMs, this.#lastArrivalMs[link] ?? 0);
      this.#lastArrivalMs[link] = atMs;
    }
    const isDuplicated = random.chance(behaviour.duplication);
    const copiesAtMs = isDuplicated ? [atMs, atMs + random.mostlySmall(0, behaviour.lateCopyMs)] : [atMs];
    return { copiesAtMs, connection, mayBeOvertaken };
  }

  /** True if a message that was sent on this connection still arrives. */
  isOpen(from: number, to: number, connection: number): boolean {
    return !this.#isCut(from, to) && this.#connections[linkOf(from, to)] === connection;
  }

  connectionPair(a: number, b: number): ConnectionPair {
    return [this.#connections[linkOf(a, b)] ?? 0, this.#connections[linkOf(b, a)] ?? 0];
  }

  isPairOpen(a: number, b: number, [there, back]: ConnectionPair): boolean {
    return this.isOpen(a, b, there) && this.isOpen(b, a, back);
  }

  /** Decides whether a connection breaks now, which is about as likely as message loss. */
  drawBreak(): boolean {
    return this.#random.chance(this.#behaviour.loss / 2);
  }

  drawDelayMs(): number {
    return this.#random.between(this.#behaviour.delayMs[0], this.#behaviour.delayMs[1]);
  }

  isConnected(a: number, b: number): boolean {
    return !this.#isCut(a, b) && !this.#isCut(b, a);
  }

  /** Blocks one direction until every `cut` has been matched by a `heal`. */
  cut(from: number, to: number): void {
    const link = linkOf(from, to);
    this.#cuts[link] = (this.#cuts[link] ?? 0) + 1;
  }

  heal(from: number, to: number): void {
    const link = linkOf(from, to);
    this.#cuts[link] = Math.max(0, (this.#cuts[link] ?? 0) - 1);
  }

  /** Degrades one direction of a link. Pass null to restore it. */
  setPoorLink(from: number, to: number, poorLink: DegradedLink | null): void {
    if (poorLink === null) this.#poorLinks.delete(linkOf(from, to));
    else this.#poorLinks.set(linkOf(from, to), poorLink);
  }

  correctAll(): void {
    this.#cuts.fill(0);
  }

  /** Closes the connection, losing any messages in flight. */
  close(a: number, b: number): void {
    for (const link of [linkOf(a, b), linkOf(b, a)]) this.#connections[link] = (this.#connections[link] ?? 0) + 1;
  }

  #isCut(from: number, to: number): boolean {
    return (this.#cuts[linkOf(from, to)] ?? 0) > 0;
  }
}

function linkOf(from: number, to: number): number {
  return from * maxMembers + to;
}
