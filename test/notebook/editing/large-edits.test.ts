import { ChangeSet } from '@codemirror/state';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import type { Change } from '../../../src/api/contract.ts';
import { Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { longTimeout } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
let ana: MemberProcess;
beforeAll(async () => {
  [ana] = (await realLaptops.cluster('Ana')) as [MemberProcess];
});
afterEach(() => laptops.close());
afterAll(() => realLaptops.close());

/** A window that has a note open, but receives no remote changes. */
class Window {
  readonly member: MemberProcess;
  readonly note: string;
  text: string;
  #epoch: string;
  #version: number;

  private constructor(member: MemberProcess, note: string, epoch: string, version: number, text: string) {
    this.member = member;
    this.note = note;
    this.#epoch = epoch;
    this.#version = version;
    this.text = text;
  }

  static async open(member: MemberProcess, note: string): Promise<Window> {
    const { epoch, version, text } = await member.call('notes.open', { note });
    return new Window(member, note, epoch, version, text);
  }

  /** Pushes successive changes in one call, and opens the note again. */
  async push(...changes: readonly ChangeSet[]): Promise<string | null> {
    const updates = changes.map((each) => ({
      ...{ clientId: 'window', changes: each.toJSON() as Change, continues: false },
    }));
    const { note } = this;
    const { refused } = await this.member.call('notes.push', {
      ...{ note, epoch: this.#epoch, version: this.#version, updates },
    });
    ({ epoch: this.#epoch, version: this.#version, text: this.text } = await this.member.call('notes.open', { note }));
    return refused;
  }
}

const committed = async (member: MemberProcess, note: string): Promise<string> => {
  await member.until('nothing waits', ({ waitingEdits }) => waitingEdits === 0);
  return (await member.call('notes.read', { note, linearizable: true })).text;
};

it.each([
  ['many lines', `${'y'.repeat(99)}\n`.repeat(11_000)],
  ['one line', 'x'.repeat(1_100_000)],
])('a paste of %s that makes the note too long is rejected, and typing continues', async (_, paste) => {
  const { note } = await ana.call('notes.create', { title: 'Minutes' });
  const tooLong = ana.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: paste }] });
  await expect(tooLong).rejects.toMatchObject({
    code: 'too-large',
    message: expect.stringMatching(/a million char/),
  });

  const window = await Window.open(ana, note);
  expect(await window.push(ChangeSet.of({ from: 0, insert: 'Before. ' }, 0))).toBeNull();
  const pasted = ChangeSet.of({ from: 8, insert: paste }, 8);
  expect(await window.push(pasted)).toBe('too-large');
  expect(window.text).toBe('Before. ');
  // The author undid the paste and continued to type before the member answered.
  const undone = ChangeSet.of({ from: 8, to: pasted.newLength }, pasted.newLength);
  expect(await window.push(pasted, undone, ChangeSet.of({ from: 8, insert: 'After. ' }, 8))).toBeNull();
  expect(await committed(ana, note)).toBe('Before. After. ');
});

it('a change that is too large for one command is committed after a crash', async () => {
  const { note } = await ana.call('notes.create', { title: 'Minutes' });
  const window = await Window.open(ana, note);
  const length = 300_000;
  await window.push(ChangeSet.of({ from: 0, insert: 'ab'.repeat(length / 2) }, 0));
  const places = Array.from({ length: 12_000 }, (_, n) => ({ from: n * 2, to: n * 2 + 1, insert: 'A' }));
  expect(await window.push(ChangeSet.of(places, length))).toBeNull();
  await ana.end('SIGKILL');
  ana = await realLaptops.restart(ana);
  expect((await committed(ana, note)) === 'Ab'.repeat(12_000) + 'ab'.repeat(length / 2 - 12_000)).toBe(true);
});

it('a paste in any writing system may be larger than a log entry', async () => {
  const { note } = await ana.call('notes.create', { title: 'A long one' });
  for (const insert of ['备'.repeat(300_000), '\n'.repeat(150_000)]) {
    await ana.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }], committed: true, ...longTimeout });
  }
  expect((await ana.call('notes.read', { note })).text).toBe('\n'.repeat(150_000) + '备'.repeat(300_000));
});

it('a draft that no longer fits into the note is returned to its author', async () => {
  const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
  const { note } = await ana.call('notes.create', { title: 'Minutes' });
  await bo.call('notes.read', { note, linearizable: true });
  const write = (member: MemberProcess, insert: string): Promise<unknown> =>
    member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });

  // Both write offline, so neither knows that the combined text is too long.
  await bo.end('SIGTERM');
  await write(ana, 'x'.repeat(900_000));
  await write(ana, 'Ana was here. ');
  await ana.end('SIGKILL');
  const back = await laptops.restart(bo);
  await write(back, 'z'.repeat(900_000));
  await write(back, 'Bo was here. ');
  const again = await laptops.restart(ana);

  const bothCommitted = (): Promise<string[]> => Promise.all([again, back].map((member) => committed(member, note)));
  await bothCommitted(); // one member may have finished while the other one still writes
  const texts = await bothCommitted();
  expect(texts[0] === texts[1]).toBe(true);
  expect(texts[0]).toContain('Ana was here. ');
  const lost = [...again.notices, ...back.notices].filter((notice) => notice.type === 'edit-lost');
  expect(new Set(lost.map(({ reason }) => reason))).toEqual(new Set(['too-large']));
  const everything = [texts[0], ...lost.map(({ text }) => text)].join('');
  expect(everything).toContain('Bo was here. ');
  expect(['x', 'z'].map((letter) => everything.split(letter).length - 1)).toEqual([900_000, 900_000]);

  const found: string[] = [];
  for (const member of [again, back]) {
    await member.end('SIGTERM');
    const restarted = await laptops.restart(member);
    for (const { id } of (await restarted.call('found.list', {})).texts)
      found.push((await restarted.call('found.read', { id })).text);
  }
  expect(
    found.sort().join() ===
      lost
        .map(({ text }) => text)
        .sort()
        .join(),
    'the rejected texts are in found/',
  ).toBe(true);
});
