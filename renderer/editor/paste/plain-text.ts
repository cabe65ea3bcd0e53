/** Plain text from another app may be Markdown, but whatever only happens to look like it must stay as it was written. */
import { ChangeSet, EditorState, StateEffect, Text } from '@codemirror/state';
import type { Extension, Transaction } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import { kindOf } from '../../../src/markdown/node-kinds.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import {
  backslashAt,
  isDay,
  listMarksOf,
  maxRounds,
  protectionsOf,
} from '../../../src/markdown/typing/accidental-marks.ts';
import type { EnteredText, Protection } from '../../../src/markdown/typing/accidental-marks.ts';
import { lineMarksAt } from '../../../src/markdown/typing/line-marks.ts';
import { contains, isInUnclosedProperties, isLiteralAt, nodeAround } from '../../../src/markdown/typing/nodes.ts';
import { pairsAround } from '../../../src/markdown/typing/pairs.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import type { InsertionTarget } from './insertion-target.ts';
import { parseCells, pasteCells } from './pasted-cells.ts';
import { escapeWindowsPaths } from './windows-paths.ts';

/** A heading (unlike a shell comment, before a blank line), a fence, a table, or a link with an address. */
const signOfMarkdown = /(?:^|\n\n)#{1,6} .+\n\n|^(?:```|#{2,6} |\|? ?:?-{3,}:? ?\|)|\]\(\w+:/m;

const pastedAs = StateEffect.define<EnteredText['type']>();

export function insertPlainText(target: InsertionTarget, text: string): void {
  const { state } = target;
  const { from } = state.selection.main;
  const lines = text.replace(/\r\n?/g, '\n');
  const type = signOfMarkdown.test(lines) ? 'markdown' : 'pasted';
  const isSource = isLiteralAt(state, from) || isInUnclosedProperties(state, from) || continuesSource(state, lines);
  const markdown = isSource ? lines : protect(escapeWindowsPaths(lines), type, state);
  if (pasteCells(target, () => parseCells(markdown))) return;
  target.dispatch(state.replaceSelection(markdown), {
    effects: isSource ? [] : pastedAs.of(type),
    userEvent: 'input.paste',
    scrollIntoView: true,
  });
}

/** Whether the text extends an address, or follows the opening mark of code, a formula or a link that is yet to be closed. */
function continuesSource(state: EditorState, text: string): boolean {
  const { from } = state.selection.main;
  if (text.includes('\n')) return false;
  if (nodeAround(state, from, -1, ['URL']) !== null) return !/\s/.test(text);
  const isAfterMark = /`$|(?<!\S)\$+$|\]\($|\[\[$/.test(state.sliceDoc(Math.max(0, from - 4), from));
  return isAfterMark && nodeAround(state, from, -1, ['InlineCode', 'Escape']) === null;
}

/** Escapes the text before it is inserted at the selection, so that the typing rules see only the formatting that it really has. */
function protect(text: string, type: EnteredText['type'], state: EditorState): string {
  const { from } = state.selection.main;
  let doc = Text.of(text.split('\n'));
  let note = ParsedNote.of(text);
  const insert = (protections: readonly Protection[]): boolean => {
    if (protections.length === 0) return false;
    doc = ChangeSet.of(protections, doc.length).apply(doc);
    note = ParsedNote.of(doc.toString());
    return true;
  };
  if (type === 'pasted') insert(visibleBackslashes(note));
  insert(numbersOutOfTurn(note, lineMarksAt(state, from).marker));
  for (let round = 0; round < maxRounds; round += 1)
    if (!insert(protectionsOf(note, { range: note.tree.topNode, isNew: () => true, type }))) break;
  if (pairsAround(state, from).some(({ open }) => open.startsWith('*'))) insert(looseStars(note));
  return doc.toString();
}

/** These would pair up with the marks of the bold or italic text that they land in. */
function looseStars(note: ParsedNote): Protection[] {
  const stars = note.textOf(note.tree.topNode).matchAll(/(?<!\s)\*|\*(?!\s)/g);
  const isText = (at: number): boolean => kindOf(note.tree.resolveInner(at, 1)).place === 'text';
  return [...stars].flatMap(({ index }) => (isText(index) ? backslashAt(index) : []));
}

/** Matches the escapes that an author of Markdown has a reason to write, at the end of a text. */
const neededEscape = /(?:\\[*_`[\]<>$~|%{\\]|(?:^|\s)\\[#+!&=^-]|^[\s>*+-]*\d+\\[.)]|[^ ]\\)$/;

/** Escapes that are far more common in shell lines, patterns and `¯\_(ツ)_/¯`, with a character on each side. */
const shellEscape = /^(?:\s\\\*[.\s]|[\s"]\\\$[A-Za-z{(]|["'^]\\\[|.\\\||.\\_\()/;

/** Doubles all hidden backslashes if any of them shows that the text is no Markdown, as in `find -exec rm {} \;`. */
function visibleBackslashes(note: ParsedNote): Protection[] {
  const escapes: TextRange[] = [];
  note.visitTouching(note.tree.topNode, ({ name, from, to }) => {
    if (name === 'Escape' || name === 'HardBreak') escapes.push({ from, to });
  });
  const isMarkdown = ({ from, to }: TextRange): boolean =>
    neededEscape.test(note.slice(from - 20, to).replace(/^.*\n/s, '')) &&
    !shellEscape.test(note.slice(from - 1, to + 1));
  return escapes.every(isMarkdown) ? [] : escapes.map(({ from }) => backslashAt(from));
}

/** In a list, pasted items take its markers. Numbers that say more than the order of the items stay, as text. */
function numbersOutOfTurn(note: ParsedNote, marker: string): Protection[] {
  const list = note.tree.topNode.firstChild?.firstChild;
  if (marker === '' || list?.name !== 'OrderedList') return [];
  const marks = listMarksOf(list);
  const first = Number.parseInt(note.textOf(marks[0] ?? list));
  const isInTurn = [1, Number.parseInt(marker), Number.parseInt(marker) + 1].includes(first);
  return isInTurn && !marks.some((mark) => isDay(mark, note)) ? [] : marks.map(({ to }) => backslashAt(to - 1));
}

/** Pasted text can also combine with what is around it, such as a star in the same paragraph or a list above. */
export const protectInContext: Extension = EditorState.transactionFilter.of((transaction) => {
  const type = transaction.effects.find((effect) => effect.is(pastedAs))?.value;
  const range = type === undefined ? null : insertedRange(transaction);
  if (type === undefined || range === null) return transaction;
  const { startState, state } = transaction;
  const isInItem = lineMarksAt(startState, startState.selection.main.from).marker !== '';
  const isNew = ({ name, from, to }: SyntaxNode): boolean =>
    !(isInItem && name === 'ListMark') && [from, to - 1].some((at) => contains(range, { from: at, to: at + 1 }));
  const changes = protectionsOf(parsedNoteOf(state), { range, isNew, type });
  return changes.length === 0 ? transaction : [transaction, { changes, sequential: true }];
});

/** Returns the longest inserted range. Any others are marks that the typing rules have added. */
function insertedRange({ changes }: Transaction): TextRange | null {
  const ranges: TextRange[] = [];
  changes.iterChangedRanges((_fromA, _toA, from, to) => ranges.push({ from, to }));
  return ranges.sort((one, other) => other.to - other.from - (one.to - one.from))[0] ?? null;
}
