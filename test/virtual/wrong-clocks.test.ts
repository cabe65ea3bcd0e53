import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { groupNotes } from '../../renderer/state/notes/note-list.ts';
import type { Method, Params } from '../../src/api/contract.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

const hourMs = 3_600_000;
const yearMs = 365 * 24 * hourMs;

let office: Office;
let ana: Laptop;
let bo: Laptop;
let chen: Laptop;
beforeEach(async () => {
  office = await Office.open({ laptops: 3 });
  [ana, bo, chen] = office.laptops as [Laptop, Laptop, Laptop];
});
afterEach(() => office.close());

describe.each([
  ['ahead', yearMs],
  ['behind', -yearMs],
])('a clock that is a year %s, and is then corrected,', (_direction, errorMs) => {
  it.each(['Ana', 'Bo'])("on %s's laptop does not distort the times that Ana sees for Chen", async (name) => {
    const wrong = name === 'Ana' ? ana : bo;
    const note = await office.createNote('');
    const startMs = dateOf(chen);
    wrong.setDate(errorMs);
    for (const [hour, laptop] of [chen, bo, chen].entries()) await workForAnHour(laptop, note, `Hour ${hour}`);

    const hours = (times: (number | null)[]): number[] => times.map((atMs) => Math.round((atMs! - startMs) / hourMs));
    for (const presentErrorMs of [errorMs, 0]) {
      wrong.setDate(presentErrorMs);
      const rows = groupNotes((await call(ana, 'notes.list', {})).notes, dateOf(ana)).flatMap((each) => each.rows);
      const { versions } = await call(ana, 'history.list', { note });
      const { notes: bin } = await call(ana, 'bin.list', {});
      const { lines } = (await call(ana, 'inbox.list', { newSinceMs: dateOf(ana) })).mentions;
      // A clock that is behind cannot be told from offline work, so Bo's note goes where its time says.
      const older = name === 'Bo' && errorMs < 0 ? ['Hour 0', 'Hour 1'] : ['Hour 1', 'Hour 0'];
      expect(rows.map(({ line }) => line.title)).toEqual(['Plan', 'Hour 2', ...older]);
      expect({
        list: hours(rows.slice(1).flatMap(({ line, atMs }) => (line.changedBy === 'Chen' ? atMs : []))),
        history: hours(versions.flatMap(({ authors, atMs }) => (authors[0]?.name === 'Chen' ? atMs : []))),
        bin: hours(bin.flatMap(({ deletedBy, deletedAtMs }) => (deletedBy === 'Chen' ? deletedAtMs : []))),
        inbox: hours(lines.flatMap(({ origin }) => (origin.by === 'Chen' ? origin.atMs : []))),
      }).toEqual({ list: [2, 0], history: [2, 0], bin: [2, 0], inbox: [2, 0] });
      expect([lines[0]?.origin.by, lines.filter(({ isNew }) => isNew)]).toEqual(['Chen', []]);
    }
  });

  it('does not distort how long a laptop has been offline', async () => {
    ana.setDate(errorMs);
    await office.createNote('');
    office.arrange('AC');
    await office.time.pass(20_000);
    ana.setDate(0);
    expect((await call(ana, 'status', {})).unseen).toEqual([]);
    await sleep(15 * 24 * hourMs);
    expect((await call(ana, 'status', {})).unseen).toMatchObject([{ member: bo.member.self }]);
  });
});

/** Creates a note, deletes another one, and mentions Ana, who looks at her inbox. */
async function workForAnHour(laptop: Laptop, note: string, title: string): Promise<void> {
  await call(laptop, 'notes.create', { title });
  await call(laptop, 'notes.delete', { note: (await call(laptop, 'notes.create', { title })).note });
  await call(laptop, 'notes.append', { note, text: `\n${title} for @Ana`, committed: true });
  await office.time.pass(4_000);
  await call(ana, 'inbox.see', {});
  await sleep(hourMs);
}

async function sleep(durationMs: number): Promise<void> {
  for (const laptop of office.laptops) laptop.closeLid();
  await office.time.pass(durationMs);
  for (const laptop of office.laptops) laptop.openLid();
  await office.time.pass(5_000);
}

const dateOf = (laptop: Laptop): number => laptop.member.lifecycle.requireNotes().parts.clock.dateMs();
const call = <M extends Method>(laptop: Laptop, method: M, params: Params<M>) =>
  office.time.finish(laptop.call(method, params));
