import { ChangeSet } from '@codemirror/state';
import type { ChangeSpec } from '@codemirror/state';
import { decodeCommand, encodeCommand } from '../../../src/replica/raft/command-codec.ts';
import type { ApplyResult } from '../../../src/notes/state/apply-result.ts';
import { mergeCommands } from '../../../src/notes/state/merge-commands.ts';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import type { EditRef } from '../../../src/notes/stamps/lines.ts';
import type { StampedNote } from '../../../src/notes/stamps/stamped-note.ts';
import { changesToJson } from '../../../src/notes/text/change-json.ts';
import type { Command } from '../../../src/notes/types.ts';
import { Machine, note, raiseLevel } from './commands.ts';
import { snapshotOf } from './snapshots.ts';

/** A state machine at feature level 2 with one note. */
export class StampedLog extends Machine {
  constructor(text: string, members = ['ana', 'bo', 'chen']) {
    super();
    raiseLevel(this);
    this.configured(members);
    this.run({ type: 'create-note', note, title: 'Plan' });
    if (text !== '') this.type('ann', { from: 0, insert: text });
  }

  get committed(): StampedNote {
    return this.find(note)!.stamped()!;
  }

  nextEdit(editor: string): EditRef {
    return { editor, sequence: this.lastSequence(note, editor) + 1, atMs: 1 };
  }

  /** Returns the command for an edit to the current text. */
  editing({ sequence, atMs }: EditRef, spec: ChangeSpec): Command {
    const { version, text } = this.document(note)!;
    return {
      type: 'edit-note',
      note,
      base: version,
      sequence,
      atMs,
      changes: changesToJson(ChangeSet.of(spec, text.length)),
    };
  }

  type(editor: string, spec: ChangeSpec): ApplyResult {
    return this.run(this.editing(this.nextEdit(editor), spec), editor);
  }

  bringing(draft: StampedNote, { id = note, onlyIfCovers = false } = {}): Command[] {
    const commands = mergeCommands(id, draft, this.find(id)?.stamped() ?? null, { onlyIfCovers, atMs: 9_000_000_000 });
    return commands.map((command) => decodeCommand(encodeCommand(command)) as Command);
  }

  /** Applies the commands in order, and returns the last result. */
  runAll(commands: readonly Command[], member = 'chen'): ApplyResult {
    return commands.map((command) => this.run(command, member)).at(-1)!;
  }

  bring(draft: StampedNote, member = 'chen'): ApplyResult {
    return this.runAll(this.bringing(draft), member);
  }

  restart(): void {
    this.replaceWith(restoreState([snapshotOf(this)]));
  }
}
