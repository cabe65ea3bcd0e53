/** Bo's edit arrives, but he never learns that. Ana then deletes its text, and Bo's laptop replays the edit. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';
import { commitUnconfirmed } from './support/unconfirmed-change.ts';

let office: Office;
let note: string;
let ana: Laptop;
let bo: Laptop;

beforeEach(async () => {
  office = await Office.open({ laptops: 5 });
  [ana, bo] = office.laptops as [Laptop, Laptop];
  note = await office.createNote('- tents\n- maps');
});
afterEach(() => office.close());

async function textOn(laptop: Laptop): Promise<string> {
  return (await office.time.finish(laptop.call('notes.read', { note, local: true }))).text;
}

async function replace(laptop: Laptop, old: string, insert: string): Promise<void> {
  const from = (await textOn(laptop)).indexOf(old);
  expect(from).not.toBe(-1);
  await office.time.finish(laptop.call('notes.edit', { note, splices: [{ from, to: from + old.length, insert }] }));
  await office.time.pass(1_000);
}

async function spendTimeIn(...rooms: string[]): Promise<void> {
  office.arrange(...rooms);
  await office.time.pass(15_000);
}

/** The restart discards the positions of Bo's edits, so that only a merge can commit them. */
async function restartBo(): Promise<void> {
  await office.time.pass(15_000);
  bo.crash();
  await office.time.finish(bo.start());
}

async function finalText(): Promise<string> {
  const { text } = (await office.gather())[0]!;
  expect(office.isCorrected).toBe(false);
  return text;
}

async function sendToLog(): Promise<void> {
  await commitUnconfirmed(office, 'ACDE', { author: bo, witness: ana, note, text: '- long ropes', kind: 'edit' });
}

async function sendToSequencer(): Promise<void> {
  // The laptop with the lower ID becomes the sequencer.
  if (bo.member.self < ana.member.self) [ana, bo] = [bo, ana];
  await spendTimeIn('AB');
  await replace(ana, 'tents', 'tent');
  await replace(bo, 'tent', 'tents');
  const { documents } = ana.member.lifecycle.requireCluster().parts;
  const appended = bo.call('notes.append', { note, text: '- long ropes' });
  await office.time.until(() => documents.use(note).text.toString().includes('ropes'), 1_000);
  office.arrange();
  await office.time.finish(appended);
}

describe.each([
  ['the log', sendToLog],
  ['a sequencer', sendToSequencer],
])('a line that reached %s without an acknowledgement', (_, send) => {
  const allButBo = (): string => `${ana.name.charAt(0)}CDE`;
  beforeEach(async () => {
    await send();
    await restartBo();
  });

  it('stays deleted when its author returns to the majority', async () => {
    await replace(ana, '\n- long ropes', '');
    await spendTimeIn(allButBo());
    expect(await finalText()).toBe('- tents\n- maps\n');
  });

  it('stays deleted when its author meets the deleter without a majority', async () => {
    await replace(ana, '\n- long ropes', '');
    await spendTimeIn('AB');
    expect(await textOn(bo)).toBe('- tents\n- maps\n');
    expect(await finalText()).toBe('- tents\n- maps\n');
  });

  it('stays deleted if it was changed first', async () => {
    await replace(ana, 'long', 'short');
    await replace(ana, '\n- short ropes', '');
    await spendTimeIn(allButBo());
    expect(await finalText()).toBe('- tents\n- maps\n');
  });

  it('appears once if it was moved', async () => {
    await replace(ana, '\n- long ropes', '');
    await replace(ana, '- tents', '- tents\n- long ropes');
    await spendTimeIn(allButBo());
    expect(await finalText()).toBe('- tents\n- long ropes\n- maps\n');
  });

  it('survives its deletion if its author has changed it since', async () => {
    await replace(ana, '\n- long ropes', '');
    await replace(bo, 'ropes', 'ropes and pegs');
    await spendTimeIn(allButBo());
    expect(await finalText()).toContain('- long ropes and pegs');
  });
});

it('a line that never arrived survives the deletion of an identical one by the same author', async () => {
  await replace(bo, '- maps', '- maps\n- ropes');
  office.arrange('ACDE');
  await replace(bo, '- tents', '- tents\n- ropes');
  await restartBo();
  await replace(ana, '\n- ropes', '');
  expect(await finalText()).toBe('- tents\n- ropes\n- maps');
});
