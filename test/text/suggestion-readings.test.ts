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
  ['earlier in its paragraph', `Plan to meet at ${suggested('nine', 'ten')} by the gate.`, 'Plan'],
  ['later in its paragraph', `Meet at ${suggested('nine', 'nine or ten')} by the gate.`, 'gate'],
  ['above a long insertion', `Plan\n\n${suggested('Pack', `Pack${'\n\nA tent.'.repeat(50)}`)}\n\nSleep`, 'Plan'],
  ['below a long insertion', `Plan\n\n${suggested('Pack', `Pack${'\n\nA tent.'.repeat(50)}`)}\n\nSleep well`, 'well'],
])('a keystroke %s does not reread a suggestion', (_where, note, words) => {
  const { first, second } = readAround(note, words, 's');
  expect(second.suggestion).toBe(first.suggestion);
});

it('no keystroke leaves a reading that differs from a fresh one', () => {
  const notes = [
    `So we take ${suggested('25', '30')} mg a day.`,
    `We meet at ${suggested('nine', 'nine or ten')} or tn today.`,
    `We al meet ${suggested('here', 'all meet here')} at ten.`,
    `- We ${suggested('pack', 'pack\n- Sleep')} it all\n- Slep\n- Eat`,
    `We ${suggested('go', 'go on')}{==od==}{>>A note on this<<}bye to all`,
    `| a b | ${suggested(' ', 'new ')}| c d |`,
    `我们${suggested('周五', '周五上午')}上出发。`,
  ];
  for (const note of notes) {
    const doc = Text.of(note.split('\n'));
    const readings = new SuggestionReadings(doc);
    readings.of(threadsOf(criticMarksIn(note)).threads[0]!);
    for (let from = 0; from < note.length; from += 1)
      for (const insert of ['', 'e', 'l', '午', ' ', '|', '\n']) {
        const changes = ChangeSet.of({ from, to: from + Number(insert === ''), insert }, doc.length);
        const typed = changes.apply(doc);
        const [thread] = threadsOf(criticMarksIn(typed.toString())).threads;
        if (thread === undefined) continue;
        const { suggestion, shift = 0 } = readings.after(changes, typed).of(thread) ?? {};
        expect(
          suggestion?.changes.map((each) => [each.from + shift, each.to + shift, each.insert]),
          typed.toString(),
        ).toEqual(suggestionOf(thread, typed.toString())?.changes.map((each) => [each.from, each.to, each.insert]));
      }
  }
});

it.each([
  ['in its passage', `At ${suggested('nine', 'ten')}.`, '{==ni', 'x'],
  ['beside its marks', `At ${suggested('25', '30')} mg.`, '<<}', '0'],
  ['that completes its new line', `${suggested('Pack', 'Pack\n\nSleep')}\n\nSlee`, 'Slee', 'p'],
])('a keystroke %s is noticed', (_where, note, words, insert) => {
  const { first, second } = readAround(note, words, insert);
  expect([first.suggestion.changes.length, second.suggestion.changes.length]).toEqual([1, 0]);
});
