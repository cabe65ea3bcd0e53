import { NotesState } from '../../../src/notes/state/state-machine.ts';
import { supportedFeatureLevel } from '../../../src/notes/supported-level.ts';
import type { ApplyResult } from '../../../src/notes/state/apply-result.ts';
import type { ChangeJson, Command, NoEffectReason } from '../../../src/notes/types.ts';

export const note = 'a'.repeat(32);
export const otherNote = 'b'.repeat(32);

/** A state machine that gives each command the next log index. */
export class Machine extends NotesState {
  #index = 0;

  run(command: Command, member = 'ann'): ApplyResult {
    this.#index += 1;
    return this.apply(command, { index: this.#index, member });
  }

  edit(editor: string, sequence: number, base: number, changes: ChangeJson, id = note): ApplyResult {
    return this.run({ type: 'edit-note', note: id, base, sequence, changes }, editor);
  }

  /** Deletes a note. `base` is the version that `member` has seen, by default the current one. */
  delete(id = note, member = 'ann', base = this.document(id)?.version ?? 0): ApplyResult {
    return this.run({ type: 'delete-note', note: id, base, sequence: this.lastSequence(id, member) + 1 }, member);
  }

  get text(): string {
    return this.note(note)!.text;
  }
}

/** Raises the feature level as a cluster consisting only of `ann` would. */
export function raiseLevel(state: NotesState, level = supportedFeatureLevel): void {
  const context = { index: 0, member: 'ann' };
  state.configured(['ann']);
  state.apply({ type: 'introduce-member', member: 'ann', name: 'Ann', addresses: [], featureLevel: level }, context);
  state.apply({ type: 'raise-feature-level', level }, context);
}

export function machineWithNote(title = 'Plan', level = supportedFeatureLevel): Machine {
  const machine = new Machine();
  if (level > 1) raiseLevel(machine, level);
  machine.run({ type: 'create-note', note, title });
  return machine;
}

export function noEffect(reason: NoEffectReason): ApplyResult {
  return { outcome: { type: 'no-effect', reason }, events: [] };
}
