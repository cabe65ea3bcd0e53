import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Events } from '../../../src/api/contract.ts';
import { NoteListChanges } from '../../../src/notebook/editing/note-list-changes.ts';
import { MemberEvents, type NoteListChange } from '../../../src/rpc/member-events.ts';
import { systemClock } from '../../../src/system/clock.ts';
import { type MemberProcess } from '../../support/members/harness.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

it('changes are batched, with each note reported once, and replacing the list supersedes them all', () => {
  vi.useFakeTimers();
  try {
    const changes = new NoteListChanges(systemClock, new MemberEvents(systemClock));
    const heard: NoteListChange[] = [];
    changes.reported.listen((change) => heard.push(change));
    for (let round = 0; round < 3; round += 1) for (let i = 0; i < 1_200; i += 1) changes.changed(`note ${i}`);
    vi.advanceTimersByTime(1);
    expect(heard).toHaveLength(1);
    vi.advanceTimersByTime(10_000);
    expect(heard.map((change) => (change.type === 'changed' ? change.notes.length : change))).toEqual([500, 500, 200]);
    changes.changed('one');
    changes.replaced();
    vi.advanceTimersByTime(10_000);
    expect(heard.slice(3)).toEqual([{ type: 'replaced' }]);
    changes.stop();
  } finally {
    vi.useRealTimers();
  }
});

const laptops = new VirtualLaptops();
afterEach(() => laptops.close());

type NotesEvent = Events['notes'];

/** Creates notes, and returns their IDs. */
async function createNotes(member: MemberProcess, count: number): Promise<string[]> {
  const created = await Promise.all(
    Array.from({ length: count }, (_, i) => member.call('notes.create', { title: `Note number ${i}` })),
  );
  return created.map(({ note }) => note);
}

/** Subscribes to changes of notes. `until` waits for a condition about the received events. */
async function listen(member: MemberProcess) {
  const events: NotesEvent[] = [];
  member.client.on('notes', (event) => events.push(event));
  await member.call('subscribe', { topics: ['status', 'notice', 'notes'] });
  const until = (holds: () => boolean): Promise<void> => laptops.poll(holds).toBe(true);
  return { events, until };
}

describe('a window subscribed to the note list', () => {
  it('receives only the edited note, even if there are many notes', async () => {
    const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
    const [note = ''] = await createNotes(ana, 400);
    const { events, until } = await listen(ana);
    const shows = (preview: string) => (): boolean => JSON.stringify(events).includes(`"preview":"${preview}"`);
    await ana.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'first' }], committed: true });
    await until(shows('first'));
    events.length = 0; // the first event may contain notes that were created before the subscription
    await ana.call('notes.edit', { note, splices: [{ from: 0, to: 5, insert: 'second' }], committed: true });
    await until(shows('second'));
    expect(JSON.stringify(events).length).toBeLessThan(2_000);
    expect(events.flatMap((event) => (event.type === 'changed' ? event.notes : [])).every((l) => l.note === note)).toBe(
      true,
    );
  });

  it('receives new, renamed and deleted notes, and notes whose last author was renamed', async () => {
    const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
    const [first = '', second = ''] = await createNotes(ana, 2);
    const { events, until } = await listen(ana);
    const lines = new Map((await ana.call('notes.list', {})).notes.map((line) => [line.note, line]));
    const matches = (expected: Record<string, [title: string, by: string]>) => (): boolean => {
      for (const event of events.splice(0)) {
        if (event.type !== 'changed') continue;
        for (const line of event.notes) lines.set(line.note, line);
        for (const note of event.deleted) lines.delete(note);
      }
      const shown = [...lines.values()].map(({ note, title, changedBy }) => [note, [title, changedBy]]);
      return JSON.stringify(shown.sort()) === JSON.stringify(Object.entries(expected).sort());
    };
    const { note: third } = await ana.call('notes.create', { title: 'New' });
    await ana.call('notes.rename', { note: first, title: 'Renamed' });
    await ana.call('notes.delete', { note: second });
    await until(matches({ [first]: ['Renamed', 'Ana'], [third]: ['New', 'Ana'] }));
    await ana.call('setName', { name: 'Anna' });
    await until(matches({ [first]: ['Renamed', 'Anna'], [third]: ['New', 'Anna'] }));
  });
});
