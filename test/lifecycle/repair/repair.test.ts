import { basename, dirname, join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { changeDataFile, filesOf, namesIn, pathIn, readDataFile } from '../../support/members/data-files.ts';
import {
  addressOf,
  everyoneVotes,
  idOf,
  joinAt,
  Laptops,
  leaderOf,
  type MemberProcess,
} from '../../support/members/harness.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

/** Resolves when the member votes and shows notes again. */
async function repaired(member: MemberProcess): Promise<void> {
  await member.until('it is repaired', ({ phase }) => phase.type === 'member');
}

/** Returns the position of the last written byte. */
function lastByte(bytes: Buffer): number {
  let last = bytes.length - 1;
  while (bytes[last] === 0) last--;
  return last;
}

const flip =
  (position: (bytes: Buffer) => number) =>
  (bytes: Buffer): Buffer => {
    bytes[position(bytes)]! ^= 4;
    return bytes;
  };
const segment = 'log/00000001.log';
const lastWritten = flip(lastByte);

async function writeNotes(member: MemberProcess, count: number): Promise<string[]> {
  const titles = Array.from({ length: count }, (_, index) => `Note ${index}`);
  await Promise.all(titles.map((title) => member.call('notes.create', { title })));
  return titles;
}

async function titlesOn(member: MemberProcess): Promise<string[]> {
  const { notes } = await member.call('notes.list', { linearizable: true });
  return notes.map(({ title }) => title).sort();
}

describe('A member whose log is damaged', () => {
  const damages: readonly [what: string, room: Laptops, file: string, change: (bytes: Buffer) => Buffer][] = [
    ['in the middle', realLaptops, segment, flip((bytes) => Math.floor(lastByte(bytes) / 2))],
    ['in the last record', laptops, segment, lastWritten],
    ['by truncation', laptops, segment, (bytes) => bytes.subarray(0, Math.floor(lastByte(bytes) * 0.8))],
    ['in its seal', laptops, 'log/seal', flip(() => 20)],
  ];
  it.each(damages)('%s receives all data again from the other members', async (_what, room, file, change) => {
    const members = await room.cluster('Ana', 'Bo', 'Chen');
    const [ana, bo, chen] = members as [MemberProcess, MemberProcess, MemberProcess];
    const titles = await writeNotes(ana, 20);
    await titlesOn(chen);
    await chen.end('SIGTERM');
    await changeDataFile(chen, file, change);
    const whileAway = await ana.call('notes.create', { title: 'Written meanwhile' });

    const back = await room.restart(chen);

    expect(back.status.phase).toMatchObject({ type: 'repairing', clusterName: 'Field team', damage: { what: 'log' } });
    await expect(back.call('notes.list', {})).rejects.toMatchObject({ code: 'damaged' });
    const keptIn = back.status.phase.type === 'repairing' ? back.status.phase.keptIn : '';
    await repaired(back);
    expect(await titlesOn(back)).toEqual([...titles, 'Written meanwhile'].sort());
    expect(await back.call('notes.read', { note: whileAway.note })).toMatchObject({ title: 'Written meanwhile' });
    await everyoneVotes([ana, bo, back]);
    expect([basename(dirname(keptIn)), await filesOf(back).kindOf(keptIn)]).toEqual(['damaged', 'missing']);

    // Its acknowledgements count again: two of three members are a majority.
    const leader = await leaderOf([ana, bo, back]);
    const gone = [ana, bo].find((member) => member !== leader) ?? bo;
    await gone.end('SIGKILL');
    await back.call('notes.create', { title: 'After the repair' });
    await back.end('SIGKILL');
    const again = await room.restart(back);
    await again.until('it is a member as any', ({ phase }) => phase.type === 'member');
    expect(await titlesOn(again)).toContain('After the repair');
  });
});

it('is repaired even after a purge has replaced the logs', async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen');
  const [ana, , chen] = members as [MemberProcess, MemberProcess, MemberProcess];
  const titles = await writeNotes(ana, 2);
  const { note } = await ana.call('notes.create', { title: 'Exam answers' });
  await ana.call('notes.delete', { note });
  const { index } = await ana.call('bin.empty', {});
  for (const member of members)
    await member.until('it has purged', ({ cluster }) => cluster!.firstIndex >= index && cluster!.purge === undefined);
  await chen.end('SIGTERM');
  await changeDataFile(chen, 'log/00000002.log', lastWritten);

  const back = await laptops.restart(chen);

  expect(back.status.phase.type).toBe('repairing');
  await repaired(back);
  expect(await titlesOn(back)).toEqual(titles);
});

describe('A member without its log', () => {
  it('remembers the other members and rejoins, even if it created the cluster', async () => {
    const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [
      MemberProcess,
      MemberProcess,
      MemberProcess,
    ];
    const titles = await writeNotes(bo, 5);
    // The list of members is saved shortly after a change.
    const record = async (): Promise<unknown> => JSON.parse(String(await readDataFile(ana, 'member.json')));
    await laptops.poll(record).toMatchObject({ members: [{}, {}, {}] });
    await ana.end('SIGKILL');
    for (const folder of ['log', 'snapshots']) await filesOf(ana).removeTree(pathIn(ana, folder));
    const back = await laptops.restart(ana);
    expect(back.status.phase).toMatchObject({ type: 'repairing', damage: { what: 'log' } });
    await repaired(back);
    expect(await titlesOn(back)).toEqual([...titles].sort());
    await everyoneVotes([back, bo, chen]);
  });
});

describe('A member whose log depends on a damaged snapshot', () => {
  it('is repaired by the other members', async () => {
    const options = { snapshotEntries: 20, trailingEntries: 0 };
    const [ana, bo] = (await laptops.clusterOf([
      { name: 'Ana', ...options },
      { name: 'Bo', ...options },
    ])) as [MemberProcess, MemberProcess];
    const titles = await writeNotes(ana, 60);
    await ana.until('its log is cut', ({ cluster }) => (cluster?.firstIndex ?? 0) > 1);
    // This member receives a snapshot, and its log begins after it.
    const chen = await laptops.start({ name: 'Chen', snapshotEntries: 10_000 });
    await joinAt(ana, chen);
    await everyoneVotes([ana, bo, chen]);
    expect(await titlesOn(chen)).toEqual([...titles].sort());
    await chen.end('SIGKILL');
    const [snapshot] = await namesIn(chen, 'snapshots');
    await changeDataFile(
      chen,
      `snapshots/${snapshot}`,
      flip((bytes) => Math.floor(bytes.length / 2)),
    );

    const back = await laptops.restart(chen);

    expect(back.status.phase).toMatchObject({ type: 'repairing', damage: { what: 'snapshot' } });
    await repaired(back);
    expect(await titlesOn(back)).toEqual([...titles].sort());
  });
});

describe('Pending edits on a member with a damaged log', () => {
  it('are applied once after the repair', async () => {
    const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [
      MemberProcess,
      MemberProcess,
      MemberProcess,
    ];
    const { note } = await ana.call('notes.create', { title: 'Camp' });
    await chen.call('notes.read', { note, linearizable: true });
    await chen.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'shared; ' }], committed: true });
    await ana.end('SIGKILL');
    await bo.end('SIGKILL');
    // The first edit is in the log without a majority, and the second waits for the first.
    await chen.call('notes.edit', { note, splices: [{ from: 8, to: 8, insert: 'kept; ' }] });
    await chen.call('notes.edit', { note, splices: [{ from: 14, to: 14, insert: 'typed behind it' }] });
    await chen.end('SIGKILL');
    await changeDataFile(chen, segment, lastWritten);

    const back = await laptops.restart(chen);
    expect(back.status.phase).toMatchObject({ type: 'repairing', step: { type: 'looking', known: ['Ana', 'Bo'] } });
    const others = [await laptops.restart(ana), await laptops.restart(bo)];
    await repaired(back);

    await back.until('nothing waits', ({ waitingEdits }) => waitingEdits === 0);
    for (const member of [back, ...others]) {
      const { text } = await member.call('notes.read', { note, linearizable: true });
      expect(text).toBe('shared; kept; typed behind it');
    }
  });
});

describe('A repair', () => {
  it('resumes after a crash at any step', async () => {
    const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [
      MemberProcess,
      MemberProcess,
      MemberProcess,
    ];
    const titles = await writeNotes(ana, 20);
    await chen.end('SIGKILL');
    await changeDataFile(chen, segment, lastWritten);
    await ana.end('SIGKILL');
    await bo.end('SIGKILL');
    const looking = await laptops.restart(chen);
    expect(looking.status.phase).toMatchObject({ type: 'repairing', step: { type: 'looking' } });
    await looking.end('SIGKILL');

    const others = [await laptops.restart(ana), await laptops.restart(bo)];
    await leaderOf(others);
    const asking = await laptops.restart(looking);
    expect(asking.status.phase.type).toBe('repairing');
    // The member may vote so soon after this step that its status never shows it.
    await asking.until(
      'it is let in',
      ({ phase }) => phase.type === 'member' || (phase.type === 'repairing' && phase.step.type === 'catching-up'),
    );
    await Promise.all([asking, ...others].map((member) => member.end('SIGKILL')));

    const catchingUp = await laptops.restart(asking);
    // No other member can send the remaining data. A fast machine may have received all of it before the crash.
    if (catchingUp.status.phase.type !== 'member') {
      expect(catchingUp.status.phase).toMatchObject({ type: 'repairing', step: { type: 'catching-up' } });
      await expect(catchingUp.call('notes.list', {})).rejects.toMatchObject({ code: 'damaged' });
      await expect(catchingUp.call('notes.create', { title: 'Too early' })).rejects.toMatchObject({ code: 'damaged' });
    }
    const again = [await laptops.restart(ana), await laptops.restart(bo)];
    await repaired(catchingUp);
    expect(await titlesOn(catchingUp)).toEqual([...titles].sort());
    await everyoneVotes([catchingUp, ...again]);
  });

  it('starts again if the new data is damaged too', async () => {
    const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [
      MemberProcess,
      MemberProcess,
      MemberProcess,
    ];
    const titles = await writeNotes(ana, 5);
    let member = chen;
    const keptIn: string[] = [];
    for (let times = 0; times < 2; times++) {
      await member.end('SIGTERM');
      await changeDataFile(member, segment, lastWritten);
      member = await laptops.restart(member);
      if (member.status.phase.type === 'repairing') keptIn.push(member.status.phase.keptIn);
      await repaired(member);
    }
    expect(keptIn).toHaveLength(2);
    expect(await titlesOn(member)).toEqual([...titles].sort());
    await everyoneVotes([ana, bo, member]);
  });

  it('does not help to elect a leader without the entries that the damaged member had acknowledged', async () => {
    const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [
      MemberProcess,
      MemberProcess,
      MemberProcess,
    ];
    await ana.call('handOver', { to: idOf(ana) });
    await bo.end('SIGKILL');
    // Ana and Chen are a majority, and Bo does not have this entry.
    await ana.call('notes.create', { title: 'Acknowledged by two' });
    await ana.end('SIGKILL');
    await chen.end('SIGKILL');
    await changeDataFile(chen, segment, lastWritten);

    const behind = await laptops.restart(bo);
    const damaged = await laptops.restart(chen);
    const { phase } = await damaged.until(
      'it hears that they are too few',
      (status) => status.phase.type === 'repairing' && status.phase.step.type === 'no-majority',
    );
    expect((await behind.now()).cluster?.leader).toBeNull();
    expect(phase).toMatchObject({ step: { by: 'Bo' } });

    const back = await laptops.restart(ana);
    await repaired(damaged);
    for (const member of [back, behind, damaged]) expect(await titlesOn(member)).toEqual(['Acknowledged by two']);
  });

  it('tells a member if it was removed while offline', async () => {
    const [ana, , chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [MemberProcess, MemberProcess, MemberProcess];
    await chen.end('SIGTERM');
    await ana.call('remove', { members: [idOf(chen)] });
    await changeDataFile(chen, segment, lastWritten);
    const back = await laptops.restart(chen);
    await back.until('it knows', ({ phase }) => phase.type === 'removed');
    expect(back.status.phase).toMatchObject({ clusterName: 'Field team', by: 'Ana' });
    expect(await namesIn(back, 'damaged')).toHaveLength(1);
  });

  it('can be abandoned, and the laptop can then join like any other one', async () => {
    const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
    await bo.end('SIGKILL'); // a graceful shutdown would leave Ana as the only voter
    await changeDataFile(bo, segment, lastWritten);
    const back = await laptops.restart(bo);
    await back.until(
      'two are not enough without one',
      ({ phase }) => phase.type === 'repairing' && phase.step.type === 'no-majority',
    );
    await expect(back.call('create', { clusterName: 'Another' })).rejects.toMatchObject({ code: 'damaged' });
    await back.call('leave', { force: true });
    expect((await back.call('status', {})).phase).toEqual({ type: 'alone' });
    await back.call('requestJoin', { address: addressOf(ana) });
    await ana.until('a person is asked', ({ joinRequests }) => joinRequests.length === 1);
  });
});

describe('A damaged member', () => {
  it('becomes read-only and changes no files if it is the only member', async () => {
    const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
    await ana.call('notes.create', { title: 'Camp' });
    await ana.end('SIGTERM');
    await changeDataFile(ana, segment, lastWritten);
    const back = await laptops.restart(ana);
    expect(back.status.phase.type).toBe('read-only');
    expect(await namesIn(ana, '.')).not.toContain('damaged');
  });

  it('keeps running if its outbox is corrupt, and shows the edits that are still readable', async () => {
    const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
    const { note } = await bo.call('notes.create', { title: 'Camp' });
    await bo.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'one' }], committed: true });
    await ana.end('SIGKILL');
    await bo.call('notes.edit', { note, splices: [{ from: 3, to: 3, insert: ' and what waits' }] });
    await bo.call('notes.edit', { note, splices: [{ from: 18, to: 18, insert: ', and more' }] });
    await bo.end('SIGTERM');
    await changeDataFile(bo, 'outbox/journal', lastWritten);
    const back = await laptops.restart(bo);
    await laptops.restart(ana);
    expect(back.status.phase.type).toBe('member');
    expect(back.notices).toMatchObject([
      { type: 'edit-lost', note, title: 'Camp', reason: 'damaged', text: ' and what waits' },
      { type: 'set-aside', what: 'outbox' },
    ]);
    await back.call('notes.edit', { note, splices: [{ from: 3, to: 3, insert: ' two' }], committed: true });
    expect(await back.call('notes.read', { note })).toMatchObject({ text: 'one two' });
  });

  it.each(['member.json', 'identity.key'])(
    'refuses to start if %s is corrupt, and explains what to do',
    async (file) => {
      const [, bo] = (await realLaptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
      await bo.end('SIGTERM');
      await changeDataFile(
        bo,
        file,
        flip(() => 40),
      );
      const refused = await realLaptops.restart(bo).catch(String);
      expect(refused).toContain(join(bo.dataDirectory, file));
      expect(refused).toMatch(/move the whole data directory away/i);
      expect(await namesIn(bo, 'log')).toContain('seal');
    },
  );
});
