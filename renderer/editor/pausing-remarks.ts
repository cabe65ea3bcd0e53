/** Labels the remarks that keep a shared note from its visitors. */
import { StateEffect, StateField, type Text, type TransactionSpec } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';
import { findRemarks } from '../../src/markdown/remarks.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';

/** `label` is null while the note is not paused. */
export function showPause(label: string | null): TransactionSpec {
  return { effects: setLabel.of(label) };
}

const setLabel = StateEffect.define<string | null>();

const labels = StateField.define<{ readonly label: string | null; readonly lines: DecorationSet }>({
  create: () => ({ label: null, lines: Decoration.none }),
  update(value, { effects, docChanged, newDoc }) {
    const effect = effects.findLast((each) => each.is(setLabel));
    const label = effect?.is(setLabel) === true ? effect.value : value.label;
    if (label === value.label && (label === null || !docChanged)) return value;
    return { label, lines: label === null ? Decoration.none : labelledLines(newDoc, label) };
  },
  provide: (field) => EditorView.decorations.from(field, ({ lines }) => lines),
});

function labelledLines(text: Text, label: string): DecorationSet {
  const starts = new Set(runToCompletion(findRemarks(text.toString())).map(({ to }) => text.lineAt(to).from));
  const line = Decoration.line({ attributes: { 'data-pause': label } });
  return Decoration.set(Array.from(starts, (start) => line.range(start)));
}

/** Generated content, unlike a widget, never gets in the way of the cursor. */
const theme = EditorView.baseTheme({
  '.cm-line[data-pause]::after': {
    content: 'attr(data-pause)',
    display: 'block',
    gridColumn: '1 / -1', // in a table row
    width: 'fit-content',
    marginBlock: '2px 4px',
    padding: '2px 8px',
    borderRadius: '6px',
    background: 'var(--warn-soft)',
    color: 'var(--ink)',
    fontSize: '13px',
    fontWeight: 'normal',
    lineHeight: '1.5',
    textIndent: '0',
    whiteSpace: 'normal',
  },
});

export const pausingRemarks = [labels, theme];
