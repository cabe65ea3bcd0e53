/** Computes the text that a reader sees in the editor and in an export, without needing a DOM. */
import { ensureSyntaxTree } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import type { DecorationSet } from '@codemirror/view';
import { decodeHTML } from 'entities/decode';
import { noteLanguage } from '../../../renderer/editor/syntax/markdown-language.ts';
import { markdownToHtml } from '../../../renderer/screens/files/export/note-markdown.ts';

// That module needs DOM types, which the tests are compiled without, so hide the import from the compiler.
const livePreview: string = '../../../renderer/editor/preview/live-preview.ts';
const { previewOf } = (await import(livePreview)) as {
  previewOf: (view: object, known?: object, isFormatted?: boolean) => { decorations: DecorationSet };
};

const language = noteLanguage();

/** Returns the decorations for the whole text. `known` caches the blocks decorated by earlier calls. */
export function decorationsOf(
  start: EditorState,
  known?: WeakMap<object, unknown>,
  isFormatted = false,
): DecorationSet {
  ensureSyntaxTree(start, start.doc.length, 60_000);
  // An `EditorState` holds on to its original syntax tree, so an empty update is needed to get the complete one.
  const { state } = start.update({});
  const all = { from: 0, to: state.doc.length };
  return previewOf({ state, dispatch: () => undefined, visibleRanges: [all], viewport: all }, known, isFormatted)
    .decorations;
}

/** Returns the text shown by an editor with no cursor. Formulas appear as TeX, and checkboxes and images have no text. */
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

/** Returns the exported HTML's text, including list numbers. */
export function exportedText(markdown: string): string {
  const html = markdownToHtml(markdown).replace(/<li value="(\d+)"[^>]*>/g, '$1. ');
  return decodeHTML(html.replace(/<span class="box">✓?|<[^>]*>/g, ''));
}

/**
 * Normalises legitimate differences between the editor and the export: whitespace, bullets, and the delimiter after a
 * list number.
 */
export const normalizeText = (text: string): string => text.replace(/(?<=\d)\)/g, '.').replace(/[\s•]/g, '');
