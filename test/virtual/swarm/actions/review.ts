/** Comments and suggestions. */
import type { SuggestionLine } from '../../../../src/api/contract.ts';
import {
  marksOfPlace,
  replySplices,
  threadsOf,
  threadSplices,
  type CommentThread,
} from '../../../../src/text/comment-threads.ts';
import { criticMarksIn, writeComment } from '../../../../src/notes/text/critic-marks.ts';
import type { Attempt } from '../model/ledger.ts';
import { wordsIn } from '../model/words.ts';
import { Skip } from '../model/world.ts';
import { noteAction, type SeenNote } from './seen-note.ts';
import type { Actions, Turn } from './turn.ts';

export const comments = {
  comment: noteAction((seen, turn) => {
    const { from, text } = seen.chooseWords();
    const thread = String(turn.step.id).padStart(6, 't');
    const word = turn.newWord();
    seen.edit(...threadSplices(from, text, thread, signed(turn, thread, word)));
    turn.ledger.items.get(`>${word}`)!.passage = text;
  }),
  reply: noteAction((seen, turn) => {
    const thread = chooseThread(seen, turn);
    seen.edit(...replySplices(thread, signed(turn, thread.key, turn.newWord())));
  }),
  resolve: noteAction((seen, turn) => {
    const marks = chooseThread(seen, turn).places.flatMap(marksOfPlace);
    seen.edit(...marks.map(({ from, to }) => ({ from, to, insert: '' })));
  }),
  reopen: noteAction(async (seen, turn) => {
    const { threads } = await turn.call('threads.closed', { note: seen.note });
    const fitting = threads.filter(
      ({ thread, outcome, passage }) => outcome !== 'accepted' && !seen.text.includes(thread) && /^\w+z$/.test(passage),
    );
    const closed = turn.choose(fitting, ({ passage }) => passage);
    const { from, text } = seen.chooseWords(new RegExp(closed.passage, 'g'));
    seen.edit(...threadSplices(from, text, closed.thread, closed.comments.map(({ source }) => source).join('')));
  }),
} satisfies Actions;

export const suggestions = {
  suggest: noteAction((seen, turn) => {
    if (!seen.matchesMember) throw new Skip();
    const { from, to, text } = seen.chooseWords(turn.random.chance(0.3) ? /\w+z \w+z/g : undefined);
    const word = turn.newWord();
    const insert = turn.random.pick([word, `${text} ${word}`, `${word} ${text}`, text.replace(/\S+ ?/, '')]);
    seen.say(`${text} → ${insert}`);
    const added = turn.call('suggestions.add', { note: seen.note, from, to, insert, ifTextHash: seen.textHash });
    seen.changesTo(withComment(seen, to, insert.endsWith(word) ? word : ''), added);
  }),
  discuss: noteAction(async (seen, turn) => {
    const { suggestion, place } = await chooseSuggestion(seen, turn);
    const text = turn.newWord();
    seen.changesTo(
      withComment(seen, place[1], text),
      turn.call('suggestions.reply', { note: seen.note, suggestion, text }),
    );
  }),
  accept: noteAction(async (seen, turn) => {
    const line = await chooseSuggestion(seen, turn);
    if (line.isOutdated) throw new Skip();
    const accepted = turn.call('suggestions.accept', { note: seen.note, suggestion: line.suggestion });
    recordDecision(seen, turn, line, seen.changesTo(afterAccepting(seen.text, line), accepted));
  }),
  acceptAll: noteAction(async (seen, turn) => {
    const lines = (await suggestionsIn(seen, turn)).filter(({ isOutdated }) => !isOutdated);
    if (lines.length === 0) throw new Skip();
    seen.say();
    // Of two overlapping suggestions, only one is accepted, and the result does not say which.
    const allAccepted = turn.call('suggestions.acceptAll', { note: seen.note }).then(({ accepted }) => {
      if (accepted < lines.length) throw new Skip();
    });
    for (const line of lines)
      recordDecision(seen, turn, line, seen.changesTo(afterAccepting(seen.text, line), allAccepted));
  }),
  reject: noteAction(async (seen, turn) => {
    const line = await chooseSuggestion(seen, turn);
    const { suggestion, before } = line;
    // A merge may have moved the suggestion to a line without its words.
    const lines = seen.text.split('\n').filter((each) => each.includes(`"${before}" → `));
    turn.ledger.touches(turn.laptop, [before, ...lines].join(' '));
    const rejected = turn.call('suggestions.reject', { note: seen.note, suggestion });
    recordDecision(seen, turn, line, seen.changesTo(seen.text, rejected));
  }),
} satisfies Actions;

function signed({ laptop }: Turn, thread: string, text: string): string {
  return writeComment({ name: laptop.name, time: '2026-03-14T09:30:00Z', thread }, text);
}

function chooseThread({ text }: SeenNote, turn: Turn): CommentThread {
  return turn.choose(threadsOf(criticMarksIn(text)).threads, ({ key }) => key);
}

/** Lists a note's suggestions. Skips the step unless their positions refer to the text that the person read. */
async function suggestionsIn({ note, text, matchesMember }: SeenNote, turn: Turn): Promise<readonly SuggestionLine[]> {
  if (!matchesMember) throw new Skip();
  const listed = await turn.call('suggestions.list', { note });
  if ((await turn.call('notes.read', { note, local: true })).text !== text) throw new Skip();
  return listed.suggestions;
}

async function chooseSuggestion(seen: SeenNote, turn: Turn): Promise<SuggestionLine> {
  const line = turn.choose(await suggestionsIn(seen, turn), ({ before, after }) => before + after);
  seen.say(`${line.before} → ${line.after}`);
  return line;
}

function recordDecision({ text }: SeenNote, turn: Turn, { place }: SuggestionLine, attempt: Attempt): void {
  const { threads } = threadsOf(criticMarksIn(text));
  const { comments = [] } = threads.find(({ places }) => places.some(({ to }) => to === place[1])) ?? {};
  for (const { decisions } of turn.ledger.itemsOf(comments.map(({ source }) => source).join('')))
    decisions.push(attempt);
}

/** The ledger only needs to know the comment's word and line. */
function withComment(seen: SeenNote, at: number, word: string): string {
  return seen.after({ from: at, to: at, insert: `{>>${word}<<}` });
}

/** Approximates the text after accepting a suggestion: each line has the right words, though not in the right order. */
function afterAccepting(text: string, { before, after, place }: SuggestionLine): string {
  const added = wordsIn(after).filter((word) => !before.includes(word));
  const removed = wordsIn(before).filter((word) => !after.includes(word));
  const extended = [text.slice(0, place[1]), ...added, text.slice(place[1])].join(' ');
  return extended.replace(/\{>>.*?<<\}|\w+/g, (part) => (removed.includes(part) ? '' : part));
}
