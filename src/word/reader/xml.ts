/**
 * Parses a Word file's XML. Namespace prefixes are stripped, because prefixes vary between programs, and namespaces
 * between editions of the standard.
 */
import { parseXml, XmlElement, XmlText } from '@rgrove/parse-xml';

export interface WordElement {
  readonly name: string;
  readonly attributes: Readonly<Partial<Record<string, string>>>;
  readonly children: readonly WordElement[];
  /** The element's own text, excluding its children's. */
  readonly text: string;
}

type MaybeElement = WordElement | undefined;

/** Throws for malformed XML. The parser neither loads nor expands the entities that a document defines. */
export function readXml(source: string): MaybeElement {
  const { root } = parseXml(source);
  return root === null ? undefined : elementOf(root);
}

function elementOf({ name, attributes, children }: XmlElement): WordElement {
  return {
    name: localName(name),
    attributes: Object.fromEntries(Object.entries(attributes).map(([key, value]) => [localName(key), value])),
    children: children.filter((node) => node instanceof XmlElement).map(elementOf),
    text: children.map((node) => (node instanceof XmlText ? node.text : '')).join(''),
  };
}

export const localName = (name: string): string => name.slice(name.indexOf(':') + 1);

export function childAt(element: MaybeElement, ...path: readonly string[]): MaybeElement {
  return path.reduce((parent, name) => parent?.children.find((child) => child.name === name), element);
}

export function valueAt(element: MaybeElement, ...path: readonly string[]): string | undefined {
  return childAt(element, ...path)?.attributes.val;
}

/** Returns the outermost elements with one of the names, at any depth. */
export function findAll(element: MaybeElement, ...names: readonly string[]): WordElement[] {
  return (element?.children ?? []).flatMap((child) => (names.includes(child.name) ? child : findAll(child, ...names)));
}

export function indexBy(elements: readonly WordElement[], attribute: string): Map<string | undefined, WordElement> {
  return new Map(elements.map((element) => [element.attributes[attribute] ?? '', element]));
}

/** Reads a toggle property such as `<w:b/>` or `<w:b w:val="0"/>`. */
export function isOn(element: MaybeElement): boolean {
  return element !== undefined && !['0', 'false', 'off', 'none'].includes(element.attributes.val ?? '');
}

export function plainTextOf(element: MaybeElement): string {
  return findAll(element, 't', 'br')
    .map(({ name, text }) => (name === 'br' ? '\n' : text))
    .join('');
}
