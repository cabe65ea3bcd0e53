/**
 * A rebase keeps a new comment even if its line was deleted concurrently. The comment is then stranded at the edge of a
 * neighbouring line, where it would turn a heading, list item, table row or code fence into plain text.
 *
 * An editor may have done the rebase itself, so stranded comments are recognised from the resulting change and
 * other clients' recent updates. A comment that crossed no such update stays where its author put it.
 */
import { ChangeSet, type Line, type Text } from '@codemirror/state';
import { nearestText } from '../../markdown/review/around-comments.ts';
import { headlessEditor } from '../../markdown/typing/headless-editor.ts';
import { nodeAround } from '../../markdown/typing/nodes.ts';
import { splitMarker } from '../../merge/words/line-syntax.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { CommentFreeText } from '../../text/comment-free-text.ts';
import { labelOf, mayHaveCriticMarks, readComment, type CriticMark } from '../../notes/text/critic-marks.ts';
import type { TextChange } from '../../text/removed-threads.ts';

/** Bounds the work that a visitor can cause, because each search for nearby text can cover the whole note. */
const maxMoves = 20;

/**
 * Returns an edit to `change.after` that moves stranded comments into the nearest text, or null if there are none.
 *
 * @param isCrossed whether another client recently edited this range of `before`
 */
export function moveStrandedComments(change: TextChange, isCrossed: (range: TextRange) => boolean): ChangeSet | null {
  const stranded = strandedRuns(change)
    .slice(0, maxMoves)
    .filter(({ from, to }) => {
      const undo = change.changes.invertedDesc;
      return isCrossed({ from: undo.mapPos(from, -1), to: undo.mapPos(to, 1) });
    });
  if (stranded.length === 0) return null;
  const { after } = change;
  const removal = ChangeSet.of(stranded, after.length);
  const state = headlessEditor(removal.apply(after).toString());
  const moves = stranded.flatMap(({ from, to }) => {
    const position = removal.mapPos(from);
    const isLiteral = ([-1, 1] as const).some((side) => nodeAround(state, position, side, ['CodeText']) !== null);
    const target = isLiteral ? position : nearestText(state, position);
    if (target === position) return [];
    return [
      { from, to },
      { from: removal.invertedDesc.mapPos(target, 1), insert: after.slice(from, to) },
    ];
  });
  return moves.length === 0 ? null : ChangeSet.of(moves, after.length);
}

/** Finds the runs of marks at the edge of a line that were inserted on their own, or exposed by deleting a line break. */
function strandedRuns({ changes, before, after }: TextChange): TextRange[] {
  const joins = new Set<number>();
  const insertionEnds = new Map<number, number>();
  changes.iterChangedRanges((fromA, toA, from, to) => {
    if (fromA < toA && before.lineAt(fromA).to < toA) {
      // Deleting whole lines leaves their neighbours intact, so any comments there are where the user put them.
      const neighbours = [fromA, toA].map((position) => before.lineAt(position).text);
      for (const position of [from, to]) if (!neighbours.includes(after.lineAt(position).text)) joins.add(position);
    } else if (mayHaveCriticMarks(after.sliceString(from, to))) insertionEnds.set(from, to);
  });
  return linesAt([...joins, ...insertionEnds.keys()], after)
    .flatMap(runsAtEdges)
    .filter(({ from, to }) => joins.has(from) || joins.has(to) || insertionEnds.get(from) === to);
}

function linesAt(positions: readonly number[], text: Text): Line[] {
  const numbers = new Set(positions.map((position) => text.lineAt(position).number));
  return Array.from(numbers, (number) => text.line(number));
}

/** Returns the runs of adjacent marks that precede or interrupt a line's marker, or that end the line. */
function runsAtEdges(line: Line): TextRange[] {
  if (!mayHaveCriticMarks(line.text)) return [];
  const bare = new CommentFreeText(line.text);
  const markerLength = splitMarker(bare.text).marker.join('').length;
  const runs = Map.groupBy(bare.marks, ({ from }) => bare.positionOf(from));
  return [...runs].flatMap(([position, marks]) => {
    const first = marks[0];
    const last = marks.at(-1);
    if (first === undefined || last === undefined || !marks.some(namesThread)) return [];
    // Passages often run to the end of the line. Skip that case to avoid parsing the note for an ordinary comment.
    const isAtEnd = position === bare.text.length && first.type !== 'end';
    const isAtEdge = position === 0 || position < markerLength || isAtEnd;
    return isAtEdge ? { from: line.from + first.from, to: line.from + last.to } : [];
  });
}

/** Whether a mark carries a thread ID. Marks without one were typed or pasted, and stay where the user put them. */
function namesThread(mark: CriticMark): boolean {
  return (mark.type === 'start' ? labelOf(mark) : readComment(mark.source).signature) !== null;
}
