import { expect, it } from 'vitest';
import { criticMarksIn, withoutCriticMarks, writeComment } from '../../src/notes/text/critic-marks.ts';
import { threadsOf } from '../../src/text/comment-threads.ts';
import { suggestionsAmong, writeRewording } from '../../src/text/suggestions.ts';
import { wholeSentences } from '../../src/text/whole-sentences.ts';

/** `⟦Mia:old¦new⟧` is a suggestion, and may enclose another. With `⟦Mia:old¦new¦now⟧`, its passage has since changed. */
function acceptedIn(marked: string): string[] {
  const innermost = /⟦(\w+):([^⟦¦]*)¦([^⟦¦⟧]*)(?:¦([^⟦⟧]*))?⟧/;
  let note = marked;
  for (let thread = 100_000; innermost.test(note); thread += 1)
    note = note.replace(innermost, (_all, name: string, passage: string, after: string, now: string = passage) => {
      const wording = writeRewording({ before: withoutCriticMarks(passage), after });
      return `{==${now}==}${writeComment({ name, time: '2026-03-14T09:30:00Z', thread: String(thread) }, wording)}`;
    });
  const all = suggestionsAmong(threadsOf(criticMarksIn(note)).threads, note);
  return wholeSentences(all, note).accepted.map(({ after }) => after);
}

it.each([
  '⟦Mia:Never¦Only⟧ open it ⟦Mia:above¦below¦over⟧ the mark.',
  '⟦Mia:Never¦Only¦Do not⟧ open it ⟦Mia:above¦below⟧ the mark.',
  'Stop. ⟦Mia:Never¦Only¦⟧ Ana opens it ⟦Mia:above¦below⟧ the mark.',
  '⟦Mia:Never¦Only⟧ ask Dr. Lee, e.g. at 3.5 m; it is ⟦Mia:high¦low¦full⟧.',
  '⟦Mia:Never¦Only⟧ open it\nwhen it is ⟦Mia:high¦low¦full⟧.',
  'Open it ⟦Mia:now¦now only⟧ if it is ⟦Mia:high¦low¦full⟧.',
  '水位⟦Mia:高¦低¦满⟧时，⟦Mia:不要¦才能⟧开闸。',
  '水位⟦Mia:高¦低¦满⟧时，\n⟦Mia:不要¦才能⟧开闸。',
  '⟦Mia:不要¦才能⟧在他喊“开闸！”时⟦Mia:开¦关¦动⟧闸。',
  '⟦Mia:Never¦Only⟧ open [[Sluice|the gate]] when it is ⟦Mia:high¦low¦full⟧.',
  '| ⟦Mia:Never¦Only⟧ open [[Sluice\\|the gate]] when it is ⟦Mia:high¦low¦full⟧ | Ana |',
  '⟦Mia:Never¦Only⟧ open it when\nAna says that it is ⟦Mia:high¦low¦full⟧.',
  '- ⟦Mia:Never¦Only⟧ open it\n  when it is ⟦Mia:high¦low¦full⟧.',
  '> ⟦Mia:Never¦Only⟧ open it\n> when it is ⟦Mia:high¦low¦full⟧.',
  '⟦Mia:Never¦Only⟧ open it at approx. 3 m or ⟦Mia:more¦less¦over⟧.',
  '⟦Mia:Never¦Only⟧ open it after 5 p.m. Friday if it is ⟦Mia:high¦low¦full⟧.',
  '⟦Mia:Never¦Only⟧ call Prof. Lee if it is ⟦Mia:high¦low¦full⟧.',
  '⟦Mia:Never¦Only⟧ open gates, valves etc. (*when* it is ⟦Mia:high¦low¦full⟧).',
])('a sentence with an outdated suggestion is left alone: %j', (note) => {
  expect(acceptedIn(note)).toEqual([]);
});

it.each([
  'It is ⟦Mia:high¦low¦full⟧. Call ⟦Mia:teh¦the⟧ office.',
  'It is ⟦Mia:high.¦low.¦full.⟧ Call ⟦Mia:teh¦the⟧ office.',
  '- ⟦Mia:high¦low¦full⟧\n- ⟦Mia:teh¦the⟧ office',
  '⟦Mia:high¦low¦full⟧\n\n⟦Mia:teh¦the⟧ office',
  'It is ⟦Mia:high¦low¦full⟧.\nCall ⟦Mia:teh¦the⟧ office.',
  '# ⟦Mia:high¦low¦full⟧\n⟦Mia:teh¦the⟧ office',
  '> 1. ⟦Mia:high¦low¦full⟧\n> 2. ⟦Mia:teh¦the⟧ office',
  '| ⟦Mia:high¦low¦full⟧ | ⟦Mia:teh¦the⟧ office |',
  '水位⟦Mia:高¦低¦满⟧。⟦Mia:teh¦the⟧',
  'It is ⟦Mia:high¦low¦full⟧ at ⟦Zoe:teh¦the⟧ gate.',
])('other sentences and other reviewers are unaffected: %j', (note) => {
  expect(acceptedIn(note)).toEqual(['the']);
});

it('a reviewer who loses one word to another reviewer keeps the whole sentence open', () => {
  expect(acceptedIn('⟦Mia:Never¦Only⟧ open it ⟦Zoe:⟦Mia:above¦below⟧¦over⟧ the mark.')).toEqual(['over']);
});

it('a correction that two reviewers both make holds nothing back', () => {
  expect(acceptedIn('⟦Mia:Never¦Only⟧ open ⟦Zoe:⟦Mia:teh¦the⟧¦the⟧ gate.')).toEqual(['Only', 'the']);
});

it('the first of a reviewer’s alternatives is accepted', () => {
  expect(acceptedIn('At ⟦Mia:⟦Mia:nine¦noon⟧¦ten⟧.')).toEqual(['ten']);
});

it('a move stays open if one of its sentences does', () => {
  const note = 'It is ⟦Mia:high¦low¦full⟧⟦Mia: near the old gate¦⟧. We ⟦Mia:wait¦wait near the old gate⟧ all day.';
  expect(acceptedIn(note)).toEqual([]);
});
