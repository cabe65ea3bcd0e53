import { describe, expect, it, vi } from 'vitest';
import { derivedNoteId } from '../../../src/notebook/editing/notes-driver.ts';
import { Reader } from './reader.ts';
import { ReturningTag } from './returning-tag.ts';
import { setUpSharedTag } from './scene.ts';

describe.each([{ type: 'tag', tag: 'work' }, { type: 'all' }] as const)('a link with the scope $type', (scope) => {
  it('needs confirmation to share a note that was deleted before the link existed and then restored by a merge', async () => {
    const { office, time, ana, chen, mia, call, restart } = await setUpSharedTag();
    const tender = await time.finish(ReturningTag.prepare(office, 'bin', ana, 'We would take 9,000.'));
    const { visit } = await call(ana, 'visits.create', { scope });
    await restart(ana);
    const noor = new Reader(ana, visit, 'Noor');
    await time.finish(noor.connect());
    await time.finish(tender.meet());
    await time.pass(30_000);
    // Mia's link predates the deletion.
    expect([mia.hasSeen('9,000'), noor.hasSeen('Tender')]).toEqual([true, false]);
    const notes = [tender.note];
    expect((await call(chen, 'visits.list', {})).elsewhere![1]).toMatchObject({ waiting: notes, held: notes });

    expect(await call(chen, 'visits.shareNow', { notes })).toEqual({ shared: notes });
    await time.pass(1_000);
    expect(noor.hasSeen('9,000')).toBe(true);
    expect((await call(ana, 'visits.list', {})).visits[0]).not.toHaveProperty('held');
  });

  it.each(['before', 'after'])(
    'withholds a note that 0.9 rescues if the bin is emptied %s the link is created',
    async (when) => {
      const { time, ana, bo, mia, offer, call, restart } = await setUpSharedTag();
      await call(ana, 'notes.delete', { note: offer });
      const invite = async () => new Reader(ana, (await call(ana, 'visits.create', { scope })).visit, 'Noor');
      if (when === 'before') await call(ana, 'bin.erase', { notes: [offer] });
      const noor = await invite();
      if (when === 'after') await call(ana, 'bin.erase', { notes: [offer] });
      await time.pass(1_000);
      for (const laptop of [ana, bo]) await restart(laptop);
      await time.finish(noor.connect());
      const note = derivedNoteId(offer);
      const { documents } = bo.member.lifecycle.requireNotes().parts;
      await time.finish(documents.create(note, 'Tender', 5_000));
      await time.finish(documents.edit(note, [{ from: 0, to: 0, insert: 'We offer 13,000 #work' }], 5_000));
      await time.pass(30_000);
      const latecomer = await invite();
      await time.finish(latecomer.connect());
      expect([mia, noor, latecomer].map(({ titles }) => titles.includes('Tender'))).toEqual([true, false, true]);
      expect(noor.hasSeen('Tender')).toBe(false);

      await call(bo, 'visits.shareNow', { notes: [note] });
      await time.pass(1_000);
      expect(noor.hasSeen('13,000')).toBe(true);
    },
  );

  it.each(['the host alone', 'an older laptop'])('shares a note that someone restores on %s', async (where) => {
    const { office, time, ana, bo, offer, call } = await setUpSharedTag();
    await call(ana, 'notes.delete', { note: offer });
    const noor = new Reader(ana, (await call(ana, 'visits.create', { scope })).visit, 'Noor');
    await time.finish(noor.connect());
    const isAlone = where === 'the host alone';
    if (isAlone) office.arrange('BC');
    else vi.spyOn(bo.member.lifecycle.requireNotes().parts.sharing.ownEdits, 'edited').mockReturnValue();
    await call(isAlone ? ana : bo, 'bin.restore', { note: offer, timeoutMs: 100 });
    await time.pass(isAlone ? 1_000 : 13_000);
    expect(noor.titles).toContain('Offer');
  });
});
