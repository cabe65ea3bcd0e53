/** Finds what may need a person in one note: tasks, mentions and threads. The result does not depend on the names of the group. */
import { Hasher, hashToHex } from '../../encoding/hash128.ts';
import { numbering, threadsOf } from '../../text/comment-threads.ts';
import { criticMarkAt, withoutCriticMarks, type CriticMark } from '../../text/critic-marks.ts';
import { wholePairsLength } from '../../text/unicode.ts';
import { parserSkipping } from '../grammar/note-parser.ts';
import { tagsAndLinksInSteps } from '../note-contents.ts';
import { isCriticMark } from '../note-comments.ts';
import { isFirstBlock, ParsedNote, type SourceRange } from '../parsed-note.ts';
import { isTemplate, templateTag } from '../tags/tag-names.ts';
import { dueDateOf } from './due-date.ts';
import { hasMentionSign, mentionSignsIn, wordsBehindSign } from './mentions.ts';

export interface NoteAgenda {
  readonly isTemplate: boolean;
  readonly tasks: readonly NoteTask[];
  /** All signs outside tasks and comments. */
  readonly signs: readonly MentionSign[];
  readonly threads: readonly AgendaThread[];
}

export interface NoteTask {
  /** A hash of the text, numbered among equal tasks. Survives a tick and each edit of other lines. */
  readonly id: string;
  /** The position of `[ ]`. */
  readonly at: number;
  readonly isDone: boolean;
  readonly text: string;
  readonly due: string | null;
  /** The result of `wordsBehindSign` for each sign in the task. */
  readonly addressed: readonly string[];
}

interface MentionSign {
  readonly at: number;
  readonly words: string;
  /** The line around the sign. */
  readonly text: string;
}

interface AgendaThread {
  /** The passage that the comments are about. */
  readonly from: number;
  readonly to: number;
  readonly comments: readonly AgendaComment[];
}

export interface AgendaComment {
  /** Null: another app has written the comment. */
  readonly by: string | null;
  /** See `CommentSignature`. */
  readonly time: string | null;
  readonly text: string;
  readonly addressed: readonly string[];
}

export const emptyAgenda: NoteAgenda = { isTemplate: false, tasks: [], signs: [], threads: [] };

const idDigits = 8;
const longestText = 400;
const contextBeforeSign = 120;
const markerLength = '[ ]'.length;
const taskMarker = /\[[ xX]\]/;
const templateWord = new RegExp(templateTag, 'i');
/** A sign in these nodes mentions nobody. `Comment` is hidden text between `%%`. */
const literalNode = /Code|Formula|URL|Autolink|NoteLink|FrontMatter|Comment$/;

const mayAddress = (text: string): boolean => hasMentionSign(text) || text.includes('{>>');
const parser = parserSkipping((text) => !mayAddress(text));

export function* agendaInSteps(text: string): Generator<void, NoteAgenda> {
  if (!taskMarker.test(text) && !mayAddress(text)) return emptyAgenda;
  const note = yield* ParsedNote.inSteps(text, parser);
  const { taskRanges, marks, literals } = yield* nodesOf(note);
  const freeSigns = hasMentionSign(text) ? partition(mentionSignsIn(text), literals).outside : [];
  const { inside: taskSigns, outside: otherSigns } = partition(freeSigns, taskRanges);

  const tasks: NoteTask[] = [];
  const numbered = numbering();
  for (const [index, { from, to }] of taskRanges.entries()) {
    const words = inOneLine(text.slice(from + markerLength, to));
    if (words === '') continue;
    tasks.push({
      id: numbered(hashToHex(new Hasher().text(words).finish()).slice(0, idDigits)).replace(' ', '.'),
      at: from,
      isDone: text[from + 1] !== ' ',
      text: shortened(words),
      due: dueDateOf(words),
      addressed: taskSigns[index]?.map((at) => wordsBehindSign(text, at)) ?? [],
    });
    yield;
  }
  const signs: MentionSign[] = [];
  for (const at of otherSigns) {
    signs.push({ at, words: wordsBehindSign(text, at), text: lineAround(text, at) });
    yield;
  }
  const tags = templateWord.test(text) ? (yield* tagsAndLinksInSteps(text)).tags : [];
  return { isTemplate: isTemplate(tags), tasks, signs, threads: agendaThreads(marks) };
}

/** Each list is in the order of the text. */
function* nodesOf(
  note: ParsedNote,
): Generator<void, { taskRanges: SourceRange[]; marks: CriticMark[]; literals: SourceRange[] }> {
  const taskRanges: SourceRange[] = [];
  const marks: CriticMark[] = [];
  const literals: SourceRange[] = [];
  for (const cursor = note.tree.cursor(); cursor.next();) {
    const { name, from, to } = cursor;
    if (isCriticMark(name)) marks.push(criticMarkAt(from, note.textOf(cursor)));
    if (literalNode.test(name) && from >= (literals.at(-1)?.to ?? 0)) literals.push({ from, to });
    if (name === 'Task' && isFirstBlock(cursor.node)) taskRanges.push({ from, to });
    if (name === 'ListItem') yield;
  }
  return { taskRanges, marks, literals };
}

/** Sorts ascending positions into ascending ranges that do not overlap. `inside` has the indexes of `ranges`. */
function partition(
  positions: readonly number[],
  ranges: readonly SourceRange[],
): { inside: (number[] | undefined)[]; outside: number[] } {
  const inside: (number[] | undefined)[] = [];
  const outside: number[] = [];
  let index = 0;
  for (const position of positions) {
    while ((ranges[index]?.to ?? Infinity) <= position) index += 1;
    if ((ranges[index]?.from ?? Infinity) <= position) (inside[index] ??= []).push(position);
    else outside.push(position);
  }
  return { inside, outside };
}

function agendaThreads(marks: readonly CriticMark[]): AgendaThread[] {
  return threadsOf(marks).threads.map(({ places: [{ from, to }], comments }) => ({
    from,
    to,
    comments: comments.map(({ signature, text }) => ({
      by: signature?.name ?? null,
      time: signature?.time ?? null,
      text: shortened(text.replace(/\s+/g, ' ')),
      addressed: mentionSignsIn(text).map((at) => wordsBehindSign(text, at)),
    })),
  }));
}

/** A long line begins shortly before the sign. */
function lineAround(text: string, position: number): string {
  const before = text.slice(Math.max(0, position - 10 * longestText), position);
  const start = inOneLine(`${before.slice(before.lastIndexOf('\n') + 1)}@`).slice(0, -1);
  const [rest = ''] = text.slice(position, position + 10 * longestText).split('\n', 1);
  const shownStart =
    start.length > contextBeforeSign
      ? `…${start.slice(wholePairsLength(start, start.length - contextBeforeSign))}`
      : start;
  return shortened(shownStart + inOneLine(rest));
}

function inOneLine(source: string): string {
  return withoutCriticMarks(source)
    .replace(/\n[\s>]*/g, ' ')
    .trim();
}

function shortened(text: string): string {
  return text.length > longestText ? `${text.slice(0, wholePairsLength(text, longestText))}…` : text;
}
