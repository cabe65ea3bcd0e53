/** Pins, deletions and restores have no stamps. These stories cut a laptop off before it learns whether one was committed. */
import { describe, expect, it } from 'vitest';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { notesOn, SplitGroup, textsOn } from './split-group.ts';

describe('When Chen continues alone with an unconfirmed command of his own', () => {
  async function open() {
    const snapshots = { everyEntries: 10, everyBytes: Infinity, trailingEntries: 0 };
    const group = await SplitGroup.open({ laptops: 3, snapshots });
    const note = await group.office.createNote('Plan');
    return { group, note };
  }

  it('his deletion is not repeated after the team has undone it', async () => {
    const { group, note } = await open();
    const [ana, bo, chen] = group.laptops;
    await group.lead(ana);
    await group.untilLogged(chen, () => chen.call('notes.delete', { note }));
    await group.arrange('AB');
    await group.recover(chen);
    await group.lead(bo);
    await group.call(ana, 'bin.restore', { note });
    for (let count = 0; count < 12; count++) await group.create(ana, 'Filler', '');
    await group.arrange('ABC');
    await group.rejoin(chen);
    expect(textsOn(ana)).toContain('Plan');
  });

  it('his pin arrives although an interrupted merge has used its sequence number', async () => {
    const { group, note } = await open();
    const [ana, , chen] = group.laptops;
    await group.lead(chen);
    group.office.arrange('AB');
    await group.untilLogged(chen, () => chen.call('notes.pin', { note, pinned: true }));
    await group.arrange('AB');
    await group.recover(chen);
    // Carrying over this closed thread takes the number that the pin had.
    const thread = `{==Plan==}${writeComment({ name: 'Chen', time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, 'Why?')}`;
    await group.replace(chen, note, 'Plan', thread);
    await group.replace(chen, note, thread, 'Plan');
    await group.arrange('ABC');
    await group.beginRejoin(chen);
    await group.until('the thread has arrived', () => (notesOn(ana).find(note)?.closedThreads ?? []).length > 0, 1);
    expect(notesOn(ana).summary(note)?.pinned).toBe(false);
    await group.restart(chen, async () => {
      await group.arrange();
      await group.recover(ana);
      await group.arrange('AC');
    });
    await group.rejoined(chen);
    expect(notesOn(ana).summary(note)?.pinned).toBe(true);
  });
});

describe('When Ana and Chen have logged a command without committing it, and Bo recovers without it', () => {
  async function split(method: 'notes.pin' | 'notes.delete') {
    const group = await SplitGroup.open({ laptops: 5 });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote('Plan');
    await group.lead(ana);
    group.office.arrange('AC');
    await group.untilLogged(chen, () =>
      method === 'notes.pin' ? ana.call(method, { note, pinned: true }) : ana.call(method, { note }),
    );
    await group.arrange();
    await group.recover(bo);
    await group.arrange('BC');
    await group.rejoin(chen);
    await group.arrange();
    return { group, note };
  }

  it("the pin that Chen brought to Bo's epoch does not override Ana's later unpin", async () => {
    const { group, note } = await split('notes.pin');
    const [ana, bo] = group.laptops;
    expect(notesOn(bo).summary(note)?.pinned).toBe(true);
    await group.recover(ana);
    await group.call(ana, 'notes.pin', { note, pinned: false });
    // Neither Ana's log nor her sequence numbers show the unpin after this.
    await group.replace(ana, note, 'Plan', 'Our plan');
    await group.compact(ana);
    await group.restart(ana);
    await group.arrange('AB');
    await group.rejoin(bo);
    expect(notesOn(ana).summary(note)?.pinned).toBe(false);
  });

  it('Ana does not repeat the deletion that Chen brought and Bo undid', async () => {
    const { group, note } = await split('notes.delete');
    const [ana, bo] = group.laptops;
    await group.recover(ana);
    await group.arrange('BC');
    await group.call(bo, 'bin.restore', { note });
    await group.arrange('ABC');
    await group.rejoin(ana);
    expect(textsOn(bo)).toEqual(['Plan']);
  });
});
