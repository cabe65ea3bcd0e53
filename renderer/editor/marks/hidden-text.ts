/**
 * The one rule for hidden text: it changes only if the person has visibly chosen it.
 *
 * | kind      | hidden text                                   | chosen by                                   |
 * | --------- | --------------------------------------------- | ------------------------------------------- |
 * | `fold`    | the lines after a `…`                        | a selection that includes the `…`           |
 * | `address` | the target of a link                          | the cursor in the link, which shows it      |
 * | `drawing` | the source of a formula or a diagram          | the cursor in the drawing, which shows it   |
 * | `file`    | the address of a picture or an attached file  | nothing: it goes or moves only as a whole   |
 * | `comment` | a mark of a comment                           | nothing: it goes or moves only as a whole   |
 *
 * Keys, commands, drops, replacements and input methods all end in a transaction, and `keepHiddenText` sees each one last. So no
 * command needs to know the rule. Find asks `hiddenTextAt` which hits to leave out. Marks such as `**` are the job of `keep-marks.ts`.
 */
import { syntaxTree } from '@codemirror/language';
import { EditorState, Prec, StateEffect, Transaction } from '@codemirror/state';
import type { ChangeSet, Extension, StateEffectType } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import { attachmentAt } from '../../../src/api/attachments/attachments.ts';
import { diagramSourceOf } from '../../../src/notes/markdown/diagrams.ts';
import { hiddenMarksOf } from '../../../src/notes/markdown/hidden-marks.ts';
import { addressNodeOf, linkTextOf } from '../../../src/notes/markdown/parsed-note.ts';
import type { ParsedNote, SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { lineMarksAt } from '../../../src/notes/typing/line-marks.ts';
import { contains } from '../../../src/notes/typing/nodes.ts';
import { parsedNoteOf } from '../../../src/notes/typing/syntax.ts';
import { typingState } from '../../../src/notes/typing/typing-state.ts';
import { foldsTouching } from './folds.ts';

export interface HiddenText extends SourceRange {
  readonly kind: 'fold' | 'address' | 'drawing' | 'file' | 'comment';
  /** The link or the drawing that the text belongs to. */
  readonly owner: SourceRange;
}

/** Returns the hidden texts, other than folds, that have a position between their ends. */
export function hiddenTextAt(state: EditorState, position: number): HiddenText[] {
  const note = parsedNoteOf(state);
  const found: HiddenText[] = [];
  for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(position); node !== null; node = node.parent) {
    const hidden = hiddenTextOf(node, note);
    if (hidden !== null && hidden.from < position && position < hidden.to) found.push(hidden);
  }
  return found;
}

/**
 * A person who has typed a space at the end of a formula is still writing it.
 *
 *     '$a‸$' " + b" → '$a + b‸$'
 */
export function isChosen(state: EditorState, { kind, owner }: HiddenText): boolean {
  const { main } = state.selection;
  if (kind === 'fold') return contains(main, owner);
  const isWritingOn = state.field(typingState, false)?.styles.includes('$') === true;
  if (kind === 'drawing' && isWritingOn && /^ +$/.test(state.sliceDoc(owner.to, main.from))) return true;
  return (kind === 'address' || kind === 'drawing') && main.from <= owner.to && owner.from <= main.to;
}

/** Opens the fold after the line with this number. Unlike a position, the number also holds in a copy without comments. */
export const revealFold: StateEffectType<number> = StateEffect.define();

export const replacementEvent = 'input.replacement';

export const restoreEvent = 'put-back';

/** A card, or the changes view, has shown the Markdown that these events change. They add and remove only whole marks of comments. */
const reviewedEvents = ['comment', restoreEvent];

/**
 * Refuses a change that breaks the rule. A fold opens instead, so that the same key works the second time.
 *
 *     '# a‸⏎b' Fold Delete → '# a‸⏎b'
 *     '# a‸⏎b' Fold Delete Delete → '# a‸b'
 *     '# a‸⏎b⏎# c' Fold Shift-ArrowRight Delete → '# a‸c'
 */
export const keepHiddenText: Extension = Prec.highest(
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

/** Returns the position of a fold's start after a change that has moved the fold with its first line, or else null. */
export function movedFoldStart({ startState, changes }: Transaction, fold: SourceRange): number | null {
  const line = startState.doc.lineAt(fold.from);
  const { textFrom } = lineMarksAt(startState, line.from);
  const moved = startState.sliceDoc(textFrom, fold.to).trimEnd();
  const edits = replacementsOf(changes);
  if (!edits.some((edit) => contains(edit, { from: textFrom, to: textFrom + moved.length }))) return null;
  const target = edits.find(({ text }) => text.includes(moved));
  return target === undefined ? null : target.newFrom + target.text.indexOf(moved) + fold.from - textFrom;
}

interface TextReplacement extends SourceRange {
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
    return [...cut, ...folds].filter((hidden) => !isChosen(state, hidden) && !isLayout(state, edit));
  });
}

/** New text destroys nothing, and opens its fold. The line break after a fold keeps the next line out of the hidden one. */
function removesFromFold(transaction: Transaction, edit: TextReplacement, fold: SourceRange): boolean {
  if (edit.from === edit.to || edit.to <= fold.from) return false;
  // The find bar has counted the hits in folds.
  if (transaction.isUserEvent(replacementEvent)) return false;
  if (edit.from < fold.to) return movedFoldStart(transaction, fold) === null;
  return edit.newFrom < transaction.newDoc.lineAt(edit.newFrom).to;
}

/** Hidden lines follow their item or quote, so their indentation and markers may change. */
function isLayout(state: EditorState, { from, to, text }: TextReplacement): boolean {
  const { line, textFrom } = lineMarksAt(state, from);
  const indentationTo = line.from + line.text.search(/[^\s>]|$/);
  return to <= Math.max(textFrom, indentationTo) && !/\p{L}/u.test(text);
}

function hiddenTextOf(node: SyntaxNode, note: ParsedNote): HiddenText | null {
  const hidden = (kind: HiddenText['kind'], { from, to }: SourceRange): HiddenText => ({ kind, from, to, owner: node });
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
      const address = addressNodeOf(node);
      const kind = kindOfAddress(node, note);
      return address === null || kind === null ? null : hidden(kind, address);
    }
    default:
      return null;
  }
}

/** A definition and a link without text show their address. But nobody can read the address of a file. */
function kindOfAddress(link: SyntaxNode, note: ParsedNote): 'file' | 'address' | null {
  const isFile = attachmentAt(note.destinationOf(link)?.address ?? '') !== null;
  if (link.name === 'LinkReference') return isFile ? 'address' : null;
  if (isFile) return 'file';
  return note.textOf(linkTextOf(link)) === '' ? null : 'address';
}
