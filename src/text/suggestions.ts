/**
 * A suggestion is a thread whose first comment quotes the passage and its new words:
 *
 *     We meet at {==nine==}{>>Bo · 2026-03-14T09:30:00Z · k3f9x2: "nine" → "ten"<<}.
 *
 * So the text, its tags and its merges stay as they are until someone accepts.
 */
import type { TextRange } from '../notes/text/text-range.ts';
import { CommentFreeText } from './comment-free-text.ts';
import { marksOfPlace, fullOccurrencesOf, type CommentThread, type ThreadOccurrence } from './comment-threads.ts';
import { commonTokenEnds } from '../notes/text/common-ends.ts';
import {
  mayHaveCriticMarks,
  stripTruncatedComment,
  withoutCriticMarks,
  type NoteComment,
} from '../notes/text/critic-marks.ts';
import type { Splice } from '../notes/text/splices.ts';
import { suggestedInsertionOf, quotesTooLittle, type SuggestedInsertion } from './suggested-insertions.ts';
import { presentWording, type SlicedText, type SuggestedWording } from './suggestion-places.ts';

export type { SuggestedWording };

export interface Suggestion extends SuggestedWording {
  readonly thread: CommentThread;
  /**
   * The differing words and their range in the note, which may contain other threads' marks. There is one per version
   * of a conflicted line, and none if the passage has changed and the suggestion can no longer be accepted.
   */
  readonly changes: readonly SuggestedChange[];
}

export interface SuggestedChange extends Splice {
  readonly passage: TextRange;
  /** Set for a pure insertion, which still applies after another change to its passage. */
  readonly insertion: SuggestedInsertion | null;
}

const separator = '" → "';

export const mayHaveSuggestions = (note: string): boolean => note.includes('→') && note.includes('{>>');

/** Counts the suggestions in a text without parsing it, so one that is quoted in code counts too. */
export const estimateSuggestions = (text: string): number =>
  mayHaveSuggestions(text) ? text.split(separator).length - 1 : 0;

/** Returns the comment text for a suggestion. Arrows in the wording are doubled, to keep the separator unambiguous. */
export function writeRewording({ before, after }: SuggestedWording): string {
  return `"${[before, after].map((words) => words.replaceAll('→', '→→')).join(separator)}"`;
}

/**
 * Returns null for an ordinary comment. The new wording must not contain marks, which could break a thread or forge a
 * comment.
 */
export function readRewording(comment: Pick<NoteComment, 'text'> | undefined): SuggestedWording | null {
  if (comment === undefined || !comment.text.startsWith('"') || !comment.text.endsWith('"')) return null;
  if (!rewordings.has(comment)) rewordings.set(comment, parseRewording(comment.text));
  return rewordings.get(comment) ?? null;
}

/** An editor keeps its comments from one keystroke to the next, and asks about each of them every time. */
const rewordings = new WeakMap<object, SuggestedWording | null>();

function parseRewording(text: string): SuggestedWording | null {
  const quoted = text.slice(1, -1).split(separator);
  const [before = '', after = ''] = quoted.map((words) => words.replaceAll('→→', '→'));
  const isValid = quoted.length === 2 && before !== after && !mayHaveCriticMarks(after);
  return isValid ? { before, after } : null;
}

/** Returns null for an ordinary thread. */
export function suggestionOf(thread: CommentThread, note: SlicedText): Suggestion | null {
  const rewording = readRewording(thread.comments[0]);
  if (rewording === null) return null;
  const insertion = suggestedInsertionOf(rewording.before, rewording.after);
  const changes = placesOf(thread).flatMap((place) => {
    const present = presentWording(place, rewording, note);
    const change = present && changeAt(present.passage, present, note);
    // Without a highlight, some of the words may have been accepted already.
    return change === null ? [] : { ...change, insertion: place.start === null ? change.insertion : insertion };
  });
  return { ...rewording, thread, changes };
}

/** Returns the suggestions in the order of their passages. */
export function suggestionsAmong(threads: readonly CommentThread[], note: SlicedText): Suggestion[] {
  return inOrder(threads).flatMap((thread) => suggestionOf(thread, note) ?? []);
}

/** Yields after each thread, so that a member stays responsive. */
export function* findSuggestionsIncrementally(
  threads: readonly CommentThread[],
  note: SlicedText,
): Generator<void, Suggestion[]> {
  const suggestions: Suggestion[] = [];
  for (const thread of inOrder(threads)) {
    suggestions.push(...suggestionsAmong([thread], note));
    yield;
  }
  return suggestions;
}

export const inOrder = (threads: readonly CommentThread[]): CommentThread[] =>
  [...threads].sort((a, b) => a.places[0].from - b.places[0].from);

/** Returns suggestions that do not touch each other's passages. If two overlap, the first invalidates the second. */
export function disjointSuggestions(suggestions: readonly Suggestion[]): Suggestion[] {
  const acceptable: Suggestion[] = [];
  let made: readonly Splice[] = [];
  for (const suggestion of suggestions) {
    const passages = suggestion.changes.map(({ passage }) => passage);
    const [first] = passages;
    if (first === undefined) continue;
    made = made.filter(({ to }) => to > first.from);
    if (passages.some((passage) => made.some(({ from, to }) => from < passage.to && passage.from < to))) continue;
    acceptable.push(suggestion);
    made = [...made, ...suggestion.changes];
  }
  return acceptable;
}

/** Like `acceptSuggestions` in review/acceptance.ts, but without the typing rules. It needs no whole note. */
export function acceptVerbatim(suggestions: readonly Suggestion[], text: string): Splice[] {
  const accepted = disjointSuggestions(suggestions);
  const words = accepted
    .flatMap(({ changes }) => changes)
    .flatMap(({ from, to, insert }) => {
      const bare = new CommentFreeText(text.slice(from, to));
      const splices = bare.splicesFor({ from: 0, to: bare.text.length, insert });
      return splices.map((splice) => ({ ...splice, from: from + splice.from, to: from + splice.to }));
    });
  return [...words, ...rejectSuggestions(accepted)].sort(byPosition);
}

export function rejectSuggestions(suggestions: readonly Suggestion[]): Splice[] {
  const marks = suggestions.flatMap(({ thread }) => thread.places).flatMap(marksOfPlace);
  return marks.map(({ from, to }) => ({ from, to, insert: '' })).sort(byPosition);
}

const byPosition = (a: Splice, b: Splice): number => a.from - b.from;

/**
 * A word, a single character of a script without spaces, or a symbol. These tokens determine the range that accepting
 * replaces. It must be the same on every laptop, or a suggestion accepted concurrently would be applied twice.
 * The diff that users see comes from word-diff.ts instead.
 */
const token = /(?:(?![\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}])[\p{L}\p{M}\p{N}])+|[^](?:\p{M}|\p{EMod}|\u200d[^])*/gu;

const wordsAndSigns = (text: string): string[] => text.match(token) ?? [];

/**
 * Returns the whole-word splice that turns `before` into `after`. From `at nine sharp` to `at noon sharp`, it replaces
 * `nine` with `noon`.
 */
export function differingWords({ before, after }: SuggestedWording): Splice {
  const { start, end } = commonTokenEnds(wordsAndSigns(before), wordsAndSigns(after));
  return { from: start, to: before.length - end, insert: after.slice(start, after.length - end) };
}

/**
 * Like `differingWords`, but turns an insertion into a replacement of the adjacent token, because identical insertions
 * are not deduplicated.
 */
export function replacedWords(rewording: SuggestedWording): Splice {
  const { from, to, insert } = differingWords(rewording);
  if (from < to) return { from, to, insert };
  const previous = wordsAndSigns(rewording.before.slice(0, from)).at(-1);
  if (previous !== undefined) return { from: from - previous.length, to, insert: previous + insert };
  const [next = ''] = wordsAndSigns(rewording.before);
  return { from, to: next.length, insert: insert + next };
}

/** A thread occurs once per version of a conflicted line. This bounds the work if a text repeats it thousands of times. */
const maxPlaces = 16;

/** Returns a thread's occurrences, omitting any that enclose an earlier one. */
function placesOf(thread: CommentThread): ThreadOccurrence[] {
  const whole = fullOccurrencesOf(thread).slice(0, maxPlaces);
  return whole.filter(({ from }, i) => from > (whole[i - 1]?.to ?? -1));
}

/** Returns null if the suggestion does not apply to the passage at `place`. */
export function changeAt(place: TextRange, rewording: SuggestedWording, note: SlicedText): SuggestedChange | null {
  const passage = new CommentFreeText(note.slice(place.from, place.to));
  if (passage.text !== rewording.before || isInserted(place, rewording, note)) return null;
  if (fillsOccupiedCell(place, rewording, note)) return null;
  const insertion = suggestedInsertionOf(rewording.before, rewording.after);
  if (insertion !== null && splitsLine(place, insertion, note)) return null;
  const { from, to, insert } = replacedWords(rewording);
  return {
    from: place.from + passage.sourceOf(from),
    to: place.from + passage.sourceOf(to - 1) + 1,
    insert,
    passage: place,
    insertion,
  };
}

/** Extra characters to read around a passage, since other threads' marks may separate it from the adjacent words. */
const roomForMarks = 500;

/**
 * Whether a suggested insertion has already been made, for example if `sharp` follows the passage of `"nine" → "nine
 * sharp"`. This happens when a merge resurrects an accepted thread.
 */
function isInserted({ from, to }: TextRange, { before, after }: SuggestedWording, note: SlicedText): boolean {
  if (!after.startsWith(before) && !after.endsWith(before)) return false;
  const wanted = wordsAndSigns(after);
  const reach = after.length + roomForMarks;
  const bareText = (start: number, end: number): string => withoutCriticMarks(note.slice(Math.max(0, start), end));
  // Read one extra character, to check for a word boundary.
  const found = after.startsWith(before)
    ? wordsAndSigns(bareText(from, to + reach).slice(0, after.length + 1)).slice(0, wanted.length)
    : wordsAndSigns(bareText(from - reach, to).slice(-after.length - 1)).slice(-wanted.length);
  return found.join('') === after;
}

function splitsLine({ to }: TextRange, insertion: SuggestedInsertion, note: SlicedText): boolean {
  if (insertion.quoted === '' || insertion.parts.at(-1)?.text.startsWith('\n') !== true) return false;
  return quotesTooLittle(insertion, stripTruncatedComment(withoutCriticMarks(note.slice(to, to + cellReach))));
}

/** How far to look for the edges of a cell, which also contains the suggestion's comments. */
const cellReach = 5_000;

/**
 * Whether a suggestion for an empty table cell would add to text that the cell now has. Its passage is only the cell's
 * padding, so typing in the cell does not change it.
 */
function fillsOccupiedCell({ from, to }: TextRange, { before, after }: SuggestedWording, note: SlicedText): boolean {
  if (!/^[ |]+$/.test(before)) return false;
  const left = withoutCriticMarks(note.slice(Math.max(0, from - cellReach), from));
  // The slice can end inside a comment.
  const [right = ''] = withoutCriticMarks(note.slice(to, to + cellReach)).split('{>>');
  const previous = /[^ ](?= *$)/.exec(left)?.[0] ?? '';
  const next = /[^ ]/.exec(right)?.[0] ?? '';
  const isInRow = /(?:^|\n)[> \t]*\|.*$/.test(left);
  if (!isInRow || !(previous + before + next).includes('|')) return false;
  const cells = after.split('|');
  const isText = (part = ''): boolean => /[^\s|]/.test(part);
  return (isText(previous) && isText(cells[0])) || (isText(next) && isText(cells.at(-1)));
}
