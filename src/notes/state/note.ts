import { Text } from '@codemirror/state';
import type { ChangeSet } from '@codemirror/state';
import { applyChanges } from '../text/apply-changes.ts';
import { changedPlaces, changesToJson, insertedLength, parseChanges } from '../text/change-json.ts';
import { Hasher } from '../encoding/hash128.ts';
import type { Hash128 } from '../encoding/hash128.ts';
import { isTitle } from '../text/names.ts';
import { emptyHistory, isTooMuchWork, NoteHistory } from '../history/note-history.ts';
import type { HistoryCapture } from '../history/note-history.ts';
import { Revisions } from '../revisions/revisions.ts';
import type { NotePast } from '../revisions/versions.ts';
import { rebaseOver } from '../text/rebase.ts';
import type { Edit } from '../text/rebase.ts';
import type { Hashing } from './state-digest.ts';
import { limits } from '../types.ts';
import type { AcceptedEdit, ApplyContext, Command, EditorId, NoEffectReason, NoteId, NoteSummary } from '../types.ts';
import { isWellFormed, keepsPairs, wholePairsLength } from '../text/unicode.ts';
import { frontMatterEnd } from '../text/tags-and-links.ts';

export type CreateCommand = Extract<Command, { type: 'create-note' }>;
export type EditCommand = Extract<Command, { type: 'edit-note' }>;
export type DeleteCommand = Extract<Command, { type: 'delete-note' }>;
export type RestoreCommand = Extract<Command, { type: 'restore-note' }>;
export type RenameCommand = Extract<Command, { type: 'rename-note' }>;
export type PinCommand = Extract<Command, { type: 'pin-note' }>;
export type RevisionCommand = Extract<Command, { type: 'begin-revision' }>;
export type EditResult =
  | { readonly type: 'edited'; readonly edit: AcceptedEdit }
  | { readonly type: 'refused'; readonly reason: NoEffectReason };

/** The progress of one editor in one note. */
export interface EditorProgress {
  /** The editors of a note are numbered from 0, in the order of their first command. */
  readonly number: number;
  /** The last processed sequence number. */
  readonly sequence: number;
  /** The sequence number of the last accepted edit. */
  readonly accepted: number;
  /** The version of the note after the last processed edit. The next edit must not have an older base. */
  readonly version: number;
  /** The time of the last accepted edit on the editor's clock, or 0. */
  readonly atMs: number;
}

/** A note at one moment. Its values are shared with the note and never change. */
export interface NoteCapture {
  readonly id: NoteId;
  readonly title: string;
  readonly pinned: boolean;
  readonly text: Text;
  readonly changedIndex: number;
  readonly changedBy: string;
  readonly changedAtMs: number;
  /** Sorted by number. */
  readonly editors: ReadonlyMap<EditorId, EditorProgress>;
  readonly history: HistoryCapture;
  readonly revisions: Revisions;
}

const previewLength = 120;

/**
 * One note with its text and history. The note is the central authority of CodeMirror's collaborative editing: it
 * orders all edits, and rebases an edit of an older version over the edits since then.
 */
export class Note {
  readonly id: NoteId;
  #title: string;
  #pinned: boolean;
  #text: Text;
  #history: NoteHistory;
  #revisions: Revisions;
  /** Separate from the history, so that a repeated edit counts as a duplicate even after the history has dropped it. */
  #editors: ReadonlyMap<EditorId, EditorProgress>;
  /** The same map while no capture uses it; null if it must be copied before the next change. */
  #ownEditors: Map<EditorId, EditorProgress> | null = null;
  #changedIndex: number;
  #changedBy: string;
  #changedAtMs: number;
  /** The hash of the current state, if known. */
  #hash: Hash128 | null = null;
  /** The number of changes since the start, to detect outdated hashes. */
  #changes = 0;

  constructor(capture: NoteCapture) {
    this.id = capture.id;
    this.#title = capture.title;
    this.#pinned = capture.pinned;
    this.#text = capture.text;
    this.#history = new NoteHistory(capture.history);
    this.#revisions = capture.revisions;
    this.#editors = capture.editors;
    this.#changedIndex = capture.changedIndex;
    this.#changedBy = capture.changedBy;
    this.#changedAtMs = capture.changedAtMs;
  }

  static create({ note, title, atMs }: CreateCommand, context: ApplyContext): Note {
    return new Note({
      id: note,
      title,
      pinned: false,
      text: Text.empty,
      changedIndex: context.index,
      changedBy: context.member,
      changedAtMs: validTime(atMs),
      editors: new Map(),
      history: emptyHistory,
      revisions: Revisions.none,
    });
  }

  get title(): string {
    return this.#title;
  }

  get text(): Text {
    return this.#text;
  }

  get revisions(): Revisions {
    return this.#revisions;
  }

  get historySize(): number {
    return this.#history.size;
  }

  get changedIndex(): number {
    return this.#changedIndex;
  }

  get changedBy(): string {
    return this.#changedBy;
  }

  /** The number of accepted edits. */
  get version(): number {
    return this.#history.version;
  }

  rename({ title, sequence, atMs }: RenameCommand, context: ApplyContext): NoEffectReason | null {
    const editor = context.member;
    const last = this.#lastOf(editor, sequence);
    if (typeof last === 'string') return last;
    this.#progress(editor, { ...last, sequence });
    if (!isTitle(title)) return 'bad-title';
    this.#title = title;
    this.#touch(context, atMs);
    return null;
  }

  pin(command: PinCommand, context: ApplyContext): NoEffectReason | null {
    const refusal = this.count(command, context);
    if (refusal === null) this.#pinned = command.pinned;
    return refusal;
  }

  beginRevision(command: RevisionCommand, { index, member }: ApplyContext): NoEffectReason | null {
    const last = this.#lastOf(member, command.sequence);
    if (typeof last === 'string') return last;
    const atMs = validTime(command.atMs);
    this.#revisions = this.#revisions.withRestore({ index, editor: last.number, atMs, previousAtMs: last.atMs });
    this.#progress(member, { ...last, sequence: command.sequence, atMs });
    return null;
  }

  dropOldestRevision(): void {
    this.#revisions = this.#revisions.withoutOldest();
    this.#changed();
  }

  /** Afterwards, only edits of the present version are accepted. The revisions stay. */
  forgetHistory(): void {
    if (this.#history.size === 0) return;
    this.#history = new NoteHistory({ ...emptyHistory, version: this.version });
    this.#changed();
  }

  /** Processes the number of a command that changes neither title nor text. */
  count({ sequence }: { readonly sequence: number }, { member }: ApplyContext): NoEffectReason | null {
    const last = this.#lastOf(member, sequence);
    if (typeof last === 'string') return last;
    this.#progress(member, { ...last, sequence });
    return null;
  }

  /** Returns the last member other than `member` that changed the text after `version`, or null. */
  changedSince(version: number, member: string): EditorId | null {
    const edits = this.#history.since(version);
    // The authors of dropped edits are not known any more.
    if (edits === null) return this.#changedBy;
    const own = this.#editors.get(member)?.number;
    const last = edits.filter(({ author }) => author !== own).at(-1);
    return last === undefined ? null : ([...this.#editors.keys()][last.author] ?? null);
  }

  edit(command: EditCommand, context: ApplyContext): EditResult {
    const { sequence, continues = false } = command;
    const editor = context.member;
    const last = this.#lastOf(editor, sequence);
    if (typeof last === 'string') return refused(last);
    const changes = this.#rebase(command, last.version);
    if (typeof changes === 'string') {
      // The rejection is final: if a late copy could succeed, it would collide with the next edit of the sender. The
      // next edit needs a newer base. Otherwise, one member could make all others repeat the same work.
      this.#progress(editor, { ...last, sequence, version: this.version });
      return refused(changes);
    }
    const atMs = validTime(command.atMs);
    const by = { index: context.index, editor: last.number, atMs, previousAtMs: last.atMs };
    this.#revisions = this.#revisions.withEdit(changes, this.#text, by);
    this.#text = applyChanges(changes, this.#text);
    this.#history.push({ author: last.number, sequence, changes, continues });
    this.#progress(editor, { number: last.number, sequence, accepted: sequence, version: this.version, atMs });
    this.#touch(context, atMs);
    return {
      type: 'edited',
      edit: { version: this.version, editor, sequence, changes: changesToJson(changes), continues },
    };
  }

  /** Returns the edits after `version`, or null if the version is too old. */
  history(version: number): readonly AcceptedEdit[] | null {
    const edits = this.#history.since(version);
    if (edits === null) return null;
    const editors = [...this.#editors.keys()];
    return edits.map(({ author, sequence, changes, continues }, i) => {
      const editor = editors[author];
      if (editor === undefined) throw new Error('a note has an edit of an unknown editor');
      return { version: version + i + 1, editor, sequence, changes: changesToJson(changes), continues };
    });
  }

  /** Returns the last processed sequence number of an editor, or 0. */
  lastSequence(editor: EditorId): number {
    return this.#editors.get(editor)?.sequence ?? 0;
  }

  lastAccepted(editor: EditorId): number {
    return this.#editors.get(editor)?.accepted ?? 0;
  }

  past(): NotePast {
    return { text: this.#text, revisions: this.#revisions, editors: [...this.#editors.keys()] };
  }

  summary(): NoteSummary {
    return {
      note: this.id,
      title: this.#title,
      pinned: this.#pinned,
      version: this.version,
      changedIndex: this.#changedIndex,
      changedBy: this.#changedBy,
      changedAtMs: this.#changedAtMs,
      preview: previewOf(this.#text),
    };
  }

  capture(): NoteCapture {
    this.#ownEditors = null;
    return {
      id: this.id,
      title: this.#title,
      pinned: this.#pinned,
      text: this.#text,
      changedIndex: this.#changedIndex,
      changedBy: this.#changedBy,
      changedAtMs: this.#changedAtMs,
      editors: this.#editors,
      history: this.#history.capture(),
      revisions: this.#revisions,
    };
  }

  /** Returns the hash of the current note, or a function that calculates it later. */
  hashing(): Hashing {
    if (this.#hash !== null) return this.#hash;
    const capture = this.capture();
    const history = this.#history.hashing();
    const changes = this.#changes;
    const remember = (hash: Hash128): void => {
      if (this.#changes === changes) this.#hash = hash;
    };
    return function* () {
      const hash = yield* hashOf(capture, yield* history());
      remember(hash);
      return hash;
    };
  }

  /** Returns the progress of an editor before the command `sequence`, or the reason to reject the command. */
  #lastOf(editor: EditorId, sequence: number): EditorProgress | NoEffectReason {
    const last = this.#editors.get(editor) ?? {
      number: this.#editors.size,
      sequence: 0,
      accepted: 0,
      version: 0,
      atMs: 0,
    };
    if (!Number.isSafeInteger(sequence) || sequence > last.sequence + 1) return 'edit-out-of-order';
    if (sequence <= last.sequence) return 'duplicate-edit';
    return this.#editors.has(editor) || this.#editors.size < limits.editors ? last : 'too-many';
  }

  /** Returns the change of the current text, or the reason to reject the edit. */
  #rebase({ base, changes: json, continues = false }: EditCommand, ownVersion: number): ChangeSet | NoEffectReason {
    if (!Number.isSafeInteger(base) || base < ownVersion || base > this.version) return 'bad-base';
    const since = this.#history.since(base);
    if (since === null) return 'base-too-old';
    if (!Array.isArray(json)) return 'bad-change';
    if (json.length > limits.editParts) return 'too-large';
    if (isTooMuchWork(json.length, since)) return 'base-too-old';
    const made = parseChanges(json, since[0]?.changes.length ?? this.#text.length);
    if (made === null) return 'bad-change';
    if (insertedLength(made) > limits.editLength) return 'too-large';

    let rebased: Edit = { changes: made, continues };
    let work = 0;
    for (const accepted of since) {
      // The edit can grow with each step, because an insertion splits a deletion of the surrounding text.
      work += changedPlaces(rebased.changes);
      if (work > limits.rebaseWork) return 'base-too-old';
      rebased = rebaseOver(rebased, accepted);
    }
    if (rebased.changes.newLength > limits.noteLength) return 'too-large';
    return keepsPairs(rebased.changes, this.#text) ? rebased.changes : 'bad-change';
  }

  #progress(editor: EditorId, progress: EditorProgress): void {
    this.#ownEditors ??= new Map(this.#editors);
    this.#ownEditors.set(editor, progress);
    this.#editors = this.#ownEditors;
    this.#changed();
  }

  #touch(context: ApplyContext, atMs: number | undefined): void {
    this.#changedIndex = context.index;
    this.#changedBy = context.member;
    this.#changedAtMs = validTime(atMs);
    this.#changed();
  }

  #changed(): void {
    this.#hash = null;
    this.#changes += 1;
  }
}

/** Replaces an invalid time by 0: a wrong clock must not prevent a change. */
export function validTime(atMs: unknown): number {
  return typeof atMs === 'number' && Number.isSafeInteger(atMs) && atMs >= 0 ? atMs : 0;
}

/** Returns true for a valid ID of an editor or member. */
export function isId(id: unknown): id is string {
  return typeof id === 'string' && id.length > 0 && id.length <= limits.idLength && isWellFormed(id);
}

function* hashOf(capture: NoteCapture, history: Hash128): Generator<void, Hash128> {
  const { id, title, text, changedIndex, changedBy, changedAtMs, editors } = capture;
  const { version, packed, span } = capture.history;
  const hasher = new Hasher().text(id).text(title).number(changedIndex).text(changedBy).number(changedAtMs);
  hasher.word(Number(capture.pinned)).number(editors.size);
  for (const [editor, progress] of editors)
    hasher
      .text(editor)
      .number(progress.sequence)
      .number(progress.accepted)
      .number(progress.version)
      .number(progress.atMs);
  hasher
    .number(version)
    .number(version - packed.count - (span.to - span.from))
    .hash(history)
    .bytes(capture.revisions.encode());
  // Hash lines, because the structure of CodeMirror's tree depends on earlier edits.
  hasher.number(text.lines);
  let unitsInStep = 0;
  for (const line of text.iterLines()) {
    hasher.text(line);
    unitsInStep += line.length + 1;
    if (unitsInStep < unitsPerStep) continue;
    unitsInStep = 0;
    yield;
  }
  return hasher.finish();
}
/** Takes a fraction of a millisecond, unless a single line is much longer. */
const unitsPerStep = 65_536;

function refused(reason: NoEffectReason): EditResult {
  return { type: 'refused', reason };
}

/** Returns the first characters of a text, without front matter, empty lines and repeated spaces. */
export function previewOf(text: Text): string {
  const start = frontMatterEnd(text);
  // Read more than needed, because white space is shortened.
  const head = text
    .sliceString(start, start + previewLength * 4)
    .replace(/[^\S\n]+/g, ' ')
    .replace(/\s*\n\s*/g, '\n')
    .trim();
  return head.slice(0, wholePairsLength(head, Math.min(previewLength, head.length)));
}
