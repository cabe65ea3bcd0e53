import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ErasureRelay } from '../../electron/member/erasure-relay.ts';
import { GroupFolders } from '../../electron/member/group-folders.ts';
import { Groups, headStartMs, maxHeadStartMs, type GroupProcess } from '../../electron/member/groups.ts';
import { networkArguments } from '../../electron/member/member-arguments.ts';
import type { MemberProcessListener } from '../../electron/member/member-process.ts';
import type { RpcResponse } from '../../src/api/contract.ts';
import { sharedFolders, type GroupFolder } from '../../src/api/shell/groups.ts';
import type { MemberSummary, Siblings } from '../../src/api/shell/member-summary.ts';
import type { MemberProcessState } from '../../src/api/shell/shell.ts';
import { temporaryFolder } from './temporary-folder.ts';

/**
 * A fake process that obeys `Groups` and reports whatever the test tells it to. Shutdown does not complete until `exit`
 * is called.
 */
class ScriptedProcess implements GroupProcess {
  state: MemberProcessState = { type: 'starting' };
  life: 'new' | 'started' | 'stopping' = 'new';
  isAsleep = false;
  siblings: Siblings = { members: [], clusterIds: [] };
  exit = (): void => undefined;
  readonly #folder: string;
  readonly #listener: MemberProcessListener;

  constructor(folder: string, listener: MemberProcessListener) {
    this.#folder = folder;
    this.#listener = listener;
  }

  start(): void {
    mkdirSync(this.#folder, { recursive: true });
    this.life = 'started';
  }

  stop(): Promise<void> {
    this.life = 'stopping';
    return new Promise((resolve) => (this.exit = resolve));
  }

  readonly calls: [method: string, params: unknown][] = [];
  call = (method: string, params: unknown): Promise<RpcResponse> => {
    this.calls.push([method, params]);
    const result = method === 'bin.erased' ? { notes: [{ note: 'secret', erasedBy: 'Ana' }] } : {};
    return Promise.resolve({ jsonrpc: '2.0', id: 1, result });
  };

  killNow = (): void => this.exit();
  sleep = (): void => void (this.isAsleep = true);
  wake = (): void => void (this.isAsleep = false);
  setSiblings = (siblings: Siblings): void => void (this.siblings = siblings);

  becomes(state: MemberProcessState): void {
    this.state = state;
    this.#listener.onState(state);
  }

  reports(groupName: string | null, formerGroups: string[] = [], more: Partial<MemberSummary> = {}): void {
    const contents = { clusterId: groupName && `id of ${groupName}`, groupName, formerGroups, laptopName: 'Mira' };
    const quiet = { needsPerson: false, joinRequests: [], otherVersions: [] };
    this.#listener.onSummary({
      member: `member in ${groupName}`,
      contents,
      hasNotes: groupName !== null,
      ...quiet,
      ...more,
    });
    this.becomes({ type: 'running' });
  }
}

function startApp(profile: string): Groups<ScriptedProcess> {
  const folders = new GroupFolders(profile);
  const ignore = (): void => undefined;
  const groups = new Groups({
    folders,
    createProcess: (folder, listener) => new ScriptedProcess(folders.pathOf(folder), listener),
    listener: { processChanged: ignore, summaryChanged: ignore, listChanged: ignore },
  });
  groups.start();
  return groups;
}

/** Returns an app that has joined these groups in turn, and shows the last one. */
function appWith(profile: string, ...names: string[]): Groups<ScriptedProcess> {
  const groups = startApp(profile);
  for (const name of names) {
    groups.show(groups.list.free!);
    groups.shownMember.reports(name);
  }
  return groups;
}

const running = (groups: Groups<ScriptedProcess>): GroupFolder[] => [...groups.running.keys()].sort();

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe("the app's group manager", () => {
  it('starts the visible group first, then the others', () => {
    const profile = temporaryFolder();
    appWith(profile, 'Team', 'Class');
    const groups = startApp(profile);
    expect(running(groups)).toEqual(['member-2']);
    expect(groups.shownMember.siblings.clusterIds).toEqual(['id of Team']);
    groups.shownMember.reports('Class');
    vi.advanceTimersByTime(headStartMs);
    expect(running(groups)).toEqual(['member', 'member-2']);
    groups.running.get('member')!.reports('Team');
    expect(groups.shownMember.siblings.members).toEqual(['member in Team']);
  });

  it('starts every group if groups.json is corrupt, even if the visible group hangs', () => {
    const profile = temporaryFolder();
    appWith(profile, 'Team', 'Class');
    writeFileSync(path.join(profile, 'groups.json'), '{');
    const groups = startApp(profile);
    vi.advanceTimersByTime(maxHeadStartMs);
    expect(running(groups)).toEqual(['member', 'member-2']);
    expect(groups.list.free).toBe('member-3');
  });

  it('ignores a folder without a group until another program puts a log there', () => {
    const profile = temporaryFolder();
    const first = startApp(profile);
    first.shownMember.reports(null);
    first.show('member-private');
    first.shownMember.reports('Private');
    const runningAfterStart = (): GroupFolder[] => {
      const groups = startApp(profile);
      vi.advanceTimersByTime(maxHeadStartMs);
      return running(groups);
    };
    expect(runningAfterStart()).toEqual(['member-private']);
    mkdirSync(path.join(profile, 'member', 'log'));
    expect(runningAfterStart()).toEqual(['member', 'member-private']);
  });

  it('stops a background member that was removed, and reuses its folder only after it exits', async () => {
    const groups = appWith(temporaryFolder(), 'Team', 'Class');
    const removed = groups.running.get('member')!;
    removed.reports(null, ['Team'], { needsPerson: true });
    expect(removed.life).toBe('stopping');
    expect(groups.shownMember.siblings.clusterIds).toEqual([]);
    expect(groups.list).toMatchObject({
      free: 'member',
      lines: [{ name: 'Team', state: 'former', needsPerson: true }, {}],
    });
    groups.show('member');
    expect(groups.shownMember.life).toBe('new');
    removed.exit();
    await vi.advanceTimersByTimeAsync(0);
    expect(groups.shownMember.life).toBe('started');
    groups.show('member-2');
    expect(groups.list.lines[0]).toMatchObject({ name: 'Team', needsPerson: false });
  });

  it('flags a background group that has a join request, long-unshared work or a failure', () => {
    const groups = appWith(temporaryFolder(), 'Asked', 'Stuck', 'Failed', 'Calm', 'Shown');
    groups.running.get('member')!.reports('Asked', [], { joinRequests: [{ member: 'bo', name: 'Bo' }] });
    groups.running.get('member-2')!.reports('Stuck', [], { hasUnsharedWork: true });
    groups.running.get('member-3')!.becomes({ type: 'failed', detail: '' });
    groups.shownMember.reports('Shown', [], { hasUnsharedWork: true });
    expect(groups.list.lines.map(({ needsPerson }) => needsPerson)).toEqual([true, true, true, false, false]);
  });

  it('counts the new lines in every group, but flags only background groups', () => {
    const groups = appWith(temporaryFolder(), 'Hidden', 'Shown');
    groups.running.get('member')!.reports('Hidden', [], { newLines: 2 });
    groups.shownMember.reports('Shown', [], { newLines: 1 });
    expect(groups.list.lines).toMatchObject([
      { newLines: 2, needsPerson: true },
      { newLines: 1, needsPerson: false },
    ]);
  });

  it('allows at most eight groups, and suspends and shuts them down together', () => {
    const groups = appWith(temporaryFolder(), ...sharedFolders);
    expect(groups.list.free).toBeNull();
    groups.sleep();
    void groups.stop();
    const states = [...groups.running.values()].map(({ isAsleep, life }) => [isAsleep, life]);
    expect(states).toEqual(sharedFolders.map(() => [true, 'stopping']));
  });
});

it.each([
  ['10.0.0.5:5000', '10.0.0.5'],
  ['/ip4/10.0.0.5/tcp/5000', '10.0.0.5'],
  ['[::1]:5000', '[::1]'],
  ['::1', '::1'],
])("an additional group inherits the host from --listen %s, but none of the app's ports", (address, host) => {
  const given = ['--no-mdns', '--listen', address, '--metrics-port', '9100'];
  expect(networkArguments('member', given)).toEqual(given);
  expect(networkArguments('member-3', given)).toEqual(['--first-port', '47103', '--no-mdns', '--listen', host]);
  expect(networkArguments('member-private', given)).toEqual(['--listen', 'none']);
});

it('an erasure reaches the other folders once, and starts a member without a group only for its archive', async () => {
  const folders = new GroupFolders(temporaryFolder());
  const started = new Map<GroupFolder, ScriptedProcess>();
  const ignore = (): void => undefined;
  const groups: Groups<ScriptedProcess> = new Groups({
    folders,
    createProcess: (folder, listener) => {
      const process = new ScriptedProcess(folders.pathOf(folder), listener);
      process.stop = () => Promise.resolve();
      return started.set(folder, process).get(folder)!;
    },
    listener: {
      processChanged: ignore,
      listChanged: ignore,
      summaryChanged: (folder, summary) => relay.summaryChanged(folder, summary),
    },
  });
  const relay = new ErasureRelay(groups);
  const hasLeft = (former: string) => ({
    contents: {
      clusterId: null,
      groupName: null,
      formerGroups: [former],
      formerClusterIds: [`id of ${former}`],
      laptopName: 'Mira',
    },
  });
  for (const [folder, name, more] of [
    ['member', null, hasLeft('Team')],
    ['member-2', null, hasLeft('Choir')],
    ['member-3', 'Class', {}],
    ['member-4', 'Team', {}],
  ] as const) {
    groups.show(folder);
    groups.shownMember.reports(name, [], more);
  }
  for (let reports = 0; reports < 2; reports += 1) groups.shownMember.reports('Team', [], { lastErased: 'secret' });
  await vi.advanceTimersByTimeAsync(0);

  const told = ['copies.erase', { clusterId: 'id of Team', notes: [{ note: 'secret', erasedBy: 'Ana' }] }];
  const others = ['member', 'member-2', 'member-3'] as const;
  expect(others.map((folder) => started.get(folder)!.calls)).toEqual([[told], [], [told]]);
  expect(running(groups)).toEqual(['member-3', 'member-4']);
});
