/** The previous release syncs with the current version, whichever of them leads. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { idOf, Laptops } from '../../support/members/harness.ts';
import { expectSameNotes, longTimeout, notesOf, writeNote } from '../../support/members/notes.ts';
import { step } from '../../support/story.ts';
import { previousRelease } from './chosen-releases.ts';
import { buildTimeoutMs, memberOfRelease, UpdatingGroup, type Version } from './updating-group.ts';

const versions = { Ana: 'present', Bo: 'present', Chen: 'released' } as const satisfies Record<string, Version>;
const names = ['Ana', 'Bo', 'Chen'] as const;
type Name = (typeof names)[number];

const laptops = new Laptops();
afterAll(() => laptops.close());

let group: UpdatingGroup<Name>;
beforeAll(async () => {
  group = new UpdatingGroup(laptops, await memberOfRelease(previousRelease));
}, buildTimeoutMs);

it(`two updated laptops write with one on ${previousRelease}`, { timeout: 300_000 }, async () => {
  await group.create(names);
  await group.kill('Ana', 'Bo');
  for (const name of ['Ana', 'Bo'] as const) await group.start(name, 'present');
  await group.settle(...names);
  const note = await writeNote(group.on('Ana'), 'Plan', 'Kit\n');
  const written: string[] = [];
  const writeTogether = async (writers: readonly Name[], rounds: number): Promise<void> => {
    await group.settle(...writers);
    for (let round = 0; round < rounds; round += 1) {
      const edits = writers.map(async (name) => {
        const line = `- ${name} takes item ${written.length}`;
        written.push(line);
        const splices = [{ from: 0, to: 0, insert: `${line}\n` }];
        await group.on(name).call('notes.edit', { note, splices, committed: true, ...longTimeout });
      });
      await Promise.all(edits);
    }
  };

  // Ana keeps her whole log, so she would send entries instead of a snapshot.
  for (const [leader, absent] of [
    ['Bo', 'Chen'],
    ['Chen', 'Bo'],
  ] as const) {
    await step(`${leader} leads, and everyone writes`, async () => {
      await makeLeader(leader);
      await writeTogether(names, 3);
    });

    await step(`${absent} catches up from ${leader}'s snapshot`, async () => {
      await group.kill(absent);
      const { lastIndex } = await group.clusterOn(leader);
      while ((await group.clusterOn(leader)).snapshotIndex <= lastIndex + 50) await writeTogether(['Ana', leader], 5);
      await makeLeader(leader);
      await group.start(absent, versions[absent]);
      await group.settle(...names);
      await expect
        .poll(async () => (await group.on(absent).call('metrics', {})).snapshots.installed)
        .toBeGreaterThan(0);
      await group.expectAgreement(...names);
    });
  }

  await step('Chen crashes while leading, and the others elect a leader', async () => {
    await makeLeader('Chen');
    await group.kill('Chen');
    await writeTogether(['Ana', 'Bo'], 2);
    await group.start('Chen', 'released');
    await writeTogether(names, 2);
  });

  await group.expectAgreement(...names);
  await expectSameNotes(names.map((name) => group.on(name)));
  const [[, text]] = (await notesOf(group.on('Chen'))) as [[string, string]];
  expect(text.trimEnd().split('\n').sort()).toEqual([...written, 'Kit'].sort());
});

async function makeLeader(name: Name): Promise<void> {
  const member = group.on(name);
  await group.settle(name);
  if ((await group.clusterOn(name)).role !== 'leader')
    await member.call('handOver', { to: idOf(member), ...longTimeout });
  await member.until('it leads', ({ cluster }) => cluster?.role === 'leader', 60_000);
}
