/**
 * In Markdown, a line's kind depends on the lines above it: text above a horizontal rule becomes a heading, text after
 * a table becomes a row, and an item that loses its parent becomes code. If an edit would change the next line's kind,
 * we also add a blank line or remove indentation, provided the parser confirms that this helps. Deleting a heading
 * deletes its underline. `keep-marks.ts` explains the examples.
 *
 *     '‸⏎---' "a" → 'a‸⏎⏎---'
 *     '‸- a⏎‸    - b' Backspace → '- ‸b'
 *     'a‸⏎===' Backspace → '‸'
 */
import { EditorState, Transaction } from '@codemirror/state';
import type { ChangeDesc, ChangeSpec, Extension, Line, TransactionSpec } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { headingNodes, isOneOf, itemsAndQuotes, underlinedHeadings, type NodeNames } from '../node-kinds.ts';
import { frameAt, underlineOf } from './frames.ts';
import { blankLineOf, isBlankOrEmptyQuote, lineMarksAt } from './line-marks.ts';
import { continuesWord, isParsed, isTextKey, nodeAround } from './nodes.ts';

const blocks: NodeNames = [
  'Paragraph',
  'Task',
  'Table',
  'FencedCode',
  'CodeBlock',
  'HorizontalRule',
  'LinkReference',
  ...headingNodes,
];
const fenced: NodeNames = ['BlockFormula', 'Comment'];

/** The maximum number of lines checked below a change. */
export const checkedLines = 100;
/** The maximum number of failed repairs, limited because each attempt reparses the text. */
const maxFailures = 3;

export const preserveNodeKinds: Extension = EditorState.transactionFilter.of((transaction) => {
  if (!isTextKey(transaction) || continuesWord(transaction)) return transaction;
  const { startState, changes } = transaction;
  const specs: TransactionSpec[] = [];
  let { state } = transaction;
  let mapping = changes;
  let failures = 0;
  for (const line of linesAfterChanges(transaction)) {
    const isKept = checkOf(transaction, line);
    if (isKept(state, mapping)) continue;
    const repair = repairOf(startState, line, state, mapping, isKept);
    if (repair === undefined) {
      failures += 1;
      if (failures === maxFailures) break;
      continue;
    }
    specs.push({ changes: repair.changes, sequential: true });
    ({ state } = repair);
    mapping = mapping.compose(repair.changes);
  }
  if (specs.length === 0) return transaction;
  if (!state.doc.eq(startState.doc)) return [transaction, ...specs];
  // The deleted line is needed, so just move the cursor past it.
  return { selection: transaction.newSelection, scrollIntoView: true };
});

/** Tests whether a line has kept its kind in a later state. `mapping` maps the text before the keystroke to that state. */
type KindCheck = (state: EditorState, mapping: ChangeDesc) => boolean;

/** Returns the first change that restores a line's kind. An underline that has lost its heading is deleted. */
function repairOf(
  before: EditorState,
  line: Line,
  state: EditorState,
  mapping: ChangeDesc,
  isKept: KindCheck,
): Transaction | undefined {
  const underline = underlineOf(before, line);
  if (underline !== null) return withoutLine(state, mapping.mapPos(underline.from, 1));
  return repairsOf(before, line, state, mapping).find((each) => isKept(each.state, mapping.composeDesc(each.changes)));
}

/** A replaced range, and the number of lines of the new text. */
type ChangedRange = TextRange & { readonly lines: number };

/**
 * A command with more changes than this is trusted to get its own lines right, so only the lines after them all are
 * checked.
 */
const maxSeparateChanges = 4;

/** Returns the lines whose kind may have changed, in order. They are lines of the text before the transaction. */
function linesAfterChanges(transaction: Transaction): Line[] {
  const ranges: ChangedRange[] = [];
  transaction.changes.iterChanges((from, to, _from, _to, { lines }) => ranges.push({ from, to, lines }));
  const asOne = ranges.slice(-1).map((last) => ({ ...last, from: ranges[0]?.from ?? last.from }));
  const lines = (ranges.length > maxSeparateChanges ? asOne : ranges).flatMap((range) =>
    linesAfter(transaction, range),
  );
  const byNumber = new Map(lines.map((line) => [line.number, line]));
  return [...byNumber.values()].sort((one, other) => one.from - other.from);
}

/** Returns the first line with text after a change, and the next ones if these may now be in other items or quotes. */
function linesAfter(transaction: Transaction, { from, to, lines }: ChangedRange): Line[] {
  const { startState, changes } = transaction;
  const { doc } = startState;
  const { line: first, marker, textFrom } = lineMarksAt(startState, to);
  const isTypedInItem = from === to && marker !== '';
  // New lines, and changed marks of a line, can begin or end an item or a quote.
  let mayChangeParents = lines > 1 || (from <= textFrom && !isTypedInItem);
  let needsFirstLine = true;
  const found: Line[] = [];
  const last = Math.min(doc.lines, first.number + checkedLines);
  for (let { number } = first; number <= last && (needsFirstLine || mayChangeParents); number += 1) {
    const line = doc.line(number);
    if (line.to <= to || isBlankOrEmptyQuote(line)) continue;
    if (hasItsMarks(transaction, line, to)) found.push(line);
    else if (line.from <= to) continue;
    // Below a blank line, a line without indentation ends all items and quotes.
    mayChangeParents &&= needsFirstLine || /^\s/.test(line.text) || doc.line(number - 1).length > 0;
    needsFirstLine &&= changes.touchesRange(line.from, line.to) !== false;
  }
  return found;
}

/** True if the marks of a line lie after `position` and are still there after the transaction. */
function hasItsMarks({ startState, changes, newDoc }: Transaction, line: Line, position: number): boolean {
  const underline = underlineOf(startState, line);
  const { from, to } = underline ?? {
    from: line.from,
    to: Math.max(lineMarksAt(startState, line.from).textFrom, line.from + 1),
  };
  const start = changes.mapPos(from, 1);
  if (from < position || start >= changes.mapPos(line.to, -1)) return false;
  const isAtStart = underline !== null || newDoc.lineAt(start).from === start;
  return isAtStart && newDoc.sliceString(start, start + to - from) === startState.sliceDoc(from, to);
}

/** Returns a test of whether a line before the transaction has the same kind in a later state. */
function checkOf(transaction: Transaction, line: Line): KindCheck {
  const { startState } = transaction;
  // Deleting the blank line above a paragraph is the first step to join the paragraph to the item above.
  const mayJoin = /^delete\.(?:back|for)ward$/.test(transaction.annotation(Transaction.userEvent) ?? '');
  const isStrict = !mayJoin && blockOf(startState, line)?.from === line.from;
  const kind = kindOf(startState, line, isStrict);
  const underline = underlineOf(startState, line);
  return (state, mapping) => {
    const moved = state.doc.lineAt(mapping.mapPos((underline ?? line).from, 1));
    if (!isParsed(startState, line.to) || !isParsed(state, moved.to)) return true;
    if (kindOf(state, moved, isStrict) !== kind) return false;
    // An underline directly below a table would turn all its rows into a heading.
    const heading = underline === null ? null : blockOf(state, moved);
    return heading === null || frameAt(startState, mapping.invertedDesc.mapPos(heading.from, 1))?.name !== 'Table';
  };
}

/**
 * Returns candidate changes for restoring a line's kind, smallest first. A table or code block is repaired at its
 * start.
 */
function repairsOf(before: EditorState, line: Line, state: EditorState, mapping: ChangeDesc): Transaction[] {
  const first = frameAt(before, line.from)?.first ?? line;
  const start = mapping.mapPos(first.from, 1);
  if (state.doc.lineAt(start).from !== start) return [];
  const blankLine = { from: start, insert: `${blankLineOf(lineMarksAt(before, first.from))}\n` };
  const belowText = outdent(state, start, depthAbove(state, start));
  const atMargin = outdent(state, start, 0);
  return [belowText, blankLine, [blankLine, belowText], atMargin, [blankLine, atMargin]]
    .map((changes) => state.update({ changes, filter: false }))
    .filter(({ docChanged }) => docChanged);
}

function withoutLine(state: EditorState, position: number): Transaction {
  const { from, to } = state.doc.lineAt(position);
  return state.update({ changes: { from: Math.max(0, from - 1), to }, filter: false });
}

/** An inline formula or comment doesn't count as a block. */
function blockOf(state: EditorState, { from, text }: Line): ReturnType<typeof nodeAround> {
  const isFenced = isOneOf(frameAt(state, from)?.name, fenced);
  return nodeAround(state, from + text.trimEnd().length, -1, isFenced ? fenced : blocks);
}

/**
 * Returns an opaque key for a line's kind. With `isStrict`, it also reflects whether an unmarked line continues an item
 * or quote.
 */
function kindOf(state: EditorState, line: Line, isStrict: boolean): string {
  const { marker } = lineMarksAt(state, line.from);
  const block = blockOf(state, line);
  const isInside = isStrict && isOneOf(block?.parent?.name, itemsAndQuotes);
  const name = block?.name === 'Task' ? 'Paragraph' : (block?.name ?? '');
  const isUnderlined = isOneOf(name, underlinedHeadings);
  // Tables and headings must not absorb the lines above, and a heading would expose a task's checkbox.
  const isStart = block !== null && (name === 'Table' || isUnderlined) && block.from >= line.from;
  const showsBox = isUnderlined && /^\[[ xX]\]\s/.test(state.sliceDoc(block?.from, (block?.from ?? 0) + 4));
  return `${marker !== ''} ${name} ${isStart} ${showsBox} ${isInside}`;
}

const depthOf = ({ text }: Line): number => text.search(/[^\s>]|$/);

/** The indentation of the text above the line at `start`. */
function depthAbove({ doc }: EditorState, start: number): number {
  let above = doc.lineAt(start).number - 1;
  while (above > 0 && isBlankOrEmptyQuote(doc.line(above))) above -= 1;
  return above > 0 ? depthOf(doc.line(above)) : 0;
}

/** Moves the line at `start`, and the lines that are at least as deep, to the indentation `depth`. */
function outdent({ doc }: EditorState, start: number, depth: number): ChangeSpec {
  const first = doc.lineAt(start);
  const to = depthOf(first);
  const from = Math.max(/^[\s>]*> ?|^/.exec(first.text)?.[0].length ?? 0, depth);
  const changes: ChangeSpec[] = [];
  for (let { number } = first; number <= doc.lines && from < to; number += 1) {
    const line = doc.line(number);
    if (isBlankOrEmptyQuote(line)) continue;
    if (depthOf(line) < to || line.text.slice(from, to).trim() !== '') break;
    changes.push({ from: line.from + from, to: line.from + to });
  }
  return changes;
}
