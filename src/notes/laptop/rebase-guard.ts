import { rulesOf } from '../feature-levels.ts';
import type { NoteSession } from '../session/note-session.ts';
import { gluesAddedLine } from '../text/added-lines.ts';
import { decidesSamePlace, disturbs, takesLineOf, type Disturbance } from '../text/disturbance.ts';
import { editTiming } from '../timing.ts';
import type { AcceptedEdit } from '../types.ts';
import type { LogContact } from './log-contact.ts';
import type { LaptopParts } from './notes-in-use.ts';
import { routeOf, type RouteEvent } from './route.ts';

/**
 * Keeps waiting edits from being silently rebased over changes that their author could not see. It checks the conditions of the
 * routing table, under which they become a draft. Late edits that are rebased all the same are kept for a review.
 */
export class RebaseGuard {
  readonly #parts: LaptopParts;
  readonly #contact: Pick<LogContact, 'standingOf'>;

  constructor(parts: LaptopParts, contact: Pick<LogContact, 'standingOf'>) {
    this.#parts = parts;
    this.#contact = contact;
  }

  /** `edit`: the edit of another laptop, for the event `news`. Ask before the session gets it. */
  needsDraft(session: NoteSession, event: RouteEvent, edit?: AcceptedEdit): boolean {
    const { log, hasDraft, hasWaitingText, base } = session;
    const hasPositions = hasDraft ? hasWaitingText : base !== null;
    const route = routeOf(this.#contact.standingOf(session), event);
    switch (route) {
      case 'send':
      case 'send-early':
      case 'send-to-stand-in':
      case 'hold':
        return false;
      case 'draft':
        // The edits of others cannot disturb a new title.
        return event === 'news' ? hasPositions : hasWaitingText;
      case 'draft-if-late':
        return hasDraft || session.waitedMs(this.#parts.host.now()) > editTiming.lateAnswerMs;
      case 'draft-if-history-is-missing':
        return hasPositions && this.#missedBy(session) === null;
      case 'draft-if-note-changed':
        return hasPositions && this.#missedBy(session)?.length !== 0;
      case 'draft-if-line-is-harmed':
        return edit !== undefined && this.#harmsLine(session, edit);
      case 'draft-if-word-is-touched':
        // Ana changes `10` to `15` and Bo to `20`, and neither has seen the other's change.
        return (
          edit !== undefined &&
          ((!log.sharesPlace && log.isDisturbedBy(edit, disturbs)) || this.#harmsLine(session, edit))
        );
    }
  }

  /** Call this for each accepted edit of any laptop, before the session gets it. */
  watch(session: NoteSession, { editor, sequence, version }: AcceptedEdit): void {
    // A draft is merged by the rules, except for the edit that was in flight when it began.
    const isRebasedLate = session.hasDraft ? editor === this.#parts.self && sequence > 0 : this.#isLate(session);
    if (isRebasedLate) session.log.missed(version);
  }

  /** Like `watch`, for all edits that a snapshot or a restart has skipped. */
  watchSkipped(session: NoteSession): void {
    if (!session.isWaiting) return;
    for (const edit of this.#parts.notes.history(session.note, session.log.version) ?? []) this.watch(session, edit);
  }

  #isLate(session: NoteSession): boolean {
    const isLive = routeOf(this.#contact.standingOf(session), 'news') === 'draft-if-line-is-harmed';
    return !isLive || session.log.isLate(this.#parts.host.now());
  }

  #harmsLine({ log }: NoteSession, edit: AcceptedEdit): boolean {
    const rules = rulesOf(this.#parts.notes.featureLevel);
    const meets = (kind: Disturbance): boolean => log.isDisturbedBy(edit, kind);
    // The log returns a guarded edit that has missed another laptop's return, so that this laptop can check it first.
    if (log.needsMergeWith(edit)) return true;
    // A draft helps only if the log returns the edit in flight. Otherwise the log still glues it to another line.
    if (rules.returnsEditsOfDeletedText && (meets(takesLineOf) || meets(decidesSamePlace))) return true;
    return rules.returnsEditsAtAddedLines && meets(gluesAddedLine);
  }

  /** Null: the history no longer has all edits since the base of the waiting ones. */
  #missedBy({ note, base }: NoteSession): readonly AcceptedEdit[] | null {
    return base === null ? null : this.#parts.notes.history(note, base.version);
  }
}
