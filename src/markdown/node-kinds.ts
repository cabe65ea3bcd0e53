/** The single source of truth for what each syntax node means. See docs/development/contributing.md for how to add one. */
import type { SyntaxNode, SyntaxNodeRef } from '@lezer/common';

/**
 * - `formats`: Markdown applies, so pasted content is converted and `/` opens its menu.
 * - `links`, `tags`, `mentions`: these are recognised and autocompleted.
 * - `spelling`: the text is spell-checked.
 */
export type TextUse = 'formats' | 'links' | 'tags' | 'mentions' | 'spelling';

/** A use is allowed at a position only if every enclosing node allows it. */
const usesOf = {
  prose: ['formats', 'links', 'tags', 'mentions', 'spelling'],
  heading: ['formats', 'links', 'mentions', 'spelling'],
  /** No spell-checking, because alt text is often a file name. */
  caption: ['formats', 'links', 'tags', 'mentions'],
  remark: ['formats', 'links', 'tags', 'spelling'],
  properties: ['links', 'tags'],
  title: ['links'],
  tag: ['tags'],
  /** Code, formulas, addresses and labels. */
  literal: [],
} as const satisfies Record<string, readonly TextUse[]>;

/**
 * - `style`: bold, italic and so on. The marks only work with no space just inside them.
 * - `wrapper`: a link, a comment or a pair of tags. Like a style, it can contain other pairs.
 * - `code`: cannot contain other pairs.
 * - `unit`: like code, but splitting it would change its meaning, as with a formula.
 * - `symbol`: has no inner text, such as `\*`, `<br>` or `[^1]`.
 */
export type PairKind = 'style' | 'wrapper' | 'code' | 'unit' | 'symbol';

export interface NodeKind {
  readonly place: 'container' | 'text' | 'box' | 'inline' | 'mark' | 'part';
  readonly content: keyof typeof usesOf;
  /** How editing treats the node's marks. */
  readonly pair?: PairKind;
  /** The level of a heading. */
  readonly level?: number;
}

export const nodeKinds = {
  // Container blocks
  Document: { place: 'container', content: 'prose' },
  Section: { place: 'container', content: 'prose' },
  Blockquote: { place: 'container', content: 'prose' },
  BulletList: { place: 'container', content: 'prose' },
  OrderedList: { place: 'container', content: 'prose' },
  ListItem: { place: 'container', content: 'prose' },
  FootnoteDefinition: { place: 'container', content: 'prose' },
  Table: { place: 'container', content: 'prose' },
  TableHeader: { place: 'container', content: 'prose' },
  TableRow: { place: 'container', content: 'prose' },

  // Text blocks
  Paragraph: { place: 'text', content: 'prose' },
  Task: { place: 'text', content: 'prose' },
  CalloutTitle: { place: 'text', content: 'prose' },
  TableCell: { place: 'text', content: 'prose' },
  ATXHeading1: { place: 'text', content: 'heading', level: 1 },
  ATXHeading2: { place: 'text', content: 'heading', level: 2 },
  ATXHeading3: { place: 'text', content: 'heading', level: 3 },
  ATXHeading4: { place: 'text', content: 'heading', level: 4 },
  ATXHeading5: { place: 'text', content: 'heading', level: 5 },
  ATXHeading6: { place: 'text', content: 'heading', level: 6 },
  SetextHeading1: { place: 'text', content: 'prose', level: 1 },
  SetextHeading2: { place: 'text', content: 'prose', level: 2 },
  LinkReference: { place: 'text', content: 'literal' },

  // Blocks whose lines are not Markdown
  FencedCode: { place: 'box', content: 'literal' },
  CodeBlock: { place: 'box', content: 'literal' },
  BlockFormula: { place: 'box', content: 'literal', pair: 'unit' },
  FrontMatter: { place: 'box', content: 'properties' },

  // Inline nodes
  Emphasis: { place: 'inline', content: 'prose', pair: 'style' },
  StrongEmphasis: { place: 'inline', content: 'prose', pair: 'style' },
  Strikethrough: { place: 'inline', content: 'prose', pair: 'style' },
  Highlight: { place: 'inline', content: 'prose', pair: 'style' },
  Link: { place: 'inline', content: 'prose', pair: 'wrapper' },
  Reference: { place: 'inline', content: 'prose', pair: 'wrapper' },
  Subscript: { place: 'inline', content: 'prose', pair: 'wrapper' },
  Superscript: { place: 'inline', content: 'prose', pair: 'wrapper' },
  TaggedText: { place: 'inline', content: 'prose', pair: 'wrapper' },
  Summary: { place: 'inline', content: 'prose', pair: 'wrapper' },
  Comment: { place: 'inline', content: 'remark', pair: 'wrapper' },
  InlineCode: { place: 'inline', content: 'literal', pair: 'code' },
  InlineFormula: { place: 'inline', content: 'literal', pair: 'unit' },
  Autolink: { place: 'inline', content: 'literal', pair: 'unit' },
  Image: { place: 'inline', content: 'caption', pair: 'unit' },
  ImageReference: { place: 'inline', content: 'caption', pair: 'unit' },
  NoteLink: { place: 'inline', content: 'title', pair: 'unit' },
  InlineFootnote: { place: 'inline', content: 'prose', pair: 'unit' },
  FootnoteReference: { place: 'inline', content: 'literal', pair: 'symbol' },
  Escape: { place: 'inline', content: 'prose', pair: 'symbol' },
  Entity: { place: 'inline', content: 'prose', pair: 'symbol' },
  LineBreak: { place: 'inline', content: 'prose', pair: 'symbol' },
  DetailsStart: { place: 'inline', content: 'prose', pair: 'symbol' },
  DetailsEnd: { place: 'inline', content: 'prose', pair: 'symbol' },
  NoteTag: { place: 'inline', content: 'tag' },
  URL: { place: 'inline', content: 'literal' },
  BlockId: { place: 'inline', content: 'literal' },
  HTMLTag: { place: 'inline', content: 'literal' },
  CriticComment: { place: 'inline', content: 'remark' },
  HardBreak: { place: 'inline', content: 'prose' },

  // Delimiters of other nodes
  HeaderMark: { place: 'mark', content: 'prose' },
  QuoteMark: { place: 'mark', content: 'prose' },
  ListMark: { place: 'mark', content: 'prose' },
  CalloutMark: { place: 'mark', content: 'literal' },
  FrontMatterMark: { place: 'mark', content: 'prose' },
  CodeMark: { place: 'mark', content: 'prose' },
  FormulaMark: { place: 'mark', content: 'prose' },
  CommentMark: { place: 'mark', content: 'prose' },
  LinkMark: { place: 'mark', content: 'prose' },
  EmphasisMark: { place: 'mark', content: 'prose' },
  StrikethroughMark: { place: 'mark', content: 'prose' },
  HighlightMark: { place: 'mark', content: 'prose' },
  TagMark: { place: 'mark', content: 'prose' },
  PassageMark: { place: 'mark', content: 'prose' },

  // Other parts
  HorizontalRule: { place: 'part', content: 'prose' },
  TaskMarker: { place: 'part', content: 'prose' },
  TableDelimiter: { place: 'part', content: 'prose' },
  CodeInfo: { place: 'part', content: 'prose' },
  CodeIndent: { place: 'part', content: 'prose' },
  CodeText: { place: 'part', content: 'prose' },
  PropertyName: { place: 'part', content: 'prose' },
  LinkLabel: { place: 'part', content: 'prose' },
  ImageSize: { place: 'part', content: 'prose' },
  LinkTitle: { place: 'part', content: 'literal' },
  FootnoteLabel: { place: 'part', content: 'literal' },

  // Defined by Lezer, but never produced by this grammar
  HTMLBlock: { place: 'part', content: 'literal' },
  CommentBlock: { place: 'part', content: 'literal' },
  ProcessingInstructionBlock: { place: 'part', content: 'literal' },
  ProcessingInstruction: { place: 'part', content: 'literal' },
} as const satisfies Record<string, NodeKind>;

export type NodeName = keyof typeof nodeKinds;
export type NodeNames = readonly NodeName[];

type NamedNode = Pick<SyntaxNodeRef, 'name'>;

/** The root node has no name until the text has been parsed. */
export const nameOf = ({ name }: NamedNode): NodeName => (name === '' ? 'Document' : (name as NodeName));

export const kindOf = (node: NamedNode): NodeKind => nodeKinds[nameOf(node)];

/** The node names with a given `place`. An exhaustive `switch` over them stops compiling when one is added. */
export type NodeNameAt<Place extends NodeKind['place']> = {
  [Name in NodeName]: (typeof nodeKinds)[Name]['place'] extends Place ? Name : never;
}[NodeName];

export function isPlacedAt<Place extends NodeKind['place']>(name: NodeName, place: Place): name is NodeNameAt<Place> {
  return nodeKinds[name].place === place;
}

export function isOneOf<Name extends NodeName>(name: string | undefined, names: readonly Name[]): name is Name {
  return (names as readonly (string | undefined)[]).includes(name);
}

/** Like `isOneOf`, but uses a set, for long lists that are checked against every node. */
export function nodeMatcher<Name extends NodeName>(names: readonly Name[]): (name: NodeName) => name is Name {
  const set = new Set<NodeName>(names);
  return (name): name is Name => set.has(name);
}

/** Whether the node itself allows a use, ignoring its ancestors. */
export function permits(node: NamedNode, use: TextUse): boolean {
  const uses: readonly TextUse[] = usesOf[kindOf(node).content];
  return uses.includes(use);
}

/** Whether the node and all its ancestors allow a use. */
export function allows(node: SyntaxNode, use: TextUse): boolean {
  for (let each: SyntaxNode | null = node; each !== null; each = each.parent) if (!permits(each, use)) return false;
  return true;
}

const namesWhere = (holds: (kind: NodeKind) => boolean): NodeNames =>
  (Object.keys(nodeKinds) as NodeName[]).filter((name) => holds(nodeKinds[name]));

export const boxNodes = namesWhere(({ place }) => place === 'box');
export const headingNodes = namesWhere(({ level }) => level !== undefined);
export const underlinedHeadings: NodeNames = ['SetextHeading1', 'SetextHeading2'];
export const imageNodes: NodeNames = ['Image', 'ImageReference'];
/** Nodes whose rendering depends on a definition elsewhere in the note. */
export const referenceNodes: NodeNames = [
  'Reference',
  'ImageReference',
  'FootnoteReference',
  'FootnoteLabel',
  'InlineFootnote',
  'LinkReference',
];
/** Containers whose lines start with markers or indentation. */
export const itemsAndQuotes: NodeNames = ['ListItem', 'Blockquote'];
