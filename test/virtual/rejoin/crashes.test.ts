/** A laptop crashes during a rejoin, and starts again out of reach of the others. The rejoin must still end the same way. */
import { describe, expect, it } from 'vitest';
import { isThorough } from '../../support/thorough.ts';
import type { Laptop } from '../support/laptop.ts';
import { clusterOf, notesOn, phaseOf, SplitGroup, textsOn } from './split-group.ts';

/** Chen continues alone, and then either Ana follows him or he returns to her and Bo. Both sides have compacted their logs. */
async function beforeRejoinOf(name: string, seed = 1) {
  const group = await SplitGroup.open({ laptops: 3, seed });
  const [ana, , chen] = group.laptops;
  const [rejoiner, other, room] = name === 'Ana' ? [ana, chen, 'AC'] : [chen, ana, 'ABC'];
  const note = await group.office.createNote('Bring a tent.\n\nOn Monday.');
  const binned = await group.create(ana, 'Binned', 'Old');
  await group.arrange('AB');
  await group.recover(chen);
  await group.replace(chen, note, 'tent', 'tent and a rope');
  await group.compact(chen);
  await group.compact(ana);
  if (rejoiner === ana) await group.arrange();
  await group.replace(ana, note, 'Monday', 'Friday');
  await group.create(rejoiner, 'New', 'New');
  await group.call(rejoiner, 'notes.delete', { note: binned });
  await group.arrange(room);
  return { group, note, rejoiner, other, room, ownText: await group.read(rejoiner, note) };
}

type Scene = Awaited<ReturnType<typeof beforeRejoinOf>>;

async function restartAndFinish(scene: Scene, crashed: Laptop, awayMs: number): Promise<void> {
  const { group, note, rejoiner, other, room, ownText } = scene;
  const { office } = group;
  office.arrange(room.replace(crashed.name.charAt(0), ''));
  await office.time.finish(crashed.start());
  await office.time.pass(awayMs);
  const { phase } = rejoiner.member.status();
  if (phase.type === 'rejoining' && phase.copy !== undefined)
    expect((await group.call(rejoiner, 'copies.read', { copy: phase.copy, note })).text).toBe(ownText);

  await group.arrange(room);
  if (phaseOf(rejoiner) === 'member' && clusterOf(rejoiner).elsewhere.length > 0) await group.beginRejoin(rejoiner);
  // A member that restarts between the two steps of a readmission forgets the request, and so has to ask for approval.
  const isAsked = () => other === crashed && other.member.status().joinRequests.length > 0;
  await group.until('the rejoin ends or needs approval', () => phaseOf(rejoiner) === 'member' || isAsked());
  if (isAsked()) await group.call(other, 'approve', { members: [rejoiner.member.self] });
  await group.rejoined(rejoiner);
  expect(textsOn(other)).toEqual(['Bring a tent and a rope.\n\nOn Friday.', 'New']);
  expect(notesOn(other).deletedNotes()).toMatchObject([{ title: 'Binned' }]);
  expect(group.copies()).toEqual([]);
}

it.each(['outbox', 'snapshots', 'log'])('a rejoin survives a crash just before %s/ is archived', async (folder) => {
  const scene = await beforeRejoinOf('Chen');
  const { group, rejoiner } = scene;
  const { disk } = rejoiner;
  const rename = disk.rename.bind(disk);
  disk.rename = async (from, to) => (from === `/data/${folder}` ? disk.die() : await rename(from, to));
  await group.beginRejoin(rejoiner);
  await group.until('the crash', () => disk.isDead);
  disk.rename = rename;
  rejoiner.crash();
  await restartAndFinish(scene, rejoiner, 3_000);
});

describe.each(['Ana', 'Chen'])('when %s rejoins', (name) => {
  const stride = isThorough ? 1 : 23;

  it.each(['that laptop', 'a colleague'])(
    'a crash of %s partway through loses nothing',
    async (who) => {
      for (let operations = 0; ; operations += stride) {
        const scene = await beforeRejoinOf(name, operations);
        const { group, rejoiner, other } = scene;
        const crashed = who === 'that laptop' ? rejoiner : other;
        crashed.disk.dieAfter(operations);
        let hasBegun = false;
        void rejoiner.call('rejoin', { epoch: clusterOf(rejoiner).elsewhere[0]!.epoch }).then(
          () => (hasBegun = true),
          () => undefined,
        );
        await group.until('the end', () => crashed.disk.isDead || (hasBegun && phaseOf(rejoiner) === 'member'));
        if (!crashed.disk.isDead) return expect(operations).toBeGreaterThan(20);
        if (operations % 2 === 0) crashed.crash();
        else crashed.cutPower();
        // A rejoin counts as stranded after 15 s.
        await restartAndFinish(scene, crashed, operations % 3 === 0 ? 20_000 : 3_000).catch((cause: unknown) => {
          throw new Error(`After ${operations} operations`, { cause });
        });
        await group.office.close();
      }
    },
    600_000,
  );
});
