/**
 * Keeps comments off the clipboard, since it may be pasted into other apps. A cut thread is restored when its passage
 * is pasted.
 */
import { EditorState, Prec } from '@codemirror/state';
import type { ChangeSpec, Extension, Transaction, TransactionSpec } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { CommentFreeText } from '../../../src/text/comment-free-text.ts';
import { firstIndex } from '../../../src/text/indexed-changes.ts';
import { criticMarksBetween, criticMarksOf } from '../../../src/markdown/note-comments.ts';
import { marksOfPlace, type ThreadOccurrence } from '../../../src/text/comment-threads.ts';
import { withoutCriticMarks, type CriticMark } from '../../../src/notes/text/critic-marks.ts';
import { inlineTexts } from '../../../src/markdown/typing/inline-text.ts';
import { isInCode, subtractRanges } from '../../../src/markdown/typing/nodes.ts';
import { runsInLines } from '../../../src/markdown/typing/runs.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { holdOf } from '../suggesting/mode-state.ts';
import { isCommentFreeCopy } from './comment-free-copy.ts';
import { threadsField, threadsIn } from './threads.ts';

/** Locates a position in the cut text by content, because pasting may change indentation and line marks. */
interface Anchor {
  readonly words: string;
  /** The number of earlier occurrences of `words` in the cut text. */
  readonly earlier: number;
}

interface CutThread {
  readonly start: string;
  readonly tail: string;
  readonly first: Anchor;
  readonly last: Anchor;
}

/** Module-level state, because all notes share the clipboard. */
let cutThreads: readonly CutThread[] = [];
let copiedLetters = '';

interface LastCut {
  readonly cutThreads: readonly CutThread[];
  readonly copiedLetters: string;
}

export const lastCutMemory = {
  save: (): LastCut | null => (cutThreads.length > 0 ? { cutThreads, copiedLetters } : null),
  restore(saved: LastCut): void {
    ({ cutThreads, copiedLetters } = saved);
  },
};

const withoutComments = EditorView.clipboardOutputFilter.of((text, state) => {
  cutThreads = [];
  const { main } = state.selection;
  const marks = runsInLines(state, main).flatMap((run) => run.marks);
  const copied = marks.filter(({ from, to }) => main.empty || (from >= main.from && to <= main.to));
  let bare = '';
  let done = 0;
  for (const { source } of copied) {
    const at = text.indexOf(source, done);
    if (at >= 0) {
      bare += text.slice(done, at);
      done = at + source.length;
    }
  }
  bare += text.slice(done);
  copiedLetters = lettersOf(bare);
  return bare;
});

/**
 * Strips everything that a paste may add or drop: list markers, checkboxes, line breaks in cells, and the URLs of split
 * links.
 */
const lettersOf = (text: string): string => text.replace(/<br>|\[[xX]\]|\]\([^)]*\)|\P{L}/gu, '');

/** Whether the transaction pastes our own text. Another app may have overwritten the clipboard since the cut. */
function pastesCopy(transaction: Transaction): boolean {
  let text = '';
  transaction.changes.iterChanges((_fromA, _toA, _fromB, _toB, inserted) => (text += inserted.toString()));
  return transaction.isUserEvent('input.paste') && lettersOf(text) === copiedLetters;
}

const moveThreads = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.docChanged || isCommentFreeCopy(transaction.startState)) return transaction;
  // A suggestion to move text leaves its threads where they are.
  if (holdOf(transaction.startState) !== null) return transaction;
  const isDrag = transaction.isUserEvent('move.drop');
  const specs: TransactionSpec[] = [];
  if (isDrag || transaction.isUserEvent('delete.cut')) specs.push({ changes: cut(transaction), sequential: true });
  if (cutThreads.length > 0 && (isDrag || pastesCopy(transaction))) {
    const { state, changes } = transaction;
    const removal = state.changes(specs[0]?.changes);
    const present = isDrag ? [] : threadsIn(state).flatMap(({ comments }) => comments.map(({ source }) => source));
    const threads = cutThreads.filter(({ tail }) => !present.some((source) => tail.includes(source)));
    const marks: ChangeSpec[] = [];
    changes.iterChangedRanges((_from, _to, from, to) => marks.push(pasted(state, { from, to }, threads)));
    if (isDrag) cutThreads = [];
    // If the drop target cannot hold the threads, leave them where they are.
    if (isDrag && state.changes(marks).empty) return transaction;
    const insertion = state.changes(marks).map(removal);
    specs.push({ changes: insertion, selection: state.selection.map(removal).map(insertion, 1), sequential: true });
  }
  return specs.length === 0 ? transaction : [transaction, ...specs];
});

/** Remembers the threads whose whole passage is cut. Returns changes that remove their marks from the new document. */
function cut({ startState: state, changes }: Transaction): ChangeSpec {
  if (state.field(threadsField) === null) return [];
  const removed: TextRange[] = [];
  changes.iterChangedRanges((from, to) => void (from < to && removed.push({ from, to })));
  const marksIn = (range: TextRange): CriticMark[] => criticMarksBetween(parsedNoteOf(state), range);
  const places = threadsIn(state)
    .flatMap((thread) => thread.places)
    .filter((place) => {
      const texts = inlineTexts(state, place).flatMap((text) => subtractRanges(text, marksIn(text)));
      return texts.length > 0 && texts.every((text) => subtractRanges(text, removed).length === 0);
    });
  const anchorOf = anchorsFrom(state, removed[0]?.from ?? 0);
  cutThreads = places.map((place) => cutThread(state, place, anchorOf));
  return places
    .flatMap(marksOfPlace)
    .flatMap((mark) => subtractRanges(mark, removed))
    .map(({ from, to }) => ({ from: changes.mapPos(from, 1), to: changes.mapPos(to, -1) }));
}

/** Returns a function that describes a range of the text that is cut from `start` on. */
function anchorsFrom(state: EditorState, start: number): (range: TextRange) => Anchor {
  const bare = new CommentFreeText(state.sliceDoc(), criticMarksOf(parsedNoteOf(state)));
  const offset = bare.positionOf(start);
  const occurrencesOf = occurrencesIn(bare.text.slice(offset));
  return ({ from, to }) => {
    const words = withoutCriticMarks(state.sliceDoc(from, to)).trim();
    const end = bare.positionOf(from) - offset;
    return { words, earlier: firstIndex(occurrencesOf(words), (at) => at + Math.max(1, words.length) > end) };
  };
}

/** Returns a function that finds all occurrences of some words, searching only once for the same ones. */
function occurrencesIn(text: string): (words: string) => readonly number[] {
  const known = new Map<string, number[]>();
  return (words) => {
    const found = known.get(words) ?? [];
    if (known.has(words)) return found;
    known.set(words, found);
    for (let at = text.indexOf(words); at >= 0 && at < text.length; at = text.indexOf(words, at + (words.length || 1)))
      found.push(at);
    return found;
  };
}

function cutThread(state: EditorState, place: ThreadOccurrence, anchorOf: (range: TextRange) => Anchor): CutThread {
  const texts = inlineTexts(state, place);
  const tail = place.tail.map(({ source }) => source).join('');
  return {
    start: place.start?.source ?? '',
    tail,
    first: anchorOf(texts[0] ?? place),
    last: anchorOf(texts.at(-1) ?? place),
  };
}

function pasted(state: EditorState, range: TextRange, threads: readonly CutThread[]): ChangeSpec {
  const occurrencesOf = occurrencesIn(state.sliceDoc(range.from, range.to));
  const find = ({ words, earlier }: Anchor): number | null => {
    const at = occurrencesOf(words)[earlier];
    return at === undefined ? null : range.from + at;
  };
  const found = threads.flatMap((thread) => {
    const from = find(thread.first);
    const last = find(thread.last);
    if (from === null || last === null || isInCode(state, from)) return [];
    return { ...thread, from, to: last + thread.last.words.length };
  });
  // One passage ends before the next one starts, and an outer one starts first.
  return [
    found.map(({ to, tail }) => ({ from: to, insert: tail })),
    found.reverse().map(({ from, start }) => ({ from, insert: start })),
  ];
}

/** Both run after the filters of `marks/`. */
export const commentsOnClipboard: Extension = [Prec.low(withoutComments), Prec.high(moveThreads)];
