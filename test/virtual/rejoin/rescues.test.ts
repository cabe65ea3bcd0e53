/**
 * An offline laptop cannot empty the bin, so these stories spell out their results instead of comparing with offline
 * editing.
 */
import { describe, expect, it } from 'vitest';
import type { Laptop } from '../support/laptop.ts';
import { Reader } from '../visitors/reader.ts';
import { untilPurgeArrives } from './purge-before-rescue.ts';
import { mergeBasesOn, notesOn, SplitGroup, textsOn } from './split-group.ts';

describe.each([
  { deleter: 'Chen', rejoining: 'Chen', base: 'kept' },
  { deleter: 'Chen', rejoining: 'the team', base: 'kept' },
  { deleter: 'Ana', rejoining: 'Chen', base: 'kept' },
  { deleter: 'Ana', rejoining: 'the team', base: 'kept' },
  { deleter: 'Chen', rejoining: 'Chen', base: 'lost' },
  { deleter: 'Ana', rejoining: 'Chen', base: 'lost' },
])('When $deleter empties the bin, $rejoining rejoins and the merge base is $base', (story) => {
  it('exactly the notes that the other side restored or changed survive, hidden from visitors', async () => {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, bo, chen] = group.laptops;
    const [deleter, keeper] = story.deleter === 'Chen' ? [chen, ana] : [ana, chen];
    const create = (title: string) => group.office.createNote(`${title} text`, title);
    const restored = await create('Restored');
    const undone = await create('Deletion undone');
    const changed = await create('Changed and deleted');
    const [pinned, untouched] = [await create('Pinned'), await create('Untouched')];
    await group.call(ana, 'notes.delete', { note: restored });
    const { visit } = await group.call(ana, 'visits.create', { scope: { type: 'all' }, access: 'read' });
    await group.office.gather();
    await group.arrange('AB');
    await group.recover(chen);

    await group.call(keeper, 'notes.delete', { note: undone });
    for (const note of [restored, undone]) await group.call(keeper, 'bin.restore', { note });
    for (const note of [restored, pinned]) await group.call(keeper, 'notes.pin', { note, pinned: true });
    await group.compact(keeper);
    await group.replace(keeper, changed, 'text', 'words');
    await group.call(keeper, 'notes.delete', { note: changed });
    for (const note of [undone, changed, pinned, untouched]) await group.call(deleter, 'notes.delete', { note });
    await group.compact(deleter);
    if (story.base === 'lost') await group.loseMergeBases(chen);
    await group.arrange('ABC');
    for (const laptop of story.rejoining === 'Chen' ? [chen] : [ana, bo]) await group.rejoin(laptop);

    const notes = notesOn(chen);
    const mia = new Reader(ana, visit);
    await group.office.time.finish(mia.connect());
    expect({
      pins: Object.fromEntries(notes.notes().map((each) => [each.preview, each.pinned])),
      bin: notes.deletedNotes().map(({ preview }) => preview),
      told: rescuesToldTo(keeper),
      visible: mia.titles,
      copies: group.copies(),
    }).toEqual({
      pins: { 'Restored text': true, 'Deletion undone text': false },
      bin: ['Changed and deleted words'],
      told: ['Deletion undone', 'Restored'],
      visible: [],
      copies: [],
    });
  });
});

it.each(['before', 'after'])(
  'a laptop that was offline until %s the rejoin does not create a second rescued note',
  async (when) => {
    const group = await SplitGroup.open({ laptops: 5 });
    const [ana, , , dee, eva] = group.laptops;
    const note = await group.office.createNote('Monday\n\nBus\n');
    await group.arrange('ABC');
    await group.recover(eva);
    const [deleter, writer] = when === 'before' ? [ana, eva] : [eva, ana];
    await group.purge(deleter, note);
    await group.replace(writer, note, 'Monday', 'Friday');
    await group.replace(dee, note, 'Bus', 'Train');
    await group.arrange(when === 'before' ? 'ABCDE' : 'ABCE');
    await group.rejoin(eva);
    await group.arrange('ABCDE');
    expect((await group.office.gather()).map(({ text }) => text)).toEqual(['Friday\n\nTrain\n']);
  },
);

it('a rescued note leaves the bin if someone restores and edits the original during the rescue', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const note = await group.office.createNote('Monday');
  await group.arrange('AB');
  await group.recover(chen);
  await group.purge(chen, note);
  await group.replace(ana, note, 'Monday', 'Friday');
  await group.call(ana, 'notes.delete', { note });
  await group.arrange('ABC');
  await group.beginRejoin(chen);
  chen.hardware.syncMs = () => 100;
  await group.until('the rescue has begun', () => textsOn(ana).length > 0, 1);
  await group.call(ana, 'bin.restore', { note });
  await group.call(ana, 'notes.append', { note, text: 'Train' });
  await group.rejoined(chen);
  expect(textsOn(ana)).toEqual(['Friday\nTrain\n']);
});

it('a laptop that is catching up merges its changes with the latest version of the rescued note', async () => {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, , , dee, eva] = group.laptops;
  const note = await group.office.createNote('Bring tea.\n\nWe leave at six.');
  await group.arrange('ABC');
  await group.purge(ana, note);
  await group.replace(eva, note, 'We leave at six.', '');
  await group.replace(dee, note, 'six', 'eight');
  await group.arrange('ABCE');
  const { notes } = await group.call(ana, 'notes.list', {});
  await group.replace(eva, notes[0]!.note, 'tea.\n\n', 'tea.\n\nWe leave at six.');
  await group.arrange('ABCDE');
  expect(textsOn(dee)).toEqual(['Bring tea.\n\nWe leave at eight.']);
});

describe('an offline laptop that learns of the purge before it learns of the rescue', () => {
  it('adds its changes to the rescued note, including those made meanwhile', async () => {
    const { group, dee, note } = await untilPurgeArrives();
    await group.call(dee, 'notes.edit', { note, splices: [{ from: 13, to: 13, insert: ' at six' }] });
    expect((await group.office.gather()).map(({ text }) => text)).toEqual(['Friday\n\nTrain at six\n']);
  });

  it.each(['is cut off again', 'crashes'])('keeps its changes if it %s', async (fault) => {
    const { group, dee, note } = await untilPurgeArrives();
    group.office.arrange('ABCE');
    if (fault === 'crashes') await group.restart(dee);
    await group.arrange('ABCE');
    const { notes } = await group.call(dee, 'notes.list', {});
    expect(notes[0]!.note).not.toBe(note);
    expect(await group.read(dee, notes[0]!.note)).toBe('Monday\n\nTrain\n');
    expect((await group.office.gather()).map(({ text }) => text).join()).toMatch(/Friday.*Train|Train.*Friday/s);
  });
});

it.each([{ type: 'all' }, { type: 'tag', tag: 'trip' }] as const)(
  'a link to $type notes loses a note that an offline laptop rescued once a rejoin adds to it, until someone shares it',
  async (scope) => {
    const group = await SplitGroup.open({ laptops: 5 });
    const [ana, , , dee, eva] = group.laptops;
    const note = await group.office.createNote('Monday\n\nBus\n\n#trip\n', 'Plan');
    const { visit } = await group.call(ana, 'visits.create', { scope, access: 'read' });
    const mia = new Reader(ana, visit);
    await group.office.time.finish(mia.connect());
    await group.arrange('ABC');
    await group.recover(eva);
    await group.purge(ana, note);
    await group.replace(eva, note, 'Monday', 'Friday');
    await group.replace(dee, note, 'Bus', 'Train');
    await group.arrange('ABCDE');
    await group.until('Mia sees the rescued note', () => mia.hasSeen('Train'));

    await group.rejoin(eva);
    await group.office.time.pass(30_000);
    expect(textsOn(ana)).toEqual(['Friday\n\nTrain\n\n#trip\n']);
    expect([mia.titles, mia.hasSeen('Fri')]).toEqual([[], false]);

    await group.call(eva, 'visits.shareNow', { notes: [notesOn(eva).notes()[0]!.note] });
    await group.office.time.pass(5_000);
    await group.restart(ana);
    await group.office.time.finish(mia.connect());
    expect(mia.titles).toEqual(['Plan']);
  },
);

it('a hidden note stays hidden when it is purged in turn, and an offline laptop rescues it', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const note = await group.office.createNote('Monday');
  const { visit } = await group.call(ana, 'visits.create', { scope: { type: 'all' }, access: 'read' });
  await group.arrange('AB');
  await group.recover(chen);
  await group.purge(ana, note);
  await group.replace(chen, note, 'Monday', 'Friday');
  await group.arrange('ABC');
  await group.rejoin(chen);

  const held = notesOn(ana).notes()[0]!.note;
  await group.arrange('AB');
  await group.purge(ana, held);
  await group.replace(chen, held, 'Friday', 'Sunday');
  await group.arrange('ABC');
  const mia = new Reader(ana, visit);
  await group.office.time.finish(mia.connect());
  expect([textsOn(ana), mia.titles]).toEqual([['Sunday'], []]);
});

describe('a rescue keeps only the threads that were closed since the fork', () => {
  /** Creates a note with two threads, and closes the first. */
  async function withClosedThread() {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote('{==Monday==}{>>When?<<}\n\n{==Bus==}{>>Which?<<}');
    await group.replace(ana, note, '{==Monday==}{>>When?<<}', 'Monday');
    const closeSecondThread = () => group.replace(ana, note, '{==Bus==}{>>Which?<<}', 'Bus');
    return { group, ana, bo, chen, note, closeSecondThread };
  }

  it.each([
    { who: 'writer', log: 'complete' },
    { who: 'deleter', log: 'complete' },
    { who: 'deleter', log: 'compacted' },
  ])('when the $who rejoins a $log log', async ({ who, log }) => {
    const { group, ana, chen, note, closeSecondThread } = await withClosedThread();
    await group.office.gather();
    await group.arrange('AB');
    await group.call(ana, 'notes.pin', { note, pinned: true });
    await group.arrange('A', 'B', 'C');
    await group.recover(ana);
    await group.recover(chen);
    await group.purge(chen, note);
    await closeSecondThread();
    if (log === 'compacted') await group.compact(ana);
    await group.arrange('AC');
    await group.rejoin(who === 'deleter' ? chen : ana);
    expect(closedCommentsOn(ana)).toEqual(['{>>Which?<<}']);
  });

  it.each(['writer', 'deleter'])('if only the deleter has a merge base, and the %s rejoins', async (who) => {
    const { group, ana, bo, chen, note, closeSecondThread } = await withClosedThread();
    await group.office.gather();
    await group.arrange('AB');
    await group.recover(chen);
    await group.purge(chen, note);
    await closeSecondThread();
    for (const laptop of [ana, bo]) await group.compact(laptop);
    await group.arrange(who === 'deleter' ? 'ABC' : 'AC');
    await group.rejoin(who === 'deleter' ? chen : ana);
    expect(closedCommentsOn(ana)).toEqual(['{>>Which?<<}']);
  });

  it.each(['writer', 'deleter'])('if neither side has a merge base, and the %s rejoins', async (who) => {
    const { group, ana, chen, note, closeSecondThread } = await withClosedThread();
    await group.call(ana, 'setName', { name: 'Anna' });
    await group.office.gather();
    await group.arrange('AB');
    await group.recover(chen);
    await group.purge(chen, note);
    await closeSecondThread();
    for (const laptop of group.laptops) await group.compact(laptop);
    await group.loseMergeBases(chen);
    expect(group.laptops.flatMap(mergeBasesOn)).toEqual([]);
    await group.arrange(who === 'deleter' ? 'ABC' : 'AC');
    await group.rejoin(who === 'deleter' ? chen : ana);
    expect(closedCommentsOn(ana)).toEqual(['{>>Which?<<}']);
  });
});

it.each(['writer', 'deleter'])(
  'a comment that was written and resolved offline is rescued when the %s rejoins',
  async (who) => {
    const group = await SplitGroup.open({ laptops: 4 });
    const [ana, bo, , dee] = group.laptops;
    const note = await group.office.createNote('Monday');
    await group.arrange('BCD');
    await group.call(bo, 'notes.delete', { note });
    await group.office.time.pass(1_000);
    await group.arrange();
    await group.recover(dee);
    await group.call(dee, 'bin.empty', {});
    await group.replace(ana, note, 'Monday', '{==Monday==}{>>When?<<}');
    await group.replace(ana, note, '{==Monday==}{>>When?<<}', 'Monday');
    await group.arrange('ABC');
    await group.arrange(who === 'deleter' ? 'ABCD' : 'AD');
    await group.rejoin(who === 'deleter' ? dee : ana);
    expect(closedCommentsOn(ana)).toEqual(['{>>When?<<}']);
  },
);

it('a note is rescued once, with every key, whenever Bo types in it during the rejoin', async () => {
  for (let delayMs = 0, isEditable = true; isEditable; delayMs += 5) {
    const group = await SplitGroup.open({ laptops: 3 });
    const { time } = group.office;
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote('Plan');
    await group.arrange('AB');
    await group.recover(chen);
    await group.purge(chen, note);
    await group.replace(ana, note, 'Plan', 'Tent');
    await group.arrange('ABC');
    await group.lead(ana);
    const window = await time.finish(bo.open(note));
    await group.beginRejoin(chen);
    await group.until('the note is rescued', () => textsOn(ana).length === 2, 1);
    await time.pass(delayMs);
    isEditable = window.session.state.type === 'open';
    if (isEditable) window.replace({ from: 4, to: 4, insert: 's' });
    await group.rejoined(chen);
    expect([delayMs, textsOn(ana), group.copies()]).toEqual([delayMs, [isEditable ? 'Tents' : 'Tent'], []]);
  }
}, 60_000);

function rescuesToldTo({ notices }: Laptop): string[] {
  return notices.flatMap((notice) => (notice.type === 'note-rescued' ? notice.title : [])).sort();
}

/** Includes the notes in the bin. */
function closedCommentsOn(laptop: Laptop): string[] {
  const notes = notesOn(laptop);
  const threads = [...notes.notes(), ...notes.deletedNotes()].flatMap(({ note }) => notes.closedThreadsOf(note));
  return threads.flatMap(({ comments }) => comments);
}
