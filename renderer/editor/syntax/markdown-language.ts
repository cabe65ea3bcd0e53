import {
  defineLanguageFacet,
  forceParsing,
  HighlightStyle,
  indentNodeProp,
  Language,
  syntaxHighlighting,
  syntaxTree,
} from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { ViewPlugin } from '@codemirror/view';
import { styleTags, tags } from '@lezer/highlight';
import { bodyParser } from '../../../src/markdown/grammar/note-parser.ts';
import { SectionedParser } from '../../../src/markdown/grammar/sectioned-parser.ts';
import { treeSource } from '../../../src/markdown/typing/syntax.ts';

const styledParser = bodyParser.configure({
  props: [
    // A new line keeps the indentation of the line above.
    indentNodeProp.add({ Document: () => null }),
    styleTags({
      'Strikethrough/...': tags.strikethrough,
      'InlineFormula BlockFormula': tags.monospace,
      'StrikethroughMark HighlightMark TagMark FormulaMark TableDelimiter': tags.processingInstruction,
      'DetailsStart DetailsEnd ImageSize LineBreak FrontMatterMark PropertyName': tags.processingInstruction,
      // Most of these brackets are text.
      'Reference/LinkMark Reference/LinkLabel ImageReference/LinkMark ImageReference/LinkLabel': tags.content,
    }),
  ],
});

/**
 * Markdown language support that stays fast in long notes. `@codemirror/lang-markdown` would also load parsers for
 * HTML, CSS and JavaScript.
 */
export function noteLanguage(): Extension {
  const language = new Language(defineLanguageFacet(), new SectionedParser(styledParser), [], 'markdown');
  return [language, treeSource.of(syntaxTree), syntaxHighlighting(textStyle), farDefinitions];
}

/** Parses a long note to its end if links or footnotes may be defined there. */
const farDefinitions = ViewPlugin.define((view) => {
  const sliceMs = 5;
  const pauseMs = 20;
  const parse = (): void => {
    if (!forceParsing(view, view.state.doc.length, sliceMs)) waiting = setTimeout(parse, pauseMs);
  };
  let waiting = setTimeout(() => {
    if (view.state.sliceDoc(syntaxTree(view.state).length).includes(']:')) parse();
  }, pauseMs);
  return { destroy: () => clearTimeout(waiting) };
});

const textStyle = HighlightStyle.define([
  { tag: tags.strong, fontWeight: '650' },
  { tag: tags.emphasis, fontStyle: 'italic' },
  { tag: tags.strikethrough, textDecoration: 'line-through' },
  { tag: tags.monospace, fontFamily: 'var(--mono)', fontSize: '.9em' },
  { tag: [tags.processingInstruction, tags.contentSeparator, tags.url, tags.labelName], color: 'var(--ink-3)' },
]);
