import { attachmentLimits, isAttachmentName } from '../../api/attachments/attachments.ts';
import type { Network } from '../../network/network.ts';
import { networkLimits } from '../../network/protocols.ts';
import type { PeerFrame } from '../../network/types.ts';
import type { MemberId } from '../../raft/types.ts';
import type { Clock } from '../../system/clock.ts';
import { Emitter, Throttle } from '../../system/emitter.ts';
import type { AttachmentStore } from './attachment-store.ts';
import { isWithinLimits, type Attachment } from './identify-image.ts';

/** Throttles attachment announcements to 200 kB/s per member, because they share the raft stream. */
const frameIntervalMs = 50;
const maxPerMember = 2 * attachmentLimits.count;

/** Tells the other members which attachments this laptop has, and remembers which ones they have. */
export class AttachmentHolders {
  /** Emits the name of an attachment that another member has gained or lost. */
  readonly changed = new Emitter<string>();
  readonly #store: AttachmentStore;
  readonly #network: Pick<Network, 'send'>;
  readonly #stretch: (intervalMs: number) => number;
  /**
   * The attachments that each member has. Offline members still have theirs, so an entry is kept until its member
   * reconnects.
   */
  readonly #held = new Map<MemberId, Map<string, Attachment>>();
  /** The local changes that have not yet been announced to each connected member. */
  readonly #unsent = new Map<MemberId, Set<string>>();
  readonly #sending: Throttle;

  constructor(
    clock: Clock,
    store: AttachmentStore,
    network: Pick<Network, 'send'>,
    stretch: (intervalMs: number) => number,
  ) {
    this.#sending = new Throttle(
      clock,
      () => this.#stretch(frameIntervalMs),
      () => this.#send(),
    );
    this.#stretch = stretch;
    this.#store = store;
    this.#network = network;
    store.changed.listen((name) => {
      for (const names of this.#unsent.values()) names.add(name);
      this.#sending.ask();
    });
  }

  stop(): void {
    this.#unsent.clear();
    this.#sending.stop();
  }

  /** Returns the metadata that a member announced for an attachment, if it has that attachment. */
  offerOf(member: MemberId, name: string): Attachment | undefined {
    return this.#held.get(member)?.get(name);
  }

  /** Returns the members that have announced every one of these attachments. */
  ofAll(names: readonly string[]): MemberId[] {
    return [...this.#held].flatMap(([member, held]) => (names.every((name) => held.has(name)) ? member : []));
  }

  anyOffer(name: string): Attachment | undefined {
    return [...this.#held.values()].find((held) => held.has(name))?.get(name);
  }

  names(): string[] {
    return [...this.#held.values()].flatMap((held) => [...held.keys()]);
  }

  connected(peer: MemberId): void {
    this.#forget(peer);
    this.#unsent.set(peer, new Set(this.#store.all().map(({ name }) => name)));
    this.#sending.ask();
  }

  disconnected(peer: MemberId): void {
    this.#unsent.delete(peer);
  }

  /** Forgets removed members, unless they are connected: a laptop that is catching up also replays outdated removals. */
  retain(members: readonly MemberId[]): void {
    for (const peer of this.#held.keys()) if (!members.includes(peer) && !this.#unsent.has(peer)) this.#forget(peer);
  }

  #forget(peer: MemberId): void {
    const names = this.#held.get(peer)?.keys() ?? [];
    this.#held.delete(peer);
    for (const name of names) this.changed.emit(name);
  }

  received(from: MemberId, { added, removed }: Extract<PeerFrame, { type: 'images' }>): void {
    const held = this.#held.get(from) ?? new Map<string, Attachment>();
    this.#held.set(from, held);
    for (const name of removed) if (held.delete(name)) this.changed.emit(name);
    for (const offer of added) {
      if (!isAttachmentName(offer.name) || !isWithinLimits(offer) || held.size >= maxPerMember) continue;
      held.set(offer.name, offer);
      this.changed.emit(offer.name);
    }
  }

  #send(): void {
    for (const [peer, unsent] of this.#unsent) {
      if (unsent.size === 0) continue;
      const names = [...unsent].slice(0, networkLimits.attachmentsPerFrame);
      const added = names.flatMap((name) => this.#store.get(name) ?? []);
      const removed = names.filter((name) => this.#store.get(name) === undefined);
      if (this.#network.send(peer, { type: 'images', added, removed })) for (const name of names) unsent.delete(name);
      if (unsent.size > 0) this.#sending.ask();
    }
  }
}
