/** Parses TeX with the editor's parser, so that Word gets the same formulas that the editor renders. */
import katex from 'katex';
import { prepareTex, katexOptions } from '../../../markdown/formulas.ts';

/** A MathML element, with either children or text. */
export interface MathNode {
  readonly name: string;
  readonly attributes: Readonly<Partial<Record<string, string>>>;
  readonly children: readonly MathNode[];
  readonly text: string;
}

export function mathNode(name: string, parts: Partial<MathNode> = {}): MathNode {
  return { name, attributes: {}, children: [], text: '', ...parts };
}

export const emptyMathNode = mathNode('mrow');
/** The invisible function application character that follows a function's name. */
export const functionApplication = '\u2061';

/** KaTeX omits a row's `\tag` from its MathML, so turn tags into text with a sentinel colour. */
const tagMacros = { '\\tag@literal': '\\textcolor{tag}{\\qquad\\text{#1}}' };
export const isEquationTag = (node: MathNode): boolean => node.attributes.mathcolor === 'tag';

/** Returns null for a formula that the editor refuses to draw. Throws for invalid TeX. */
export function mathmlOf(source: string): MathNode | null {
  const tex = prepareTex(source);
  if (tex === null) return null;
  const options = katexOptions(true);
  const markup = katex.renderToString(tex, {
    ...options,
    macros: { ...options.macros, ...tagMacros },
    output: 'mathml',
    throwOnError: true,
    // KaTeX does not throw on untrusted commands such as `\href`, so detect them by a sentinel error colour.
    errorColor: 'refused',
  });
  return markup.includes('mathcolor="refused"') ? null : treeOf(markup);
}

/** Only handles KaTeX's output, which has no text between elements. */
function treeOf(markup: string): MathNode {
  const root: MathNode[] = [];
  const open = [root];
  for (const [, slash, name = '', written = '', text = ''] of markup.matchAll(/<(\/?)(\w+)([^>]*)>([^<]*)/g)) {
    if (slash === '/') {
      open.pop();
      continue;
    }
    const pairs = Array.from(written.matchAll(/(\w+) ?="([^"]*)"/g), ([, key = '', value]) => [key, value] as const);
    const children: MathNode[] = [];
    const node = { name, attributes: Object.fromEntries(pairs), children, text: unescaped(text) };
    if (name !== 'annotation') open.at(-1)?.push(node);
    if (!written.endsWith('/')) open.push(children);
  }
  return mathNode('mrow', { children: root });
}

const entities = new Map(Object.entries({ '&amp;': '&', '&lt;': '<', '&gt;': '>', '&quot;': '"', '&#x27;': "'" }));
const unescaped = (text: string): string => text.replace(/&[#\w]+;/g, (entity) => entities.get(entity) ?? entity);
