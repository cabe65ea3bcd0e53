/** Joining, removal, recovery and rejoining take many steps, and anything can happen between two of them. */
import { describe, expect, it } from 'vitest';
import { isMember } from '../../src/raft/configuration.ts';
import { readMemberFile } from '../../src/storage/identity/member-file.ts';
import { clusterOf, phaseOf, SplitGroup } from './rejoin/split-group.ts';
import type { Laptop } from './support/laptop.ts';
import { sampleStride } from '../support/thorough.ts';

describe('a joining laptop that disconnects before its notes arrive', () => {
  async function halfJoined() {
    const group = await SplitGroup.open({ laptops: 2 });
    const { office } = group;
    const [ana, bo] = group.laptops;
    await office.createNote('As discussed.\n'.repeat(30_000));
    office.network.bytesPerMs = 100;
    const chen = await group.addLaptop();
    await office.time.pass(1_000);
    await group.call(chen, 'joinByInvite', { link: (await group.call(ana, 'createInvite', {})).link });
    await office.time.pass(1_000);
    await group.arrange('AB');
    const hasVote = (): boolean =>
      clusterOf(ana).members.some(({ member, vote }) => member === chen.member.self && vote);
    return { group, ana, bo, hasVote };
  }

  it('gets its vote, and counts as present, only once it has caught up', async () => {
    const { group, ana, bo, hasVote } = await halfJoined();
    expect(hasVote()).toBe(false);
    await group.arrange('ABC');
    expect(hasVote()).toBe(true);
    const { recovery } = ana.member.lifecycle.requireCluster().parts;
    if (clusterOf(ana).role === 'leader') await group.call(ana, 'handOver', { to: bo.member.self });
    group.office.arrange('AC');
    // A slow disk delays the election, so that only Chen's presence shows that a majority is left.
    group.laptops[2].hardware.syncMs = () => 20_000;
    expect(await group.office.time.until(() => recovery.lostMajority(0) !== null, 15_000)).toBe(false);
  });

  it('does not prevent a recovery if a later leader has given it a vote', async () => {
    const { group, ana, bo, hasVote } = await halfJoined();
    await group.call(ana, 'handOver', {});
    await group.until('Chen is promoted', hasVote);
    bo.cutPower();
    await group.arrange();
    await group.arrange('AC');
    await group.recover(ana);
    expect(clusterOf(ana).role).toBe('leader');
  });
});

it('a laptop that has logged its own removal without a majority does not prevent a recovery', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo, chen] = group.laptops;
  await group.lead(bo);
  group.office.arrange('AB');
  // Bo's slow disk keeps the removal from being committed.
  bo.hardware.syncMs = () => 60_000;
  const { consensus, self } = ana.member.lifecycle.requireCluster().parts;
  consensus.change([{ type: 'remove', member: self }], 1_000).catch(() => undefined);
  await group.until('Ana has the entry', () => !isMember(consensus.status().configuration, self));
  bo.cutPower();
  await group.arrange('AC');
  await group.recover(chen);
  expect(clusterOf(chen).role).toBe('leader');
});

it('a laptop that missed an admission does not count on a colleague who now needs a larger majority', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const dee = await group.addLaptop();
  await group.arrange('ABD');
  await group.call(dee, 'joinByInvite', { link: (await group.call(ana, 'createInvite', {})).link });
  await group.arrange('ABD');
  await group.arrange();
  await group.arrange('BC');
  await group.recover(chen);
  expect(clusterOf(chen).role).toBe('leader');
});

it('a join request that arrives during a recovery can be approved afterwards', async () => {
  const group = await SplitGroup.open({ laptops: 2 });
  const { time } = group.office;
  const [ana] = group.laptops;
  const chen = await group.addLaptop();
  await group.arrange('AC');
  const { id: clusterId, parts } = ana.member.lifecycle.requireCluster();
  ana.hardware.syncMs = () => 100;
  const recovered = ana.call('recover', { clusterName: 'Office', lost: [] });
  await group.until('the old cluster has stopped', () => parts.events.isOver, 10);
  await time.pass(300);
  await group.call(chen, 'requestJoin', { clusterId });
  await time.finish(recovered);
  await group.until('Ana sees the request', () => ana.member.status().joinRequests.length > 0);
  await group.call(ana, 'approve', { members: [chen.member.self] });
  expect(await time.until(() => phaseOf(chen) === 'member', 15_000)).toBe(true);
});

it('a newcomer gets its notes if its handshake arrives between its removal and a second admission', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const { office } = group;
  const [ana] = group.laptops;
  const note = await office.createNote('Plan');
  await group.lead(ana);
  const dee = await group.addLaptop();
  await group.arrange('ABC', 'AD');
  const { id: clusterId, parts } = ana.member.lifecycle.requireCluster();
  const member = dee.member.self;
  await group.call(dee, 'requestJoin', { clusterId });
  await group.until('Ana sees the request', () => ana.member.status().joinRequests.length > 0);
  await group.call(ana, 'approve', { members: [member] });
  await office.time.until(() => parts.network.isConnected(member), 5_000);
  office.arrange('ABC');
  // A second approval does this if it takes the newcomer for a member that has lost its log.
  await office.time.finish(parts.consensus.change([{ type: 'remove', member }], 1_000));
  office.arrange('ABC', 'AD');
  await office.time.pass(80);
  await office.time.finish(parts.consensus.change([{ type: 'add-learner', member }], 1_000));
  await office.time.pass(10_000);
  expect(await group.read(dee, note)).toBe('Plan');
});

it('a laptop finishes leaving if its disk fills up after a snapshot has covered its removal', async () => {
  const snapshots = { everyEntries: 1, everyBytes: Infinity, trailingEntries: 0 };
  const group = await SplitGroup.open({ laptops: 3, snapshots });
  const [ana] = group.laptops;
  const { consensus, self } = ana.member.lifecycle.requireCluster().parts;
  const left = ana.call('leave', {}).catch(() => undefined);
  await group.until(
    'the removal is in a snapshot',
    () => {
      const { configuration, configurationIndex, snapshotIndex } = consensus.status();
      return !isMember(configuration, self) && snapshotIndex >= configurationIndex;
    },
    1,
  );
  ana.disk.spaceBytes = 0;
  await group.office.time.finish(left);
  ana.disk.spaceBytes = Infinity;
  await group.office.time.pass(15_000);
  expect(ana.member.recordedCluster).toBeNull();
});

it('a removed laptop still asks for approval if its disk is full when its rejoin is refused', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo] = group.laptops;
  await group.arrange('AC');
  await group.recover(bo);
  await group.remove(ana, bo);
  await group.arrange('ABC');
  const { epoch } = clusterOf(bo).elsewhere[0]!;
  await group.office.time.finish(bo.call('rejoin', { epoch }).then(() => (bo.disk.spaceBytes = 0)));
  await group.office.time.pass(5_000);
  expect(bo.halts).toEqual([]);
  bo.disk.spaceBytes = Infinity;
  await group.office.time.pass(5_000);
  await group.call(ana, 'approve', { members: [bo.member.self] });
  await group.rejoined(bo);
});

it('during a recovery, every write is either kept or refused as busy, and newly opened windows stay in sync', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const { office } = group;
  const [, bo] = group.laptops;
  const notes = [];
  for (let i = 0; i < 20; i += 1) notes.push(await office.createNote('Plan'));
  await group.arrange();
  bo.hardware.syncMs = () => 20;
  const recovered = bo.call('recover', { clusterName: 'Office', lost: [] });
  const answers = new Map<string, unknown>();
  for (const note of notes) {
    await office.time.pass(40);
    void bo.open(note);
    bo.call('notes.append', { note, text: 'During' }).then(
      () => answers.set(note, 'saved'),
      (error: unknown) => answers.set(note, (error as { code: string }).code),
    );
  }
  await office.time.finish(recovered);
  await office.time.pass(5_000);
  expect(new Set(answers.values())).toEqual(new Set(['saved', 'busy']));
  expect(bo.member.lifecycle.requireCluster().parts.documents.openNotes()).toHaveLength(notes.length);
  for (const note of notes) {
    await group.replace(bo, note, 'Plan', 'After');
    expect(bo.windowOf(note)?.text).toBe(answers.get(note) === 'saved' ? 'After\nDuring\n' : 'After');
  }
});

interface Transition {
  readonly laptop: Laptop;
  begin(): Promise<unknown>;
  isDone(): boolean;
}

const transitions: Record<string, (group: SplitGroup, note: string) => Promise<Transition>> = {
  removal: async ({ laptops: [ana, bo] }) => ({
    laptop: bo,
    begin: () => ana.call('remove', { members: [bo.member.self] }),
    isDone: () => phaseOf(bo) === 'removed' && !bo.disk.paths().includes('/data/outbox/journal'),
  }),
  recovery: async (group) => {
    const [, bo] = group.laptops;
    await group.arrange();
    return {
      laptop: bo,
      begin: () => bo.call('recover', { clusterName: 'Office', lost: [] }),
      isDone: () => clusterOf(bo).recovery !== null,
    };
  },
  join: async (group) => {
    const dee = await group.addLaptop();
    const { link } = await group.call(group.laptops[0], 'createInvite', {});
    return {
      laptop: dee,
      begin: () => dee.call('joinByInvite', { link }),
      isDone: () => dee.member.lifecycle.cluster?.hasFinalRole() === true,
    };
  },
  rejoin: async (group, note) => {
    const { ana, bo } = await returningTraveller(group, note);
    return {
      laptop: bo,
      begin: async () => bo.call('rejoin', { epoch: clusterOf(bo).elsewhere[0]!.epoch }),
      isDone: () => phaseOf(bo) === 'member' && ana.member.notes().note(note)?.text === 'Trip',
    };
  },
};

/** Bo recovers alone, changes the note to “Trip”, and then reconnects to the others. */
async function returningTraveller(group: SplitGroup, note: string) {
  const [ana, bo] = group.laptops;
  await group.arrange('AC');
  await group.recover(bo);
  await group.replace(bo, note, 'Plan', 'Trip');
  await group.arrange('ABC');
  return { ana, bo };
}

it.each(Object.entries(transitions))(
  'a disk that fills up partway through a %s only delays it',
  async (_name, prepare) => {
    for (let writes = 1, hasFilled = true; hasFilled; writes += sampleStride) {
      const group = await SplitGroup.open({ laptops: 3 });
      const { time } = group.office;
      const transition = await prepare(group, await group.office.createNote('Plan'));
      const { disk, hardware, halts } = transition.laptop;
      let left = writes;
      hardware.onDiskStep = () => {
        if (--left === 0) disk.spaceBytes = 0;
      };
      transition.begin().catch(() => undefined);
      await time.until(() => transition.isDone(), 10_000);
      hasFilled = left <= 0;
      hardware.onDiskStep = null;
      disk.spaceBytes = Infinity;
      // A transition is refused if the disk filled up before it changed anything, so start it again.
      if (!(await time.until(() => transition.isDone(), 15_000))) transition.begin().catch(() => undefined);
      const isDone = await time.until(() => transition.isDone(), 30_000);
      expect({ writes, halts, isDone }).toEqual({ writes, halts: [], isDone: true });
      await group.office.close();
    }
  },
  180_000,
);

it('a rejoin that loses its majority while merging resumes when the others are back', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const note = await group.office.createNote('Plan');
  const { ana, bo } = await returningTraveller(group, note);
  await group.beginRejoin(bo);
  await group.until('Bo votes again', () => bo.member.lifecycle.cluster?.hasFinalRole() === true, 1);
  group.office.arrange('AC');
  await group.office.time.pass(60_000);
  expect([bo.halts, await group.read(ana, note)]).toEqual([[], 'Plan']);
  group.office.arrange('ABC');
  await group.rejoined(bo);
  expect(await group.read(ana, note)).toBe('Trip');
});

it('a laptop saves at once that it is no longer one of two voters, who skip the repair of a restored copy', async () => {
  const group = await SplitGroup.open({ laptops: 2 });
  const [ana, bo] = group.laptops;
  const chen = await group.addLaptop();
  await group.arrange('ABC');
  const joined = chen.call('joinByInvite', { link: (await group.call(ana, 'createInvite', {})).link });
  await group.until('Chen votes', () => bo.member.lifecycle.requireCluster().voters().length === 3, 1);
  await group.office.time.pass(50);
  const saved = await group.office.time.finish(readMemberFile('/data/member.json', bo.disk));
  expect(saved?.voters).toHaveLength(3);
  await group.office.time.finish(joined);
});
