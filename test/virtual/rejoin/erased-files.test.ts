import { describe, expect, it } from 'vitest';
import { identifyFile } from '../../../src/notebook/attachments/identify-image.ts';
import { SplitGroup } from './split-group.ts';

describe('the file of a note that is erased after a recovery', () => {
  /** Only Chen has the file. He recovers alone and erases its note, and Ana has linked to it from another one. */
  async function erase() {
    const content = Buffer.from('An offer');
    const file = await identifyFile(content, 'Offer.pdf');
    const link = `[Offer](attachments/${file.name})`;
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, , chen] = group.laptops;
    const note = await group.office.createNote('Offer');
    await group.arrange('AB');
    await group.replace(ana, note, 'Offer', link);
    await group.recover(chen);
    await group.office.time.finish(chen.member.lifecycle.requireCluster().parts.attachmentStore.add(content, file));
    await group.purge(chen, await group.create(chen, 'Offers', link));
    await group.office.time.pass(15_000);
    return { group, name: file.name, isKept: () => chen.disk.paths().includes(`/data/attachments/${file.name}`) };
  }

  it('is kept for a laptop that was left out, until that one has merged its notes', async () => {
    const { group, name, isKept } = await erase();
    const [ana, bo, chen] = group.laptops;
    const { freeing } = await group.call(chen, 'files.space', {});
    expect(freeing?.awaited.map((laptop) => laptop.name).sort()).toEqual(['Ana', 'Bo']);
    await group.remove(chen, bo);
    await group.arrange('AC');
    await group.beginRejoin(ana);
    const { epoch } = chen.member.lifecycle.requireCluster().parts.recovery;
    const partsOfAna = () => ana.member.lifecycle.cluster?.parts;
    await group.until('Ana is admitted', () => partsOfAna()?.recovery.epoch === epoch, 1);
    const answer = partsOfAna()!.attachments.release.answer(chen.member.self, {
      names: [name],
      index: 0,
      waivedIndex: 0,
    });
    expect(await group.office.time.finish(answer)).toBeNull();
    await group.rejoined(ana);
    await group.office.time.pass(15_000);
    expect(isKept()).toBe(true);
  });

  it('is freed once the laptops that were left out are blocked', async () => {
    const { group, isKept } = await erase();
    const [ana, bo, chen] = group.laptops;
    expect(isKept()).toBe(true);
    for (const laptop of [ana, bo]) await group.remove(chen, laptop);
    await group.office.time.pass(1_000);
    expect(isKept()).toBe(false);
  });
});
