import { ChangeSet } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { commonText } from '../../src/merge/common-text.ts';
import { vectorAfter, nextStamp } from '../../src/notes/stamps/version-vector.ts';
import { stampedLinesOf, type StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { applyStep, repeatEdit } from '../../src/notes/stamps/steps.ts';
import { keepVersion, conflictAt } from '../../src/text/second-version.ts';
import { boHeading, changesOf, committed, editBy, edited, log, merge } from './apart.ts';
import { keystrokes, formatConflicts, typed, type Action } from './typing.ts';

const writers = [log, 'Ana'];
const merged = (a: StampedNote, b: StampedNote): StampedNote => merge(a, b).note;
const sortedLines = (note: StampedNote): string[] => formatConflicts(note).split('\n').sort();

describe('merging while words are half-typed gives the same result as merging once at the end', () => {
  // prettier-ignore
  const list: [name: string, base: string, a: Action[], b: Action[]][] = [
    ['different words', 'Chen writes the text on Monday', ['Chen {>or Dee }'], ['{Monday>Friday}']],
    ['two amounts', 'Catering 800', ['{800>700}'], ['{800>950}']],
    ['the same correction', 'Open on Wendesday at noon', ['{Wendesday>Wednesday}'], ['{Wendesday>Wednesday}']],
    ['two sentences', 'The van is booked.', ['.{> Ines drives.}'], ['.{> It is red.}']],
    ['one empty item', 'Buy\n- ', ['- {>egg}'], ['- {>eggplant}']],
    ['two new items', '- tea', ['tea{>\n- egg}'], ['tea{>\n- eggplant}']],
    ['one cell', '| Monday |  |', ['y | {>Dan}'], ['y | {>Daniela}']],
    ['ticking a task and replacing it', '- [ ] Buy milk', ['{Buy milk>Call the bank}'], ['[{ >x}]']],
    ['a heading in a paragraph', 'We leave at nine. Lunch is soup.', ['.{ >\n\n## Food\n\n}'], ['{soup>rice}']],
    ['a move and a tick', '- [ ] Pack\n- [ ] Pay', ['{\n- [ ] Pay>}', { paste: '{>- [ ] Pay\n}' }], ['[{ >x}] Pay']],
    ['two joins', 'We leave on Friday.\n\nThe bus waits.\n\nWe eat soup.', ['y.{\n\n> }'], ['s.{\n\n> }']],
    ['Chinese names', '报名：张伟', ['伟{>、李明}'], ['伟{>、李明华}']],
  ];
  it.each(list)('%s', (_name, base, a, b) => {
    for (const [first, second] of [
      [a, b],
      [b, a],
    ] as const)
      for (const writer of writers) {
        const states = keystrokes(committed(base), 'Ana', first, writer);
        const last = states.at(-1)!;
        const bo = typed(committed(base), 'Bo', second);
        const calm = sortedLines(merged(last, bo));
        for (const half of states)
          expect(sortedLines(merged(last, merged(half, bo))), formatConflicts(half)).toEqual(calm);
        expect(sortedLines(states.reduce((draft, state) => merged(state, draft), bo))).toEqual(calm);
      }
  });

  it('even if Bo kept typing on the line, because the merge records what the log replaced', () => {
    const base = committed('Chen writes it. We meet on Monday.');
    const states = keystrokes(base, 'Ana', ['Chen {>or Dee }'], log);
    const early = merged(states[3]!, typed(base, 'Bo', ['{Monday>Friday}']));
    expect(formatConflicts(merged(states.at(-1)!, typed(early, 'Bo', ['{meet>print}'])))).toBe(
      'Chen or Dee writes it. We print on Friday.',
    );
  });

  it('except that a conflict version that someone discarded does not come back', () => {
    const base = committed('Meet on Monday');
    const states = keystrokes(base, 'Ana', ['{Monday>Thursday}'], log);
    const early = merged(states.at(-2)!, typed(base, 'Bo', ['{Monday>Friday}']));
    expect(formatConflicts(merged(states.at(-1)!, choose(early, 2, 'first')))).toBe('Meet on Thursday');
  });
});

describe('a word that is half-typed when the connection drops ends up intact, exactly once', () => {
  it.each([
    ['alone', 'Bring the mi', 'mi{>l}', 'mil{>k}', [], 'Bring the milk'],
    ['with another change in the line', 'Bring the mi', 'mi{>l}', 'mil{>k}', ['{Bring>Buy}'], 'Buy the milk'],
    [
      'with words added after it',
      'Bring tea',
      'tea{> and mi}',
      'mi{>lk}',
      ['mi{> please}'],
      'Bring tea and milk please',
    ],
    ['in an empty item', '- ', '- {>e}', 'e{>gg}', ['{->*}'], '* egg'],
    ['in a new line', 'Top', 'Top{>\nmi}', 'mi{>lk}', ['{>oat }mi'], 'Top\noat milk'],
  ])('%s', (_name, text, sent, rest, ofAna, result) => {
    for (const writer of writers) {
      const base = committed(text);
      const changes = changesOf(base, sent);
      const edit = editBy('Bo');
      const arrived = applyStep(base, changes, nextStamp(base.vector, writer), edit);
      const again = repeatEdit(base, changes, nextStamp(base.vector, 'Bo'), edit, true);
      const bo = applyStep(again, changesOf(again, rest), nextStamp(again.vector, 'Bo'), {
        ...editBy('Bo'),
        atMs: edit.atMs + 150,
      });
      expect(formatConflicts(merged(typed(arrived, 'Ana', ofAna, writer), bo))).toBe(result);
    }
  });

  it("even if a neighbour received a draft's first keystrokes", () => {
    const states = keystrokes(committed('Go. Bring tea'), 'Bo', ['tea{> and milk}']);
    for (const writer of writers)
      expect(formatConflicts(merged(typed(states.at(-3)!, 'Ana', ['{Go>Run}'], writer), states.at(-1)!))).toBe(
        'Run. Bring tea and milk',
      );
  });

  it('even if it is in front of other new words, and the log has that line under the stamp of a merge', () => {
    const states = keystrokes(committed('Buy\n- '), 'Bo', ['- {>jam}', '- {> }jam', '- {>milk} jam']);
    const shared = states.find(({ text }) => text.toString() === 'Buy\n- m jam')!;
    const { edit } = stampedLinesOf(shared).at(-1)!;
    const rewritten = ['jam{>s}', 'jam{s>}'].reduce(
      (note, change) => applyStep(note, changesOf(note, change), nextStamp(note.vector, 'merger'), edit!),
      shared,
    );
    // The log keeps no earlier texts.
    expect(formatConflicts(merged({ ...rewritten, earlier: [] }, states.at(-1)!))).toBe('Buy\n- milk jam');
  });

  it('but a separately typed word by the same author is not mistaken for a half-typed one', () => {
    const base = committed('- ');
    const short = typed(base, 'Bo', ['- {>egg}'], log);
    const long = typed(base, 'Bo', ['- {>eggplant}']);
    expect(formatConflicts(merged(short, long))).toBe('- egg\n- eggplant');
  });
});

describe.each(writers)('conflict versions are never nested (edits ordered by %s)', (writer) => {
  const base = committed('Top\nWe meet at nine.\nEnd');
  const two = merged(typed(base, 'Dee', ['{nine>ten}']), typed(base, 'Bo', ['{nine>eight}']));
  const withThird = (change: string): StampedNote => merged(two, typed(base, 'Ana', [change], writer));

  it('a third version is added as a second quote', () => {
    expect(formatConflicts(withThird('{nine>noon}'))).toBe(
      'Top\nWe meet at eight. ‖ We meet at noon. ‖ We meet at ten.\nEnd',
    );
  });

  it.each(['eight', 'ten'])('a third person who also chose %s adds no version', (time) => {
    expect(formatConflicts(withThird(`{nine>${time}}`))).toBe(formatConflicts(two));
  });

  it('a compatible change is applied to every version', () => {
    expect(formatConflicts(withThird('{We>All}'))).toBe('Top\nAll meet at eight. ‖ All meet at ten.\nEnd');
  });

  it('a new line does not come between the versions', () => {
    expect(formatConflicts(withThird('nine.{>\n- Be early}'))).toBe(
      formatConflicts(two).replace('End', '- Be early\nEnd'),
    );
  });

  it('conflicting changes to a quoted version produce two separate quotes', () => {
    const note = merged(typed(two, 'Ana', ['{eight>six}'], writer), typed(two, 'Bo', ['{eight>seven}']));
    expect(formatConflicts(note)).toBe('Top\nWe meet at seven. ‖ We meet at six. ‖ We meet at ten.\nEnd');
  });

  it('resolving the last quote against the first version leaves the other quote alone', () => {
    const three = withThird('{nine>noon}');
    const [first, middle, last] = three.text.toString().match(/We meet.*/g)!;
    const pair = (a: string): string => [a, middle].sort().join(' ‖ ');
    expect((['first', 'second', 'both'] as const).map((choice) => formatConflicts(choose(three, 6, choice)))).toEqual([
      `Top\n${pair(first)}\nEnd`,
      `Top\n${pair(last!)}\nEnd`,
      `Top\n${first}\n${pair(last!)}\nEnd`,
    ]);
  });
});

describe('a merge that another partition also performed is not a new change', () => {
  const base = committed('Top\nWe meet at nine. The tent is red.\n- [ ] Pay\n- tea\nEnd');
  const inLog = (note: StampedNote): StampedNote => ({
    ...note,
    vector: vectorAfter(note.vector, nextStamp(note.vector, log)),
    earlier: [],
  });
  const everything = (note: StampedNote): string => note.text.toString().slice('Top\n'.length, -'\nEnd'.length);
  const replaceAll = (note: StampedNote, insert: string): StampedNote => {
    const changes = ChangeSet.of({ from: 4, to: 4 + everything(note).length, insert }, note.text.length);
    return applyStep(note, changes, nextStamp(note.vector, 'Ana'), editBy('Ana'));
  };
  // prettier-ignore
  const changes: [name: string, a: Action[], b: Action[]][] = [
    ['merged words', ['{nine>ten}'], ['{red>blue}']],
    ['a conflict', ['{nine>ten}'], ['{nine>eight}']],
    ['a split and a changed word', ['nine.{ >\n}'], ['{red>blue}']],
    ['two entries', ['{Pay>Call the bank}'], ['[{ >x}]']],
    ['a move and a tick', ['{- [ ] Pay\n>}', { paste: 'tea{>\n- [ ] Pay}' }], ['[{ >x}]']],
    ['an identical item', ['tea{>\n- milk}'], ['tea{>\n- milk}']],
  ];
  const settlements: [name: string, settle: (note: StampedNote) => StampedNote][] = [
    ['untouched', (note) => note],
    ['deleted', (note) => replaceAll(note, '')],
    ['rewritten', (note) => replaceAll(note, 'We meet at noon.')],
  ];
  it.each(changes)('%s', (_name, a, b) => {
    const ana = typed(base, 'Ana', a);
    const bo = typed(base, 'Bo', b);
    const first = merge(ana, bo, 'Room1').note;
    const second = merge(ana, bo, 'Room2').note;
    const withOtherChange = typed(second, 'Dee', ['{Top>Plan}']);
    for (const [name, settle] of settlements) {
      const settled = settle(first);
      for (const [here, there] of [
        [settled, second],
        [inLog(settled), second],
        [settled, inLog(second)],
        [inLog(settled), withOtherChange],
      ] as const) {
        const { note, findings } = merge(here, there);
        expect(note.text.toString().replace('Plan', 'Top'), name).toBe(settled.text.toString());
        expect(findings, name).toEqual([]);
      }
    }
  });

  it.each(['first', 'second', 'both'] as const)(
    'a three-version conflict stays resolved after someone chooses %s',
    (choice) => {
      const [ana, bo, chen] = ['ten', 'eight', 'noon'].map((time) => typed(base, time, [`{nine>${time}}`]));
      const inRoom = (room: string): StampedNote => merge(merge(ana!, bo!, room).note, chen!, room).note;
      const settled = choose(inRoom('Room1'), 3, choice);
      for (const here of [settled, inLog(settled)])
        expect(formatConflicts(merged(here, inRoom('Room2')))).toBe(formatConflicts(settled));
    },
  );

  it('even if the other partition merged a new edit on the next line, and deleted a line', () => {
    const ana = typed(base, 'Ana', ['{nine>ten}', '[{ >x}]']);
    const bo = typed(base, 'Bo', ['{nine>eight}']);
    const settled = inLog(choose(merge(ana, bo, 'Room1').note, 3, 'first'));
    const second = merge(ana, typed(bo, 'Dee', ['Pay{> now}', '{- tea\n>}']), 'Room2').note;
    expect(formatConflicts(merged(settled, second))).toBe('Top\nWe meet at ten. The tent is red.\n- [x] Pay now\nEnd');
  });

  it('but a later edit to the merged text is a new change', () => {
    const ana = typed(base, 'Ana', ['{nine>ten}']);
    const bo = typed(base, 'Bo', ['{red>blue}']);
    const deleted = inLog(replaceAll(merge(ana, bo, 'Room1').note, ''));
    const changed = typed(merge(ana, bo, 'Room2').note, 'Dee', ['{tent>boat}']);
    expect(formatConflicts(merged(deleted, changed))).toContain('We meet at ten. The boat is blue.');
  });
});

describe('after two laptops have merged the same changes', () => {
  it.each([
    ['joins the parts again', ['.{\n> }Hurry']],
    ['joins them and keeps typing', ['.{\n> }Hurry', '{We>All}']],
    ['joins them, and shortens the second one', ['.{\n> }Hurry', 'Hurry{ up now>}']],
    ['cuts the second part and pastes it after the first', ['\n{Hurry up now!>}', 'leave.{> Hurry up now!}']],
  ])('a split loses no words if someone %s', (_name, changes) => {
    const line = 'We pack the tent and leave. Hurry up now!';
    const base = committed(`Trip\n${line}\nCall Eva`);
    const moved = edited(base, 'Eva', [`{\n${line}>}`, `Eva{>\n${line}}`]);
    const changed = edited(moved, 'Eva', ['the {>big }']);
    const split = repeatEdit(base, changesOf(base, '.{ >\n}'), nextStamp(base.vector, 'Dee'), editBy('Dee'), true);
    const here = edited(merge(split, moved, 'Ana').note, 'Ana', changes);
    const there = merge(split, changed, 'Bo').note;

    const { note, findings } = merge(here, there);
    expect(formatConflicts(note)).toMatch(/big tent and leave\.\s+Hurry/);
    expect(findings).not.toEqual([]);
    expect(formatConflicts(merge(note, edited(here, 'Ana', ['{Trip>Tour}']), 'Chen').note)).toContain('Hurry');
  });

  it('a quote stays whole and does not nest if a copy of its first version is quoted elsewhere', () => {
    const base = committed('Go to town. Buy some bread.\n\n## May\nGo to town. Buy some bread.');
    const moves = ['town.{ >\n\n}', 'May\n{Go to town. >}', '{Buy some bread.\n>}', 'bread.{>\n\nBuy some bread.}'];
    const shared = merge(
      edited(base, 'Ben', moves),
      edited(base, 'Chen', ['bread.{> Then call Eva at the hut.}']),
    ).note;
    const first = merge(edited(base, 'Ana', ['town.{ >\n}'], log), shared, 'Chen').note;
    const second = merge(shared, edited(base, 'Dee', ['May\nGo{> now}']), 'Ben').note;
    expect(merge({ ...first, earlier: [] }, second, 'Ben').note.text.toString()).not.toMatch(/^> >|^> \*\*.*\n(?!>)/m);
  });

  it("conflicts do not nest if one laptop's first version is the other's quote", () => {
    const base = committed('Top\nMeet at nine today');
    const split = edited(base, 'Ana', ['nine{ >\n}']);
    const ten = edited(base, 'Chen', ['{nine today>ten sharp}']);
    const here = merge(ten, edited(base, 'Bo', ['{nine>eight}']), 'Bo').note;
    const there = merge(ten, split, 'Chen').note;
    const text = merge(here, there).note.text.toString();
    expect(text).not.toContain('> >');
    for (const time of ['nine', 'ten', 'eight']) expect(text).toContain(time);
  });

  it('conflicts do not nest if a quote has ended up inside a multi-line first version', () => {
    const inner = `Meet at ten\n${boHeading}\n> Meet at eight\n`;
    const base = committed(`${inner}\nBring tea\n${boHeading} (↑5)\n> Meet at noon. Bring rum\n`);
    const note = merged(edited(base, 'Ana', ['{tea>milk}']), edited(base, 'Bo', ['{tea>beer}']));
    expect(note.text.toString()).not.toContain('> >');
    expect(note.text.toString()).toContain('> Meet at ten\n> Bring beer');
  });
});

function choose(note: StampedNote, headingLine: number, choice: 'first' | 'second' | 'both'): StampedNote {
  const { text, vector } = note;
  const changes = ChangeSet.of(keepVersion(conflictAt(text, text.line(headingLine))!, choice), text.length);
  return applyStep(note, changes, nextStamp(vector, 'Bo'), editBy('Bo'));
}

it('criss-cross merges of a list of names do not conflict if the log gets the shorter list first', () => {
  const start = committed('Coming: Eva');
  const withName = (name: string): StampedNote => edited(start, name, [`Eva{>, ${name}}`]);
  const ana = withName('Ana');
  const bo = withName('Bo');
  const chen = withName('Chen');
  const all = merge(merge(ana, bo, 'first').note, chen, 'second').note;
  const two = merge(ana, chen, 'third').note;
  const logged = { ...two, earlier: [], vector: vectorAfter(two.vector, nextStamp(two.vector, log)) };
  expect(merged(logged, all).text.toString()).toBe('Coming: Eva, Ana, Bo, Chen');
});

it.each([
  ['a new line', 'tent{>\n- }', '- {>peg}\n', true],
  ['a new word', 'tent{> pegs}', 'peg{s>}', false],
])(
  'the text before an unacknowledged edit is not the base if both sides have that edit: %s',
  (_name, sent, next, isKnown) => {
    const start = committed('- tent\n- map');
    const changes = changesOf(start, sent);
    const name = editBy('Bo');
    const logged = applyStep(start, changes, nextStamp(start.vector, log), name);
    const draft = edited(repeatEdit(start, changes, nextStamp(start.vector, 'Bo'), name, true), 'Bo', [next]);
    expect(commonText(logged, draft, isKnown ? [name] : [])).toBeNull();
  },
);

it('two laptops give the same IDs to a conflict about a line that both sides joined, and one split again', () => {
  const base = committed('- [ ] 买两箱牛奶\n- [ ] 给码头打电话');
  const join = '奶{\n- [ ] >，}';
  // Merging also compares the lines with those that another laptop gets.
  const note = merged(edited(base, 'Ana', [join]), edited(base, 'Bo', [join, '，{>\n- [ ] }']));
  expect(note.text.toString()).toContain(boHeading);
});
