/** Two versions of a note as they would be if nobody had commented: without the marks, and without the steps that only changed marks. */
import { hasSeen, newestStamp, sameStamp } from '../../notes/stamps/version-vector.ts';
import type { EarlierLine } from '../../notes/stamps/earlier-lines.ts';
import type { StampedLine } from '../../notes/stamps/lines.ts';
import { isRepeated, repeatedEdit } from '../../notes/stamps/repeated-edits.ts';
import { fromLines, stampedLinesOf, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import { CommentFreeText } from '../../text/comment-free-text.ts';
import { marksOfPlace, threadsOf } from '../../text/comment-threads.ts';
import { criticMarksIn, withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import { readRewording } from '../../text/suggestions.ts';
import { mapSides, otherSide, type PerSide } from '../words/sides.ts';
import { LineHistories } from './line-histories.ts';

export function hasComments({ text, earlier }: StampedNote): boolean {
  return [...text.toJSON(), ...earlier.map((line) => line.text)].some((line) => line.includes('{>>'));
}

export function uncommentedVersions(notes: PerSide<StampedNote>): PerSide<StampedNote> {
  const histories = new LineHistories(notes);
  const lines = mapSides((side) => new Map(stampedLinesOf(notes[side]).map((line) => [line.id, line])));
  const presentMarks = new Set(notes.flatMap(({ text }) => criticMarksIn(text.toString())).map(({ source }) => source));
  return mapSides((side) => {
    const note = notes[side];
    const undone = new Set<EarlierLine>();
    const present = Array.from(lines[side].values(), (line) => {
      if (histories.isCommon(line.stamp)) return line;
      const steps = histories.textsOf(line.id, side).filter(({ until }) => !histories.isCommon(until));
      const other = lines[otherSide(side)].get(line.id);
      if (steps.length === 0) return baseIfOnlyCommented(line, other, note, histories);
      const commenting = lastCommentingSteps(line, steps);
      const [uncommented = line] = commenting;
      const base = other !== undefined && histories.isCommon(other.stamp) ? other : histories.baseOf(line.id);
      // A merge can append a text that is older than the base. Returning to that text is a change, not a comment.
      if (histories.isCommon(uncommented.stamp) && base !== undefined && !hasSameBareText(line, base)) return line;
      for (const step of commenting) undone.add(step);
      return uncommented;
    });
    const earlier = note.earlier.filter((line) => !undone.has(line));
    return {
      ...note,
      ...fromLines(present.map(withoutMarks), newestStamp(note.vector)),
      earlier: earlier.map((line) => ({ ...line, text: withOnlyDecidedSuggestions(line.text, presentMarks) })),
      repeated: note.repeated.map((each) => {
        const known = [...lines[0].values(), ...lines[1].values(), ...note.earlier];
        const written = known.filter((line) => isRepeated([each], line)).map(withoutMarks);
        return { ...each, lines: [...each.lines, ...repeatedEdit(each.edit, each.wasProposed, written).lines] };
      }),
      warnings: [],
    };
  });
}

const withoutMarks = (line: StampedLine): StampedLine => ({ ...line, text: withoutCriticMarks(line.text) });

/**
 * Whether two lines differ only in comment markup. Identical texts don't count: a new stamp on unchanged text means
 * that a merge chose the line.
 */
function differsOnlyInMarks(a: StampedLine, b: StampedLine): boolean {
  return a.text !== b.text && hasSameBareText(a, b);
}

function hasSameBareText(a: StampedLine, b: StampedLine): boolean {
  return withoutCriticMarks(a.text) === withoutCriticMarks(b.text);
}

/** Returns the most recent earlier texts that differ from `line` only in comments, oldest first. */
function lastCommentingSteps(line: StampedLine, steps: readonly EarlierLine[]): readonly EarlierLine[] {
  const bare = withoutCriticMarks(line.text);
  const isMoreThanComment = (step: EarlierLine): boolean => {
    const next = [line, ...steps].find(({ stamp }) => sameStamp(stamp, step.until));
    return withoutCriticMarks(step.text) !== bare || next?.text === step.text;
  };
  return steps.slice(steps.findLastIndex(isMoreThanComment) + 1);
}

/** A committed note keeps no earlier texts, so the line's previous text has to come from the other side. */
function baseIfOnlyCommented(
  line: StampedLine,
  other: StampedLine | undefined,
  note: StampedNote,
  histories: LineHistories,
): StampedLine {
  if (other !== undefined && hasSeen(note.vector, other.stamp)) return differsOnlyInMarks(line, other) ? other : line;
  const base = histories.baseOf(line.id);
  if (base === undefined || !differsOnlyInMarks(line, base)) return line;
  return histories.commonStepAfter(base) === undefined && histories.rivalsOf(base).length === 0 ? base : line;
}

/**
 * Strips all comments except the suggestions that both sides have decided. The base needs those, so that text accepted
 * by both is not duplicated.
 */
function withOnlyDecidedSuggestions(text: string, presentMarks: ReadonlySet<string>): string {
  const marks = criticMarksIn(text);
  const decided = threadsOf(marks).threads.filter(
    ({ comments: [first] }) => readRewording(first) !== null && !presentMarks.has(first?.source ?? ''),
  );
  const kept = new Set(decided.flatMap(({ places }) => places).flatMap(marksOfPlace));
  return new CommentFreeText(
    text,
    marks.filter((mark) => !kept.has(mark)),
  ).text;
}
