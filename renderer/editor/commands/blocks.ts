/** Commands for formats that span several lines or locations: callouts, code blocks, footnotes and properties. */
import type { ChangeSpec, EditorState, Line } from '@codemirror/state';
import type { Command, EditorView } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import type { CalloutTone } from '../../../src/markdown/callouts.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { newThreadId } from '../../../src/notes/text/critic-marks.ts';
import { contentOf, frameAt, type Frame } from '../../../src/markdown/typing/frames.ts';
import { expandToAtomicSpans } from '../../../src/markdown/typing/inline-text.ts';
import {
  asIndentation,
  isBlankOrEmptyQuote,
  lineMarksAt,
  linesBetween,
} from '../../../src/markdown/typing/line-marks.ts';
import { isInCode, nodeAround } from '../../../src/markdown/typing/nodes.ts';
import { moveOutsidePairs, pairsAround } from '../../../src/markdown/typing/pairs.ts';
import { passageIn } from '../../../src/markdown/typing/passages.ts';
import { runsInLines } from '../../../src/markdown/typing/runs.ts';
import { foldContaining } from '../marks/folds.ts';
import { refuseFormat } from '../marks/refusal.ts';
import { fullSyntaxTree } from '../syntax/full-syntax-tree.ts';
import { insertBlock, selectedBlockLines } from './formatting.ts';

/** Wraps the selected lines in a callout. Inside a callout, changes its type, or removes it if it already has this type. */
export const toggleCallout =
  (tone: CalloutTone, titles: Readonly<Record<CalloutTone, string>>): Command =>
  (view) => {
    const { state } = view;
    if (state.readOnly) return false;
    const { first, last } = selectedBlockLines(state);
    const title = calloutTitleAt(state, first);
    if (title === null) {
      if (frameAt(state, first.from)?.name === 'FrontMatter') return refuseFormat(view);
      return format(view, newCallout(state, first, last, `[!${tone}] ${titles[tone]}`));
    }
    const { from, to } = title.firstChild ?? title;
    // Keep a custom title.
    const hasUsualTitle = ['', ...Object.values(titles)].includes(state.sliceDoc(to, title.to).trim());
    if (state.sliceDoc(from, to).toLowerCase() === `[!${tone}]`)
      return format(view, withoutCallout(state, title, hasUsualTitle));
    return format(
      view,
      hasUsualTitle ? { from, to: title.to, insert: `[!${tone}] ${titles[tone]}` } : { from, to, insert: `[!${tone}]` },
    );
  };

function calloutTitleAt(state: EditorState, { from, text }: Line): SyntaxNode | null {
  const title = nodeAround(state, from + text.trimEnd().length, -1, ['Blockquote'])?.firstChild?.nextSibling;
  return title?.name === 'CalloutTitle' ? title : null;
}

/** Adds blank lines, without which the callout would merge with a quote above it and absorb the text below. */
function newCallout(state: EditorState, first: Line, last: Line, title: string): ChangeSpec {
  const { doc } = state;
  const lines = linesBetween(state, first.from, last.to);
  const isQuoted = lines.every(({ text }) => text.startsWith('>'));
  const above = first.number > 1 && doc.line(first.number - 1).text.trim() !== '' ? '\n' : '';
  const below = last.number < doc.lines && doc.line(last.number + 1).text.trim() !== '' ? '\n' : '';
  return [
    { from: first.from, insert: `${above}> ${title}\n` },
    isQuoted ? [] : lines.map(({ from }) => ({ from, insert: '> ' })),
    below === '' ? [] : { from: last.to + 1, insert: below },
  ];
}

function withoutCallout(state: EditorState, title: SyntaxNode, dropsTitle: boolean): ChangeSpec {
  const quote = title.parent ?? title;
  const titleLine = state.doc.lineAt(title.from);
  const depth = state.sliceDoc(titleLine.from, quote.from).split('>').length - 1;
  const ownMark = new RegExp(`^((?:[^>]*>){${depth}} *?)(> ?)`);
  const body = linesBetween(state, quote.from, quote.to).slice(1);
  const marks = body.flatMap(({ from, text }) => {
    const [found, outer = ''] = ownMark.exec(text) ?? [];
    return found === undefined ? [] : { from: from + outer.length, to: from + found.length };
  });
  const titleEnd = dropsTitle ? (marks[0]?.from ?? title.to) : lineMarksAt(state, title.from).textFrom;
  return [{ from: quote.from, to: titleEnd }, marks];
}

/** Adds or removes fences around the selected lines. Without a selection, inserts an empty block. */
export const toggleFences =
  (fence: '```' | '$$'): Command =>
  (view) => {
    const { state } = view;
    const { main } = state.selection;
    if (state.readOnly) return false;
    if (main.empty) return insertBlock(`${fence}\n\n${fence}`, fence.length + 1)(view);
    const own = frameAt(state, main.from);
    if (own?.name === (fence === '$$' ? 'BlockFormula' : 'FencedCode') && main.to <= own.last.to)
      return format(view, fencesOf(state, own));
    const { first, last } = selectedBlockLines(state);
    const lines = linesBetween(state, first.from, last.to);
    // A code block would expose comment markup and attachment URLs.
    const hasHiddenText =
      runsInLines(state, { from: first.from, to: last.to }).length > 0 ||
      lines.some(({ text }) => text.includes('](attachments/'));
    if (hasHiddenText || lines.some(({ to, text }) => isInCode(state, to) || text.includes(fence)))
      return refuseFormat(view);
    return enclose(view, [fence], [fence]);
  };

function fencesOf(state: EditorState, frame: Frame): ChangeSpec {
  const { from, to } = contentOf(state, frame) ?? { from: frame.last.to, to: frame.last.to };
  return [
    { from: frame.from, to: from },
    { from: to, to: frame.last.to },
  ];
}

/** Wraps the selected lines in a collapsible section. */
export const insertDetails =
  (summary: string): Command =>
  (view) => {
    const { state } = view;
    if (state.readOnly) return false;
    const above = ['<details>', `<summary>${summary}</summary>`, ''];
    const below = ['', '</details>'];
    if (state.selection.main.empty)
      return insertBlock([...above, '', ...below].join('\n'), above.join('\n').length + 1)(view);
    const { first, last } = selectedBlockLines(state);
    if (frameAt(state, first.from)?.name === 'FrontMatter') return refuseFormat(view);
    const isApart = (number: number): boolean =>
      number < 1 || number > state.doc.lines || isBlankOrEmptyQuote(state.doc.line(number));
    return enclose(
      view,
      isApart(first.number - 1) ? above : ['', ...above],
      isApart(last.number + 1) ? below : [...below, ''],
    );
  };

/** Adds lines above and below the selected ones, within the same quotes and items. */
function enclose(view: EditorView, above: readonly string[], below: readonly string[]): boolean {
  const { state } = view;
  const { first, last } = selectedBlockLines(state);
  const indentation = asIndentation(lineMarksAt(state, first.from).outer);
  const indented = (line: string): string => (indentation + line).trimEnd();
  const changes = state.changes([
    { from: first.from, insert: `${above.map(indented).join('\n')}\n` },
    { from: last.to, insert: `\n${below.map(indented).join('\n')}` },
  ]);
  const { from, to } = state.selection.main;
  const selection = { anchor: changes.mapPos(from, 1), head: changes.mapPos(Math.min(to, last.to), -1) };
  view.dispatch({ changes, selection, userEvent: 'input.format', scrollIntoView: true });
  return true;
}

/**
 * Inserts the next unused footnote number after the selection, and moves the cursor to its definition. Definitions are
 * kept in reading order.
 */
export const insertFootnote: Command = (view) => {
  const { state } = view;
  const { doc, selection } = state;
  if (state.readOnly) return false;
  const end = passageIn(state, selection.main)?.to ?? selection.main.to;
  if (isInCode(state, end)) return refuseFormat(view);
  const used = new Set(doc.toString().match(/(?<=\[\^)\d+(?=\])/g));
  let number = 1;
  while (used.has(String(number))) number += 1;
  const at = moveOutsidePairs(state, expandToAtomicSpans({ from: end, to: end }, pairsAround(state, end)).to);
  // The slash menu needs a preceding space, but the number should be attached to the word.
  const isAfterSpace =
    selection.main.empty && /^\S $/.test(state.sliceDoc(Math.max(lineMarksAt(state, at).textFrom, at - 2), at));
  const gap = at < doc.length && doc.lineAt(doc.length).length === 0 ? '\n' : '\n\n';
  const next = nextFootnoteFrom(state, at);
  const [before, after] = next === null ? [gap, ''] : ['', '\n\n'];
  const changes = state.changes([
    { from: isAfterSpace ? at - 1 : at, to: at, insert: `[^${number}]` },
    { from: next ?? doc.length, insert: `${before}[^${number}]: ${after}` },
  ]);
  const anchor = next === null ? changes.newLength : changes.mapPos(next, 1) - after.length;
  view.dispatch({ changes, selection: { anchor }, userEvent: 'input.format', scrollIntoView: true });
  return true;
};

/**
 * Finds the next footnote that is first referenced after `position`, and returns the start of its definition. Returns
 * null if there is none outside quotes, lists and folds.
 */
function nextFootnoteFrom(state: EditorState, position: number): number | null {
  const note = new ParsedNote(fullSyntaxTree(state), state.doc);
  const earlier = new Set<number>();
  for (const cursor = note.tree.cursor(); cursor.next();) {
    const from = cursor.name === 'FootnoteReference' ? note.definitionOf(cursor.node)?.from : undefined;
    if (from === undefined || earlier.has(from)) continue;
    const isFree = from === state.doc.lineAt(from).from && foldContaining(state, from) === null;
    if (cursor.from >= position && from > position && isFree) return from;
    earlier.add(from);
  }
  return null;
}

/** Appends a block ID to the paragraph or list item. Typing `[[Title#^` then offers it. */
export const insertAnchor: Command = (view) => {
  const { state } = view;
  if (state.readOnly) return false;
  const { to } = state.selection.main;
  const line = state.doc.lineAt(to);
  if (frameAt(state, to) !== null || isInCode(state, to)) return refuseFormat(view);
  const end = nodeAround(state, line.from + line.text.trimEnd().length, -1, ['Paragraph', 'Task'])?.to ?? line.to;
  if (nodeAround(state, end, -1, ['BlockId']) !== null) return refuseFormat(view);
  // Keep the next typed character from running into the ID.
  const space =
    (end === to && line.text.trim() !== '') || /\S/.test(state.sliceDoc(Math.max(0, end - 1), end)) ? ' ' : '';
  const changes = { from: end, insert: `${space}^${newThreadId(Math.random)}` };
  view.dispatch({ changes, selection: { anchor: to }, userEvent: 'input.format' });
  return true;
};

/** Moves the cursor to the properties at the top of the note, creating them if necessary. */
export const editProperties: Command = (view) => {
  const { state } = view;
  if (state.readOnly) return false;
  const frame = frameAt(state, 0);
  const present = frame?.name === 'FrontMatter' ? contentOf(state, frame) : null;
  const start = '---\ntags: ';
  view.dispatch({
    changes: present === null ? { from: 0, insert: `${start}\n---\n` } : [],
    selection: { anchor: present?.to ?? start.length },
    userEvent: 'input.format',
    scrollIntoView: true,
  });
  return true;
};

/** Applies the changes, keeping the same text selected and the cursor after any new marks. */
function format(view: EditorView, spec: ChangeSpec): boolean {
  const changes = view.state.changes(spec);
  const { from, to, empty } = view.state.selection.main;
  const selection = { anchor: changes.mapPos(from, 1), head: changes.mapPos(to, empty ? 1 : -1) };
  view.dispatch({ changes, selection, userEvent: 'input.format', scrollIntoView: true });
  return true;
}
