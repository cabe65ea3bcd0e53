import { ChangeSet, Text } from '@codemirror/state';
import { applyChanges } from '../text/apply-changes.ts';
import { changesToJson, parseChanges } from '../text/change-json.ts';
import type { WireChange } from '../text/change-json.ts';
import { LocalDocument, remoteClientId } from './local-document.ts';
import type { LocalUpdate, PushedUpdate, PushRefusal, PushResult } from './local-document.ts';
import type { Edit } from '../text/rebase.ts';
import { mapSelection, type TextSelection } from '../text/selections.ts';
import { changesFromSplices, type Splice } from '../text/splices.ts';
import type { VersionAuthor } from '../text/second-version.ts';
import { diffText } from '../text/text-diff.ts';
import type { NoteDocument } from '../state/notebook.ts';
import type { NotesState } from '../state/state-machine.ts';
import type { AcceptedEdit, EditorId, NoEffectReason, NoteId } from '../types.ts';
import { receivedAfter, type ReceivedUpdates } from './received-updates.ts';
import { WaitingCommands } from './waiting-commands.ts';
import type { NoteCommand, WaitingCommandsJson } from './listed-commands.ts';
import { mergeLate } from './late-merge.ts';
import { lostEdits, restoreSession } from './saved-session.ts';
import type { LostEdits, SavedSession, SessionNotes, SessionParts, UnopenedSession } from './saved-session.ts';

/** A merge blocks the member, and rebasing over a full history can take seconds. */
const maximumRebasedEdits = 1_000;

export type PendingRanges = readonly (readonly [from: number, to: number])[];

/** A change to send to the windows. Without updates, only `pending` has changed. */
export interface DocumentChange {
  /** The local version before `updates`. */
  readonly fromVersion: number;
  readonly updates: readonly {
    readonly clientId: string;
    readonly changes: WireChange;
    readonly continues: boolean;
  }[];
  /** The uncommitted ranges of the local text after `updates`. */
  readonly pending: PendingRanges;
}
export type LocalEditResult =
  /** `isTooLong`: edits that made the note too long were undone. */
  | { readonly type: 'accepted'; readonly change: DocumentChange; readonly isTooLong: boolean }
  | { readonly type: 'refused'; readonly reason: PushRefusal; readonly message: string };

export type OpenResult =
  { readonly type: 'open'; readonly session: NoteSession; readonly lost: LostEdits | null } | UnopenedSession;

/**
 * An open note on this laptop: the confirmed text, the uncommitted commands, and the resulting local text. The member
 * passes on the edits of windows and, in log order, all changes of the note.
 */
export class NoteSession {
  readonly note: NoteId;
  readonly #waiting: WaitingCommands;
  readonly #document: LocalDocument;
  #confirmed: Text;
  #received: readonly ReceivedUpdates[];

  private constructor({ waiting, confirmed, received }: SessionParts, epoch: string) {
    this.note = waiting.note;
    this.#received = received;
    this.#waiting = waiting;
    this.#confirmed = confirmed;
    this.#document = new LocalDocument(epoch, waiting.localText(confirmed));
  }

  // `atMs`, here and below: see `Command`.

  /** Creates a new note. */
  static create(
    options: { readonly note: NoteId; readonly editor: EditorId; readonly epoch: string },
    title: string,
    atMs: number,
  ): NoteSession {
    const waiting = new WaitingCommands(options.note, options.editor, 0, 0);
    waiting.add({ type: 'create-note', title }, atMs);
    return new NoteSession({ waiting, confirmed: Text.empty, received: [] }, options.epoch);
  }

  /** Opens a note of the cluster. */
  static open(state: SessionNotes, options: SavedSession & { readonly epoch: string }): OpenResult {
    const restored = restoreSession(state, options);
    if (restored.type !== 'open') return restored;
    return { type: 'open', session: new NoteSession(restored, options.epoch), lost: restored.lost };
  }

  get editor(): EditorId {
    return this.#waiting.editor;
  }

  /** True if this laptop has uncommitted commands for the note. */
  get isWaiting(): boolean {
    return !this.#waiting.isEmpty;
  }

  /**
   * True if the waiting edits need a merge by line. Until `merge`, the session stays at its base: it skips accepted edits
   * and sends nothing new. Windows can keep typing.
   */
  get isApart(): boolean {
    return this.#waiting.isApart;
  }

  /** The confirmed text that the waiting edits apply to. Null: no edit waits. */
  get base(): Pick<NoteDocument, 'version' | 'text'> | null {
    return this.#waiting.has('edit-note') ? { version: this.#waiting.version, text: this.#confirmed } : null;
  }

  /** True if the creation of the note is not committed. */
  get isNew(): boolean {
    return this.#waiting.has('create-note');
  }

  /** True if this laptop has deleted the note and the deletion is not committed. */
  get isDeleted(): boolean {
    return this.#waiting.deletes;
  }

  /** The uncommitted new title, if any. */
  get title(): string | null {
    return this.#waiting.title;
  }

  /** The uncommitted state of the pin, if any. */
  get pinned(): boolean | null {
    return this.#waiting.pinned;
  }

  /** The time of the last uncommitted change, if any. */
  get changedAtMs(): number | null {
    return this.#waiting.atMs;
  }

  /** The number of accepted commands. */
  get accepted(): number {
    return this.#waiting.added;
  }

  /** The number of accepted commands, from the first, that are confirmed or rejected. */
  get settledCount(): number {
    return this.#waiting.settledCount;
  }

  get text(): Text {
    return this.#document.text();
  }

  state(): {
    epoch: string;
    version: number;
    text: string;
    pending: PendingRanges;
    confirmedVersion: number;
    received: readonly ReceivedUpdates[];
  } {
    return {
      epoch: this.#document.epoch,
      version: this.#document.version,
      text: this.#document.text().toString(),
      pending: this.#waiting.pendingRanges(),
      confirmedVersion: this.#waiting.version,
      received: this.#received,
    };
  }

  /** The version of the local text. Versions are only comparable within an epoch. */
  position(): { readonly epoch: string; readonly version: number } {
    return { epoch: this.#document.epoch, version: this.#document.version };
  }

  /**
   * Converts a selection of the local text at `version` into one of the confirmed text. Inside text that is not confirmed,
   * the result is the place of this text. Returns null if the version is unknown or too old.
   */
  confirmedSelection(epoch: string, version: number, selection: TextSelection): TextSelection | null {
    const missed = epoch === this.#document.epoch ? this.#document.updatesSince(version) : null;
    if (missed === null) return null;
    const local = missed.reduce(
      (moved, { changes, clientId }) => mapSelection(moved, changes, clientId !== remoteClientId),
      selection,
    );
    const waiting = this.#waiting.changes();
    return waiting === null ? local : mapSelection(local, waiting.invertedDesc, true);
  }

  /** Converts another person's selection of the confirmed text into one of the local text. */
  localSelection(selection: TextSelection): TextSelection {
    return mapSelection(selection, this.#waiting.changes() ?? ChangeSet.empty(this.text.length), false);
  }

  /** Applies the updates that a window made after `version`. Persist `toSave()` before the acknowledgement. */
  push(epoch: string, version: number, updates: readonly PushedUpdate[], atMs: number): LocalEditResult {
    if (epoch !== this.#document.epoch) return refused('stale-document');
    return this.#pushed(this.#document.push(version, updates), atMs);
  }

  /** Applies a script's splices to the local text. */
  edit(splices: readonly Splice[], atMs: number): LocalEditResult {
    const result = changesFromSplices(splices, this.text.length);
    if (result.type === 'invalid') return { type: 'refused', reason: 'bad-change', message: result.message };
    return this.#pushed(this.#document.edit(result.changes), atMs);
  }

  rename(title: string, atMs: number): void {
    this.#waiting.add({ type: 'rename-note', title }, atMs);
  }

  pin(pinned: boolean, atMs: number): void {
    this.#waiting.add({ type: 'pin-note', pinned }, atMs);
  }

  beginRevision(atMs: number): void {
    this.#waiting.add({ type: 'begin-revision' }, atMs);
  }

  delete(atMs: number): void {
    this.#waiting.add({ type: 'delete-note', base: null }, atMs);
  }

  /** Takes the note out of the bin. */
  restore(atMs: number): void {
    this.#waiting.add({ type: 'restore-note' }, atMs);
  }

  /** Returns the command to propose now, if any. Persist `toSave()` first. */
  takeForSending(): NoteCommand | null {
    return this.#waiting.takeForSending();
  }

  /** Makes `takeForSending` return the command in flight again, because the log may not contain it. */
  sendAgain(): void {
    this.#waiting.sendAgain();
  }

  /** Processes a confirmed command other than an edit. Returns false if this session did not send the command. */
  settled(command: NoteCommand): boolean {
    return this.#waiting.settled(command);
  }

  /**
   * Processes an accepted edit of any laptop. Call this for all edits in log order. Edits from before the opening are
   * skipped.
   */
  applied(edit: AcceptedEdit): DocumentChange {
    if (this.isApart || edit.version <= this.#waiting.version) return this.#change([]);
    const changes = parseChanges(edit.changes, this.#confirmed.length);
    if (changes === null)
      throw new Error(`edit ${edit.version} of note ${this.note} does not fit the session's confirmed text`);
    const meant = this.#waiting.applied(edit, changes);
    this.#confirmed = applyChanges(changes, this.#confirmed);
    return this.#change(meant.type === 'confirmed' ? [] : [this.#applyRemote(meant.edit)]);
  }

  /**
   * Processes the rejection of an edit: removes this edit from the local text and keeps later ones. Call this in log
   * order with `applied`.
   */
  refused(
    sequence: number,
    reason: NoEffectReason,
  ): { readonly change: DocumentChange; readonly lost: LostEdits | null } {
    const refusal = this.#waiting.refused(sequence, reason, this.#confirmed);
    if (refusal === null) return { change: this.#change([]), lost: null };
    const undone = this.#applyRemote(refusal.undo);
    return { change: this.#change([undone]), lost: lostEdits(reason, refusal.changes) };
  }

  /** See `WaitingCommands.renumber`. */
  renumber(command: NoteCommand, state: Pick<NotesState, 'lastSequence'>): boolean {
    return this.#waiting.renumber(command, state.lastSequence(this.note, this.editor));
  }

  /** Processes the new state of the note after a snapshot. Edits whose base has left the history set the session apart. */
  caughtUp(state: SessionNotes): readonly DocumentChange[] {
    const { version, text } = this.#present(state);
    const missed = this.isApart ? null : state.history(this.note, this.#waiting.version);
    const changes = missed?.map((edit) => this.applied(edit)) ?? [];
    if (missed === null && this.base !== null) this.#waiting.setApart();
    else if (missed === null) {
      this.#waiting.skipTo(version, null);
      this.#confirmed = text;
      changes.push(this.#repair(diffText(this.text, text)));
    }
    this.#waiting.settledUpTo(state.lastSequence(this.note, this.editor));
    // The edit in flight may have been rejected meanwhile. The repetition is then a duplicate, and gets a new number.
    this.#waiting.sendAgain();
    return changes;
  }

  /** Returns the age of the oldest waiting edit, or 0. */
  waitedMs(nowMs: number): number {
    return this.#waiting.waitedMs(nowMs);
  }

  setApartIfLate(nowMs: number): void {
    if (this.#waiting.isLate(nowMs) && !this.isNew) this.#waiting.setApart();
  }

  /** True if the session is apart, and the note has accepted or rejected every edit that was sent. */
  canMerge(state: SessionNotes): boolean {
    return this.isApart && (this.#waiting.sentEdit?.sequence ?? 0) <= state.lastSequence(this.note, this.editor);
  }

  /** Merges the waiting edits by line into the present text. Requires `canMerge`. */
  merge(
    state: SessionNotes,
    author: VersionAuthor,
    nowMs: number,
  ): { change: DocumentChange; hasTwoVersions: boolean } {
    const { note, editor, sentEdit } = this.#waiting;
    const { version, text } = this.#present(state);
    const missed = state.history(note, this.#waiting.version);
    const { ofConfirmed, ofLocal, hasTwoVersions } = mergeLate({
      base: this.#confirmed,
      local: this.text,
      confirmed: text,
      missed,
      accepted: sentEdit?.sequence === state.lastAccepted(note, editor) ? { ...sentEdit, editor } : null,
      author,
    });
    this.#waiting.rejoin(nowMs);
    // Separate edits keep their revisions, so they stay if rebasing leads to the same text.
    const isRebased = missed !== null && missed.length <= maximumRebasedEdits;
    if (isRebased) for (const edit of missed) this.#waiting.applied(edit, ChangeSet.fromJSON(edit.changes));
    if (isRebased && this.#waiting.localText(text).eq(applyChanges(ofConfirmed, text))) this.#waiting.sendAgain();
    else this.#waiting.skipTo(version, { changes: ofConfirmed, sinceMs: nowMs });
    this.#waiting.settledUpTo(state.lastSequence(note, editor));
    this.#confirmed = text;
    return { change: this.#repair(ofLocal), hasTwoVersions };
  }

  /** Processes the rejection of the new note and returns the lost edits, if any. Do not use the session afterwards. */
  rejected(reason: NoEffectReason): LostEdits | null {
    const changes = this.#waiting.clear();
    return changes === null ? null : lostEdits(reason, changes);
  }

  /**
   * Checks that the local text is the confirmed text plus the waiting edits. Returns null if so, as expected; otherwise
   * repairs the local text and returns the change.
   *
   * @param confirmed the text of the note at `state().confirmedVersion`
   */
  verify(confirmed: Text): DocumentChange | null {
    this.#confirmed = confirmed;
    const waiting = this.#waiting.changes();
    if (waiting !== null && waiting.length !== confirmed.length) this.#waiting.clear();
    const expected = this.#waiting.localText(confirmed);
    if (this.#document.shareIfEqual(expected)) return null;
    return this.#repair(diffText(this.text, expected));
  }

  /** Returns the entry of this note in the outbox. Save it even if no command waits: it has the sequence numbers. */
  toSave(): WaitingCommandsJson & { readonly received: readonly ReceivedUpdates[] } {
    return { ...this.#waiting.toJSON(), received: this.#received };
  }

  #pushed(result: PushResult, atMs: number): LocalEditResult {
    if (result.type === 'refused') return refused(result.reason);
    for (const edit of result.edits) this.#waiting.add({ type: 'edit-note', ...edit }, atMs);
    for (const update of result.updates) this.#received = receivedAfter(this.#received, update);
    return { type: 'accepted', change: this.#change(result.updates), isTooLong: result.isTooLong };
  }

  #present(state: SessionNotes): NoteDocument {
    const present = state.document(this.note) ?? state.deletedDocument(this.note);
    if (present === null) throw new Error(`note ${this.note} does not exist any more`);
    return present;
  }

  #repair(changes: ChangeSet): DocumentChange {
    return this.#change(changes.empty ? [] : [this.#applyRemote({ changes, continues: false })]);
  }

  #applyRemote(edit: Edit): LocalUpdate {
    const update = this.#document.applyRemote(edit);
    this.#received = receivedAfter(this.#received, update);
    return update;
  }

  #change(updates: readonly LocalUpdate[]): DocumentChange {
    return {
      fromVersion: this.#document.version - updates.length,
      updates: updates.map((update) => ({ ...update, changes: changesToJson(update.changes) })),
      pending: this.#waiting.pendingRanges(),
    };
  }
}

const refusalMessages: Readonly<Record<PushRefusal, string>> = {
  'stale-document':
    'The edit was made on a text that is no longer known here. Nothing was changed. Open the note again.',
  'bad-change': 'The edit does not fit the text it was made on. Nothing was changed. Open the note again.',
  'too-large':
    'The note would be longer than a million characters. Nothing was changed. Shorten it, or go on in another note.',
};

function refused(reason: PushRefusal): LocalEditResult {
  return { type: 'refused', reason, message: refusalMessages[reason] };
}
