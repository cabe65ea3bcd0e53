/**
 * A rebase keeps typing even if a concurrent edit has removed the word or line that it belongs to, which attaches it to
 * the neighbouring text. If either edit is still in the editor, the member may never see that they crossed, so the editor
 * repairs this with a further edit. As in a merge, typing follows a move and wins over a deletion.
 */
import { EditorSelection, Transaction, type ChangeSet, type ChangeSpec, type Text } from '@codemirror/state';
import type { TextRange } from '../../src/notes/text/text-range.ts';
import { contestedWords } from '../../src/text/contested-words.ts';
import { mayHaveCriticMarks, withoutCriticMarks } from '../../src/notes/text/critic-marks.ts';
import { deletedRanges } from '../../src/notes/text/deleted-ranges.ts';
import type { Edit } from '../../src/notes/text/rebase.ts';
import { holdOf } from '../editor/suggesting/mode-state.ts';
import { combinedChanges, syncProgressOf } from '../editor/synchronization.ts';
import { accidentalJoins, splitLinesAt } from './joined-lines.ts';

type Separator = ' ' | '\n';

/** A word or line without the typing in it, which belongs between `head` and `tail`. */
interface Context {
  readonly head: string;
  readonly tail: string;
  readonly separator: Separator;
}

/** A change that may have removed the context of some typing. Both texts contain the typing. */
interface Removal {
  readonly changes: ChangeSet;
  readonly before: Text;
  readonly after: Text;
}

interface StrandedTyping {
  /** The range before the removal. */
  readonly typed: TextRange;
  /** The range after the removal. */
  readonly rebased: TextRange;
  /** The removed ranges within `typed`. Insertions at several places become one once the text between them is gone. */
  readonly gaps: readonly TextRange[];
  readonly contexts: readonly [Context, ...Context[]];
}

interface Repair {
  readonly changes: ChangeSpec;
  /** Maps a position in the rebased typing through all repairs. */
  positionAfter(position: number, repairs: ChangeSet): number;
}

/**
 * Returns the edit that must follow `received`, or null if no typing is stranded and no lines are joined by accident.
 * `received` is a change from the member, whose text is now `synced`.
 */
export function repairStrandedTyping(received: Transaction, synced: Text): Transaction | null {
  const { startState, state, newDoc: after } = received;
  const { unconfirmed } = syncProgressOf(state);
  if (!received.docChanged || unconfirmed.length === 0 || holdOf(state) !== null) return null;

  const local = combinedChanges(unconfirmed);
  const ofMember = { changes: received.changes, before: startState.doc, after };
  const own = strandedBy(ofMember, local).flatMap((typing) => {
    const repair = repairOf(ofMember, typing);
    return repair === null ? [] : { ...repair, ...typing };
  });
  const ofEditor = { changes: local, before: synced, after };
  const theirs = strandedBy(ofEditor, received.changes).map((typing) =>
    // A colleague's new lines do not follow a move, because that would change their author.
    isWholeLines(synced, typing.typed)
      ? separateLines(after, typing.rebased)
      : (repairOf(ofEditor, typing)?.changes ?? []),
  );
  const ofTyping = state.changes([own.map((repair) => repair.changes), theirs]);
  const joins = accidentalJoins(ofMember, ofEditor).map((position) => ofTyping.mapPos(position));
  const changes = ofTyping.compose(splitLinesAt(joins, ofTyping.apply(after)));
  if (changes.empty) return null;

  const { head, empty } = startState.selection.main;
  const atCursor = own.find(({ typed }) => empty && typed.from <= head && head <= typed.to);
  // A colleague's insertion at the start of the typing would otherwise leave the cursor outside it.
  const rebasedHead = Math.max(received.changes.mapPos(head, -1), atCursor?.rebased.from ?? 0);
  const cursor = atCursor && EditorSelection.cursor(atCursor.positionAfter(rebasedHead, changes));
  return state.update({
    changes,
    selection: cursor && state.selection.map(changes).replaceRange(cursor),
    annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
    filter: false,
  });
}

/**
 * Whether `received` and `unconfirmed` replace the same word of `synced`. The member turns that into a conflict,
 * which a repair would only garble.
 */
export function replacesSameWord(received: readonly Edit[], unconfirmed: readonly Edit[], synced: Text): boolean {
  return (
    unconfirmed.length > 0 && contestedWords(combinedChanges(received), combinedChanges(unconfirmed), synced).length > 0
  );
}

/** Returns the insertions of `typing` that have lost their word or line. Both changes produce the same text. */
function strandedBy(removal: Removal, typing: ChangeSet): StrandedTyping[] {
  const deleted = deletedRanges(removal.changes);
  if (deleted.length === 0) return [];
  const deletionStarts = new Map(deleted.map(({ from, to }) => [to, from]));
  const deletionEnds = new Map(deleted.map(({ from, to }) => [from, to]));
  const { invertedDesc } = removal.changes;
  return insertedRanges(typing).flatMap((rebased) => {
    const typed = { from: invertedDesc.mapPos(rebased.from, 1), to: invertedDesc.mapPos(rebased.to, -1) };
    const removed = { from: deletionStarts.get(typed.from) ?? typed.from, to: deletionEnds.get(typed.to) ?? typed.to };
    const gaps = deleted.filter(({ from, to }) => typed.from < from && to < typed.to);
    const [widest, ...others] = lostContexts(removal.before, typed, removed, gaps.length > 0);
    return widest === undefined ? [] : { typed, rebased, gaps, contexts: [widest, ...others] };
  });
}

/** Returns the line and the word around `typed`, in that order, as far as they lie within `removed`. */
function lostContexts(text: Text, typed: TextRange, removed: TextRange, hasGaps: boolean): Context[] {
  const slice = (from: number, to: number): string => withoutCriticMarks(text.sliceString(from, to));
  const lineStart = text.lineAt(typed.from).from;
  const lineEnd = text.lineAt(typed.to).to;
  const head = slice(Math.max(removed.from, lineStart), typed.from);
  const tail = slice(typed.to, Math.min(removed.to, lineEnd));
  const contexts: Context[] = [];

  const coversLine = removed.from <= lineStart && lineEnd <= removed.to;
  if (coversLine && (removed.from < lineStart || lineEnd < removed.to)) contexts.push({ head, tail, separator: '\n' });

  const word = { head: head.split(wordBreak).at(-1) ?? '', tail: tail.split(wordBreak)[0] ?? '' };
  const coversStart = word.head !== head || removed.from < lineStart || isWordBreak(text, removed.from - 1);
  const coversEnd = word.tail !== tail || removed.to > lineEnd || !isLetter(text, removed.to);
  if (coversStart && coversEnd && (hasGaps || head + tail !== '')) contexts.push({ ...word, separator: ' ' });
  return contexts;
}

function repairOf(removal: Removal, typing: StrandedTyping): Repair | null {
  const { rebased, contexts } = typing;
  // Comments do not restore deleted text. See `UnconfirmedThreads`.
  if (mayHaveCriticMarks(removal.after.sliceString(rebased.from, rebased.to))) return null;
  const targets = contexts.map((context) => movedTo(removal, typing, context)).find((each) => each !== null);
  if (targets === undefined) return restore(removal, typing);
  if (targets.length === 1 && (targets[0] === rebased.from || targets[0] === rebased.to)) return null;
  return move(removal, typing, targets);
}

/** Returns the new position of each insertion, if the change inserts the surrounding text exactly once, as whole words. */
function movedTo(
  { changes, before, after }: Removal,
  { gaps }: StrandedTyping,
  { head, tail }: Context,
): number[] | null {
  const leads = [head, ...gaps.map(({ from, to }) => withoutCriticMarks(before.sliceString(from, to)))];
  const sought = leads.join('') + tail;
  if (!letter.test(sought)) return null;
  const starts: number[] = [];
  for (const { from, to } of insertedRanges(changes)) {
    const inserted = after.sliceString(from, to);
    for (let at = inserted.indexOf(sought); at !== -1; at = inserted.indexOf(sought, at + sought.length)) {
      const neighbours = inserted.charAt(at - 1) + inserted.charAt(at + sought.length);
      if (!letter.test(neighbours)) starts.push(from + at);
    }
  }
  const [start] = starts;
  if (start === undefined || starts.length > 1) return null;
  return leads.map((_lead, i) => start + leads.slice(0, i + 1).join('').length);
}

function move({ changes, after }: Removal, { rebased, gaps }: StrandedTyping, targets: readonly number[]): Repair {
  const starts = [rebased.from, ...gaps.map(({ from }) => changes.mapPos(from))];
  const insertions = targets.map((from, i) => ({
    from,
    insert: after.sliceString(starts[i] ?? rebased.from, starts[i + 1] ?? rebased.to),
  }));
  return {
    changes: [rebased, insertions],
    positionAfter: (position, repairs) => {
      const i = starts.slice(1).filter((start) => start < position).length;
      return repairs.mapPos(targets[i] ?? 0, -1) + position - (starts[i] ?? 0);
    },
  };
}

/** Puts the context back, except on a side where the typing starts a word or line of its own. */
function restore({ changes, before, after: text }: Removal, typing: StrandedTyping): Repair {
  const { typed, rebased, gaps, contexts } = typing;
  const movedBreak = gaps.length === 0 && isWholeLines(before, typed) ? separateLines(text, rebased) : [];
  if (movedBreak.length > 0)
    return { changes: movedBreak, positionAfter: (position, repairs) => repairs.mapPos(position) };
  const { from, to } = rebased;
  const { head, tail, separator } = contexts[0];
  const joinsNext = separator === ' ' ? isLetter(text, to) : !isLineBreak(text, to);
  const isBreak = (at: number): boolean => isSeparator(text, at, separator);
  return {
    changes: [
      { from, insert: isBreak(from) ? '' : (isBreak(from - 1) ? '' : separator) + head },
      gaps.map((gap) => ({ from: changes.mapPos(gap.from), insert: textToRestore(before, gap, separator) })),
      { from: to, insert: isBreak(to - 1) ? '' : tail + (joinsNext ? separator : '') },
    ],
    positionAfter: (position, repairs) => repairs.mapPos(position, position === from ? 1 : -1),
  };
}

/** Returns the part of a gap that belongs to the same word or line as the typing on either side of it. */
function textToRestore(text: Text, { from, to }: TextRange, separator: Separator): string {
  const hasTail = !isSeparator(text, from - 1, separator);
  const hasHead = !isSeparator(text, to, separator);
  const gap = withoutCriticMarks(text.sliceString(from, to));
  const [first = '', ...rest] = gap.split(separator === ' ' ? wordBreak : '\n');
  if (rest.length === 0) return hasTail || hasHead ? first : '';
  return [hasTail ? [first] : [], hasHead ? rest.slice(-1) : []].flat().join(separator);
}

/** New lines bring a line break at one end. Moves it to the other end if a deletion has taken the break there. */
function separateLines(text: Text, { from, to }: TextRange): ChangeSpec[] {
  const isBreak = (at: number): boolean => isLineBreak(text, at);
  if (isWholeLines(text, { from, to })) return [];
  if (isBreak(to - 1) && isBreak(to))
    return [
      { from, insert: '\n' },
      { from: to - 1, to },
    ];
  if (isBreak(from - 1) && isBreak(from))
    return [
      { from, to: from + 1 },
      { from: to, insert: '\n' },
    ];
  return [];
}

function insertedRanges(changes: ChangeSet): TextRange[] {
  const ranges: TextRange[] = [];
  changes.desc.iterChangedRanges((_fromA, _toA, from, to) => void (from < to && ranges.push({ from, to })));
  return ranges;
}

function isWholeLines(text: Text, { from, to }: TextRange): boolean {
  return [0, 1].some((shift) => isLineBreak(text, from - shift) && isLineBreak(text, to - shift));
}

const letter = /[\p{L}\p{N}]/u;
const wordBreak = /[\s，。！？；：、]/;

/** The edges of the text count as line breaks. */
const charAt = (text: Text, at: number): string => (at < 0 || at >= text.length ? '\n' : text.sliceString(at, at + 1));
const isLetter = (text: Text, at: number): boolean => letter.test(charAt(text, at));
const isWordBreak = (text: Text, at: number): boolean => wordBreak.test(charAt(text, at));
const isLineBreak = (text: Text, at: number): boolean => charAt(text, at) === '\n';
const isSeparator = (text: Text, at: number, separator: Separator): boolean =>
  separator === ' ' ? isWordBreak(text, at) : isLineBreak(text, at);
