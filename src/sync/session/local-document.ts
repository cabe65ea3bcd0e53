import { ChangeSet } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import { ByteReader } from '../../notes/encoding/byte-reader.ts';
import { ByteWriter } from '../../notes/encoding/byte-writer.ts';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { countChangedRanges, changesToJson, parseChanges, weightOf } from '../../notes/text/change-json.ts';
import type { WireChange } from '../../notes/text/change-json.ts';
import { EditWindow, noEdits } from '../../notes/recent-edits/edit-window.ts';
import { RecentInsertions } from '../../text/recent-insertions.ts';
import { rebaseAll } from '../../notes/text/rebase.ts';
import type { Edit } from '../../notes/text/rebase.ts';
import { diffText } from '../../text/text-diff.ts';
import { limits } from '../../notes/types.ts';
import { keepsSurrogatePairs, removeLoneSurrogates, widenToSurrogatePairs } from '../../notes/text/unicode.ts';
import { crossingsAfter, isCrossed, type Crossing } from './crossings.ts';
import { composeEdits } from './listed-commands.ts';
import { moveStrandedComments } from './stranded-comments.ts';

/** Client IDs for updates that do not come from a window: those of other laptops and repairs, and those of scripts. */
export const remoteClientId = 'cluster';
export const scriptClientId = 'script';
export const ownClientIds: ReadonlySet<string> = new Set([remoteClientId, scriptClientId]);

/** A window that falls further behind than this must reopen the document. */
export const maxClientLag = { length: 2_000, weight: 2_000_000 } as const;

/** The maximum rebasing work for a preview, which takes about 50 ms. */
const previewedPlaces = 100_000;

/** A change to the local text with its author. */
export interface LocalUpdate extends Edit {
  readonly clientId: string;
}

export interface PushedUpdate {
  readonly clientId: string;
  /** An untrusted `ChangeSet.toJSON()` from a window. */
  readonly changes: unknown;
  readonly continues: boolean;
}
export type PushResult =
  /**
   * `updates` holds the accepted updates, without duplicates, plus repairs if concurrent edits have left a lone
   * surrogate or a stranded comment. `edits` holds the same changes, widened to whole surrogate pairs.
   */
  | {
      readonly type: 'accepted';
      readonly updates: readonly LocalUpdate[];
      readonly edits: readonly Edit[];
      /** True if some updates made the note too long. `updates` then also contains updates that undo them. */
      readonly isTooLong: boolean;
    }
  | { readonly type: 'refused'; readonly reason: PushRefusal };
/** After a rejection, the window reopens the document. `stale-document` means that its version is unknown or too old. */
export type PushRefusal = 'stale-document' | 'bad-change' | 'too-large';

/**
 * The local text of an open note, shared by all windows and scripts of this laptop. The document is the central
 * authority of CodeMirror's collaborative editing for the windows, which must apply updates one at a time (see
 * rebase.ts).
 */
export class LocalDocument {
  /** Identifies this session of the document. Versions of different epochs are not comparable. */
  readonly epoch: string;
  #text: Text;
  #version = 0;
  /** The recent updates. Null until `keepUpdates` is called. */
  #window: EditWindow | null = null;

  #scriptText = RecentInsertions.empty;
  #crossings: readonly Crossing[] = [];
  #typingAt: number | null = null;

  constructor(epoch: string, text: Text) {
    this.epoch = epoch;
    this.#text = text;
  }

  get version(): number {
    return this.#version;
  }

  /** Keeps the latest updates from now on, for windows that are behind. A note that only scripts edit needs none. */
  keepUpdates(): void {
    this.#window ??= new EditWindow(maxClientLag, { ...noEdits, version: this.#version });
  }

  /** The position after the last change by a window or a script. */
  get typingAt(): number | null {
    return this.#typingAt;
  }

  text(): Text {
    return this.#text;
  }

  /** Returns whether `text` equals the local text, and adopts it if so. Texts that share structure compare much faster. */
  shareIfEqual(text: Text): boolean {
    const isEqual = text.eq(this.#text);
    if (isEqual) this.#text = text;
    return isEqual;
  }

  /**
   * Atomically accepts the updates that a window made after `version`. An update that makes the note too long is
   * accepted and immediately undone, because rejecting it would block all the window's later updates.
   *
   * @param repair applies to the result of `preview`. It forms one edit with the updates, so no other laptop sees the
   * text in between
   */
  push(version: number, pushed: readonly PushedUpdate[], repair: ChangeSet | null = null): PushResult {
    const updates = this.#rebased(version, pushed, Infinity);
    const result = typeof updates === 'string' ? refused(updates) : this.#acceptAll(updates);
    if (result.type === 'refused' || repair === null) return result;
    const update = this.applyRemote({ changes: repair, continues: false });
    const changes = composeEdits(result.edits)?.compose(repair) ?? repair;
    return { ...result, updates: [...result.updates, update], edits: [{ changes, continues: false }] };
  }

  /** Returns the change that `push` would make. Updates that need too much rebasing count as stale. */
  preview(version: number, pushed: readonly PushedUpdate[]): ChangeSet | PushRefusal {
    const updates = this.#rebased(version, pushed, previewedPlaces);
    if (typeof updates === 'string') return updates;
    const result = new LocalDocument(this.epoch, this.#text).#acceptAll(updates, this.#crossings);
    if (result.type === 'refused') return result.reason;
    return composeEdits(result.edits) ?? ChangeSet.empty(this.#text.length);
  }

  /**
   * Like `push`, once the `preview` has been checked. The updates are composed into one edit, so that no unchecked
   * intermediate text reaches the log.
   *
   * @param kept replaces the previewed change, with an extra update to correct the windows. Pass null to keep the whole
   * change
   */
  pushReviewed(
    version: number,
    pushed: readonly PushedUpdate[],
    kept: ChangeSet | null,
    repair: ChangeSet | null = null,
  ): PushResult {
    const before = this.#text;
    const crossings = this.#crossings;
    const result = this.push(version, pushed, repair);
    if (result.type === 'refused') return result;
    const updates = [...result.updates];
    if (kept !== null) {
      updates.push(this.applyRemote({ changes: diffText(this.#text, applyChanges(kept, before)), continues: false }));
      this.#crossings = crossingsAfter(crossings, kept, before, pushed[0]?.clientId ?? remoteClientId);
    }
    const changes = kept ?? composeEdits(result.edits);
    const continues = kept === null && result.edits.every((edit) => edit.continues);
    return { ...result, updates, edits: changes === null || changes.empty ? [] : [{ changes, continues }] };
  }

  /** Applies a script's change to the current text. */
  edit(changes: ChangeSet): PushResult {
    return this.#accept([{ clientId: scriptClientId, changes, continues: this.#scriptText.isContinuedBy(changes) }]);
  }

  /** Applies a change from another laptop, or a repair, to the current text. */
  applyRemote(edit: Edit): LocalUpdate {
    const update = { clientId: remoteClientId, changes: edit.changes, continues: edit.continues };
    this.#track([update]);
    this.#text = applyChanges(edit.changes, this.#text);
    this.#push(update);
    return update;
  }

  /** Returns the updates after `version`, or null if the window must open the document again. */
  updatesSince(version: number): readonly LocalUpdate[] | null {
    if (this.#window === null) return version === this.#version ? [] : null;
    return this.#window.since(version)?.map(decodeUpdate) ?? null;
  }

  #rebased(version: number, pushed: readonly PushedUpdate[], maxPlaces: number): readonly LocalUpdate[] | PushRefusal {
    const since = this.updatesSince(version);
    if (since === null) return 'stale-document';
    const made = parseUpdates(pushed, since[0]?.changes.length ?? this.#text.length);
    if (made === null) return 'bad-change';
    if (maxPlaces < Infinity && rebasedPlaces(made, since) > maxPlaces) return 'stale-document';
    let updates: readonly LocalUpdate[] = made;
    for (const accepted of since) {
      // Already accepted: the window resent the update because the acknowledgement was lost.
      if (updates[0]?.clientId === accepted.clientId) updates = updates.slice(1);
      else updates = rebaseAll(updates, accepted).edits;
    }
    return updates;
  }

  #acceptAll(updates: readonly LocalUpdate[], crossings = this.#crossings): PushResult {
    const before = this.#text;
    const atOnce = this.#accept(updates);
    const result = atOnce.type === 'accepted' ? atOnce : this.#acceptOneByOne(updates);
    const changes = composeEdits(result.edits);
    const [first] = updates;
    if (changes === null || first === undefined) return result;
    const move = moveStrandedComments({ changes: changes.desc, before, after: this.#text }, (range) =>
      isCrossed(crossings, range, first.clientId),
    );
    if (move === null) return result;
    const repair = this.applyRemote({ changes: move, continues: false });
    return { ...result, updates: [...result.updates, repair], edits: [...result.edits, repair] };
  }

  #accept(updates: readonly LocalUpdate[]): PushResult {
    if ((updates.at(-1)?.changes.newLength ?? 0) > limits.noteLength) return refused('too-large');
    for (const update of updates) this.#push(update);
    this.#track(updates);
    const after = applyIfWhole(updates, this.#text);
    if (after === null) return this.#completePairs(updates);
    this.#text = after;
    return { type: 'accepted', updates, edits: updates, isTooLong: false };
  }

  /** Composes updates that split a surrogate pair into one edit that leaves no lone surrogate. */
  #completePairs(updates: readonly LocalUpdate[]): PushResult {
    const before = this.#text;
    const sum = composeEdits(updates) ?? ChangeSet.empty(before.length);
    this.#text = applyChanges(sum, before);
    const repair = removeLoneSurrogates(sum, this.#text);
    const repairs = repair === null ? [] : [this.applyRemote({ changes: repair, continues: false })];
    const changes = widenToSurrogatePairs(repair === null ? sum : sum.compose(repair), before, this.#text);
    const edits = [{ changes, continues: updates.every(({ continues }) => continues) }];
    return { type: 'accepted', updates: [...updates, ...repairs], edits, isTooLong: false };
  }

  #acceptOneByOne(pushed: readonly LocalUpdate[]): Extract<PushResult, { type: 'accepted' }> {
    const updates: LocalUpdate[] = [];
    const edits: Edit[] = [];
    let [next, ...later] = pushed;
    while (next !== undefined) {
      const result = this.#accept([next]);
      if (result.type === 'accepted') {
        updates.push(...result.updates);
        edits.push(...result.edits);
        for (const repair of result.updates.slice(1)) later = [...rebaseAll(later, repair).edits];
      } else {
        const undo = { clientId: remoteClientId, changes: next.changes.invert(this.#text), continues: false };
        for (const update of [next, undo]) this.#push(update);
        updates.push(next, undo);
        later = [...rebaseAll(later, undo).edits];
      }
      [next, ...later] = later;
    }
    return { type: 'accepted', updates, edits, isTooLong: true };
  }

  /** Must run before the updates change the text. A note that only scripts edit needs no tracking. */
  #track(updates: readonly LocalUpdate[]): void {
    const [first] = updates;
    const changes = this.#window === null ? null : composeEdits(updates);
    if (changes !== null && first !== undefined)
      this.#crossings = crossingsAfter(this.#crossings, changes, this.#text, first.clientId);
  }

  #push(update: LocalUpdate): void {
    this.#version += 1;
    this.#window?.push(encodeUpdate(update), weightOf(update.changes));
    this.#typingAt &&= update.changes.mapPos(this.#typingAt, -1);
    if (update.clientId !== remoteClientId)
      update.changes.desc.iterChangedRanges((_fromA, _toA, _fromB, toB) => (this.#typingAt = toB));
    this.#scriptText =
      update.clientId === scriptClientId
        ? this.#scriptText.afterOwn(update.changes)
        : this.#scriptText.afterOther(update.changes);
  }
}

const writer = new ByteWriter();

/**
 * Uses JSON because an update may contain a lone surrogate, which UTF-8 cannot represent. The result is valid until the
 * next call.
 */
function encodeUpdate({ clientId, changes, continues }: LocalUpdate): Uint8Array {
  writer.clear();
  writer.text(JSON.stringify([clientId, changesToJson(changes), continues]));
  return writer.view();
}

function decodeUpdate(record: Uint8Array): LocalUpdate {
  const [clientId, json, continues] = JSON.parse(new ByteReader(record).text()) as [string, WireChange, boolean];
  return { clientId, changes: ChangeSet.fromJSON(json), continues };
}

function parseUpdates(pushed: readonly PushedUpdate[], startLength: number): LocalUpdate[] | null {
  const updates: LocalUpdate[] = [];
  let length = startLength;
  for (const { clientId, changes: json, continues } of pushed) {
    const changes = parseChanges(json, length);
    if (changes === null || clientId === remoteClientId) return null;
    updates.push({ clientId, changes, continues });
    length = changes.newLength;
  }
  return updates;
}

/** Measures the work of rebasing each of the `updates` over each of the `missed` ones. */
function rebasedPlaces(updates: readonly Edit[], missed: readonly Edit[]): number {
  const placesOf = (edits: readonly Edit[]): number =>
    edits.reduce((sum, { changes }) => sum + countChangedRanges(changes) + 1, 0);
  return placesOf(updates) * missed.length + placesOf(missed) * updates.length;
}

/** Returns the text after the updates, or null if one of them splits a surrogate pair. */
function applyIfWhole(updates: readonly LocalUpdate[], before: Text): Text | null {
  let text = before;
  for (const { changes } of updates) {
    if (!keepsSurrogatePairs(changes, text)) return null;
    text = applyChanges(changes, text);
  }
  return text;
}

function refused(reason: PushRefusal): PushResult {
  return { type: 'refused', reason };
}
