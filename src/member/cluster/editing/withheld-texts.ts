import type { WithheldLines } from '../../../notes/laptop/host.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import type { NoteId } from '../../../notes/types.ts';
import type { FoundTextStore } from '../../../storage/found-text-store.ts';
import { messageOf } from '../../errors.ts';
import type { ClusterEvents } from '../../shared/cluster-events.ts';
import { foundIdOf, type RejectedTexts } from './rejected-texts.ts';

export interface WithheldTextsOptions {
  readonly notes: Pick<NotesState, 'document' | 'isDeleted'>;
  readonly texts: Pick<FoundTextStore, 'size' | 'has' | 'remove'>;
  readonly rejectedTexts: Pick<RejectedTexts, 'keep'>;
  readonly events: Pick<ClusterEvents, 'notice' | 'updateStatus'>;
}

/** Other members must not use up the places for the texts that only this laptop has. */
const mostOffers = 200;

/** Tells the person about lines of removed laptops that a member has kept out of a note, and offers them as a found text. */
export class WithheldTexts {
  readonly #options: WithheldTextsOptions;
  /** Several laptops can bring the same draft, and each of them several times. Oldest first. */
  readonly #told = new Set<string>();

  constructor(options: WithheldTextsOptions) {
    this.#options = options;
  }

  /** The log has applied the message. */
  announced({ note, title, names, text }: WithheldLines): void {
    const { notes, texts, rejectedTexts, events } = this.#options;
    const id = foundIdOf(note, text);
    const wasAdded = notes.document(id) !== null || notes.isDeleted(id);
    if (wasAdded || this.#told.has(id)) return;
    this.#told.add(id);
    for (const oldest of [...this.#told].slice(0, -mostOffers)) this.#told.delete(oldest);
    const isOffered = text !== '' && texts.size < mostOffers;
    if (isOffered && !texts.has(id)) rejectedTexts.keep({ note, title, text, removed: names }).catch(logFailure);
    events.notice({ type: 'lines-withheld', note, title, names, isOffered });
  }

  /** A found text becomes a note with its ID. Once one person has added it, the offer ends for all. */
  edited(note: NoteId): void {
    const { texts, events } = this.#options;
    if (texts.has(note)) texts.remove(note).then(() => events.updateStatus(), logFailure);
  }
}

/** The laptop that withheld the lines still has them. */
function logFailure(error: unknown): void {
  console.error(`raftpad: the lines of a removed laptop could not be offered here: ${messageOf(error)}`);
}
