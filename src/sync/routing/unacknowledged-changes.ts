import type { NoteSession } from '../session/note-session.ts';
import { editTiming } from '../timing.ts';
import type { LocalHost } from './host.ts';

/** Measures how long each note's changes have been waiting for the log or the sequencer to acknowledge them. */
export class UnacknowledgedChanges {
  readonly #host: Pick<LocalHost, 'now' | 'report'>;
  readonly #sinceMs = new Map<NoteSession, number>();
  readonly #held = new Set<NoteSession>();
  /**
   * When the log last acknowledged a command. As long as it keeps doing so, later commands count as queued rather than
   * overdue.
   */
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

  /** Starts the session's timer, unless it is already running. */
  watch(session: NoteSession): void {
    if (!this.#sinceMs.has(session)) this.#sinceMs.set(session, this.#host.now());
  }

  /** Call this when the session's changes have been acknowledged or turned into draft steps. */
  forget(session: NoteSession): void {
    this.#sinceMs.delete(session);
    this.#held.delete(session);
  }

  /** Records that the session's overdue changes will keep waiting. */
  hold(session: NoteSession): void {
    if (this.#held.has(session)) return;
    this.#held.add(session);
    this.#host.report({ type: 'changed', note: session.note });
  }

  logAnswered(): void {
    this.#logAnsweredAtMs = this.#host.now();
  }

  isLate(session: NoteSession): boolean {
    const sinceMs = this.#sinceMs.get(session);
    if (sinceMs === undefined) return false;
    const nowMs = this.#host.now();
    const waitedMs = Math.abs(nowMs - sinceMs);
    const limitMs = session.draft?.awaitsSequencer === true ? editTiming.afterOfferMs : editTiming.lateAnswerMs;
    return waitedMs > limitMs && Math.abs(nowMs - this.#logAnsweredAtMs) > editTiming.lateAnswerMs;
  }
}
