/** Bo runs 0.4, which does not know about other laptops' links, or report when its cursor is on their tags. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { step } from '../../support/story.ts';
import { Laptops } from '../../member/support/harness.ts';
import { readText, writeNote } from '../../member/support/notes.ts';
import { VisitorClient } from '../../member/support/visitor-client.ts';
import { insertion, share } from '../../member/visitors/support.ts';
import { describeReleases } from './chosen-releases.ts';
import { buildTimeoutMs, memberOfRelease, UpdatingGroup } from './updating-group.ts';

const laptops = new Laptops();
let group: UpdatingGroup<'Ana' | 'Bo'>;

afterAll(() => laptops.close());

describeReleases(['0.4'], 'Shared tags in a group with a laptop running %s', (release) => {
  beforeAll(async () => void (group = new UpdatingGroup(laptops, await memberOfRelease(release))), buildTimeoutMs);

  it('typing #workshop on an older laptop does not share the note as #work, but a completed tag does', async () => {
    await group.create(['Ana', 'Bo']);
    await group.on('Ana').call('setVotes', { votes: 'keep' });
    await share(group.on('Ana'), { type: 'tag', tag: 'work' }, 'read');
    const offer = await writeNote(group.on('Ana'), 'Offer', '#work');
    await group.stop('Ana');
    await group.start('Ana', 'present');
    await group.expectLevel('Ana', 3, ['Bo']);
    const [ana, bo] = [group.on('Ana'), group.on('Bo')];
    const link = async () => (await ana.call('visits.list', {})).visits[0]!;
    const mia = await VisitorClient.enter((await link()).urls[0]!);
    expect((await mia.call('notes.list', {})).notes).toMatchObject([{ note: offer }]);
    const [salaries, plan] = [await writeNote(ana, 'Salaries', '71,000 '), await writeNote(ana, 'Plan', 'Tents ')];

    async function type(note: string, letters: string): Promise<void> {
      await readText(bo, note);
      for (const letter of letters) {
        const state = await bo.call('notes.open', { note });
        const { epoch, version, text } = state;
        await bo.call('presence.show', { selection: { note, epoch, version, anchor: text.length, head: text.length } });
        await bo.call('notes.push', insertion(state, text.length, letter));
      }
    }

    await step('a half-typed tag remains unshared, even once a tag added later has been shared', async () => {
      await type(salaries, '#work');
      await expect.poll(async () => (await link()).waiting).toEqual([salaries]);
      // A script on an older laptop has no cursor, and its tag waits like a typed one.
      await bo.call('tags.add', { tag: 'work', notes: [plan] });
      await expect.poll(() => JSON.stringify(mia.events('notes')), { timeout: 60_000 }).toContain(plan);
      expect((await link()).waiting).toEqual([salaries]);
      await type(salaries, 'shop ');
      await expect.poll(link).not.toHaveProperty('waiting');
      expect(JSON.stringify(mia.messages)).not.toMatch(/Salaries|71,000/);
    });

    await step("a tag that Bo's laptop does not recognise needs confirmation", async () => {
      await share(ana, { type: 'tag', tag: 'guest' });
      const notes = [await writeNote(bo, 'Complaints', '---\ntags: guest complaints\n---\n')];
      await expect.poll(link).toMatchObject({ notes: [], held: notes });
      await ana.call('visits.shareNow', { notes });
      expect(await link()).toMatchObject({ notes });
    });

    await step('Ana can see which tag Bo is sharing', async () => {
      await share(bo, { type: 'tag', tag: 'client' });
      const elsewhere = async () => (await ana.call('visits.list', {})).elsewhere;
      await expect.poll(elsewhere).toMatchObject([{ host: { name: 'Bo' }, scope: { tag: 'client' }, access: null }]);
      await expect(ana.call('tags.rename', { tag: 'workshop', to: 'client' })).rejects.toMatchObject({
        code: 'shares-more',
      });
    });
  });
});
