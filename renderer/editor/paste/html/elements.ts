/** Parses HTML into plain objects. No element reaches the page, so nothing in it can load or run. */
import { defaultTreeAdapter, parse } from 'parse5';
import type { DefaultTreeAdapterTypes } from 'parse5';

export type HtmlElement = DefaultTreeAdapterTypes.Element;
export type HtmlNode = DefaultTreeAdapterTypes.ChildNode;

/** Parsing time is quadratic in the nesting depth. */
const deepest = 256;

/** Throws RangeError if the elements are nested too deeply. */
export function parseHtml(html: string): HtmlElement[] {
  let depth = 0;
  const treeAdapter: typeof defaultTreeAdapter = {
    ...defaultTreeAdapter,
    onItemPush() {
      if (++depth > deepest) throw new RangeError('The HTML is nested too deeply.');
    },
    onItemPop: () => void depth--,
  };
  return parse(html, { treeAdapter }).childNodes.filter(isElement);
}

export const isElement = (node: HtmlNode): node is HtmlElement => 'tagName' in node;

export const childrenOf = (element: HtmlElement, ...names: readonly string[]): HtmlElement[] =>
  element.childNodes.filter(isElement).filter(({ tagName }) => names.length === 0 || names.includes(tagName));

export const attribute = (element: HtmlElement, name: string): string | null =>
  element.attrs.find((each) => each.name === name)?.value ?? null;

export const classesOf = (element: HtmlElement): string => attribute(element, 'class') ?? '';

export function integerAttribute(element: HtmlElement, name: string): number | null {
  const value = Number.parseInt(attribute(element, name) ?? '');
  return Number.isSafeInteger(value) ? value : null;
}

/** Returns the first descendant that passes the test. */
export function find(element: HtmlElement, test: (inner: HtmlElement) => boolean): HtmlElement | null {
  for (const child of childrenOf(element)) {
    const found = test(child) ? child : find(child, test);
    if (found !== null) return found;
  }
  return null;
}

export function textOf(node: HtmlNode): string {
  if (isElement(node)) return node.childNodes.map(textOf).join('');
  return 'value' in node ? node.value : '';
}
