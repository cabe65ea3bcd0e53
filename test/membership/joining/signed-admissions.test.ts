import { privateKeyFromProtobuf } from '@libp2p/crypto/keys';
import type { PrivateKey } from '@libp2p/interface';
import { peerIdFromPrivateKey } from '@libp2p/peer-id';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { RecordedAdmissions } from '../../../src/membership/joining/admission-record.ts';
import {
  provesMembership,
  lineageOf,
  statementBytes,
  withAdmissions,
  type AdmissionStatement,
} from '../../../src/membership/joining/signed-admissions.ts';
import { asLogIndex, asMemberId, type MemberId } from '../../../src/raft/types.ts';
import { newKey } from '../../network/support/apps.ts';
import { idOf, joinAt, Laptops, type MemberProcess } from '../../support/members/harness.ts';

const clusterId = 'c1';

interface Laptop {
  readonly id: MemberId;
  readonly key: PrivateKey;
}
async function laptop(): Promise<Laptop> {
  const key = privateKeyFromProtobuf(await newKey());
  return { key, id: asMemberId(peerIdFromPrivateKey(key).toString()) };
}

/** A log that only contains admissions. */
class Log {
  record: RecordedAdmissions = {
    signed: [],
    guests: [],
    removals: [],
    mergedEpochs: [],
    carriedRemovals: [],
    sparedNotes: [],
  };

  admit(approver: Laptop, member: Laptop, index: number, as = approver.id): Promise<void> {
    return this.sign(approver, { member: member.id, approver: as, index: asLogIndex(index) });
  }

  async sign(approver: Laptop, statement: AdmissionStatement): Promise<void> {
    const signature = await approver.key.sign(statementBytes(clusterId, statement));
    this.record = withAdmissions(this.record, [{ ...statement, signature }]);
  }
}

describe('a chain of signed admissions', () => {
  let ana: Laptop;
  let bo: Laptop;
  let chen: Laptop;
  let mallory: Laptop;
  let log: Log;
  const accepts = (peer: Laptop, logIndex: number, named: readonly Laptop[], cluster = clusterId): boolean =>
    provesMembership(peer.id, lineageOf(peer.id, log.record), cluster, {
      isAhead: (index) => index > logIndex,
      isFullMember: (member) => named.some(({ id }) => id === member),
    });

  beforeEach(async () => {
    ana = await laptop();
    bo = await laptop();
    chen = await laptop();
    mallory = await laptop();
    log = new Log();
    await log.admit(ana, bo, 5);
    await log.admit(bo, chen, 9);
  });

  it('proves membership to a laptop whose log is behind, even via members that have left', () => {
    expect(accepts(chen, 4, [ana])).toBe(true);
    expect(accepts(chen, 7, [bo])).toBe(true);
  });

  it('is ignored for admissions that the log already covers, because the log also has later removals', () => {
    expect(accepts(bo, 5, [ana])).toBe(false);
    expect(accepts(chen, 9, [ana])).toBe(false);
  });

  it('is rejected for strangers, for other clusters, or if a signature is forged', async () => {
    expect(accepts(mallory, 4, [ana])).toBe(false);
    expect(accepts(chen, 4, [mallory])).toBe(false);
    expect(accepts(chen, 4, [ana], 'c2')).toBe(false);
    await log.admit(mallory, mallory, 20, ana.id);
    expect(accepts(mallory, 4, [ana])).toBe(false);
  });

  it('cannot pass through a removed member', async () => {
    const friend = await laptop();
    await log.admit(ana, mallory, 6);
    await log.admit(mallory, friend, 2 ** 40);
    expect(accepts(friend, 4, [ana])).toBe(true); // this log ends before the removal of Mallory
    expect(accepts(friend, 12, [ana])).toBe(false);
  });

  it('vouches for an observer, but not for anyone the observer admitted, even if it hides its role', async () => {
    const guest = await laptop();
    const friend = await laptop();
    await log.sign(ana, { member: guest.id, approver: ana.id, index: asLogIndex(21), isObserver: true });
    await log.admit(guest, friend, 22);
    expect(accepts(guest, 4, [ana])).toBe(true);
    expect(accepts(friend, 4, [ana])).toBe(false);
    const signed = log.record.signed.map(({ member, approver, index, signature }) => ({
      member,
      approver,
      index,
      signature,
    }));
    log.record = { ...log.record, signed };
    expect(accepts(friend, 4, [ana])).toBe(false);
  });

  it('is rejected without looping if two members admitted each other', async () => {
    await log.admit(mallory, chen, 30);
    await log.admit(chen, mallory, 31);
    expect(accepts(chen, 4, [ana])).toBe(false);
  });
});

describe('with real members', () => {
  let laptops: Laptops;
  beforeEach(() => {
    laptops = new Laptops();
  });
  afterEach(() => laptops.close());

  it('a returning laptop accepts an unknown leader even if all members that it knows have left', async () => {
    const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [
      MemberProcess,
      MemberProcess,
      MemberProcess,
    ];
    await chen.end('SIGKILL');
    const newcomers = await Promise.all(['Dana', 'Emil'].map((name) => laptops.start({ name })));
    const [dana] = newcomers as [MemberProcess, MemberProcess];
    await joinAt(ana, ...newcomers);
    const votes = (members: readonly MemberProcess[], count: number): Promise<unknown> =>
      Promise.all(
        members.map((member) =>
          member.until(
            `${count} members, and the newcomers vote`,
            ({ cluster }) =>
              cluster?.members.length === count &&
              newcomers.every((each) => cluster.members.some((line) => line.member === idOf(each) && line.vote)),
          ),
        ),
      );
    await votes([bo, ...newcomers], 5);
    await ana.call('leave', {});
    await votes([bo, ...newcomers], 4);
    await bo.call('leave', {});
    await votes(newcomers, 3);
    await Promise.all([ana.end('SIGTERM'), bo.end('SIGTERM')]);
    await dana.call('notes.create', { title: 'Without Ana and Bo' });

    const back = await laptops.restart(chen);
    const { cluster } = await back.until(
      'it has caught up',
      (status) =>
        status.cluster?.members.length === 3 && status.cluster.reachable === 3 && status.cluster.leader !== null,
    );
    expect(newcomers.map(idOf)).toContain(cluster?.leader);
    const { notes } = await back.call('notes.list', { linearizable: true });
    expect(notes.map(({ title }) => title)).toEqual(['Without Ana and Bo']);
  });
});
