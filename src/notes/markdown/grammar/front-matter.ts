/** The properties at the start of a note: a YAML mapping between two lines of dashes. Anything else there is Markdown. */
import { Tree, type Input } from '@lezer/common';
import type { MarkdownParser } from '@lezer/markdown';
import { isMap, isNode, parseDocument, type YAMLMap } from 'yaml';
import { signaturePattern } from '../../text/critic-marks.ts';

export interface FrontMatter {
  /** The source, with both lines of dashes. The ranges in `properties` refer to it. */
  readonly source: string;
  readonly properties: YAMLMap;
}

/** The editor looks for the end after each change. */
export const maxFrontMatterLength = 20_000;
/** A rule has an empty line below it. */
const block = /^(---[ \t]*\n(?![ \t]*\n)[^]*?\n)---[ \t]*(?=\n|$)/;
const signature = new RegExp(signaturePattern);

/** The last result. Most changes are below the front matter. */
let last: { readonly source: string; readonly properties: YAMLMap | null } | null = null;

export function frontMatterOf(text: string): FrontMatter | null {
  const [source, yaml = ''] = block.exec(text.slice(0, maxFrontMatterLength)) ?? [];
  if (source === undefined) return null;
  if (last?.source !== source) last = { source, properties: mappingOf(yaml) };
  return last.properties === null ? null : { source, properties: last.properties };
}

function mappingOf(yaml: string): YAMLMap | null {
  // The colon behind the signature of a comment would make a property of its line.
  if (signature.test(yaml)) return null;
  // All values stay strings.
  const { contents, errors } = parseDocument(yaml, { schema: 'failsafe', uniqueKeys: false, prettyErrors: false });
  return errors.length === 0 && isMap(contents) ? contents : null;
}

/** Returns the node `FrontMatter`, or null. `parser` provides the node types, and finds the links. */
export function frontMatterTree(parser: MarkdownParser, input: Input): Tree | null {
  const head = (length: number): string => input.read(0, Math.min(length, input.length));
  const found = head(3) === '---' ? frontMatterOf(head(maxFrontMatterLength)) : null;
  if (found === null) return null;
  const { source, properties } = found;
  const idOf = (name: string): number => parser.nodeSet.types.findIndex((type) => type.name === name);
  const linkTypes = ['NoteLink', 'URL'].map(idOf);
  const nodes = [
    { type: idOf('FrontMatterMark'), from: 0, to: source.indexOf('\n') },
    ...properties.items.flatMap(({ key }) =>
      isNode(key) && key.range ? { type: idOf('PropertyName'), from: key.range[0], to: key.range[1] } : [],
    ),
    ...parser.parseInline(source, 0).filter(({ type }) => linkTypes.includes(type)),
    { type: idOf('FrontMatterMark'), from: source.lastIndexOf('\n') + 1, to: source.length },
  ]
    .sort((a, b) => a.from - b.from)
    .filter(({ from }, index, all) => from >= (all[index - 1]?.to ?? 0));
  const buffer = nodes.flatMap(({ type, from, to }) => [type, from, to, 4]);
  return Tree.build({ buffer, nodeSet: parser.nodeSet, topID: idOf('FrontMatter'), length: source.length });
}
