/**
 * Keeps one editor and the member's local text of a note in step. The member is the authority of CodeMirror's
 * collaborative editing: local changes go to it one batch at a time and count as confirmed when they come back in an
 * event, between the changes of everyone else. Typing never waits for any of it.
 */
import { EditorState, Text } from '@codemirror/state';
import type { Transaction } from '@codemirror/state';
import type { DocumentState, Events, NoteSelection } from '../../../src/api/contract.ts';
import type { Edit } from '../../../src/notes/text/rebase.ts';
import { diffText } from '../../../src/notes/text/text-diff.ts';
import type { TextSelection } from '../../../src/notes/text/selections.ts';
import { failureCode } from '../../client/failure.ts';
import type { FailureCode, Member } from '../../client/rpc.ts';
import { nextBatch, toChange } from './batches.ts';
import { carryOver, textAfter } from './carry-over.ts';
import { pendingInEditor, revealRange, selectionAtMember, selectionInEditor, type Range } from './editor-positions.ts';
import { editorSteps } from './editor-steps.ts';
import { EventQueue, type QueuedEvent } from './event-queue.ts';
import { noView, type Editor, type SessionState, type SessionView } from './session-view.ts';
import { SyncedText } from './synced-text.ts';
import { unsentEdits, type UnsentEdits } from './unsent-edits.ts';
import {
  confirmOwn,
  endOfOwnText,
  progressOf,
  receiveAll,
  restart,
  synchronization,
} from '../../editor/synchronization.ts';
import { packEditor, unpackEditor, type PackedEditor } from '../../editor/packed-editor.ts';
import { undoOnce } from '../../editor/undo-once.ts';

export interface SessionOptions {
  readonly member: Member;
  readonly note: string;
  /** Names this editor among all that write to the member's local text. */
  readonly clientId: string;
  /** The member has persisted all typed text. */
  onSettled(): void;
  /**
   * The member has forgotten this editor, so nobody knows if these edits have arrived. The session drops them. Absent: it sends
   * them again.
   */
  readonly onDoubt?: ((unsent: UnsentEdits) => void) | undefined;
}

export class DocumentSession {
  readonly #options: SessionOptions;
  #view: SessionView;
  #editor: Editor | null = null;
  /** The editor is from `resume` or `pack`, and lacks the extensions of a view. */
  #isBare = false;
  #packed: PackedEditor | null = null;
  #isResting = false;
  #wasEdited = false;
  #state: SessionState = { type: 'opening' };
  #epoch = '';
  /** The editor's text without its unconfirmed changes. */
  #synced = new SyncedText(Text.empty, 0);
  /** Changes that were sent and have not come back. */
  #inFlight = 0;
  /** The number of batches that the member has not persisted yet. */
  #unanswered = 0;
  /** Ranges of the member's text that are not on a majority. */
  #pending: readonly Range[] = [];
  readonly #postponed = new EventQueue();
  /**
   * - `composition`: all events wait, because an input method repeats its letters if its line is drawn again. A change anywhere can
   *   cause this, such as a new item above a numbered one.
   * - `window`: the edits of others wait and are drawn together. One by one, a busy window would fall further and further behind.
   */
  #waitsFor: 'composition' | 'window' | null = null;
  #retry: ReturnType<typeof setTimeout> | undefined;
  /** The call of `reveal` that waits until the text is open. */
  #toReveal: { readonly range: Range | undefined } | null = null;
  /** Set during `undoable`. */
  #asked: { hasChanged: boolean } | null = null;
  #onNextEdit: (() => void) | null = null;
  #opening = 0;
  #batch = 0;

  constructor(options: SessionOptions, view: SessionView) {
    this.#options = options;
    this.#view = view;
  }

  /** True if the member has confirmed that all typed text is on this disk. */
  get isSettled(): boolean {
    return this.#editor === null || (this.#unanswered === 0 && progressOf(this.#editor.state).unconfirmed.length === 0);
  }

  get unsent(): UnsentEdits | null {
    if (this.#editor === null) return null;
    return unsentEdits(this.#options.clientId, this.#synced, progressOf(this.#editor.state).unconfirmed);
  }

  /** True if the editor has sent a change, and so has an undo history. */
  get wasEdited(): boolean {
    return this.#wasEdited;
  }

  get state(): SessionState {
    return this.#state;
  }

  /** The text with all that was typed; null: it was never opened. */
  get text(): string | null {
    return this.#editor?.state.doc.toString() ?? null;
  }

  /** The selection of the editor, in the member's text. Null: the member does not have the note open. */
  get selection(): NoteSelection | null {
    if (this.#editor === null || this.#state.type !== 'open') return null;
    return { note: this.#options.note, epoch: this.#epoch, ...selectionAtMember(this.#editor.state) };
  }

  /** Converts a selection in the member's text into one of the editor. Null: the editor shows another version. */
  toEditor(selection: Omit<NoteSelection, 'note'>): TextSelection | null {
    if (this.#editor === null || selection.epoch !== this.#epoch) return null;
    return selectionInEditor(this.#editor.state, selection);
  }

  /** Continues an earlier session with the same `clientId`. Call it first, and then `open`. */
  resume({ count, text, edits }: UnsentEdits): void {
    this.#synced = new SyncedText(text, count);
    this.#editor = noView.makeEditor(textAfter(edits, text).toString(), synchronization(0, edits));
    this.#isBare = true;
    this.#state = { type: 'reopening' };
  }

  attach(view: SessionView): void {
    if (this.#editor !== null && this.#isBare) {
      const { state } = this.#editor;
      const { version, unconfirmed } = progressOf(state);
      const unpacked = this.#packed === null ? [] : unpackEditor(this.#packed);
      this.#editor = view.makeEditor(state.doc.toString(), [synchronization(version, unconfirmed), unpacked]);
      this.#isBare = false;
      this.#packed = null;
    } else if (this.#editor !== null) this.#editor = view.resumeEditor(this.#editor.state);
    this.#useView(view);
  }

  #useView(view: SessionView): void {
    this.#view = view;
    view.onState(this.#state);
    this.#showPending(this.#pending);
    // A view that is gone does not report the end of its composition.
    if (this.#waitsFor === 'composition') queueMicrotask(() => this.compositionEnded());
  }

  /** Removes the view. The session continues to send typed text. */
  detach(onState: (state: SessionState) => void): void {
    if (this.#editor !== null) this.#editor = noView.resumeEditor(this.#editor.state);
    this.#useView({ ...noView, onState });
  }

  /** Opens the note, or opens it again and carries over the edits that the member lacks. */
  async open(): Promise<void> {
    if (this.#state.type === 'deleted') return;
    const opening = this.#cutOff();
    this.#enter({ type: this.#editor === null || this.#isResting ? 'opening' : 'reopening' });
    try {
      const document = await this.#options.member.call('notes.open', { note: this.#options.note });
      if (opening === this.#opening) this.#takeDocument(document);
    } catch (error) {
      if (opening === this.#opening) this.#fail(failureCode(error));
    }
  }

  /** Opens a deleted note again, in the same editor. */
  restored(): void {
    if (this.#state.type !== 'deleted') return;
    this.#isResting = true;
    this.#state = { type: 'opening' };
    void this.open();
  }

  /** The member is away: typing goes on, sending waits for `open`. */
  disconnected(): void {
    if (this.#state.type === 'deleted') return;
    this.#cutOff();
    this.#enter({ type: this.#editor === null ? 'opening' : 'reopening' });
  }

  /** Closes the note at the member. Keeps the text and its undo history for the next `attach` and `open`. */
  rest(): void {
    this.detach(() => undefined);
    this.#cutOff();
    this.#isResting = true;
    this.#state = { type: 'opening' };
    this.#closeAtMember();
  }

  /** Frees most of the memory of a session at rest. Returns the number of characters that it still keeps. */
  pack(): number {
    if (this.#editor !== null && !this.#isBare) {
      const { state } = this.#editor;
      const extensions = synchronization(progressOf(state).version);
      this.#packed = packEditor(state);
      this.#editor = noView.resumeEditor(EditorState.create({ doc: state.doc, extensions }));
      this.#isBare = true;
    }
    return this.#synced.text.length + (this.#packed?.history?.length ?? 0);
  }

  /** Ends the session, even if typed text waits. The caller destroys the editor. */
  close(): void {
    this.#cutOff();
    this.#state = { type: 'deleted' };
    this.#closeAtMember();
  }

  #closeAtMember(): void {
    this.#options.member.call('notes.close', { note: this.#options.note }).catch(() => {
      // A member that is away has forgotten the note anyway.
    });
  }

  /** Gives the focus to the text as soon as the note is open, and shows `range` (see `revealRange`). */
  reveal(range?: Range): void {
    this.#toReveal = { range };
    if (this.#state.type === 'open') this.#reveal();
  }

  #reveal(): void {
    const editor = this.#editor;
    if (editor === null || this.#toReveal === null) return;
    const { range } = this.#toReveal;
    this.#toReveal = null;
    if (range !== undefined) editor.update([revealRange(editor.state, range)]);
    editor.focus?.();
  }

  /**
   * Runs a call with which the member changes the text for this person. The change becomes a step of the editor's undo history.
   * Resolves with false if nothing changed. `onOutdated` is called as soon as the change is not the last step any more.
   */
  async undoable(call: () => Promise<unknown>, onOutdated: () => void): Promise<boolean> {
    const asked = { hasChanged: false };
    this.#asked = asked;
    try {
      await call();
      this.catchUp();
    } finally {
      this.#asked = null;
    }
    this.#wasEdited ||= asked.hasChanged;
    this.#onNextEdit = onOutdated;
    return asked.hasChanged;
  }

  /** Takes back the last step, like Ctrl+Z in the editor. */
  undo(): void {
    const editor = this.#editor;
    if (editor !== null) undoOnce({ state: editor.state, dispatch: (transaction) => editor.update([transaction]) });
    this.send();
  }

  /** To be called after each local change of the editor. */
  send(): void {
    const editor = this.#editor;
    if (editor === null || this.#state.type !== 'open' || this.#inFlight > 0) return;
    const { version, unconfirmed } = progressOf(editor.state);
    const updates = nextBatch(unconfirmed);
    if (updates.length === 0) return;
    this.#wasEdited = true;
    this.#onNextEdit?.();
    this.#onNextEdit = null;
    this.#inFlight = updates.length;
    const batch = ++this.#batch;
    void this.#push(batch, updates, version);
  }

  receive(event: Events['document']): void {
    if (event.note !== this.#options.note || this.#state.type !== 'open') return;
    this.#postponed.add(event);
    const { clientId } = this.#options;
    const confirmsOwn = event.type === 'updates' && event.updates.some((update) => update.clientId === clientId);
    if (confirmsOwn || event.type === 'deleted') this.catchUp();
    else if (this.#waitsFor === null) this.#catchUpAndWait();
  }

  /** Applies the postponed events, unless they wait for an input method. */
  catchUp(): void {
    while (this.#editor !== null && this.#state.type === 'open' && this.#waitsFor !== 'composition') {
      const event = this.#postponed.first;
      if (event === undefined) return;
      if (this.#editor.composing === true && hasChangesOfOthers(event, this.#options.clientId))
        this.#waitsFor = 'composition';
      else {
        this.#postponed.removeFirst();
        this.#apply(this.#editor, event);
      }
    }
  }

  #catchUpAndWait(): void {
    if (this.#view.whenIdle !== undefined) this.#waitsFor = 'window';
    this.#view.whenIdle?.(() => {
      if (this.#waitsFor !== 'window') return;
      this.#waitsFor = null;
      if (this.#postponed.first !== undefined) this.#catchUpAndWait();
    });
    this.catchUp();
  }

  #apply(editor: Editor, event: QueuedEvent): void {
    switch (event.type) {
      case 'updates':
        return this.#receiveUpdates(editor, event);
      case 'pending':
        if (event.epoch !== this.#epoch) void this.open();
        else if (event.version === progressOf(editor.state).version) this.#showPending(event.pending);
        return undefined;
      case 'deleted':
        // The member still accepts what was typed before, and the note comes back.
        return this.isSettled ? this.#enter({ type: 'deleted' }) : this.send();
      default:
        return unreachable(event);
    }
  }

  /** To be called when the input method is done. */
  compositionEnded(): void {
    this.#waitsFor = null;
    this.catchUp();
  }

  #receiveUpdates(editor: Editor, event: UpdatesEvent): void {
    const known = progressOf(editor.state).version - event.fromVersion;
    if (event.epoch !== this.#epoch || known < 0) return void this.open();
    const transactions: Transaction[] = [];
    const standsAlone = (clientId: string): boolean => clientId === this.#options.clientId || this.#asked !== null;
    for (const { clientId, edits, by } of editorSteps(event.updates.slice(known), standsAlone)) {
      const state = transactions.at(-1)?.state ?? editor.state;
      const isOwn = clientId === this.#options.clientId;
      const asked = clientId === memberClientId ? this.#asked : null;
      if (asked !== null) asked.hasChanged = true;
      const origin = { by, isUndoable: asked !== null };
      const transaction = isOwn ? confirmOwn(state) : receiveAll(state, edits, origin);
      transactions.push(transaction);
      if (isOwn) this.#inFlight = Math.max(0, this.#inFlight - 1);
      this.#synced.received(edits, isOwn, transaction.state);
    }
    if (transactions.length > 0) {
      editor.update(transactions);
      if (this.#inFlight === 0) clearTimeout(this.#retry);
    }
    this.#showPending(event.pending);
    this.send();
    this.#tellIfSettled();
  }

  /** Discards waiting events and running calls. Returns the number of the next opening. */
  #cutOff(): number {
    this.#postponed.clear();
    this.#waitsFor = null;
    clearTimeout(this.#retry);
    return ++this.#opening;
  }

  async #push(batch: number, updates: readonly Edit[], version: number): Promise<void> {
    const opening = this.#opening;
    const { member, note, clientId } = this.#options;
    const params = {
      note,
      epoch: this.#epoch,
      version,
      updates: updates.map(({ changes, continues }) => ({ clientId, changes: toChange(changes), continues })),
    };
    const upTo = this.#synced.confirmed + updates.length;
    this.#unanswered++;
    try {
      const { refused } = await member.call('notes.push', params).finally(() => this.#unanswered--);
      if (opening !== this.#opening) return;
      this.#synced.persisted(upTo);
      if (this.#state.type === 'open' && (this.#state.unkept !== null || this.#state.refused !== refused))
        this.#enter({ type: 'open', unkept: null, refused });
      this.#tellIfSettled();
      // The confirming event should follow now. If it is lost, opening the note again shows which edits are persisted.
      if (batch !== this.#batch || this.#inFlight === 0) return;
      clearTimeout(this.#retry);
      this.#retry = setTimeout(() => this.#openUnlessPostponed(), confirmationTimeoutMs);
    } catch (error) {
      if (opening === this.#opening) this.#pushFailed(failureCode(error));
    }
  }

  /** The confirmation may be among the postponed events. */
  #openUnlessPostponed(): void {
    if (this.#waitsFor !== 'composition') void this.open();
  }

  #pushFailed(code: FailureCode): void {
    // After a crash of the member, the batch may be persisted. After any other failure, it is not.
    if (code === 'disconnected') return this.disconnected();
    this.#inFlight = 0;
    clearTimeout(this.#retry);
    if (code === 'stale-document') return void this.open();
    if (code === 'unknown-note') return this.#enter({ type: 'deleted' });
    this.#enter({ type: 'open', unkept: code, refused: null });
    this.#retry = setTimeout(() => this.send(), retryDelayMs);
    return undefined;
  }

  #takeDocument({ epoch, version, text, pending, received }: DocumentState): void {
    const synced = Text.of(text.split('\n'));
    const { count = 0, end = 0 } = received.find(({ clientId }) => clientId === this.#options.clientId) ?? {};
    const doubtful = count === 0 ? this.#doubtful(synced) : null;
    if (this.#editor === null) this.#editor = this.#view.makeEditor(text, synchronization(version));
    else if (doubtful !== null) {
      const { state } = this.#editor;
      this.#editor.update([restart(state, { version, unconfirmed: [], difference: diffText(state.doc, synced) })]);
      this.#options.onDoubt?.(doubtful);
    } else {
      const { unconfirmed } = progressOf(this.#editor.state);
      const local = {
        synced: this.#synced.text,
        unconfirmed,
        reversals: this.#synced.reversals(),
        held: count - this.#synced.confirmed,
        endOfOwnText: endOfOwnText(this.#editor.state),
      };
      this.#editor.update([restart(this.#editor.state, { version, ...carryOver(local, synced, end) })]);
    }
    this.#isResting = false;
    this.#epoch = epoch;
    this.#synced = new SyncedText(synced, count);
    this.#inFlight = 0;
    this.#enter({ type: 'open', unkept: null, refused: null });
    this.#showPending(pending);
    this.#reveal();
    this.send();
    this.#tellIfSettled();
  }

  /** Returns the edits for `onDoubt` when the member counts none of this editor. An unchanged text proves that they have not arrived. */
  #doubtful(current: Text): UnsentEdits | null {
    const unsent = this.#options.onDoubt === undefined ? null : this.unsent;
    return unsent !== null && unsent.count > 0 && !unsent.text.eq(current) ? unsent : null;
  }

  /** `ranges` refer to the member's text. */
  #showPending(ranges: readonly Range[]): void {
    this.#pending = ranges;
    if (this.#editor !== null) this.#view.showPending(this.pendingRanges);
  }

  /** The ranges of the editor's text that no majority has yet. */
  get pendingRanges(): readonly Range[] {
    return this.#editor === null ? [] : pendingInEditor(this.#editor.state, this.#pending, this.#synced.text.length);
  }

  #fail(code: FailureCode): void {
    if (code === 'disconnected') return this.disconnected();
    return this.#enter(code === 'unknown-note' ? { type: 'deleted' } : { type: 'failed', code });
  }

  #enter(state: SessionState): void {
    this.#state = state;
    this.#view.onState(state);
  }

  #tellIfSettled(): void {
    if (this.isSettled) this.#options.onSettled();
  }
}

const hasChangesOfOthers = (event: QueuedEvent, ownClientId: string): boolean =>
  event.type === 'updates' && event.updates.some(({ clientId }) => clientId !== ownClientId);

type UpdatesEvent = Extract<QueuedEvent, { type: 'updates' }>;

/** The `clientId` of edits that the member makes for a call. */
const memberClientId = 'script';
const retryDelayMs = 2_000;
const confirmationTimeoutMs = 5_000;

function unreachable(value: never): never {
  throw new Error(`not an event: ${JSON.stringify(value)}`);
}
