import { ChangeSet, type ChangeSpec } from '@codemirror/state';
import { encodeCommand } from '../../../../src/replica/raft/command-codec.ts';
import { supportedFeatureLevel } from '../../../../src/notes/supported-level.ts';
import { nextStamp } from '../../../../src/notes/stamps/version-vector.ts';
import type { EditRef } from '../../../../src/notes/stamps/lines.ts';
import type { StampedNote } from '../../../../src/notes/stamps/stamped-note.ts';
import { applyStep } from '../../../../src/notes/stamps/steps.ts';
import { mergeCommands } from '../../../../src/notes/state/merge-commands.ts';
import type { NotesState } from '../../../../src/notes/state/state-machine.ts';
import { changesToJson } from '../../../../src/notes/text/change-json.ts';
import type { Command } from '../../../../src/notes/types.ts';
import { Replay, type LogStep } from './recorded-log.ts';

export const members = ['ana', 'bo', 'chen', 'dee'];

export const noteId = (number: number): string => String(number).padStart(32, '0');

/** Builds the log for a test scenario, using the code in this checkout. */
export class LogAuthor {
  readonly steps: LogStep[] = [];
  /** The index of the last entry. */
  index = 0;
  nowMs = Date.UTC(2026, 0);
  readonly #replay = new Replay();
  #draftEdits = 0;

  constructor() {
    this.#add({ type: 'members', members });
  }

  get state(): NotesState {
    return this.#replay.state;
  }

  /** Returns a note, which may be in the bin. */
  document(note: string): ReturnType<NotesState['document']> {
    return this.state.find(note);
  }

  committed(note: string): StampedNote {
    return this.state.find(note)!.stamped()!;
  }

  run(member: string, ...commands: readonly Command[]): void {
    for (const command of commands) {
      const bytes = Buffer.from(encodeCommand(command)).toString('latin1');
      this.#add({ type: 'command', index: ++this.index, member, bytes });
    }
  }

  /** Records the fingerprints that a replay must reproduce at this point. */
  check(): void {
    this.steps.push({ type: 'check', expected: this.#replay.takeFingerprints() });
  }

  raiseLevel(): void {
    const featureLevel = supportedFeatureLevel;
    for (const member of members)
      this.run(member, { type: 'introduce-member', member, name: member, addresses: [], featureLevel });
    this.run('ana', { type: 'raise-feature-level', level: featureLevel });
  }

  setMembers(all: readonly string[]): void {
    this.#add({ type: 'members', members: all });
  }

  setObservers(observers: readonly string[]): void {
    this.#add({ type: 'members', members, observers });
  }

  /** Simulates a cluster recovery. */
  beginEpoch(): void {
    this.#add({ type: 'epoch', index: ++this.index, member: 'ana', term: this.steps.length });
  }

  /** Returns the fields for a member's next numbered command. */
  numbered(member: string, note: string): { note: string; sequence: number; atMs: number } {
    return { note, sequence: this.state.lastSequence(note, member) + 1, atMs: this.nowMs };
  }

  create(note: string, text: string): void {
    this.run('ana', { type: 'create-note', note, title: 'Plan', atMs: this.nowMs });
    const piece = 100_000;
    for (let from = 0; from < text.length; from += piece)
      this.edit('ana', note, { from, insert: text.slice(from, from + piece) });
  }

  /** Returns an edit to the current text, to be run now or later. */
  editing(member: string, note: string, change: ChangeSpec): Extract<Command, { type: 'edit-note' }> {
    const { text, version } = this.document(note)!;
    const changes = changesToJson(ChangeSet.of(change, text.length));
    return { type: 'edit-note', ...this.numbered(member, note), base: version, changes };
  }

  edit(member: string, note: string, change: ChangeSpec): void {
    this.run(member, this.editing(member, note, change));
  }

  nextDraftEdit(editor: string): EditRef {
    return { editor, sequence: ++this.#draftEdits, atMs: this.nowMs };
  }

  /** Returns a draft after one more step. The log does not change. */
  drafted(draft: StampedNote, change: ChangeSpec, writer: string, editor = 'bo'): StampedNote {
    const changes = ChangeSet.of(change, draft.text.length);
    return applyStep(draft, changes, nextStamp(draft.vector, writer), this.nextDraftEdit(editor));
  }

  /** Returns the commands that commit a draft, to be run now or later. */
  bringing(
    note: string,
    draft: StampedNote,
    options: Partial<Parameters<typeof mergeCommands>[3]> = {},
  ): ReturnType<typeof mergeCommands> {
    return mergeCommands(note, draft, this.state.find(note)?.stamped() ?? null, {
      onlyIfCovers: false,
      atMs: this.nowMs,
      ...options,
    });
  }

  bring(note: string, draft: StampedNote): void {
    this.run('chen', ...this.bringing(note, draft));
  }

  #add(step: Exclude<LogStep, { type: 'check' }>): void {
    this.steps.push(step);
    this.#replay.apply(step);
  }
}
