import { ChangeSet, type Text } from '@codemirror/state';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { replacementsOf } from '../../text/contested-words.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { editTiming } from '../timing.ts';
import type { EditorId } from '../../notes/types.ts';
import { hasBlendedWords } from './blended-words.ts';
import { visitorOf } from './client-ids.ts';
import type { LateEdits } from './late-edits.ts';
import type { ClientPush, CrossedPush, PushHistory } from './push-history.ts';

/** A push that may be the beginning of a replacement, in a word that someone else is replacing too. */
interface WatchedPush extends CrossedPush {
  /** The version of the local text after the push. */
  readonly acceptedAt: number;
  readonly sinceMs: number;
  /** True if the push is late, and `#late` does not have it. */
  readonly needsReview: boolean;
}

/** Bounds the work that visitors can cause. Further pushes are not reviewed. */
const maxWaitingPushes = 256;

/** Queues the pushes of windows and visitors that have crossed other edits, until they are reviewed. */
export class LateClientEdits {
  readonly history: PushHistory;
  #late: CrossedPush[] = [];
  /** Oldest first. */
  #watched: WatchedPush[] = [];

  constructor(history: PushHistory) {
    this.history = history;
  }

  get isEmpty(): boolean {
    return this.#late.length === 0 && this.#watched.length === 0;
  }

  /** Whether `take` has a push to return. */
  isDue(nowMs: number): boolean {
    const watchedMs = Math.abs(nowMs - (this.#watched[0]?.sinceMs ?? nowMs));
    return this.#late.length > 0 || watchedMs >= editTiming.replacementMs;
  }

  /** Call this for each accepted push, before the history records it. `version` is that of the local text after it. */
  pushed(push: ClientPush, version: number, nowMs: number): void {
    const crossed = this.history.crossed(push, nowMs);
    if (crossed === null) return;
    const isLate = crossed.unseenMs >= editTiming.offlineMs;
    // A push's `original` changes include the client's earlier pushes on the same version, so it replaces them.
    const isOther = (each: CrossedPush): boolean =>
      each.clientId !== crossed.clientId || each.version !== crossed.version;
    const deletesSameText = this.history.deletesSameText(crossed);
    // Watch a replacement that may be unfinished before reviewing it.
    if (isLate && !deletesSameText) this.#late = [...this.#late.filter(isOther), crossed].slice(0, maxWaitingPushes);
    if (!deletesSameText && replacementsOf(crossed.changes).length === 0) return;
    const watched = { ...crossed, acceptedAt: version, sinceMs: nowMs, needsReview: isLate && deletesSameText };
    this.#watched = [...this.#watched.filter(isOther), watched].slice(0, maxWaitingPushes);
  }

  /**
   * Returns the ways in which a push may blend two replacements: by itself, or by continuing a watched one. `changesOf` returns
   * the effect that it will have on the local text.
   */
  *possibleBlends(push: ClientPush, changesOf: () => ChangeSet | null, self: EditorId): Generator<LateEdits> {
    const isQuotable = ({ version }: CrossedPush): boolean => version >= (push.oldestQuotable ?? 0);
    const crossed = this.history.crossed(push);
    const watched = this.#watched.findLast((each) => each.clientId === push.updates[0]?.clientId && isQuotable(each));
    const replaces = crossed !== null && isQuotable(crossed) && replacementsOf(crossed.changes).length > 0;
    const changes = replaces || watched !== undefined ? changesOf() : null;
    if (changes === null) return;
    const continued = watched === undefined ? null : this.history.continuedEditsOf(watched, watched.acceptedAt);
    continued?.typed({ changes, continues: true });
    for (const edits of [replaces ? this.history.editsOf(crossed) : null, continued]) {
      edits?.ordered({ editor: self, changes, isTheirs: false });
      if (edits !== null) yield edits;
    }
  }

  /** Returns the text that the author of a push had on their screen, or null if the push needs no review. */
  typedText(push: ClientPush): Text | null {
    const crossed = this.history.crossed(push);
    const edits = crossed && this.history.editsOf(crossed);
    return edits && applyChanges(edits.own.changes, edits.base);
  }

  /** Removes the next push that is due, and returns its edits if they need a review. `present` is the current local text. */
  take(present: Text, self: EditorId, nowMs: number): LateEdits | null {
    const late = this.#late.shift();
    if (late !== undefined) return this.history.editsOf(asAccepted(late, present));
    const watched = this.isDue(nowMs) ? this.#watched.shift() : undefined;
    const edits =
      watched === undefined ? null : this.history.continuedEditsOf(asAccepted(watched, present), watched.acceptedAt);
    if (watched?.needsReview === true) return edits;
    // A brief delay counts as live co-editing, unless it has blended two words.
    const sides = edits?.sidesOf(present, self) ?? null;
    return sides !== null && hasBlendedWords(sides, present) ? edits : null;
  }
}

/**
 * Restricts a visitor's changes to text that the host accepted. A warning displays what they typed, which must not
 * become a way around the host's checks. With `back`, the host has checked the visitor's whole text instead.
 */
function asAccepted<Push extends CrossedPush>(push: Push, present: Text): Push {
  const { clientId, back, changes } = push;
  if (visitorOf(clientId) === null || back !== null) return push;
  const accepted = present.toString();
  const splices: Splice[] = [];
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    const insert = inserted.toString();
    splices.push({ from, to, insert: accepted.includes(insert) ? insert : '' });
  });
  return { ...push, changes: ChangeSet.of(splices, changes.length, '\n') };
}
