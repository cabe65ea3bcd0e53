import type { NoteSession } from '../session/note-session.ts';
import { editTiming } from '../timing.ts';
import type { LocalHost } from './host.ts';

/** Measures how long the changes of each note have waited for an answer of the log or the stand-in. */
export class UnansweredChanges {
  readonly #host: Pick<LocalHost, 'now' | 'report'>;
  readonly #sinceMs = new Map<NoteSession, number>();
  readonly #held = new Set<NoteSession>();
  /** While the log answers commands of this laptop, the other commands only stand in line. */
  #logAnsweredAtMs = -Infinity;

  constructor(host: Pick<LocalHost, 'now' | 'report'>) {
    this.#host = host;
  }

  get isEmpty(): boolean {
    return this.#sinceMs.size === 0;
  }

  get hasHeld(): boolean {
    return this.#held.size > 0;
  }

  sessions(): NoteSession[] {
    return [...this.#sinceMs.keys()];
  }

  /** Starts the time of a session, unless it runs already. */
  watch(session: NoteSession): void {
    if (!this.#sinceMs.has(session)) this.#sinceMs.set(session, this.#host.now());
  }

  /** The changes of a session are answered, or have become steps. */
  forget(session: NoteSession): void {
    this.#sinceMs.delete(session);
    this.#held.delete(session);
  }

  /** The late changes of a session go on waiting. */
  hold(session: NoteSession): void {
    if (this.#held.has(session)) return;
    this.#held.add(session);
    this.#host.report({ type: 'changed', note: session.note });
  }

  logAnswered(): void {
    this.#logAnsweredAtMs = this.#host.now();
  }

  isLate(session: NoteSession): boolean {
    const nowMs = this.#host.now();
    const waitedMs = Math.abs(nowMs - (this.#sinceMs.get(session) ?? nowMs));
    const limitMs = session.draft?.awaitsStandIn === true ? editTiming.behindOfferMs : editTiming.lateAnswerMs;
    return waitedMs > limitMs && Math.abs(nowMs - this.#logAnsweredAtMs) > editTiming.lateAnswerMs;
  }
}
