import { presentableDiff } from '@codemirror/merge';
import { Prec } from '@codemirror/state';
import type { Extension, Range, Text } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import { longDifferences } from '../../../../src/notes/text/text-diff.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import { wordDifferences, type Difference } from './changes-of-others.ts';

/** After this time, the comparison marks larger parts than necessary. */
const diffMs = 200;

const added = Decoration.mark({ tagName: 'ins' });
/** Also shows changes of hidden marks, for example a ticked task. */
const changedLine = Decoration.line({ class: 'cm-changed' });

/**
 * Marks the text that only `doc` has, and shows the text that only `other` has. `first`: the place of the first difference.
 *
 * The marks of `unifiedMergeView` would enclose the cells of a formatted table and break its grid.
 *
 * @param putBack gives each removed passage a button
 */
export function differences(
  other: string,
  doc: Text,
  putBack?: (difference: Difference) => void,
): { readonly marks: Extension; readonly first: number | null } {
  const text = doc.toString();
  const changes =
    putBack === undefined
      ? (longDifferences(other, text) ?? presentableDiff(other, text, { timeout: diffMs }))
      : wordDifferences({ seen: other, present: text });
  const ranges: Range<Decoration>[] = [];
  const lines = new Set<number>();
  for (const change of changes) {
    const { fromA, toA, fromB, toB } = change;
    const removed = other.slice(fromA, toA);
    const line = doc.lineAt(fromB);
    const isBlock = /[\n|]/.test(removed);
    if (removed !== '') {
      const isBelow = isBlock && fromB > line.from;
      const widget = Decoration.widget({
        widget: new RemovedText(removed, isBlock, putBack && (() => putBack(change))),
        block: isBlock,
        side: isBelow ? 1 : -1,
      });
      ranges.push(widget.range(isBelow ? line.to : fromB));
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
  // Marks with a higher precedence lie inside of the others.
  const marks = [Prec.highest(EditorView.decorations.of(Decoration.set(ranges, true))), style];
  return { marks, first: changes[0]?.fromB ?? null };
}

class RemovedText extends WidgetType {
  readonly #text: string;
  readonly #isBlock: boolean;
  readonly #putBack: (() => void) | undefined;

  constructor(text: string, isBlock: boolean, putBack: (() => void) | undefined) {
    super();
    this.#text = text;
    this.#isBlock = isBlock;
    this.#putBack = putBack;
  }

  toDOM(): HTMLElement {
    const element = document.createElement('del');
    element.textContent = this.#text.replace(/^\n+|\n+$/g, '') || '⏎';
    element.classList.toggle('cm-removed-lines', this.#isBlock);
    if (this.#putBack !== undefined) element.append(putBackButton(this.#text, this.#putBack));
    return element;
  }
}

function putBackButton(removed: string, putBack: () => void): HTMLElement {
  const t = i18n.messages.history;
  const button = document.createElement('button');
  button.className = 'button cm-put-back';
  button.textContent = t.putBack;
  button.setAttribute('aria-label', t.putBackWords(removed.slice(0, 80)));
  button.dataset['testid'] = 'put-back';
  button.addEventListener('click', putBack);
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
