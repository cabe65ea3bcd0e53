/** Two versions may merge by different rules. Each must accept the other's merges, and build on them. */
import { afterEach, beforeAll, expect, it } from 'vitest';
import { Laptops } from '../../member/support/harness.ts';
import { expectSameNotes, readText, writeNote } from '../../member/support/notes.ts';
import { waitForDraft } from '../../member/support/wait-for-draft.ts';
import { step, story } from '../../support/story.ts';
import { describeReleases, previousRelease } from './chosen-releases.ts';
import { buildTimeoutMs, memberOfRelease, UpdatingGroup, type Version } from './updating-group.ts';

type Name = 'Ana' | 'Bo' | 'Chen';

const base = 'The hut costs 80.\nWe meet at nine. We are back on Sunday. Bring gas.\nWe go north.\nRope\nMap\nEnd';

const laptops = new Laptops();
afterEach(() => laptops.close());

describeReleases([previousRelease], 'Drafts in a group with laptops running %s', (release) => {
  let bundle: string;
  beforeAll(async () => void (bundle = await memberOfRelease(release)), buildTimeoutMs);

  it.each<[Version, Version]>([
    ['released', 'present'],
    ['present', 'released'],
  ])('the %s version merges first, and the %s one merges the result again', story, async (first, second) => {
    const group = new UpdatingGroup<Name>(laptops, bundle);
    await group.create(['Ana', 'Bo', 'Chen']);
    await group.on('Ana').call('setVotes', { votes: 'keep' });
    const note = await writeNote(group.on('Ana'), 'Plan', base);
    for (const member of group.running) await readText(member, note);
    await group.stop('Ana', 'Bo', 'Chen');

    async function writeAlone(name: Name, version: Version, words: Record<string, string>): Promise<void> {
      await group.start(name, version);
      const member = group.on(name);
      for (const [word, insert] of Object.entries(words)) {
        const from = (await member.call('notes.read', { note, local: true })).text.indexOf(word);
        await member.call('notes.edit', { note, splices: [{ from, to: from + word.length, insert }] });
      }
      await waitForDraft(member, note);
      await group.stop(name);
    }

    async function expectEverywhere(meeting: string, list: string): Promise<void> {
      const text = `The inn costs 95.\n${meeting}\nWe go south.\n> Bo\n> We go west.\n\n${list}\nEnd`;
      for (const member of group.running) {
        await expect.poll(async () => (await readText(member, note)).replace(/\*\*Bo · .*/, 'Bo')).toBe(text);
        const { doubts } = await member.call('doubts.list', { note });
        expect(doubts).toMatchObject([{ text: 'The inn costs 95.' }]);
      }
    }

    await step('each laptop writes a draft', async () => {
      await writeAlone('Ana', first, { hut: 'inn', nine: 'ten', north: 'south' });
      await writeAlone('Bo', second, { '80': '95', Sunday: 'Monday', north: 'west' });
      await writeAlone('Chen', first, { gas: 'wood', 'Map\n': '' });
    });

    // Any running laptop may perform the merge, so they must all run the same version.
    await step("the first version merges Ana's and Bo's drafts", async () => {
      await Promise.all([group.start('Ana', first), group.start('Bo', first)]);
      await expectEverywhere('We meet at ten. We are back on Monday. Bring gas.', 'Rope\nMap');
      await group.stop('Ana', 'Bo');
    });

    await step("the second version merges Chen's draft", async () => {
      await Promise.all([group.start('Bo', second), group.start('Chen', second)]);
      await expectEverywhere('We meet at ten. We are back on Monday. Bring wood.', 'Rope');
    });

    await step('Ana syncs another draft with laptops running the other version', async () => {
      await group.stop('Bo', 'Chen');
      await writeAlone('Ana', first, { Rope: 'Rope, 20 m' });
      await Promise.all([group.start('Ana', first), group.start('Bo', second), group.start('Chen', second)]);
      await expectEverywhere('We meet at ten. We are back on Monday. Bring wood.', 'Rope, 20 m');
      await group.expectSameDigests();
      await expectSameNotes(group.running);
    });
  });
});
