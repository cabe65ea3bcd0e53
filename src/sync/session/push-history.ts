import { ChangeSet, type Text } from '@codemirror/state';
import type { Closeness } from '../../merge/can-merge-by-position.ts';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { countChangedRanges, parseChanges, weightOf } from '../../notes/text/change-json.ts';
import { deletedRanges } from '../../notes/text/deleted-ranges.ts';
import type { Edit } from '../../notes/text/rebase.ts';
import { diffText } from '../../text/text-diff.ts';
import { keepsSurrogatePairs } from '../../notes/text/unicode.ts';
import { editTiming } from '../timing.ts';
import type { EditorId } from '../../notes/types.ts';
import { visitorOf } from './client-ids.ts';
import type { DocumentChange } from './document-change.ts';
import { LateEdits } from './late-edits.ts';
import { maxClientLag, type PushedUpdate } from './local-document.ts';
import { TurnTaking } from './turn-taking.ts';

/** The updates of a push as they were typed, before the editor rebased them. The changes are untrusted. */
export interface OriginalChanges {
  readonly version: number;
  /** Applies to the text at `version`, after `back` if that is present. */
  readonly changes: unknown;
  /** Turns `version` into the text that the author saw, if that text is from an earlier epoch. */
  readonly back?: unknown;
}

/** An editor's updates, which apply to `version` of the local text. */
export interface ClientPush {
  readonly epoch: string;
  readonly version: number;
  readonly updates: readonly PushedUpdate[];
  readonly original?: OriginalChanges | undefined;
  /** When the first update was typed. Visitors have other clocks, so this only counts for the laptop's own windows. */
  readonly typedAtMs?: number | undefined;
  /** A conflict must not quote any text from before this version, because the author may not see it. */
  readonly oldestQuotable?: number;
}

interface RecordedUpdate {
  readonly clientId: string;
  readonly editor: EditorId | null;
  readonly changes: ChangeSet;
  readonly atMs: number;
}

/** A push as its author typed it, which has missed changes by others. */
export interface CrossedPush extends Edit {
  readonly clientId: string;
  readonly version: number;
  /** See `OriginalChanges`. */
  readonly back: ChangeSet | null;
  /** How long the two sides had not seen each other when the push arrived. */
  readonly unseenMs: number;
}

/** Bounds the work that visitors can cause. Larger pushes are not reviewed. */
const maxChangedPlaces = 500;

/** The local text's recent history, which tells what an editor's push has missed. */
export class PushHistory {
  /** The text that `#updates` apply to. */
  #start: { readonly version: number; readonly text: Text; readonly atMs: number };
  readonly #updates: RecordedUpdate[] = [];
  #weight = 0;

  constructor(version: number, text: Text, atMs: number) {
    this.#start = { version, text, atMs };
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

  /** Returns null if the push has missed nothing, or cannot be reviewed. Only `unseenMs` depends on `nowMs`. */
  crossed({ version: pushedAt, updates, original, typedAtMs }: ClientPush, nowMs = 0): CrossedPush | null {
    const version = original?.version ?? pushedAt;
    const at = version - this.#start.version;
    const clientId = updates[0]?.clientId;
    if (clientId === undefined || at < 0 || at > this.#updates.length) return null;
    const length = this.#updates[at - 1]?.changes.newLength ?? this.#start.text.length;
    const back = original?.back === undefined ? null : parseChanges(original.back, length);
    if (original?.back !== undefined && (back === null || countChangedRanges(back) > maxChangedPlaces)) return null;
    if (back?.empty !== false && this.#firstMissed({ clientId, version }) === undefined) return null;
    const changes = parseAll(original === undefined ? updates : [original], back?.newLength ?? length);
    if (changes === null || countChangedRanges(changes) > maxChangedPlaces) return null;
    const unseenMs = Math.abs(nowMs - this.#unseenSinceMs({ clientId, version, back }, typedAtMs ?? nowMs));
    return { clientId, version, back, changes, unseenMs, continues: updates.every((each) => each.continues) };
  }

  editsOf({ clientId, version, back, changes, continues, unseenMs }: CrossedPush): LateEdits | null {
    if (version < this.#start.version) return null;
    const before = this.#updates.slice(0, version - this.#start.version);
    const known = this.#textAt(version);
    if (back !== null && !keepsSurrogatePairs(back, known)) return null;
    const base = back === null ? known : applyChanges(back, known);
    if (!keepsSurrogatePairs(changes, base)) return null;
    const since = this.#updates.slice(before.length);
    const closeness = closenessAfter(before, clientId, since[0]?.atMs ?? 0);
    // Someone at their own laptop has no reason to think that they are cut off, and types as if taking turns.
    const isTogether = closeness === 'apart' && visitorOf(clientId) === null && unseenMs < editTiming.turnsWithinMs;
    const late = new LateEdits(base, { changes, continues }, isTogether ? 'same-note' : closeness);
    if (back !== null) late.ordered({ editor: null, changes: back.invert(known), isTheirs: true });
    for (const update of since) late.ordered({ ...update, isTheirs: update.clientId !== clientId });
    return late;
  }

  /** Like `editsOf`, including what the author has typed since the push led to the version `acceptedAt`. */
  continuedEditsOf(push: CrossedPush, acceptedAt: number): LateEdits | null {
    const edits = this.editsOf(push);
    if (edits === null) return null;
    edits.received(diffText(applyChanges(push.changes, edits.base), this.#textAt(acceptedAt)));
    for (const { clientId, changes } of this.#updates.slice(acceptedAt - this.#start.version)) {
      if (clientId === push.clientId) edits.typed({ changes, continues: true });
      else edits.received(changes);
    }
    return edits;
  }

  /** Whether someone else has deleted any of the characters that the push deletes. */
  deletesSameText({ clientId, version, back, changes }: CrossedPush): boolean {
    let own = deletedRanges(changes);
    const since = this.#updates.slice(version - this.#start.version);
    const ofOthers = back === null ? [] : [{ clientId: null, changes: back.invertedDesc }];
    return [...ofOthers, ...since].some((update) => {
      const isShared = ({ from, to }: (typeof own)[number]): boolean => {
        const start = update.changes.mapPos(from, 1);
        const end = update.changes.mapPos(to, -1);
        return end - start < to - from;
      };
      if (update.clientId !== clientId && own.some(isShared)) return true;
      own = own.map(({ from, to }) => ({ from: update.changes.mapPos(from, -1), to: update.changes.mapPos(to, -1) }));
      return false;
    });
  }

  #firstMissed({ clientId, version }: Pick<CrossedPush, 'clientId' | 'version'>): RecordedUpdate | undefined {
    return this.#updates.slice(version - this.#start.version).find((each) => each.clientId !== clientId);
  }

  /**
   * Returns the time since which the two sides have not seen each other. A host doesn't know when a visitor typed, only
   * that it was after their base version was created.
   */
  #unseenSinceMs(push: Pick<CrossedPush, 'clientId' | 'version' | 'back'>, typedAtMs: number): number {
    if (visitorOf(push.clientId) === null) return Math.min(typedAtMs, this.#firstMissed(push)?.atMs ?? Infinity);
    return push.back === null ? (this.#updates[push.version - this.#start.version - 1] ?? this.#start).atMs : -Infinity;
  }

  #textAt(version: number): Text {
    const updates = this.#updates.slice(0, version - this.#start.version);
    return updates.reduce((text, { changes }) => applyChanges(changes, text), this.#start.text);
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
