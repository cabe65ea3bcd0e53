import { expect, it } from 'vitest';
import { expensiveClients } from './client-share.ts';

const figuresOf = (load: string, clientCpuMicros: number) => ({
  [`${load}.leaderCpuMicros`]: 150,
  [`${load}.followerCpuMicros`]: 75,
  [`${load}.clientCpuMicros`]: clientCpuMicros,
});

it.each(['etcd.3.512', 'commit.3.registers'])(
  'the %s result is invalid if its client uses over a quarter of the CPU time',
  (load) => {
    expect(expensiveClients(figuresOf(load, 100))).toEqual([]);
    expect(expensiveClients(figuresOf(load, 110))).toEqual([
      `${load} is invalid: its client used 27% of the CPU time.`,
    ]);
  },
);

it("the client's CPU share is ignored when the cores are mostly idle", () => {
  expect(expensiveClients(figuresOf('etcd.3.1', 500))).toEqual([]);
});
