import { ChangeSet, Text } from '@codemirror/state';
import { applyChanges } from '../text/apply-changes.ts';
import { authorOf, type Author } from '../text/author-ids.ts';
import { parseChanges } from '../text/change-json.ts';
import { byVisitor } from '../text/edit-authors.ts';
import { deletedRanges } from '../text/deleted-ranges.ts';
import { visitorOf } from './client-ids.ts';
import { documentChange, pendingRangesOf, refusedEdit } from './document-change.ts';
import type { DocumentChange, LocalEditResult, PendingRanges } from './document-change.ts';
import { LocalDocument, remoteClientId } from './local-document.ts';
import type { LocalUpdate, PushedUpdate, PushRefusal, PushResult } from './local-document.ts';
import type { Edit } from '../text/rebase.ts';
import { mapSelection, type TextSelection } from '../text/selections.ts';
import { changesFromSplices, type Splice } from '../text/splices.ts';
import type { VersionAuthor } from '../text/second-version.ts';
import { diffText } from '../text/text-diff.ts';
import type { Disturbance } from '../text/disturbance.ts';
import { hasOnlyMechanicalEdits } from '../drafts/changed-by.ts';
import type { VersionId } from '../drafts/messages.ts';
import type { OwnWriter } from '../drafts/own-writer.ts';
import type { StampedNote } from '../stamps/stamped-note.ts';
import { fitByPosition, type Closeness } from '../merging/fit-by-position.ts';
import { moveMark } from '../state/bin.ts';
import { isFromBreak } from '../state/rebase-edit.ts';
import type { NoteDocument } from '../state/notebook.ts';
import type { NotesState } from '../state/state-machine.ts';
import type { AcceptedEdit, EditorId, NoEffectReason, NoteId } from '../types.ts';
import { KeptPositions } from './kept-positions.ts';
import { mergeByLine } from './merge-by-line.ts';
import { receivedAfter, type ReceivedUpdates } from './received-updates.ts';
import { TurnTaking } from './turn-taking.ts';
import { WaitingCommands } from './waiting-commands.ts';
import { composed, type NoteCommand, type WaitingCommandsJson } from './listed-commands.ts';
import { SessionDraft, type RecentChange } from './session-draft.ts';
import { lostEdits, restoreSession } from './saved-session.ts';
import type { LostEdits, SavedSession, SessionNotes, SessionParts, UnopenedSession } from './saved-session.ts';

export type OpenResult =
  { readonly type: 'open'; readonly session: NoteSession; readonly lost: LostEdits | null } | UnopenedSession;

/**
 * | from                | event                                                                   | to                  |
 * | ------------------- | ----------------------------------------------------------------------- | ------------------- |
 * | `follows-log`       | `beginDraft`: edits cannot reach the log, in a short break              | `has-private-draft` |
 * | `has-private-draft` | `takeBackDraft`: the laptop has caught up, and the edits fit            | `follows-log`       |
 * | `has-private-draft` | `shareDraft`: neighbours or the log may get the draft; or a new title   | `has-draft`         |
 * | `follows-log`       | `beginDraft`: in any other break, or a neighbour has a draft            | `has-draft`         |
 * | either draft        | `endDraft`: the committed note covers the draft, or the log rejects it  | `follows-log`       |
 * | `follows-log`       | `requireLineMerge`: edits of feature level 1 cannot reach the log       | `needs-line-merge`  |
 * | `needs-line-merge`  | `merge`: the laptop has caught up                                       | `follows-log`       |
 */
type SessionMode =
  /** Waiting edits are sent to the log, and rebased over the edits of others. */
  | { readonly type: 'follows-log' }
  /** The draft takes the edits and titles. */
  | ({ readonly type: 'has-draft' } & HeldDraft)
  /** Like `has-draft`, but no other laptop has the draft, so the session can still do without it. */
  | ({ readonly type: 'has-private-draft'; readonly positions: KeptPositions } & HeldDraft)
  /** The session stays at its base: it skips accepted edits and sends nothing. Windows can keep typing. */
  | { readonly type: 'needs-line-merge' };

interface HeldDraft {
  readonly draft: SessionDraft;
  /** The value of `settledCount` when the draft began. */
  readonly settledBefore: number;
}

export interface ReviewedPush {
  /** See `LocalDocument.pushReviewed`. */
  readonly kept: ChangeSet | null;
  /** The name of the visitor. Null: the name of the host stands in. */
  readonly name: string | null;
}

/** Visitors who begin within this time share a revision. Otherwise the first letters of a class would need sixty commits in a row. */
const sharedRevisionMs = 3_000;

/**
 * An open note on this laptop: the confirmed text, the uncommitted commands, and the resulting local text. `LocalNotes`
 * passes on, in log order, all changes of the note. While a draft exists, it takes the place of the confirmed text.
 */
export class NoteSession {
  readonly note: NoteId;
  readonly #waiting: WaitingCommands;
  readonly #document: LocalDocument;
  readonly #turns = new TurnTaking();
  #mode: SessionMode;
  #confirmed: Text;
  #received: readonly ReceivedUpdates[];
  /** The closeness at the start of the last draft. Later turns must not change the check of its edits. */
  #closeness: Closeness = 'apart';
  #visitRevisionAtMs = -Infinity;

  private constructor({ waiting, confirmed, received, draft, needsLineMerge }: SessionParts, epoch: string) {
    this.note = waiting.note;
    this.#received = received;
    this.#waiting = waiting;
    this.#confirmed = confirmed;
    if (draft !== undefined) this.#mode = { type: 'has-draft', draft, settledBefore: 0 };
    else this.#mode = { type: needsLineMerge === true ? 'needs-line-merge' : 'follows-log' };
    this.#document = new LocalDocument(epoch, this.#edits.localText(confirmed));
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

  /** Opens a note that only a neighbour has. */
  static ofDraft(draft: SessionDraft, epoch: string): NoteSession {
    const waiting = new WaitingCommands(draft.waiting.note, draft.waiting.editor, 0, 0);
    return new NoteSession({ waiting, confirmed: draft.version.text, received: [], draft }, epoch);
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

  /** True if this laptop has uncommitted commands or a draft of the note. */
  get isWaiting(): boolean {
    return this.draft !== null || !this.#waiting.isEmpty;
  }

  /** The number of uncommitted commands of this laptop. After a restart, they count as one. */
  get waitingCount(): number {
    const waits = !this.#waiting.isEmpty || !this.#edits.isEmpty || this.draft?.isOwn === true;
    return waits ? Math.max(1, this.accepted - this.settledCount) : 0;
  }

  /** True if this laptop has an uncommitted change that should outlast a deletion by someone else. */
  get hasOwnChanges(): boolean {
    return this.changedAtMs !== null && this.waitingCount > 0 && !this.isDeleted && !this.isOnlyRetagged;
  }

  /** True if all uncommitted edits rename or remove tags. */
  get isOnlyRetagged(): boolean {
    return this.draft !== null && !this.hasWaitingText && hasOnlyMechanicalEdits(this.draft.version);
  }

  /** True if a change of the text or the title waits for the log or a stand-in. */
  get hasWaitingText(): boolean {
    return this.#edits.hasText;
  }

  /** The edits that lead from the draft, or else from `base`, to the local text. */
  get waitingEdits(): readonly (Edit & { readonly atMs: number })[] {
    return this.#edits.edits;
  }

  get draft(): SessionDraft | null {
    return 'draft' in this.#mode ? this.#mode.draft : null;
  }

  get hasDraft(): boolean {
    return this.draft !== null;
  }

  /** Names the text of `confirmedSelection` and `localSelection`. Null: the committed text. */
  get draftId(): VersionId | null {
    return this.draft?.id ?? null;
  }

  draftStepsSince(id: VersionId): readonly Pick<RecentChange, 'changes' | 'editor'>[] | null {
    return this.draft?.changesSince(id) ?? null;
  }

  /** The other members that have the local text on disk, as a draft. */
  get holders(): ReadonlySet<EditorId> {
    return this.draft?.waiting.isEmpty === true ? this.draft.holders : new Set();
  }

  /** The author of the last uncommitted change, if any. */
  get changedBy(): Author | null {
    if (this.#edits.atMs !== null || this.#waiting.atMs !== null) return authorOf(this.editor, this.#edits.visitor);
    return this.draft?.lastChange ?? null;
  }

  /** The list that takes new edits and titles. */
  get #edits(): WaitingCommands {
    return this.draft?.waiting ?? this.#waiting;
  }

  get needsLineMerge(): boolean {
    return this.#mode.type === 'needs-line-merge';
  }

  /** The confirmed text that the waiting edits apply to. Null: no edit waits. */
  get base(): Pick<NoteDocument, 'version' | 'text'> | null {
    return this.#waiting.has('edit-note') ? { version: this.#waiting.version, text: this.#confirmed } : null;
  }

  /** True if the creation of the note waits for the log. */
  get isNew(): boolean {
    return this.#waiting.has('create-note');
  }

  /** True if this laptop has deleted the note and the deletion is not committed. */
  get isDeleted(): boolean {
    return this.#waiting.deletes;
  }

  /** The uncommitted new title, if any. */
  get title(): string | null {
    return this.#edits.title ?? this.draft?.version.title.text ?? null;
  }

  /** The uncommitted state of the pin, if any. */
  get pinned(): boolean | null {
    return this.#waiting.pinned;
  }

  /** True if the waiting deletion ends a move to another group. */
  get isMoved(): boolean {
    return this.#waiting.moves;
  }

  /** The doubts that a person has settled on this laptop, and that the log still has. */
  get settledDoubts(): readonly number[] {
    return this.#waiting.settledDoubts;
  }

  /** The time of the last uncommitted change, if any. */
  get changedAtMs(): number | null {
    return this.#edits.atMs ?? this.#waiting.atMs ?? this.draft?.lastChange?.atMs ?? null;
  }

  /** The number of accepted commands. */
  get accepted(): number {
    return this.#waiting.added;
  }

  /** The number of accepted commands, from the first, that are confirmed or rejected. */
  get settledCount(): number {
    return 'draft' in this.#mode ? this.#mode.settledBefore : this.#waiting.settledCount;
  }

  /** The position after the last change on this laptop, if any. */
  get typingAt(): number | null {
    return this.#document.typingAt;
  }

  get text(): Text {
    return this.#document.text();
  }

  /** Returns the text for a window. The session can then accept late updates of this version. */
  state(): {
    epoch: string;
    version: number;
    text: string;
    pending: PendingRanges;
    confirmedVersion: number;
    received: readonly ReceivedUpdates[];
  } {
    this.#document.keepUpdates();
    return {
      epoch: this.#document.epoch,
      version: this.#document.version,
      text: this.#document.text().toString(),
      pending: this.#pendingRanges(),
      confirmedVersion: this.#waiting.version,
      received: this.#received,
    };
  }

  /** The version of the local text. Versions are only comparable within an epoch. */
  position(): { readonly epoch: string; readonly version: number } {
    return { epoch: this.#document.epoch, version: this.#document.version };
  }

  /**
   * Moves a selection of the local text from `version` to the present one. Returns null if the version is unknown or too old.
   *
   * @param owner a visitor, or null for the person at this laptop
   */
  presentSelection(
    epoch: string,
    version: number,
    selection: TextSelection,
    owner: string | null,
  ): TextSelection | null {
    const missed = epoch === this.#document.epoch ? this.#document.updatesSince(version) : null;
    if (missed === null) return null;
    const isOwn = (clientId: string): boolean => clientId !== remoteClientId && visitorOf(clientId) === owner;
    const moved = missed.reduce(
      (each, { changes, clientId }) => mapSelection(each, changes, isOwn(clientId)),
      selection,
    );
    return { anchor: Math.min(moved.anchor, this.text.length), head: Math.min(moved.head, this.text.length) };
  }

  /** Converts a selection of the local text into one of the confirmed text. Unconfirmed text counts as its place. */
  confirmedSelection(selection: TextSelection): TextSelection {
    const waiting = this.#edits.changes();
    return waiting === null ? selection : mapSelection(selection, waiting.invertedDesc, true);
  }

  /** Converts another person's selection of the confirmed text into one of the local text. */
  localSelection(selection: TextSelection): TextSelection {
    return mapSelection(selection, this.#edits.changes() ?? ChangeSet.empty(this.text.length), false);
  }

  /** Applies the updates that a window made after `version`. Persist `toSave()` before the acknowledgement. */
  push(epoch: string, version: number, updates: readonly PushedUpdate[], atMs: number): LocalEditResult {
    if (epoch !== this.#document.epoch) return refusedEdit('stale-document');
    return this.#pushed(this.#document.push(version, updates), atMs);
  }

  /** See `LocalDocument.preview`. */
  preview(epoch: string, version: number, updates: readonly PushedUpdate[]): ChangeSet | PushRefusal {
    return epoch === this.#document.epoch ? this.#document.preview(version, updates) : 'stale-document';
  }

  /** Like `push`, for a visitor: see `LocalDocument.pushReviewed`. The first edit of each visitor begins a revision. */
  pushReviewed(
    epoch: string,
    version: number,
    updates: readonly PushedUpdate[],
    { kept, name }: ReviewedPush,
    atMs: number,
  ): LocalEditResult {
    if (epoch !== this.#document.epoch) return refusedEdit('stale-document');
    const visitor = visitorOf(updates[0]?.clientId ?? '');
    const isFirst = !this.#received.some(({ clientId }) => visitorOf(clientId) === visitor);
    const result = this.#document.pushReviewed(version, updates, kept);
    if (result.type === 'refused') return refusedEdit(result.reason);
    if (isFirst && Math.abs(atMs - this.#visitRevisionAtMs) >= sharedRevisionMs) {
      this.#visitRevisionAtMs = atMs;
      this.beginRevision(atMs, name);
    }
    const edits = result.edits.map((edit) => (name === null ? edit : { ...edit, ...byVisitor(name, edit.changes) }));
    return this.#pushed({ ...result, edits }, atMs);
  }

  /** Applies a script's splices to the local text. `beginsRevision`: the replaced text stays a version of the history. */
  edit(splices: readonly Splice[], atMs: number, { beginsRevision = false } = {}): LocalEditResult {
    const parsed = changesFromSplices(splices, this.text.length);
    if (parsed.type === 'invalid') return { type: 'refused', reason: 'bad-change', message: parsed.message };
    const result = this.#document.edit(parsed.changes);
    if (beginsRevision && result.type === 'accepted') this.beginRevision(atMs);
    return this.#pushed(result, atMs);
  }

  rename(title: string, atMs: number): void {
    this.shareDraft();
    this.#addText({ type: 'rename-note', title }, atMs);
  }

  pin(pinned: boolean, atMs: number): void {
    this.#waiting.add({ type: 'pin-note', pinned }, atMs);
  }

  settleDoubt(doubt: number, atMs: number): void {
    this.#waiting.add({ type: 'settle-doubt', doubt }, atMs);
  }

  beginRevision(atMs: number, visitor: string | null = null): void {
    if (this.draft === null) this.#waiting.add({ type: 'begin-revision', ...(visitor !== null && { visitor }) }, atMs);
  }

  delete(atMs: number, moved = false): void {
    this.#waiting.add({ type: 'delete-note', base: null, ...moveMark({ moved }) }, atMs);
  }

  /** Requires `isDeleted`. */
  takeBackDeletion(atMs: number): void {
    this.#waiting.takeBackDeletion(atMs);
  }

  /** Takes the note out of the bin. */
  restore(atMs: number): void {
    this.#waiting.add({ type: 'restore-note' }, atMs);
  }

  /** Returns the command to propose now, if any. Persist `toSave()` first. */
  takeForSending(): NoteCommand | null {
    return this.#mode.type === 'follows-log' ? this.#waiting.takeForSending() : null;
  }

  /**
   * Begins a draft, which takes over the waiting edits and titles. A command in flight becomes its first step.
   *
   * @param committed the note that the waiting edits apply to
   * @param isPrivate no other laptop will get the draft before `shareDraft`
   */
  beginDraft(committed: StampedNote, writer: OwnWriter, firstLogStep: number, isPrivate = false): SessionDraft {
    const draft = SessionDraft.begin(committed, this.note, this.editor, writer, firstLogStep);
    draft.compareWith(committed);
    const settledBefore = this.#waiting.settledCount;
    this.#closeness = this.#turns.closenessAt(this.#waiting.edits[0]?.sinceMs ?? 0);
    const { commands, sent } = this.#waiting.takeText();
    const steps = sent !== null || commands[0]?.type === 'create-note' ? 1 : 0;
    draft.take({ commands: commands.slice(0, steps), sent }, writer, true);
    draft.waiting.resume(
      0,
      commands.slice(steps).filter(({ type }) => type !== 'begin-revision'),
    );
    const positions = isPrivate ? KeptPositions.of({ commands, sent }) : null;
    const held = { draft, settledBefore };
    this.#mode =
      positions === null ? { type: 'has-draft', ...held } : { type: 'has-private-draft', positions, ...held };
    return draft;
  }

  /** Gives up the positions of a private draft. Only a merge can end it now. */
  shareDraft(): void {
    if (this.#mode.type !== 'has-private-draft') return;
    const { draft, settledBefore } = this.#mode;
    this.#mode = { type: 'has-draft', draft, settledBefore };
  }

  /** Ends a private draft, and rebases its edits over all missed ones. Returns null, and changes nothing, if they need a merge. */
  takeBackDraft(state: SessionNotes): DocumentChange | null {
    if (this.#mode.type !== 'has-private-draft' || this.isDeleted || state.document(this.note) === null) return null;
    const { positions } = this.#mode;
    const missed = state.history(this.note, this.#waiting.version);
    if (missed === null || !positions.fitWith(missed, this.#confirmed, this.editor, this.#closeness)) return null;
    this.#waiting.putBack(positions.text);
    this.#mode = { type: 'follows-log' };
    // As one update, because a window can only follow a limited number of them.
    const changes = composed(missed.flatMap((edit) => this.#rebaseOver(edit, null) ?? []));
    this.#waiting.settledUpTo(state.lastSequence(this.note, this.editor));
    if (changes === null) return this.show(null);
    this.#turns.otherTyped(changes, this.typingAt);
    return this.show({ changes, continues: false });
  }

  /** The waiting edits are from a break. The log will return them if they miss the edits from another laptop's break. */
  guardEdits(): void {
    const deletes = this.#waiting.edits.some(({ changes }) => deletedRanges(changes).length > 0);
    // The letters of a crowd fit anyway, and need not wait for each other.
    if (this.#mode.type === 'follows-log' && (deletes || this.#closeness !== 'same-place')) this.#waiting.guardEdits();
  }

  /** Returns true if guarded edits do not fit with the next accepted edit. Ask before `applied`. */
  needsMergeWith(edit: AcceptedEdit): boolean {
    if (!this.#waiting.isGuarded || !isFromBreak(edit)) return false;
    return this.isDisturbedBy(edit, (other, edits, text) => !fitByPosition(text, other, edits, this.#closeness));
  }

  /** Shows the effect of a change of the draft. */
  show(edit: Edit | null): DocumentChange {
    if (edit === null || edit.changes.empty) return this.#change([]);
    return this.#change([this.#applyRemote(edit)]);
  }

  /** Continues with the log. The draft must have the committed text. */
  endDraft(state: SessionNotes): void {
    const { version, text } = this.#present(state);
    this.#waiting.resume(version, this.#edits.takeText().commands);
    this.#waiting.settledUpTo(state.lastSequence(this.note, this.editor));
    this.#confirmed = text;
    this.#mode = { type: 'follows-log' };
  }

  /** Makes `takeForSending` return the command in flight again, because the log may not contain it. */
  sendAgain(): void {
    this.#waiting.sendAgain();
  }

  /** Processes a confirmed command other than an edit. Returns false if this session did not send the command. */
  settled(command: NoteCommand): boolean {
    return this.#waiting.settled(command);
  }

  /** Returns true if the next accepted edit disturbs the waiting edits in the given way. Ask before `applied`. */
  isDisturbedBy(edit: AcceptedEdit, disturbs: Disturbance): boolean {
    const waiting = this.#waiting.asOneEdit();
    if (waiting === null || edit.version !== this.#waiting.version + 1) return false;
    const changes = parseChanges(edit.changes, this.#confirmed.length);
    return changes !== null && disturbs(changes, waiting, this.#confirmed);
  }

  /**
   * Processes an accepted edit of any laptop. Call this for all edits in log order. Edits from before the opening are
   * skipped.
   *
   * @param present the note in the state machine. If the edit is its latest one, the session shares its text
   */
  applied(edit: AcceptedEdit, present: NoteDocument | null = null): DocumentChange {
    if (this.#mode.type !== 'follows-log' || edit.version <= this.#waiting.version) return this.#change([]);
    const remote = this.#rebaseOver(edit, present);
    if (remote === null) return this.#change([]);
    this.#turns.otherTyped(remote.changes, this.typingAt);
    return this.#change([this.#applyRemote(remote)]);
  }

  /**
   * Processes the rejection of an edit: removes this edit from the local text and keeps later ones. Call this in log
   * order with `applied`.
   */
  refused(
    sequence: number,
    reason: NoEffectReason,
  ): { readonly change: DocumentChange; readonly lost: LostEdits | null } {
    if (this.needsLineMerge) this.#waiting.refusedBeforeMerge(sequence, reason);
    const refusal = this.needsLineMerge ? null : this.#waiting.refused(sequence, reason, this.#confirmed);
    if (refusal === null) return { change: this.#change([]), lost: null };
    const undone = this.#applyRemote(refusal.undo);
    return { change: this.#change([undone]), lost: lostEdits(reason, refusal.changes) };
  }

  /** See `WaitingCommands.renumber`. */
  renumber(command: NoteCommand, state: Pick<NotesState, 'lastSequence'>): boolean {
    return this.#waiting.renumber(command, state.lastSequence(this.note, this.editor));
  }

  /** Processes the new state of the note after a snapshot. Edits whose base has left the history need a merge by line. */
  caughtUp(state: SessionNotes): readonly DocumentChange[] {
    if (this.draft !== null) {
      this.#waiting.settledUpTo(state.lastSequence(this.note, this.editor));
      this.#waiting.sendAgain();
      return [];
    }
    const { version, text } = this.#present(state);
    const missed = this.needsLineMerge ? null : state.history(this.note, this.#waiting.version);
    const changes = missed?.map((edit) => this.applied(edit)) ?? [];
    if (missed === null && this.base !== null) this.requireLineMerge();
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

  requireLineMerge(): void {
    this.#mode = { type: 'needs-line-merge' };
  }

  /** Merges the waiting edits by line into the present text. The log must have decided about every edit that was sent. */
  merge(
    state: SessionNotes,
    author: VersionAuthor,
    nowMs: number,
  ): { change: DocumentChange; hasTwoVersions: boolean } {
    const present = this.#present(state);
    const { ofLocal, hasTwoVersions } = mergeByLine(state, this.#waiting, {
      base: this.#confirmed,
      present,
      author,
      nowMs,
    });
    this.#confirmed = present.text;
    this.#mode = { type: 'follows-log' };
    return { change: this.#repair(ofLocal), hasTwoVersions };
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
  toSave(): WaitingCommandsJson & { readonly received: readonly ReceivedUpdates[]; readonly draft?: object } {
    const saved = { ...this.#waiting.toJSON(), received: this.#received };
    return this.draft === null ? saved : { ...saved, draft: this.draft };
  }

  /** Returns the effect of an accepted edit on the local text. Null: it is the own edit in flight. */
  #rebaseOver(edit: AcceptedEdit, present: NoteDocument | null): Edit | null {
    const changes = parseChanges(edit.changes, this.#confirmed.length);
    if (changes === null)
      throw new Error(`edit ${edit.version} of note ${this.note} does not fit the session's confirmed text`);
    const meant = this.#waiting.applied(edit, changes);
    this.#confirmed = present?.version === edit.version ? present.text : applyChanges(changes, this.#confirmed);
    return meant.type === 'confirmed' ? null : meant.edit;
  }

  #pendingRanges(): PendingRanges {
    return pendingRangesOf(this.draft?.pendingChanges() ?? this.#waiting.changes()?.desc);
  }

  #addText(command: Parameters<WaitingCommands['add']>[0], atMs: number): void {
    this.#edits.add(command, atMs);
    if (this.draft !== null) this.#waiting.count();
    if (this.#mode.type === 'has-private-draft' && command.type === 'edit-note')
      this.#mode.positions.add(command, atMs);
  }

  #pushed(result: PushResult, atMs: number): LocalEditResult {
    if (result.type === 'refused') return refusedEdit(result.reason);
    this.#turns.typed(atMs);
    for (const edit of result.edits) this.#addText({ type: 'edit-note', ...edit }, atMs);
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
    return documentChange(this.#document.version, updates, this.#pendingRanges());
  }
}
