import { Socket } from 'node:net';
import { expect, it } from 'vitest';
import { AddressLimits } from '../../src/visitors/serving/address-limits.ts';
import { systemClock } from '../../src/system/clock.ts';

function begin(): { limits: AddressLimits; connect: (address: string) => Socket; wait: (ms: number) => void } {
  let nowMs = 0;
  const limits = new AddressLimits({ ...systemClock, awakeMs: () => nowMs });
  const connect = (address: string): Socket => {
    const socket = Object.defineProperty(new Socket(), 'remoteAddress', { value: address });
    limits.connected(socket);
    return socket;
  };
  return { limits, connect, wait: (ms) => (nowMs += ms) };
}

it('each address is limited to 256 connections', () => {
  const { connect } = begin();
  const sockets = Array.from({ length: 300 }, () => connect('192.0.2.7'));
  expect(sockets.filter(({ destroyed }) => !destroyed)).toHaveLength(256);
  expect(connect('192.0.2.8').destroyed).toBe(false);
});

it('a request flood blocks its own address for a few seconds, but no others', () => {
  const { limits, connect, wait } = begin();
  const flooding = connect('192.0.2.7');
  const idle = connect('192.0.2.7');
  const other = connect('192.0.2.8');
  const answers = Array.from({ length: 2_000 }, () => limits.allowsRequest(flooding));
  expect(answers.filter(Boolean)).toHaveLength(998);
  expect([flooding, idle, other].map(({ destroyed }) => destroyed)).toEqual([true, true, false]);
  wait(4_000);
  expect(connect('192.0.2.7').destroyed).toBe(true);
  wait(1_000);
  expect(connect('192.0.2.7').destroyed).toBe(false);
});
