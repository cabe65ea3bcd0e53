import type { EditorView } from '@codemirror/view';
import { WidgetType } from '@codemirror/view';
import type { SyntaxNodeRef } from '@lezer/common';
import type { KatexOptions } from 'katex';
import { prepareTex, katexOptions } from '../../../src/markdown/formulas.ts';
import { replaceWithWidget } from './drawn-lines.ts';
import type { Preview } from './preview.ts';

/** Draws formulas that the cursor does not touch. */
export function decorateFormula({ name, from, to, node }: SyntaxNodeRef, preview: Preview): false {
  if (preview.isTouched(from, to)) return false;
  replaceWithWidget(node, new Formula(preview.note.formulaOf(node), name === 'BlockFormula'), preview);
  return false;
}

type Render = (source: string, element: HTMLElement, options: KatexOptions) => void;
let render: Render | null = null;
let loading: Promise<void> | null = null;

/** Loads KaTeX lazily, for the first formula. */
function load(): Promise<void> {
  loading ??= Promise.all([import('katex'), import('katex/dist/katex.css')]).then(([{ default: katex }]) => {
    render = (source, element, options) => katex.render(source, element, options);
  });
  return loading;
}

class Formula extends WidgetType {
  readonly text: string;
  readonly #isBlock: boolean;

  constructor(source: string, isBlock: boolean) {
    super();
    this.text = source;
    this.#isBlock = isBlock;
  }

  override eq(other: Formula): boolean {
    return other.text === this.text && other.#isBlock === this.#isBlock;
  }

  toDOM(view: EditorView): HTMLElement {
    const element = document.createElement('span');
    element.className = this.#isBlock ? 'cm-formula cm-formula-block' : 'cm-formula';
    if (render !== null) this.#draw(element, render);
    else {
      element.textContent = this.text;
      void load().then(() => {
        if (render !== null) this.#draw(element, render);
        view.requestMeasure();
      });
    }
    return element;
  }

  #draw(element: HTMLElement, draw: Render): void {
    try {
      const tex = prepareTex(this.text);
      if (tex !== null) return draw(tex, element, katexOptions(this.#isBlock));
    } catch {
      // Deep nesting without braces overflows the stack.
    }
    element.textContent = this.text;
  }

  override ignoreEvent(): boolean {
    return false;
  }
}
