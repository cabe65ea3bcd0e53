/** Shows a diagram instead of its source. At the cursor, the source appears, with the diagram below it. A click enlarges it. */
import { Facet, Prec, type Extension } from '@codemirror/state';
import { Decoration, EditorView, keymap, WidgetType } from '@codemirror/view';
import type { SyntaxNodeRef } from '@lezer/common';
import { diagramAddress } from '../../../src/api/shell/diagram-address.ts';
import { diagramSourceOf } from '../../../src/markdown/diagrams.ts';
import { nodeAround } from '../../../src/markdown/typing/nodes.ts';
import { isPrimaryClick } from '../../ui/input/shortcuts.ts';
import { DiagramBox, type DiagramHost } from '../diagrams/diagram-box.ts';
import { isTooLarge } from '../diagrams/drawing.ts';
import { editorKeys } from '../marks/editor-keys.ts';
import { replaceWithWidget } from './drawn-lines.ts';
import type { Preview } from './preview.ts';

export const diagramHost = Facet.define<DiagramHost>();

export function diagrams(host: Omit<DiagramHost, 'addressOf'>, addressOf = diagramAddress): Extension {
  const keys = keymap.of([{ key: editorKeys.enlarge, run: enlargeAtCursor }]);
  return [diagramHost.of({ ...host, addressOf }), Prec.high(keys), look];
}

function enlargeAtCursor(view: EditorView): boolean {
  const code = nodeAround(view.state, view.state.selection.main.head, -1, ['FencedCode']);
  const drawn = [...view.contentDOM.querySelectorAll<HTMLElement>('.cm-diagram')];
  const dom = drawn.find((each) => view.posAtDOM(each) === code?.to);
  return dom !== undefined && boxes.get(dom)?.enlarge() === true;
}

/** Returns true if a diagram replaced the code block. */
export function decorateDiagram({ from, to, node }: SyntaxNodeRef, preview: Preview): boolean {
  const source = diagramSourceOf(node, preview.note);
  if (source === null) return false;
  const isHuge = isTooLarge(source);
  if (isHuge || preview.isTouched(from, to)) {
    // Few people would scroll to a message at the end of a huge source.
    const place = isHuge ? preview.doc.lineAt(from).to : to;
    preview.add(Decoration.widget({ widget: new Diagram(source, true), side: 1 }), place);
    return false;
  }
  replaceWithWidget(node, new Diagram(source, false), preview);
  return true;
}

const boxes = new WeakMap<HTMLElement, DiagramBox>();

/** Returns null unless the element belongs to a diagram that has been drawn. */
export function diagramSourceShownBy(element: Element): string | null {
  const dom = element.closest<HTMLElement>('.cm-diagram');
  return (dom && boxes.get(dom)?.drawnSource) ?? null;
}

class Diagram extends WidgetType {
  readonly #source: string;
  readonly #isBelowSource: boolean;

  constructor(source: string, isBelowSource: boolean) {
    super();
    this.#source = source;
    this.#isBelowSource = isBelowSource;
  }

  override eq(other: Diagram): boolean {
    return other.#source === this.#source && other.#isBelowSource === this.#isBelowSource;
  }

  toDOM(view: EditorView): HTMLElement {
    const [host] = view.state.facet(diagramHost);
    if (host === undefined) throw new Error('The editor lacks the extension `diagrams`.');
    const box = new DiagramBox(host, !view.state.readOnly, () => view.requestMeasure());
    box.show(this.#source, this.#isBelowSource);
    box.dom.addEventListener('mousedown', (event) => {
      const isAtScrollbar = event.target === box.dom && event.offsetY >= box.dom.clientHeight;
      if (!isPrimaryClick(event) || isAtScrollbar) return;
      event.preventDefault();
      if (!(event.target instanceof HTMLImageElement)) enterSource(view, view.posAtDOM(box.dom));
    });
    box.dom.addEventListener('click', ({ target }) => target instanceof HTMLImageElement && box.enlarge());
    boxes.set(box.dom, box);
    return box.dom;
  }

  override updateDOM(dom: HTMLElement): boolean {
    boxes.get(dom)?.show(this.#source, this.#isBelowSource);
    return boxes.has(dom);
  }

  override destroy(dom: HTMLElement): void {
    boxes.get(dom)?.destroy();
  }
}

/**
 * Moves the cursor to the source line next to the fence at `position`. Typing on the fence itself would break the
 * diagram.
 */
function enterSource(view: EditorView, position: number): void {
  const { doc } = view.state;
  const fence = doc.lineAt(position);
  const isOpening = /mermaid/i.test(fence.text);
  view.dispatch({ selection: { anchor: doc.line(fence.number + (isOpening ? 1 : -1)).to } });
  view.focus();
}

const look = EditorView.theme({
  '.cm-diagram': {
    display: 'inline-block',
    width: '100%',
    paddingBlock: '8px',
    overflow: 'auto hidden',
    verticalAlign: 'middle',
    fontFamily: 'var(--sans)',
    fontSize: '13px',
    cursor: 'default',
  },
  '.cm-diagram > *': { display: 'block' },
  '.cm-diagram > img': {
    maxWidth: '100%',
    height: 'auto',
    marginInline: 'auto',
    borderRadius: '8px',
    cursor: 'zoom-in',
  },
  '.cm-diagram-edit': {
    position: 'sticky',
    insetInlineStart: '0',
    width: 'fit-content',
    marginInline: 'auto',
    padding: '0 8px',
    borderRadius: '8px',
    color: 'var(--ink-3)',
    fontSize: '12px',
    lineHeight: '32px',
    cursor: 'pointer',
  },
  '.cm-diagram:hover > .cm-diagram-edit': { background: 'var(--hover)', color: 'var(--ink)' },
  '.cm-diagram-wait': { color: 'var(--ink-3)' },
  '.cm-diagram-problem': { color: 'var(--warn)' },
  '.cm-diagram-problem + img': { opacity: '.35' },
  '.cm-diagram-source': {
    padding: '10px 14px',
    borderRadius: '8px',
    background: 'var(--paper-2)',
    fontFamily: 'var(--mono)',
  },
});
