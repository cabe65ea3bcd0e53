import { expect, it, onTestFinished } from 'vitest';
import type { Method, Params } from '../../src/api/contract.ts';
import { limits } from '../../src/notes/types.ts';
import { Office } from './support/office.ts';

it('a busy note loses its own versions, and its history says so', async () => {
  const usual = limits.revisionBytes;
  onTestFinished(() => void Object.assign(limits, { revisionBytes: usual }));
  Object.assign(limits, { revisionBytes: 5_000 });
  const office = await Office.open({ laptops: 1 });
  onTestFinished(() => office.close());
  const call = <M extends Method>(method: M, params: Params<M>) =>
    office.time.finish(office.laptops[0]!.call(method, params));
  const rewrite = async (note: string, insert: string) => {
    await office.time.pass(limits.revisionPauseMs + 1_000);
    const { text } = await call('notes.read', { note });
    await call('notes.edit', { note, splices: [{ from: 0, to: text.length, insert }], committed: true });
  };
  const oldestOf = async (note: string) => {
    const { index, what } = (await call('history.list', { note })).versions.at(-1)!;
    return [what.type, (await call('history.read', { note, index })).text];
  };
  const minutes = await office.createNote('We pay 4,200 euros.', 'Minutes');
  await rewrite(minutes, 'Next meeting in May.');
  const status = await office.createNote('a'.repeat(3_000), 'Status');

  // The oldest remaining version is empty, like the beginning of a note.
  for (const text of ['', 'b'.repeat(3_000), '']) await rewrite(status, text);
  expect(await oldestOf(status)).toEqual(['oldest', '']);
  // The last change alone exceeds the budget.
  for (const text of ['c'.repeat(6_000), 'Done']) await rewrite(status, text);
  expect(await oldestOf(status)).toEqual(['oldest', 'Done']);
  expect(await oldestOf(minutes)).toEqual(['began', 'We pay 4,200 euros.']);
});
