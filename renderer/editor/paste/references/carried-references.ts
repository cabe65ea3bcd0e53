/**
 * A copied passage brings along what it refers to: footnotes, link definitions, its note's headings, and attachments.
 *
 * The references are adjusted after all other rules have placed the text. That covers every way to paste or drop, leaves code alone, and
 * takes no extra undo step.
 */
import {
  EditorState,
  Prec,
  type ChangeSet,
  type ChangeSpec,
  type Extension,
  type Transaction,
} from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { attachmentsIn } from '../../../../src/api/attachments/attachments.ts';
import { labelsOf } from '../../../../src/markdown/labels.ts';
import { ParsedNote } from '../../../../src/markdown/parsed-note.ts';
import type { TextRange } from '../../../../src/notes/text/text-range.ts';
import { editsOf, isCommentFreeCopy } from '../../comments/comment-free-copy.ts';
import { contains } from '../../../../src/markdown/typing/nodes.ts';
import { fullSyntaxTree } from '../../syntax/full-syntax-tree.ts';
import { readPassage, recordCopy, type ClipboardData, type CopiedPassage, type NoteOrigin } from './copied-passage.ts';
import { retargetHeadingLinks } from './heading-links.ts';
import { relabel } from './relabelling.ts';

export interface ReferenceHost {
  origin(): NoteOrigin;
  /**
   * Copies the attachments that this group lacks from `group`, and reports any failure. It calls `rename` for
   * an old photo, whose name changes when it loses its location.
   */
  fetchAttachments?(names: readonly string[], group: string, rename: (name: string, newName: string) => void): void;
}

/** The passage from the latest paste or drop, or null if the text came from another app. */
let arriving: CopiedPassage | null = null;

/** With `isLiteral`, the text lands where Markdown has no effect, so a passage arrives as the text that its note shows. */
export function beginPaste(data: ClipboardData | null, isLiteral = false): void {
  arriving = data === null || (isLiteral && data.getData('text/plain') !== '') ? null : readPassage(data);
}

/** Both filters run after those of marks and comments. */
export function carriedReferences(host: ReferenceHost): Extension {
  const record = EditorView.clipboardOutputFilter.of((text, state) => {
    recordCopy(state, text, host.origin());
    return text;
  });
  const adjustReferences = EditorState.transactionFilter.of((transaction) => {
    if (!isPaste(transaction) || isCommentFreeCopy(transaction.startState)) return transaction;
    if (!insertedText(transaction).includes('[')) return transaction;
    const { definitions = '', title = '', note } = arriving ?? {};
    const isFromOtherNote = note !== undefined && note !== host.origin().note;
    const labelled = withDefinitions(transaction, definitions, isFromOtherNote);
    return isFromOtherNote && title !== '' ? withLinksTo(labelled, title) : labelled;
  });
  const fetchAttachments = EditorView.updateListener.of(({ transactions, view }) => {
    // Text pasted into a card's field only enters the note when it is sent.
    const paste = transactions.find((each) => isPaste(each) || each.isUserEvent('comment'));
    if (paste === undefined || arriving === null) return;
    const inserted = new Set(attachmentsIn(insertedText(paste)));
    const names = attachmentsIn(`${arriving.text}\n${arriving.definitions}`).filter((name) => inserted.has(name));
    if (names.length > 0)
      host.fetchAttachments?.(names, arriving.group, (name, newName) => renameAttachment(view, name, newName));
  });
  const asMarkdown = EditorView.clipboardInputFilter.of((text) => arriving?.text ?? text);
  return [Prec.lowest(record), asMarkdown, Prec.highest(adjustReferences), fetchAttachments];
}

function renameAttachment(view: EditorView, name: string, newName: string): void {
  const changes = [...view.state.doc.toString().matchAll(new RegExp(name.replace('.', '\\.'), 'g'))].map(
    ({ index }) => ({
      from: index,
      to: index + name.length,
      insert: newName,
    }),
  );
  if (changes.length > 0) view.dispatch({ changes, filter: false });
}

const isPaste = (transaction: Transaction): boolean =>
  ['input.paste', 'input.drop', 'input.table.paste'].some((event) => transaction.isUserEvent(event));

const insertedText = ({ changes }: Transaction): string =>
  editsOf(changes)
    .map(({ text }) => text)
    .join('\n');

function withDefinitions(paste: Transaction, carried: string, isFromOtherNote: boolean): Transaction {
  if (carried === '' && !paste.newDoc.toString().includes(']:')) return paste;
  const note = noteAfter(paste);
  const { changes, missing } = relabel(note, { isPasted: insertedBy(paste.changes), carried, isFromOtherNote });
  return followedBy(paste, [changes, missing === '' ? [] : appended(paste.state, note, missing)]);
}

function withLinksTo(paste: Transaction, title: string): Transaction {
  return followedBy(paste, retargetHeadingLinks(noteAfter(paste), insertedBy(paste.changes), title));
}

const noteAfter = ({ state }: Transaction): ParsedNote => new ParsedNote(fullSyntaxTree(state), state.doc);

function followedBy(paste: Transaction, changes: ChangeSpec): Transaction {
  return paste.startState.update(paste, { changes, sequential: true, filter: false });
}

function insertedBy(changes: ChangeSet): (range: TextRange) => boolean {
  const inserted: TextRange[] = [];
  changes.iterChangedRanges((_fromA, _toA, from, to) => inserted.push({ from, to }));
  return (range) => inserted.some((each) => contains(each, range));
}

/** Definitions go at the end of the note, or before a last block that would swallow them, such as code without a closing fence. */
function appended({ doc, selection }: EditorState, note: ParsedNote, definitions: string): ChangeSpec {
  const lastFrom = doc.lineAt(note.tree.topNode.lastChild?.lastChild?.from ?? 0).from;
  const last = doc.sliceString(lastFrom);
  const isSwallowed = labelsOf(ParsedNote.of(`${last}\n\n${definitions}`)).definitions.every(
    ({ from }) => from < last.length,
  );
  if (isSwallowed) return { from: lastFrom, insert: `\n${definitions}\n\n` };
  const endsWithFreeLine = last.endsWith('\n') && selection.main.to < doc.length;
  return { from: doc.length, insert: endsWithFreeLine ? `\n${definitions}\n` : `\n\n${definitions}` };
}
