import { memberNumber } from '../../members/member.ts';
import { writtenText } from './member-view.ts';
import { asLogIndex, type Effect, type MemberId, type Sequence } from '../../../raft/types.ts';
import type { Raft } from '../../../raft/raft.ts';
import type { NarratedEvent } from './narrator.ts';

/**
 * Notices when a member submits one of its commands again. Unless the narration says so, an entry that was rolled back
 * seems to have survived.
 */
export class Resends {
  /** How often each command has been sent to a leader, or appended by its own member as the leader. */
  readonly #submissions = new Map<string, number>();
  /** The entries that were appended after a resend, by term and index, each with the member that resent it. */
  readonly #resenders = new Map<string, number>();

  /** Call this after each step of a core, before `attribute`. Returns an event for each message that repeats commands. */
  stepped(self: MemberId, raft: Raft, effects: readonly Effect[]): NarratedEvent[] {
    const events: NarratedEvent[] = [];
    for (const effect of effects) {
      if (effect.type === 'send' && effect.message.type === 'propose') {
        const repeated = effect.message.commands.filter(({ sequence }) => this.#submit(self, sequence) > 1);
        const texts = repeated.map(({ payload }) => writtenText(payload));
        if (texts.length > 0)
          events.push({ type: 'resent', member: memberNumber(self), to: memberNumber(effect.to), texts });
      } else if (effect.type === 'trace' && effect.event.type === 'append' && raft.status().role === 'leader') {
        for (const entry of raft.entries(asLogIndex(effect.event.from), asLogIndex(effect.event.to))) {
          if (entry.kind !== 'command') continue;
          const { member, sequence, term, index } = entry;
          const count = member === self ? this.#submit(self, sequence) : this.#countOf(member, sequence);
          if (count > 1) this.#resenders.set(`${term} ${index}`, memberNumber(member));
        }
      }
    }
    return events;
  }

  /** Adds `resentBy` to an event about an entry in this core's log, if it applies. */
  attribute(event: NarratedEvent, raft: Raft): NarratedEvent {
    if (event.type !== 'appended' && event.type !== 'committed') return event;
    const [entry] = raft.entries(asLogIndex(event.index), asLogIndex(event.index));
    const resentBy = this.#resenders.get(`${entry?.term} ${event.index}`);
    return resentBy === undefined ? event : { ...event, resentBy };
  }

  /** Returns the new count. */
  #submit(member: MemberId, sequence: Sequence): number {
    const count = this.#countOf(member, sequence) + 1;
    this.#submissions.set(`${member} ${sequence}`, count);
    return count;
  }

  #countOf(member: MemberId, sequence: Sequence): number {
    return this.#submissions.get(`${member} ${sequence}`) ?? 0;
  }
}
