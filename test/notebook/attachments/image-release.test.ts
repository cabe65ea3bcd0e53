import { afterEach, expect, it } from 'vitest';
import { Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { addImage, imageFiles, namesOf, png, waitForImage, type TestImage } from '../../support/members/images.ts';
import { longTimeout, writeNote } from '../../support/members/notes.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

const filesOf = (member: MemberProcess) => expect.poll(() => imageFiles(member.dataDirectory));
const awaitedBy = (member: MemberProcess) =>
  expect.poll(async () =>
    (await member.call('files.space', {})).freeing?.awaited.map(({ name, reason }) => `${name} ${reason}`),
  );

async function groupOf(...names: string[]): Promise<MemberProcess[]> {
  const members = await laptops.cluster(...names);
  for (const member of members)
    await member.until('all can answer', ({ cluster }) => (cluster?.featureLevel.current ?? 0) >= 3);
  return members;
}

async function noteWith(members: readonly MemberProcess[], ...images: TestImage[]): Promise<string> {
  for (const image of images) await addImage(members[0]!, image);
  const note = await writeNote(members[0]!, 'Photos', images.map(({ markdown }) => markdown).join('\n'));
  for (const member of members) for (const image of images) await waitForImage(member, image);
  return note;
}

async function purge(member: MemberProcess, note: string): Promise<void> {
  await member.call('notes.delete', { note, ...longTimeout });
  await member.call('bin.erase', { notes: [note], ...longTimeout });
}

it('emptying the bin immediately deletes files that nothing else uses', async () => {
  const [ana] = (await groupOf('Ana')) as [MemberProcess];
  const own = png(4, 3, 900);
  const shared = png();
  const inHistory = png();
  const justAdded = png();
  const note = await noteWith([ana], own, shared, inHistory);
  await writeNote(ana, 'Other', shared.markdown);
  const earlier = await writeNote(ana, 'Earlier', `${inHistory.markdown} ${'words '.repeat(200)}`);
  await ana.call('notes.edit', { note: earlier, splices: [{ from: 0, to: 1200, insert: '' }], committed: true });
  await addImage(ana, justAdded);
  const before = await ana.call('files.space', {});
  expect(before.largest[0]).toMatchObject({ name: own.name, shownIn: { note, title: 'Photos', label: 'plan', at: 0 } });

  await purge(ana, note);
  expect(await imageFiles(ana.dataDirectory)).toEqual(namesOf(shared, inHistory, justAdded));
  expect(await ana.call('files.space', {})).toMatchObject({ bytes: before.bytes - own.content.length, freeing: null });
});

it('files are kept while a window shows them or a laptop is offline, until the user chooses not to wait', async () => {
  const members = await groupOf('Ana', 'Bo', 'Chen');
  const [first, bo, chen] = members as [MemberProcess, MemberProcess, MemberProcess];
  const shown = png();
  const other = png();
  const shownNote = await noteWith(members, shown);
  const otherNote = await noteWith(members, other);

  await bo.call('notes.open', { note: shownNote });
  await purge(first, shownNote);
  await awaitedBy(first).toEqual(['Bo needs']);
  await first.call('files.stopWaiting', {});
  await filesOf(first).toEqual(namesOf(shown, other));
  await bo.call('notes.close', { note: shownNote });
  for (const member of members) await filesOf(member).toEqual(namesOf(other));

  await chen.end('SIGTERM');
  await purge(first, otherNote);
  await first.end('SIGTERM');
  const ana = await laptops.restart(first);
  await awaitedBy(ana).toEqual(['Chen away']);
  for (const member of [ana, bo]) await filesOf(member).toEqual(namesOf(other));
  await ana.call('files.stopWaiting', {});
  for (const member of [ana, bo]) await filesOf(member).toEqual(namesOf());
  await filesOf(await laptops.restart(chen)).toEqual(namesOf());
});

it('a file is kept on all laptops if an offline one has used it in a draft', async () => {
  const members = await groupOf('Ana', 'Bo', 'Chen');
  const [ana, bo, chen] = members as [MemberProcess, MemberProcess, MemberProcess];
  const needed = png();
  const unneeded = png();
  const note = await noteWith(members, needed, unneeded);
  const draft = await writeNote(chen, 'Train', '.');
  await chen.call('unplug', {});
  await chen.call('notes.edit', { note: draft, splices: [{ from: 0, to: 0, insert: needed.markdown }] });
  await chen.end('SIGKILL');
  await purge(ana, note);
  await awaitedBy(ana).toEqual(['Chen away']);

  const back = await laptops.restart(chen);
  await awaitedBy(ana).toBeUndefined();
  for (const member of [ana, bo, back]) await filesOf(member).toEqual(namesOf(needed));
});
