// A member loads it on demand, which would take real time.
import 'moment';
import { describe, expect, it } from 'vitest';
import type { Laptop } from '../support/laptop.ts';
import { ScatteredGroup } from './support.ts';

const group = new ScatteredGroup();
const date = '2027-01-08';
const template = '## Done\n\n- \n\n## Next\n\n- \n';
const under = (heading: string, line: string, text = template): string =>
  text.replace(`${heading}\n\n- `, `${heading}\n\n- ${line}`);
const ofAna = under('Done', 'Fixed the pump');
const ofBo = under('Next', 'Order seals');
const both = under('Next', 'Order seals', ofAna);

const start = async (laptop: Laptop, text: string): Promise<string> =>
  (await group.call(laptop, 'notes.startDay', { date, template, text })).note;
const dayOn = (laptop: Laptop, day = date) => group.call(laptop, 'notes.day', { date: day });
const texts = async (): Promise<string[]> => (await group.office.gather()).map(({ text }) => text);

describe('people who start the same day get one note with one template', () => {
  it('while they are apart, even after a power cut', async () => {
    const [ana, bo] = await group.open();
    await group.rooms();
    const note = await start(ana, ofAna);
    await start(bo, ofBo);
    await group.cutPower(bo);
    expect(await group.office.gather()).toMatchObject([{ note, title: date, text: both }]);
    expect(group.office.warningsIn(note)).toEqual([]);
  });

  it('at the same moment', async () => {
    const [ana, bo] = await group.open();
    const calls = [ana.call('notes.startDay', { date, template, text: ofAna })];
    calls.push(bo.call('notes.startDay', { date, template, text: ofBo }));
    await group.office.time.finish(Promise.all(calls));
    expect(await texts()).toEqual([both]);
  });

  it('in the window and a script on one laptop', async () => {
    const [ana] = await group.open();
    await group.rooms();
    const calls = [ofAna, ofBo].map((text) => ana.call('notes.startDay', { date, template, text }));
    await group.office.time.finish(Promise.all(calls));
    await group.cutPower(ana);
    await start(ana, template);
    expect(await texts()).toEqual([both]);
  });

  it('if one of them opened the page before the note arrived', async () => {
    const [ana, bo] = await group.open();
    await start(ana, ofAna);
    await group.office.gather();
    await start(bo, ofBo);
    expect(await texts()).toEqual([both]);
  });

  it('if they type key by key into the same empty item', async () => {
    const [ana, bo] = await group.open();
    await group.rooms();
    for (const [laptop, words] of [
      [ana, 'Fixed the pump'],
      [bo, 'Order seals'],
    ] as const) {
      const { note } = await group.call(laptop, 'notes.startDay', { date, template });
      const window = await group.office.time.finish(laptop.open(note));
      for (const [index, insert] of words.split('').entries()) {
        const at = template.indexOf('- ') + 2 + index;
        window.replace({ from: at, to: at, insert });
        await group.office.time.pass(100);
      }
    }
    const [text = '', ...others] = await texts();
    expect(others).toEqual([]);
    expect(text.split('\n').filter(Boolean).sort()).toEqual(
      ['## Done', '- Fixed the pump', '- Order seals', '## Next', '- '].sort(),
    );
  });

  it("if their clocks differ, because the group's template is filled in from the date alone", async () => {
    const [ana, bo] = await group.open();
    await group.office.createNote('# {{date:dddd D MMMM}}{{time}}\n\n{{title}}\n\n#template/daily', 'Daily');
    await group.office.gather();
    await group.rooms();
    bo.setDate(15 * 3_600_000);
    for (const laptop of [ana, bo]) await group.call(laptop, 'notes.startDay', { date });
    const days = (await group.office.gather()).filter(({ title }) => title === date);
    expect(days.map(({ text }) => text.trim())).toEqual([`# Friday 8 January\n\n${date}`]);
  });
});

it('reading a day creates nothing, and gives the ID that its note will have', async () => {
  const [ana, bo] = await group.open();
  const page = await dayOn(ana);
  expect(page).toMatchObject({ state: 'unwritten', template: '' });
  expect(await texts()).toEqual([]);
  expect(await start(bo, ofBo)).toBe(page.note);
});

it('the template with the lowest ID wins, and a tag in code or below it makes none', async () => {
  const [ana] = await group.open();
  const notes = {
    1: '`#template/daily`',
    2: '#template/daily/old',
    4: 'Four\n#template/daily',
    3: 'Three\n#Template/Daily',
  };
  for (const [digit, text] of Object.entries(notes)) {
    const { note } = await group.call(ana, 'notes.create', { note: digit.repeat(32), title: digit });
    await group.call(ana, 'notes.append', { note, text });
  }
  expect(await dayOn(ana)).toMatchObject({ template: 'Three\n' });
});

it('a day keeps its note through a rename and the bin, and gets a new one after an erasure', async () => {
  const [ana, bo] = await group.open();
  const note = await start(ana, ofAna);
  await group.call(ana, 'notes.rename', { note, title: 'Pump day' });
  await group.office.gather();
  expect(await dayOn(bo)).toEqual({ state: 'written', note });

  await group.call(bo, 'notes.delete', { note });
  expect(await dayOn(bo)).toEqual({ state: 'in-bin', note });
  expect(await group.call(bo, 'notes.days', {})).toEqual({ dates: [] });
  await expect(start(bo, ofBo)).rejects.toMatchObject({ code: 'unknown-note' });

  await group.call(bo, 'bin.erase', { notes: [note] });
  await group.office.gather();
  await group.rooms();
  expect(await start(ana, ofAna)).not.toBe(note);
  await start(bo, ofBo);
  expect(await texts()).toEqual([both]);
});

it('a note that is renamed to another date leaves its day, which gets one new note', async () => {
  const [ana, bo] = await group.open();
  const note = await start(ana, ofAna);
  await group.call(ana, 'notes.rename', { note, title: '2027-01-07' });
  await group.office.gather();
  expect(await group.call(bo, 'notes.days', {})).toEqual({ dates: ['2027-01-07'] });

  await group.rooms();
  expect(await start(ana, ofAna)).not.toBe(note);
  await start(bo, ofBo);
  expect((await texts()).sort()).toEqual([ofAna, both].sort());
});

it('a day can be started again after its note was renamed to a date that has a note', async () => {
  const [ana] = await group.open();
  await group.call(ana, 'notes.startDay', { date: '2027-01-07', template });
  await group.office.gather();
  const moved = await start(ana, ofAna);
  await group.office.gather();
  await group.call(ana, 'notes.rename', { note: moved, title: '2027-01-07' });
  await group.office.gather();
  const note = await start(ana, ofBo);
  await group.office.gather();
  expect(await dayOn(ana)).toEqual({ state: 'written', note });
  await group.call(ana, 'notes.rename', { note: moved, title: date });
  await group.office.gather();
  expect(await dayOn(ana)).toEqual({ state: 'written', note });
});

it('a page gets the note that it was shown for, even if a journal arrives just before the first keystroke', async () => {
  const [ana] = await group.open();
  const { note } = await dayOn(ana);
  await group.import(ana, [{ title: date, text: 'From Obsidian\n' }]);
  expect(await group.call(ana, 'notes.startDay', { date, template, note })).toEqual({ note });
  expect(await group.call(ana, 'notes.open', { note })).toMatchObject({ text: template });
  const madeUp = group.call(ana, 'notes.startDay', { date, note: 'f'.repeat(32) });
  await expect(madeUp).rejects.toMatchObject({ code: 'unknown-note' });
});

it('imported journals are found, and an ISO title ranks above another spelling', async () => {
  const [ana] = await group.open();
  const titles = [
    'Jan 8th, 2027',
    '2027-01-07 Thursday',
    '2027-01-06',
    '6 Jan 2027',
    'Minutes 2027-01-05',
    '03-04-2027',
  ];
  await group.import(
    ana,
    titles.map((title) => ({ title, text: `- ${title}\n` })),
  );
  expect(await group.call(ana, 'notes.days', {})).toEqual({ dates: ['2027-01-06', '2027-01-07', date] });
  expect((await dayOn(ana, '2027-01-06')).note).toBe(await group.noteTitled(ana, '2027-01-06'));
  expect(await start(ana, ofAna)).toBe(await group.noteTitled(ana, 'Jan 8th, 2027'));
});

it('a template without a blank ends with an empty line, where typing begins', async () => {
  const [ana] = await group.open();
  await group.office.createNote('#template/daily\n\n- [ ] Check the generator', 'Daily');
  const page = await group.call(ana, 'notes.day', { date });
  expect(page).toMatchObject({ template: expect.stringMatching(/generator\n$/) as unknown });
});
