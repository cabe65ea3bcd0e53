import { ChangeSet, EditorState, type Transaction } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { confirmLocalEdit, receive, synchronization } from '../../renderer/editor/synchronization.ts';
import { UnconfirmedThreads } from '../../renderer/session/unconfirmed-threads.ts';
import { mergeNotes } from '../../src/merge/merge-notes.ts';
import { applyStep } from '../../src/notes/stamps/steps.ts';
import { nextStamp } from '../../src/notes/stamps/version-vector.ts';
import { threadSplices, threadsOf } from '../../src/text/comment-threads.ts';
import { criticMarksIn, withoutCriticMarks } from '../../src/notes/text/critic-marks.ts';
import type { Splice } from '../../src/notes/text/splices.ts';
import { writeRewording } from '../../src/text/suggestions.ts';
import { Random } from '../../src/simulation/shared/random.ts';
import { applySplices, comment, withThreads } from '../markdown/review/support/reports.ts';
import { changesOf, committed, editBy, edited, log, sign } from './apart.ts';

/** Combines Ana's new threads with Bo's concurrent edits. */
type Combine = (base: string, threads: ChangeSet, edits: readonly ChangeSet[]) => string;

function merging(writerOfAna: string, writerOfBo: string): Combine {
  return (base, threads, edits) => {
    const after = (steps: readonly ChangeSet[], editor: string, writer: string) =>
      steps.reduce(
        (note, step) => applyStep(note, step, nextStamp(note.vector, writer), editBy(editor)),
        committed(base),
      );
    const context = { nextStamp: () => ({ writer: 'Chen', step: 1 }), sign, wasDeleted: () => false, arrived: [] };
    return mergeNotes(
      after([threads], 'Ana', writerOfAna),
      after(edits, 'Bo', writerOfBo),
      context,
    ).note.text.toString();
  };
}

const rebasing: Combine = (base, threads, edits) => {
  const unconfirmed = new UnconfirmedThreads();
  let { state } = EditorState.create({ doc: base, extensions: synchronization(0) }).update({ changes: threads });
  let synced = state.toText(base);
  for (const changes of edits) {
    const received = receive(state, { changes, continues: false });
    synced = changes.apply(synced);
    state = (unconfirmed.repair(state, [received], synced) ?? received).state;
  }
  return state.doc.toString();
};

function passagesOf(id: string, text: string): string[] {
  const { places } = threadsOf(criticMarksIn(text)).threads.find(({ key }) => key === id)!;
  return places.map(({ from, to }) => withoutCriticMarks(text.slice(from, to)));
}

const rangesOf = (pattern: RegExp, text: string) =>
  Array.from(text.matchAll(pattern), ({ 0: found, index }) => ({ from: index, to: index + found.length, found }));

/** Adds, replaces, deletes or moves a word, or adds, deletes, moves, splits, joins or ticks a list item. */
function randomEdit(random: Random, text: string, newWord: () => string): Splice[] {
  const words = rangesOf(/ \w+z/g, text);
  const items = rangesOf(/\n.*/g, text);
  const word = random.pick(words);
  const item = random.pick(items);
  const insertion = (at: number, insert: string): Splice => ({ from: at, to: at, insert });
  const edits = [
    [insertion(word.to, ` ${newWord()}`)],
    [{ ...word, from: word.from + 1, insert: newWord() }],
    [insertion(item.to, `\n- ${newWord()}`)],
    [{ ...item, insert: '' }, insertion(random.pick(items).to, item.found)],
  ];
  if (items.length > 1) edits.push([{ ...item, insert: '' }]);
  if (text[word.from - 1] === 'z') {
    const cut = { ...word, insert: '' };
    edits.push([cut], [cut, insertion(random.pick(words).to, word.found)], [insertion(word.from, '\n-')]);
  }
  if (item.found.includes('[')) edits.push([{ from: item.from + 4, to: item.from + 5, insert: 'x' }]);
  else if (item !== items[0]) edits.push([{ from: item.from, to: item.from + 3, insert: ' ' }]);
  return random.pick(edits).sort((a, b) => a.from - b.from || a.to - b.to);
}

describe.each([
  ['a committed thread that is merged with a draft', merging(log, 'Bo')],
  ['a thread in a draft that is merged with the log', merging('Ana', log)],
  ['a thread in a draft that is merged with another draft', merging('Ana', 'Bo')],
  ['an unconfirmed thread in an editor', rebasing],
])('%s', (_name, combine) => {
  function play(marked: string, changes: readonly string[]): string {
    const [before = '', passage = '', after = ''] = marked.split(/[«»]/);
    const base = before + passage + after;
    const thread = threadSplices(before.length, passage, '00000c', comment('c', 'Why?'));
    const edits = changes.map((change, i) => changesOf(edited(committed(base), 'Bo', changes.slice(0, i)), change));
    return combine(base, ChangeSet.of(thread, base.length), edits);
  }

  it.each([
    [
      'a word that is split off and joined to the line above',
      '- tents\n- «rope» tea soup',
      ['rope{ >\n- }', 'tents{\n- > }'],
      '- tents «rope»\n- tea soup',
    ],
    ['a word that is cut and pasted', '- tents\n- tea «rope»', ['{ rope>}', 'tents{> rope}'], '- tents «rope»\n- tea'],
    [
      'a moved word whose place a new word has taken',
      '- hot tea «rope»\n- tents',
      ['{ rope>}', 'tents{> rope}', 'tea{> soup}'],
      '- hot tea soup\n- tents «rope»',
    ],
    [
      'a word that is moved to the start of a line, and replaced',
      '- hot «rope» tea\n- tents',
      ['{ rope>}', '{>rope }tents', 'hot{> soup}'],
      '- hot soup tea\n- «rope» tents',
    ],
    ['part of a word', '- tents\n- tea «rope»s', ['{ ropes>}', 'tents{> ropes}'], '- tents «rope»s\n- tea'],
    [
      'the right copy of a repeated word',
      '- long «rope»\n- short rope',
      ['{- long rope\n>}', 'rope{>\n- long rope}'],
      '- short rope\n- long «rope»',
    ],
    [
      'a Chinese sentence',
      '周末开放。请带«绳子»。\n\n九点集合。',
      ['{请带绳子。>}', '集合。{>请带绳子。}'],
      '周末开放。\n\n九点集合。请带«绳子»。',
    ],
  ])('follows %s', (_case, marked, changes, expected) => {
    expect(play(marked, changes)).toBe(withThreads(expected));
  });

  it.each([
    ['an existing line', '- tea\n- «rope»\n- rope ladder', ['{- rope\n>}'], 'rope ladder'],
    [
      'a new sentence',
      '- Buy «rope» today\n- tea\n\nEnd.',
      ['{- Buy rope today\n>}', 'End.{> Never trust old rope.}'],
      'old rope.',
    ],
    ['another row', '| a | b |\n| - | - |\n| Soup | «5» |\n| Oil | 7 |', ['{| Soup | 5 |\n>}', '{7>5}'], '| 5 |'],
    [
      'another sentence after being reworded',
      'We meet at «nine».\n\nDoors open at six.',
      ['{nine>ten}', '{six>nine}'],
      'open at nine.',
    ],
    [
      'a new phrase after being reworded',
      'We meet at «nine».\n\nDoors open.',
      ['{nine>ten}', 'open{> at nine}'],
      'open at nine.',
    ],
    [
      'an empty cell after being corrected',
      '| a | b |\n| - | - |\n| Soup | «5» |\n| Oil |  |',
      ['{5>6}', 'Oil | {>5}'],
      '| Oil | 5 |',
    ],
    ['code', '- tea «rope»\n- tents', ['{ rope>}', 'tents{> `rope`}'], 'tents `rope`'],
  ])('does not jump to the same word in %s', (_case, marked, changes, unmarked) => {
    expect(play(marked, changes)).toContain(unmarked);
  });

  it.each([
    ['stays in its sentence', 'Pay Bo «30». Eat.', '{Bo>Bob}', '30'],
    ['follows its sentence', '- Pay Bo «30»\n- Eat', '{- Pay Bo 30\n- Eat>- Eat\n- Pay Bo 30}', '30'],
    ['leaves a rewritten sentence with the same word', 'Pay Bo «30». Eat.', '{Pay Bo>The hall seats}', ''],
    ['avoids the same word in the next sentence', 'Pay Al 30. «Pay» Bo 30. Pay Cy 30.', '{Pay Bo 30>}', ''],
  ])('that continues a word %s', (_case, marked, change, wanted) => {
    const [before = '', passage = '', after = ''] = marked.split(/[«»]/);
    const base = before + passage + after;
    const suggestion = comment('s', writeRewording({ before: passage, after: `${passage} now` }));
    const thread = ChangeSet.of(threadSplices(before.length, passage, '00000s', suggestion), base.length);
    expect(passagesOf('00000s', combine(base, thread, [changesOf(committed(base), change)]))).toEqual([wanted]);
  });

  // The seeds are fixed because a rare story is ambiguous: a moved word with new neighbours looks like a coincidence.
  it.each(Array.from({ length: 100 }, (_, i) => i + 1))(
    'surrounds its passage for as long as that exists (seed %i)',
    (seed) => {
      const random = new Random(seed);
      let count = 100;
      const newWord = (): string => `w${count++}z`;
      const newItem = (): string =>
        random.pick(['- ', '- ', '- [ ] ']) + Array.from({ length: 1 + random.below(3) }, newWord).join(' ');
      const base = ['Packing', ...Array.from({ length: 4 }, newItem)].join('\n');
      const word = random.pick(rangesOf(/\w+z/g, base));
      const phrase = random.pick(rangesOf(/\w+z( \w+z)?/g, base).filter(({ found }) => !found.includes(word.found)));
      const suggestion = writeRewording({ before: phrase.found, after: 'tea' });
      const threads = [
        threadSplices(word.from, word.found, '00000c', comment('c', 'Why?')),
        threadSplices(phrase.from, phrase.found, '00000s', comment('s', suggestion)),
      ];
      let text = base;
      const edits = Array.from({ length: 1 + random.below(4) }, () => {
        const splices = randomEdit(random, text, newWord);
        const changes = ChangeSet.of(splices, text.length);
        text = applySplices(text, splices);
        return changes;
      });

      const result = combine(base, ChangeSet.of(threads, base.length), edits);
      const story = JSON.stringify([base, result]);
      expect(withoutCriticMarks(result), story).toBe(text);
      if (text.includes(word.found)) expect(passagesOf('00000c', result), story).toEqual([word.found]);
      if (text.includes(phrase.found)) expect(passagesOf('00000s', result), story).toEqual([phrase.found]);
    },
  );
});

it('an editor stops reattaching a thread if the host keeps reverting that', () => {
  const unconfirmed = new UnconfirmedThreads();
  const start = EditorState.create({ doc: withThreads('rope «»'), extensions: synchronization(0) });
  const changes = [threadSplices(0, 'rope', '00000c', comment('c', 'Why?')), { from: 5, to: start.doc.length }];
  let edit: Transaction | null = start.update({ changes });
  for (let round = 0; round < 100 && edit !== null; round += 1) {
    const reversal = { changes: edit.changes.invert(start.doc), continues: false };
    edit = unconfirmed.repair(edit.state, [receive(confirmLocalEdit(edit.state).state, reversal)], start.doc);
  }
  expect(edit?.changes).toBeUndefined();
});
