import { codeFolding, foldedRanges, syntaxTree } from '@codemirror/language';
import { Transaction, type Extension, type Line } from '@codemirror/state';
import { EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view';
import { contains } from '../../../src/markdown/typing/nodes.ts';
import { isPrimaryClick } from '../../ui/input/shortcuts.ts';
import { foldAfter } from '../marks/folds.ts';
import { toggleFoldOfLine } from './folding.ts';
import { foldableRangeBelow } from './sections.ts';

interface FoldWords {
  readonly fold: string;
  readonly unfold: string;
  lines(count: number): string;
}

/** In pixels. */
const size = 32;

/**
 * The placeholder for folded text, and a margin button that folds the hovered line. A single button follows the
 * pointer, so it adds no work while typing.
 */
export function foldControls(words: () => FoldWords): Extension {
  const plugin = ViewPlugin.define((view) => {
    const { scrollDOM, contentDOM } = view;
    const handle = document.createElement('button');
    Object.assign(handle, { type: 'button', className: 'cm-fold-handle', tabIndex: -1, hidden: true });
    handle.dataset['testid'] = 'fold-handle';
    let line: Line | null = null;
    let pointerY = 0;

    const hide = (): void => {
      if (line !== null) handle.hidden = true;
      line = null;
    };
    const follow = ({ clientY }: Pick<MouseEvent, 'clientY'>): void => {
      pointerY = clientY;
      const { state } = view;
      const pointed = state.doc.lineAt(view.lineBlockAtHeight(clientY - view.documentTop).from);
      if (pointed.from === line?.from) return;
      line = pointed;
      const isFolded = foldAfter(state, line) !== null;
      const canFold = isFolded || foldableRangeBelow(syntaxTree(state), state.doc, line) !== null;
      const letters = canFold ? view.coordsAtPos(line.from) : null;
      handle.hidden = letters === null;
      if (letters === null) return;
      const top = (letters.top + letters.bottom - size) / 2 - scrollDOM.getBoundingClientRect().top;
      handle.style.top = `${top + scrollDOM.scrollTop}px`;
      handle.style.left = `${parseFloat(getComputedStyle(contentDOM).paddingLeft) - size - 2}px`;
      handle.title = words()[isFolded ? 'unfold' : 'fold'];
      handle.setAttribute('aria-expanded', String(!isFolded));
    };
    /** Local keystrokes hide the button. After a remote edit, it moves to whichever line is now under the pointer. */
    const update = ({ docChanged, selectionSet, transactions }: ViewUpdate): void => {
      if (line === null || !(docChanged || selectionSet)) return;
      if (!transactions.some((each) => each.annotation(Transaction.remote) === true)) return hide();
      line = null;
      // The layout cannot be read during an update.
      queueMicrotask(() => follow({ clientY: pointerY }));
    };
    // Keep the focus in the editor.
    handle.onmousedown = (event) => event.preventDefault();
    handle.onclick = (event) => {
      if (line !== null) toggleFoldOfLine(view, line);
      hide();
      follow(event);
    };
    scrollDOM.append(handle);
    scrollDOM.addEventListener('mousemove', follow, { passive: true });
    scrollDOM.addEventListener('mouseleave', hide);
    return {
      update,
      destroy() {
        handle.remove();
        scrollDOM.removeEventListener('mousemove', follow);
        scrollDOM.removeEventListener('mouseleave', hide);
      },
    };
  });
  const mark = codeFolding({
    placeholderDOM: (_view, onclick) =>
      Object.assign(document.createElement('span'), {
        className: 'cm-folded',
        textContent: '…',
        title: words().unfold,
        onclick,
      }),
  });
  const selected = EditorView.updateListener.of(({ view, state, selectionSet, docChanged, viewportChanged }) => {
    if (foldedRanges(state).size > 0 && (selectionSet || docChanged || viewportChanged))
      showSelectedFolds(view, words());
  });
  return [plugin, summaryTriangle, mark, selected, style];
}

/** Clicking the triangle before a `<summary>` also folds. It is a pseudo-element, so we hit-test by position. */
const summaryTriangle = EditorView.domEventHandlers({
  mousedown(event, view) {
    const { target, clientX } = event;
    if (!isPrimaryClick(event) || !(target instanceof Element) || !target.matches('.cm-summary')) return false;
    const { left = 0, right = 0 } = target.getClientRects()[0] ?? {};
    const distance = getComputedStyle(target).direction === 'rtl' ? right - clientX : clientX - left;
    if (Math.abs(distance) > size / 2) return false;
    toggleFoldOfLine(view, view.state.doc.lineAt(view.posAtDOM(target)));
    return true;
  },
});

/** Labels each selected fold with the number of lines that the next keystroke would replace. */
function showSelectedFolds(view: EditorView, words: FoldWords): void {
  const { state } = view;
  const { doc, selection } = state;
  for (const element of view.contentDOM.querySelectorAll<HTMLElement>('.cm-folded')) {
    const fold = foldAfter(state, doc.lineAt(view.posAtDOM(element)));
    if (fold === null || !contains(selection.main, fold)) delete element.dataset['selected'];
    else element.dataset['selected'] = words.lines(doc.lineAt(fold.to).number - doc.lineAt(fold.from).number);
  }
}

const style = EditorView.theme({
  '.cm-fold-handle': {
    position: 'absolute',
    width: `${size}px`,
    height: `${size}px`,
    padding: '8px',
    border: '0',
    borderRadius: '8px',
    background: 'none',
  },
  '.cm-fold-handle:hover': { background: 'var(--hover)' },
  '.cm-fold-handle::before': {
    content: '""',
    display: 'block',
    height: '16px',
    background: 'var(--ink-3)',
    clipPath: 'polygon(16% 38%, 24% 30%, 50% 56%, 76% 30%, 84% 38%, 50% 72%)',
  },
  '.cm-fold-handle[aria-expanded=false]::before': { rotate: '-90deg' },
  '.cm-folded': {
    marginInlineStart: '8px',
    padding: '0 7px 2px',
    borderRadius: '6px',
    background: 'var(--paper-3)',
    color: 'var(--ink-2)',
    font: '600 13px var(--sans)',
    verticalAlign: '2px',
    cursor: 'pointer',
  },
  '.cm-line .cm-folded::selection': { background: 'transparent' },
  '.cm-folded[data-selected]': { background: 'var(--selection)', color: 'var(--ink)' },
  '.cm-folded[data-selected]::after': { content: '" " attr(data-selected)' },
});
