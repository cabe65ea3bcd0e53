/** A method that waits before it edits must not undo what other people wrote in the meantime. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { addNotes } from '../../src/import-export/import/add-notes.ts';
import { originOf } from '../../src/import-export/import/imported-ids.ts';
import { threadSplices } from '../../src/text/comment-threads.ts';
import { withoutCriticMarks, writeComment } from '../../src/notes/text/critic-marks.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

const packed = '# Packing\n\n- tent\n- stove\n- rope\n- compass\n\n# Food\n';

/** Ana has overwritten the list, and restores it while her Wi-Fi drops for four seconds. Returns the final text. */
async function restoreDuringStall(
  local: boolean,
  meanwhile: (bo: Laptop, version: { note: string; index: number }) => Promise<unknown>,
): Promise<string> {
  const office = await Office.open({ laptops: 3 });
  onTestFinished(() => office.close());
  const { time } = office;
  const followers = office.laptops.filter(({ member }) => member.status().cluster?.role === 'follower');
  const [ana, bo] = followers as [Laptop, Laptop];
  const note = await office.createNote(packed);
  const { index } = (await time.finish(ana.call('history.list', { note }))).versions[0]!;
  const splices = [{ from: 11, to: 42, insert: 'Nothing yet' }];
  await time.finish(ana.call('notes.edit', { note, splices, committed: true }));

  office.arrange('ABC'.replace(ana.name.charAt(0), ''));
  await time.finish(ana.call('notes.edit', { note, splices: [{ from: 9, to: 9, insert: '!' }] }));
  await time.pass(2_000);
  const restored = ana.call('history.restore', { note, index, local });
  await time.pass(1_000);
  await time.finish(meanwhile(bo, { note, index }));
  await time.pass(1_000);
  office.arrange('ABC');
  await time.finish(restored);
  return (await office.gather())[0]!.text;
}

describe.each([true, false])('restoring a version during a stall, with local: %s,', (local) => {
  it('keeps a line that a colleague adds after the call', async () => {
    const text = await restoreDuringStall(local, (bo, { note }) => bo.call('notes.append', { note, text: '- rice' }));
    expect(text).toBe(`${packed}- rice\n`);
  });

  it('keeps words that a colleague adds to a replaced line', async () => {
    const splices = [{ from: 22, to: 22, insert: ', ask Chen' }];
    const text = await restoreDuringStall(local, (bo, { note }) => bo.call('notes.edit', { note, splices }));
    expect(text).toContain('ask Chen');
    expect(text).toContain('- compass');
  });

  it('restores the text once if a colleague restores it too', async () => {
    expect(await restoreDuringStall(local, (bo, version) => bo.call('history.restore', version))).toBe(packed);
  });
});

it('a resumed import keeps what a colleague types into the unfinished note while the file is being read', async () => {
  const office = await Office.open({ laptops: 3 });
  onTestFinished(() => office.close());
  const { time } = office;
  const [ana, bo] = office.laptops as [Laptop, Laptop];
  const note = await office.createNote('', 'Camp');
  // The file is read twice: to recognise the unfinished note, and to fill it.
  const file = { title: 'Camp', origin: originOf('Camp.md'), text: () => time.delay(2_000).then(() => packed) };
  const options = { mark: ' (imported)', timeoutMs: 10_000, progress: () => undefined };
  const imported = addNotes(ana.member.lifecycle.requireCluster(), [file], options);
  await time.pass(3_000);
  await time.finish(bo.call('notes.append', { note, text: 'Ask Chen' }));
  await time.finish(imported);

  const notes = await office.gather();
  expect(notes).toHaveLength(1);
  expect(notes[0]!.text).toContain('Ask Chen');
  expect(notes[0]!.text).toContain(packed);
});

it('accepting all suggestions skips one that arrives while the note is being parsed', async () => {
  const office = await Office.open({ laptops: 3 });
  onTestFinished(() => office.close());
  const { time } = office;
  const ana = office.laptops[0]!;
  const note = await office.createNote('Tea at nine');
  await time.finish(ana.call('suggestions.add', { note, from: 7, to: 11, insert: 'ten' }));

  const late = writeComment({ name: 'Bo', time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, '"Tea" → "Beer"');
  // Parsing takes no virtual time, so the suggestion has to arrive within the same turn of the event loop.
  const { documents } = ana.member.lifecycle.requireCluster().parts;
  vi.spyOn(documents, 'use').mockImplementationOnce((id) => {
    queueMicrotask(() => void documents.edit(note, threadSplices(0, 'Tea', 'k3f9x2', late), null));
    return documents.use(id);
  });
  const accepted = ana.call('suggestions.acceptAll', { note });
  expect(await time.finish(accepted)).toMatchObject({ accepted: 1, remaining: 1 });
  expect(withoutCriticMarks((await office.gather())[0]!.text)).toBe('Tea at ten');
});
