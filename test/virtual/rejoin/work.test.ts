import { describe, expect, it } from 'vitest';
import { identifyFile } from '../../../src/notebook/attachments/identify-image.ts';
import { handlersFor } from '../../../src/member/handlers/handlers.ts';
import type { Client } from '../../../src/rpc/server/rpc.ts';
import { Reader } from '../visitors/reader.ts';
import { binOn, clusterOf, notesOn, SplitGroup, textsOn } from './split-group.ts';

const plan = 'We leave on Monday.\n\nThe bus costs 10 euros.\n';

describe.each(['the traveller', 'the team'])('When %s rejoins', (side) => {
  /** Chen recovers alone. `leaver` is on the side that will rejoin, and `stayer` on the other. */
  async function split(texts: readonly string[]) {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, bo, chen] = group.laptops;
    const notes: string[] = [];
    for (const text of texts) notes.push(await group.office.createNote(text));
    await group.arrange('AB');
    await group.recover(chen);
    const [leaver, stayer] = side === 'the team' ? ([ana, chen] as const) : ([chen, ana] as const);
    const reunite = async () => {
      await group.arrange('ABC');
      for (const laptop of side === 'the team' ? [ana, bo] : [chen]) await group.rejoin(laptop);
      return await group.office.gather();
    };
    return { group, notes: notes as [string, string, string], leaver, stayer, reunite };
  }

  it('the closed threads of both sides are kept', async () => {
    const {
      group,
      notes: [note],
      leaver,
      stayer,
      reunite,
    } = await split(['{==Bus==}{>>When?<<}\n\n{==Hut==}{>>Where?<<}']);
    await group.replace(leaver, note, '{==Bus==}{>>When?<<}', 'Bus');
    await group.replace(stayer, note, '{==Hut==}{>>Where?<<}', 'Hut');
    await reunite();
    const { threads } = await group.call(stayer, 'threads.closed', { note });
    expect(threads.map(({ by, passage }) => [by, passage])).toEqual([
      [leaver.name, 'Bus'],
      [stayer.name, 'Hut'],
    ]);
  });

  it("both sides' text, titles and pins are merged, and an open editor is updated", async () => {
    const {
      group,
      notes: [note, other],
      leaver,
      stayer,
      reunite,
    } = await split([plan, 'other']);
    const window = await group.office.time.finish(leaver.open(note));
    await group.replace(leaver, note, 'We', 'They');
    await group.replace(stayer, note, 'Monday', 'Friday');
    await group.call(leaver, 'notes.rename', { note, title: 'Trip' });
    await group.call(leaver, 'notes.pin', { note, pinned: true });
    await group.call(stayer, 'notes.pin', { note: other, pinned: true });
    await group.call(leaver, 'notes.create', { title: 'Empty' });
    await reunite();
    expect(window.text).toBe('They leave on Friday.\n\nThe bus costs 10 euros.\n');
    expect(
      Object.fromEntries(
        notesOn(stayer)
          .notes()
          .map(({ title, pinned }) => [title, pinned]),
      ),
    ).toEqual({ Trip: true, Plan: true, Empty: false });
    expect(group.copies()).toEqual([]);
  });

  it('a deletion takes effect unless the other side has changed the note', async () => {
    const {
      group,
      notes: [first, second, third],
      leaver,
      stayer,
      reunite,
    } = await split(['one', 'two', 'three']);
    await group.replace(leaver, first, 'one', 'last words');
    for (const note of [first, second]) await group.call(leaver, 'notes.delete', { note });
    await group.replace(stayer, second, 'two', 'needed');
    await group.call(stayer, 'notes.delete', { note: third });
    await reunite();
    expect(textsOn(stayer)).toEqual(['needed']);
    expect(
      notesOn(stayer)
        .deletedNotes()
        .map(({ preview }) => preview),
    ).toEqual(['last words', 'three']);
  });

  it('permanent deletions on both sides take effect, without affecting the rest of the bin', async () => {
    const {
      group,
      notes: [first, second, third],
      leaver,
      stayer,
      reunite,
    } = await split(['one', 'two', 'three']);
    await group.purge(leaver, first);
    await group.purge(stayer, second);
    await group.call(stayer, 'notes.delete', { note: third });
    expect(await reunite()).toEqual([]);
    expect(notesOn(stayer).deletedNotes()).toMatchObject([{ note: third }]);
    expect(group.copies()).toEqual([]);
  });

  it('a change to a permanently deleted note survives in the bin or as recovered text, where visitors do not see it', async () => {
    const {
      group,
      notes: [first, second],
      leaver,
      stayer,
      reunite,
    } = await split(['one', 'two', 'public']);
    const { visit } = await group.call(stayer, 'visits.create', { scope: { type: 'all' }, access: 'read' });
    await group.purge(leaver, first);
    await group.replace(stayer, first, 'one', 'salary one');
    await group.purge(stayer, second);
    await group.replace(leaver, second, 'two', 'salary two');
    await reunite();
    expect([textsOn(stayer), binOn(stayer)]).toEqual([['public'], ['salary one']]);
    expect([await group.recovered(leaver), await group.recovered(stayer)]).toEqual([['salary two'], []]);
    expect(notesOn(stayer).purgedNotes()).toEqual([second]);
    const mia = new Reader(stayer, visit);
    await group.office.time.finish(mia.connect());
    await group.office.time.pass(15_000);
    expect([mia.hasSeen('public'), mia.hasSeen('salary')]).toEqual([true, false]);
  });

  it('an unmerged change is offered as recovered text even if its author then deleted the note', async () => {
    const {
      group,
      notes: [note, other],
      leaver,
      stayer,
      reunite,
    } = await split([plan, 'other']);
    for (const laptop of [leaver, stayer]) await group.purge(laptop, other);
    await group.office.time.pass(6_000);
    await group.loseMergeBases(group.laptops[2]);
    await group.replace(leaver, note, 'We', 'They');
    await group.call(leaver, 'notes.delete', { note });
    await group.replace(stayer, note, 'Monday', 'Friday');
    await reunite();
    expect(leaver.member.recoveredTexts.list()).toMatchObject([{ note, excerpt: expect.stringContaining('They') }]);
  });

  it('without a merge base, a note becomes recovered text only if both sides changed the same line', async () => {
    const {
      group,
      notes: [apart, sameLine, other],
      leaver,
      stayer,
      reunite,
    } = await split([plan, plan, 'other']);
    await group.replace(leaver, apart, '10', '15');
    await group.replace(leaver, sameLine, 'We', 'They');
    for (const note of [apart, sameLine]) await group.replace(stayer, note, 'Monday', 'Friday');
    for (const laptop of [leaver, stayer]) await group.purge(laptop, other);
    await group.office.time.pass(6_000);
    await group.loseMergeBases(group.laptops[2]);
    await reunite();
    expect(await group.read(stayer, apart)).toBe('We leave on Friday.\n\nThe bus costs 15 euros.\n');
    expect(leaver.member.recoveredTexts.list()).toMatchObject([
      { note: sameLine, excerpt: expect.stringContaining('They') },
    ]);
  });
});

it('unsent edits, titles, pins, deletions and restored notes of a laptop that was left behind are merged', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo] = group.laptops;
  const note = await group.office.createNote(plan);
  const deleted = await group.office.createNote('deleted');
  const restored = await group.office.createNote('restored');
  await group.call(ana, 'notes.delete', { note: restored });
  await group.office.gather();
  await group.arrange();
  await group.replace(bo, note, '10', '15');
  await group.call(bo, 'notes.rename', { note, title: 'Trip' });
  await group.call(bo, 'notes.pin', { note, pinned: true });
  await group.call(bo, 'notes.delete', { note: deleted });
  await group.call(bo, 'bin.restore', { note: restored });
  await group.recover(ana);
  await group.replace(ana, note, 'Monday', 'Friday');
  await group.arrange('AB');
  await group.rejoin(bo);
  expect(textsOn(ana)).toEqual(['We leave on Friday.\n\nThe bus costs 15 euros.\n', 'restored']);
  expect(notesOn(ana).summary(note)).toMatchObject({ title: 'Trip', pinned: true });
});

it('an entry that only the recovering leader had is not mistaken for the team’s entry at the same index', async () => {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, , chen, , eva] = group.laptops;
  const note = await group.office.createNote(plan);
  if (clusterOf(chen).role !== 'leader') await group.call(chen, 'handOver', { to: chen.member.self });
  await group.office.gather();
  group.office.arrange('ABD', 'CE');
  await group.replace(eva, note, '10', '15');
  await group.arrange('ABD');
  await group.recover(chen);
  await group.replace(ana, note, 'Monday', 'Friday');
  await group.arrange('ABCD');
  await group.rejoin(chen);
  expect(textsOn(ana)).toEqual(['We leave on Friday.\n\nThe bus costs 15 euros.\n']);
});

it('the second laptop from an epoch does not undo what people did after the first one had rejoined', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo, chen] = group.laptops;
  const kept = await group.office.createNote('kept');
  const purged = await group.office.createNote('draft');
  await group.arrange('AB');
  await group.recover(chen);
  await group.call(ana, 'notes.delete', { note: kept });
  await group.replace(ana, purged, 'draft', 'secret');
  await group.arrange('ABC');
  await group.rejoin(ana);
  await group.call(chen, 'bin.restore', { note: kept });
  await group.purge(chen, purged);
  await group.rejoin(bo);
  expect([textsOn(chen), group.copies()]).toEqual([['kept'], []]);
});

it.each([
  ['committed', 'listed'],
  ['unsent', 'listed'],
  ['committed', 'in the bin'],
  ['unsent', 'in the bin'],
])('a merge warning stays reviewed if that decision was %s, and the note is %s', async (state, place) => {
  const group = await SplitGroup.open({ laptops: 2 });
  const [ana, bo] = group.laptops;
  const note = await group.office.createNote('The door may be opened.\n');
  await group.arrange();
  await group.replace(ana, note, 'may', 'may not');
  await group.replace(bo, note, 'opened', 'kept shut');
  await group.arrange();
  await group.office.gather();
  const { doubt: warning } = group.office.warningsIn(note)[0]!;
  await group.arrange();
  for (const laptop of state === 'committed' ? [ana, bo] : [ana]) await group.recover(laptop);
  await group.call(bo, 'doubts.settle', { note, doubt: warning });
  if (place === 'in the bin') await group.call(ana, 'notes.delete', { note });
  await group.arrange('AB');
  await group.rejoin(bo);
  if (place === 'in the bin') await group.call(ana, 'bin.restore', { note });
  expect(group.office.warningsIn(note)).toEqual([]);
});

it('a rejoin brings an attachment that only the archived epoch still has', async () => {
  const content = Buffer.from('Tents: 120 euros');
  const file = await identifyFile(content, 'Offer.pdf');
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const note = await group.office.createNote('Offer');
  await group.arrange('AB');
  await group.recover(chen);
  await group.office.time.finish(chen.member.lifecycle.requireCluster().parts.attachmentStore.add(content, file));
  await group.replace(chen, note, 'Offer', `[Offer](attachments/${file.name})`);
  await group.arrange('ABC');
  await group.beginRejoin(chen);
  await group.until('Chen is admitted', () => chen.member.lifecycle.cluster?.parts.recovery.epoch === 0, 1);
  await group.arrange('AB');
  await group.restart(chen, () => chen.disk.remove(`/data/attachments/${file.name}`));

  await group.arrange('ABC');
  await group.rejoined(chen);
  expect(await group.read(ana, note)).toContain(file.name);
  expect(await group.call(chen, 'files.check', { name: file.name })).toEqual({ intact: true });
});

it('a thread that was opened and closed on one side is kept with a note that the other side deleted', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const note = await group.office.createNote('Hut');
  await group.arrange('AB');
  await group.recover(chen);
  await group.call(ana, 'notes.delete', { note });
  await group.replace(chen, note, 'Hut', '{==Hut==}{>>Where?<<}');
  await group.replace(chen, note, '{==Hut==}{>>Where?<<}', 'Hut');
  await group.arrange('ABC');
  await group.rejoin(chen);
  expect(notesOn(ana).find(note)?.closedThreads ?? []).toMatchObject([{ comments: ['{>>Where?<<}'] }]);
});

it('a deletion does not take a line that a colleague writes during the rejoin', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const note = await group.office.createNote('Monday\n\nBus\n');
  await group.arrange('AB');
  await group.recover(chen);
  await group.replace(chen, note, 'Monday', 'Friday');
  await group.call(chen, 'notes.delete', { note });
  await group.arrange('ABC');
  await group.beginRejoin(chen);
  const isSending = () => chen.member.lifecycle.cluster?.parts.documents.isWaiting(note) === true;
  await group.until('Chen sends his text', isSending, 1);
  await group.call(ana, 'notes.append', { note, text: 'Tents' });
  await group.rejoined(chen);
  expect(await group.read(ana, note)).toBe('Friday\n\nBus\nTents\n');
});

it('closing a note that was opened before a recovery does not leave its next editor stale', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const note = await group.office.createNote('Monday\n\nBus\n');
  await group.call(chen, 'notes.open', { note });
  await group.arrange('AB');
  await group.recover(chen);
  await group.replace(chen, note, 'Monday', 'Friday');
  await group.call(chen, 'notes.close', { note });
  const window = await group.office.time.finish(chen.open(note));
  await group.replace(ana, note, 'Bus', 'Train');
  await group.arrange('ABC');
  await group.rejoin(chen);
  expect(window.text).toBe('Friday\n\nTrain\n');
});

it.each([
  { action: 'closes', methods: ['notes.close'] },
  { action: 'reopens and closes', methods: ['notes.open', 'notes.open', 'notes.close'] },
] as const)('an editor stays live when another client $action a note from before a recovery', async ({ methods }) => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const note = await group.office.createNote('Monday\n\nBus\n');
  const handlers = handlersFor(chen.member);
  const script: Client = {
    topics: new Set(),
    openNotes: new Set(),
    pathOf: (given) => given,
    notify: () => undefined,
    isBehind: () => false,
  };
  await handlers['notes.open']({ note }, script);
  await group.arrange('AB');
  await group.recover(chen);
  await group.replace(chen, note, 'Monday', 'Friday');
  const window = await group.office.time.finish(chen.open(note));
  for (const method of methods) await handlers[method]({ note }, script);
  await group.replace(ana, note, 'Bus', 'Train');
  await group.arrange('ABC');
  await group.rejoin(chen);
  expect(window.text).toBe('Friday\n\nTrain\n');
});

it.each(['Ana', 'Chen'])('both sides may delete a different copy of one word if %s rejoins', async (who) => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const note = await group.office.createNote('- very hot tea\n- very long rope');
  await group.arrange('AB');
  await group.recover(chen);
  await group.replace(chen, note, 'very hot', 'hot');
  await group.replace(ana, note, 'very long', 'long');
  await group.arrange(who === 'Ana' ? 'AC' : 'ABC');
  await group.rejoin(who === 'Ana' ? ana : chen);
  expect(await group.read(ana, note)).toBe('- hot tea\n- long rope');
});

it('a new note keeps its first title if a laptop that the other side never admitted has renamed it', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  await group.arrange('AB');
  await group.recover(chen);
  const dee = await group.addLaptop();
  await group.arrange('ABD');
  await group.call(dee, 'joinByInvite', { link: (await group.call(ana, 'createInvite', {})).link });
  const note = await group.create(ana, 'Plan', 'Tents');
  await group.office.time.pass(2_000);
  await group.call(dee, 'notes.rename', { note, title: 'Trip' });
  await group.office.time.pass(1_000);
  await group.arrange('AC');
  await group.rejoin(ana);
  expect(notesOn(chen).summary(note)?.title).toBe('Plan');
});

it.each([
  ['a new line', 'Maps', 'Maps\nRope #home', ['Tents #work\nMaps\nRope #work']],
  ['a changed line', 'Tents', 'Two tents', ['Two tents #work\nMaps']],
  ['no line', 'Maps', 'Maps', []],
])(
  'a deleted note returns for %s that the traveller wrote before renaming its tag',
  async (_name, old, insert, expected) => {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, , chen] = group.laptops;
    const note = await group.office.createNote('Tents #home\nMaps');
    await group.arrange('AB');
    await group.recover(chen);
    await group.call(ana, 'notes.delete', { note });
    if (insert !== old) await group.replace(chen, note, old, insert);
    await group.call(chen, 'tags.rename', { tag: 'home', to: 'work' });
    await group.arrange('ABC');
    await group.rejoin(chen);
    expect(textsOn(ana)).toEqual(expected);
  },
);

it('someone whose offline words share a line with a later edit is still an author after a rejoin', async () => {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, bo] = group.laptops;
  const note = await group.office.createNote('Bring tea.');
  await group.arrange('CDE');
  await group.recover(ana);
  await group.replace(bo, note, 'tea', 'green tea');
  await group.arrange('AB', 'CDE');
  await group.rejoin(bo);
  await group.replace(ana, note, 'Bring', 'Buy');
  await group.call(ana, 'notes.delete', { note });
  await group.arrange('ABCDE');
  for (const laptop of [ana, bo]) await group.rejoin(laptop);

  const { deletions } = await group.call(bo, 'inbox.list', {});
  expect.soft(deletions.lines).toMatchObject([{ type: 'deleted', note }]);
  await group.call(ana, 'bin.empty', {});
  expect(notesOn(ana).deletedNotes()).toMatchObject([{ preview: 'Buy green tea.' }]);
});
