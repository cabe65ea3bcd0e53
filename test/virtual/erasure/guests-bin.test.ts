import { expect, it } from 'vitest';
import { SplitGroup } from '../rejoin/split-group.ts';

it.each([
  ['a guest', { room: true, sharePast: true }, ['Scribble']],
  ['a guest with a vote', { room: true, sharePast: true, guestsVote: true }, ['Scribble']],
  ['a colleague', {}, ['Scribble', 'Answers']],
])('the bin of %s who joins after a deletion', async (_who, invite, titles) => {
  const group = await SplitGroup.open({ laptops: 1 });
  const [ana] = group.laptops;
  const note = await group.create(ana, 'Answers', '1 b, 2 d');
  const later = await group.create(ana, 'Scribble', '');
  await group.call(ana, 'notes.delete', { note });
  const newcomer = await group.addLaptop();
  await group.arrange('AB');
  await group.call(newcomer, 'joinByInvite', { link: (await group.call(ana, 'createInvite', invite)).link });
  await group.rejoined(newcomer);
  await group.call(ana, 'notes.delete', { note: later });
  await group.restart(newcomer);

  expect((await group.call(newcomer, 'bin.list', {})).notes.map(({ title }) => title)).toEqual(titles);
  for (const method of ['bin.read', 'bin.restore'] as const) {
    const isAllowed = await group.call(newcomer, method, { note }).then(Boolean, () => false);
    expect([method, isAllowed]).toEqual([method, titles.includes('Answers')]);
  }
});

it.each([
  ['a guest', { room: true, sharePast: true }, []],
  ['a colleague', {}, ['Answers']],
])('the bin hides earlier notes while %s catches up, and is listed again afterwards', async (_who, invite, after) => {
  const group = await SplitGroup.open({ laptops: 1 });
  const [ana] = group.laptops;
  const note = await group.create(ana, 'Answers', '1 b, 2 d');
  await group.call(ana, 'notes.delete', { note });
  // These separate the deletion from the guest's admission, so that the two arrive in different frames.
  for (const title of ['Monday', 'Tuesday', 'Friday']) await group.create(ana, title, 'Long text. '.repeat(40_000));
  const guest = await group.addLaptop();
  await group.arrange('AB');
  const { time } = group.office;
  const titles = async () => (await guest.call('bin.list', {})).notes.map(({ title }) => title);
  let shown: Promise<string[]> | undefined;
  guest.member.events.binChanged.listen(() => void (shown = titles()));
  const joining = guest.call('joinByInvite', { link: (await group.call(ana, 'createInvite', invite)).link });
  while (guest.member.lifecycle.cluster?.parts.notes.isDeleted(note) !== true) await time.pass(1);
  await group.arrange('A');
  expect(await time.finish(shown!)).toEqual([]);

  await group.arrange('AB');
  await time.finish(joining);
  await group.rejoined(guest);
  expect(await time.finish(shown!)).toEqual(after);
});

it('a former guest who returns as a member is told to list the bin again', async () => {
  const group = await SplitGroup.open({ laptops: 1 });
  const [ana] = group.laptops;
  const note = await group.create(ana, 'Answers', '1 b, 2 d');
  await group.call(ana, 'notes.delete', { note });
  const bo = await group.addLaptop();
  await group.arrange('AB');
  await group.call(bo, 'joinByInvite', {
    link: (await group.call(ana, 'createInvite', { room: true, sharePast: true })).link,
  });
  await group.rejoined(bo);
  await group.call(bo, 'leave', {});
  // These separate Bo's two admissions, so that they arrive in different frames.
  for (const title of ['Monday', 'Tuesday', 'Friday']) await group.create(ana, title, 'Long text. '.repeat(40_000));
  const { time } = group.office;
  const titles = async () => (await bo.call('bin.list', {})).notes.map(({ title }) => title);
  let shown: Promise<string[]> | undefined;
  bo.member.events.binChanged.listen(() => void (shown = titles()));
  const joining = bo.call('joinByInvite', { link: (await group.call(ana, 'createInvite', {})).link });
  while (bo.member.lifecycle.cluster?.parts.admissions.guests.find(bo.member.self) === undefined) await time.pass(1);
  await group.arrange('A');
  expect(await time.finish(shown!)).toEqual([]);

  await group.arrange('AB');
  await time.finish(joining);
  await group.rejoined(bo);
  expect(await time.finish(shown!)).toEqual(['Answers']);
});
