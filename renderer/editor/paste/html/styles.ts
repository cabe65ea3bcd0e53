/** Reads text formatting from tags and CSS. Google Docs uses only inline styles, while Excel and Pages use classes. */
import type { Mark } from '../../../../src/markdown/writing/content.ts';
import { attribute, childrenOf, classesOf, textOf, type HtmlElement } from './elements.ts';

export type Style = ReadonlyMap<string, string>;

export class StyleSheet {
  /** By selector. Only `tag`, `.class` and `tag.class` are ever looked up. */
  readonly #rules = new Map<string, Style>();

  constructor(roots: readonly HtmlElement[]) {
    for (const root of roots) this.#read(root);
  }

  styleOf(element: HtmlElement): Style {
    const { tagName } = element;
    const classes = classesOf(element).toLowerCase().split(/\s+/);
    const selectors = [tagName, ...classes.flatMap((name) => [`.${name}`, `${tagName}.${name}`])];
    const shared = selectors.flatMap((selector) => [...(this.#rules.get(selector) ?? [])]);
    return new Map([...shared, ...declarations(attribute(element, 'style') ?? '')]);
  }

  #read(element: HtmlElement): void {
    for (const child of childrenOf(element)) this.#read(child);
    if (element.tagName !== 'style') return;
    const css = textOf(element).replace(/<!--|-->|\/\*[^*]*\*\//g, '');
    for (const rule of css.split('}')) {
      const [selectors = '', body = '', nested] = rule.split('{');
      if (nested !== undefined) continue;
      const own = declarations(body);
      for (const selector of selectors.split(',', 100).map((each) => each.trim().toLowerCase()))
        this.#rules.set(selector, new Map([...(this.#rules.get(selector) ?? []), ...own]));
    }
  }
}

const meaningful =
  /^(?:font(?:-weight|-style|-family)?|text-(?:decoration(?:-line)?|align)|vertical-align|background(?:-color)?|display|visibility|white-space(?:-collapse)?|list-style(?:-type)?|width|mso-(?:list|hide|highlight|element|special-character))$/;

function declarations(css: string): [string, string][] {
  return css.split(';').flatMap((declaration): [string, string][] => {
    const colon = declaration.indexOf(':');
    const name = declaration.slice(0, colon).trim().toLowerCase();
    if (!meaningful.test(name)) return [];
    return [
      [
        name,
        declaration
          .slice(colon + 1)
          .replace('!important', '')
          .trim()
          .toLowerCase(),
      ],
    ];
  });
}

const marksOfTags: ReadonlyMap<string, Mark> = new Map([
  ['b', 'bold'],
  ['strong', 'bold'],
  ['i', 'italic'],
  ['em', 'italic'],
  ['s', 'struck'],
  ['del', 'struck'],
  ['strike', 'struck'],
  ['mark', 'highlighted'],
  ['sup', 'raised'],
  ['sub', 'lowered'],
]);

/**
 * Returns the marks for an element's text. CSS overrides the tag, because Google Docs wraps everything in a `b` that is
 * not bold.
 */
export function marksIn({ tagName }: HtmlElement, style: Style, outer: readonly Mark[]): Mark[] {
  const marks = new Set(outer);
  const set = (mark: Mark, value: string | undefined, pattern: RegExp): void => {
    if (value === undefined || value === 'inherit') return;
    if (pattern.test(value)) marks.add(mark);
    else marks.delete(mark);
  };
  const own = marksOfTags.get(tagName);
  if (own !== undefined) marks.add(own);
  set('bold', style.get('font-weight') ?? style.get('font')?.match(/\bbold\b/)?.[0], /^(?:bold|[6-9]\d\d)/);
  set('italic', style.get('font-style') ?? style.get('font')?.match(/\bitalic\b/)?.[0], /^(?:italic|oblique)/);
  const lines = style.get('text-decoration-line') ?? style.get('text-decoration');
  if (lines?.includes('line-through') === true) marks.add('struck');
  if (tagName === 'span' || tagName === 'font') {
    if (style.get('vertical-align') === 'super') marks.add('raised');
    if (style.get('vertical-align') === 'sub') marks.add('lowered');
    if (style.has('mso-highlight') || isMarkerColor(style.get('background-color') ?? style.get('background') ?? ''))
      marks.add('highlighted');
  }
  return [...marks];
}

/**
 * Whether a colour is bright and saturated, like a highlighter. Browsers also copy the page's background, which is pale
 * or dark.
 */
function isMarkerColor(color: string): boolean {
  const hex = /^#(..)(..)(..)$/.exec(color)?.slice(1);
  const decimal = /^rgb\((\d+), *(\d+), *(\d+)\)/.exec(color)?.slice(1);
  const channels = hex?.map((each) => Number.parseInt(each, 16)) ?? decimal?.map(Number);
  if (channels === undefined) return /^(?:yellow|lime|aqua|cyan)\b/.test(color);
  return Math.max(...channels) >= 240 && Math.max(...channels) - Math.min(...channels) >= 50;
}

export const isHidden = (element: HtmlElement, style: Style): boolean =>
  attribute(element, 'hidden') !== null ||
  style.get('display') === 'none' ||
  style.get('visibility') === 'hidden' ||
  style.get('mso-hide') === 'all';

/** Whether a style preserves whitespace, defaulting to `outer`. */
export function preservesWhitespace(style: Style, outer: boolean): boolean {
  const value = style.get('white-space') ?? style.get('white-space-collapse');
  return value === undefined ? outer : /^(?:pre|break-spaces)/.test(value);
}

/** Whether this is the wrapper that code editors put around copied lines. */
export const looksLikeCode = (style: Style): boolean =>
  style.get('white-space') === 'pre' && /mono|courier|consolas|menlo|monaco/.test(style.get('font-family') ?? '');
