/** A laptop of release 0.6 holds its group at feature level 5, which records no closed threads. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { supportedFeatureLevel } from '../../../src/notes/feature-levels.ts';
import { Laptops } from '../../member/support/harness.ts';
import { readText, writeNote } from '../../member/support/notes.ts';
import { describeReleases } from './chosen-releases.ts';
import { buildTimeoutMs, memberOfRelease, UpdatingGroup } from './updating-group.ts';

const laptops = new Laptops();
let group: UpdatingGroup<'Ana' | 'Bo'>;

afterAll(() => laptops.close());

describeReleases(['0.6'], 'Closing threads in a group with a laptop running %s', (release) => {
  beforeAll(async () => void (group = new UpdatingGroup(laptops, await memberOfRelease(release))), buildTimeoutMs);

  it('suggestions work as before, and those made on that release are recorded once all laptops have updated', async () => {
    await group.create(['Ana', 'Bo']);
    const note = await writeNote(group.on('Bo'), 'Plan', 'Tea at nine');
    const suggest = async (from: number, to: number, insert: string) =>
      (await group.on('Bo').call('suggestions.add', { note, from, to, insert, committed: true })).suggestion;
    const [first, second] = [await suggest(7, 11, 'ten'), await suggest(0, 3, 'Coffee')];
    await group.stop('Ana');
    await group.start('Ana', 'present');
    const ana = group.on('Ana');
    await readText(ana, note);
    await ana.call('suggestions.accept', { note, suggestion: first, committed: true });
    expect(await readText(group.on('Bo'), note)).toMatch(/ at ten$/);
    await group.expectSameDigests();

    await group.stop('Bo');
    await group.start('Bo', 'present');
    await group.expectLevel('Ana', supportedFeatureLevel, []);
    await ana.call('suggestions.reject', { note, suggestion: second, committed: true });
    expect((await ana.call('threads.closed', { note })).threads).toMatchObject([
      { outcome: 'rejected', passage: 'Tea' },
    ]);
  });
});
