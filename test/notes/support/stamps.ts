import { ChangeSet } from '@codemirror/state';
import type { ChangeSpec } from '@codemirror/state';
import { Text } from '@codemirror/state';
import { logWriter } from '../../../src/notes/stamps/version-vector.ts';
import type { Stamp } from '../../../src/notes/stamps/version-vector.ts';
import type { EditRef } from '../../../src/notes/stamps/lines.ts';
import { mergeVersions } from '../../../src/notes/stamps/merge.ts';
import { stampWhole } from '../../../src/notes/stamps/stamped-note.ts';
import type { StampedNote } from '../../../src/notes/stamps/stamped-note.ts';
import { applyStep, repeatEdit } from '../../../src/notes/stamps/steps.ts';

export function noteWith(text: string): StampedNote {
  return stampWhole('Plan', Text.of(text.split('\n')), { writer: logWriter(0), step: 1 });
}

export function appending(note: StampedNote, insert: string): ChangeSpec {
  return { from: note.text.length, insert };
}

/** A laptop that acts as its own sequencer. */
export class Laptop {
  readonly name: string;
  /** The time of the next edit. */
  nowMs = 1_000_000;
  #step = 0;

  constructor(name: string) {
    this.name = name;
  }

  readonly nextStamp = (): Stamp => ({ writer: this.name, step: ++this.#step });

  nextEdit(): EditRef {
    return { editor: this.name, sequence: 2 ** 32 + ++this.#step, atMs: this.nowMs };
  }

  edit(note: StampedNote, changes: ChangeSpec, edit = this.nextEdit()): StampedNote {
    return applyStep(note, ChangeSet.of(changes, note.text.length), this.nextStamp(), edit);
  }

  append(note: StampedNote, insert: string): StampedNote {
    return this.edit(note, appending(note, insert));
  }

  repeat(note: StampedNote, changes: ChangeSpec, edit: EditRef, wasProposed = false): StampedNote {
    return repeatEdit(note, ChangeSet.of(changes, note.text.length), this.nextStamp(), edit, wasProposed);
  }

  merge(theirs: StampedNote, own: StampedNote): StampedNote {
    return mergeVersions(theirs, own, this.nextStamp);
  }
}

export function laptops(): Record<'ana' | 'bo' | 'chen', Laptop> {
  return { ana: new Laptop('ana'), bo: new Laptop('bo'), chen: new Laptop('chen') };
}
