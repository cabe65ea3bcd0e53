import { Prec } from '@codemirror/state';
import type { EditorState, Extension, Range, Text } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import type { TextRange } from '../../../../src/notes/text/text-range.ts';
import { hasWords } from '../../../../src/text/tokens.ts';
import { wordDifferences, type Difference } from '../../../../src/text/word-diff.ts';
import { frameAt } from '../../../../src/markdown/typing/frames.ts';
import { headlessEditor } from '../../../../src/markdown/typing/headless-editor.ts';
import { inlineTexts } from '../../../../src/markdown/typing/inline-text.ts';
import { contains } from '../../../../src/markdown/typing/nodes.ts';
import { pairsAround } from '../../../../src/markdown/typing/pairs.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';

const added = Decoration.mark({ tagName: 'ins' });
/** Also shows changes of hidden marks, for example a ticked task. */
const changedLine = Decoration.line({ class: 'cm-changed' });

/**
 * Highlights text that only `doc` has, and displays text that only `other` has. `first` is the position of the first
 * difference.
 *
 * `unifiedMergeView` is unsuitable: its marks would wrap the cells of a formatted table and break its grid.
 *
 * @param restoreChange adds a button to each difference
 */
export function highlightDifferences(
  other: string,
  doc: Text,
  restoreChange?: (difference: Difference) => void,
): { readonly marks: Extension; readonly first: number | null } {
  const text = doc.toString();
  const changes = wordDifferences(other, text);
  const parsed = restoreChange && headlessEditor(text);
  const ranges: Range<Decoration>[] = [];
  const lines = new Set<number>();
  for (const change of changes) {
    const { fromA, toA, fromB, toB } = change;
    const removed = other.slice(fromA, toA);
    const inserted = text.slice(fromB, toB);
    // The button of an addition follows its last word.
    const at = removed === '' ? fromB + inserted.search(/(?<![\s|])[\s|]*$/) : fromB;
    const hiding = parsed && blockHiding(parsed, at);
    const line = hiding ?? doc.lineAt(at);
    const isBlock = hiding !== undefined || /[\n|]/.test(removed);
    if (removed !== '' || restoreChange !== undefined) {
      const isBelow = isBlock && at > line.from;
      const widget = Decoration.widget({
        widget: new RemovedText(
          removed,
          isBlock,
          restoreChange && (() => restoreButton(removed, inserted, () => restoreChange(change))),
        ),
        block: isBlock,
        side: isBelow ? 1 : -1,
      });
      ranges.push(widget.range(isBelow ? line.to : at));
      if (!isBlock) lines.add(line.from);
    }
    if (fromB === toB) continue;
    ranges.push(added.range(fromB, toB));
    for (let at = fromB; at < toB; at = doc.lineAt(at).to + 1) {
      const { from, to } = doc.lineAt(at);
      if (at < to || from === to) lines.add(from);
    }
  }
  for (const from of lines) ranges.push(changedLine.range(from));
  // Higher-precedence decorations are nested inside the others.
  const marks = [Prec.highest(EditorView.decorations.of(Decoration.set(ranges, true))), style];
  return { marks, first: changes[0]?.fromB ?? null };
}

/** Returns the lines around a position at which a button might not be drawn: in a bullet, a picture, a formula or a diagram. */
function blockHiding(state: EditorState, at: number): TextRange | undefined {
  const line = state.doc.lineAt(at);
  const frame = frameAt(state, at);
  if (frame !== null && frame.name !== 'Table') return { from: frame.first.from, to: frame.last.to };
  const isInText = inlineTexts(state, line).some((text) => contains(text, { from: at, to: at }));
  return isInText && pairsAround(state, at).every(({ kind }) => kind === 'style') ? undefined : line;
}

/** An addition has no removed text, and shows only its button. */
class RemovedText extends WidgetType {
  readonly #text: string;
  readonly #isBlock: boolean;
  readonly #makeButton: (() => HTMLElement) | undefined;

  constructor(text: string, isBlock: boolean, makeButton: (() => HTMLElement) | undefined) {
    super();
    this.#text = text;
    this.#isBlock = isBlock;
    this.#makeButton = makeButton;
  }

  toDOM(): HTMLElement {
    const element = this.#text === '' ? document.createElement(this.#isBlock ? 'div' : 'span') : this.#struckText();
    if (this.#makeButton !== undefined) element.append(this.#makeButton());
    return element;
  }

  #struckText(): HTMLElement {
    const element = document.createElement('del');
    element.textContent = this.#text.replace(/^\n+|\n+$/g, '') || '⏎';
    element.classList.toggle('cm-removed-lines', this.#isBlock);
    return element;
  }
}

function restoreButton(removed: string, inserted: string, restoreChange: () => void): HTMLElement {
  const t = i18n.messages.history;
  const button = document.createElement('button');
  button.className = 'button cm-put-back';
  const isAddition = removed === '' && hasWords(inserted);
  button.textContent = isAddition ? t.removeAdded : t.putBack;
  const label = isAddition
    ? t.removeAddedWords(inserted.slice(0, 80))
    : t.putBackWords((removed || inserted).slice(0, 80));
  button.setAttribute('aria-label', label);
  button.dataset['testid'] = 'put-back';
  button.addEventListener('click', restoreChange);
  return button;
}

const style = EditorView.theme({
  '.cm-changed': {
    background: 'var(--accent-soft)',
    boxShadow: '-6px 0 var(--accent-soft), 6px 0 var(--accent-soft)',
    '--ink-3': 'var(--ink-2)',
  },
  ins: {
    textDecoration: 'underline 2px color-mix(in srgb, var(--accent) 45%, transparent)',
    textUnderlineOffset: '4px',
  },
  del: { background: 'var(--danger-soft)', color: 'var(--danger)' },
  '.button.cm-put-back': {
    minHeight: '24px',
    marginInline: '6px',
    padding: '0 8px',
    color: 'var(--ink)',
    font: '550 12px var(--sans)',
    textIndent: '0',
  },
  '.cm-removed-lines': { display: 'block', boxShadow: '-6px 0 var(--danger-soft), 6px 0 var(--danger-soft)' },
});
