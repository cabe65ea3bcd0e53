/** Release 0.9 knows only laptops, and syncs with the current version. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { idOf, Laptops } from '../../support/members/harness.ts';
import { expectSameNotes, longTimeout, writeNote } from '../../support/members/notes.ts';
import { buildTimeoutMs, memberOfRelease, UpdatingGroup } from './updating-group.ts';

const laptops = new Laptops();
afterAll(() => laptops.close());

let bundle: string;
beforeAll(async () => void (bundle = await memberOfRelease('0.9')), buildTimeoutMs);

it("a person's two laptops count each other while a colleague stays on 0.9", { timeout: 300_000 }, async () => {
  const names = ['Ana', 'Bo', 'Travel'] as const;
  const group = new UpdatingGroup<(typeof names)[number]>(laptops, bundle);
  await group.create(names);
  await group.kill('Ana', 'Travel');
  for (const name of ['Ana', 'Travel'] as const) await group.start(name, 'present');
  await group.settle(...names);
  const [desk, bo, travel] = [group.on('Ana'), group.on('Bo'), group.on('Travel')];
  await travel.call('setName', { name: 'Ana' });
  for (const [asked, about] of [
    [desk, travel],
    [travel, desk],
  ] as const) {
    await asked.until('it is asked', ({ cluster }) => cluster?.namesakes?.[0]?.state === 'unanswered');
    await asked.call('setOwnLaptop', { member: idOf(about), isMine: true });
  }

  const note = await writeNote(desk, 'Minutes', 'We meet on Monday.\n\n- [ ] @Ana books the room');
  await group.settle(...names);
  expect((await travel.call('inbox.list', {})).tasks.lines).toMatchObject([{ isNew: false }]);
  await bo.call('suggestions.add', { note, from: 11, to: 17, insert: 'Friday', ...longTimeout });
  await expect
    .poll(async () => (await travel.call('inbox.list', {})).mentions.lines)
    .toMatchObject([{ onMyText: 'suggestion', isNew: true }]);

  const scratch = await writeNote(desk, 'Scratch', 'Rope');
  await group.settle(...names);
  await travel.call('notes.delete', { note: scratch, ...longTimeout });
  expect(await travel.call('bin.empty', longTimeout)).toMatchObject({ erased: 1, kept: 0 });
  await expect
    .poll(async () => (await desk.call('inbox.list', {})).deletions.lines)
    .toMatchObject([{ type: 'erased', isOwn: true, isNew: false }]);

  await expectSameNotes([desk, bo, travel]);
  await group.expectAgreement(...names);
});
