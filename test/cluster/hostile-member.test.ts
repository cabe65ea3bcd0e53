import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { supportedFeatureLevel } from '../../src/notes/supported-level.ts';
import { encodeCommand } from '../../src/replica/raft/command-codec.ts';
import type { Command } from '../../src/notes/types.ts';
import { asLogIndex, asMemberId, asRequestId, asSequence, type LogEntry } from '../../src/raft/types.ts';
import { openLogStore } from '../../src/storage/log/log-store.ts';
import { raftpad } from '../../src/wire/generated/raftpad.js';
import { idOf, joinAt, Laptops, leaderOf, type MemberProcess } from '../support/members/harness.ts';
import { HostileMember } from '../support/members/hostile-member.ts';
import { localNotesOf, writeNote } from '../support/members/notes.ts';
import { step, story } from '../support/story.ts';

/** Nothing that a hostile member appends may stop the others, make their notes diverge, or prevent a restart. */
describe('log entries from a hostile member', () => {
  const laptops = new Laptops();
  let ana: MemberProcess | undefined;
  let bo: MemberProcess | undefined;
  let mallory: HostileMember;
  let note: string;
  let sequence = 1_000 * 2 ** 32;

  beforeAll(async () => {
    const members = (await laptops.cluster('Ana', 'Bo', 'Mallory')) as [MemberProcess, MemberProcess, MemberProcess];
    [ana, bo] = members;
    note = await writeNote(members[0], 'Camp', 'tents');
    mallory = await HostileMember.takeOver(members[2], members.slice(0, 2));
  });
  afterAll(async () => {
    await mallory.stop();
    await laptops.close();
  });

  const honest = (): [MemberProcess, MemberProcess] => [ana!, bo!];

  /** Sends commands to the leader. Resolves when both honest members have applied them. */
  async function propose(...commands: readonly (Command | Uint8Array)[]): Promise<void> {
    const leader = await leaderOf(honest());
    const payloads = commands.map((command) => (command instanceof Uint8Array ? command : encodeCommand(command)));
    const numbered = payloads.map((payload) => ({ sequence: asSequence((sequence += 1)), payload }));
    const { cluster } = await leader.now();
    expect(mallory.raft(leader, { type: 'propose', commands: numbered })).toBe(true);
    const index = (cluster?.appliedIndex ?? 0) + commands.length;
    for (const each of honest()) await each.until('applied', (status) => (status.cluster?.appliedIndex ?? 0) >= index);
  }

  async function expectMembersWork(): Promise<void> {
    const [one, other] = honest();
    for (const each of honest()) {
      expect(each.child.exitCode, each.output).toBeNull();
      await each.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: '!' }], committed: true });
      await each.call('log', { limit: 200 });
      await each.call('network', {});
    }
    await one.call('notes.list', { linearizable: true });
    await other.call('notes.list', { linearizable: true });
    expect(await localNotesOf(one)).toEqual(await localNotesOf(other));
  }

  it('leave the others working, even after a restart', story, async () => {
    await step('commands that are unreadable or not enabled yet have no effect', async () => {
      const body = raftpad.Command.encode({ nameCluster: { name: 'Too early' } });
      await propose(
        raftpad.CommandEnvelope.encode({ featureLevel: supportedFeatureLevel + 1, body }),
        raftpad.CommandEnvelope.encode({ featureLevel: 1_000, body: Uint8Array.of(1) }),
        raftpad.CommandEnvelope.encode({ featureLevel: 1 }),
        new Uint8Array(0),
        new Uint8Array(100).fill(255),
        { type: 'raise-feature-level', level: supportedFeatureLevel + 1 },
      );
      await expectMembersWork();
      expect(ana!.status.cluster?.name).toBe('Field team');
    });

    await step('invalid names, addresses and registers do not harm the others', async () => {
      const addresses = ['garbage', '/ip4/1.2.3.4', '/ip4/127.0.0.1/tcp/1/p2p/1111', 'x'.repeat(299)];
      const value = Uint8Array.of(255, 255);
      const json = Buffer.from('{"epoch":0,"former":["x"],"forks":[{}]}');
      await propose(
        { type: 'introduce-member', member: mallory.self, name: 'Mallory', addresses, featureLevel: 2 ** 48 - 1 },
        { type: 'introduce-member', member: idOf(ana!), name: 'Fool', addresses, featureLevel: 1 },
        { type: 'introduce-member', member: 'ghost', name: 'Ghost', addresses: [], featureLevel: 1 },
        { type: 'set-register', name: 'raftpad/recovery', value: json },
        { type: 'set-register', name: 'raftpad/other', value },
        { type: 'create-note', note: '__proto__', title: 'constructor' },
        { type: 'digest-mark' } as never,
      );
      await expectMembersWork();
      const { members = [] } = (await bo!.now()).cluster ?? {};
      expect(members.map(({ name }) => name).sort()).toEqual(['Ana', 'Bo', 'Mallory']);
      expect(members.find(({ member }) => member === mallory.self)?.addresses).toEqual(addresses);
      expect((await ana!.call('createInvite', {})).invite).not.toBe('');
    });

    await step('a hostile member cannot add a member that does not exist', async () => {
      const change = { type: 'add-learner', member: asMemberId('1111111111') } as const;
      const leader = await leaderOf(honest());
      mallory.raft(leader, { type: 'change-request', request: asRequestId(5), changes: [change] });
      await expectMembersWork();
      expect((await leader.now()).cluster?.members).toHaveLength(3);
    });

    await step('the others can restart with these entries, and admit a newcomer', async () => {
      await mallory.stop();
      for (const each of honest()) await each.end('SIGKILL');
      [ana, bo] = await Promise.all(honest().map((each) => laptops.restart(each)));
      await expectMembersWork();
      const eve = await laptops.start({ name: 'Eve' });
      await joinAt(ana!, eve);
      await bo!.until(
        'Bo knows the name of Eve',
        ({ cluster }) => cluster?.members.some(({ name }) => name === 'Eve') === true,
      );
    });
  });
});

it('a member can restart with an invalid member ID in its log, and a user can remove that member', async () => {
  const laptops = new Laptops();
  const impossible = asMemberId('1111111111');
  try {
    const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
    await ana.end('SIGKILL');
    const { store, restored } = await openLogStore(join(ana.dataDirectory, 'log'));
    const self = asMemberId(idOf(ana));
    const index = asLogIndex(restored.entries.length + 1);
    const added: LogEntry = {
      kind: 'configuration',
      index,
      term: restored.hardState.term,
      configuration: { voters: [self], learners: [impossible], votersOutgoing: [], demoted: [] },
      changes: [{ type: 'add-learner', member: impossible }],
      requestedBy: self,
    };
    const hardState = { ...restored.hardState, commitIndex: index };
    await store.write({ resetTo: null, truncateFrom: null, entries: [added], hardState, mustSync: true });
    await store.close();
    const again = await laptops.restart(ana);
    await again.until('the impossible member is listed', ({ cluster }) => cluster?.members.length === 2);
    await again.call('createInvite', {});
    await again.call('remove', { members: [impossible] });
    await again.until('it is removed', ({ cluster }) => cluster?.members.length === 1);
    await writeNote(again, 'Camp', 'tents');
  } finally {
    await laptops.close();
  }
});

describe('terms from a hostile member', () => {
  let laptops: Laptops;
  let mallory: HostileMember | null = null;
  beforeEach(() => void (laptops = new Laptops()));
  afterEach(async () => {
    await mallory?.stop();
    mallory = null;
    await laptops.close();
  });

  it('a hostile member that sends newer and impossible terms does not stop the others, and can be removed', async () => {
    const members = await laptops.cluster('Ana', 'Bo', 'Chen', 'Mallory');
    const honest = members.slice(0, 3);
    const [ana] = honest as [MemberProcess];
    const hostile = (mallory = await HostileMember.takeOver(members[3]!, honest));
    await leaderOf(honest);
    const before = (await ana.now()).cluster?.term ?? 0;
    const sendTerm = (term: number): void => {
      const refusal = {
        rejectedIndex: asLogIndex(0),
        conflictIndex: asLogIndex(0),
        conflictTerm: 0 as never,
        round: 0,
      };
      for (const member of honest) {
        hostile.raft(member, { type: 'append-accepted', matchIndex: asLogIndex(0), round: 0 }, term);
        hostile.raft(member, { type: 'append-rejected', ...refusal }, term);
      }
    };
    for (const term of [2 ** 48 - 1, 2 ** 47, 2_000_000 + before]) sendTerm(term);
    let isOver = false;
    const attack = (async () => {
      while (!isOver) {
        sendTerm(((await ana.now()).cluster?.term ?? 0) + 1);
        await delay(40);
      }
    })();
    await delay(1_000);
    await ana.call('remove', { members: [hostile.self], timeoutMs: 45_000 });
    isOver = true;
    await attack;
    await ana.call('notes.create', { title: 'Still here' });
    for (const member of honest) {
      const { phase, cluster } = await member.now();
      expect(phase.type).toBe('member');
      // A leader sometimes jumps half a million terms towards a member that is far ahead. That is still nowhere near
      // any limit.
      expect(cluster?.term).toBeLessThan(before + 3_000_000);
    }
  });
});
