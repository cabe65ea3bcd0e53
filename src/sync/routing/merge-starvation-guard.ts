import { editTiming } from '../timing.ts';
import type { EditorId, NoteId } from '../../notes/types.ts';

interface Race {
  /** The number of races each laptop has lost since the note was last merged. */
  readonly losses: Map<EditorId, { readonly count: number; readonly atMs: number }>;
  turn: { readonly proposer: EditorId; readonly sinceMs: number; readonly durationMs: number } | null;
}

/**
 * How many races a laptop must lose before the others yield. After just one it might not retry, because the winning
 * merge may have included its draft.
 */
const minLosses = 2;
/** After this many losses, giving way evidently does not help, so the others stop waiting. */
const maxLosses = 6;

/**
 * Prevents merge starvation. The log accepts a merge only if the note hasn't changed in the meantime, and with ten
 * people typing it always has. Every laptop can see from the log who keeps losing that race, and holds back its own
 * commands for the note until the merge gets through.
 */
export class MergeStarvationGuard {
  readonly #self: EditorId;
  readonly #races = new Map<NoteId, Race>();

  constructor(self: EditorId) {
    this.#self = self;
  }

  mustGiveWay(note: NoteId, nowMs: number): boolean {
    return (this.#holderOf(note, nowMs) ?? this.#self) !== this.#self;
  }

  lostRace(note: NoteId, proposer: EditorId, nowMs: number): void {
    if ((this.#holderOf(note, nowMs) ?? proposer) !== proposer) return;
    const race = this.#races.getOrInsert(note, { losses: new Map(), turn: null });
    const { shortest, longest } = editTiming.rightOfWayMs;
    const last = race.losses.get(proposer);
    const attemptMs = Math.abs(nowMs - (last?.atMs ?? -Infinity));
    const count = last !== undefined && attemptMs < longest ? last.count + 1 : 1;
    race.losses.set(proposer, { count, atMs: nowMs });
    const durationMs = Math.min(longest, Math.max(shortest, 2 * attemptMs));
    race.turn = count >= minLosses && count <= maxLosses ? { proposer, sinceMs: nowMs, durationMs } : null;
  }

  /** Called when the log accepts a merge or rejects it permanently. */
  raceEnded(note: NoteId): void {
    this.#races.delete(note);
  }

  #holderOf(note: NoteId, nowMs: number): EditorId | null {
    const turn = this.#races.get(note)?.turn ?? null;
    return turn !== null && Math.abs(nowMs - turn.sinceMs) < turn.durationMs ? turn.proposer : null;
  }
}
