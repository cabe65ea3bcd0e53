/** Divides an edit, such as everything that a reconnection brings, so that only the part at the open runs has to wait. */
import { ChangeSet } from '@codemirror/state';
import type { Splice } from '../../../src/notes/text/splices.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { marksOfPlace } from '../../../src/text/comment-threads.ts';
import { firstIndex } from '../../../src/text/indexed-changes.ts';
import { hasWords, wouldJoinWords } from '../../../src/text/tokens.ts';
import type { OwnSuggestions } from './concurrent-edits.ts';
import type { SharedNote } from './shared-note.ts';
import { changedWords, meet } from './text-changes.ts';

/** One change of an edit. */
interface Piece extends Splice {
  /** The keys of the threads whose marks it adds or removes. */
  readonly threads: readonly string[];
  readonly isAtPlace: boolean;
}

/** Scripts and diffs may replace whole lines to change a few words. Anything longer than this is compared again. */
const longestPiece = 80;

/**
 * @param edit the changes from `shared` to `note`
 * @param places ranges of `shared.base` that `free` must leave alone
 * @returns the same edit in two steps: first `free`, then `withheld`
 */
export function splitEdit(
  held: OwnSuggestions,
  note: SharedNote,
  edit: ChangeSet,
  places: readonly TextRange[],
): { readonly free: ChangeSet; readonly withheld: ChangeSet } {
  const { doc } = held.shared;
  const splices: Splice[] = [];
  edit.iterChanges((from, to, _fromB, _toB, inserted) => {
    const splice = { from, to, insert: inserted.toString() };
    if (doc.sliceString(from, to) === splice.insert) return;
    const isAtPlace = places.some((place) => meet(place, held.shared.inBase(splice)));
    splices.push(...(isAtPlace && to - from > longestPiece ? changedWords(doc, [splice]) : [splice]));
  });
  const pieces = piecesOf(held, note, wholeWords(held.shared, splices), places);

  // All the marks of a thread arrive together, or it would be shown broken or twice.
  const waiting = new Set(pieces.filter(({ isAtPlace }) => isAtPlace));
  for (const { threads } of waiting)
    if (threads.length > 0)
      for (const piece of pieces) if (piece.threads.some((key) => threads.includes(key))) waiting.add(piece);
  const [withheld, free] = [true, false].map((waits) => pieces.filter((piece) => waiting.has(piece) === waits));
  const first = ChangeSet.of(free ?? [], doc.length);
  return { free: first, withheld: ChangeSet.of(withheld ?? [], doc.length).map(first) };
}

/** Joins changes within one word, because showing only some of them would invent another. */
function wholeWords({ doc }: SharedNote, splices: readonly Splice[]): Splice[] {
  const joined: Splice[] = [];
  for (const next of splices) {
    const last = joined.at(-1);
    const gap = last === undefined || next.from - last.to > longestPiece ? ' ' : doc.sliceString(last.to, next.from);
    const isSameWord = gap === '' || (!/\s/.test(gap) && wouldJoinWords(gap, gap));
    if (last !== undefined && isSameWord)
      joined.splice(-1, 1, { from: last.from, to: next.to, insert: last.insert + gap + next.insert });
    else joined.push(next);
  }
  return joined;
}

function piecesOf(
  { shared, own }: OwnSuggestions,
  note: SharedNote,
  splices: readonly Splice[],
  places: readonly TextRange[],
): Piece[] {
  const open = own.filter((each) => places.some((place) => meet(place, each))).map(({ thread }) => thread.key);
  const lines = places.map(({ from, to }) => ({
    from: shared.base.doc.lineAt(from).from,
    to: shared.base.doc.lineAt(to).to,
  }));
  const oldMarks = marksIn(shared);
  const newMarks = marksIn(note);
  let growth = 0;
  return splices.map((splice) => {
    const inserted = { from: splice.from + growth, to: splice.from + growth + splice.insert.length };
    growth = inserted.to - splice.to;
    const marks = [...oldMarks(splice), ...newMarks(inserted)];
    const before = shared.inBase(splice);
    const after = note.inBase(inserted);
    const was = shared.base.sliceDoc(before.from, before.to);
    const is = note.base.sliceDoc(after.from, after.to);
    // Markup such as `**` has its other half somewhere on the line.
    const changesPlace = was !== is && (hasWords(was + is) ? places : lines).some((place) => meet(place, before));
    const isAtPlace = changesPlace || marks.some(({ key, isReply }) => !isReply && open.includes(key));
    return { ...splice, threads: marks.map(({ key }) => key), isAtPlace };
  });
}

interface ThreadMark extends TextRange {
  readonly key: string;
  readonly isReply: boolean;
}

/** Returns a function that finds the marks which a range of the note covers or is inside. */
function marksIn({ comments }: SharedNote): (range: TextRange) => ThreadMark[] {
  const marks = comments.threads
    .flatMap(({ key, places, comments: [first] }) =>
      places.flatMap(marksOfPlace).map(({ from, to, type, source }) => ({
        from,
        to,
        key,
        isReply: type === 'comment' && source !== first?.source,
      })),
    )
    .sort((a, b) => a.from - b.from);
  return ({ from, to }) =>
    marks.slice(
      firstIndex(marks, (mark) => mark.to > from),
      firstIndex(marks, (mark) => mark.from >= to),
    );
}
