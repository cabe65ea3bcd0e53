import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Sequences } from '../../src/consensus/sequences.ts';
import { numberInSession, sessionOf, SessionTable } from '../../src/raft/sessions.ts';
import { asMemberId, type Sequence } from '../../src/raft/types.ts';
import { MemberRecord } from '../../src/replica/disk/member-record.ts';
import { SimulatedDisk } from '../../src/virtual/simulated-disk.ts';

const place = (sequence: Sequence | null): string =>
  sequence === null ? 'refused' : `${sessionOf(sequence)}.${numberInSession(sequence)}`;

it('a member that has used up a session still gets its commands applied after a power cut', async () => {
  const files = new SimulatedDisk();
  await files.makeDirectory('/data');
  await files.syncDirectory('/');
  const start = async (): Promise<Sequences> => {
    const record = await MemberRecord.open({ memberFilePath: '/data/member.json', files }, 'Ana');
    return new Sequences(record.sessions(), 4);
  };
  const ana = asMemberId('Ana');

  const sequences = await start();
  for (let count = 1; count < 4; count++) sequences.next();
  await nextTurn();
  const last = sequences.next()!;
  const table = new SessionTable([[ana, last]]);
  const overflow = sequences.next()!;
  expect([place(last), place(overflow)]).toEqual(['1.4', '2.1']);
  expect(table.admit(ana, overflow)).toBe('apply');

  files.cutPower();
  expect(table.admit(ana, (await start()).next()!)).toBe('apply');
});

it('commands are refused until the next session is durable, and a failed write is retried', async () => {
  const writes: PromiseWithResolvers<number>[] = [];
  const next = (): Promise<number> => {
    writes.push(Promise.withResolvers());
    return writes.at(-1)!.promise;
  };
  const sequences = new Sequences({ first: 5, next }, 2);
  const take = (count: number): string[] => Array.from({ length: count }, () => place(sequences.next()));

  expect(take(3)).toEqual(['5.1', '5.2', 'refused']);
  expect(writes).toHaveLength(1);
  writes[0]!.reject(new Error('The disk is full.'));
  await nextTurn();
  expect(take(1)).toEqual(['refused']);
  writes[1]!.resolve(9);
  await nextTurn();
  expect(take(3)).toEqual(['9.1', '9.2', 'refused']);
});
