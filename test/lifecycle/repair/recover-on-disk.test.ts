import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { openOrDiagnose } from '../../../src/replica/disk/open-cluster.ts';
import { openMember } from '../../../src/lifecycle/open-member.ts';
import { forkPointOf, type EpochLog } from '../../../src/lifecycle/rejoin/fork-point.ts';
import { recoverOnDisk } from '../../../src/lifecycle/repair/recover-on-disk.ts';
import { decodeFacts, encodeFacts } from '../../../src/membership/recovery/recovery-facts.ts';
import { asLogIndex, asMemberId, asTerm, type LogEntry } from '../../../src/raft/types.ts';
import type { Fork, RecoveryFacts } from '../../../src/storage/types.ts';
import { crashBefore } from '../../support/members/crash-before.ts';
import { makeMember, other } from '../../support/members/damaged-directory.ts';
import { memoryFolder } from '../../support/memory-folder.ts';

const self = asMemberId('12D3KooWAnaAnaAnaAnaAnaA');
const plan = { self, ownName: 'Ana', nowMs: 5, others: [other], before: null };

/** Returns entries from index 1 with these terms. */
const entriesOf = (...terms: number[]): LogEntry[] =>
  terms.map((term, at) => ({ kind: 'no-op', index: asLogIndex(at + 1), term: asTerm(term) }));
const factsWith = (...forks: Fork[]): RecoveryFacts => ({
  epoch: 9,
  by: self,
  byName: 'Ana',
  atMs: 5,
  former: [other],
  forks,
});

describe('forkPointOf', () => {
  const commonWith = (facts: RecoveryFacts, other: EpochLog): number =>
    forkPointOf({ epoch: facts.epoch, committed: 0, entries: [], facts }, other)?.commonIndex ?? 0;
  // The terms of this log are 1 1 2 2 2, and its commit index is 2.
  const terms: [number, number][] = [
    [1, 1],
    [2, 3],
  ];
  const fork: Fork = { from: 0, committed: 2, terms, last: 5 };
  const common = (committed: number, entries: LogEntry[]): number =>
    commonWith(factsWith(fork), { epoch: 0, committed, entries, facts: null });

  it('two logs are equal up to the last entry with the same term', () => {
    expect(common(2, entriesOf(1, 1, 2, 2, 2, 3))).toBe(5);
    expect(common(2, entriesOf(1, 1, 2, 2))).toBe(4);
    expect(common(2, entriesOf(1, 1, 2, 3))).toBe(3);
    expect(common(0, entriesOf(1, 1, 1, 1))).toBe(2);
  });

  it('two logs are equal up to the lower commit index, even without their terms', () => {
    expect(common(4, [])).toBe(2);
    expect(common(1, [])).toBe(1);
  });

  it('a later entry from the same term proves that the earlier ones are shared', () => {
    expect(common(7, entriesOf(1, 1, 2, 2, 2, 2, 2).slice(6))).toBe(5);
    expect(common(7, entriesOf(1, 1, 2, 2, 2, 2, 3).slice(6))).toBe(2);
  });

  it('two separate recoveries share the entries that both have from one term', () => {
    const facts = { ...factsWith({ from: 0, committed: 3, terms, last: 4 }), epoch: 5 };
    expect(commonWith(factsWith(fork), { epoch: 5, committed: 9, entries: [], facts })).toBe(4);
  });

  it('terms from different epochs are not compared', () => {
    const recoveredHere = factsWith({ from: 3, committed: 5, terms: [[7, 1]], last: 9 }, fork);
    expect(commonWith(recoveredHere, { epoch: 5, committed: 9, entries: entriesOf(7, 7, 7), facts: null })).toBe(0);
    const apart = { ...factsWith({ from: 0, committed: 4, terms: [], last: 5 }), epoch: 5 };
    expect(commonWith(recoveredHere, { epoch: 5, committed: 9, entries: entriesOf(7, 7, 7), facts: apart })).toBe(2);
  });
});

describe('decodeFacts', () => {
  it('round-trips encoded facts, and returns null for invalid bytes', () => {
    const facts = factsWith({ from: 0, committed: 2, terms: [[1, 1]], last: 5 });
    expect(decodeFacts(encodeFacts(facts))).toEqual(facts);
    expect(decodeFacts(null)).toBeNull();
    expect(decodeFacts(Buffer.from('{"epoch":-1}'))).toBeNull();
    expect(decodeFacts(Buffer.from('not JSON'))).toBeNull();
  });
});

describe('recoverOnDisk', () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(memoryFolder, 'raftpad-recovery-'));
  });
  afterEach(() => {
    vi.restoreAllMocks();
    rmSync(root, { recursive: true });
  });

  it('a crash at any write leaves the old state or the recovered one', async () => {
    let outcomes = '';
    for (let dieBefore = 1; ; dieBefore += 1) {
      rmSync(root, { recursive: true });
      await makeMember(root, 'at-the-start');
      const before = await inspect(root);
      const crashed = await crashBefore(dieBefore, () => recover(root), 'writes');
      const after = await inspect(root);
      if (after.epoch === 0) {
        expect(after.entries).toEqual(before.entries);
        expect(after.voters).toEqual(before.voters);
      } else {
        expect(after.entries.slice(0, -1)).toEqual(before.entries);
        expect(after.voters).toEqual([self]);
        expect(after.commitIndex).toBe(after.entries.length);
        expect(after.recovery).toMatchObject({ epoch: after.epoch, former: [other] });
      }
      outcomes += after.epoch === 0 ? 'o' : 'n';
      if (!crashed) break;
    }
    expect(outcomes).toMatch(/^o{3,}n+$/);
  });
});

async function recover(root: string): Promise<void> {
  const { directory, record } = await openMember(root, 'Ana');
  try {
    await recoverOnDisk(directory, record, plan, () => 0.5);
  } finally {
    await directory.release();
  }
}

async function inspect(root: string) {
  const { directory, record } = await openMember(root, 'Ana');
  const opened = await openOrDiagnose(self, { directory, record });
  if (opened.type !== 'sound') throw new Error(`it is ${opened.type}`);
  const { log, store, outbox } = opened.state;
  await store.close();
  await outbox.close();
  await directory.release();
  const configured = [...log.entries].filter((entry) => entry.kind === 'configuration');
  return {
    epoch: log.hardState.epoch,
    commitIndex: log.hardState.commitIndex,
    entries: [...log.entries].map(({ index, term, kind }) => `${index} ${term} ${kind}`),
    voters: configured.at(-1)?.configuration.voters,
    recovery: record.file.recovery,
  };
}
