import { expect, it } from 'vitest';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { readMemberFile, writeMemberFile } from '../../../src/storage/identity/member-file.ts';
import { SplitGroup } from '../rejoin/split-group.ts';
import type { Laptop } from '../support/laptop.ts';

const pauseMs = 600_000;

const commented = (thread: string, text: string): string =>
  `{==quorum==}${writeComment({ name: 'Ana', time: '2026-03-14T09:30:00Z', thread }, text)}`;

/** Ana resolves a comment and deletes a note. She deletes the answers just before the newcomer joins, and keeps typing. */
async function lesson(invite: { room?: true }) {
  const group = await SplitGroup.open({ laptops: 1 });
  const [ana] = group.laptops;
  const thread = commented('aaaaaa', 'Secret remark');
  const note = await group.create(ana, 'Exam', `What is a ${thread}?\nSecret answers`);
  const grades = await group.create(ana, 'Grades', 'Secret grades');
  await group.call(ana, 'notes.delete', { note: grades });
  await group.office.time.pass(pauseMs);
  const newcomer = await group.addLaptop();
  await group.arrange('AB');
  const { link } = await group.call(ana, 'createInvite', { ...invite, sharePast: true });
  await group.replace(ana, note, thread, 'quorum');
  await group.replace(ana, note, 'Secret answers', 'Good');
  await group.call(newcomer, 'joinByInvite', { link });
  await group.rejoined(newcomer);
  await group.replace(ana, note, 'Good', 'Good luck');
  return { group, ana, newcomer, note, grades };
}

async function admitGuest(group: SplitGroup): Promise<Laptop> {
  await group.office.time.pass(pauseMs);
  const guest = await group.addLaptop();
  await group.arrange(group.laptops.map(({ name }) => name.charAt(0)).join(''));
  const { link } = await group.call(group.laptops[0], 'createInvite', { room: true, sharePast: true });
  await group.call(guest, 'joinByInvite', { link });
  await group.rejoined(guest);
  return guest;
}

/** Collects everything that a laptop's app can show of the past. */
async function pastOn(group: SplitGroup, laptop: Laptop, notes: readonly string[]): Promise<string> {
  const answers: unknown[] = [await group.call(laptop, 'log', { limit: 100 })];
  const failed = (): null => null;
  for (const note of notes) {
    answers.push(await group.call(laptop, 'history.list', { note, local: true }).catch(failed));
    answers.push(await group.call(laptop, 'threads.closed', { note }).catch(failed));
    for (let index = 0; index < 40; index++)
      answers.push(await group.call(laptop, 'history.read', { note, index }).catch(failed));
  }
  return JSON.stringify(answers);
}

it('a guest sees nothing from before their admission, also after a restart', async () => {
  const { group, newcomer, note, grades } = await lesson({ room: true });
  expect(await pastOn(group, newcomer, [note, grades])).not.toContain('Secret');
  await group.restart(newcomer);
  expect(await pastOn(group, newcomer, [note, grades])).not.toContain('Secret');
  expect(await group.call(newcomer, 'links.targets', { title: 'Grades' })).toEqual({ targets: [] });
});

it('a new colleague sees the whole past', async () => {
  const { group, newcomer, note, grades } = await lesson({});
  const past = await pastOn(group, newcomer, [note, grades]);
  for (const secret of ['Secret answers', 'Secret remark', 'Secret grades']) expect(past).toContain(secret);
});

it.each(['this release', 'release 0.10'])('a guest admitted by %s has the past since then', async (release) => {
  const { group, ana, newcomer: guest, note } = await lesson({ room: true });
  if (release === 'release 0.10')
    await group.restart(guest, async () => {
      const path = '/data/member.json';
      const file = (await readMemberFile(path, guest.disk))!;
      const introduction = { ...file.cluster!.introduction!, atMs: undefined };
      await writeMemberFile(path, { ...file, cluster: { ...file.cluster!, introduction } }, guest.disk);
    });
  await group.office.time.pass(pauseMs);
  await group.replace(guest, note, 'Good luck', 'Oops');
  const thread = commented('bbbbbb', 'Is this on the exam?');
  await group.replace(guest, note, 'quorum', thread);
  await group.replace(ana, note, thread, 'quorum');

  const { threads } = await group.call(guest, 'threads.closed', { note });
  expect(threads.map((closed) => closed.thread)).toEqual(['bbbbbb']);
  const { versions } = await group.call(guest, 'history.list', { note });
  await group.call(guest, 'history.restore', { note, index: versions.at(-1)!.index });
  await group.office.time.pass(1_000);
  expect(await group.read(ana, note)).toBe('What is a quorum?\nGood luck');
});

it("a guest who takes a member's name finds no earlier closed thread in their inbox", async () => {
  const group = await SplitGroup.open({ laptops: 2 });
  const [ana, bo] = group.laptops;
  const earlier = commented('aaaaaa', 'Secret remark');
  const later = commented('bbbbbb', 'Later remark');
  const note = await group.create(ana, 'Exam', `${earlier}\n\n${later}`);
  await group.replace(bo, note, earlier, 'quorum');
  const guest = await admitGuest(group);
  await group.replace(bo, note, later, 'quorum');
  await group.call(guest, 'setName', { name: 'Ana' });
  await group.office.time.pass(1_000);

  const inboxOn = async (laptop: Laptop): Promise<string[]> =>
    (await group.call(laptop, 'inbox.list', {})).mentions.lines.map(({ text }) => text).sort();
  expect(await inboxOn(guest)).toEqual(['Later remark']);
  expect(await inboxOn(ana)).toEqual(['Later remark', 'Secret remark']);
});

it('a guest who restores a version brings back no comment that was deleted before their admission', async () => {
  const group = await SplitGroup.open({ laptops: 1 });
  const [ana] = group.laptops;
  const question = (word: string): string => `\nHow many laptops does a ${word} of five need?`;
  const withRemark = question(commented('aaaaaa', 'Secret remark'));
  const note = await group.create(ana, 'Exam', `Questions${withRemark}`);
  await group.replace(ana, note, withRemark, '');
  await group.replace(ana, note, 'Questions', `Questions${question('quorum')}`);
  const guest = await admitGuest(group);
  await group.replace(guest, note, question('quorum'), '');

  const { versions } = await group.call(guest, 'history.list', { note });
  await group.call(guest, 'history.restore', { note, index: versions.at(-1)!.index });
  expect(await group.read(guest, note)).toBe(`Questions${question('quorum')}`);
});

it('a guest is not shown the sides of a merge from before their admission', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo] = group.laptops;
  const note = await group.create(ana, 'Exam', 'The pass mark is 50 in the hall, on Monday.');
  await group.arrange();
  await group.replace(ana, note, '50', '60');
  await group.replace(bo, note, 'Monday', 'Friday');
  await group.arrange('ABC');
  const guest = await admitGuest(group);
  const warningsOn = async (laptop: Laptop): Promise<number> => (await group.call(laptop, 'doubts.list', {})).total;
  expect([await warningsOn(ana), await warningsOn(guest)]).toEqual([1, 0]);
});
