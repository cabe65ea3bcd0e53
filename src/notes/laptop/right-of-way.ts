import { editTiming } from '../timing.ts';
import type { EditorId, NoteId } from '../types.ts';

interface Race {
  /** The races that each laptop has lost since the last merge of the note. */
  readonly losses: Map<EditorId, { readonly count: number; readonly atMs: number }>;
  turn: { readonly bringer: EditorId; readonly sinceMs: number; readonly durationMs: number } | null;
}

/** A laptop that has lost once may not try again, because the winner has brought its draft too. */
const fewestLosses = 2;
/** Laptops of release 0.5 do not give way. The others then stop waiting in vain. */
const mostLosses = 6;

/**
 * Keeps a merge from starving. The log takes a merge only if its note has not changed meanwhile, and among ten typists it always has.
 * All laptops see in the log who loses that race again, and hold their own commands for that note until the merge is through.
 */
export class RightOfWay {
  readonly #self: EditorId;
  readonly #races = new Map<NoteId, Race>();

  constructor(self: EditorId) {
    this.#self = self;
  }

  mustGiveWay(note: NoteId, nowMs: number): boolean {
    return (this.#holderOf(note, nowMs) ?? this.#self) !== this.#self;
  }

  lostRace(note: NoteId, bringer: EditorId, nowMs: number): void {
    if ((this.#holderOf(note, nowMs) ?? bringer) !== bringer) return;
    const race: Race = this.#races.get(note) ?? { losses: new Map(), turn: null };
    this.#races.set(note, race);
    const { shortest, longest } = editTiming.rightOfWayMs;
    const last = race.losses.get(bringer);
    const attemptMs = Math.abs(nowMs - (last?.atMs ?? -Infinity));
    const count = last !== undefined && attemptMs < longest ? last.count + 1 : 1;
    race.losses.set(bringer, { count, atMs: nowMs });
    const durationMs = Math.min(longest, Math.max(shortest, 2 * attemptMs));
    race.turn = count >= fewestLosses && count <= mostLosses ? { bringer, sinceMs: nowMs, durationMs } : null;
  }

  /** The log has accepted a merge, or rejected it for good. */
  raceEnded(note: NoteId): void {
    this.#races.delete(note);
  }

  #holderOf(note: NoteId, nowMs: number): EditorId | null {
    const turn = this.#races.get(note)?.turn ?? null;
    return turn !== null && Math.abs(nowMs - turn.sinceMs) < turn.durationMs ? turn.bringer : null;
  }
}
