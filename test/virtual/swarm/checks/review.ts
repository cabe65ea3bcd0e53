/** Checks comments, suggestions, merge warnings and the version history. */
import { criticMarksOf } from '../../../../src/markdown/note-comments.ts';
import { ParsedNote } from '../../../../src/markdown/parsed-note.ts';
import { CommentFreeText } from '../../../../src/text/comment-free-text.ts';
import { marksOfPlace, threadsOf } from '../../../../src/text/comment-threads.ts';
import type { Laptop } from '../../support/laptop.ts';
import { isComment, shortNoteId, wordsIn } from '../model/words.ts';
import type { World } from '../model/world.ts';
import { describeItem, type Outcome } from './outcome.ts';
import type { NoteView } from './views.ts';

export async function checkReviews(world: World, { notes, reader }: Outcome): Promise<void> {
  for (const view of notes) {
    checkComments(world, view);
    checkSettledWarnings(world, view);
    await checkSuggestions(world, view, reader);
    checkAuthors(world, view);
    await checkHistory(world, view, reader);
  }
}

function checkComments(world: World, { note, text }: NoteView): void {
  const { ledger } = world;
  const marks = criticMarksOf(ParsedNote.of(text));
  if (/[{}=<"→]/.test(new CommentFreeText(text, marks).text)) world.fail('comment torn', shortNoteId(note));
  const inThreads = threadsOf(marks).threads.flatMap(({ places }) => places.flatMap(marksOfPlace));
  // Deleting text can take one of a thread's marks with it. The other one is then hidden.
  if (inThreads.length < marks.length && !ledger.had(note, 'text erased', 'version restored', 'merge reviewed'))
    world.fail('mark without a thread', shortNoteId(note));
  for (const { comments, places } of threadsOf(marks).threads) {
    const first = ledger.items.get(`>${comments[0]?.text}`);
    if (first?.passage === undefined || first.erasures.length > 0 || ledger.items.get(first.passage)?.mayBeGone)
      continue;
    if (ledger.revisited.has(first.key) || ledger.revisited.has(first.passage)) continue;
    const passages = places.flatMap(({ from, to }) => wordsIn(text.slice(from, to)));
    if (!passages.includes(first.passage)) world.fail('comment leaves its word', describeItem(first));
  }
}

/** Accepting a suggestion that is still open must not add its words a second time. */
async function checkSuggestions(world: World, { note, text }: NoteView, reader: Laptop): Promise<void> {
  const { suggestions } = await reader.call('suggestions.list', { note });
  for (const { place, before, after } of suggestions.filter(({ isOutdated }) => !isOutdated)) {
    const line = text.split('\n')[text.slice(0, place[0]).split('\n').length - 1]!;
    if (wordsIn(after).some((word) => !before.includes(word) && wordsIn(line).includes(word)))
      world.fail('accepted suggestion stays open', `${after} in ${shortNoteId(note)}`);
  }
}

function checkSettledWarnings(world: World, { note, warnings }: NoteView): void {
  const { ledger } = world;
  for (const { attempt, warning } of ledger.settledWarnings)
    if (attempt.note === note && ledger.isBinding(attempt) && warnings.some((line) => line.doubt === warning))
      world.fail('settled warning returns', shortNoteId(note));
}

/** Checks that a line that nobody else has touched is attributed to its author. */
function checkAuthors(world: World, { note, text, authors }: NoteView): void {
  for (const { 0: line, index } of text.matchAll(/^- [\w ]+z$/gm)) {
    const items = world.ledger.itemsOf(line);
    const written = items[0]?.written;
    if (written?.note !== note || !world.ledger.isBinding(written)) continue;
    if (items.some((item) => item.written !== written || item.touchedBy.size > 0 || !item.isOnNewLine)) continue;
    if (items.some(({ key }) => world.ledger.revisited.has(key))) continue;
    const author = authors.find(({ from, to }) => from <= index && index < to)?.by;
    if (author?.member !== world.ids.get(written.by))
      world.fail('wrong author', `${line} is by ${written.by.name}, not ${author?.name}`);
  }
}

/** Checks that a word deleted by someone other than its author is still in an earlier version. */
async function checkHistory(world: World, { note, versions }: NoteView, reader: Laptop): Promise<void> {
  const { ledger } = world;
  const erased = [...ledger.items.values()].filter(
    ({ key, written, erasures, touchedBy }) =>
      !isComment(key) &&
      !ledger.revisited.has(key) &&
      written.note === note &&
      ledger.isBinding(written) &&
      erasures.length > 0 &&
      !touchedBy.has(written.by),
  );
  if (erased.length === 0) return;
  const texts = await Promise.all(versions.map(({ index }) => reader.call('history.read', { note, index })));
  for (const item of erased)
    if (!texts.some(({ text }) => text.includes(item.key))) world.fail('history lacks a word', describeItem(item));
}
