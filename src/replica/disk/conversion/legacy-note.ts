import { Text, type ChangeSet } from '@codemirror/state';
import { applyChanges } from '../../../notes/text/apply-changes.ts';
import { insertedLength, parseChanges, weightOf } from '../../../notes/text/change-json.ts';
import { keepsSurrogatePairs } from '../../../notes/text/unicode.ts';
import type { ApplyContext } from '../../../notes/types.ts';
import type { LegacyEditCommand } from './legacy-commands.ts';

/** The limits in 0.1. They determined which commands took effect, so they must never change. */
export const legacyLimits = {
  notes: 10_000,
  deletedNotes: 10_000,
  registers: 10_000,
  rosterEntries: 1_000,
  editors: 1_000,
  noteLength: 1_000_000,
  editLength: 131_072,
  editParts: 10_000,
  historyLength: 10_000,
  historyWeight: 4_000_000,
} as const;

export interface LegacyEdit {
  readonly editor: string;
  readonly sequence: number;
  readonly changes: ChangeSet;
}

export type LastChange = Pick<ApplyContext, 'index' | 'member'>;

/**
 * A note that follows 0.1's rules. The current rules merge concurrent edits differently, and would not reproduce the
 * text that people saw.
 */
export class LegacyNote {
  title: string;
  lastChange: LastChange;
  text = Text.empty;
  version = 0;
  /** For each editor: the last processed sequence number, and the version after its last accepted edit. */
  readonly editors = new Map<string, { readonly sequence: number; readonly version: number }>();
  /** The latest edits, oldest first. Edits from a snapshot are decoded lazily, because few are ever needed. */
  readonly history: (() => LegacyEdit)[] = [];

  constructor(title: string, lastChange: LastChange) {
    this.title = title;
    this.lastChange = lastChange;
  }

  edit(command: LegacyEditCommand, change: LastChange): void {
    const { editor, sequence } = command;
    const last = this.editors.get(editor) ?? { sequence: 0, version: 0 };
    if (sequence !== last.sequence + 1) return;
    if (!this.editors.has(editor) && this.editors.size >= legacyLimits.editors) return;
    // A rejected edit still consumes its sequence number.
    this.editors.set(editor, { ...last, sequence });
    const changes = command.base < last.version ? null : this.#rebase(command);
    if (changes === null) return;
    this.text = applyChanges(changes, this.text);
    this.version += 1;
    this.history.push(() => ({ editor, sequence, changes }));
    this.editors.set(editor, { sequence, version: this.version });
    this.lastChange = change;
  }

  /** Returns the edits after `version`, or null if the history does not reach back that far. */
  since(version: number): LegacyEdit[] | null {
    const count = this.version - version;
    if (count < 0 || count > Math.min(this.history.length, legacyLimits.historyLength)) return null;
    const edits = this.history.slice(this.history.length - count).map((decode) => decode());
    const weight = edits.reduce((sum, { changes }) => sum + weightOf(changes), 0);
    return weight > legacyLimits.historyWeight ? null : edits;
  }

  /** Rebases an edit onto the current text. Returns null if it was rejected. */
  #rebase({ base, changes: json }: LegacyEditCommand): ChangeSet | null {
    const since = this.since(base);
    if (since === null || json.length > legacyLimits.editParts) return null;
    const made = parseChanges(json, since[0]?.changes.length ?? this.text.length);
    if (made === null || insertedLength(made) > legacyLimits.editLength) return null;
    const rebased = since.reduce((changes, accepted) => changes.map(accepted.changes), made);
    return rebased.newLength <= legacyLimits.noteLength && keepsSurrogatePairs(rebased, this.text) ? rebased : null;
  }
}
