import { expect, it, vi } from 'vitest';
import { maxUnsentNotes, UnsentInput, type UnsentStorage } from '../../../../renderer/state/notes/unsent-input.ts';
import type { UnsentInNote } from '../../../../src/api/notes/unsent.ts';

class Disk implements UnsentStorage {
  isFull = false;
  readonly recovered: UnsentInNote[] = [];
  readonly writes: (readonly UnsentInNote[])[] = [];

  read(): Promise<readonly UnsentInNote[]> {
    return Promise.resolve(this.writes.at(-1) ?? []);
  }

  write(notes: readonly UnsentInNote[]): Promise<void> {
    if (this.isFull) return Promise.reject(new Error('full'));
    this.writes.push(notes);
    return Promise.resolve();
  }

  setAside(unsent: UnsentInNote): Promise<void> {
    if (this.isFull) return Promise.reject(new Error('full'));
    this.recovered.push(unsent);
    return Promise.resolve();
  }

  async openPage(): Promise<UnsentInput> {
    const words = new UnsentInput(this, (note) => `Title of ${note}`);
    await words.load();
    return words;
  }
}

it('the first character is saved immediately, and those typed in the meantime share one write', async () => {
  const disk = new Disk();
  const words = await disk.openPage();
  for (const title of ['T', 'Tr', 'Tri', 'Trip', 'Trip']) words.keepTitle('a', title);
  await words.save();
  words.keepTitle('a', 'Trip');
  expect(disk.writes.map(([unsent]) => unsent?.typedTitle)).toEqual(['T', 'Trip']);
  expect((await disk.openPage()).all).toMatchObject([{ note: 'a', knownTitle: 'Title of a', typedTitle: 'Trip' }]);
});

it('a note with no unsent text leaves nothing behind', async () => {
  const disk = new Disk();
  const words = await disk.openPage();
  words.keepTitle('a', 'Trip');
  words.keepTitle('a', null);
  await words.save();
  expect(await disk.read()).toEqual([]);
});

it('stored words survive a failed read', async () => {
  const disk = new Disk();
  (await disk.openPage()).keepTitle('a', 'Trip');
  vi.spyOn(disk, 'read').mockRejectedValueOnce(new Error('locked'));
  const words = new UnsentInput(disk, () => undefined);
  await expect(words.load()).rejects.toThrow('locked');
  words.keepTitle('b', 'Costs');
  await words.save();
  expect((await disk.read()).map(({ typedTitle }) => typedTitle).sort()).toEqual(['Costs', 'Trip']);
});

it('a failed write is reported, and retried on reconnecting', async () => {
  const disk = new Disk();
  const words = await disk.openPage();
  words.keepTitle('a', 'Old');
  await words.save();
  disk.isFull = true;
  words.keepTitle('a', 'New');
  expect(await words.save()).toBe(false);
  disk.isFull = false;
  await words.load();
  expect((await disk.openPage()).typedTitle('a')).toBe('New');
});

it('the oldest note makes room, but only once it has become recovered text', async () => {
  const disk = new Disk();
  const words = await disk.openPage();
  disk.isFull = true;
  for (let note = 0; note <= maxUnsentNotes; note += 1) words.keepTitle(String(note), 'Trip');
  await words.save();
  expect(words.has('0')).toBe(true);
  disk.isFull = false;
  await words.save();
  expect([words.has('0'), words.all.length]).toEqual([false, maxUnsentNotes]);
  expect(disk.recovered).toMatchObject([{ note: '0', typedTitle: 'Trip' }]);
});
