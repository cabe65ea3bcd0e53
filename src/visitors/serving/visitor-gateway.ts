import { createHash } from 'node:crypto';
import { z } from 'zod';
import type { MemberStatus, VisitorLine } from '../../api/contract.ts';
import { visitHeartbeatMs, visitLimits, type VisitorGreeting } from '../../api/visits/visitor.ts';
import { sanitizeName } from '../../notes/text/names.ts';
import { surrogateSafeLength } from '../../notes/text/unicode.ts';
import type { Clock, Timer } from '../../system/clock.ts';
import { crowdThresholds } from '../../notebook/editing/presence.ts';
import type { MemberEvents } from '../../rpc/member-events.ts';
import { Emitter } from '../../system/emitter.ts';
import { SerialQueue } from '../../system/serial-queue.ts';
import type { ShareLink } from '../links/links-file.ts';
import type { SharedNotes } from '../links/shared-notes.ts';
import { VisitorEdits } from '../rights/visitor-edits.ts';
import { VisitorPhotos } from '../rights/visitor-photos.ts';
import { VisitorStatus } from '../rights/visitor-status.ts';
import type { VisitorSocket } from './guarded-socket.ts';
import { VisitorScheduler } from './visitor-scheduler.ts';
import { Visitor, type VisitorHost } from './visitor.ts';

export interface VisitorGatewayOptions {
  readonly clock: Clock;
  readonly events: MemberEvents;
  readonly shared: SharedNotes;
  readonly status: () => MemberStatus;
  /** See `VisitorWelcome`. */
  readonly hostKey: string;
  /** Returns the links that are valid now. */
  readonly links: () => readonly ShareLink[];
  /** Persists the links with their photos and comment owners. Rejects with ApiError. */
  readonly saveLinks: () => Promise<void>;
}

/** The handshake timeout. A phone needs a few seconds, because its cryptography runs in JavaScript. */
const greetingTimeoutMs = 15_000;
/**
 * How often events are sent to visitors. Without batching, the events for thirty writers delayed heartbeats enough to
 * trigger an election.
 */
const batchIntervalMs = 150;

const maxGreetingBytes = 8 * 1024;
const greetingSchema: z.ZodType<VisitorGreeting> = z.object({
  name: z.string().max(1_000),
  device: z.string().regex(/^[0-9a-f]{32}$/),
});

/** Authenticates connections by their link's secret, and keeps track of the resulting visitors. */
export class VisitorGateway {
  readonly changed = new Emitter<void>();
  readonly #options: VisitorGatewayOptions;
  readonly #host: VisitorHost;
  /** Includes connections that have not sent their greeting yet. */
  readonly #sockets = new Map<VisitorSocket, ShareLink>();
  readonly #visitors = new Map<string, Visitor>();
  #timer: Timer | undefined;
  #pingedAtMs = 0;

  constructor(options: VisitorGatewayOptions) {
    const { clock, events, shared } = options;
    const scheduler = new VisitorScheduler(clock, () => this.#visitors.size >= crowdThresholds.visitors);
    this.#options = options;
    this.#host = {
      clock,
      events,
      shared,
      hostKey: options.hostKey,
      changed: this.changed,
      status: new VisitorStatus(options.status),
      edits: new VisitorEdits(options.saveLinks),
      photos: new VisitorPhotos(options.saveLinks),
      searches: new SerialQueue(),
      ownTurn: () => scheduler.next(),
    };
  }

  open(): void {
    this.#timer = this.#options.clock.after(batchIntervalMs, () => this.#tick()).unref();
  }

  close(): void {
    this.#timer?.cancel();
    for (const visitor of this.#visitors.values()) visitor.leave();
    for (const { channel } of this.#sockets.keys()) channel.close();
  }

  disconnect(link: ShareLink): void {
    for (const [{ channel }, own] of this.#sockets) if (own === link) channel.close('ended');
  }

  visitorsOf(link: ShareLink): VisitorLine[] {
    return [...this.#visitors.values()].filter((visitor) => visitor.link === link).map((visitor) => visitor.line());
  }

  /** Authenticates a connection. An unknown link gets the same refusal as a wrong secret. Never rejects. */
  async admit(socket: VisitorSocket, linkId: string): Promise<void> {
    const { channel } = socket;
    const link = this.#options.links().find(({ keys, scope }) => keys.id === linkId && scope.type !== 'lab');
    if (link === undefined) return channel.close('ended');
    this.#sockets.set(socket, link);
    const late = this.#options.clock.after(greetingTimeoutMs, () => channel.close('too-slow'));
    channel.listen((message) => {
      late.cancel();
      const greeting = greetingSchema.safeParse(message.bytes > maxGreetingBytes ? null : message.read());
      if (greeting.success) this.#welcome(socket, link, greeting.data);
      else channel.close('invalid');
    });
    await this.#shakeHands(socket, link);
    await channel.ended;
    late.cancel();
    this.#sockets.delete(socket);
  }

  async #shakeHands({ channel }: VisitorSocket, { keys }: ShareLink): Promise<void> {
    await this.#host.ownTurn();
    // A failed handshake closes the channel itself.
    if (channel.isOpen) await channel.secure(keys).catch(() => undefined);
  }

  #welcome(socket: VisitorSocket, link: ShareLink, { name, device }: VisitorGreeting): void {
    const id = visitorId(link, device);
    const earlier = this.#visitors.get(id);
    if (earlier === undefined && this.#visitors.size >= visitLimits.visitors) return socket.channel.close('full');
    earlier?.leave('replaced');
    const visitor = new Visitor(this.#host, socket, { link, id, name: cleanName(name) });
    this.#visitors.set(id, visitor);
    this.changed.emit();
    void socket.channel.ended.then(() => {
      visitor.leave();
      if (this.#visitors.get(id) === visitor) this.#visitors.delete(id);
      this.changed.emit();
    });
  }

  #tick(): void {
    this.open();
    for (const visitor of this.#visitors.values()) visitor.tick(batchIntervalMs);
    const nowMs = this.#options.clock.awakeMs();
    if (nowMs - this.#pingedAtMs < visitHeartbeatMs) return;
    this.#pingedAtMs = nowMs;
    for (const socket of this.#sockets.keys()) socket.checkAlive();
  }
}

/**
 * Derives a visitor's public ID. The device token is hashed, because revealing it would let others impersonate the
 * visitor.
 */
function visitorId({ keys }: ShareLink, device: string): string {
  return createHash('sha256').update(`${keys.id} ${device}`).digest('hex').slice(0, 16);
}

/**
 * Matches whitespace, and characters that look like it. A long run could push the visitor label out of view, letting a
 * visitor pose as a member.
 */
const blanks = /[\s\u115f\u1160\u2800\u3164\uffa0\u200b\u2060]+/g;

/**
 * Reduces a name to one short, visible line. Combining marks are limited, because stacked ones could cover the lines
 * above.
 */
function cleanName(given: string): string {
  const line = sanitizeName(shortened(given.replace(blanks, ' ').trim()), '').replace(/(\p{M}{3})\p{M}+/gu, '$1');
  return /[^\s\p{M}\p{Default_Ignorable_Code_Point}]/u.test(line) ? line : '?';
}

function shortened(name: string): string {
  return name.slice(0, surrogateSafeLength(name, visitLimits.nameLength));
}
