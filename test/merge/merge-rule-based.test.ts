import { ChangeSet } from '@codemirror/state';
import { expect, it, onTestFailed } from 'vitest';
import { findingsAbout, summarize } from '../../src/notes/stamps/findings.ts';
import { nextStamp } from '../../src/notes/stamps/version-vector.ts';
import { mergeVersions } from '../../src/notes/stamps/merge.ts';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { applyStep, repeatEdit } from '../../src/notes/stamps/steps.ts';
import { linkStep } from '../../src/notes/state/link-update.ts';
import { keepVersion, conflictAt } from '../../src/text/second-version.ts';
import { Random, seeds } from '../notes/support/random.ts';
import { boHeading, changesOf, committed, editBy, edited, log, merge, mergeBothWays } from './apart.ts';
import { sampleSize } from '../support/thorough.ts';

const mergedText = (a: StampedNote, b: StampedNote): string => merge(a, b).note.text.toString();
const replaced = (note: StampedNote, editor: string, changes: ChangeSet, writer = editor): StampedNote =>
  applyStep(note, changes, nextStamp(note.vector, writer), editBy(editor));

it('a replace-all merges with an edit to one item', () => {
  const text = Array.from({ length: 40 }, (_, i) => `- Day ${i}: Lisbon gets sample ${i + 100} from Lisbon`).join('\n');
  const places = Array.from(text.matchAll(/Lisbon/g), ({ index }) => ({ from: index, to: index + 6, insert: 'Porto' }));
  const ana = replaced(committed(text), 'Ana', ChangeSet.of(places, text.length), log);
  const bo = edited(committed(text), 'Bo', ['103 from Lisbon{> (ask Eva)}']);
  expect(mergedText(ana, bo)).toBe(text.replaceAll('Lisbon', 'Porto').replace('103 from Porto', '$& (ask Eva)'));
});

it('the merge base is the newest text that both sides have seen', () => {
  const shared = edited(committed('We meet at nine. Bo cooks.'), 'Ana', ['{nine>ten}']);
  const ana = edited(shared, 'Ana', ['{ten>nine}']);
  const bo = edited(shared, 'Bo', ['{cooks>drives}'], log);
  expect(mergedText(ana, bo)).toBe('We meet at nine. Bo drives.');
});

it('a line with no merge base becomes a conflict, and either version can be kept intact', () => {
  const base = committed('Top\nWe meet at nine. Bo cooks.\nEnd');
  const bo = { ...edited(base, 'Bo', ['{cooks>drives}']), earlier: [] };
  const { text } = merge(edited(base, 'Ana', ['{nine>ten}'], log), bo).note;
  const kept = (['first', 'second'] as const).map((choice) =>
    ChangeSet.of(keepVersion(conflictAt(text, text.line(3))!, choice), text.length)
      .apply(text)
      .toString(),
  );
  expect(kept).toEqual(['Top\nWe meet at ten. Bo cooks.\nEnd', 'Top\nWe meet at nine. Bo drives.\nEnd']);
});

it('a partition between two keystrokes does not duplicate words in the line', () => {
  const type = (note: StampedNote, change: string, atMs: number): StampedNote =>
    applyStep(note, changesOf(note, change), nextStamp(note.vector, 'Bo'), { editor: 'Bo', sequence: atMs, atMs });
  const shared = type(committed('Then we'), 'we{> take th}', 1);
  const ana = edited(shared, 'Ana', ['we{> all}'], log);
  const bo = type(shared, ' th{>e bus}', 2);
  expect(mergedText(ana, bo)).toBe(`Then we all take th\n${boHeading}\n> Then we take the bus\n`);
});

it('two laptops that perform the same merge agree, even if one of them keeps typing', () => {
  const base = committed('We meet at nine. Bo cooks.\nDrop it now');
  const ana = edited(base, 'Ana', ['{nine>ten}', '{Drop>Fix}']);
  const bo = edited(base, 'Bo', ['{cooks>drives}', '{Drop>Keep}']);
  const first = merge(ana, bo, 'Chen').note;
  const second = merge(ana, bo, 'Dee').note;
  const inLog = mergeVersions(first, second, () => nextStamp(base.vector, log));
  expect(inLog.text.toString()).toBe(first.text.toString());
  const later = edited(first, 'Chen', ['{ten>two}', '{drives>walks}']);
  expect(mergedText(later, second)).toBe(later.text.toString());
});

it('two laptops that performed the same merge and kept typing get both changes', () => {
  const base = committed('Meet at nine. Bo cooks. Back on Sunday. Bring tea.');
  const ana = edited(base, 'Ana', ['{nine>ten}']);
  const bo = edited(base, 'Bo', ['{cooks>drives}']);
  const chen = edited(merge(ana, bo, 'Chen').note, 'Chen', ['{Sunday>Monday}']);
  const dee = edited(merge(ana, bo, 'Dee').note, 'Dee', ['{tea>milk}']);
  expect(mergedText(chen, dee)).toBe('Meet at ten. Bo drives. Back on Monday. Bring milk.');
});

it.each([
  [log, 'Bo'],
  ['Ana', log],
])('typing a word and then deleting it does not revive a deleted line (%s and %s)', (anasWriter, bosWriter) => {
  const base = committed('- milk\n- tea');
  const bo = edited(base, 'Bo', ['milk{> now}', '{ now>}'], bosWriter);
  expect(mergedText(edited(base, 'Ana', ['{- milk\n>}'], anasWriter), bo)).toBe('- tea');
});

it('a line that is retyped after being deleted is kept', () => {
  const deleted = edited(committed('- milk\n- tea'), 'Bo', ['{- milk\n>}']);
  const ana = edited(deleted, 'Ana', ['tea{>\n- milk}'], log);
  const bo = edited(deleted, 'Bo', ['{tea>coffee}']);
  expect(mergedText(ana, bo)).toBe('- coffee\n- milk');
});

it.each([log, 'Chen'])(
  'a cut-and-pasted line survives if the cut had already reached %s and is replayed in a draft',
  (writer) => {
    const base = committed('- milk\n- tea');
    const cut = changesOf(base, '{- milk\n>}');
    const edit = editBy('Bo');
    const arrived = applyStep(base, cut, nextStamp(base.vector, writer), edit);
    const bo = edited(repeatEdit(base, cut, nextStamp(base.vector, 'Bo'), edit, true), 'Bo', ['tea{>\n- milk}']);
    expect(mergedText(arrived, bo)).toBe('- tea\n- milk');
  },
);

it('a line split that is both committed and replayed loses no words, even if each copy keeps the line ID on a different half', () => {
  const base = committed('Tent Rope');
  const edit = editBy('Bo');
  const longer = edited(base, 'Ana', ['Rope{>s}'], log);
  const arrived = applyStep(longer, changesOf(longer, 'Tent{ >\n}'), nextStamp(longer.vector, log), edit);
  const ana = edited(arrived, 'Ana', ['Ropes{> and gas}'], log);
  const bo = repeatEdit(base, changesOf(base, 'Tent{ >\n}'), nextStamp(base.vector, 'Bo'), edit, true);
  expect(mergedText({ ...ana, earlier: [] }, bo)).toBe('Tent\nRopes and gas');
});

it.each([
  ['an edit to another word', 'at {nine>ten}', 'Top\nSee [[Trip]] at ten'],
  ['an edit to the link itself', 'Plan{>|this}', 'Top\nSee [[Plan|this]] at nine'],
  ['a deletion of the line', '{\nSee [[Plan]] at nine>}', 'Top'],
])('an updated link and %s merge without a warning', (_name, change, merged) => {
  const base = committed('Top\nSee [[Plan]] at nine');
  const updated = linkStep(base, changesOf(base, '{Plan>Trip}'), nextStamp(base.vector, log));
  const { note, findings } = merge(updated, edited(base, 'Bo', [change]));
  expect([note.text.toString(), findings]).toEqual([merged, []]);
});

it('each part of a split line gets a warning if the other side moved and reworded that line', () => {
  const base = committed('Pack the tent, lock the door\nPay');
  const bo = edited(base, 'Bo', ['{Pack the tent, lock the door\n>}', 'Pay{>\nPack the red tent, lock the door}']);
  const { note } = merge(edited(base, 'Ana', ['{, >\n}']), bo);
  expect(note.warnings.map(({ text }) => text)).toEqual(['Pack the tent\nlock the door']);
});

it("a merge warning's position is reported only to the line's authors", () => {
  const base = committed('Top\nThe Lisbon hotel costs 80');
  const { note, findings } = merge(edited(base, 'Ana', ['{Lisbon>Porto}']), edited(base, 'Bo', ['{80>95}']));
  const places = ['Ana', 'Bo', 'Chen'].map((member) => summarize(findingsAbout(findings, member), note).warningAt);
  expect(places).toEqual([4, 4, null]);
});

it('a 50,000-word line merges edits at either end, and becomes a whole-line conflict if both sides shuffle it', () => {
  const words = Array.from({ length: 50_000 }, (_, i) => `w${i % 1_000}`);
  const base = committed(`Start. ${words.join(' ')}. End`);
  expect(mergedText(edited(base, 'Ana', ['{Start>Go}']), edited(base, 'Bo', ['{End>Stop}']))).toBe(
    `Go. ${words.join(' ')}. Stop`,
  );
  const texts = [7, 11].map((step) => words.map((_, i) => words[(i * step) % words.length]).join(' '));
  const [ana, bo] = ['Ana', 'Bo'].map((editor, i) =>
    replaced(base, editor, ChangeSet.of({ from: 0, to: base.text.length, insert: texts[i]! }, base.text.length)),
  );
  expect(mergedText(ana!, bo!) === `${texts[0]}\n${boHeading}\n> ${texts[1]}\n`).toBe(true);
});

/** Each word is unique, and none is a prefix of another. */
const wordsIn = (text: string): string[] => text.match(/w\d+q/g) ?? [];

function randomEdit(random: Random, note: StampedNote, word: () => string): ChangeSet {
  const { text } = note;
  const line = text.line(1 + random.below(text.lines));
  const found = random.pick([...line.text.matchAll(/w\d+q/g)]) as RegExpExecArray | undefined;
  const [from, to] = found ? [line.from + found.index, line.from + found.index + found[0].length] : [line.to, line.to];
  const whole = { from: line.from, to: Math.min(text.length, line.to + 1) };
  const target = text.line(1 + random.below(text.lines)).from;
  const edits = [
    () => ({ from, to, insert: word() }),
    () => ({ from: to, insert: ` ${word()}` }),
    () => ({ from: line.to, insert: `. ${word()} ${word()}` }),
    () => ({ from, to: Math.min(line.to, to + 1) }),
    () => ({ from, insert: '\n' }),
    () => ({ from: line.to, to: whole.to, insert: ' ' }),
    () => ({ from: line.to, insert: `\n${random.pick(['', '- ', '# '])}${word()}` }),
    () => [
      { from, insert: '**' },
      { from: to, insert: '**' },
    ],
    () => whole,
    () => [whole, { from: target, insert: `${line.text}\n` }],
  ];
  return ChangeSet.of(random.pick(edits)(), text.length);
}

/**
 * Seeds that hit rare cases: competing or outdated bases, an empty result, a line quoted by two merges, a column
 * removed from the header but not from a row, and earlier merges that must not be undone (on both sides at once, or of
 * a joined line). The last six contain merges that merely resemble another partition's.
 */
const rareSeeds = [
  2754292258, 2477904421, 3736281919, 2067286622, 205225363, 839810829, 221611495, 496, 1018, 28, 611, 2565, 7888, 8765,
  11993,
];

it('random edits on three laptops never lose words or run them together, whoever merges', () => {
  let current = 0;
  onTestFailed(() => console.error(`RAFTPAD_SEED=${current}`));
  for (const seed of [...seeds(sampleSize(300)), ...rareSeeds]) {
    current = seed;
    const random = new Random(seed);
    let count = 0;
    const word = (): string => `w${count++}q`;
    const words = (): string[] => Array.from({ length: 1 + random.below(6) }, word);
    const lines = Array.from({ length: 4 }, () =>
      random.pick([
        () => '',
        () => `- [ ] ${words().join(' ')}`,
        () => `${words().join(' ')}. ${words().join(' ')}.`,
        () => `| a | b |\n| - | - |\n| ${word()} | ${word()} |`,
      ])(),
    );
    const notes = [0, 1, 2].map(() => committed(lines.join('\n')));
    const deleted = new Set<string>();
    const meet = (a: number, b: number): void => {
      notes[a] = mergeBothWays(notes[a]!, notes[b]!, `L${a}`).note;
    };
    for (let step = 0; step < 14; step += 1) {
      const at = random.below(3);
      if (random.chance(0.25)) meet(at, random.below(3));
      else {
        const before = notes[at]!;
        notes[at] = replaced(before, `L${at}`, randomEdit(random, before, word));
        const kept = wordsIn(notes[at].text.toString());
        // A merge can duplicate a word, and two people can then each delete one copy.
        for (const each of wordsIn(before.text.toString())) {
          if (kept.includes(each)) kept.splice(kept.indexOf(each), 1);
          else deleted.add(each);
        }
      }
    }
    meet(0, 1);
    meet(0, 2);
    const text = notes[0]!.text.toString();
    const lost = Array.from({ length: count }, (_, i) => `w${i}q`).filter(
      (each) => !deleted.has(each) && !text.includes(each),
    );
    expect({ lost, glued: text.match(/qw|w(?!\d+q)/g) }).toEqual({ lost: [], glued: null });
  }
});

it('a tick survives if its task is joined to a line that the other side has split and moved', () => {
  const base = committed('# Trip\n\n- tea soup\n- [ ] rope\n- long warm tents');
  const moved = edited(base, 'Ana', ['{\n- long warm tents>}', 'soup{>\n- long warm tents}', '[{ >x}]']);
  const ana = merge(edited(base, 'Bo', ['long{ >\n- }'], log), moved).note;
  const chen = edited(base, 'Chen', ['rope{\n- > }']);
  expect(merge({ ...ana, earlier: [] }, chen).note.text.toString()).toContain('- [x] rope');
});
