import type { ChangeSet, Text } from '@codemirror/state';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { changesToJson, sameChanges } from '../../notes/text/change-json.ts';
import { deletedRanges } from '../../notes/text/deleted-ranges.ts';
import { authorsIn, visitorAt } from '../../notes/text/edit-authors.ts';
import { rebaseAll } from '../../notes/text/rebase.ts';
import type { Edit } from '../../notes/text/rebase.ts';
import type { AcceptedEdit, EditorId, NoEffectReason, NoteId, ThreadChanges } from '../../notes/types.ts';
import {
  appendEdit,
  asOneEdit,
  commandToJson,
  composeEdits,
  isEdit,
  isLarge,
  isMetadata,
  isTextCommand,
  withSeenVersion,
  numberedCommand,
  parsePendingCommands,
} from './listed-commands.ts';
import type { QueuedCommand, NoteCommand, PendingCommand, PendingCommandsJson, QueuedEdit } from './listed-commands.ts';

/**
 * How many times an edit made during an outage can be sent back. Each round lets one laptop through, so when many
 * reconnect together, they eventually stop checking each other to avoid starvation.
 */
const maxGuardedRounds = 6;

/** `sinceMs` defaults to the time at which the edit is added. */
type NewEdit = Omit<QueuedEdit, 'sinceMs'> & Partial<Pick<QueuedEdit, 'sinceMs'>>;

/** The effect of an accepted edit on the pending ones. */
export type AppliedEdit =
  | { readonly type: 'confirmed' } // the edit in flight, which the local text already contains
  /** Another laptop's edit, transformed to apply to the local text. */
  | { readonly type: 'remote'; readonly edit: Edit };

/** The rejected `changes` of the confirmed text, and the edit that removes them from the local text. */
export interface RefusedEdit {
  readonly changes: ChangeSet;
  readonly undo: Edit;
}

/** Commands that change the text or the title. `sent` is the first one, if it was in flight. */
export interface ExtractedTextCommands {
  readonly commands: readonly QueuedCommand[];
  readonly sent: NoteCommand | null;
}

/**
 * This laptop's queue of uncommitted commands for one note. Only one command is in flight at a time, and the edits
 * behind it are coalesced. Pending edits are rebased over remote ones exactly as in the state machine, so the local
 * text stays consistent with the log.
 */
export class PendingCommands {
  readonly note: NoteId;
  readonly editor: EditorId;
  #version: number;
  #sequence: number;
  #commands: readonly QueuedCommand[] = [];
  /** Caches `changes` for this list of commands. */
  #composed: { readonly commands: readonly QueuedCommand[]; readonly changes: ChangeSet | null } | null = null;
  #inFlight: NoteCommand | null = null;
  /** Whether the command in flight still needs proposing, as it does after a restart. */
  #isUnsent = false;
  #added = 0;
  #settled = 0;
  /**
   * The edits up to `upTo` (a value of `added`) were made during an outage, and are sent with `afterBreak` for `rounds`
   * more rounds.
   */
  #guard = { upTo: 0, rounds: 0 };

  /** @param lastSequence the last processed sequence number of this editor in the note */
  constructor(note: NoteId, editor: EditorId, version: number, lastSequence: number) {
    this.note = note;
    this.editor = editor;
    this.#version = version;
    this.#sequence = lastSequence;
  }

  /** Restores the result of `toJSON`. Returns null if the JSON is invalid. */
  static restore(json: unknown): PendingCommands | null {
    const saved = parsePendingCommands(json);
    if (saved === null) return null;
    const restored = new PendingCommands(saved.note, saved.editor, saved.version, saved.sequence);
    restored.#commands = saved.commands;
    restored.#inFlight = saved.inFlight;
    restored.sendAgain();
    return restored;
  }

  /** The confirmed version that the first edit applies to. */
  get version(): number {
    return this.#version;
  }

  /** The last used sequence number. */
  get lastSequence(): number {
    return this.#sequence;
  }

  get isEmpty(): boolean {
    return this.#commands.length === 0;
  }

  get isSoleEdit(): boolean {
    return this.#commands.length === 1 && this.has('edit-note');
  }

  /** True if the next command to send is too large for the log or a sequencer. The queue waits until a draft takes it. */
  get startsWithLargeEdit(): boolean {
    const [first] = this.#commands;
    return this.#inFlight === null && first?.type === 'edit-note' && isLarge(first);
  }

  /** The commands that have no sequence number yet. */
  get unnumbered(): readonly QueuedCommand[] {
    return this.#commands.slice(this.#inFlight === null ? 0 : 1);
  }

  /** How many times `add` has been called. */
  get added(): number {
    return this.#added;
  }

  /** How many of the added commands, counting from the first, have been confirmed or rejected. */
  get settledCount(): number {
    return this.#settled;
  }

  get edits(): readonly QueuedCommand<QueuedEdit>[] {
    return this.#commands.filter(isEdit);
  }

  /** The edit in flight, as a change to the text at `version`. */
  get sentEdit(): (Edit & { readonly sequence: number }) | null {
    const [first] = this.#commands;
    if (this.#inFlight?.type !== 'edit-note' || first?.type !== 'edit-note') return null;
    return { ...first, sequence: this.#inFlight.sequence };
  }

  /** Returns the age of the oldest pending edit, or 0. Setting the clock back counts as elapsed time. */
  waitedMs(nowMs: number): number {
    return Math.abs(nowMs - (this.#commands.find(isEdit)?.sinceMs ?? nowMs));
  }

  /** Resets the edits' age after a line-by-line merge. */
  restartWaiting(sinceMs: number): void {
    this.#commands = this.#commands.map((command) => (isEdit(command) ? { ...command, sinceMs } : command));
  }

  /** Continues at `version`. `merged` applies to that version and replaces all edits, including the one in flight. */
  skipTo(version: number, merged: Pick<QueuedEdit, 'changes' | 'sinceMs'> | null): void {
    const commands = this.#commands.filter((each) => !isEdit(each)).map((each) => withSeenVersion(each, this.#version));
    if (merged?.changes.empty === false) {
      const edit = { type: 'edit-note', ...merged, continues: false } as const;
      // Insert the edit before any pending deletion, or it would restore the note.
      const first = this.#inFlight === null || this.#inFlight.type === 'edit-note' ? 0 : 1;
      // A restored version must not replace the text before its revision has begun.
      const at = Math.max(first, commands.findIndex(({ type }) => type === 'begin-revision') + 1);
      commands.splice(at, 0, { ...edit, upTo: this.#settled, atMs: this.atMs ?? merged.sinceMs });
    }
    if (commands.length === 0) this.#settled = this.#added;
    if (this.#inFlight?.type === 'edit-note') this.#inFlight = null;
    this.#commands = commands.map((each) => ({
      ...each,
      upTo: each === commands.at(-1) ? this.#added : this.#settled,
    }));
    this.#version = version;
  }

  /** True if a command changes the text or the title. */
  get hasText(): boolean {
    return this.#commands.some(isTextCommand);
  }

  /** Removes the commands that change the text or the title. They do not count as settled. */
  takeText(): ExtractedTextCommands {
    const sent = this.#inFlight !== null && isTextCommand(this.#inFlight) ? this.#inFlight : null;
    const commands = this.#commands.filter(isTextCommand);
    this.#commands = this.#commands.filter((each) => !isTextCommand(each));
    if (sent !== null) {
      this.#inFlight = null;
      this.#isUnsent = false;
    }
    return { commands, sent };
  }

  /** Continues at `version` after a draft. `commands` apply to that version, and come before a pending deletion. */
  resume(version: number, commands: readonly QueuedCommand[]): void {
    const first = this.#inFlight === null ? 0 : 1;
    const all = [...this.#commands.slice(0, first), ...commands, ...this.#commands.slice(first)];
    this.#commands = all.map((each, i) => ({ ...each, upTo: i === all.length - 1 ? this.#added : this.#settled }));
    if (all.length === 0) this.#settled = this.#added;
    this.#version = version;
  }

  /** The reverse of `takeText`. */
  requeue({ commands, sent }: ExtractedTextCommands): void {
    this.resume(this.#version, commands);
    this.#inFlight ??= sent;
    this.sendAgain();
  }

  /** Whether the log will send the next edit back if it misses an edit that another laptop made during an outage. */
  get isGuarded(): boolean {
    return this.#settled < this.#guard.upTo && this.#guard.rounds > 0;
  }

  /**
   * Guards the edits that are currently pending. The one in flight keeps its sequence number, so it is applied only
   * once even if the original still arrives.
   */
  guardEdits(): void {
    if (!this.has('edit-note')) return;
    // Restored commands are not counted in `added`.
    this.#guard = { upTo: Math.max(1, this.#added), rounds: maxGuardedRounds };
    const sent = this.sentEdit;
    if (sent === null || this.#inFlight?.type !== 'edit-note') return;
    const rebased = { base: this.#version, changes: changesToJson(sent.changes), ...authorsIn(sent) };
    this.#inFlight = { ...this.#inFlight, ...rebased, afterBreak: true };
  }

  /** Increments `added` for a command that went into a draft instead of this queue. */
  count(): void {
    this.#added += 1;
  }

  /**
   * Cancels the pending deletion, so `deletes` must be true. A deletion in flight may already be in the log, so a
   * restore is queued after it instead.
   */
  withdrawDeletion(atMs: number): void {
    const at = this.#commands.map(({ type }) => type).lastIndexOf('delete-note');
    if (at === 0 && this.#inFlight !== null) return this.add({ type: 'restore-note', withdraws: true }, atMs);
    this.#commands = this.#commands.filter((_, i) => i !== at);
    this.resume(this.#version, []);
  }

  /**
   * Processes a merge into the draft, which rejects the edit in flight. Returns the merge, transformed to apply to the
   * local text.
   */
  replaced(merge: Edit): Edit {
    this.#inFlight = null;
    this.#isUnsent = false;
    return this.#rebase(merge);
  }

  /** Returns all pending edits as one, or null. */
  asOneEdit(): Edit | null {
    return asOneEdit(this.edits);
  }

  has(type: PendingCommand['type']): boolean {
    return this.#commands.some((command) => command.type === type);
  }

  /** Whether someone has asked to take the note out of the bin. */
  get restores(): boolean {
    return this.#commands.some((command) => command.type === 'restore-note' && command.withdraws !== true);
  }

  /** Whether a pending deletion completes a move to another group. */
  get moves(): boolean {
    return this.#commands.some((command) => command.type === 'delete-note' && command.moved === true);
  }

  /** True if the last pending deletion or restoration is a deletion. */
  get deletes(): boolean {
    return (
      this.#commands.filter(({ type }) => type === 'delete-note' || type === 'restore-note').at(-1)?.type ===
      'delete-note'
    );
  }

  /** The pending new title, if any. */
  get title(): string | null {
    return this.#commands.reduce<string | null>((title, each) => ('title' in each ? each.title : title), null);
  }

  /** Every pending title, oldest first. */
  get titles(): readonly string[] {
    return this.#commands.flatMap((each) => ('title' in each ? each.title : []));
  }

  /** Whether the note is pinned after the pending commands, or null if none of them affects that. */
  get pinned(): boolean | null {
    return this.#commands.reduce<boolean | null>((pinned, each) => ('pinned' in each ? each.pinned : pinned), null);
  }

  /** The merge warnings that the pending commands resolve. */
  get settledWarnings(): readonly number[] {
    return this.#commands.flatMap((each) => (each.type === 'settle-doubt' ? each.doubt : []));
  }

  get threadChanges(): readonly ThreadChanges[] {
    return this.#commands.flatMap((each) => (each.type === 'record-threads' ? each.threads : []));
  }

  /** The time of the last pending change, if any. */
  get atMs(): number | null {
    return this.#lastChange?.atMs ?? null;
  }

  /** The visitor who has made the last pending change, if any. */
  get visitor(): string | null {
    const last = this.#lastChange;
    return last?.type === 'edit-note' ? visitorAt(last) : null;
  }

  get #lastChange(): QueuedCommand | undefined {
    return this.#commands.filter((command) => !isMetadata(command)).at(-1);
  }

  /** Returns all pending edits as one change to the confirmed text, or null. */
  changes(): ChangeSet | null {
    // Cached, because every keystroke and every remote edit needs the result.
    if (this.#composed?.commands !== this.#commands) {
      this.#composed = { commands: this.#commands, changes: composeEdits(this.#commands.filter(isEdit)) };
    }
    return this.#composed.changes;
  }

  add(command: Exclude<PendingCommand, QueuedEdit> | NewEdit, atMs: number): void {
    const upTo = ++this.#added;
    const last = this.#commands.at(-1);
    if (command.type !== 'edit-note') {
      this.#commands = [...this.#commands, { ...command, upTo, atMs }];
    } else if (command.changes.empty) {
      if (last === undefined) this.#settled = upTo;
      else this.#commands = [...this.#commands.slice(0, -1), { ...last, upTo }];
    } else {
      const added = { sinceMs: atMs, ...command, upTo, atMs };
      // Never coalesce into the command in flight, or into an edit that restores a version.
      const restoreAt = this.#commands.map(({ type }) => type).lastIndexOf('begin-revision');
      const fixed = Math.max(this.#inFlight === null ? 0 : 1, restoreAt === -1 ? 0 : restoreAt + 2);
      this.#commands = [...this.#commands.slice(0, fixed), ...appendEdit(this.#commands.slice(fixed), added)];
    }
  }

  /**
   * Returns the command to propose now, if any. Persist `toJSON()` first. A repeated proposal is harmless, because
   * notes detect duplicates.
   */
  takeForSending(): NoteCommand | null {
    if (this.#inFlight === null) this.#launch();
    if (!this.#isUnsent) return null;
    this.#isUnsent = false;
    return this.#inFlight;
  }

  /** Makes `takeForSending` return the command in flight again, because the log may not contain it. */
  sendAgain(): void {
    this.#isUnsent = this.#inFlight !== null;
  }

  /** Processes the next accepted edit of the note. */
  applied(edit: AcceptedEdit, changes: ChangeSet): AppliedEdit {
    if (edit.version !== this.#version + 1) {
      throw new Error(
        `waiting edits of note ${this.note} are at version ${this.#version} and were given edit ${edit.version}`,
      );
    }
    this.#version = edit.version;
    const isOwn = edit.editor === this.editor;
    const [first] = this.#commands;
    const ownSequence = this.#inFlight !== null && 'sequence' in this.#inFlight ? this.#inFlight.sequence : null;
    if (isOwn && edit.sequence === ownSequence && first?.type === 'edit-note' && sameChanges(first.changes, changes)) {
      this.#drop(1);
      return { type: 'confirmed' };
    }
    const local = this.#rebase({ changes, continues: edit.continues });
    this.#commands = this.#commands.map((command) => withSeenVersion(command, edit.version - 1));
    if (isOwn) this.skipNumbersUpTo(edit.sequence);
    // One of our own edits that we don't know about, because the outbox was lost. Renumber the command in flight.
    if (isOwn && ownSequence !== null && edit.sequence >= ownSequence) this.#launch();
    return { type: 'remote', edit: local };
  }

  /** Processes a confirmed command other than an edit. Returns false if the command is not in flight. */
  settled(command: NoteCommand): boolean {
    if (this.#inFlight?.type !== command.type) return false;
    if ('sequence' in command && 'sequence' in this.#inFlight && command.sequence !== this.#inFlight.sequence)
      return false;
    this.#drop(1);
    return true;
  }

  /**
   * Settles the command in flight if it is numbered at most `sequence`, this editor's last processed sequence number.
   * Edits are settled by `applied` instead.
   */
  settledUpTo(sequence: number): void {
    const command = this.#inFlight;
    const isSettled = command?.type === 'create-note' || (command !== null && command.sequence <= sequence);
    if (isSettled && command.type !== 'edit-note') this.#drop(1);
    this.skipNumbersUpTo(sequence);
  }

  /** Reuses a dropped edit's sequence number, because the state machine does not allow gaps. */
  reuseNumbersAfter(sequence: number): void {
    if (this.#inFlight === null) this.#sequence = sequence;
  }

  skipNumbersUpTo(sequence: number): void {
    this.#sequence = Math.max(this.#sequence, sequence);
  }

  /**
   * Processes an edit's rejection. Returns null if nothing is lost, because the edit is not in flight or will be
   * resent. Call this in log order with `applied`, so that a duplicate that hasn't been confirmed is known to have been
   * rejected.
   */
  refused(sequence: number, reason: NoEffectReason, confirmed: Text): RefusedEdit | null {
    const sent = this.sentEdit;
    if (sent?.sequence !== sequence) return null;
    if (reason === 'base-too-old' || reason === 'duplicate-edit') {
      this.#guard.rounds -= 1;
      this.#launch({ isResent: true });
      return null;
    }
    const { changes } = sent;
    this.#drop(1);
    // Later edits are rebased as if another laptop had undone the rejected one.
    return { changes, undo: this.#rebase({ changes: changes.invert(confirmed), continues: false }) };
  }

  /**
   * Like `refused`, while awaiting a line-by-line merge that will include the edit. Only a duplicate can have been
   * accepted earlier.
   */
  refusedBeforeMerge(sequence: number, reason: NoEffectReason): void {
    if (this.sentEdit?.sequence === sequence && reason !== 'duplicate-edit') this.#inFlight = null;
  }

  /**
   * Gives a command a new number after the note has rejected it as out of order: an earlier command never reached the
   * log. Returns false if no new number is needed.
   *
   * @param lastSequence the last processed number of this editor
   */
  renumber(command: NoteCommand, lastSequence: number): boolean {
    if (!('sequence' in command) || this.#inFlight === null || !('sequence' in this.#inFlight)) return false;
    // Each new number is lower than the previous one, so this cannot repeat forever.
    if (command.sequence !== this.#inFlight.sequence || command.sequence <= lastSequence + 1) return false;
    this.#sequence = lastSequence;
    this.#launch();
    return true;
  }

  /** Removes all commands and returns the edits as one change, or null. */
  clear(): ChangeSet | null {
    const changes = this.changes();
    this.#drop(this.#commands.length);
    return changes;
  }

  localText(confirmed: Text): Text {
    const changes = this.changes();
    return changes === null ? confirmed : applyChanges(changes, confirmed);
  }

  toJSON(): PendingCommandsJson {
    return {
      note: this.note,
      editor: this.editor,
      version: this.#version,
      sequence: this.#sequence,
      commands: this.#commands.map(commandToJson),
      inFlight: this.#inFlight,
    };
  }

  /** Rebases the pending edits over `accepted`, and returns `accepted` transformed to apply to the local text. */
  #rebase(accepted: Edit): Edit {
    const rebased = rebaseAll(this.#commands.filter(isEdit), accepted);
    const edits = rebased.edits.values();
    this.#commands = this.#commands.map((each) => (each.type === 'edit-note' ? (edits.next().value ?? each) : each));
    return rebased.accepted;
  }

  /** Puts the first command in flight, with the current version as base and a new number, unless it needs a draft. */
  #launch({ isResent = false } = {}): void {
    const [first] = this.#commands;
    this.#inFlight = null;
    if (first === undefined || this.startsWithLargeEdit) return;
    this.#isUnsent = true;
    const { note } = this;
    const { atMs } = first;
    if (first.type === 'edit-note') {
      const { changes, continues } = first;
      // Only the first attempt is guarded, or a colleague who keeps typing at the same spot could starve the edit.
      const guardsWords = !isResent && (!continues || deletedRanges(changes).length > 0);
      const sequence = ++this.#sequence;
      const base = this.#version;
      const edit = {
        type: first.type,
        note,
        base,
        sequence,
        changes: changesToJson(changes),
        continues,
        atMs,
        ...(guardsWords && { guardsWords }),
        ...authorsIn(first),
      };
      this.#inFlight = this.isGuarded ? { ...edit, afterBreak: true } : edit;
    } else if (first.type === 'create-note') {
      this.#inFlight = { type: first.type, note, title: first.title, atMs };
    } else {
      this.#inFlight = numberedCommand(first, note, ++this.#sequence, this.#version);
    }
  }

  /** Removes the first commands, which are settled. */
  #drop(count: number): void {
    this.#settled = this.#commands[count - 1]?.upTo ?? this.#settled;
    this.#commands = this.#commands.slice(count);
    this.#inFlight = null;
  }
}
