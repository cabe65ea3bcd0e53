/**
 * An offline laptop cannot empty the bin, so these stories spell out their results instead of comparing with offline
 * editing.
 */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Notice } from '../../../src/api/contract.ts';
import { AdmissionRecord } from '../../../src/membership/joining/admission-record.ts';
import { applied } from '../../../src/notes/state/apply-result.ts';
import { NoteTable } from '../../../src/notes/state/note-table.ts';
import { foldersWith } from '../support/decoded-files.ts';
import type { Laptop } from '../support/laptop.ts';
import { binOn, mergeBasesOn, notesOn, SplitGroup, textsOn } from '../rejoin/split-group.ts';

describe.each([
  { deleter: 'Chen', rejoining: 'Chen', base: 'kept' },
  { deleter: 'Chen', rejoining: 'the team', base: 'kept' },
  { deleter: 'Ana', rejoining: 'Chen', base: 'kept' },
  { deleter: 'Ana', rejoining: 'the team', base: 'kept' },
  { deleter: 'Chen', rejoining: 'Chen', base: 'lost' },
  { deleter: 'Ana', rejoining: 'Chen', base: 'lost' },
])('When $deleter empties the bin, $rejoining rejoins and the merge base is $base', (story) => {
  it('exactly the notes that the other side restored or changed survive', async () => {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, bo, chen] = group.laptops;
    const [deleter, keeper] = story.deleter === 'Chen' ? [chen, ana] : [ana, chen];
    const create = (title: string) => group.office.createNote(`${title} text`, title);
    const restored = await create('Restored');
    const undone = await create('Deletion undone');
    const changed = await create('Changed and deleted');
    const pinned = await create('Pinned');
    const untouched = await create('Untouched');
    await group.call(ana, 'notes.delete', { note: restored });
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

    const restoredTexts = ['Deletion undone text', 'Restored text'];
    const changedText = 'Changed and deleted words';
    const hasDeleterRejoined = (story.deleter === 'Chen') === (story.rejoining === 'Chen');
    expect({ notes: textsOn(chen), bin: binOn(chen), recovered: await group.recovered(keeper) }).toEqual(
      hasDeleterRejoined
        ? { notes: restoredTexts, bin: [changedText], recovered: [] }
        : { notes: [], bin: [], recovered: [changedText, ...restoredTexts] },
    );
    expect(await group.recovered(deleter)).toEqual([]);
    expect([timesTold(deleter, 'not-erased'), timesTold(keeper, 'erased-text-kept')]).toEqual(
      hasDeleterRejoined ? [3, 0] : [0, 3],
    );
  });
});

describe('When Ana continues alone, and Chen’s side writes in the note that she erases,', () => {
  const report = '# Report\n\nThe pump costs 450.\n';

  async function apart() {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote(report.replace('450', '300'), 'Report');
    await group.arrange('BC');
    await group.recover(ana);
    await group.replace(chen, note, '300', '450');
    await group.arrange('ABC');
    const erase = () => group.call(ana, 'bin.erase', { notes: [note] });
    return { group, ana, bo, chen, note, erase };
  }

  it('each laptop that rejoins her keeps the whole note', async () => {
    const { group, ana, bo, chen, erase } = await apart();
    await erase();
    for (const laptop of [bo, chen]) {
      await group.rejoin(laptop);
      expect(await group.recovered(laptop)).toEqual([report]);
    }
    await group.office.time.pass(10_000);
    expect(await foldersWith('pump', ana.disk)).toEqual([]);
  });

  it('she is told if Chen adds it, although he was not in her group when she erased it', async () => {
    const { group, ana, chen, erase } = await apart();
    await erase();
    await group.rejoin(chen);
    await group.call(chen, 'found.add', { id: chen.member.recoveredTexts.list()[0]!.id });
    await group.office.time.pass(2_000);
    expect(ana.member.lifecycle.requireCluster().parts.inbox.newCount).toBe(1);
    expect((await group.call(ana, 'inbox.list', {})).deletions.lines).toMatchObject([{ type: 'rescued' }]);
  });

  it('nothing remains if an earlier rejoin has shown her everything', async () => {
    const { group, bo, chen, erase } = await apart();
    await group.rejoin(bo);
    await erase();
    await group.rejoin(chen);
    await group.office.time.pass(120_000);
    expect(await foldersWith('pump', chen.disk)).toEqual([]);
  });

  it('her own rejoin only moves it to the bin, from which Chen can restore it with its history', async () => {
    const { group, ana, chen, note, erase } = await apart();
    await erase();
    await group.rejoin(ana);
    expect([textsOn(chen), binOn(chen)]).toEqual([[], [report]]);
    expect((await group.call(chen, 'inbox.list', {})).deletions.lines).toMatchObject([{ type: 'deleted', note }]);
    await group.call(ana, 'bin.empty', {});
    await group.call(chen, 'bin.restore', { note });
    expect((await group.call(chen, 'history.list', { note })).versions.length).toBeGreaterThan(1);
  });
});

it.each(['in the bin', 'restored'])(
  'a laptop that missed the erasure adds no erased text to a spared note that is %s',
  async (state) => {
    const group = await SplitGroup.open({ laptops: 5 });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote('Router\n\nPrinter\n');
    await group.arrange('ABDE');
    await group.recover(chen);
    await group.replace(chen, note, 'Printer', 'Scanner');
    await group.replace(bo, note, 'Router', '{==Router==}{>>PIN tulip<<}');
    await group.replace(bo, note, '{==Router==}{>>PIN tulip<<}', 'Router password tulip');
    await group.arrange('ABDE');
    await group.arrange('BDE');
    await group.purge(bo, note);
    await group.arrange('BC');
    await group.rejoin(bo);
    if (state === 'restored') await group.call(chen, 'bin.restore', { note });
    await group.arrange('ABC');
    await group.rejoin(ana);
    expect([...textsOn(chen), ...binOn(chen)]).toEqual(['Router\n\nScanner\n']);
    expect(await foldersWith('tulip', chen.disk)).toEqual([]);
  },
);

/** Chen continues alone. On the other side, Bo erases a note while Ana edits it offline. */
async function missedErasure() {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, bo, chen] = group.laptops;
  const note = await group.office.createNote('Router\n\nPrinter\n\nPhone\n');
  await group.arrange('ABDE');
  await group.recover(chen);
  await group.replace(chen, note, 'Printer', 'Scanner');
  await group.replace(bo, note, 'Router', 'Router password tulip');
  await group.arrange('BDE');
  await group.purge(bo, note);
  await group.replace(ana, note, 'Phone', 'Fax');
  const expectPrivate = async () => {
    await group.arrange('ABC');
    await group.rejoin(ana);
    expect(await foldersWith('tulip', chen.disk)).toEqual([]);
    expect(await group.recovered(ana)).toEqual(['Router password tulip\n\nPrinter\n\nFax\n']);
    return (await group.call(ana, 'found.list', {})).texts[0];
  };
  return { group, ana, bo, chen, note, expectPrivate };
}

it.each(['in the bin', 'restored'])(
  'a laptop that missed the erasure keeps its unsent change to itself, if the spared note is %s',
  async (state) => {
    const { group, ana, bo, chen, note } = await missedErasure();
    await group.arrange('BC');
    await group.rejoin(bo);
    if (state !== 'in the bin') await group.call(chen, 'bin.restore', { note });
    await group.arrange('ABC');
    await group.rejoin(ana);
    expect([...textsOn(chen), ...binOn(chen)]).toEqual(['Router\n\nScanner\n\nPhone\n']);
    expect(await foldersWith('tulip', chen.disk)).toEqual([]);
    expect(await group.recovered(ana)).toEqual(['Router password tulip\n\nPrinter\n\nFax\n']);
    const { texts } = await group.call(ana, 'found.list', {});
    expect(texts).toMatchObject([{ excerpt: '', erasedBy: 'Bo' }]);

    await group.call(ana, 'found.add', { id: texts[0]!.id });
    await group.office.time.pass(1_000);
    const rescued = async () =>
      (await group.call(bo, 'inbox.list', {})).deletions.lines.filter((line) => line.type === 'rescued');
    const [line] = await rescued();
    expect(line).toMatchObject({ isNew: true });
    await group.call(bo, 'inbox.dismiss', { notes: [...line!.notes] });
    await group.restart(bo);
    expect(await rescued()).toEqual([]);
  },
);

describe('When Ana misses Bo’s erasure, edits offline and rejoins after him, her version stays private', () => {
  it.each(['in the bin', 'restored'])('after a restart, if the spared note is %s', async (state) => {
    const { group, bo, chen, note, expectPrivate } = await missedErasure();
    await group.arrange('BC');
    await group.rejoin(bo);
    await group.restart(chen);
    if (state === 'restored') await group.call(chen, 'bin.restore', { note });
    expect(await expectPrivate()).toMatchObject({ excerpt: '' });
  });

  /** Rejoins as release 0.10 did, which left no record in the note. Returns what it would have recorded elsewhere. */
  async function rejoinAsBefore(group: SplitGroup, laptop: Laptop) {
    const spare = vi.spyOn(NoteTable.prototype, 'spare').mockReturnValue(applied());
    onTestFinished(() => spare.mockRestore());
    await group.arrange('BC');
    await group.rejoin(laptop);
    const [{ epoch, note, erasedBy }] = spare.mock.lastCall!;
    return { epoch, note, erasedBy };
  }

  it('if release 0.10 has recorded the spared note beside the admissions', async () => {
    const { group, bo, chen, expectPrivate } = await missedErasure();
    const sparedNotes = [await rejoinAsBefore(group, bo)];
    const { notes, consensus } = chen.member.lifecycle.requireCluster().parts;
    await group.office.time.finish(new AdmissionRecord(notes, consensus).change((all) => ({ ...all, sparedNotes })));
    await group.restart(chen);
    expect(await expectPrivate()).toMatchObject({ excerpt: '', erasedBy: 'Bo' });
  });

  it.each(['in the bin', 'restored'])('without a record of the spared note, which is %s', async (state) => {
    const { group, bo, chen, note, expectPrivate } = await missedErasure();
    await rejoinAsBefore(group, bo);
    if (state === 'restored') await group.call(chen, 'bin.restore', { note });
    expect(await expectPrivate()).toMatchObject({ excerpt: '' });
  });

  it('if an offline edit has taken the spared note out of the bin', async () => {
    const { group, bo, chen, note, expectPrivate } = await missedErasure();
    const newcomer = await group.addLaptop();
    await group.arrange('CF');
    await group.call(newcomer, 'joinByInvite', { link: (await group.call(chen, 'createInvite', {})).link });
    await group.arrange('CF');
    await group.office.time.finish(newcomer.quit());
    await group.arrange('BC');
    await group.rejoin(bo);
    await group.office.time.finish(newcomer.start());
    await group.replace(newcomer, note, 'Scanner', 'Copier');
    await group.arrange('BCF');
    expect(textsOn(chen)).toEqual(['Router\n\nCopier\n\nPhone\n']);
    await expectPrivate();
  });

  it('if Bo had been removed, and so could only move the note to the bin', async () => {
    const { group, bo, chen, expectPrivate } = await missedErasure();
    await group.remove(chen, bo);
    await group.arrange('BC');
    await group.beginRejoin(bo);
    await group.arrange('BC');
    await group.call(chen, 'approve', { members: [bo.member.self] });
    await group.rejoined(bo);
    expect(await expectPrivate()).toMatchObject({ excerpt: '', erasedBy: 'Bo' });
  });
});

it('a laptop that missed the erasure keeps its version of a spared note that it has restored', async () => {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, bo, chen] = group.laptops;
  const note = await group.office.createNote('Router\n\nPrinter\n');
  await group.arrange('ABDE');
  await group.recover(chen);
  await group.replace(chen, note, 'Printer', 'Scanner');
  await group.replace(bo, note, 'Router', 'Router report');
  await group.call(bo, 'notes.delete', { note });
  await group.arrange('ABDE');
  await group.arrange('BDE');
  await group.call(bo, 'bin.erase', { notes: [note] });
  await group.call(ana, 'bin.restore', { note });
  await group.arrange('BC');
  await group.rejoin(bo);
  await group.arrange('ABC');
  await group.rejoin(ana);
  expect(await foldersWith('report', chen.disk)).toEqual([]);
  expect(await group.recovered(ana)).toEqual(['Router report\n\nPrinter\n']);
});

it('“was not erased” stays in the eraser’s inbox after a restart and a restore, until the note is erased', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const notes = [await group.create(chen, 'Report', 'Draft'), await group.create(chen, 'Budget', 'Draft')] as const;
  await group.arrange('BC');
  await group.recover(ana);
  await group.call(ana, 'bin.erase', { notes: [...notes] });
  for (const note of notes) await group.replace(chen, note, 'Draft', 'Final');
  await group.arrange('ABC');
  await group.rejoin(ana);
  await group.call(ana, 'inbox.dismiss', { notes: [notes[1]] });
  await group.restart(ana);
  const inbox = async () => (await group.call(ana, 'inbox.list', {})).deletions.lines;
  expect(await inbox()).toMatchObject([{ type: 'not-erased', title: 'Report', isInBin: true, isNew: true }]);
  await group.call(chen, 'bin.restore', { note: notes[0] });
  await group.office.time.pass(1_000);
  expect(await inbox()).toMatchObject([{ type: 'not-erased', isInBin: false }]);
  await group.call(ana, 'bin.erase', { notes: [notes[0]] });
  expect([await inbox(), ana.member.lifecycle.requireCluster().parts.inbox.newCount]).toEqual([[], 0]);
});

describe('the version that survives has the threads that were closed since the fork', () => {
  /** Recovered text leaves out the history that the eraser knew. A note in the bin has all of it. */
  const commentsKeptIfRejoining: Record<string, string[]> = {
    writer: ['{>>Which?<<}'],
    deleter: ['{>>When?<<}', '{>>Which?<<}'],
  };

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
    expect(await commentsKeptOn(group, ana)).toEqual(commentsKeptIfRejoining[who]);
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
    expect(await commentsKeptOn(group, ana)).toEqual(commentsKeptIfRejoining[who]);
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
    expect(await commentsKeptOn(group, ana)).toEqual(commentsKeptIfRejoining[who]);
  });
});

it.each(['writer', 'deleter'])(
  'a comment that was written and resolved offline survives when the %s rejoins',
  async (who) => {
    const group = await SplitGroup.open({ laptops: 4 });
    const [ana, bo, , dee] = group.laptops;
    const note = await group.office.createNote('Monday');
    await group.arrange('BCD');
    await group.call(bo, 'notes.delete', { note });
    await group.office.time.pass(1_000);
    await group.arrange();
    await group.recover(dee);
    await group.call(dee, 'bin.erase', { notes: [note] });
    await group.replace(ana, note, 'Monday', '{==Monday==}{>>When?<<}');
    await group.replace(ana, note, '{==Monday==}{>>When?<<}', 'Monday');
    await group.arrange('ABC');
    await group.arrange(who === 'deleter' ? 'ABCD' : 'AD');
    await group.rejoin(who === 'deleter' ? dee : ana);
    expect(await commentsKeptOn(group, ana)).toEqual(['{>>When?<<}']);
  },
);

it('no keystroke is lost, whenever Bo types in an unchanged note while its eraser rejoins', async () => {
  for (let delayMs = 0, isEditable = true; isEditable; delayMs += 5) {
    const group = await SplitGroup.open({ laptops: 3 });
    const { time } = group.office;
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote('Tent');
    await group.arrange('AB');
    await group.recover(chen);
    await group.purge(chen, note);
    await group.create(chen, 'Sign', 'Back');
    await group.arrange('ABC');
    await group.lead(ana);
    const window = await time.finish(bo.open(note));
    await group.beginRejoin(chen);
    await group.until('the merge has begun', () => textsOn(ana).includes('Back'), 1);
    await time.pass(delayMs);
    isEditable = window.session.state.type === 'open';
    if (isEditable) window.replace({ from: 4, to: 4, insert: 's' });
    await group.rejoined(chen);
    const stranded = window.session.isSettled ? [] : [window.text];
    const kept = [...textsOn(ana), ...binOn(ana), ...(await group.recovered(bo)), ...stranded];
    expect([delayMs, kept]).toEqual([delayMs, isEditable ? ['Back', 'Tents'] : ['Back']]);
  }
}, 60_000);

function timesTold({ notices }: Laptop, type: Notice['type']): number {
  return notices.filter((notice) => notice.type === type).length;
}

/** Returns the comments in recovered text, and those of the closed threads in the bin. */
async function commentsKeptOn(group: SplitGroup, laptop: Laptop): Promise<string[]> {
  const notes = notesOn(laptop);
  const threads = [...notes.notes(), ...notes.deletedNotes()].flatMap(
    ({ note }) => notes.find(note)?.closedThreads ?? [],
  );
  const recovered = (await group.recovered(laptop)).flatMap((text) => text.match(/\{>>.*?<<\}/g) ?? []);
  return [...threads.flatMap(({ comments }) => comments), ...recovered];
}
