/** Finds the items in a note that may need someone's attention: tasks, mentions and threads. */
import { Hasher, hashToHex } from '../../notes/encoding/hash128.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { CommentFreeText } from '../../text/comment-free-text.ts';
import { createUniqueNamer, threadsOf } from '../../text/comment-threads.ts';
import { criticMarkAt, withoutCriticMarks, type CriticMark } from '../../notes/text/critic-marks.ts';
import { describeSuggestion } from '../../text/describe.ts';
import type { SuggestedWording } from '../../text/suggestions.ts';
import { surrogateSafeLength } from '../../notes/text/unicode.ts';
import { permits } from '../node-kinds.ts';
import { findTagsAndLinksIncrementally } from '../note-contents.ts';
import { isCriticMark } from '../note-comments.ts';
import { isFirstBlock, type ParsedNote } from '../parsed-note.ts';
import { SelectiveParser } from '../selective-parser.ts';
import { isTemplate, templateTag } from '../tags/tag-names.ts';
import { dueDateOf } from './due-date.ts';
import { hasMentionSign, type GroupNames, type PersonMention } from './mentions.ts';

/** The person whose agenda is being built. */
export interface AgendaReader {
  readonly name: string;
  readonly group: GroupNames;
}

export interface NoteAgenda {
  readonly isTemplate: boolean;
  readonly tasks: readonly NoteTask[];
  /** The first mention of the reader in each line, outside tasks and comments. */
  readonly mentions: readonly TextMention[];
  readonly threads: readonly AgendaThread[];
  /** False if the agenda is the same for every reader and group. */
  readonly dependsOnNames: boolean;
}

export interface NoteTask {
  /** A hash of the text, plus a counter for identical tasks. Stable when the task is ticked or other lines are edited. */
  readonly id: string;
  /** The position of `[ ]`. */
  readonly at: number;
  readonly isDone: boolean;
  readonly text: string;
  /** Always null for a completed task, which no list shows. */
  readonly due: string | null;
  /** The current names of the people mentioned, without duplicates. */
  readonly people: readonly string[];
}

interface TextMention {
  /** The position of the `@`. */
  readonly at: number;
  /** An excerpt of the surrounding line. */
  readonly text: string;
}

interface AgendaThread {
  /** The passage that the comments are about. */
  readonly from: number;
  readonly to: number;
  readonly comments: readonly AgendaComment[];
}

export interface AgendaComment {
  /** The author, or null if the comment was written in another app. */
  readonly by: string | null;
  /** See `CommentSignature`. */
  readonly time: string | null;
  readonly text: string;
  /** Undefined for an ordinary comment. */
  readonly suggestion: SuggestedWording | undefined;
  /** The people mentioned. Mentions in a suggestion are merely quoted, and don't count. */
  readonly people: readonly string[];
}

export const emptyAgenda: NoteAgenda = {
  isTemplate: false,
  tasks: [],
  mentions: [],
  threads: [],
  dependsOnNames: false,
};

const idDigits = 8;
const longestText = 400;
const contextBeforeSign = 120;
const markerLength = '[ ]'.length;
const taskMarker = /\[[ xX]\]/;
const templateWord = new RegExp(templateTag, 'i');

export const mayHaveMentionsOrComments = (text: string): boolean => hasMentionSign(text) || text.includes('{>>');
const mayHaveAgenda = (text: string): boolean => mayHaveMentionsOrComments(text) || taskMarker.test(text);
const parser = new SelectiveParser(mayHaveAgenda);
/** Reused, because creating a hasher costs more than hashing a task. */
const hasher = new Hasher();

export function* buildAgendaIncrementally(text: string, reader: AgendaReader): Generator<void, NoteAgenda> {
  if (!mayHaveAgenda(text)) return emptyAgenda;
  const note = yield* parser.parse(text);
  const { taskRanges, marks, literals } = yield* nodesOf(note);
  const free = partition(yield* mentionsAround(marks, text, reader.group), literals).outside;
  const { inside: inTasks, outside: inOtherLines } = partition(free, taskRanges);

  const tasks: NoteTask[] = [];
  const numbered = createUniqueNamer();
  for (const [index, { from, to }] of taskRanges.entries()) {
    const words = inOneLine(text.slice(from + markerLength, to));
    if (words === '') continue;
    const isDone = text[from + 1] !== ' ';
    tasks.push({
      id: numbered(hashToHex(hasher.text(words).finish(), idDigits)).replace(' ', '.'),
      at: from,
      isDone,
      text: shortened(words),
      due: isDone ? null : dueDateOf(words),
      people: namesIn(inTasks[index] ?? []),
    });
    yield;
  }
  const mentions = yield* linesOfReader(inOtherLines, text, reader);
  const threads = yield* agendaThreads(marks, reader.group);
  const tags = templateWord.test(text) ? (yield* findTagsAndLinksIncrementally(text)).tags : [];
  return { isTemplate: isTemplate(tags), tasks, mentions, threads, dependsOnNames: mayHaveMentionsOrComments(text) };
}

/** A quick check without parsing. If it returns false, the text has no comment and does not mention the reader. */
export function* mayAddress(text: string, { name, group }: AgendaReader): Generator<void, boolean> {
  // Every comment mark has a brace, and can split a name.
  if (/[{}]/.test(text)) return true;
  for (const mention of group.mentionsInSteps(text)) {
    if (mention?.name === name) return true;
    yield;
  }
  return false;
}

/** Each list is in document order. */
function* nodesOf(
  note: ParsedNote,
): Generator<void, { taskRanges: TextRange[]; marks: CriticMark[]; literals: TextRange[] }> {
  const taskRanges: TextRange[] = [];
  const marks: CriticMark[] = [];
  const literals: TextRange[] = [];
  for (const cursor = note.tree.cursor(); cursor.next();) {
    const { name, from, to } = cursor;
    if (isCriticMark(name)) marks.push(criticMarkAt(from, note.textOf(cursor)));
    if (!permits(cursor, 'mentions') && from >= (literals.at(-1)?.to ?? 0)) literals.push({ from, to });
    if (name === 'Task' && isFirstBlock(cursor.node)) taskRanges.push({ from, to });
    if (name === 'ListItem') yield;
  }
  return { taskRanges, marks, literals };
}

/** Finds mentions with the comment markup stripped, so that commenting on the name in `@Ana` doesn't break the mention. */
function* mentionsAround(marks: readonly CriticMark[], text: string, group: GroupNames): Generator<void, PlacedName[]> {
  const bare = new CommentFreeText(text, marks);
  const found: PlacedName[] = [];
  for (const mention of group.mentionsInSteps(bare.text)) {
    if (mention !== null) found.push({ from: bare.sourceOf(mention.from), name: mention.name });
    yield;
  }
  return found;
}

type PlacedName = Pick<PersonMention, 'from' | 'name'>;

const namesIn = (mentions: readonly PlacedName[]): string[] => [...new Set(mentions.map(({ name }) => name))];

/** Assigns sorted mentions to sorted, non-overlapping ranges. `inside` is indexed like `ranges`. */
function partition(
  mentions: readonly PlacedName[],
  ranges: readonly TextRange[],
): { inside: (PlacedName[] | undefined)[]; outside: PlacedName[] } {
  const inside: (PlacedName[] | undefined)[] = [];
  const outside: PlacedName[] = [];
  let index = 0;
  for (const mention of mentions) {
    while ((ranges[index]?.to ?? Infinity) <= mention.from) index += 1;
    if ((ranges[index]?.from ?? Infinity) <= mention.from) (inside[index] ??= []).push(mention);
    else outside.push(mention);
  }
  return { inside, outside };
}

/** Keeps only one excerpt per line, because a line can contain 300,000 mentions. */
function* linesOfReader(
  all: readonly PlacedName[],
  text: string,
  reader: AgendaReader,
): Generator<void, TextMention[]> {
  const mentions: TextMention[] = [];
  let nextLine = 0;
  for (const { from: at, name } of all) {
    if (at < nextLine) continue;
    if (name === reader.name) {
      mentions.push({ at, text: lineAround(text, at) });
      const lineBreak = text.indexOf('\n', at);
      nextLine = lineBreak === -1 ? text.length : lineBreak + 1;
    }
    yield;
  }
  return mentions;
}

function* agendaThreads(marks: readonly CriticMark[], group: GroupNames): Generator<void, AgendaThread[]> {
  const threads: AgendaThread[] = [];
  for (const thread of threadsOf(marks).threads) {
    const comments: AgendaComment[] = [];
    for (const { signature, text } of thread.comments) {
      const suggestion = comments.length === 0 ? describeSuggestion(text).suggestion : undefined;
      comments.push({
        by: signature?.name ?? null,
        time: signature?.time ?? null,
        text: shortened(text.replace(/\s+/g, ' ')),
        suggestion,
        people: suggestion !== undefined ? [] : namesIn(yield* mentionsAround([], text, group)),
      });
      yield;
    }
    const [{ from, to }] = thread.places;
    threads.push({ from, to, comments });
  }
  return threads;
}

/** Returns the line containing a mention. A long line is trimmed to start shortly before the `@`. */
function lineAround(text: string, position: number): string {
  const before = text.slice(Math.max(0, position - 10 * longestText), position);
  const start = inOneLine(`${before.slice(before.lastIndexOf('\n') + 1)}@`).slice(0, -1);
  const [rest = ''] = text.slice(position, position + 10 * longestText).split('\n', 1);
  const shownStart =
    start.length > contextBeforeSign
      ? `…${start.slice(surrogateSafeLength(start, start.length - contextBeforeSign))}`
      : start;
  return shortened(shownStart + inOneLine(rest));
}

function inOneLine(source: string): string {
  return withoutCriticMarks(source)
    .replace(/\n[\s>]*/g, ' ')
    .trim();
}

function shortened(text: string): string {
  return text.length > longestText ? `${text.slice(0, surrogateSafeLength(text, longestText))}…` : text;
}
