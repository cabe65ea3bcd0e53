/** The exceptions to `keep-marks.ts`: edits that are meant for the Markdown itself. That file explains the examples. */
import type { EditorState, Transaction } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { frameAt, type Frame } from './frames.ts';
import type { KeyEdit } from './key-edit.ts';
import { lineMarksAt } from './line-marks.ts';
import { contains } from './nodes.ts';
import { addressOf, pairsAround } from './pairs.ts';
import { isJustTyped } from './typing-state.ts';

/** Whether the edit must be applied verbatim. */
export function isSourceEdit(state: EditorState, edit: KeyEdit): boolean {
  if (replacesWholeNote(state, edit)) return true;
  const frame = frameAt(state, edit.from);
  if (frame !== null && frame.name !== 'Table') return isTypingFence(state, frame, edit);
  if (frame !== null && isTypingRowOfDashes(state, frame)) return true;
  if (pastesWholeLine(state, edit)) return frame === null || isRowOfBody(state, frame, edit);
  return editsHeadingMark(state, edit);
}

/**
 * Replacing the whole note keeps no marks.
 *
 *     '‸# **a**‸' "b" → 'b‸'
 */
function replacesWholeNote(state: EditorState, { from, to }: KeyEdit): boolean {
  return from === 0 && to === state.doc.length && !state.selection.main.empty;
}

/**
 * A person who has just typed the first or last line of a frame may continue that line.
 *
 *     '‸' "***a" → '***a‸'
 */
function isTypingFence(state: EditorState, frame: Frame, { to, text }: KeyEdit): boolean {
  const { head } = state.selection.main;
  const isAfterFence = head === frame.first.to || head === frame.last.to;
  return isAfterFence && isJustTyped(state, to) && !text.includes('\n');
}

/**
 * The cursor cannot move into the second line of a table. It is there only while a person types that line.
 *
 *     '|a|⏎‸' "|--|" → '|a|⏎|--|‸'
 */
function isTypingRowOfDashes(state: EditorState, table: Frame): boolean {
  const { head } = state.selection.main;
  return isJustTyped(state, head) && state.doc.lineAt(head).number === table.first.number + 1;
}

/**
 * Detects a line-wise paste. With nothing selected, CodeMirror copies the whole line, and later pastes it above the
 * cursor's line.
 */
function pastesWholeLine(state: EditorState, { from, to, text, event }: KeyEdit): boolean {
  const isAboveCursor = to === state.doc.lineAt(from).from && from !== state.selection.main.head;
  return event === 'input.paste' && isAboveCursor && text.endsWith('\n');
}

/** A whole line can only be pasted into a table if it is a row, and only below the delimiter row. */
function isRowOfBody(state: EditorState, table: Frame, { from, text }: KeyEdit): boolean {
  return text.startsWith('|') && state.doc.lineAt(from).number > table.first.number + 1;
}

function editsHeadingMark(state: EditorState, edit: KeyEdit): boolean {
  const { heading, textFrom } = lineMarksAt(state, edit.from);
  if (heading === '') return false;
  const from = textFrom - heading.length;
  if (heading.startsWith('[')) return editsName({ from: from + '[!'.length, to: from + heading.indexOf(']') }, edit);
  return editsLevel({ from, to: textFrom - ' '.length }, edit);
}

/**
 * A callout's type or a footnote's label can be edited as long as it remains one word.
 *
 *     '> [!ti‸] a' "p" → '> [!tip‸] a'
 */
function editsName(name: TextRange, edit: KeyEdit): boolean {
  if (!contains(name, edit)) return false;
  return edit.text === '' ? !contains(edit, name) : /^[\p{L}\p{N}_-]+$/u.test(edit.text);
}

/**
 * A heading's level can be edited as long as one `#` remains. Other characters go into its text.
 *
 *     '#‸ a' "#" → '##‸ a'
 *     '##‸ a' Backspace → '#‸ a'
 *     '#‸ a' "b" → '# b‸a'
 */
function editsLevel(level: TextRange, edit: KeyEdit): boolean {
  if (!contains(level, edit)) return false;
  return edit.text === '' ? !contains(edit, level) : edit.text === '#';
}

/**
 * Deleting part of the label in `[text][label]` would break the link, so the label is selected instead, ready to be
 * retyped. Returns the label, or null if the edit is harmless.
 *
 *     '[a][hut‸]⏎⏎[hut]: x.org' Backspace → '[a][‸hut‸]⏎⏎[hut]: x.org'
 */
export function brokenLabel(transaction: Transaction, edit: KeyEdit): TextRange | null {
  const { startState } = transaction;
  const link = pairsAround(startState, edit.from).at(-1);
  const label = link?.close.includes('][') === true ? addressOf(link) : null;
  if (label === null || !contains(label, edit) || edit.text !== '' || isJustTyped(startState, edit.to)) return null;
  const isStillLink = pairsAround(transaction.state, edit.from).at(-1)?.from === link?.from;
  return isStillLink ? null : label;
}
