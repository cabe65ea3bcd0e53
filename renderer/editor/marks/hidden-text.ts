/**
 * Enforces one rule: hidden text only changes if the user has visibly chosen it.
 *
 * | kind      | hidden text                         | chosen by                                      |
 * | --------- | ----------------------------------- | ---------------------------------------------- |
 * | `fold`    | the lines after a `…`               | a selection that includes the `…`              |
 * | `address` | a link's target                     | the cursor in the link, which reveals it       |
 * | `drawing` | the source of a formula or diagram  | the cursor in the drawing, which reveals it    |
 * | `file`    | the URL of an image or attachment   | nothing: it can only be deleted or moved whole |
 * | `comment` | a comment mark                      | nothing: it can only be deleted or moved whole |
 *
 * Keys, commands, drops, replacements and IMEs all produce transactions, and `protectHiddenText` filters them last, so no
 * command needs to know the rule. Find uses `hiddenTextAt` to skip matches. Marks such as `**` are handled by
 * `keep-marks.ts`.
 */
import { EditorState, Prec, StateEffect, Transaction } from '@codemirror/state';
import type { ChangeSet, Extension, StateEffectType } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import { attachmentAt } from '../../../src/api/attachments/attachments.ts';
import { diagramSourceOf } from '../../../src/markdown/diagrams.ts';
import { hiddenMarksOf } from '../../../src/markdown/hidden-marks.ts';
import { urlNodeOf, linkTextOf } from '../../../src/markdown/parsed-note.ts';
import type { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { lineMarksAt } from '../../../src/markdown/typing/line-marks.ts';
import { contains } from '../../../src/markdown/typing/nodes.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { typingState } from '../../../src/markdown/typing/typing-state.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { foldsTouching } from './folds.ts';

export interface HiddenText extends TextRange {
  readonly kind: 'fold' | 'address' | 'drawing' | 'file' | 'comment';
  /** The link or the drawing that the text belongs to. */
  readonly owner: TextRange;
}

/** Returns the hidden ranges, other than folds, that strictly contain `position`. */
export function hiddenTextAt(state: EditorState, position: number): HiddenText[] {
  const note = parsedNoteOf(state);
  const found: HiddenText[] = [];
  for (let node: SyntaxNode | null = note.tree.resolveInner(position); node !== null; node = node.parent) {
    const hidden = hiddenTextOf(node, note);
    if (hidden !== null && hidden.from < position && position < hidden.to) found.push(hidden);
  }
  return found;
}

/**
 * Whether the user has chosen the hidden text. After typing a space at the end of a formula, they are still editing it.
 *
 *     '$a‸$' " + b" → '$a + b‸$'
 */
export function isHiddenTextSelected(state: EditorState, { kind, owner }: HiddenText): boolean {
  const { main } = state.selection;
  if (kind === 'fold') return contains(main, owner);
  const isWritingOn = state.field(typingState, false)?.styles.includes('$') === true;
  if (kind === 'drawing' && isWritingOn && /^ +$/.test(state.sliceDoc(owner.to, main.from))) return true;
  return (kind === 'address' || kind === 'drawing') && main.from <= owner.to && owner.from <= main.to;
}

/** Opens the fold after the given line number. Unlike a position, that is also valid in a copy without comments. */
export const revealFold: StateEffectType<number> = StateEffect.define();

export const replacementEvent = 'input.replacement';

export const restoreEvent = 'put-back';

/**
 * Exempt events, whose changes the user has already seen on a card or in See changes. They only add or remove whole
 * comment marks.
 */
const reviewedEvents = ['comment', restoreEvent];

/**
 * Refuses a change that breaks the rule. A fold opens instead, so that the same key works the second time.
 *
 *     '# a‸⏎b' Fold Delete → '# a‸⏎b'
 *     '# a‸⏎b' Fold Delete Delete → '# a‸b'
 *     '# a‸⏎b⏎# c' Fold Shift-ArrowRight Delete → '# a‸c'
 */
export const protectHiddenText: Extension = Prec.highest(
  EditorState.transactionFilter.of((transaction) => {
    if (!transaction.docChanged || transaction.annotation(Transaction.remote) === true) return transaction;
    if (reviewedEvents.some((event) => transaction.isUserEvent(event))) return transaction;
    const harmed = harmedTexts(transaction);
    if (harmed.length === 0) return transaction;
    const { doc } = transaction.startState;
    const folds = harmed.filter(({ kind }) => kind === 'fold');
    return { effects: folds.map(({ from }) => revealFold.of(doc.lineAt(from).number)) };
  }),
);

/** Returns a fold's new start if the transaction moved it along with its first line, or null otherwise. */
export function movedFoldStart({ startState, changes }: Transaction, fold: TextRange): number | null {
  const line = startState.doc.lineAt(fold.from);
  const { textFrom } = lineMarksAt(startState, line.from);
  const moved = startState.sliceDoc(textFrom, fold.to).trimEnd();
  const edits = replacementsOf(changes);
  if (!edits.some((edit) => contains(edit, { from: textFrom, to: textFrom + moved.length }))) return null;
  const target = edits.find(({ text }) => text.includes(moved));
  return target === undefined ? null : target.newFrom + target.text.indexOf(moved) + fold.from - textFrom;
}

interface TextReplacement extends TextRange {
  readonly text: string;
  readonly newFrom: number;
}

function replacementsOf(changes: ChangeSet): TextReplacement[] {
  const edits: TextReplacement[] = [];
  changes.iterChanges((from, to, newFrom, _newTo, text) => edits.push({ from, to, newFrom, text: text.toString() }));
  return edits;
}

function harmedTexts(transaction: Transaction): HiddenText[] {
  const { startState: state, changes } = transaction;
  return replacementsOf(changes).flatMap((edit) => {
    const ends = edit.from === edit.to ? [edit.from] : [edit.from, edit.to];
    const cut = ends.flatMap((end) => hiddenTextAt(state, end));
    const folds = foldsTouching(state, edit)
      .filter((fold) => removesFromFold(transaction, edit, fold))
      .map((fold): HiddenText => ({ ...fold, kind: 'fold', owner: fold }));
    return [...cut, ...folds].filter((hidden) => !isHiddenTextSelected(state, hidden) && !isLayout(state, edit));
  });
}

/**
 * Insertions are harmless, and open the fold. Deleting the line break after a fold counts, as it would hide the next
 * line.
 */
function removesFromFold(transaction: Transaction, edit: TextReplacement, fold: TextRange): boolean {
  if (edit.from === edit.to || edit.to <= fold.from) return false;
  // The find bar's count includes matches in folds, so the user knows about them.
  if (transaction.isUserEvent(replacementEvent)) return false;
  if (edit.from < fold.to) return movedFoldStart(transaction, fold) === null;
  return edit.newFrom < transaction.newDoc.lineAt(edit.newFrom).to;
}

/** Whether an edit only changes indentation and markers, which hidden lines need in order to follow their item or quote. */
function isLayout(state: EditorState, { from, to, text }: TextReplacement): boolean {
  const { line, textFrom } = lineMarksAt(state, from);
  const indentationTo = line.from + line.text.search(/[^\s>]|$/);
  return to <= Math.max(textFrom, indentationTo) && !/\p{L}/u.test(text);
}

function hiddenTextOf(node: SyntaxNode, note: ParsedNote): HiddenText | null {
  const hidden = (kind: HiddenText['kind'], { from, to }: TextRange): HiddenText => ({ kind, from, to, owner: node });
  switch (node.name) {
    case 'PassageMark':
    case 'CriticComment':
      return hidden('comment', node);
    case 'InlineFormula':
    case 'BlockFormula':
      return hidden('drawing', node);
    case 'FencedCode':
      return diagramSourceOf(node, note) === null ? null : hidden('drawing', node);
    case 'NoteLink': {
      const [target] = hiddenMarksOf(node, note);
      return target === undefined ? null : hidden('address', target);
    }
    case 'Link':
    case 'Image':
    case 'LinkReference': {
      const address = urlNodeOf(node);
      const kind = kindOfAddress(node, note);
      return address === null || kind === null ? null : hidden(kind, address);
    }
    default:
      return null;
  }
}

/**
 * Definitions and links without text show their URL. An attachment's URL is protected anyway, as it isn't
 * human-readable.
 */
function kindOfAddress(link: SyntaxNode, note: ParsedNote): 'file' | 'address' | null {
  const isFile = attachmentAt(note.destinationOf(link)?.address ?? '') !== null;
  if (link.name === 'LinkReference') return isFile ? 'address' : null;
  if (isFile) return 'file';
  return note.textOf(linkTextOf(link)) === '' ? null : 'address';
}
