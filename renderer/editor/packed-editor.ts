/**
 * The editor state that a user expects back on reopening a note. Keeping the whole `EditorState` would also retain its
 * syntax tree and DOM elements.
 */
import { historyField } from '@codemirror/commands';
import { foldState } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import type { Extension, StateField } from '@codemirror/state';
import { findField } from './find/find-commands.ts';
import { closedByOthers } from './suggesting/decided-threads.ts';
import { modeField } from './suggesting/mode-state.ts';
import { remoteInsertions } from './undo-once.ts';

export interface PackedEditor {
  /** The undo history as JSON, which takes a fraction of the memory, or null if the editor has none. */
  readonly history: string | null;
  readonly fields: Extension;
}

const keptFields: readonly StateField<unknown>[] = [foldState, findField, remoteInsertions, closedByOthers, modeField];

export function packEditor(state: EditorState): PackedEditor {
  const { history } = state.toJSON({ history: historyField }) as { history?: unknown };
  return {
    history: history === undefined ? null : JSON.stringify(history),
    fields: keptFields.map((field) => beginningWith(field, state.field(field, false))),
  };
}

/** Returns the extensions for a new editor with the same text. */
export function unpackEditor({ history, fields }: PackedEditor): Extension {
  if (history === null) return fields;
  const json = {
    doc: '',
    selection: EditorState.create().selection.toJSON() as unknown,
    history: JSON.parse(history) as unknown,
  };
  const steps = EditorState.fromJSON(json, {}, { history: historyField }).field(historyField);
  return [fields, beginningWith(historyField, steps)];
}

/** A separate function, so that the closure captures nothing but `value`. */
function beginningWith<Value>(field: StateField<Value>, value: Value | undefined): Extension {
  return value === undefined ? [] : field.init(() => value);
}
