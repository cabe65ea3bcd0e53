import type { NoteSession } from '../session/note-session.ts';
import { wouldJoinAddedLine } from '../../notes/text/added-lines.ts';
import {
  addsSameComment,
  erasesSameWord,
  resolvesSameSuggestion,
  interferesWith,
  strandsText,
  deletesLineOf,
  type Interference,
} from '../../text/interference.ts';
import { editTiming } from '../timing.ts';
import type { AcceptedEdit } from '../../notes/types.ts';
import type { LeaderContact } from './leader-contact.ts';
import type { LaptopParts } from './notes-in-use.ts';
import { routeOf, type RouteEvent } from './route.ts';

const harms = [deletesLineOf, resolvesSameSuggestion, strandsText, erasesSameWord, addsSameComment, wouldJoinAddedLine];
const harmsLine: Interference = (other, edits, text) => harms.some((harm) => harm(other, edits, text));

/**
 * Stops pending edits from being silently rebased over changes that their author couldn't see, by evaluating the
 * routing table's conditions for turning them into a draft. Late edits that are rebased anyway are kept for review.
 */
export class RebaseGuard {
  readonly #parts: LaptopParts;
  readonly #contact: Pick<LeaderContact, 'syncStateOf'>;

  constructor(parts: LaptopParts, contact: Pick<LeaderContact, 'syncStateOf'>) {
    this.#parts = parts;
    this.#contact = contact;
  }

  /** For a `news` event, `edit` is the concurrent edit. Call this before the session receives it. */
  needsDraft(session: NoteSession, event: RouteEvent, edit?: AcceptedEdit): boolean {
    const { log, hasDraft, hasWaitingText, base } = session;
    const hasPositions = hasDraft ? hasWaitingText : base !== null;
    const route = routeOf(this.#contact.syncStateOf(session), event);
    switch (route) {
      case 'send':
      case 'send-early':
      case 'send-to-sequencer':
      case 'hold':
        return false;
      case 'draft':
        // Other people's edits cannot conflict with a title change.
        return event === 'news' ? hasPositions : hasWaitingText;
      case 'draft-if-late':
        return hasDraft || session.waitedMs(this.#parts.host.now()) > editTiming.lateAnswerMs;
      case 'draft-if-note-changed':
        return hasPositions && this.#missedBy(session)?.length !== 0;
      case 'draft-if-line-is-harmed':
        if (event === 'snapshot') return hasPositions && this.#skipsHarmfulEdit(session);
        return edit !== undefined && this.#harmsLine(session, edit);
      case 'draft-if-word-is-touched':
        // For example, Ana changes `10` to `15` while Bo changes it to `20`, and neither has seen the other's edit.
        return (
          edit !== undefined &&
          ((!log.sharesPlace && log.isDisturbedBy(edit, interferesWith)) || this.#harmsLine(session, edit))
        );
    }
  }

  /** Call this for every committed edit, local or remote, before the session receives it. */
  watch(session: NoteSession, { editor, sequence, version }: AcceptedEdit): void {
    // A draft goes through a full merge. Only the edit that was in flight when it began is rebased.
    const isRebasedLate = session.hasDraft ? editor === this.#parts.self && sequence > 0 : this.#isLate(session);
    if (isRebasedLate) session.log.missed(version);
  }

  /** Like `watch`, for all edits that a snapshot or a restart has skipped. */
  watchSkipped(session: NoteSession): void {
    if (!session.isWaiting) return;
    for (const edit of this.#parts.notes.find(session.note)?.history(session.log.version) ?? [])
      this.watch(session, edit);
  }

  #isLate(session: NoteSession): boolean {
    const isLive = routeOf(this.#contact.syncStateOf(session), 'news') === 'draft-if-line-is-harmed';
    return !isLive || session.log.isLate(this.#parts.host.now());
  }

  #harmsLine({ log }: NoteSession, edit: AcceptedEdit): boolean {
    // The log rejects a guarded edit that missed the changes of another reconnecting laptop, so that this laptop can
    // check it first.
    return log.needsMergeWith(edit) || log.isDisturbedBy(edit, harmsLine);
  }

  #skipsHarmfulEdit(session: NoteSession): boolean {
    const missed = this.#missedBy(session);
    return missed === null || session.log.isDisturbedByAny(missed, harmsLine);
  }

  /** Returns the edits committed since the pending edits' base, or null if the history doesn't go back that far. */
  #missedBy({ note, base }: NoteSession): readonly AcceptedEdit[] | null {
    return base === null ? null : (this.#parts.notes.find(note)?.history(base.version) ?? null);
  }
}
