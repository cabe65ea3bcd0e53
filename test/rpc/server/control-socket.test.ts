import { once } from 'node:events';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { createConnection, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { finished } from 'node:stream/promises';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { methods } from '../../../src/api/contract.ts';
import { ControlSocketError, serveControlSocket, type ControlSocket } from '../../../src/rpc/server/control-socket.ts';
import type { Handlers } from '../../../src/rpc/server/rpc.ts';

let folder: string;
let server: ControlSocket;
let socket: Socket;
let handlers: Handlers;
let titles: string[];
let answers: AsyncIterator<string>;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raftpad-socket-'));
  titles = [];
  const none = Object.fromEntries(Object.keys(methods).map((method) => [method, () => ({})])) as unknown as Handlers;
  handlers = {
    ...none,
    'notes.list': () => ({ notes: titles.map((title) => ({ title })) }) as never,
    // Answers only after the member has seen that the client closed its sending side.
    sleep: async () => {
      await finished(socket, { readable: false });
      for (let turn = 0; turn < 5; turn += 1) await setImmediate();
      return { closing: 'alone' };
    },
    'notes.create': ({ title }) => {
      titles.push(title);
      return Promise.resolve({ note: '0'.repeat(32), index: 1 });
    },
  };
  server = await serveControlSocket(folder, handlers, () => () => undefined);
  socket = createConnection(server.path).setNoDelay(true);
  await once(socket, 'connect');
  answers = createInterface({ input: socket })[Symbol.asyncIterator]();
});
afterEach(async () => {
  socket.destroy();
  await server.close();
  await rm(folder, { recursive: true });
});

const create = (id: number, title: string): string =>
  JSON.stringify({ jsonrpc: '2.0', id, method: 'notes.create', params: { title } });
const nextAnswer = async (): Promise<unknown> => JSON.parse((await answers.next()).value as string) as unknown;

it('the control socket reassembles lines from arbitrary chunks, even if a character is split, and ignores empty lines', async () => {
  const expected = ['eins', 'zwölf', '二十', '👋🏽'];
  const bytes = Buffer.from(`\n${expected.map((title, id) => `${create(id, title)}\n`).join(' \r\n\n')}`);
  for (const size of [1, 7, 64, bytes.length]) {
    titles = [];
    for (let at = 0; at < bytes.length; at += size) {
      socket.write(bytes.subarray(at, at + size));
      if (size > 1) await setImmediate();
    }
    for (let count = 0; count < expected.length; count += 1) expect(await nextAnswer()).toHaveProperty('result');
    expect(titles).toEqual(expected);
  }
});

it('a response is a single line, even if its text contains a Unicode line or paragraph separator', async () => {
  const title = 'a\u2028b\u2029c';
  socket.write(`${create(1, title)}\n`);
  expect(await nextAnswer()).toHaveProperty('result');
  socket.write('{"jsonrpc":"2.0","id":2,"method":"notes.list","params":{}}\n');
  expect(await nextAnswer()).toHaveProperty('result.notes', [{ title }]);
});

it('a line that is not JSON is rejected, and the next request still gets a response', async () => {
  socket.write(`{"jsonrpc"\n${create(1, 'next')}\n`);
  expect(await nextAnswer()).toMatchObject({ id: null, error: { code: -32700 } });
  expect(await nextAnswer()).toMatchObject({ id: 1, result: { index: 1 } });
});

// Windows named pipes cannot be half-closed.
it.skipIf(process.platform === 'win32')(
  'a client that half-closes gets all its responses, even to an unterminated last line, before the socket closes',
  async () => {
    socket.end(`{"jsonrpc":"2.0","id":1,"method":"sleep"}\n${create(2, 'last')}`);
    const both = [await nextAnswer(), await nextAnswer()];
    expect(both).toContainEqual({ jsonrpc: '2.0', id: 1, result: { closing: 'alone' } });
    expect(titles).toEqual(['last']);
    expect(await answers.next()).toMatchObject({ done: true });
  },
);

it('a socket path that is already in use causes a non-fatal error', async () => {
  // On Windows, the first server holds the name of the pipe. Elsewhere, a folder is in the way.
  const taken = process.platform === 'win32' ? folder : join(folder, 'taken');
  await mkdir(join(folder, 'taken', 'control.sock'), { recursive: true });
  await expect(serveControlSocket(taken, handlers, () => () => undefined)).rejects.toThrow(ControlSocketError);
});

it('the connection is closed if a line is too long', async () => {
  socket.write(`${create(1, 'first')}\n`);
  expect(await nextAnswer()).toMatchObject({ id: 1 });
  const closed = new Promise((resolve) => socket.on('error', () => undefined).once('close', resolve));
  socket.write(Buffer.alloc(9 * 1024 * 1024, 'x'));
  expect(await nextAnswer()).toMatchObject({ error: { data: { code: 'too-large' } } });
  await closed;
});

it('a connection that has sent nothing is evicted when a new one would exceed the limit', async () => {
  socket.write(`${create(1, 'before')}\n`);
  await nextAnswer();
  const connect = async (): Promise<Socket> => {
    const other = createConnection(server.path);
    await once(other, 'connect');
    return other;
  };
  const silent: Socket[] = [];
  while (silent.length < 63) silent.push(await connect());

  const latest = await connect();
  latest.write(`${create(2, 'latest')}\n`);
  const [answer] = (await once(createInterface({ input: latest }), 'line')) as [string];
  expect(JSON.parse(answer)).toHaveProperty('result');
  socket.write(`${create(3, 'after')}\n`);
  expect(await nextAnswer()).toHaveProperty('result');
  for (const each of [...silent, latest]) each.destroy();
});
