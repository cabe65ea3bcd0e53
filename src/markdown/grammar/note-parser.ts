/**
 * The note grammar: GitHub Flavored Markdown plus Obsidian's extensions, as described in `docs/writing.md`.
 *
 * The editor, search, exports and tag index all share this Lezer grammar, so they agree on what a note means. It
 * replaces Lezer's inline rules with ones whose cost is bounded, and parses around comment markup, so that a comment
 * never breaks inline formatting. Most callers use `ParsedNote`, look up a node's meaning in node-kinds.ts, and ask
 * hidden-marks.ts which characters are invisible.
 */
import { parser, type InlineParser } from '@lezer/markdown';
import { blockSyntax } from './blocks.ts';
import { criticSyntax } from './critic-markup.ts';
import { emphasisRules } from './emphasis.ts';
import { fenceSyntax } from './fences.ts';
import { tagRules } from './html-tags.ts';
import { inlineSyntax, knownNodes } from './inline-rule.ts';
import { definitionSyntax, linkRules } from './links.ts';
import { literalRules } from './literals.ts';
import { longQuoteSyntax } from './long-quotes.ts';
import { SectionedParser } from './sectioned-parser.ts';
import { tableSyntax } from './tables.ts';

/** The first rule that matches wins. */
const withoutComments = parser.configure([
  inlineSyntax([...literalRules, ...linkRules, ...emphasisRules, ...tagRules]),
  blockSyntax,
  fenceSyntax,
  definitionSyntax,
  tableSyntax,
  longQuoteSyntax,
  { defineNodes: knownNodes('FrontMatter', 'FrontMatterMark', 'PropertyName') },
]);

/** Parses the text after the front matter. */
export const bodyParser = withoutComments.configure(criticSyntax(withoutComments));

/** For one-off parses of a whole note. The editor uses smaller sections, because it reparses after every change. */
export const noteParser = new SectionedParser(bodyParser, Infinity);

/** Like `noteParser`, but skips inline parsing of any paragraph, heading or cell for which `isSkipped` returns true. */
export function parserSkipping(isSkipped: (text: string) => boolean, sectionSize = Infinity): SectionedParser {
  const skip: InlineParser = {
    name: 'Skip',
    before: 'NoteInline',
    parse: ({ text, end }) => (isSkipped(text) ? end : -1),
  };
  return new SectionedParser(bodyParser.configure({ parseInline: [skip] }), sectionSize);
}
