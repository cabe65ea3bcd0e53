import { describe, expect, it } from 'vitest';
import { stripRemovedWriters } from '../../src/sync/drafts/strip-removed-writers.ts';
import { mergeChecked, type CheckedMerge } from '../../src/merge/gate/gate.ts';
import { mergeNotes } from '../../src/merge/merge-notes.ts';
import { nextStamp } from '../../src/notes/stamps/version-vector.ts';
import { stampedLinesOf, type StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { committed, edited, log, merge, sign, type Change } from './apart.ts';
import { brokenMerger, type Damage } from './broken-merger.ts';

const stamp = { writer: 'merger', step: 1 };
const quote = (name: string, text: string): string => `> **${name} · 2026-03-14 09:30**\n> ${text}\n`;

/** Creates a committed note written by Eva. The lines from `committed` alone have no author. */
const byEva = (text: string): StampedNote => edited(committed(''), 'Eva', [`{>${text}}`], log);

function mergeAs(writer: string, theirs: StampedNote, own: StampedNote): CheckedMerge {
  const context = { nextStamp: () => nextStamp(own.vector, writer), sign, wasDeleted: () => false, arrived: [] };
  return mergeNotes(theirs, own, context);
}

function mergeBadly(base: string, ana: Change[], bo: Change[], damage: Damage): CheckedMerge {
  const start = byEva(base);
  return mergeChecked(edited(start, 'Ana', ana, log), edited(start, 'Bo', bo), () => stamp, sign, brokenMerger(damage));
}

/** Damages a merge by replacing `old` with `text` in the first line that contains it. */
const writes =
  (old: string, text: string): Damage =>
  (lines) => {
    const first = lines.find((line) => line.text.includes(old));
    return lines.map((line) => (line === first ? { ...line, text: line.text.replace(old, text) } : line));
  };

const drops =
  (start: string): Damage =>
  (lines) =>
    lines.filter((line) => line !== lines.find(({ text }) => text.startsWith(start)));

describe('stamps', () => {
  it("only lines that a rule rewrites or restores get the merge's stamp", () => {
    const start = byEva('- tents\n- maps\n- stove');
    const maps = { ...stampedLinesOf(start)[1]!, isChosen: false };
    const merger = brokenMerger((lines) => [...writes('- tents', '* tents')(lines), maps]);
    const ana = edited(start, 'Ana', ['{stove>gas}'], log);
    const bo = edited(start, 'Bo', ['{- maps\n>}']);
    const lines = stampedLinesOf(mergeChecked(ana, bo, () => stamp, sign, merger).note);
    expect(lines.map((line) => `${line.text} ${line.stamp.writer}`)).toEqual([
      '* tents merger',
      `- gas ${log}`,
      '- maps merger',
    ]);
  });

  it('a moved line survives a shared draft being merged a second time', () => {
    const start = byEva(
      'We leave at six. The bus waits.\n\n- tents\n- maps\n- insulin for Eva\n- stove\n\nLunch is free.',
    );
    const bo = edited(start, 'Bo', ['{- insulin for Eva\n>}', 'tents\n{>- insulin for Eva\n}', 'six.{ >\n}']);
    const first = mergeAs('Bo', edited(start, 'Ana', ['{free>cheap}'], log), bo).note;
    const { note, isCorrected } = mergeAs('Dee', { ...first, earlier: [] }, edited(bo, 'Dee', ['stove{>\n- matches}']));
    expect(note.text.toString()).toContain('\n\n- tents\n- insulin for Eva\n- maps\n- stove\n- matches\n\n');
    expect(isCorrected).toBe(false);
  });
});

describe('a passage becomes a conflict if a rule', () => {
  const top = '{Top>Trip}';
  // prettier-ignore
  it.each<[string, string, Change[], Change[], Damage, string]>([
    ['drops a word that both sides have', 'Top\nDo not go', [top], ['go{> now}'], writes('not ', ''), `Trip\nDo go now\n${quote('Eva', 'Do not go')}`],
    ['drops a word that one side added', 'Top\nDo go', [top], ['Do{> not}'], writes('not ', ''), `Trip\nDo go\n${quote('Bo', 'Do not go')}`],
    ['drops a Chinese character', 'Top\n可以去', [top], ['{>不}可'], writes('不', ''), `Trip\n可以去\n${quote('Bo', '不可以去')}`],
    ['drops a word that the other side added elsewhere', 'Do go\nDo stay', ['{>not }stay'], ['{>not }go'], writes('not ', ''), `Do go\n${quote('Bo', 'Do not go')}\nDo not stay`],
    ['drops a line that nobody touched', 'Top\n- tea\nEnd', [top], ['End{>.}'], drops('- tea'), `Trip\n\n${quote('Eva', '- tea')}\nEnd.`],
    ['drops a new line that also appears elsewhere', 'Top\n# A\n# B\n- tea', [top], ['A{>\n- tea}'], drops('- tea'), `Trip\n# A\n\n${quote('Bo', '- tea')}\n# B\n- tea`],
    ['mistakes “room 1” for a prefix of “room 12”', '- hall', ['hall{>\n- room 12}'], ['{>- room 1\n}'], drops('- room 1'), `\n${quote('Bo', '- room 1')}\n- hall\n- room 12`],
    ['runs two words together', 'Ana cooks. Go', ['{Ana>Eva}'], ['Go{> on}'], writes('Go on', 'Goon'), `Ana cooks. Go on\n${quote('Ana', 'Eva cooks. Go')}`],
    ["damages a conflict's quoted version", 'At nine', ['{nine>ten}'], ['{nine>six sharp}'], writes(' sharp', ''), `At ten\n${quote('Bo', 'At six')}\n${quote('Bo', 'At six sharp')}`],
    ['damages a property', '---\nby: Ana\n---\nTop', [top], ['Ana{>, Bo}'], writes(', Bo', ''), `---\nby: Ana\n---\n\n${quote('Bo', 'by: Ana, Bo')}\nTrip`],
    ['damages a line whose tag was removed (the tag is not restored)', '- idea #work', ['{ #work>}'], ['{>good }idea'], writes('good ', ''), `- idea\n${quote('Bo', '- good idea work')}`],
  ])('%s', (_name, base, ana, bo, damage, text) => {
    const { note, findings, isCorrected } = mergeBadly(base, ana, bo, damage);
    expect([note.text.toString(), findings[0]?.kind, isCorrected]).toEqual([text, 'two-versions', true]);
  });
});

it("the gate does not restore a removed laptop's line, even if it contains a word that the merge lost", () => {
  const start = byEva('Top\nPay Bo');
  const draft = edited(edited(start, 'Bo', ['Bo{> today}']), 'Ed', ['Top{>\nPay Ed}'], 'Bo');
  const ana = edited(start, 'Ana', ['{Top>Trip}'], log);
  const suspicion = { isRemoved: (editor: string) => editor === 'Ed', isEarlier: () => false };
  const { version } = stripRemovedWriters(draft, ana, suspicion, () => nextStamp(draft.vector, 'Bo'))!;
  const { note } = mergeChecked(ana, version, () => stamp, sign, brokenMerger(drops('Pay')));
  expect(note.text.toString()).toBe(`Trip\n\n${quote('Bo', 'Pay Bo today')}`);
});

it('two damaged copies of a line each get their own conflict', () => {
  const damage: Damage = (lines) => lines.map((line) => ({ ...line, text: line.text.replace('not ', '') }));
  const { note } = mergeBadly('Top\nDo not go\nEnd\nDo not go', ['{Top>Trip}'], ['End{>.}'], damage);
  const versions = `Do go\n${quote('Eva', 'Do not go')}`;
  expect(note.text.toString()).toBe(`Trip\n${versions}\nEnd.\n${versions}`);

  const withNewIds: Damage = (lines) => damage(lines).map((line) => ({ ...line, id: line.id + 100 }));
  const twins = quote('Eva', 'Do not go there');
  const moved = mergeBadly('Top\nDo not go there\nEnd\nDo not go there', ['{Top>Trip}'], ['End{>.}'], withNewIds);
  expect(moved.note.text.toString().split(twins)).toHaveLength(3);
  expect(moved.note.text.toString()).not.toContain(`${twins}\n${twins}`);
});

it('a tag that one side turned into a plain word survives as a word', () => {
  const { note } = mergeBadly('Top\nOur #camp', ['{#>}camp'], ['{Top>Trip}'], writes(' camp', ''));
  expect(note.text.toString()).toContain('camp');
});

it('the gate removes a word that a rule invents', () => {
  const { note, isCorrected } = mergeBadly('Top\nDo go', ['{Top>Trip}'], ['go{> now}'], writes('Do', 'Do not'));
  expect([note.text.toString(), isCorrected]).toEqual(['Trip\nDo go now', true]);
});

it.each<[string, Change[], Change[], string]>([
  ['Take bus. Bring a tea.', ['{>a }bus'], ['{>a }bus', '{a >}tea'], 'Take a bus. Bring tea.'],
  ['我书\n好的天\n新的车', ['我{>的}', '好{的>}'], ['我{>的}', '新{的>}'], '我的书\n好天\n新车'],
])('a word that both sides add to %j appears once, even if they delete it elsewhere', (base, ana, bo, text) => {
  const start = byEva(base);
  expect(mergeAs('Bo', edited(start, 'Ana', ana, log), edited(start, 'Bo', bo)).note.text.toString()).toBe(text);
});

describe('if each side is missing a different copy of some words', () => {
  it.each<[string, string, Change, Change, string]>([
    ['one copy of a list item is kept', '- milk\n- tea\n- milk', '{- milk\n>}', '{\n- milk>}', 'milk'],
    [
      'one copy of a sentence is kept',
      'Pack up. Pay Bo.\n\nGo on. Pay Bo.',
      'up.{ Pay Bo.>}',
      'on.{ Pay Bo.>}',
      'Pay Bo.',
    ],
  ])('%s', (_name, base, ana, bo, kept) => {
    const start = byEva(base);
    const { note, findings } = mergeAs('Bo', edited(start, 'Ana', [ana], log), edited(start, 'Bo', [bo]));
    expect([note.text.toString().split(kept).length - 1, findings[0]?.kind]).toEqual([1, 'two-versions']);
  });

  // prettier-ignore
  it.each<[string, string, Change, Change, string]>([
    ['both copies of a common word are deleted', 'A very long way\nA very big hut', '{very >}long', '{very >}big', 'A long way\nA big hut'],
    ['items under different headings are both deleted', '# Mon\n- run\n# Tue\n- run', 'Mon{\n- run>}', 'Tue{\n- run>}', '# Mon\n# Tue'],
    ['values in different rows are both deleted', '| bus | open |\n| hut | open |', 'bus | {open>}', 'hut | {open>}', '| bus |  |\n| hut |  |'],
  ])('%s', (_name, base, ana, bo, text) => {
    const start = byEva(base);
    expect(mergeAs('Bo', edited(start, 'Ana', [ana], log), edited(start, 'Bo', [bo])).note.text.toString()).toBe(text);
  });

  it('a sentence that both moved next to its copy is kept', () => {
    const start = byEva('We pack the tent. Bo pays.\n# May\nWe pack the tent. Bo pays.');
    const ana = edited(start, 'Ana', ['{We pack the tent. >}', 'tent. Bo pays.{> We pack the tent.}'], log);
    const bo = edited(start, 'Bo', ['{We pack the tent. Bo pays.\n>}', 'pays.{> We pack the tent. Bo pays.}']);
    expect(
      mergeAs('Bo', ana, bo)
        .note.text.toString()
        .match(/We pack/g)?.length,
    ).toBeGreaterThan(1);
  });

  it('words that nobody deleted are kept', () => {
    const start = byEva('# A\n- tea\n# B\n- tea');
    const bo = edited(start, 'Bo', ['B{\n- tea>}']);
    const droppedByMerge = { ...bo, earlier: bo.earlier.map((line) => ({ ...line, replacedBy: null })) };
    expect(mergeAs('Bo', edited(start, 'Ana', ['A{\n- tea>}'], log), droppedByMerge).note.text.toString()).toContain(
      'tea',
    );
  });
});

describe('line order', () => {
  const swapped = <Item>([first, second, ...rest]: readonly Item[]): Item[] => [second!, first!, ...rest];

  it.each<[string, Damage]>([
    ['lines', swapped],
    ['texts', (lines) => swapped(lines).map(({ text }, i) => ({ ...lines[i]!, text }))],
    ['IDs', (lines) => swapped(lines).map(({ id }, i) => ({ ...lines[i]!, id }))],
  ])('is restored, for both text and IDs, if a rule swaps two %s', (_name, damage) => {
    const start = byEva('- unplug\n- open\n- fuse\n- close');
    const ana = edited(start, 'Ana', ['{fuse>bulb}'], log);
    const bo = edited(start, 'Bo', ['{close>shut}']);
    const { note } = mergeChecked(ana, bo, () => stamp, sign, brokenMerger(damage));
    expect(note.text.toString()).toBe('- unplug\n- open\n- bulb\n- shut');
    const oldIds = stampedLinesOf(note)
      .map(({ id }) => id)
      .filter((id) => start.runs.usesId(id, 1));
    expect(oldIds).toEqual([...oldIds].sort((a, b) => a - b));
  });

  it.each([
    ['Bo', 'Dee'],
    ['Dee', 'Bo'],
  ])('keeps a move by %s through two merges, while %s splits a paragraph', (mover, splitter) => {
    const start = byEva('We go. We stay.\n\nSteps\n- open\n- unplug\n- fuse\n\nLunch is free.');
    for (const move of [
      ['{- open\n>}', '{>- open\n}- fuse'],
      ['{- unplug\n>}', '{>- unplug\n}- open'],
    ]) {
      const train = mergeAs('train', edited(start, mover, move), edited(start, splitter, ['go.{ >\n\n}'])).note;
      const { note } = mergeAs('office', edited(start, 'Ana', ['{free>soup}'], log), train);
      expect(note.text.toString()).toBe('We go.\n\nWe stay.\n\nSteps\n- unplug\n- open\n- fuse\n\nLunch is soup.');
    }
  });

  it('keeps a new line with its moved section through a second merge', () => {
    const start = byEva('# Food\n- tea\n# Gear\n- rope\nEnd');
    const added = edited(start, 'Ana', ['tea{>\n- milk}'], log);
    const moved = edited(start, 'Bo', ['{# Food\n- tea\n>}', '{># Food\n- tea\n}End']);
    const { note } = mergeAs('office', edited(added, 'Ana', ['{rope>tent}'], log), mergeAs('train', added, moved).note);
    expect(note.text.toString()).toBe('# Gear\n- tent\n# Food\n- tea\n- milk\nEnd');
  });
});

it('each side can remove its copy of a word, even if the draft has forgotten the text that it replaced', () => {
  const shared = edited(committed('# Ana\n- te\n- jam\n# Bo\n- rope'), 'Bo', ['rope{>\n- te}']);
  const ana = { ...edited(shared, 'Ana', ['Ana{\n- te>}'], log), earlier: [] };
  const bo = edited(shared, 'Bo', ['rope\n- te{>nt}', '{rope>pegs}']);
  const forgetful = { ...bo, earlier: bo.earlier.filter(({ text }) => text !== '- te') };
  expect(merge(ana, forgetful).note.text.toString()).toBe('# Ana\n- jam\n# Bo\n- pegs\n- tent');
});
