import { afterEach, describe, expect, it } from 'vitest';
import type { MemberStatus, Notice } from '../../../src/api/contract.ts';
import { Divergence } from '../../../src/membership/divergence/divergence.ts';
import type { DigestCommand } from '../../../src/replica/raft/command-codec.ts';
import { restoreStoredState } from '../../../src/replica/disk/restore-state.ts';
import { decodeSnapshotMetadata } from '../../../src/consensus/snapshot-format.ts';
import { Hasher } from '../../../src/notes/encoding/hash128.ts';
import { DigestCapture } from '../../../src/notes/state/state-digest.ts';
import { runToCompletion } from '../../../src/notes/text/run-to-completion.ts';
import { asMemberId, type Configuration, type RaftStatus } from '../../../src/raft/types.ts';
import { openSnapshotStore } from '../../../src/storage/snapshot/snapshot-store.ts';
import { systemClock } from '../../../src/system/clock.ts';
import { filesOf, namesIn, pathIn } from '../../support/members/data-files.ts';
import {
  addressOf,
  CallError,
  everyoneVotes,
  idOf,
  joinAt,
  Laptops,
  leaderOf,
  type MemberOptions,
  type MemberProcess,
} from '../../support/members/harness.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';
import { VirtualMember } from '../../support/members/virtual-member.ts';
import { findUnshare } from '../../support/namespace.ts';

const ana = asMemberId('ana');
const bo = asMemberId('bo');
const chen = asMemberId('chen');
const three: Configuration = { voters: [ana, bo, chen], learners: [], votersOutgoing: [], demoted: [] };

/** The correct notes and their digest. */
const notes = (): DigestCapture => new DigestCapture([new Hasher().number(1).finish()]);
const right = runToCompletion(notes().steps());
const wrong = 'f'.repeat(32);

let stop = (): void => undefined;
afterEach(() => stop());

/** Creates the `Divergence` for Ana, whose notes are correct. */
function createDivergence(): { divergence: Divergence; notices: Notice[]; proposed: () => Promise<DigestCommand> } {
  const notices: Notice[] = [];
  const proposals: DigestCommand[] = [];
  let arrived = (): void => undefined;
  const divergence = new Divergence({
    clock: systemClock,
    self: ana,
    notes: { captureDigest: notes },
    consensus: {
      slowness: () => 1,
      status: () => ({ role: 'follower' }) as RaftStatus,
      propose: (command) => {
        proposals.push(command as DigestCommand);
        arrived();
      },
    },
    policy: { everyCommands: 1_000, everyMs: 60_000, atMostEveryMs: 1_000 },
    directory: { nameOf: (member) => member },
    events: { notice: (notice) => void notices.push(notice), updateStatus: () => undefined },
  });
  divergence.diverged.listen(() => expect.unreachable('her notes are right'));
  divergence.configured(three);
  divergence.replayed();
  stop = () => divergence.stop();
  const proposed = async (): Promise<DigestCommand> => {
    if (proposals.length === 0) await new Promise<void>((resolve) => (arrived = resolve));
    return proposals.shift()!;
  };
  return { divergence, notices, proposed };
}

describe('Divergence', () => {
  it('a member reports its digest even after the verdict, because its notes may have been wrong before', async () => {
    const { divergence, proposed } = createDivergence();
    divergence.marked(10);
    divergence.reported(bo, 10, right);
    divergence.reported(chen, 10, right);
    expect(divergence.agreement()).toEqual({ state: 'agreed', comparedIndex: 10 });
    expect(await proposed()).toEqual({ type: 'digest-report', mark: 10, digest: right });
  });

  it('a member skips reporting its digest for a decided comparison if a newer one has started', async () => {
    const { divergence, proposed } = createDivergence();
    for (const mark of [10, 20]) {
      divergence.marked(mark);
      divergence.reported(bo, mark, right);
      divergence.reported(chen, mark, right);
    }
    expect(await proposed()).toMatchObject({ mark: 20 });
  });

  it('the latest comparison with each member wins, whatever the order of reports', () => {
    const { divergence, notices } = createDivergence();
    for (const mark of [10, 20]) divergence.marked(mark);
    divergence.reported(chen, 10, wrong);
    divergence.reported(ana, 10, right);
    divergence.reported(bo, 10, right);
    expect(divergence.differs(chen)).toBe(true);
    for (const member of [ana, bo, chen]) divergence.reported(member, 20, right);
    expect(divergence.differs(chen)).toBe(false);
    divergence.reported(ana, 10, right); // a late or repeated report
    expect(divergence.differs(chen)).toBe(false);
    expect(notices).toEqual([{ type: 'notes-differ', member: chen, memberName: chen }]);
  });

  it('removed members are forgotten', () => {
    const { divergence } = createDivergence();
    divergence.marked(10);
    for (const [member, digest] of [
      [ana, right],
      [bo, right],
      [chen, wrong],
    ] as const)
      divergence.reported(member, 10, digest);
    expect(divergence.differs(chen)).toBe(true);
    divergence.configured({ ...three, voters: [ana, bo] });
    expect(divergence.differs(chen)).toBe(false);
  });
});

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

/** Keep many entries in the log, so that no member needs a snapshot, which would correct its notes. */
const policy = { snapshotEntries: 30, trailingEntries: 1_000, digestCommands: 10 };
const base64 = (text: string): string => Buffer.from(text).toString('base64');

async function writeRegisters(member: MemberProcess, count: number): Promise<void> {
  const numbers = Array.from({ length: count }, (_, n) => n);
  await Promise.all(
    numbers.map((n) => member.call('registers.set', { name: `register ${n % 7}`, value: base64(String(n)) })),
  );
}

/** Creates a cluster with a note, and waits until each member has a snapshot. */
async function clusterOf(
  room: Laptops,
  names: readonly string[],
  options: Partial<MemberOptions> = {},
): Promise<{ members: MemberProcess[]; note: string }> {
  const members = await room.clusterOf(names.map((name) => ({ name, ...policy, ...options })));
  const { note } = await members[0]!.call('notes.create', { title: 'Camp' });
  await members[0]!.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'tents' }], committed: true });
  await writeRegisters(members[0]!, 60);
  await Promise.all(
    members.map((member) => member.until('a snapshot', ({ cluster }) => (cluster?.snapshotIndex ?? 0) > 0)),
  );
  return { members, note };
}

const compared = (member: MemberProcess, behind = 0): Promise<MemberStatus> =>
  member.until(
    'a comparison is decided',
    ({ cluster }) => cluster !== null && cluster.agreement.comparedIndex > behind,
  );

const roomOf = (member: MemberProcess): Laptops => (member instanceof VirtualMember ? laptops : realLaptops);

/** Restarts a stopped member with other options. */
function restart(member: MemberProcess, options: Partial<MemberOptions> = {}): Promise<MemberProcess> {
  const listen = addressOf(member).replace(/\/p2p\/.*/, '');
  return roomOf(member).startIn(member.dataDirectory, { ...member.options, listen, ...options });
}

/** Renames the note in a stopped member's newest snapshot, keeping the checksums valid. */
async function falsifySnapshot(member: MemberProcess, note: string): Promise<void> {
  const { store } = await openSnapshotStore(pathIn(member, 'snapshots'), { files: filesOf(member) });
  const newest = store.newest!;
  const { index } = decodeSnapshotMetadata(newest.metadata);
  const state = await restoreStoredState(systemClock, store, newest);
  expect(
    state.apply({ type: 'rename-note', note, title: 'Wrong', sequence: 1 }, { index, member: 'x' }).outcome.type,
  ).toBe('applied');
  await store.write(decodeSnapshotMetadata(newest.metadata), newest.metadata, state.capture().chunks());
}

/**
 * Stops a member once its snapshot is newer than every digest comparison, so that only the next comparison can detect
 * divergence in that snapshot.
 */
async function stopAfterSnapshot(member: MemberProcess): Promise<void> {
  await member.end('SIGTERM');
  const again = await restart(member, { snapshotEntries: 1 });
  const isOfNow = ({ cluster }: MemberStatus): boolean => cluster?.snapshotIndex === cluster?.appliedIndex;
  await again.call('registers.set', { name: 'one more', value: '' });
  // A snapshot does not contain entries that arrive while it is taken, so another one may be needed.
  while ((await again.until('a snapshot of now', isOfNow, 1_000).catch(() => null)) === null) {
    await again.call('registers.set', { name: 'one more', value: '' });
  }
  await again.end('SIGTERM');
}

/** Waits for a notice from the member's current run. */
async function noticeOf(member: MemberProcess, type: Notice['type']): Promise<Notice | undefined> {
  const types = () => member.notices.map((notice) => notice.type);
  await (member instanceof VirtualMember ? laptops.poll(types) : expect.poll(types)).toContain(type);
  return member.notices.find((notice) => notice.type === type);
}

const outcomeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'done',
    (error: unknown) => (error instanceof CallError ? error.code : String(error)),
  );

const untilAgreed = (member: MemberProcess, who: MemberProcess): Promise<unknown> =>
  member.until('all agree', ({ cluster }) => {
    const line = cluster?.members.find((each) => each.member === idOf(who));
    return cluster?.agreement.state === 'agreed' && line?.differs === false;
  });

describe('in a running cluster', () => {
  it(
    'a member with diverged notes serves none of them, even after a restart, until it has reloaded them',
    { tags: 'linux' },
    async () => {
      const { members, note } = await clusterOf(realLaptops, ['Ana', 'Bo', 'Chen']);
      const [ana] = members as [MemberProcess, MemberProcess, MemberProcess];
      await members[1]!.end('SIGTERM');
      // Bo takes no more snapshots, so the next digest comparison comes after its latest snapshot.
      const bo = await restart(members[1]!, { snapshotEntries: 100_000 });
      await writeRegisters(ana, 12);
      await compared(bo, bo.status.cluster?.snapshotIndex);
      await bo.end('SIGTERM');
      await falsifySnapshot(bo, note);
      // Bo's log contains the others' reports, so Bo detects the divergence at startup, even without a network.
      const alone = await realLaptops.startIn(bo.dataDirectory, { ...bo.options, within: findUnshare('--net') });
      for (const attempt of ['found', 'remembered']) {
        await alone.until(`it knows: ${attempt}`, ({ cluster }) => cluster?.agreement.state === 'reloading');
        expect(await outcomeOf(alone.call('notes.read', { note }))).toBe('diverged');
        expect(await outcomeOf(alone.call('notes.list', {}))).toBe('diverged');
        expect(await outcomeOf(alone.call('registers.get', { name: 'register 1' }))).toBe('diverged');
        const edit = { note, splices: [{ from: 0, to: 0, insert: 'x' }] };
        expect(await outcomeOf(alone.call('notes.edit', edit))).toBe('diverged');
        await alone.end('SIGTERM');
        if (attempt === 'found') await alone.start();
      }
      const comparedIndex = ana.status.cluster?.agreement.comparedIndex;
      const back = await restart(bo);
      await untilAgreed(back, back);
      expect(await back.call('notes.read', { note })).toMatchObject({ title: 'Camp', text: 'tents' });
      expect(await namesIn(bo, 'snapshots')).toHaveLength(1);
      await noticeOf(back, 'own-notes-reloaded');
      // Bo asked for a new comparison, which shows that its notes are right.
      await compared(ana, comparedIndex);
      await untilAgreed(ana, bo);
      expect(ana.notices.filter(({ type }) => type === 'notes-disputed')).toEqual([]);
      await back.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'two ' }], committed: true });
      expect(await ana.call('notes.read', { note, linearizable: true })).toMatchObject({ text: 'two tents' });
    },
  );

  it('a comparison detects divergence on a running member, which reloads its notes, and everyone is notified', async () => {
    const { members, note } = await clusterOf(laptops, ['Ana', 'Bo', 'Chen']);
    const [ana, bo, chen] = members as [MemberProcess, MemberProcess, MemberProcess];
    await stopAfterSnapshot(bo);
    await falsifySnapshot(bo, note);
    const back = await restart(bo);
    await writeRegisters(ana, 30);
    expect(await noticeOf(ana, 'notes-differ')).toMatchObject({ memberName: 'Bo', member: idOf(bo) });
    await Promise.all([noticeOf(chen, 'notes-differ'), noticeOf(back, 'own-notes-differ')]);
    await noticeOf(back, 'own-notes-reloaded');
    expect(await back.call('notes.read', { note, linearizable: true })).toMatchObject({ title: 'Camp' });
    await Promise.all([ana, back, chen].map((member) => untilAgreed(member, bo)));
    expect([...ana.notices, ...chen.notices].filter(({ type }) => type === 'own-notes-differ')).toEqual([]);
  });

  it('a leader with diverged notes steps down, and never passes them to a newcomer', async () => {
    const { members, note } = await clusterOf(laptops, ['Ana', 'Bo', 'Chen'], { trailingEntries: 5 });
    const leader = await leaderOf(members);
    const others = members.filter((member) => member !== leader);
    await leader.end('SIGTERM');
    await falsifySnapshot(leader, note);
    const back = await restart(leader);
    await back.until(
      'it follows, or its fault is found',
      ({ cluster }) => cluster?.role === 'follower' || cluster?.agreement.state === 'reloading',
    );
    await back.call('handOver', { to: idOf(leader) }).catch(() => undefined); // the divergence may already be known
    await writeRegisters(others[0]!, 30);
    await noticeOf(others[0]!, 'notes-differ');
    await noticeOf(back, 'own-notes-reloaded');
    await untilAgreed(back, back);
    const newcomer = await laptops.start({ name: 'Dana', ...policy });
    await joinAt(back, newcomer);
    await newcomer.until('it has a snapshot', ({ cluster }) => (cluster?.snapshotIndex ?? 0) > 0);
    expect(await newcomer.call('notes.read', { note, linearizable: true })).toMatchObject({ title: 'Camp' });
    expect(await back.call('notes.read', { note, linearizable: true })).toMatchObject({ title: 'Camp' });
  });

  it('if no digest has a majority, all members report a dispute, blame nobody and carry on', async () => {
    const { members, note } = await clusterOf(laptops, ['Ana', 'Bo']);
    const [ana, bo] = members as [MemberProcess, MemberProcess];
    await stopAfterSnapshot(bo);
    await falsifySnapshot(bo, note);
    const back = await restart(bo);
    // Bo gave up its vote when it stopped. Until Bo votes again, Ana alone is the majority.
    await everyoneVotes([ana, back]);
    await writeRegisters(ana, 30);
    await Promise.all([ana, back].map((member) => noticeOf(member, 'notes-disputed')));
    for (const member of [ana, back]) {
      await member.until('disputed', ({ cluster }) => cluster?.agreement.state === 'disputed');
      expect(member.status.cluster?.members.filter(({ differs }) => differs)).toEqual([]);
    }
    expect(await ana.call('notes.read', { note })).toMatchObject({ title: 'Camp' });
    expect(await back.call('notes.read', { note })).toMatchObject({ title: 'Wrong' });
  });
});
