import { expect, it } from 'vitest';
import { wasLeftBehind } from '../../../src/api/cluster/left-behind.ts';
import { defaultSnapshotPolicy } from '../../../src/member/disk/snapshots.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { seeds } from '../../seeded-random.ts';
import type { Laptop } from '../support/laptop.ts';
import { CommitLedger } from './commit-ledger.ts';
import { clusterOf, membersOn, notesOn, phaseOf, SplitGroup, textsOn } from './split-group.ts';

const shapes = [
  'the traveller returns',
  'the team follows',
  'the team has no majority',
  'both have recovered',
] as const;

/** One side's changes to one note. */
interface Work {
  readonly words: string[];
  end: 'kept' | 'deleted' | 'purged';
}

it.each(seeds(Number(process.env['RAFTPAD_RUNS'] ?? 4)))(
  'seed %i: a rejoin keeps both sides’ work, widens no access, and restores no purged note',
  async (seed) => {
    const random = new Random(seed);
    const shape = shapes[Math.abs(seed) % shapes.length]!;
    const snapshots = random.chance(0.5)
      ? defaultSnapshotPolicy
      : { ...defaultSnapshotPolicy, everyEntries: 15, trailingEntries: 3 };
    const group = await SplitGroup.open({ laptops: 5, seed, snapshots });
    const ledger = new CommitLedger();
    const [ana, bo, chen, dee, eva] = group.laptops;
    const notes: string[] = [];
    for (let i = 0; i < 6; i++)
      notes.push(await group.office.createNote(`original${i}\n\nfirst:\n\nsecond:\n\nthird:\n`));

    await group.arrange(shape === 'the traveller returns' || shape === 'the team follows' ? 'ABD' : 'AB');
    await group.recover(chen);
    if (shape === 'both have recovered') await group.recover(ana);
    const ofTeam = await work(group, random, ana, notes);
    const ofChen = await work(group, random, chen, notes);
    await group.remove(random.pick([ana, chen].filter((laptop) => clusterOf(laptop).writable)), eva);
    for (const laptop of group.laptops) ledger.check(laptop);

    await group.arrange('ABCD');
    const [stayer, leavers] = shape === 'the traveller returns' ? [ana, [chen]] : [chen, [ana, bo, dee]];
    if (stayer === ana) expect([ana, chen].map(({ member }) => wasLeftBehind(member.status()))).toEqual([false, true]);
    for (const leaver of leavers) {
      await rejoinWithCrashes(group, random, leaver, stayer);
      for (const laptop of group.laptops) ledger.check(laptop);
    }

    await group.arrange('ABCDE');
    const [offer] = eva.member.status().cluster?.elsewhere ?? [];
    if (offer !== undefined) await group.call(eva, 'rejoin', { epoch: offer.epoch, merge: true });
    await group.arrange('ABCDE');
    expect(membersOn(stayer)).toEqual(['Ana', 'Bo', 'Chen', 'Dee']);
    for (const laptop of group.laptops) ledger.check(laptop);
    for (const leaver of leavers) expect(textsOn(leaver)).toEqual(textsOn(stayer));
    for (const [i, note] of notes.entries())
      expectOutcome(group, stayer, note, `original${i}`, [ofTeam[i]!, ofChen[i]!]);
  },
);

async function work(group: SplitGroup, random: Random, laptop: Laptop, notes: readonly string[]): Promise<Work[]> {
  const done = notes.map((): Work => ({ words: [], end: 'kept' }));
  for (let step = 0; step < 9; step++) {
    const i = random.below(notes.length);
    const [note, ofNote] = [notes[i]!, done[i]!];
    if (ofNote.end !== 'kept') continue;
    if (random.chance(0.65)) {
      const [line, word] = [random.pick(['first:', 'second:', 'third:']), `${laptop.name}${step}`];
      await group.replace(laptop, note, line, line + random.pick([' ', '\n']) + word);
      ofNote.words.push(word);
      continue;
    }
    await group.call(laptop, 'notes.delete', { note });
    ofNote.end = 'deleted';
    if (!clusterOf(laptop).writable || random.chance(0.5)) continue;
    await group.call(laptop, 'bin.empty', {});
    for (const each of done) if (each.end === 'deleted') each.end = 'purged';
  }
  return done;
}

async function rejoinWithCrashes(group: SplitGroup, random: Random, leaver: Laptop, stayer: Laptop): Promise<void> {
  const { time } = group.office;
  const { epoch } = stayer.member.lifecycle.requireCluster().parts.recovery;
  const isMerging = () => leaver.member.lifecycle.cluster?.hasFinalRole() === true;
  await group.until('the epoch is offered', () => clusterOf(leaver).elsewhere.some((each) => each.epoch === epoch));
  await group.call(leaver, 'rejoin', { epoch, merge: true });
  for (let crashes = random.below(4); crashes > 0; crashes--) {
    if (random.chance(0.6)) await group.until('the merge begins', isMerging, 10);
    await time.pass(random.below(300));
    leaver.cutPower();
    await time.finish(leaver.start());
  }
  const proposed = () => clusterOf(stayer).proposedRemovals ?? [];
  await group.until('the rejoin ends or asks', () => phaseOf(leaver) === 'member' || proposed().length > 0);
  for (const { member } of proposed()) await group.call(stayer, 'remove', { members: [member], timeoutMs: 60_000 });
  await group.rejoined(leaver);
}

function expectOutcome(
  group: SplitGroup,
  stayer: Laptop,
  note: string,
  original: string,
  sides: readonly Work[],
): void {
  const state = notesOn(stayer);
  const shown = textsOn(stayer).join('\n');
  const recovered = group.laptops
    .flatMap(({ member }) => member.foundTexts.list().map(({ excerpt }) => excerpt))
    .join();
  const binned = state
    .deletedNotes()
    .map((each) => state.deletedDocument(each.note)?.text.toString())
    .join();
  const wordsOf = (end: Work['end']) => sides.flatMap((side) => (side.end === end ? side.words : []));
  const isPurged = sides.some(({ end }) => end === 'purged');

  for (const word of wordsOf('kept')) {
    expect(shown + recovered).toContain(word);
    expect(shown.split(word).length - 1, `${word} in ${shown}`).toBeLessThanOrEqual(1);
  }
  for (const word of wordsOf('purged')) expect(shown + binned + recovered).not.toContain(word);
  if (!isPurged) for (const word of wordsOf('deleted')) expect(shown + binned + recovered).toContain(word);
  expect(state.purgedNotes().includes(note)).toBe(isPurged);
  const isNeeded = wordsOf('kept').length > 0 || sides.every(({ end }) => end === 'kept');
  if (isNeeded) expect(shown + recovered).toContain(original);
  else expect(isPurged ? shown + binned + recovered : shown).not.toContain(original);
}
