import {
  defineLanguageFacet,
  HighlightStyle,
  indentNodeProp,
  Language,
  syntaxHighlighting,
} from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { tags } from '@lezer/highlight';
import { Emoji, GFM, parser, Subscript, Superscript } from '@lezer/markdown';
import { formulaSyntax } from './formula-syntax.ts';
import { noteLinkSyntax } from './note-link-syntax.ts';
import { SectionedParser } from './sectioned-parser.ts';

/** A new line keeps the indentation of the line above. */
const noIndentation = { props: [indentNodeProp.add({ Document: () => null })] };

/** `@codemirror/lang-markdown` would also load parsers for HTML, CSS and JavaScript at each start. */
export const noteParser = parser.configure([
  GFM,
  Subscript,
  Superscript,
  Emoji,
  formulaSyntax,
  noteLinkSyntax,
  noIndentation,
]);

/** Markdown with tables, task lists and formulas, fast in long notes. */
export function noteLanguage(): Extension {
  const language = new Language(defineLanguageFacet(), new SectionedParser(noteParser), [], 'markdown');
  return [language, syntaxHighlighting(textStyle)];
}

const textStyle = HighlightStyle.define([
  { tag: tags.strong, fontWeight: '650' },
  { tag: tags.emphasis, fontStyle: 'italic' },
  { tag: tags.strikethrough, textDecoration: 'line-through' },
  { tag: tags.monospace, fontFamily: 'var(--mono)', fontSize: '.9em' },
  { tag: [tags.processingInstruction, tags.contentSeparator, tags.url, tags.labelName], color: 'var(--ink-3)' },
]);
