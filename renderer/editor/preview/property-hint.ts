/** Shows an unobtrusive hint on the property line that is not valid YAML, unless the cursor is on that line. */
import type { EditorState, Extension } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';
import { frontMatterOf, maskVariables, type FrontMatter } from '../../../src/markdown/grammar/front-matter.ts';
import { parseYaml, propertiesInYaml } from '../../../src/markdown/grammar/properties.ts';
import { frameAt } from '../../../src/markdown/typing/frames.ts';

/** Limits the work, since each property is parsed separately. */
const maxProperties = 200;
const flaws = new WeakMap<FrontMatter, number>();

export function propertyHint(hint: string): Extension {
  const flawedLine = Decoration.line({ class: 'cm-broken-property', attributes: { 'data-hint': hint } });
  const decorate = (state: EditorState): DecorationSet => {
    const frame = state.sliceDoc(0, 3) === '---' ? frameAt(state, 0) : null;
    const found = frame && frontMatterOf(state.sliceDoc(0, frame.to));
    if (found?.syntax !== 'broken') return Decoration.none;
    const flaw = flaws.get(found) ?? flawIn(found);
    flaws.set(found, flaw);
    const { from, to } = state.doc.lineAt(flaw);
    const { head } = state.selection.main;
    return from <= head && head <= to ? Decoration.none : Decoration.set(flawedLine.range(from));
  };
  return [EditorView.decorations.compute(['doc', 'selection'], decorate), style];
}

/** Returns a position in the first invalid property. If each is valid on its own, the error must be above them. */
function flawIn({ source, properties }: FrontMatter): number {
  for (const { from, to } of properties.slice(0, maxProperties)) {
    const yaml = maskVariables(source.slice(from, to));
    if (propertiesInYaml(yaml) === null) return Math.min(to, from + (parseYaml(yaml).errors[0]?.pos[0] ?? 0));
  }
  return source.search(/\n\s*\S/) + 1;
}

const style = EditorView.theme({
  '.cm-broken-property::after': {
    content: 'attr(data-hint)',
    marginInlineStart: '16px',
    color: 'var(--ink-2)',
    font: 'italic 12px var(--sans)',
  },
});
