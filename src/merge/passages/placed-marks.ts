/**
 * Identifies the comment marks of a passage across its base and both sides. A signed comment is unique. Comments from
 * other apps are unsigned and can be identical, so they are the same only if their passages overlap in the merged text.
 */
import { createUniqueNamer, marksOfPlace, threadsOf } from '../../notes/text/comment-threads.ts';
import { CommentFreeText } from '../../notes/text/comment-free-text.ts';
import { labelOf, readComment, type CriticMark } from '../../notes/text/critic-marks.ts';
import { groupBy } from '../places/group-by.ts';
import { mapSides, type PerSide } from '../words/sides.ts';

export interface MarkPosition extends Pick<CriticMark, 'type'> {
  /** The position in the text without marks. */
  readonly at: number;
}

export interface PlacedMark extends MarkPosition, Pick<CriticMark, 'source'> {
  /** Identifies this mark across the base and both sides. */
  readonly id: string;
  /** The same for all marks of a thread. */
  readonly thread: string;
}

/** Returns a function that maps positions from a text without marks into the merged text. */
type MapperFrom = (bare: string) => (mark: MarkPosition) => number;

/** An unsigned comment, and the range of its passage in the merged text. */
interface UnsignedComment {
  readonly mark: CriticMark;
  readonly from: number;
  readonly to: number;
}

export function placedMarks(
  base: string,
  sides: PerSide<string>,
  mapperFrom: MapperFrom,
): { readonly old: PlacedMark[]; readonly marks: PerSide<PlacedMark[]> } {
  const old = new CommentFreeText(base);
  const both = mapSides((side) => new CommentFreeText(sides[side]));
  const names = namesOf([old, ...both].flatMap((text) => unsignedComments(text, mapperFrom)));
  return { old: identified(old, names), marks: mapSides((side) => identified(both[side], names)) };
}

function unsignedComments(text: CommentFreeText, mapperFrom: MapperFrom): UnsignedComment[] {
  const isUnsigned = ({ type, source }: CriticMark): boolean =>
    type === 'comment' && readComment(source).signature === null;
  // Mapping needs a diff, which uses up the merge's budget.
  if (!text.marks.some(isUnsigned)) return [];
  const map = mapperFrom(text.text);
  return threadsOf(text.marks)
    .threads.flatMap(({ places }) => places)
    .flatMap((place) => {
      const to = map({ type: 'end', at: text.positionOf(place.to) });
      const from = Math.min(to, map({ type: 'start', at: text.positionOf(place.from) }));
      return place.tail.filter(isUnsigned).map((mark) => ({ mark, from, to }));
    });
}

/** Gives identical comments the same name if their passages overlap or touch. */
function namesOf(comments: readonly UnsignedComment[]): Map<CriticMark, string> {
  const names = new Map<CriticMark, string>();
  for (const [source, identical] of groupBy(comments, ({ mark }) => mark.source)) {
    let [start, end] = [-1, -1];
    for (const { mark, from, to } of identical.toSorted((a, b) => a.from - b.from)) {
      if (from > end) start = from;
      end = Math.max(end, to);
      names.set(mark, `${source} at ${start}`);
    }
  }
  return names;
}

function identified(text: CommentFreeText, names: ReadonlyMap<CriticMark, string>): PlacedMark[] {
  const keys = new Map<CriticMark, string>();
  const numberedThread = createUniqueNamer();
  for (const { key, places } of threadsOf(text.marks).threads) {
    const head = places[0].tail.find(({ type }) => type === 'comment');
    const name = head && names.get(head);
    const thread = name === undefined ? key : numberedThread(name);
    for (const mark of places.flatMap(marksOfPlace)) keys.set(mark, thread);
  }
  const numbered = createUniqueNamer();
  return text.marks.map((mark) => {
    const { type, source } = mark;
    const key = keys.get(mark);
    // A start keeps its identity when a merge labels it.
    const label = type === 'start' ? labelOf(mark) : null;
    const id = numbered(type === 'comment' ? (names.get(mark) ?? source) : `${type} ${label ?? key ?? ''}`);
    return { type, source, id, thread: key ?? id, at: text.positionOf(mark.from) };
  });
}
