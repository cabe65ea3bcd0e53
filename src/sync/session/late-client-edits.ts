import { ChangeSet, type Text } from '@codemirror/state';
import type { Closeness } from '../../merge/can-merge-by-position.ts';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { countChangedRanges, parseChanges, weightOf } from '../../notes/text/change-json.ts';
import type { Edit } from '../../notes/text/rebase.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { keepsSurrogatePairs } from '../../notes/text/unicode.ts';
import { editTiming } from '../timing.ts';
import type { EditorId } from '../../notes/types.ts';
import type { DocumentChange } from './document-change.ts';
import { LateEdits } from './late-edits.ts';
import { maxClientLag, type PushedUpdate } from './local-document.ts';
import { TurnTaking } from './turn-taking.ts';

/** The updates of a push as they were typed, before the page rebased them. `changes` is untrusted, and applies to `version`. */
export interface OriginalChanges {
  readonly version: number;
  readonly changes: unknown;
}

interface RecordedUpdate {
  readonly clientId: string;
  readonly editor: EditorId | null;
  readonly changes: ChangeSet;
  readonly atMs: number;
}

interface LatePush extends Edit {
  readonly clientId: string;
  readonly version: number;
}

/** Bounds on the work that visitors can cause. Pushes beyond them are not reviewed. */
const maxWaitingPushes = 256;
const maxChangedPlaces = 500;

/** Uses the local text's recent history to find the late edits of visitors, and of windows held up by a full disk. */
export class LateClientEdits {
  /** The text that `#updates` apply to. */
  #start: { readonly version: number; readonly text: Text; readonly atMs: number };
  readonly #updates: RecordedUpdate[] = [];
  #weight = 0;
  #pushes: LatePush[] = [];

  constructor(version: number, text: Text, atMs: number) {
    this.#start = { version, text, atMs };
  }

  get isEmpty(): boolean {
    return this.#pushes.length === 0;
  }

  /** Call this for each change to the local text. */
  record({ updates }: DocumentChange, editor: EditorId | null, atMs: number): void {
    for (const { clientId, changes: json } of updates) {
      const changes = ChangeSet.fromJSON(json);
      this.#updates.push({ clientId, editor, changes, atMs });
      this.#weight += weightOf(changes);
    }
    while (this.#updates.length > maxClientLag.length || this.#weight > maxClientLag.weight) this.#forgetOldest();
  }

  /**
   * Call this for each accepted push, before `record`. The host doesn't know when the person typed, only that it was
   * after their base version was created. That version's age is therefore an upper bound on the delay.
   */
  pushed(pushedAt: number, updates: readonly PushedUpdate[], original: OriginalChanges | null, nowMs: number): void {
    const version = original?.version ?? pushedAt;
    const at = version - this.#start.version;
    const [clientId, firstMissed] = [updates[0]?.clientId, this.#updates[at]];
    if (clientId === undefined || firstMissed === undefined) return;
    if (Math.abs(nowMs - (this.#updates[at - 1] ?? this.#start).atMs) < editTiming.offlineMs) return;
    if (this.#updates.slice(at).every((each) => each.clientId === clientId)) return;

    const changes = parseAll(original === null ? updates : [original], firstMissed.changes.length);
    if (changes === null || countChangedRanges(changes) > maxChangedPlaces) return;
    // A push's `original` changes include the client's earlier pushes on the same version, so it replaces them.
    const others = this.#pushes.filter((each) => each.clientId !== clientId || each.version !== version);
    const continues = updates.every((each) => each.continues);
    this.#pushes = [...others, { clientId, version, changes, continues }].slice(0, maxWaitingPushes);
  }

  /** Removes and returns the oldest late push. `present` is the current local text. */
  take(present: Text): LateEdits | null {
    const push = this.#pushes.shift();
    if (push === undefined || push.version < this.#start.version) return null;
    const before = this.#updates.slice(0, push.version - this.#start.version);
    const base = before.reduce((text, { changes }) => applyChanges(changes, text), this.#start.text);
    const own = { changes: onlyAcceptedText(push.changes, present), continues: push.continues };
    if (!keepsSurrogatePairs(own.changes, base)) return null;
    const since = this.#updates.slice(before.length);
    const late = new LateEdits(base, own, closenessAfter(before, push.clientId, since[0]?.atMs ?? 0));
    for (const update of since) late.ordered({ ...update, isTheirs: update.clientId !== push.clientId });
    return late;
  }

  #forgetOldest(): void {
    const oldest = this.#updates.shift();
    if (oldest === undefined) return;
    const { version, text } = this.#start;
    this.#start = { version: version + 1, text: applyChanges(oldest.changes, text), atMs: oldest.atMs };
    this.#weight -= weightOf(oldest.changes);
  }
}

function parseAll(updates: readonly { readonly changes: unknown }[], length: number): ChangeSet | null {
  let all = ChangeSet.empty(length);
  for (const update of updates) {
    const changes = parseChanges(update.changes, all.newLength);
    if (changes === null) return null;
    all = all.compose(changes);
  }
  return all;
}

/**
 * Restricts a visitor's changes to text that the host accepted. A warning displays what they typed, which must not
 * become a way around the host's checks.
 */
function onlyAcceptedText(changes: ChangeSet, present: Text): ChangeSet {
  const accepted = present.toString();
  const splices: Splice[] = [];
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    const insert = inserted.toString();
    splices.push({ from, to, insert: accepted.includes(insert) ? insert : '' });
  });
  return ChangeSet.of(splices, changes.length, '\n');
}

function closenessAfter(updates: readonly RecordedUpdate[], clientId: string, atMs: number): Closeness {
  const turns = new TurnTaking();
  let typingAt = null as number | null;
  for (const update of updates) {
    if (update.clientId === clientId) {
      turns.typed(update.atMs);
      update.changes.iterChangedRanges((_fromA, _toA, _fromB, toB) => (typingAt = toB));
    } else {
      turns.otherTyped(update.changes, typingAt);
      typingAt &&= update.changes.mapPos(typingAt, -1);
    }
  }
  return turns.closenessAt(atMs);
}
