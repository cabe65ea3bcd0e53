/**
 * Merge rules that need full members, because they involve the bin, note history or partitions. Variants are in
 * `test/merge/`.
 */
import { afterEach, describe, expect, it } from 'vitest';
import type { Method, Params, Results } from '../../src/api/contract.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

const partingMs = 12_000;
let office: Office;

afterEach(() => office.close());

async function open(laptops = 3): Promise<[Laptop, Laptop, ...Laptop[]]> {
  office = await Office.open({ laptops });
  return office.laptops as [Laptop, Laptop, ...Laptop[]];
}

function call<M extends Method>(laptop: Laptop, method: M, params: Params<M>): Promise<Results[M]> {
  return office.time.finish(laptop.call(method, params));
}

async function stay(...rooms: string[]): Promise<void> {
  office.arrange(...rooms);
  await office.time.pass(partingMs);
}

async function replace(laptop: Laptop, note: string, old: string | RegExp, insert: string): Promise<void> {
  const { text } = await call(laptop, 'notes.read', { note, local: true });
  const found = typeof old === 'string' ? old : old.exec(text)![0];
  const from = text.indexOf(found);
  await call(laptop, 'notes.edit', { note, splices: [{ from, to: from + found.length, insert }] });
}

async function texts(): Promise<string[]> {
  await stay('ABCD');
  return (await office.gather()).map(({ text }) => text);
}

describe.each([
  ['renames', (laptop: Laptop) => call(laptop, 'tags.rename', { tag: 'work', to: 'office' }), ' #office'],
  ['removes', (laptop: Laptop) => call(laptop, 'tags.remove', { tag: 'work' }), ' work'],
])('a person who %s a tag', (_name, retag, tag) => {
  it.each(['at once', 'after a restart'])('does not revive deleted lines or notes, %s', async (when) => {
    const [ana, bo] = await open();
    const erased = await office.createNote('Salaries #work\n');
    const binned = await office.createNote('An old plan\n\n#work\n');
    const list = await office.createNote('- dropped #work\n- good #work\n');
    await stay('AC');
    await call(ana, 'notes.delete', { note: erased });
    await call(ana, 'bin.empty', {});
    await call(ana, 'notes.delete', { note: binned });
    await replace(ana, list, '- dropped #work\n- good', '- very good');
    await retag(bo);
    if (when === 'after a restart') {
      bo.crash();
      await office.time.finish(bo.start());
    }
    expect(await texts()).toEqual([`- very good${tag}\n`]);
    expect(office.laptops.flatMap(({ notices }) => notices.filter((each) => 'note' in each))).toEqual([]);
  });

  it.each(['ACD', 'AD'])('does not block a deletion by someone who is offline (connected: %s)', async (room) => {
    const [ana, bo] = await open(5);
    const note = await office.createNote('An old plan #work\n\n#work\n');
    await stay(room);
    await retag(ana);
    await call(bo, 'notes.delete', { note });
    await stay('AB');
    await stay('ABCDE');
    expect(await office.gather()).toEqual([]);
  });

  it.each(['in the bin', 'gone for ever'])('keeps a note that is %s if they also wrote in it', async (where) => {
    const [ana, bo] = await open();
    const note = await office.createNote('A plan #work\n');
    await stay('AC');
    await call(ana, 'notes.delete', { note });
    if (where === 'gone for ever') await call(ana, 'bin.empty', {});
    await replace(bo, note, 'A', 'My');
    await retag(bo);
    const shared = await texts();
    const [line] = (await call(bo, 'found.list', {})).texts;
    const recovered = line === undefined ? [] : [(await call(bo, 'found.read', { id: line.id })).text];
    const kept = [`My plan${tag}\n`];
    expect([shared, recovered]).toEqual(where === 'in the bin' ? [kept, []] : [[], kept]);
  });
});

it('two appended expenses are both kept, but one that both sides restore appears once', async () => {
  const [ana, bo] = await open();
  const note = await office.createNote('- bus 3\n- tea 2\n- stamps 5\n');
  await replace(ana, note, '- tea 2\n', '');
  await office.gather();
  await stay('AC');
  for (const laptop of [ana, bo]) {
    await replace(laptop, note, '- stamps', '- tea 2\n- stamps');
    await call(laptop, 'notes.append', { note, text: '- bus 3' });
  }
  expect(await texts()).toEqual(['- bus 3\n- tea 2\n- stamps 5\n- bus 3\n- bus 3\n']);
});

it.each(['ABE', 'CDE', 'AB'])(
  'one partition does not undo a conflict that another has resolved, if laptops %s reconnect first',
  async (room) => {
    const [ana, bo] = await open(5);
    const note = await office.createNote('The tent is red. The boat is green.\nTime\nWe meet at nine.\nEnd\n');
    await stay('AC', 'BD');
    for (const [laptop, old, color, time] of [
      [ana, 'red', 'pink', 'ten'],
      [bo, 'green', 'white', 'eight'],
    ] as const) {
      await replace(laptop, note, old, color);
      await replace(laptop, note, 'nine', time);
    }
    await stay('AC', 'BD');
    await stay('AB', 'CD');
    await stay('AB', 'CD');
    await replace(ana, note, 'The tent is pink. The boat is white.\n', '');
    await replace(ana, note, /We meet[^]*(?=End)/, 'We meet at noon.\n');
    await stay('AB', 'CD');
    await stay(room);
    await stay('ABCDE');
    expect((await office.gather()).map(({ text }) => text)).toEqual(['Time\nWe meet at noon.\nEnd\n']);
  },
);

it('a comment that ends up inside code is flagged, and a property with two values becomes a conflict', async () => {
  const [ana, bo] = await open();
  const note = await office.createNote('---\nowner: Ana\n---\nRun this:\nmake clean\nDone.\n');
  await stay('AC');
  await replace(ana, note, 'Ana', 'Ana\ndue: May');
  await replace(bo, note, 'Ana', 'Ana\ndue: June');
  await replace(ana, note, 'make clean', '```\nmake clean\n```');
  await replace(bo, note, 'clean', '{==clean==}{>>Bo · 2026-03-14T09:30:00Z · k3f9x2: Is this safe?<<}');
  expect((await texts())[0]).toMatch(/\n---\n> .+ \(↑ due\)\n> due: /);
  expect((await call(ana, 'doubts.list', {})).total).toBe(1);
});
