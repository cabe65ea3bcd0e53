import type { WithheldLines } from '../../sync/routing/host.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import type { ClusterEvents } from '../../rpc/cluster-events.ts';
import { messageOf } from '../../rpc/errors.ts';
import type { RecoveredTextStore } from '../../storage/recovered-text-store.ts';
import { logger } from '../../system/logger.ts';
import { recoveredTextIdOf, type RejectedTexts } from './rejected-texts.ts';

export interface WithheldTextsOptions {
  readonly notes: Pick<NotesState, 'document' | 'isDeleted'>;
  readonly texts: Pick<RecoveredTextStore, 'size' | 'has' | 'remove'>;
  readonly rejectedTexts: Pick<RejectedTexts, 'keep'>;
  readonly events: Pick<ClusterEvents, 'notice' | 'updateStatus'>;
}

/**
 * Caps the texts offered by other members, so that they cannot crowd out recovered text that exists only on this
 * laptop.
 */
const maxOffers = 200;

/** Tells the user when a member has kept a removed laptop's lines out of a note, and offers them as recovered text. */
export class WithheldTexts {
  readonly #options: WithheldTextsOptions;
  /** Deduplicates notices, since several laptops may each propose the same draft repeatedly. Oldest first. */
  readonly #told = new Set<string>();

  constructor(options: WithheldTextsOptions) {
    this.#options = options;
  }

  /** Called when a `withhold-lines` command is applied. */
  announced({ note, title, names, text }: WithheldLines): void {
    const { notes, texts, rejectedTexts, events } = this.#options;
    const id = recoveredTextIdOf(note, text);
    const wasAdded = notes.document(id) !== null || notes.isDeleted(id);
    if (wasAdded || this.#told.has(id)) return;
    this.#told.add(id);
    for (const oldest of [...this.#told].slice(0, -maxOffers)) this.#told.delete(oldest);
    const isOffered = text !== '' && texts.size < maxOffers;
    if (isOffered && !texts.has(id)) rejectedTexts.keep({ note, title, text, removed: names }).catch(logFailure);
    events.notice({ type: 'lines-withheld', note, title, names, isOffered });
  }

  /**
   * Recovered text becomes a note with the same ID, so once one person has added it, the offer is withdrawn for
   * everyone.
   */
  edited(note: NoteId): void {
    const { texts, events } = this.#options;
    if (texts.has(note)) texts.remove(note).then(() => events.updateStatus(), logFailure);
  }
}

/** Failures are only logged, because the laptop that withheld the lines still has them. */
function logFailure(error: unknown): void {
  logger.error(`the lines of a removed laptop could not be offered here: ${messageOf(error)}`);
}
