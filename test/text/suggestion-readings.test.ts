import { ChangeSet, Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { criticMarksIn, writeComment } from '../../src/notes/text/critic-marks.ts';
import { threadsOf } from '../../src/text/comment-threads.ts';
import { SuggestionReadings } from '../../src/text/suggestion-readings.ts';
import { suggestionOf, writeRewording } from '../../src/text/suggestions.ts';

const suggested = (before: string, after: string): string =>
  `{==${before}==}${writeComment({ name: 'Mia', time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, writeRewording({ before, after }))}`;

/** Reads the note's one suggestion before and after typing at the end of `words`. */
function readAround(note: string, words: string, insert: string) {
  const doc = Text.of(note.split('\n'));
  const { threads } = threadsOf(criticMarksIn(note));
  const readings = new SuggestionReadings(doc);
  const first = readings.of(threads[0]!)!;
  const changes = ChangeSet.of({ from: note.lastIndexOf(words) + words.length, insert }, doc.length);
  const typed = changes.apply(doc);
  const thread = threadsOf(criticMarksIn(typed.toString()), threads).threads[0]!;
  return {
    first,
    second: readings.after(changes, typed).of(thread)!,
    fresh: suggestionOf(thread, typed.toString())!,
    keepsComment: thread.comments[0] === threads[0]!.comments[0],
  };
}

it.each(['Plan', 'Sleep'])('a keystroke after %j, on another line, rereads neither comment nor suggestion', (words) => {
  const { first, second, fresh, keepsComment } = readAround(
    `Plan\n\nAt ${suggested('nine', 'ten or whenever all of us are ready, '.repeat(9))}.\n\nSleep`,
    words,
    's',
  );
  expect(keepsComment).toBe(true);
  expect(second.suggestion).toBe(first.suggestion);
  expect(second.suggestion.changes[0]!.from + second.shift).toBe(fresh.changes[0]!.from);
});

it.each([
  ['in its passage', `At ${suggested('nine', 'ten')}.`, '{==ni', 'x'],
  ['beside its marks', `At ${suggested('25', '30')} mg.`, '<<}', '0'],
  ['that completes its new line', `${suggested('Pack', 'Pack\n\nSleep')}\n\nSlee`, 'Slee', 'p'],
])('a keystroke %s is noticed', (_where, note, words, insert) => {
  const { first, second } = readAround(note, words, insert);
  expect([first.suggestion.changes.length, second.suggestion.changes.length]).toEqual([1, 0]);
});
