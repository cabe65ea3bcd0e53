/** One person with several laptops. Ana's desk laptop is `desk`, and the one that the office calls Chen is her `travel` laptop. */
import { describe, expect, it } from 'vitest';
import type { Method, Params } from '../../src/api/contract.ts';
import { authorId } from '../../src/notes/text/author-ids.ts';
import { writeFileDurably } from '../../src/storage/files/durable-file.ts';
import { clusterOf, SplitGroup } from './rejoin/split-group.ts';
import { imageOf } from './support/disk-image.ts';
import type { Laptop } from './support/laptop.ts';

const dayMs = 24 * 3_600_000;
/** Longer than the delay before a member scans a changed note. */
const lookMs = 4_000;

let group: SplitGroup;
let desk: Laptop;
let bo: Laptop;
let travel: Laptop;

it('a visitor is never the user, even on the laptop that hosts them', async () => {
  await open();
  await answer(desk, travel, true);
  const { own } = desk.member.lifecycle.requireCluster().parts;
  for (const { member } of [desk, travel])
    expect([member.self, authorId({ editor: member.self, visitor: 'Vera' })].map((author) => own.has(author))).toEqual([
      true,
      false,
    ]);
});

describe('two laptops with one name', () => {
  it('are each asked about the other once, and a colleague is not asked', async () => {
    await open();
    expect([desk, travel, bo].map(statesOn)).toEqual([['unanswered'], ['unanswered'], []]);
    await answer(desk, travel, true);
    expect([desk, travel].map(statesOn)).toEqual([['own'], ['unanswered']]);
    await answer(travel, desk, false);
    for (const laptop of [desk, travel]) await group.restart(laptop);
    expect([desk, travel, bo].map(statesOn)).toEqual([['own'], ['other'], []]);
  });

  it.each([
    ['Ana', 0, 2],
    ['Bo', 1, 2],
    ['Ana', 0, 1],
  ])('have the colour that %s had with one laptop (%i, joined by %i)', async (name, first, second) => {
    group = await SplitGroup.open({ laptops: 3 });
    const laptops: readonly Laptop[] = group.laptops;
    const before = colorsOn(laptops[first]!).get(laptops[first]!.member.self);
    await call(laptops[second]!, 'setName', { name });
    await group.arrange('ABC');
    for (const laptop of laptops) {
      const colors = colorsOn(laptop);
      expect([first, second].map((each) => colors.get(laptops[each]!.member.self))).toEqual([before, before]);
      expect(new Set(colors.values()).size).toBe(2);
    }
  });

  it('keep that colour once the first has been removed', async () => {
    await open();
    const before = colorsOn(bo).get(desk.member.self);
    await group.remove(bo, desk);
    expect(colorsOn(bo).get(travel.member.self)).toBe(before);
  });

  it('have labels, which start as the names of their computers', async () => {
    await open();
    await call(desk, 'setLabel', { label: 'Office' });
    await group.restart(desk);
    await group.arrange('ABC');
    const labels = clusterOf(bo).members.map(({ label }) => label);
    expect(labels.sort()).toEqual(['Bo-computer', 'Chen-computer', 'Office']);
    expect(clusterOf(travel).namesakes).toMatchObject([{ label: 'Office' }]);
    await expect(call(desk, 'setLabel', { label: 'two\nlines' })).rejects.toMatchObject({ code: 'invalid-request' });
  });

  it('are strangers until they answer', async () => {
    await open();
    await remove(travel, await write(desk, 'Minutes'));
    expect(await call(travel, 'bin.empty', {})).toMatchObject({ erased: 0, kept: 1, keptFor: ['Ana'] });
    expect([await toldTo(desk), newCountOn(desk)]).toEqual([['Ana deleted Minutes'], 1]);
  });

  it('cannot answer about themselves or an unknown laptop', async () => {
    await open();
    await expect(answer(desk, desk, false)).rejects.toMatchObject({ code: 'refused' });
    await expect(answer(desk, await group.addLaptop(), true)).rejects.toMatchObject({ code: 'unknown-member' });
  });
});

it('everyone keeps their colour through a recovery, in whichever order they rejoin', async () => {
  group = await SplitGroup.open({ laptops: 3 });
  const [ana, second, third] = group.laptops;
  const before = colorsOn(ana);
  await group.arrange('AB');
  await group.recover(third);
  await group.arrange('BC');
  await group.rejoin(second);
  await group.arrange('ABC');
  await group.rejoin(ana);
  await group.arrange('ABC');
  expect(colorsOn(third)).toEqual(before);
});

describe('after Yes', () => {
  it("a colleague's suggestion on the other laptop's text is new, but one's own task is not", async () => {
    await openLinked();
    const note = await write(desk, 'Minutes');
    await call(desk, 'notes.append', { note, text: '- [ ] @Ana books the room', committed: true });
    await suggest(note);
    const { mentions, tasks } = await call(travel, 'inbox.list', {});
    expect(mentions.lines).toMatchObject([{ onMyText: 'suggestion', isNew: true, origin: { by: 'Bo' } }]);
    expect(tasks.lines).toMatchObject([{ text: '@Ana books the room', isNew: false }]);
    expect([newCountOn(travel), travel.member.lifecycle.requireCluster().parts.arrivals.latest]).toEqual([1, null]);
  });

  it('the bin erases what the other laptop wrote, which lists that last and without a badge', async () => {
    await openLinked();
    const minutes = await write(desk, 'Minutes');
    const agenda = await write(desk, 'Agenda');
    await remove(bo, agenda);
    await call(desk, 'inbox.see', {});
    await remove(travel, minutes);
    expect([await toldTo(desk), newCountOn(desk)]).toEqual([['Bo deleted Agenda', 'You deleted Minutes'], 0]);
    await call(bo, 'bin.restore', { note: agenda });
    await pass(1_000);
    expect(await call(travel, 'bin.empty', {})).toMatchObject({ erased: 1, kept: 0 });
    await pass(1_000);
    expect([await toldTo(desk), newCountOn(desk)]).toEqual([['You erased 1'], 0]);
  });

  it("the other laptop's new text is not highlighted", async () => {
    await openLinked();
    const note = await write(travel, 'Minutes');
    await group.office.time.finish(travel.open(note));
    const { version } = travel.member.lifecycle.requireCluster().parts.notes.document(note)!;
    for (const laptop of [desk, bo]) await call(laptop, 'notes.append', { note, text: 'More', committed: true });
    await pass(1_000);
    const { ranges } = await call(travel, 'notes.insertedSince', { note, version });
    expect(ranges.map(({ by }) => by)).toEqual([bo.member.self]);
  });

  it("a merge of the other laptop's edit is one's own to review", async () => {
    await openLinked();
    const note = await write(bo, 'Plan', 'We meet on Monday at nine.');
    await group.arrange('BC');
    await group.replace(desk, note, 'Monday', 'Friday');
    await group.replace(bo, note, 'nine', 'ten');
    await group.office.gather();
    expect((await call(travel, 'doubts.list', { mine: true })).total).toBe(1);
    await answer(travel, desk, false);
    expect((await call(travel, 'doubts.list', { mine: true })).total).toBe(0);
  });

  it('a conflict says on which laptop each version was written, and when', async () => {
    await openLinked();
    const note = await write(bo, 'Plan', 'We meet on Monday.');
    await group.arrange('BC');
    await group.replace(desk, note, 'Monday', 'Friday');
    await pass(60_000);
    await group.replace(travel, note, 'Monday', 'Sunday');
    await group.office.gather();
    const { sides } = (await call(travel, 'doubts.versions', { mine: true })).versions[0]!;
    const [friday, sunday] = sides.toSorted((a, b) => a.text.localeCompare(b.text));
    expect([friday?.member, sunday?.member]).toEqual([desk.member.self, travel.member.self]);
    expect(sunday!.atMs! - friday!.atMs!).toBeGreaterThanOrEqual(60_000);
  });

  it('the link pauses while the names differ, and resumes without a question', async () => {
    await openLinked();
    await rename(desk, 'Ana Lee');
    expect([desk, travel].map(statesOn)).toEqual([['paused'], ['paused']]);
    await remove(bo, await write(desk, 'Minutes'));
    expect(await call(travel, 'bin.empty', {})).toMatchObject({ erased: 0, keptFor: ['Ana Lee'] });
    expect(await toldTo(travel)).toEqual([]);
    await rename(travel, 'Ana Lee');
    expect([desk, travel].map(statesOn)).toEqual([['own'], ['own']]);
    expect([newCountOn(travel), await toldTo(travel)]).toEqual([1, ['Bo deleted Minutes']]);
    expect(await call(travel, 'bin.empty', {})).toMatchObject({ erased: 1 });
  });

  it('a recovery and a rejoin keep the answers', async () => {
    await openLinked();
    const note = await write(desk, 'Minutes');
    await group.arrange('BC');
    await group.recover(desk);
    await group.arrange('ABC');
    for (const laptop of [travel, bo]) await group.rejoin(laptop);
    expect([desk, travel, bo].map(statesOn)).toEqual([['own'], ['own'], []]);
    await remove(travel, note);
    expect(await call(travel, 'bin.empty', {})).toMatchObject({ erased: 1, kept: 0 });
  });
});

describe('a late Yes', () => {
  it('works offline, and lists the suggestions and deletions that were passed over', async () => {
    await open();
    await suggest(await write(desk, 'Minutes'));
    await remove(bo, await write(desk, 'Agenda'));
    await remove(desk, await write(travel, 'Packing'));
    expect((await call(travel, 'inbox.list', {})).mentions.total).toBe(0);
    expect(await toldTo(travel)).toEqual(['Ana deleted Packing']);
    await group.arrange('AB');
    await answer(travel, desk, true);
    expect([newCountOn(travel), await toldTo(travel)]).toEqual([1, ['Bo deleted Agenda', 'You deleted Packing']]);
    expect((await call(travel, 'inbox.list', {})).mentions.total).toBe(1);
  });

  it("takes the badge off the other laptop's mentions, but not a colleague's", async () => {
    await open();
    await write(desk, 'Minutes', '- [ ] @Ana books the room');
    await write(bo, 'Budget', '- [ ] @Ana pays');
    expect(newCountOn(travel)).toBe(2);
    await group.restart(travel);
    await answer(travel, desk, true);
    await pass(1_000);
    expect(newCountOn(travel)).toBe(1);
  });

  it('does not bring back what was dismissed', async () => {
    await open();
    await remove(bo, await write(desk, 'Agenda'));
    await answer(travel, desk, true);
    await call(travel, 'inbox.dismiss', {});
    for (const isMine of [false, true]) await answer(travel, desk, isMine);
    await group.restart(travel);
    expect([await toldTo(travel), newCountOn(travel)]).toEqual([[], 0]);
  });

  it('does not restart the 30 days', async () => {
    await open();
    const note = await write(desk, 'Minutes');
    await call(bo, 'notes.append', { note, text: 'Rope', committed: true });
    await remove(bo, note);
    // A start adds at most three days.
    for (let start = 0; start < 10; start += 1) await switchOffFor(2.9 * dayMs);
    await answer(travel, desk, true);
    expect(await call(travel, 'bin.empty', {})).toMatchObject({ erased: 0, keptFor: ['Bo'] });
    await switchOffFor(dayMs);
    expect(await call(travel, 'bin.empty', {})).toMatchObject({ erased: 1 });
  });
});

describe('a laptop that is gone', () => {
  it('keeps its notes in the bin, and its replacement takes over after Yes', async () => {
    await open({ travelName: 'Chen' });
    const minutes = await write(desk, 'Minutes');
    const agenda = await write(desk, 'Agenda');
    await group.arrange('BC');
    await group.remove(bo, desk);
    await remove(bo, minutes);
    expect(await call(bo, 'bin.previewErase', { notes: [minutes] })).toEqual({ writers: ['Ana'] });
    expect(await call(bo, 'bin.empty', {})).toMatchObject({ erased: 0, kept: 1, keptFor: ['Ana'] });

    const replacement = await joinAsAna('BCD');
    expect(clusterOf(replacement).namesakes).toMatchObject([{ isFormer: true, state: 'unanswered' }]);
    await answer(replacement, desk, true);
    expect(await toldTo(replacement)).toEqual(['Bo deleted Minutes']);
    await rename(replacement, 'Ana Lee');
    await suggest(agenda);
    expect((await call(replacement, 'inbox.list', {})).mentions.lines).toMatchObject([{ isNew: true }]);
  });

  it('keeps its notes in the bin if a recovery left it out', async () => {
    await open({ travelName: 'Chen' });
    const note = await write(desk, 'Minutes');
    await group.arrange();
    await group.recover(bo);
    await remove(bo, note);
    expect(await call(bo, 'bin.empty', {})).toMatchObject({ erased: 0, kept: 1, keptFor: ['Ana'] });
  });

  it("keeps its notes in the bin if only a colleague's rejoin has brought them", async () => {
    await open({ travelName: 'Chen' });
    await rename(desk, 'Eva');
    await group.arrange('AB');
    await group.recover(travel);
    const note = await write(await joinAsAna('ABD'), 'Minutes');
    await group.arrange('BC');
    await group.rejoin(bo);
    await remove(bo, note);
    expect(await call(bo, 'bin.empty', {})).toMatchObject({ erased: 0, keptFor: ['Ana'] });
    await rename(travel, 'Ana');
    expect(clusterOf(travel).namesakes).toMatchObject([{ isFormer: true, state: 'unanswered' }]);
  });

  it('is asked about on a laptop that starts from its backup', async () => {
    await open({ travelName: 'Chen' });
    const notes = [await write(desk, 'Minutes'), await write(bo, 'Budget')];
    const path = '/usb/office.raftpad';
    await group.office.time.finish(desk.disk.makeDirectory('/usb'));
    await call(desk, 'backup.save', { path });
    const replacement = await group.addLaptop();
    await copyFile(path, desk, replacement);
    await call(replacement, 'backup.restore', { path, name: 'Ana' });
    await pass(3_000);
    expect(statesOn(replacement)).toEqual(['unanswered']);
    await answer(replacement, desk, true);
    await remove(replacement, ...notes);
    expect(await call(replacement, 'bin.empty', {})).toMatchObject({ erased: 1, kept: 1, keptFor: ['Bo'] });
  });
});

describe('a guest', () => {
  it("gains nothing by taking a member's name and claiming her laptop", async () => {
    await open({ travelName: 'Chen' });
    const note = await write(desk, 'Minutes');
    const guest = await joinAsAna('ABCD', { room: true });
    expect([desk, guest].map(statesOn)).toEqual([['other'], ['other']]);
    expect(clusterOf(bo).members.filter(({ person }) => person !== undefined)).toEqual([]);
    await answer(guest, desk, true);
    await remove(guest, note);
    await expect(call(guest, 'bin.empty', {})).rejects.toMatchObject({ code: 'refused' });
    expect(desk.notices).toContainEqual(expect.objectContaining({ type: 'deleted-by-guest', note }));
    expect(newCountOn(desk)).toBe(1);
  });

  it('stops counting as a writer once it is removed', async () => {
    await open({ travelName: 'Chen' });
    const guest = await joinAsAna('ABCD', { room: true });
    await remove(bo, await write(guest, 'Doodle'));
    expect(await call(bo, 'bin.empty', {})).toMatchObject({ erased: 0, kept: 1 });
    await group.remove(bo, guest);
    await pass(1_000);
    expect(await call(bo, 'bin.empty', {})).toMatchObject({ erased: 1, kept: 0 });
  });
});

async function open({ travelName = 'Ana' } = {}): Promise<void> {
  group = await SplitGroup.open({ laptops: 3 });
  [desk, bo, travel] = group.laptops;
  await rename(travel, travelName);
}

async function openLinked(): Promise<void> {
  await open();
  await answer(desk, travel, true);
  await answer(travel, desk, true);
}

async function joinAsAna(room: string, kind: Params<'createInvite'> = {}): Promise<Laptop> {
  const laptop = await group.addLaptop();
  await group.arrange(room);
  const { link } = await call(bo, 'createInvite', kind);
  await call(laptop, 'joinByInvite', { link, name: 'Ana' });
  await pass(lookMs);
  return laptop;
}

function call<M extends Method>(laptop: Laptop, method: M, params: Params<M>) {
  return group.call(laptop, method, params);
}

function pass(ms: number): Promise<void> {
  return group.office.time.pass(ms);
}

async function answer(asked: Laptop, about: Laptop, isMine: boolean): Promise<void> {
  await call(asked, 'setOwnLaptop', { member: about.member.self, isMine });
}

async function rename(laptop: Laptop, name: string): Promise<void> {
  await call(laptop, 'setName', { name });
  await pass(1_000);
}

async function write(laptop: Laptop, title: string, text = `Text of ${title}`): Promise<string> {
  const { note } = await call(laptop, 'notes.create', { title });
  await call(laptop, 'notes.append', { note, text, committed: true });
  await pass(lookMs);
  return note;
}

/** Bo suggests another first word. */
async function suggest(note: string): Promise<void> {
  await call(bo, 'suggestions.add', { note, from: 0, to: 4, insert: 'Draft' });
  await pass(lookMs);
}

async function remove(laptop: Laptop, ...notes: string[]): Promise<void> {
  for (const note of notes) await call(laptop, 'notes.delete', { note });
  await pass(1_000);
}

async function switchOffFor(ms: number): Promise<void> {
  const { time } = group.office;
  for (const laptop of group.laptops) await time.finish(laptop.quit());
  await pass(ms);
  for (const laptop of group.laptops) await time.finish(laptop.start());
  await group.office.gather();
}

async function copyFile(path: string, from: Laptop, to: Laptop): Promise<void> {
  await group.office.time.finish(to.disk.makeDirectory('/usb'));
  await group.office.time.finish(writeFileDurably(path, imageOf(from.disk).get(path)!, to.disk));
}

async function toldTo(laptop: Laptop): Promise<string[]> {
  const { deletions } = await call(laptop, 'inbox.list', {});
  return deletions.lines.map(
    (line) => `${line.isOwn ? 'You' : line.origin.by} ${line.type} ${'title' in line ? line.title : line.notes.length}`,
  );
}

const statesOn = (laptop: Laptop) => (clusterOf(laptop).namesakes ?? []).map(({ state }) => state);
const newCountOn = ({ member }: Laptop): number => member.lifecycle.requireCluster().parts.inbox.newCount;

function colorsOn(laptop: Laptop): Map<string, number | null> {
  return new Map(clusterOf(laptop).members.map(({ member, color }) => [member, color]));
}
