/** Persists comment drafts after their editor closes. The note may have changed by the time it is reopened. */
import type { EditorState, Extension, Text } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { PassageEdge, PassageWords, UnsentComment } from '../../../src/api/notes/unsent.ts';
import { criticMarksIn, newThreadId, readComment, withoutCriticMarks } from '../../../src/notes/text/critic-marks.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { readRewording } from '../../../src/text/suggestions.ts';
import { findByLines, isSameLine, wordsAround, type DraftPassage } from './moved-passage.ts';
import { draftsField, threadsIn, type CommentDraft } from './threads.ts';

export interface CommentDraftStore {
  read(): readonly UnsentComment[];
  write(comments: UnsentComment[]): void;
}

/** How many characters of context to compare on each side of a passage boundary. */
export const contextLength = 48;
/** A shorter match could be a coincidence. */
const leastMatch = 8;
const maxWordsLength = 10_000;

/** Initialises the editor's drafts from `keeper`, and saves every change back to it. */
export function persistCommentDrafts(keeper: CommentDraftStore): Extension {
  return [
    draftsField.init((state) =>
      keeper
        .read()
        .flatMap(withoutSuggestionEdit)
        .map((comment) => restored(state, comment)),
    ),
    EditorView.updateListener.of(({ startState, state }) => {
      if (startState.field(draftsField) !== state.field(draftsField)) keeper.write(unsentComments(state));
    }),
  ];
}

/** Serialises the drafts that contain typed text. */
export function unsentComments(state: EditorState): UnsentComment[] {
  return state.field(draftsField).flatMap(({ key, text, replaces, edit, earlier, from, to, cut }) => {
    const isEdited = edit !== null && edit.text !== edit.comment.text;
    if (text === replaces && !isEdited) return [];
    return {
      thread: key,
      text,
      ...(replaces !== '' && { replaces }),
      edit: isEdited ? { source: edit.comment.source, text: edit.text } : null,
      earlier: earlier.map(({ source }) => source),
      passage: { start: edgeAt(state.doc, from), end: edgeAt(state.doc, to), length: to - from },
      ...storedWords(cut?.lines ?? wordsAround(state.doc, { from, to })),
    };
  });
}

function storedWords({ before, text, after }: PassageWords): Pick<UnsentComment, 'words'> {
  if (text === '' || before.length + text.length + after.length > maxWordsLength) return {};
  return {
    words: { before: withoutCriticMarks(before), text: withoutCriticMarks(text), after: withoutCriticMarks(after) },
  };
}

/** Records the context around a position, without comment marks, since others may add or remove those at any time. */
function edgeAt(doc: Text, position: number): PassageEdge {
  const line = doc.lineAt(position);
  const first = doc.lineAt(Math.max(0, line.from - contextLength));
  const last = doc.lineAt(Math.min(doc.length, line.to + contextLength));
  return {
    before: withoutCriticMarks(doc.sliceString(first.from, position)).slice(-contextLength),
    after: withoutCriticMarks(doc.sliceString(position, last.to)).slice(0, contextLength),
    line: line.number,
    column: withoutCriticMarks(doc.sliceString(line.from, position)).length,
  };
}

/** Release 0.7 reworded suggestions in a field. An unsaved rewording is offered as a new suggestion. */
function withoutSuggestionEdit(unsent: UnsentComment): UnsentComment[] {
  const rewording = unsent.edit && readRewording(readComment(unsent.edit.source));
  if (unsent.edit === null || rewording === null) return [unsent];
  const reply = { ...unsent, edit: null };
  const suggestion = {
    ...reply,
    thread: newThreadId(Math.random),
    text: unsent.edit.text,
    replaces: rewording.before,
    earlier: [],
  };
  return reply.text === '' ? [suggestion] : [reply, suggestion];
}

function restored(state: EditorState, unsent: UnsentComment): CommentDraft {
  const { thread: key, text, replaces = '', edit, earlier, passage, words } = unsent;
  const thread = threadsIn(state).find((each) => each.key === key);
  const { from, to, cut }: DraftPassage = thread?.places[0] ?? findAmongMarks(state, passage, words);
  return {
    key,
    from,
    to,
    cut,
    text,
    replaces,
    earlier: thread?.comments ?? earlier.map(readComment),
    edit: edit && { comment: readComment(edit.source), text: edit.text },
  };
}

export function findAmongMarks(
  state: EditorState,
  passage: UnsentComment['passage'],
  words?: PassageWords,
): DraftPassage {
  const removal = state.changes(criticMarksIn(state.doc.toString()).map(({ from, to }) => ({ from, to })));
  const doc = removal.apply(state.doc);
  const found = words === undefined ? findPassage(doc, passage) : findMoved(doc, findPassage(doc, passage), words);
  const to = removal.invertedDesc.mapPos(found.to, -1);
  return { ...found, from: Math.min(removal.invertedDesc.mapPos(found.from, 1), to), to };
}

/** The text around a passage stays behind when its line is moved, so `byEdges` may be whatever has taken its place. */
function findMoved(doc: Text, byEdges: TextRange, words: PassageWords): DraftPassage {
  const moved = isSameLine(doc, byEdges, words) ? null : findByLines(doc, words);
  if (moved !== null) return moved;
  const { before, text, after } = wordsAround(doc, byEdges);
  const hasGrown = text.split('\n').length > words.text.split('\n').length && !text.includes(words.text);
  const hasSameEnd = before === words.before || after === words.after;
  if (text !== '' && !hasGrown && (hasSameEnd || text.includes(words.text))) return byEdges;
  return { from: byEdges.from, to: byEdges.from, cut: { lines: words, deleted: words } };
}

/**
 * Locates each end independently, so `costs [800] a day` becomes `costs [950] a day`. If the ends are inconsistent, the
 * passage is gone, and the result is an empty range at the better-matching end.
 */
function findPassage(doc: Text, passage: UnsentComment['passage']): TextRange {
  const start = findEdge(doc, passage.start);
  const end = findEdge(doc, passage.end);
  const length = end.position - start.position;
  if (length >= 0 && length <= 2 * passage.length + contextLength) return { from: start.position, to: end.position };
  const { position } = start.matching >= end.matching ? start : end;
  return { from: position, to: position };
}

/** Returns the position whose context matches best. Ties go to the one nearest the old position. */
function findEdge(doc: Text, { before, after, line, column }: PassageEdge): { position: number; matching: number } {
  const text = doc.toString();
  const formerLine = doc.line(Math.min(line, doc.lines));
  const former = Math.min(formerLine.from + column, formerLine.to);
  let best = { position: former, matching: 0 };
  for (let position = 0; position <= text.length; position += 1) {
    let left = 0;
    let right = 0;
    while (left < before.length && text[position - 1 - left] === before[before.length - 1 - left]) left += 1;
    while (right < after.length && text[position + right] === after[right]) right += 1;
    const matching = left + right;
    const isNearer = Math.abs(position - former) < Math.abs(best.position - former);
    if (matching > best.matching || (matching === best.matching && isNearer)) best = { position, matching };
  }
  const isCertain = best.matching >= Math.min(leastMatch, before.length + after.length);
  return isCertain ? best : { position: former, matching: 0 };
}
