import { afterEach, expect, it } from 'vitest';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { everyoneVotes, Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

const tasksOf = async (member: MemberProcess, mine = false): Promise<string[]> =>
  (await member.call('tasks.list', { mine })).tasks.map(({ text }) => text);
const mentionsOf = async (member: MemberProcess): Promise<string[]> =>
  (await member.call('mentions.list', {})).mentions.map(({ type, text }) => `${type}: ${text}`);
const comment = (name: string, text: string): string =>
  writeComment({ name, time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, text);

it("the user's own tasks are listed first and by date, templates are skipped, and a task can be ticked after it has moved", async () => {
  const [ana] = (await realLaptops.cluster('Ana')) as [MemberProcess];
  await writeNote(ana, 'Form', '#template\n\n- [ ] @Ana fills this in');
  const lines = [
    '- [ ] soon 2026-01-01',
    '- [ ] @Ana',
    '- [ ] @Ana 2026-05-01',
    '- [ ] @Ana 📅 2026-04-01',
    '- [x] done',
  ];
  const note = await writeNote(ana, 'Minutes', lines.join('\n'));
  expect(await tasksOf(ana)).toEqual(['@Ana 📅 2026-04-01', '@Ana 2026-05-01', '@Ana', 'soon 2026-01-01']);
  const { tasks, total } = await ana.call('tasks.list', { limit: 1 });
  expect([tasks.map(({ line }) => line), total]).toEqual([[4], 4]);
  expect(await ana.call('tasks.list', { withinMs: 0 })).toEqual({ tasks: [], total: 0, isComplete: false });
  expect(await ana.call('mentions.list', { withinMs: 0 })).toMatchObject({ isComplete: false });
  expect(await ana.call('tasks.list', { withinMs: 60_000 })).toMatchObject({ total: 4, isComplete: true });

  await ana.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'Monday\n\n' }] });
  await ana.call('tasks.tick', { note, task: tasks[0]!.task, committed: true });
  expect((await ana.call('notes.read', { note })).text).toContain('- [x] @Ana 📅 2026-04-01');
  await ana.call('tasks.tick', { note, task: tasks[0]!.task, done: false });
  expect(await tasksOf(ana, true)).toHaveLength(3);
  await expect(ana.call('tasks.tick', { note, task: 'gone.1' })).rejects.toMatchObject({ code: 'unknown-task' });
});

it('a user keeps their mentions and replies after changing their name and restarting', async () => {
  let [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
  const thread = [comment('Bo', 'Early'), comment('Bo', 'Right, @Ana?'), comment('Ana', 'No'), comment('Bo', 'Fine')];
  await writeNote(ana, 'Plan', `Ask @Ana about {==nine==}${thread.join('')}.`);
  const expected = ['text: Ask @Ana about nine.', 'comment: Right, @Ana?', 'reply: Fine'];
  expect(await mentionsOf(ana)).toEqual(expected);

  await ana.call('setName', { name: 'Nita' });
  await ana.end('SIGTERM');
  ana = await laptops.restart(ana);
  await laptops.poll(() => mentionsOf(ana)).toEqual(expected);
});

it('a mention is still new if the laptop shuts down the moment it arrives', async () => {
  const [bo, ana] = (await realLaptops.cluster('Bo', 'Ana')) as [MemberProcess, MemberProcess];
  await writeNote(bo, 'Plan', 'Ask @Ana');
  await expect.poll(() => mentionsOf(ana)).toHaveLength(1);
  await ana.end('SIGTERM');
  const { mentions } = await (await realLaptops.restart(ana)).call('inbox.list', {});
  expect(mentions.lines).toMatchObject([{ isNew: true, origin: { by: 'Bo' } }]);
});

it('notes are rescanned for mentions and tasks after a name change', async () => {
  const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
  await writeNote(ana, 'Plan', 'Ask @Nita\n\n- [ ] @Nita books');
  expect([await mentionsOf(ana), await tasksOf(ana, true)]).toEqual([[], []]);
  await ana.call('setName', { name: 'Nita' });
  await laptops.poll(() => mentionsOf(ana)).toEqual(['text: Ask @Nita']);
  expect(await tasksOf(ana, true)).toEqual(['@Nita books']);
});

it('the inbox finds a name that a comment splits, and one that the user takes later', async () => {
  const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
  const inInbox = async (): Promise<string[]> =>
    (await ana.call('inbox.list', {})).mentions.lines.map(({ text }) => text).sort();
  await writeNote(ana, 'Plan', 'Ask @Nita');
  await writeNote(ana, 'Trip', `Tell @{==Ana==}${comment('Ana', 'Me?')}`);
  expect(await inInbox()).toEqual(['Tell @Ana']);
  await ana.call('setName', { name: 'Nita' });
  await laptops.poll(inInbox).toEqual(['Ask @Nita', 'Tell @Ana']);
});

it('a task can be assigned and ticked without a majority, and the person who assigned it sees the tick', async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen', 'Dee');
  const [ana, bo, ...away] = members as [MemberProcess, MemberProcess, ...MemberProcess[]];
  await everyoneVotes(members);
  const note = await writeNote(bo, 'Minutes', 'Monday\n\n');
  await laptops.poll(async () => (await ana.call('notes.read', { note })).text).toBe('Monday\n\n');
  await Promise.all(away.map((member) => member.end('SIGKILL')));
  await bo.until('the majority is lost', ({ cluster }) => cluster !== null && cluster.lostMajority !== null);

  await bo.call('notes.edit', { note, splices: [{ from: 8, to: 8, insert: '- [ ] @Ana books the room' }] });
  await laptops.poll(() => tasksOf(ana, true)).toEqual(['@Ana books the room']);
  expect(await tasksOf(bo, true)).toEqual([]);
  const { tasks } = await ana.call('tasks.list', {});
  await ana.call('tasks.tick', { note, task: tasks[0]!.task });
  await laptops
    .poll(async () => (await bo.call('notes.read', { note, local: true })).text)
    .toBe('Monday\n\n- [x] @Ana books the room');
  expect((await bo.call('notes.read', { note })).text).toBe('Monday\n\n');
});
