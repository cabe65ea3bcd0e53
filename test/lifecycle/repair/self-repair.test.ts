import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { RepairStep } from '../../../src/api/contract.ts';
import { RepairRequest } from '../../../src/lifecycle/repair/repair-request.ts';
import { openOrDiagnose } from '../../../src/replica/disk/open-cluster.ts';
import { openMember } from '../../../src/lifecycle/open-member.ts';
import { DiskRetry } from '../../../src/replica/disk/disk-retry.ts';
import { SelfRepair } from '../../../src/lifecycle/repair/self-repair.ts';
import type { JoinAnswer, KnownMember, NearbyPeer } from '../../../src/network/types.ts';
import { asLogIndex, asMemberId, asTerm } from '../../../src/raft/types.ts';
import { MemberEvents } from '../../../src/rpc/member-events.ts';
import { openLogStore } from '../../../src/storage/log/log-store.ts';
import { systemClock } from '../../../src/system/clock.ts';
import { systemRandomness } from '../../../src/system/randomness.ts';
import { crashBefore } from '../../support/members/crash-before.ts';
import { memoryFolder } from '../../support/memory-folder.ts';
import { isThorough } from '../../support/thorough.ts';

const ana = asMemberId('12D3KooWAnaAnaAna');
const bo = asMemberId('12D3KooWBoBoBo');
const chen = asMemberId('12D3KooWChenChen');
const others: readonly KnownMember[] = [bo, chen].map((member) => ({ member, name: member.slice(-4), addresses: [] }));
const clusterId = 'c'.repeat(32);
const approval: JoinAnswer = {
  type: 'approved',
  clusterId,
  clusterName: 'Field team',
  configurationIndex: asLogIndex(70),
  term: asTerm(4),
  epoch: 0,
  members: others,
};

/** Creates a fake network whose members reply with whatever `answer` returns. */
function room(answer: (member: string, count: number) => JoinAnswer | null) {
  const asked: string[] = [];
  return {
    asked,
    join: () => Promise.reject(new Error('no person is asked here')),
    hello: () => Promise.reject(new Error('no person is asked here')),
    nearby: (): readonly NearbyPeer[] => [],
    askForRepair: ({ member }: KnownMember): Promise<JoinAnswer> => {
      asked.push(member);
      const given = answer(member, asked.length);
      return given === null ? Promise.reject(new Error('unreachable')) : Promise.resolve(given);
    },
  };
}

const own = { clusterId, epoch: undefined };

describe('A repair request', () => {
  it('asks each member in turn until one agrees', async () => {
    const network = room((member) => (member === bo ? null : approval));
    const asking = new RepairRequest(systemClock, network, own, others, () => undefined);
    expect(await asking.run()).toEqual({ type: 'approved', approval });
    expect(network.asked).toEqual([bo, chen]);
  });

  it('is retried, and shows the reason for the delay', async () => {
    const steps: RepairStep[] = [];
    const network = room((member, count) => {
      if (count > 2) return approval;
      return { type: 'unavailable', reason: member === bo ? 'no-majority' : 'busy' };
    });
    const asking: RepairRequest = new RepairRequest(systemClock, network, own, others, () => steps.push(asking.step));
    expect(asking.step).toEqual({ type: 'looking', known: ['BoBo', 'Chen'] });
    await asking.run();
    expect(steps).toEqual([{ type: 'no-majority', by: 'BoBo' }]);
  });

  it('accepts a removal only if a majority of the other members confirms it', async () => {
    const removed = { type: 'removed', by: bo, atMs: 1, index: asLogIndex(80) } as const;
    const liar = room((member) => (member === bo ? removed : approval));
    expect((await new RepairRequest(systemClock, liar, own, others, () => undefined).run()).type).toBe('approved');
    expect(
      await new RepairRequest(
        systemClock,
        room(() => removed),
        own,
        others,
        () => undefined,
      ).run(),
    ).toEqual({ ...removed, by: 'BoBo' });
  });

  it('ignores answers from another cluster', async () => {
    const network = room((_member, count) => (count === 1 ? { ...approval, clusterId: 'd'.repeat(32) } : approval));
    await new RepairRequest(systemClock, network, own, others, () => undefined).run();
    expect(network.asked).toEqual([bo, chen]);
  });

  it('stays in its own epoch until a person chooses another one', async () => {
    const epochs: (number | undefined)[] = [];
    const steps: RepairStep[] = [];
    const network = {
      nearby: (): readonly NearbyPeer[] => [],
      askForRepair: (_member: KnownMember, _clusterId: string, _signal: AbortSignal, epoch?: number) => {
        epochs.push(epoch);
        const answers: JoinAnswer[] = [
          { type: 'unavailable', reason: 'other-epoch' },
          { type: 'unavailable', reason: 'no-majority' },
          { ...approval, epoch: 8 },
        ];
        return Promise.resolve(answers[epochs.length - 1] ?? { ...approval, epoch: 7 });
      },
    };
    const asking: RepairRequest = new RepairRequest(systemClock, network, { clusterId, epoch: 7 }, others, () =>
      steps.push(asking.step),
    );
    expect(await asking.run()).toEqual({ type: 'approved', approval: { ...approval, epoch: 7 } });
    expect(epochs).toEqual([7, 7, 7, 7]);
    expect(steps).toEqual([{ type: 'recovered', by: 'BoBo', elsewhere: [] }]);
  });

  it('can be cancelled', async () => {
    const network = room(() => null);
    const asking = new RepairRequest(systemClock, network, own, others, () => asking.cancel());
    expect(await asking.run()).toEqual({ type: 'cancelled' });
  });
});

describe('A repair that is interrupted by a crash', () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(memoryFolder, 'raftpad-repair-'));
  });
  afterEach(() => {
    vi.restoreAllMocks();
    rmSync(root, { recursive: true });
  });

  it('never leaves the member with its old vote and a shorter log, whichever disk operation is interrupted', async () => {
    const step = isThorough ? 1 : 2;
    let outcomes = '';
    for (let dieBefore = 1; ; dieBefore += step) {
      rmSync(root, { recursive: true });
      await makeDamaged(root);
      const died = await crashBefore(dieBefore, () => repair(root), 'names');
      const { directory, record } = await openMember(root, 'Ana');
      const repairing = new SelfRepair({
        diskWait: new DiskRetry(systemClock),
        clock: systemClock,
        random: systemRandomness,
        directory,
        record,
        network: room(() => approval),
        events: new MemberEvents(systemClock),
      });
      let waits = repairing.awaitsAdmission;
      if (!waits) {
        const found = await openOrDiagnose(ana, { directory, record });
        // If the repair was not yet recorded, the damage is detected again. If it finished, the log is that of a new
        // member.
        if (found.type === 'sound') {
          expect(record.file.repair?.letIn).toBe(true);
          expect(record.file.cluster?.introduction).toMatchObject({ configurationIndex: 70, term: 4 });
          expect(found.state.log.entries).toHaveLength(0);
          await found.state.store.close();
          await found.state.outbox.close();
        } else {
          expect(found).toMatchObject({ type: 'repairable' });
          waits = true;
        }
      }
      outcomes += waits ? 'w' : 'i';
      await directory.release();
      // The repair can be finished after every crash, and the damaged files still exist.
      await repair(root);
      const kept = readdirSync(join(root, 'damaged')).flatMap((time) =>
        readdirSync(join(root, 'damaged', time), { recursive: true }).map((name) =>
          join(root, 'damaged', time, String(name)),
        ),
      );
      const isKept = kept.some((path) => path.endsWith('00000001.log') && readFileSync(path).includes('damaged here'));
      expect(isKept, `died before change ${dieBefore}`).toBe(true);
      if (!died) break;
    }
    // Crashes happened before and after the admission, and no crash reverts an admission.
    expect(outcomes).toMatch(/^w{5,}i+$/);
  });
});

/** Creates one member of a three-member cluster, with a damaged log. */
async function makeDamaged(root: string): Promise<void> {
  const { directory, record } = await openMember(root, 'Ana');
  await record.save({ cluster: { id: clusterId, name: 'Field team', introduction: null }, members: others });
  const { store } = await openLogStore(directory.logPath);
  const entry = { kind: 'no-op', index: asLogIndex(1), term: asTerm(3) } as const;
  const hardState = { epoch: 0, term: asTerm(3), votedFor: bo, commitIndex: asLogIndex(0) };
  await store.write({ resetTo: null, truncateFrom: null, entries: [entry], hardState, mustSync: true });
  await store.close();
  await directory.release();
  const path = join(directory.logPath, '00000001.log');
  const bytes = readFileSync(path);
  bytes.write('damaged here', 200);
  writeFileSync(path, bytes);
}

/** Does the same steps as `ClusterOpener`. */
async function repair(root: string): Promise<void> {
  const { directory, record } = await openMember(root, 'Ana');
  try {
    const own = new SelfRepair({
      diskWait: new DiskRetry(systemClock),
      clock: systemClock,
      random: systemRandomness,
      directory,
      record,
      network: room(() => approval),
      events: new MemberEvents(systemClock),
    });
    if (!own.awaitsAdmission) {
      const found = await openOrDiagnose(ana, { directory, record });
      if (found.type === 'sound') {
        await found.state.store.close();
        await found.state.outbox.close();
        return;
      }
      if (found.type !== 'repairable') throw new Error(`it is ${found.type}`);
      await own.begin(found.damage, found.others);
    }
    const outcome = await own.requestAdmission();
    if (outcome.type !== 'approved') throw new Error(`it is ${outcome.type}`);
    await own.admitted(outcome.approval);
  } finally {
    await directory.release();
  }
}
