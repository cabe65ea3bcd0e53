/** The text that a reader sees in the editor and in an export, without a window. */
import { ensureSyntaxTree } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import type { DecorationSet } from '@codemirror/view';
import { decodeHTML } from 'entities/decode';
import { noteLanguage } from '../../../../renderer/editor/syntax/markdown-language.ts';
import { markdownToHtml } from '../../../../renderer/screens/files/export/note-markdown.ts';

// The tests are checked without the types of a browser, which this module needs. So the compiler must not follow the import.
const livePreview: string = '../../../../renderer/editor/preview/live-preview.ts';
const { previewOf } = (await import(livePreview)) as {
  previewOf: (view: object, known?: object, isFormatted?: boolean) => { decorations: DecorationSet };
};

const language = noteLanguage();

/** Returns the decorations of the whole text. `known`: the blocks that earlier calls have decorated. */
export function decorationsOf(
  start: EditorState,
  known?: WeakMap<object, unknown>,
  isFormatted = false,
): DecorationSet {
  ensureSyntaxTree(start, start.doc.length, 60_000);
  // A state keeps the tree that it was created with.
  const { state } = start.update({});
  const all = { from: 0, to: state.doc.length };
  return previewOf({ state, dispatch: () => undefined, visibleRanges: [all], viewport: all }, known, isFormatted)
    .decorations;
}

/** Returns the text in an editor without a cursor. A formula is its TeX. Boxes and pictures have no text. */
export function editorText(doc: string): string {
  const state = EditorState.create({ doc, extensions: [language, EditorState.readOnly.of(true)] });
  let shown = '';
  let end = 0;
  for (const each = decorationsOf(state).iter(); each.value !== null; each.next()) {
    if (!each.value.point || each.from === each.to) continue;
    const { widget } = each.value.spec as { widget?: { text?: string } };
    if (each.from >= end) shown += doc.slice(end, each.from) + (widget?.text ?? '');
    end = Math.max(end, each.to);
  }
  return shown + doc.slice(end);
}

/** Returns the text of the HTML, with the numbers of lists. */
export function exportedText(markdown: string): string {
  const html = markdownToHtml(markdown).replace(/<li value="(\d+)"[^>]*>/g, '$1. ');
  return decodeHTML(html.replace(/<span class="box">✓?|<[^>]*>/g, ''));
}

/** Removes what differs between the two for a good reason: white space, bullets, and the sign behind a number. */
export const comparable = (text: string): string => text.replace(/(?<=\d)\)/g, '.').replace(/[\s•]/g, '');
