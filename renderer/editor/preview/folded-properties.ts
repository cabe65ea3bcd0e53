/** Shows the properties as one line with their names, until the cursor enters them. */
import type { Text } from '@codemirror/state';
import { EditorView, WidgetType } from '@codemirror/view';
import type { SyntaxNodeRef } from '@lezer/common';
import { frontMatterOf, maxFrontMatterLength } from '../../../src/markdown/grammar/front-matter.ts';
import { quotedProperty } from '../../../src/text/second-version.ts';
import { frameAt } from '../../../src/markdown/typing/frames.ts';
import { isPrimaryClick } from '../../ui/input/shortcuts.ts';
import { replaceWithWidget } from './drawn-lines.ts';
import type { Preview } from './preview.ts';

/**
 * Returns true if the properties were collapsed. They never are in read-only text, where the cursor couldn't expand
 * them.
 */
export function foldProperties({ from, to, node }: SyntaxNodeRef, preview: Preview): boolean {
  if (preview.isReadOnly || preview.isTouched(from, to) || hasSecondVersion(preview.doc, to)) return false;
  const names = frontMatterOf(preview.note.textOf(node))?.properties.map(({ name }) => name) ?? [];
  replaceWithWidget(node, new PropertyNames(names.join(', ')), preview);
  return true;
}

/** Returns the start of the text after the properties, which is where the cursor goes when a note is first opened. */
export function startOfBody(doc: Text): number {
  const properties = doc.sliceString(0, 3) === '---' ? frontMatterOf(doc.sliceString(0, maxFrontMatterLength)) : null;
  return properties === null ? 0 : Math.min(doc.length, properties.source.length + 1);
}

/** Whether a property has a conflict, in which case the user must see both versions to choose one. */
function hasSecondVersion(doc: Text, end: number): boolean {
  return end < doc.length && quotedProperty(doc.lineAt(end + 1).text) !== null;
}

class PropertyNames extends WidgetType {
  readonly #names: string;

  constructor(names: string) {
    super();
    this.#names = names;
  }

  override eq(other: PropertyNames): boolean {
    return other.#names === this.#names;
  }

  toDOM(view: EditorView): HTMLElement {
    const line = Object.assign(document.createElement('span'), { className: 'cm-properties', role: 'button' });
    line.append(Object.assign(document.createElement('b'), { textContent: view.state.phrase('Properties') }));
    line.append(` ${this.#names}`);
    line.addEventListener('mousedown', (event) => {
      if (!isPrimaryClick(event)) return;
      event.preventDefault();
      view.dispatch({ selection: { anchor: Math.max(0, (frameAt(view.state, 0)?.last.from ?? 0) - 1) } });
      view.focus();
    });
    return line;
  }
}

export const propertyStyle = EditorView.theme({
  '.cm-properties': {
    display: 'inline-block',
    maxWidth: 'calc(100% - 2px)',
    marginBottom: '8px',
    padding: '0 12px',
    overflow: 'hidden',
    borderRadius: '8px',
    background: 'var(--paper-2)',
    color: 'var(--ink-3)',
    font: '12.5px/32px var(--sans)',
    textOverflow: 'ellipsis',
    verticalAlign: 'top',
    whiteSpace: 'nowrap',
    cursor: 'pointer',
  },
  '.cm-properties:hover': { background: 'var(--paper-3)', color: 'var(--ink-2)' },
  '.cm-properties > b': { marginInlineEnd: '6px', color: 'var(--ink-2)', fontWeight: '600' },
  '.cm-properties > b::before': { content: '"›"', marginInlineEnd: '8px' },
});
