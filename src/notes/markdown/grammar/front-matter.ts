/** Decides whether the text between two lines of dashes at the start of a note is properties, or Markdown between two rules. */
import { Tree, type Input } from '@lezer/common';
import type { MarkdownParser } from '@lezer/markdown';
import { signaturePattern } from '../../text/critic-marks.ts';
import { isTagProperty, propertiesByLine, propertiesInYaml, type Property } from './properties.ts';

export interface FrontMatter {
  /** The source, with both lines of dashes. The ranges in `properties` refer to it. */
  readonly source: string;
  readonly properties: readonly Property[];
  /** `template`: valid once its `{{variables}}` are filled in. */
  readonly syntax: 'valid' | 'template' | 'broken';
}

/** The editor looks for the end after each change. */
export const maxFrontMatterLength = 20_000;
const block = /^(---[ \t]*\n(?:[^]*?\n)??)---[ \t]*(?=\n|$)/;
const signature = new RegExp(signaturePattern);

/** The last result. Most changes are below the front matter. */
let last: { readonly source: string; readonly found: FrontMatter | null } | null = null;

export function frontMatterOf(text: string): FrontMatter | null {
  const [source, yaml = ''] = block.exec(text.slice(0, maxFrontMatterLength)) ?? [];
  if (source === undefined) return null;
  if (last?.source !== source) last = { source, found: read(source, yaml) };
  return last.found;
}

/** Replaces each `{{variable}}` by as many letters. */
export const withoutVariables = (yaml: string): string =>
  yaml.replace(/\{\{[^{}\n]*\}\}/g, (variable) => 'x'.repeat(variable.length));

export const beginsWithEmptyLine = (source: string): boolean => /^---[ \t]*\n[ \t]*\n/.test(source);

function read(source: string, yaml: string): FrontMatter | null {
  // The colon behind the signature of a comment would make a property of its line.
  const hasComment = signature.test(yaml);
  const valid = hasComment ? null : propertiesInYaml(yaml);
  const properties = valid ?? propertiesByLine(yaml);
  const [first] = properties;
  const hasTags = properties.some(isTagProperty);
  // A rule mostly has an empty line below it, and a sentence such as `Agenda: boats` begins with a capital.
  if (beginsWithEmptyLine(source) && !hasTags && !/^\p{Ll}/u.test(first?.name ?? '')) return null;
  if (valid !== null) return { source, properties, syntax: 'valid' };
  const beginsWithName = first !== undefined && !hasComment && /^---\s*(?:#.*\n\s*)*$/.test(yaml.slice(0, first.from));
  if (!(hasTags || beginsWithName) || isTextAboveRule(yaml, properties)) return null;
  const isTemplate = !hasComment && yaml.includes('{{') && propertiesInYaml(withoutVariables(yaml)) !== null;
  return { source, properties, syntax: isTemplate ? 'template' : 'broken' };
}

/** Properties that lack their closing line must not take in the paragraphs up to the next rule. */
function isTextAboveRule(yaml: string, properties: readonly Property[]): boolean {
  const starts = new Set(properties.map(({ from }) => from));
  const paragraphs = [...yaml.matchAll(/\n\n(?=[^\s>-])/g)];
  return yaml.endsWith('\n\n') && paragraphs.some(({ index }) => !starts.has(index + '\n\n'.length));
}

/** Returns the node `FrontMatter`, or null. `parser` provides the node types, and finds the links. */
export function frontMatterTree(parser: MarkdownParser, input: Input): Tree | null {
  const head = (length: number): string => input.read(0, Math.min(length, input.length));
  const found = head(3) === '---' ? frontMatterOf(head(maxFrontMatterLength)) : null;
  if (found === null) return null;
  const { source, properties } = found;
  const idOf = (name: string): number => parser.nodeSet.types.findIndex((type) => type.name === name);
  const linkTypes = ['NoteLink', 'URL'].map(idOf);
  const nameType = idOf('PropertyName');
  const nodes = [
    { type: idOf('FrontMatterMark'), from: 0, to: source.indexOf('\n') },
    ...properties.map(({ from, nameTo }) => ({ type: nameType, from, to: nameTo })),
    ...parser.parseInline(source, 0).filter(({ type }) => linkTypes.includes(type)),
    { type: idOf('FrontMatterMark'), from: source.lastIndexOf('\n') + 1, to: source.length },
  ]
    .sort((a, b) => a.from - b.from)
    .filter(({ from }, index, all) => from >= (all[index - 1]?.to ?? 0));
  const buffer = nodes.flatMap(({ type, from, to }) => [type, from, to, 4]);
  return Tree.build({ buffer, nodeSet: parser.nodeSet, topID: idOf('FrontMatter'), length: source.length });
}
