/** Labels the remarks and unpaired marks that keep a shared note from its visitors. */
import { StateEffect, StateField, type Text, type TransactionSpec } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';
import { readRemarks } from '../../src/markdown/remarks.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';

export interface PauseLabels {
  readonly unpaired: string;
  /** Null if remarks do not pause the note, because its links are read-only. */
  readonly remark: string | null;
}

/** `words` is null while the note is not paused. */
export function showPause(words: PauseLabels | null): TransactionSpec {
  return { effects: setLabels.of(words) };
}

const setLabels = StateEffect.define<PauseLabels | null>();

const labels = StateField.define<{ readonly words: PauseLabels | null; readonly lines: DecorationSet }>({
  create: () => ({ words: null, lines: Decoration.none }),
  update(value, { effects, docChanged, newDoc }) {
    const effect = effects.findLast((each) => each.is(setLabels));
    const words = effect?.is(setLabels) === true ? effect.value : value.words;
    if (words === value.words && (words === null || !docChanged)) return value;
    return { words, lines: words === null ? Decoration.none : labelledLines(newDoc, words) };
  },
  provide: (field) => EditorView.decorations.from(field, ({ lines }) => lines),
});

function labelledLines(text: Text, { unpaired, remark }: PauseLabels): DecorationSet {
  const { ranges, unclearAt } = runToCompletion(readRemarks(text.toString()));
  const [label, places] = unclearAt === null ? [remark, ranges.map(({ to }) => to)] : [unpaired, [unclearAt]];
  if (label === null) return Decoration.none;
  const starts = new Set(places.map((place) => text.lineAt(place).from));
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
