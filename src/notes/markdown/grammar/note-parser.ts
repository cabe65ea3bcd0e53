/** The grammar of notes: GitHub Flavored Markdown with the additions of Obsidian. `docs/reference/markdown.md` describes it. */
import { parser, type InlineParser } from '@lezer/markdown';
import { blockSyntax } from './blocks.ts';
import { criticSyntax } from './critic-markup.ts';
import { emphasisRules } from './emphasis.ts';
import { fenceSyntax } from './fences.ts';
import { tagRules } from './html-tags.ts';
import { inlineSyntax, knownNodes } from './inline-rule.ts';
import { definitionSyntax, linkRules } from './links.ts';
import { literalRules } from './literals.ts';
import { SectionedParser } from './sectioned-parser.ts';
import { tableSyntax } from './tables.ts';

/** The first rule that matches wins. */
const withoutComments = parser.configure([
  inlineSyntax([...literalRules, ...linkRules, ...emphasisRules, ...tagRules]),
  blockSyntax,
  fenceSyntax,
  definitionSyntax,
  tableSyntax,
  { defineNodes: knownNodes('FrontMatter', 'FrontMatterMark', 'PropertyName') },
]);

/** Reads the text below the front matter. */
export const bodyParser = withoutComments.configure(criticSyntax(withoutComments));

/** Reads a whole note once. The editor uses smaller sections, because it reads a note again after each change. */
export const noteParser = new SectionedParser(bodyParser, Infinity);

/** Like `noteParser`, but leaves the paragraphs, headings and cells without nodes whose text `isSkipped`. */
export function parserSkipping(isSkipped: (text: string) => boolean, sectionSize = Infinity): SectionedParser {
  const skip: InlineParser = {
    name: 'Skip',
    before: 'NoteInline',
    parse: ({ text, end }) => (isSkipped(text) ? end : -1),
  };
  return new SectionedParser(bodyParser.configure({ parseInline: [skip] }), sectionSize);
}
