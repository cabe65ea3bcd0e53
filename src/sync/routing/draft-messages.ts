import type { DraftLink } from '../drafts/link.ts';
import type { DraftMessage } from '../drafts/messages.ts';
import type { EditorId } from '../../notes/types.ts';
import type { DraftExchange } from './draft-exchange.ts';
import type { DraftManager } from './draft-manager.ts';
import type { DraftForwarder } from './draft-forwarder.ts';
import type { LeaderContact } from './leader-contact.ts';
import type { Neighbourhood } from './neighbourhood.ts';
import type { LaptopParts } from './notes-in-use.ts';

type NotesMessage = Exclude<DraftMessage, { type: 'apart' | 'led' }>;
type MessageOfType<Type> = Extract<DraftMessage, { type: Type }>;

interface Receivers {
  readonly contact: LeaderContact;
  readonly neighbourhood: Neighbourhood;
  readonly drafts: DraftManager;
  readonly exchange: DraftExchange;
  readonly forwarder: DraftForwarder;
}

/** Hands neighbours' messages to the exchange while this laptop is leaderless, and to the forwarder otherwise. */
export class DraftMessages {
  readonly #parts: LaptopParts;
  readonly #to: Receivers;
  /** The last summary of each neighbour that asked while this laptop was catching up. */
  readonly #unanswered = new Map<EditorId, MessageOfType<'summary'>>();

  constructor(parts: LaptopParts, receivers: Receivers) {
    this.#parts = parts;
    this.#to = receivers;
  }

  received(peer: EditorId, message: NotesMessage): void {
    const { contact, neighbourhood, exchange } = this.#to;
    const link = neighbourhood.link(peer);
    if (link === undefined) return;
    if (contact.hearsLeader && !contact.isCaughtUp) return this.#postpone(peer, message);
    switch (message.type) {
      case 'summary':
        return this.#answerSummary(peer, message);
      case 'list':
        return exchange.receivedList(peer, message);
      case 'want':
        return this.#answerWant(peer, link, message);
      case 'version':
        return this.#takeVersion(peer, link, message);
      case 'edit':
      case 'step':
      case 'saved':
        if (neighbourhood.hasNoLeader) exchange.received(peer, message);
        return;
      default:
        message satisfies never;
    }
  }

  caughtUp(): void {
    const summaries = [...this.#unanswered];
    this.#unanswered.clear();
    for (const [peer, summary] of summaries) this.received(peer, summary);
  }

  /**
   * A laptop that is catching up has only stale state, so it defers summaries and drops other messages. The neighbour
   * resends them after its next comparison.
   */
  #postpone(peer: EditorId, message: NotesMessage): void {
    if (message.type === 'summary') this.#unanswered.set(peer, message);
    this.#to.contact.catchUp();
  }

  #answerSummary(peer: EditorId, { hashes }: MessageOfType<'summary'>): void {
    const { neighbourhood, forwarder } = this.#to;
    if (!neighbourhood.hasNoLeader) forwarder.serve(peer);
    neighbourhood.answerSummary(peer, hashes);
  }

  #answerWant(peer: EditorId, link: DraftLink, { note, isWhole }: MessageOfType<'want'>): void {
    const { neighbourhood, drafts } = this.#to;
    // Reset the link even if we have nothing to send, since this laptop may only have passed the version on.
    if (isWhole) link.startOver(note);
    const version = neighbourhood.hasNoLeader ? drafts.newest(note) : (this.#parts.notes.find(note)?.stamped() ?? null);
    if (version !== null) neighbourhood.sendVersion(peer, note, version);
  }

  #takeVersion(peer: EditorId, link: DraftLink, message: MessageOfType<'version'>): void {
    const { neighbourhood, exchange, forwarder } = this.#to;
    const { note } = message;
    const version = link.unpack(note, message);
    if (version === null) {
      if (message.base !== null) neighbourhood.send(peer, { type: 'want', note, isWhole: true });
    } else if (neighbourhood.hasNoLeader) {
      exchange.receivedVersion(peer, note, version.note, { ...message, findings: version.findings });
    } else if (neighbourhood.neighbours.hasNoLeader(peer)) {
      forwarder.receivedVersion(peer, note, version);
    }
  }
}
