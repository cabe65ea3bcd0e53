import { once } from 'node:events';
import { Writable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { LineWriter } from '../../../src/rpc/server/line-writer.ts';

const answer = (id: number, result: unknown) => ({ jsonrpc: '2.0', id, result }) as const;
const longAnswer = (id: number) =>
  answer(id, { hits: Array.from({ length: 1_001 }, (_, at) => ({ title: `雨伞\u2028${at}]}}` })), more: false });

function connection() {
  const writes: string[] = [];
  const socket = new Writable({
    write(chunk, _encoding, done) {
      writes.push(String(chunk));
      done();
    },
  });
  const lines = () => writes.join('').split(/[\n\u2028]/);
  const messages = () =>
    lines()
      .slice(0, -1)
      .map((line): unknown => JSON.parse(line));
  return { socket, writer: new LineWriter(socket), writes, messages };
}

test('short messages from the same event are coalesced into one write', async () => {
  const { writer, writes, messages } = connection();
  writer.write(answer(1, { notes: ['a'] }));
  writer.write(answer(2, null));
  await nextTurn();
  expect(writes).toHaveLength(1);
  expect(messages()).toEqual([answer(1, { notes: ['a'] }), answer(2, null)]);
});

test('a long response is written over several event loop turns, and no later message overtakes it', async () => {
  const { writer, messages } = connection();
  writer.write(answer(1, {}));
  writer.write(longAnswer(2));
  await nextTurn();
  await nextTurn();
  expect(messages()).toEqual([answer(1, {})]);
  writer.write(answer(3, {}));
  await expect.poll(messages).toEqual([answer(1, {}), longAnswer(2), answer(3, {})]);
});

test('nothing is lost when a second long response is queued and the connection closes', async () => {
  const { socket, writer, messages } = connection();
  writer.write(longAnswer(1));
  await nextTurn();
  writer.write(answer(2, {}));
  writer.write(longAnswer(3));
  writer.end();
  await once(socket, 'finish');
  expect(messages()).toEqual([longAnswer(1), answer(2, {}), longAnswer(3)]);
});
