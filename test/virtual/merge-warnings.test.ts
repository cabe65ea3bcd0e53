import { ChangeSet } from '@codemirror/state';
import { afterEach, describe, expect, it } from 'vitest';
import type { Change } from '../../src/api/contract.ts';
import type { Laptop } from './support/laptop.ts';
import { Office, type OfficeOptions } from './support/office.ts';

const base = 'Rules\n\nThe gate may be opened.\n\nLock up at ten.\n';
const byAna = 'The gate may be kept shut.';
const byBo = 'The gate may not be opened.';
const guess = 'The gate may not be kept shut.';
/** Long enough for the streams to close and for a new election, or for neighbours to exchange their drafts. */
const whileMs = 8_000;

let office: Office;
let note: string;
let ana: Laptop;
let bo: Laptop;
let chen: Laptop;
afterEach(() => office.close());

describe('a merge warning', () => {
  it('contains each side\'s text, and is marked as "mine" on both authors\' laptops', async () => {
    await mergeOnReturn();
    expect(office.warningsIn(note, chen)).toMatchObject([
      {
        place: [7, 7 + guess.length],
        line: 3,
        text: guess,
        sides: [
          { by: { name: 'Ana' }, text: byAna },
          { by: { name: 'Bo' }, text: byBo },
        ],
      },
    ]);
    const own = await office.time.finish(
      Promise.all([ana, bo, chen].map((on) => on.call('doubts.list', { mine: true }))),
    );
    expect(own.map(({ total }) => total)).toEqual([1, 1, 0]);
    expect(await textOn(chen)).toBe(base.replace('The gate may be opened.', guess));
    expect(bo.notices).toMatchObject([{ type: 'check-merge', note, at: 7 }]);
  });

  it('survives a restart, and reaches other laptops through snapshots', async () => {
    await begin({ laptops: 5, snapshots: { everyEntries: 1, everyBytes: Infinity, trailingEntries: 0 } });
    await changeApart('ACD');
    await stay('ABCD');
    const { snapshotsSent } = office.network;
    for (const laptop of [ana, bo]) await restart(laptop);
    await office.gather();
    expect(office.network.snapshotsSent).toBeGreaterThan(snapshotsSent);
    for (const laptop of office.laptops) expect(flaggedOn(laptop)).toEqual([guess]);
  });

  it('names a colleague whose only committed change was to delete lines', async () => {
    await begin({ laptops: 3 }, '# Food\n- rice\n# Gear\n- tent\n');
    await stay('AC');
    await replace(bo, '- tent', '- tent\n- stove');
    await replace(chen, '# Gear\n- tent\n', '');
    await stay('AC');
    await office.gather();
    const sides = [
      { by: { name: 'Chen' }, text: null },
      { by: { name: 'Bo' }, text: '- stove' },
    ];
    expect(office.warningsIn(note)).toMatchObject([{ text: '- stove', sides }]);
    await settle(chen, 0);
    expect(await textOn(chen)).toBe('# Food\n- rice\n');
  });

  it('names the colleague when a window sends what it typed on an older text', async () => {
    await begin({ laptops: 3 });
    await replace(bo, 'may ', 'may not ');
    await stay('ABC');
    await replace(chen, 'Rules', 'Our rules');
    await stay('ABC');
    const { epoch, version, text } = await office.time.finish(ana.call('notes.open', { note }));
    const change = (of: string, old: string, insert: string): Change =>
      ChangeSet.of({ from: of.indexOf(old), to: of.indexOf(old) + old.length, insert }, of.length).toJSON() as Change;
    const updates = [{ clientId: 'editor', changes: change(text, 'opened', 'kept shut'), continues: false }];
    const changes = change(text.replace('not ', ''), 'opened', 'kept shut');
    const original = { version, changes, back: change(text, 'not ', '') };
    const typedAtMs = (await office.time.finish(ana.call('notes.list', {}))).notes[0]!.changedAtMs;
    await office.time.finish(ana.call('notes.push', { note, epoch, version, updates, original, typedAtMs }));
    await stay('ABC');
    expect(namesOnCards()).toEqual([['Bo', 'Ana']]);
  });

  it('names the colleague on both cards if a line is merged twice while its writer keeps typing', async () => {
    await begin({ laptops: 5 }, 'We start on Monday at 06:30');
    await stay('BCE', 'AD');
    await replace(bo, 'Monday at 06:30', 'Tuesday at 07:00');
    await type(' sharp, so');
    office.arrange('ABCDE');
    await type(' bring a flask of tea and two head torches');
    await stay('ABCDE');
    expect(namesOnCards()).toEqual([
      ['Bo', 'Ana'],
      ['Bo', 'Ana'],
    ]);
  });

  it('keeps what was typed since the merge when a side is chosen', async () => {
    await begin({ laptops: 3 }, 'We start on Monday at 06:30');
    await stay('BC');
    await type(' sharp, so bring a flas');
    await replace(bo, 'Monday at 06:30', 'Tuesday at 07:00');
    await office.gather();
    await type('k of tea');
    await settle(ana, office.warningsIn(note)[0]!.sides[0].by?.name === 'Ana' ? 0 : 1);
    expect(await textOn(ana)).toBe('We start on Monday at 06:30 sharp, so bring a flask of tea');
  });

  it('covers a whole deleted block, so that a single choice removes it', async () => {
    await begin({ laptops: 3 }, '# Food\n- rice\n# Gear\n- tent\n- rope\n- mat\n');
    await stay('AC');
    for (const item of ['tent', 'mat']) await replace(bo, item, `${item} for Eva`);
    await replace(chen, '# Gear\n- tent\n- rope\n- mat\n', '');
    await stay('AC');
    await office.gather();
    const sides = [{ by: { name: 'Chen' }, text: null }, { by: { name: 'Bo' } }];
    expect(office.warningsIn(note)).toMatchObject([{ reason: 'deleted', sides }]);
    await settle(chen, 0);
    expect(await office.gather()).toMatchObject([{ text: '# Food\n- rice\n' }]);
  });

  it('offers to keep one of two near-duplicate sentences, even after a short outage', async () => {
    await begin({ laptops: 3 }, '周六出发。路很远。带水。\n');
    await stay('AC');
    await replace(ana, '出发。', '出发。大巴9点在北门等,别迟到。');
    await replace(bo, '带水。', '带水。大巴 9 点在北门等，别迟到。');
    await office.gather();
    expect(office.warningsIn(note)).toMatchObject([{ reason: 'repeated' }]);
    expect(bo.notices).toMatchObject([{ type: 'check-merge' }]);
    await settle(chen, 1);
    expect(await textOn(chen)).toBe('周六出发。路很远。带水。大巴 9 点在北门等，别迟到。\n');
  });

  it('tracks its text through pending edits, a draft and a later merge', async () => {
    await mergeOnReturn();
    await stay('AB');
    await replace(chen, 'Rules', 'Our rules\nfor the camp');
    expect(await placeOn(chen)).toBe(guess);
    await replace(ana, 'The gate', 'The north gate');
    await stay('AB');
    expect(await placeOn(chen)).toBe(guess);
    await office.gather();
    expect(await placeOn(chen)).toBe('The north gate may not be kept shut.');
  });

  it('from a sequencer is shown to its neighbours, survives their restarts, and reaches the log via a third laptop', async () => {
    await begin({ laptops: 7 });
    await changeApart();
    await stay('ABC');
    for (const laptop of [ana, bo, chen]) await restart(laptop);
    for (const laptop of [ana, bo, chen]) expect(flaggedOn(laptop)).toEqual([guess]);
    await stay('CDEFG');
    await stay('CDEFG');
    expect(flaggedOn(office.laptops[6]!)).toEqual([guess]);
    const versions = await versionsOn(chen);
    for (const sentence of [byAna, byBo]) expect(versions).toContainEqual(expect.stringContaining(sentence));
  });
});

describe('resolving a merge warning', () => {
  it.each([
    [0, byAna],
    [1, byBo],
    [undefined, guess],
  ] as const)('with side %s gives everyone “%s”, and clears the warning', async (take, sentence) => {
    await mergeOnReturn();
    const { doubt: warning } = office.warningsIn(note)[0]!;
    await settle(chen, take);
    expect(await office.gather()).toMatchObject([{ text: base.replace('The gate may be opened.', sentence) }]);
    expect(flaggedOn(bo)).toEqual([]);
    expect(await versionsOn(bo)).toContainEqual(expect.stringContaining(guess));
    const again = office.time.finish(bo.call('doubts.settle', { note, doubt: warning, take: 1 }));
    await expect(again).rejects.toMatchObject({ code: 'unknown-doubt' });
  });

  it('tells a passage that is as the merge left it from one that was edited since', async () => {
    await mergeOnReturn();
    await replace(chen, 'Rules', 'Camp\nrules');
    await restart(chen);
    expect(office.warningsIn(note, chen)).toMatchObject([{ text: guess, isAsMerged: true }]);
    await replace(chen, 'gate', 'east gate');
    expect(office.warningsIn(note, chen)).toMatchObject([{ isAsMerged: false }]);
    await settle(chen, 0);
    expect(await textOn(chen)).toContain('The east gate may be kept shut.');
  });

  it('works without a majority, even across a restart', async () => {
    await begin({ laptops: 5 });
    await changeApart();
    await stay('AB');
    await settle(bo, office.warningsIn(note, bo)[0]!.sides[0].text === byBo ? 0 : 1);
    await restart(bo);
    expect(flaggedOn(bo)).toEqual([]);
    expect(await office.gather()).toMatchObject([{ text: expect.stringContaining(byBo) as string }]);
    expect(flaggedOn(chen)).toEqual([]);
  });

  it('is final, even if a laptop returns with a draft that still has the warning', async () => {
    await begin({ laptops: 5 });
    await changeApart();
    await stay('AB');
    await stay('ACDE');
    await stay('ACDE');
    await settle(chen);
    await replace(bo, 'ten', 'nine');
    await office.gather();
    expect(flaggedOn(chen)).toEqual([]);
  });

  it('concurrently with the same side neither invents nor duplicates a sentence', async () => {
    await mergeOnReturn();
    await Promise.all([settleSoon(ana, 1), settleSoon(bo, 1), office.time.pass(whileMs)]);
    const [merged] = await office.gather();
    expect(merged!.text.match(/The gate[^.]*\./g)).toEqual([byBo]);
  });

  it('concurrently with opposite sides restores the original sentence, and offers both sides again', async () => {
    await mergeOnReturn();
    await Promise.all([settleSoon(ana, 0), settleSoon(bo, 1), office.time.pass(whileMs)]);
    const [merged] = await office.gather();
    expect(merged!.text.match(/The gate[^.]*\./g)).toEqual(['The gate may be opened.']);
    const offers = office.warningsIn(merged!.note).map(({ sides }) => sides.map(({ text }) => text).sort());
    expect(offers).toEqual([[byAna, byBo]]);
  });
});

it("the history keeps the returning side's text, even if the merge raised no warning", async () => {
  await begin({ laptops: 3 }, 'We meet at nine. Bring tea.\nBo drives.\n');
  await stay('AC');
  await replace(bo, 'tea', 'soup');
  await replace(bo, 'drives', 'walks');
  await replace(ana, 'nine', 'ten');
  await stay('AC');
  await restart(bo);
  await office.gather();
  expect(flaggedOn(bo)).toEqual([]);
  expect(await versionsOn(chen)).toEqual([
    'We meet at ten. Bring soup.\nBo walks.\n',
    'We meet at nine. Bring soup.\nBo walks.\n',
    'We meet at ten. Bring tea.\nBo drives.\n',
  ]);
});

async function begin(options: OfficeOptions, text = base): Promise<void> {
  office = await Office.open(options);
  [ana, bo, chen] = office.laptops as [Laptop, Laptop, Laptop];
  note = await office.createNote(text);
}

async function mergeOnReturn(): Promise<void> {
  await begin({ laptops: 3 });
  await changeApart('AC');
  await office.gather();
}

async function changeApart(...rooms: string[]): Promise<void> {
  await stay(...rooms);
  await replace(bo, 'may ', 'may not ');
  await replace(ana, 'opened', 'kept shut');
  await stay(...rooms);
}

async function stay(...rooms: string[]): Promise<void> {
  office.arrange(...rooms);
  await office.time.pass(whileMs);
}

async function restart(laptop: Laptop): Promise<void> {
  laptop.cutPower();
  await office.time.finish(laptop.start());
}

async function replace(laptop: Laptop, old: string, insert: string): Promise<void> {
  const from = (await textOn(laptop)).indexOf(old);
  await office.time.finish(laptop.call('notes.edit', { note, splices: [{ from, to: from + old.length, insert }] }));
}

/** Ana types at the end of the note. */
async function type(text: string): Promise<void> {
  for (const insert of text) {
    const { length } = await textOn(ana);
    await office.time.finish(ana.call('notes.edit', { note, splices: [{ from: length, to: length, insert }] }));
    await office.time.pass(60);
  }
}

const namesOnCards = () => office.warningsIn(note).map(({ sides }) => sides.map(({ by }) => by?.name));

function settleSoon(laptop: Laptop, take?: 0 | 1): Promise<unknown> {
  const { doubt: warning } = office.warningsIn(note, laptop)[0]!;
  return laptop.call('doubts.settle', { note, doubt: warning, take });
}

async function settle(laptop: Laptop, take?: 0 | 1): Promise<void> {
  await office.time.finish(settleSoon(laptop, take));
}

async function textOn(laptop: Laptop): Promise<string> {
  return (await office.time.finish(laptop.call('notes.read', { note, local: true }))).text;
}

function flaggedOn(laptop: Laptop): string[] {
  return office.warningsIn(note, laptop).map(({ text }) => text);
}

async function placeOn(laptop: Laptop): Promise<string> {
  return (await textOn(laptop)).slice(...office.warningsIn(note, laptop)[0]!.place);
}

/** Returns the text of each version, newest first. */
async function versionsOn(laptop: Laptop): Promise<string[]> {
  const { versions } = await office.time.finish(laptop.call('history.list', { note }));
  const reads = versions.map(({ index }) => laptop.call('history.read', { note, index }));
  return (await office.time.finish(Promise.all(reads))).map(({ text }) => text);
}
