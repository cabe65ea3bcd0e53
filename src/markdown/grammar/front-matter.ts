/** Decides whether a `---` block at the start of a note is front matter, or Markdown between two horizontal rules. */
import { Tree, type Input } from '@lezer/common';
import type { MarkdownParser } from '@lezer/markdown';
import { signaturePattern } from '../../notes/text/critic-marks.ts';
import {
  hasOnlyPlainTags,
  isTagProperty,
  namesByLine,
  propertiesByLine,
  propertiesInYaml,
  type Property,
  type PropertyName,
} from './properties.ts';

export interface FrontMatter {
  /** The source, including both `---` lines. The ranges in `properties` are relative to it. */
  readonly source: string;
  readonly properties: readonly Property[];
  /** `template` means that it is valid once its `{{variables}}` are filled in. */
  readonly syntax: 'valid' | 'template' | 'broken';
}

/** Bounded because the editor searches for the closing line after every change. */
export const maxFrontMatterLength = 20_000;
const block = /^---[ \t]*\n(?:[^]*?\n)??---[ \t]*(?=\n|$)/;
const signature = new RegExp(signaturePattern);

export function frontMatterOf(text: string): FrontMatter | null {
  const source = frontMatterSource(text);
  return source === null ? null : read(source);
}

/**
 * Returns the `tags` and `tag` properties. Avoids the YAML parser where possible, as it would account for a quarter of
 * the time spent reading all tags.
 */
export function tagPropertiesOf(text: string): Pick<FrontMatter, 'source' | 'properties'> {
  const source = frontMatterSource(text) ?? '';
  const yaml = withoutLastDashes(source);
  const properties = hasOnlyPlainTags(yaml) ? propertiesByLine(yaml) : read(source).properties;
  return { source, properties: properties.filter(isTagProperty) };
}

/**
 * Returns the `---` block at the start of a note, including its delimiters, without checking that it contains
 * properties.
 */
export function possibleFrontMatter(text: string): string | undefined {
  return block.exec(text.slice(0, maxFrontMatterLength))?.[0];
}

/** Avoids the YAML parser for most notes, which saves 10–20% of the time that search and "For me" spend reading them. */
function frontMatterSource(text: string): string | null {
  const source = possibleFrontMatter(text);
  return source !== undefined && isFrontMatter(source) ? source : null;
}

/** Masks each `{{variable}}` with the same number of letters. */
export const maskVariables = (yaml: string): string =>
  yaml.replace(/\{\{[^{}\n]*\}\}/g, (variable) => 'x'.repeat(variable.length));

const beginsWithEmptyLine = (source: string): boolean => /^---[ \t]*\n[ \t]*\n/.test(source);

const withoutLastDashes = (source: string): string => source.slice(0, source.lastIndexOf('\n') + 1);

const isFrontMatter = keepingLastResult((source): boolean => {
  const yaml = withoutLastDashes(source);
  if (beginsWithEmptyLine(source) && isTextBelowRule(validProperties(yaml) ?? namesByLine(yaml))) return false;
  return looksLikeProperties(yaml) || validProperties(yaml) !== null;
});

const read = keepingLastResult((source): FrontMatter => {
  const yaml = withoutLastDashes(source);
  const valid = validProperties(yaml);
  if (valid !== null) return { source, properties: valid, syntax: 'valid' };
  const isTemplate = !signature.test(yaml) && yaml.includes('{{') && propertiesInYaml(maskVariables(yaml)) !== null;
  return { source, properties: propertiesByLine(yaml), syntax: isTemplate ? 'template' : 'broken' };
});

/** Memoises the last call, since most edits leave the front matter unchanged. */
function keepingLastResult<Result>(compute: (source: string) => Result): (source: string) => Result {
  let last: { readonly source: string; readonly result: Result } | null = null;
  return (source) => {
    if (last?.source !== source) last = { source, result: compute(source) };
    return last.result;
  };
}

/**
 * Parses the properties, rejecting YAML that contains a comment: the colon after its signature would make the line look
 * like a property.
 */
function validProperties(yaml: string): Property[] | null {
  return signature.test(yaml) ? null : propertiesInYaml(yaml);
}

/** A horizontal rule is usually followed by a blank line, and prose such as `Agenda: boats` starts with a capital. */
function isTextBelowRule(names: readonly Pick<Property, 'name'>[]): boolean {
  return !names.some(isTagProperty) && !/^\p{Ll}/u.test(names[0]?.name ?? '');
}

/** A block that lists tags or starts with a key counts as properties, even if it isn't valid YAML. */
function looksLikeProperties(yaml: string): boolean {
  const names = namesByLine(yaml);
  const [first] = names;
  const beginsWithName =
    first !== undefined && !signature.test(yaml) && /^---\s*(?:#.*\n\s*)*$/.test(yaml.slice(0, first.from));
  return (beginsWithName || names.some(isTagProperty)) && !isTextAboveRule(yaml, names);
}

/** Unclosed front matter must not swallow the paragraphs up to the next horizontal rule. */
function isTextAboveRule(yaml: string, names: readonly PropertyName[]): boolean {
  const starts = new Set(names.map(({ from }) => from));
  const paragraphs = [...yaml.matchAll(/\n\n(?=[^\s>-])/g)];
  return yaml.endsWith('\n\n') && paragraphs.some(({ index }) => !starts.has(index + '\n\n'.length));
}

/**
 * Blanks out the opening bracket of a YAML list. Otherwise Markdown would parse `["[[Plan]]", "[[Map]]"]` as the text
 * of a single link.
 */
const withoutListBrackets = (yaml: string): string => yaml.replace(/(?<=: )\[(?=\s{0,40}["'])/g, ' ');

/** Returns the `FrontMatter` node, if any. `parser` supplies the node types and finds the links. */
export function frontMatterTree(parser: MarkdownParser, input: Input): Tree | null {
  const head = (length: number): string => input.read(0, Math.min(length, input.length));
  const source = head(3) === '---' ? frontMatterSource(head(maxFrontMatterLength)) : null;
  if (source === null) return null;
  const idOf = (name: string): number => parser.nodeSet.types.findIndex((type) => type.name === name);
  const linkTypes = ['NoteLink', 'URL'].map(idOf);
  const nameType = idOf('PropertyName');
  const nodes = [
    { type: idOf('FrontMatterMark'), from: 0, to: source.indexOf('\n') },
    ...namesByLine(source).map(({ from, nameTo }) => ({ type: nameType, from, to: nameTo })),
    ...parser.parseInline(withoutListBrackets(source), 0).filter(({ type }) => linkTypes.includes(type)),
    { type: idOf('FrontMatterMark'), from: source.lastIndexOf('\n') + 1, to: source.length },
  ]
    .sort((a, b) => a.from - b.from)
    .filter(({ from }, index, all) => from >= (all[index - 1]?.to ?? 0));
  const buffer = nodes.flatMap(({ type, from, to }) => [type, from, to, 4]);
  return Tree.build({ buffer, nodeSet: parser.nodeSet, topID: idOf('FrontMatter'), length: source.length });
}
