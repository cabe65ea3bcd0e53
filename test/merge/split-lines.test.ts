import { ChangeSet, Text } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { interruptsSplit } from '../../src/merge/can-merge-by-position.ts';
import { mergeNotes } from '../../src/merge/merge-notes.ts';
import { stampedLinesOf, type StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { committed, edited, log, merge, mergedBy, sign } from './apart.ts';
import { committed as asCommitted } from './random/play.ts';
import { formatConflicts, stories, typed, type Action } from './typing.ts';

// prettier-ignore
stories('new lines do not come between the parts of a split line', [
  ['an item below', 'We go at six. We need:\nEnd', ['six.{ >\n}'], ['need:{>\n- tea}'], 'We go at six.\nWe need:\n- tea\nEnd', 'silent'],
  ['a line below a new paragraph', 'We go at six. Be there.', ['six.{ >\n\n}'], ['there.{>\nOr call.}'], 'We go at six.\n\nBe there.\nOr call.', 'silent'],
  ['a paragraph above', 'Trip\nHi all. We go at six.', ['all.{ >\n}'], ['Trip{>\n\nBy Bo}'], 'Trip\n\nBy Bo\nHi all.\nWe go at six.', 'silent'],
  ['children of a split item', '- rice and beans, tea\n- salt', ['beans{, >\n- }'], ['tea{>\n  - green\n  - black}'], '- rice and beans\n- tea\n  - green\n  - black\n- salt', 'warning'],
  ['splits in two adjacent lines', 'We go at six. Be there.\nIt rains. Bring your boots.', ['six.{ >\n\n}'], ['rains.{ >\n}'], 'We go at six.\n\nBe there.\nIt rains.\nBring your boots.', 'silent'],
  ['an item between two split ones', '- rice and beans, tea\n- oil, salt and pepper', ['beans{, >\n- }', 'oil{, >\n- }'], ['tea{>\n- milk}'], '- rice and beans\n- tea\n- milk\n- oil\n- salt and pepper', 'silent'],
  ['Chinese', '我们六点出发。要带：', ['。{>\n}'], ['：{>\n- 茶}'], '我们六点出发。\n要带：\n- 茶', 'silent'],
]);

// prettier-ignore
stories('a line that happens to look like part of a split', [
  ['does not break up its code block', 'Use port 80', ['{80>443\n```\ndeny 80\nallow all\n```}'], ['80{>\nAsk Eva.}'], 'Use port 443\n```\ndeny 80\nallow all\n```\nAsk Eva.', 'silent'],
  ['does not pull an item into a new section', '- milk for the kids', ['{ for the kids>}', 'milk{>\n\n## Games for the kids\n- cards}'], ['kids{>\n- bread}'], '- milk\n- bread\n\n## Games for the kids\n- cards', 'silent'],
  ['appears once if both sides added it', '- green tea', ['{tea>beans\n- black tea}'], ['tea{>\n- black tea}'], '- green beans\n- black tea', 'warning'],
]);

// prettier-ignore
stories('new lines stay next to the line that their author has changed', [
  ['above', 'We go.\nEnd', ['go.{> Take\nboots.}'], ['go.{>\nIt rains.\nAsk Eva.}'], 'We go. Take\nboots.\nIt rains.\nAsk Eva.\nEnd', 'silent'],
  ['below', 'We go.\nthe big tent.', ['go.{>\nIt rains.}'], ['{>Eva drives.\nShe will\nbring }the'], 'We go.\nIt rains.\nEva drives.\nShe will\nbring the big tent.', 'silent'],
]);

const context = { nextStamp: () => ({ writer: 'merger', step: 1 }), sign, wasDeleted: () => false, arrived: [] };

describe('a new line next to a split', () => {
  const apart = (base: StampedNote, ofAna: Action[], ofBo: Action[]) =>
    [typed(base, 'Ana', ofAna), typed(base, 'Bo', ofBo)] as const;
  /** Line IDs break ties between new lines and differ in every run, so a single run could pass by luck. */
  const results = (base: string, ofAna: Action[], ofBo: Action[]): StampedNote[] =>
    Array.from({ length: 20 }, () => mergedBy('Chen', ...apart(committed(base), ofAna, ofBo)));

  // prettier-ignore
  it.each<[string, string, Action[], Action[], string]>([
    ['stays below both parts if a word was dropped', '- milk and eggs', ['milk{ and >\n- }'], ['eggs{>\n  - free range}'], '- milk\n- eggs\n  - free range'],
    ['stays below both parts if the last word was changed', '- fresh organic oat milk, six eggs', ['milk{, >\n- }', '{eggs>rolls}'], ['eggs{>\n- jam\n- tea}'], '- fresh organic oat milk\n- six rolls\n- jam\n- tea'],
    ['stays between two lines that were both split', 'We go at six. Be there.\nIt rains. Bring your boots.', ['six.{ >\n\n}', 'rains.{ >\n\n}', 'there.{>\n- jam}'], ['there.{>\nCall.}'], 'We go at six.\n\nBe there.\n- jam\nCall.\nIt rains.\n\nBring your boots.'],
    ['stays between them if a diff mistakes the splits for a move', '- rice beans\n- salt pepper', ['rice{ >\n- }', 'beans{> dried}', 'salt{ >\n- }'], ['beans{>\n- tea}'], '- rice\n- beans dried\n- tea\n- salt\n- pepper'],
  ])('%s', (_name, base, ofAna, ofBo, expected) => {
    for (const { text } of results(base, ofAna, ofBo)) expect(text.toString()).toBe(expected);
  });

  it('is merged by position if the same word is only deleted and typed several words apart', () => {
    const base = Text.of(['The bus goes at six.', 'The camp is at the lake. Early we go.']);
    const newLine = ChangeSet.of({ from: base.line(2).from, insert: 'Bring tea.\n' }, base.length);
    const moving = (word: string): ChangeSet => {
      const from = base.line(2).from + base.line(2).text.indexOf(word);
      const typing = { from: base.line(1).to, insert: ` ${word}` };
      return ChangeSet.of([typing, { from, to: from + word.length }], base.length);
    };
    expect(interruptsSplit(base, newLine, moving('The camp'))).toBe(true);
    expect(interruptsSplit(base, newLine, moving('Early we'))).toBe(false);
  });

  it('is flagged if a new heading keeps it between the parts', () => {
    const split = ['six.{ >\n\n## Food\n}', '{soup>rice}'];
    for (const { text, warnings } of results('We go at six. We eat soup', split, ['soup{>\n- with bread}'])) {
      expect(text.toString()).toBe('We go at six.\n- with bread\n\n## Food\nWe eat rice');
      expect(warnings.map((warning) => warning.text)).toEqual(['- with bread']);
    }
  });
});

describe('a split paragraph becomes a conflict after two laptops have merged the same versions', () => {
  const base = committed(
    'First wash both pots. Then dry all cups. After that mop floors. Next lock each door. Never leave lamps burning.',
  );

  // prettier-ignore
  it.each<[string, Action[], Action[], Action[], Action[], string]>([
    ['if it is split afterwards', ['{wash>rinse}'], ['{lamps>fires}'], ['cups.{ >\n}'], ['each{> big}'], 'each big door'],
    ['instead of repeating a word', ['cups.{ >\n}'], ['{>Please }Then'], ['{dry>wipe}'], ['{wash>rinse}', 'pots.{ >\n\n}'], 'First rinse'],
    ['instead of restoring a deleted word', ['floors.{ >\n\n}', '{mop >}'], ['{>well }each', 'door.{ >\n}'], ['pots.{ >\n\n}'], ['{both >}'], 'wash pots.'],
  ])('%s', (_name, ofAna, ofBo, laterOfAna, laterOfBo, kept) => {
    const sides = [typed(base, 'Ana', ofAna), typed(base, 'Bo', ofBo)] as const;
    const ana = typed(asCommitted(mergedBy('Chen', ...sides)), 'Ana', laterOfAna, log);
    const bo = typed(mergedBy('Dee', ...sides), 'Bo', laterOfBo);
    const text = mergedBy('Eva', ana, bo).text.toString();
    expect(text).toContain('> **');
    expect(text).toContain(kept);
    expect(text).not.toContain('Please Please');
  });
});

it('a new row stays in its table if the words of a cell move below it', () => {
  const head = '| what | state |\n| - | - |\n';
  const base = committed(`${head}| bus | Booked. Everyone pays in cash. |\n\nEnd`);
  const ana = typed(base, 'Ana', ['{ Everyone pays in cash.>}', 'Booked. |{>\n\nEveryone pays in cash.}']);
  const bo = typed(base, 'Bo', ['cash. |{>\n| hut | Open. |}']);

  const merged = formatConflicts(mergeNotes(ana, bo, context).note);
  expect(merged).toBe(`${head}| bus | Booked. |\n| hut | Open. |\n\nEveryone pays in cash.\n\nEnd`);
});

it('two people who continue typing inside the first words of adjacent lines keep their positions', () => {
  const base = committed('TOur camp is by a lake.\nneveFood is plain, but there is enough of it for all of us.');
  const ana = typed(base, 'Ana', ['T{>ents.\nChen brings the big one and a map.\nAlso }Our']);
  const bo = typed(base, 'Bo', ['neve{>r swim.\nAsk first.\nOh, }Food']);

  expect(formatConflicts(mergeNotes(ana, bo, context).note).split('\n')).toEqual([
    'Tents.',
    'Chen brings the big one and a map.',
    'Also Our camp is by a lake.',
    'never swim.',
    'Ask first.',
    'Oh, Food is plain, but there is enough of it for all of us.',
  ]);
});

it('a new line between the parts of a split line keeps its author', () => {
  const base = committed('- rice beans salt pepper');
  const split = edited(base, 'Dee', ['beans{ >\n- }']);
  const ana = edited(split, 'Ana', ['beans{>\n- green tea}']);
  const bo = edited(base, 'Bo', ['salt{> and}']);

  const lines = stampedLinesOf(merge(ana, bo).note);
  expect(lines.map(({ text }) => text)).toEqual(['- rice beans', '- green tea', '- salt and pepper']);
  expect(lines.slice(1).map(({ edit }) => edit?.editor)).toEqual(['Ana', 'Bo']);
});

it('an untouched line between the parts of a split line keeps its author', () => {
  const base = edited(committed('- rice beans oil\n- salt pepper'), 'Dee', ['oil{>\n- green tea}']);
  const ana = edited(base, 'Ana', ['salt{ >\n- }', '{- rice beans oil\n>}', 'salt{>\n- rice beans oil}']);
  const bo = edited(base, 'Bo', ['salt{ >\n- }', 'oil{>\n- plum jam}']);

  const lines = stampedLinesOf(merge(ana, bo).note).filter(({ text }) => text === '- green tea');
  expect(lines.map(({ edit }) => edit?.editor)).toEqual(['Dee']);
});

it.each([
  ['Ana', 'Bo'],
  ['Bo', 'Ana'],
])('a new line between the parts of a split line stays deleted if %s deletes it during the merge', (author, other) => {
  const base = committed('- rice beans salt');
  const added = edited(base, author, ['beans{ >\n- }', 'beans{>\n- green tea}']);
  const merged = merge(added, edited(base, other, ['rice{ >\n- }', '{ salt>}'])).note;
  expect(merged.text.toString()).toBe('- rice\n- beans\n- green tea');

  const deleted = edited(added, author, ['{\n- green tea>}']);
  expect(merge(merged, deleted, 'Chen').note.text.toString()).toBe('- rice\n- beans');
});

it('a later keystroke follows a line that its author had joined to another', () => {
  const base = committed('rice beans salt\ntea milk');
  const ana = edited(base, 'Ana', ['salt{> apple}', 'apple{\n> }', 'milk{>\nberry cocoa}']);
  const merged = merge(ana, edited(base, 'Bo', ['salt{>\ndates eggs}', 'beans{> figs}'])).note;
  const later = edited(ana, 'Ana', ['milk{> grape}']);
  expect(merge(merged, later, 'Chen').note.text.toString()).toContain('tea milk grape');
});
