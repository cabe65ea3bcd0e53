/** A laptop running 0.4 holds its group at feature level 3, which does not store merge warnings. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { supportedFeatureLevel } from '../../../src/notes/feature-levels.ts';
import { Laptops } from '../../member/support/harness.ts';
import { readText, writeNote } from '../../member/support/notes.ts';
import { waitForDraft } from '../../member/support/wait-for-draft.ts';
import { describeReleases } from './chosen-releases.ts';
import { buildTimeoutMs, memberOfRelease, UpdatingGroup } from './updating-group.ts';

const laptops = new Laptops();
let group: UpdatingGroup<'Ana' | 'Bo' | 'Chen'>;

afterAll(() => laptops.close());

describeReleases(['0.4'], 'Merge warnings in a group with a laptop running %s', (release) => {
  beforeAll(async () => void (group = new UpdatingGroup(laptops, await memberOfRelease(release))), buildTimeoutMs);

  it('a mixed-version group keeps both changes and the merge notice, and the old release is locked out once the feature level rises', async () => {
    await group.create(['Ana', 'Bo', 'Chen']);
    await group.on('Ana').call('setVotes', { votes: 'keep' });
    const note = await writeNote(group.on('Ana'), 'Rules', 'The gate may be opened.');
    await readText(group.on('Bo'), note);

    await group.stop('Ana', 'Chen');
    await group.on('Bo').call('notes.edit', { note, splices: [{ from: 13, to: 13, insert: 'not ' }] });
    await waitForDraft(group.on('Bo'), note);
    await group.stop('Bo');
    await group.start('Ana', 'present');
    await group.on('Ana').call('notes.edit', { note, splices: [{ from: 16, to: 22, insert: 'kept shut' }] });
    await waitForDraft(group.on('Ana'), note);
    await group.start('Bo', 'released');
    for (const member of group.running) {
      await expect.poll(() => readText(member, note)).toBe('The gate may not be kept shut.');
      await expect.poll(() => member.notices).toContainEqual(expect.objectContaining({ type: 'check-merge', note }));
    }
    expect(await group.on('Ana').call('doubts.list', {})).toEqual({ doubts: [], total: 0 });
    await group.expectSameDigests();

    await group.stop('Bo');
    for (const name of ['Bo', 'Chen'] as const) await group.start(name, 'present');
    await group.expectLevel('Bo', supportedFeatureLevel, []);
    await group.stop('Bo');
    await expect(group.start('Bo', 'released')).rejects.toThrow('Update Raftpad');
  });
});
