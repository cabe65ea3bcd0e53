/** Five laptops on an earlier release are updated one by one, while two of them have drafts that no majority has seen. */
import { afterEach, beforeAll, expect, it } from 'vitest';
import { supportedFeatureLevel } from '../../../src/notes/feature-levels.ts';
import { everyoneVotes, idOf, Laptops } from '../../member/support/harness.ts';
import { expectSameNotes, notesOf, readText, writeNote } from '../../member/support/notes.ts';
import { describeReleases, levelOf, previousRelease } from './chosen-releases.ts';
import { buildTimeoutMs, memberOfRelease, UpdatingGroup } from './updating-group.ts';

type Name = 'Ana' | 'Bo' | 'Chen' | 'Dee' | 'Eve';

const names: readonly Name[] = ['Ana', 'Bo', 'Chen', 'Dee', 'Eve'];
const laptops = new Laptops();
let group: UpdatingGroup<Name>;

afterEach(() => laptops.close());

describeReleases(['0.3', previousRelease], 'An update from %s with drafts', (release) => {
  beforeAll(async () => void (group = new UpdatingGroup(laptops, await memberOfRelease(release))), buildTimeoutMs);

  it('old and new laptops share drafts, and the update loses none', { timeout: 600_000 }, async () => {
    await group.create(names);
    await group.expectLevel('Ana', levelOf(release), []);
    await group.on('Ana').call('setVotes', { votes: 'keep' });
    const plan = await writeNote(group.on('Ana'), 'Plan', 'We leave on Monday at nine.\nTent\nRope\nGas\nMap\nEnd');
    for (const member of group.running) await readText(member, plan);

    // Ana and Bo write together without a majority.
    await group.stop('Chen', 'Dee', 'Eve');
    await replace('Ana', plan, 'Tent', 'Tent for two');
    const { note: diary } = await group.on('Bo').call('notes.create', { title: 'Diary' });
    await replace('Bo', diary, '', 'On the train');
    await expectShared(plan, 'We leave on Monday at nine.\nTent for two\nRope\nGas\nMap\nEnd');
    await expectShared(diary, 'On the train');

    // Each continues alone, still on the old release. Then Ana updates.
    await group.stop('Bo');
    await replace('Ana', plan, 'Monday', 'Friday');
    await expectDraft('Ana', plan, 'We leave on Friday at nine.\nTent for two\nRope\nGas\nMap\nEnd');
    await group.stop('Ana');
    await group.start('Bo', 'released');
    await replace('Bo', plan, 'nine', 'ten');
    await replace('Bo', plan, 'Gas\n', '');
    await expectDraft('Bo', plan, 'We leave on Monday at ten.\nTent for two\nRope\nMap\nEnd');
    await group.start('Ana', 'present');
    await expectShared(plan, 'We leave on Friday at ten.\nTent for two\nRope\nMap\nEnd');

    // The two versions write together, in both directions.
    await replace('Ana', plan, 'Rope', 'Rope, 20 m');
    await expectShared(plan, 'We leave on Friday at ten.\nTent for two\nRope, 20 m\nMap\nEnd');
    await replace('Bo', diary, 'train', 'train to Porto');
    await expectShared(diary, 'On the train to Porto');
    const { note: menu } = await group.on('Ana').call('notes.create', { title: 'Menu' });
    await replace('Ana', menu, '', 'Soup');
    await expectShared(menu, 'Soup');

    // Bo writes a last line that only his disk has.
    await group.stop('Ana');
    await replace('Bo', plan, 'End', 'Boots\nEnd');
    await expectDraft('Bo', plan, 'We leave on Friday at ten.\nTent for two\nRope, 20 m\nMap\nBoots\nEnd');
    await group.stop('Bo');

    // The majority changes the note too. Ana, now updated, proposes her drafts to a leader on the old release.
    for (const name of ['Chen', 'Dee', 'Eve'] as const) await group.start(name, 'released');
    await readText(group.on('Chen'), plan);
    await replace('Chen', plan, 'Map', 'Map of the coast');
    await untilNothingWaits();
    await group.start('Ana', 'present');
    const withoutBoots = 'We leave on Friday at ten.\nTent for two\nRope, 20 m\nMap of the coast\nEnd';
    await expect.poll(() => readText(group.on('Eve'), plan)).toBe(withoutBoots);
    await group.expectSameDigests();

    // Bo updates last, so his old-format draft reaches a group whose level may rise at any moment.
    for (const name of ['Chen', 'Dee', 'Eve'] as const) {
      await group.stop(name);
      await group.start(name, 'present');
      await readText(group.on(name), plan);
    }
    await group.start('Bo', 'present');
    await everyoneVotes(group.running);
    for (const name of names) await group.expectLevel(name, supportedFeatureLevel, []);
    await untilNothingWaits();
    await expect
      .poll(() => notesOf(group.on('Eve')))
      .toEqual([
        ['Diary', 'On the train to Porto'],
        ['Menu', 'Soup'],
        ['Plan', withoutBoots.replace('End', 'Boots\nEnd')],
      ]);
    await group.expectSameDigests();
    await expectSameNotes(group.running);
    for (const member of group.running) expect((await member.now()).foundTexts).toBe(0);
  });
});

/** Replaces the first occurrence in the local text, without waiting for a majority. */
async function replace(name: Name, note: string, old: string, insert: string): Promise<void> {
  const member = group.on(name);
  const from = (await member.call('notes.read', { note, local: true })).text.indexOf(old);
  await member.call('notes.edit', { note, splices: [{ from, to: from + old.length, insert }] });
}

/** Waits until a laptop has a draft with this text, and knows that `holders` have it on their disks. */
async function expectDraft(name: Name, note: string, text: string, holders: readonly Name[] = [name]): Promise<void> {
  const member = group.on(name);
  const draft = async () => {
    const line = (await member.call('notes.list', {})).notes.find((each) => each.note === note);
    if (line === undefined) return null;
    const local = await member.call('notes.read', { note, local: true });
    return { text: local.text, holders: holders.filter((each) => line.draftHolders?.includes(idOf(group.on(each)))) };
  };
  await expect.poll(draft, { message: `the draft of ${name}` }).toEqual({ text, holders });
}

async function expectShared(note: string, text: string): Promise<void> {
  for (const name of ['Ana', 'Bo'] as const) await expectDraft(name, note, text, ['Ana', 'Bo']);
}

async function untilNothingWaits(): Promise<void> {
  for (const member of group.running) await member.until('nothing waits', ({ waitingEdits }) => waitingEdits === 0);
}
