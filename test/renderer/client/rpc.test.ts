import { beforeEach, describe, expect, test } from 'vitest';
import type { RpcRequest } from '../../../src/api/contract.ts';
import type { Port } from '../../../renderer/client/rpc.ts';
import { MemberConnection, MemberError } from '../../../renderer/client/rpc.ts';

class FakePort implements Port {
  readonly sent: RpcRequest[] = [];
  closed = false;
  #take: (message: unknown) => void = () => {};
  listen(take: (message: unknown) => void): void {
    this.#take = take;
  }
  send(message: RpcRequest): void {
    this.sent.push(message);
  }
  close(): void {
    this.closed = true;
  }
  receive(message: unknown): void {
    this.#take(message);
  }
  last(): RpcRequest {
    return this.sent.at(-1)!;
  }
}

describe('the connection to the member', () => {
  let connection: MemberConnection;
  let port: FakePort;
  beforeEach(() => {
    connection = new MemberConnection();
    port = new FakePort();
    connection.connect(port);
  });

  test('immediately rejects calls that need a majority while there is none, and sends all others', async () => {
    connection.hasLostMajority = true;
    await expect(connection.call('leave', {})).rejects.toMatchObject({ code: 'no-majority' });
    void connection.call('leave', { force: true });
    void connection.call('notes.create', { title: 'Plan' });
    expect(port.sent.map(({ method }) => method)).toEqual(['subscribe', 'leave', 'notes.create']);
  });

  test('refuses calls that would change a note in which the user is suggesting', async () => {
    connection.suggestingIn = () => ['a'];
    for (const refused of [
      connection.call('notes.rename', { note: 'a', title: 'Minutes 2' }),
      connection.call('history.restore', { note: 'a', index: 3 }),
      connection.call('tags.add', { tag: 'done', notes: ['b', 'a'] }),
      connection.call('doubts.settle', { note: 'a', doubt: 1, take: 0 }),
    ])
      await expect(refused).rejects.toMatchObject({ code: 'suggesting' });
    void connection.call('notes.rename', { note: 'b', title: 'Plan' });
    void connection.call('doubts.settle', { note: 'a', doubt: 1 });
    expect(port.sent.map(({ method }) => method)).toEqual(['subscribe', 'notes.rename', 'doubts.settle']);
  });

  test('subscribes to `trace` only while somebody listens to it', () => {
    const stop = connection.on('trace', () => undefined);
    expect(port.last()).toMatchObject({ method: 'subscribe', params: { topics: expect.arrayContaining(['trace']) } });
    stop();
    expect(port.last()).toMatchObject({
      method: 'subscribe',
      params: { topics: expect.not.arrayContaining(['trace']) },
    });
  });

  test('acknowledges each `trace` event after the listeners have handled it', () => {
    const sent: number[] = [];
    connection.on('trace', () => sent.push(port.sent.length));
    port.receive({ jsonrpc: '2.0', method: 'trace', params: { lines: [], isPast: false } });
    expect(port.last()).toEqual({ jsonrpc: '2.0', method: 'trace' });
    expect(port.sent).toHaveLength(sent[0]! + 1);
  });

  test('subscribes to all topics except `trace` before the first call', () => {
    expect(port.sent[0]).toMatchObject({
      method: 'subscribe',
      params: {
        topics: [
          'status',
          'nearby',
          'notes',
          'bin',
          'document',
          'presence',
          'images',
          'files',
          'retagging',
          'visits',
          'notice',
          'peerTest',
        ],
      },
    });
  });

  test('matches responses to calls in any order', async () => {
    const first = connection.call('notes.rename', { note: 'a', title: 'x' });
    const firstId = port.last().id;
    const second = connection.call('notes.delete', { note: 'b' });
    port.receive({ jsonrpc: '2.0', id: port.last().id, result: { index: 2 } });
    port.receive({ jsonrpc: '2.0', id: firstId, result: { index: 1 } });
    expect(await Promise.all([first, second])).toEqual([{ index: 1 }, { index: 2 }]);
  });

  test("rejects with the member's error code", async () => {
    const call = connection.call('notes.create', { title: 'x' });
    const error = { code: -32000, message: 'no', data: { code: 'no-majority' } };
    port.receive({ jsonrpc: '2.0', id: port.last().id, error });
    await expect(call).rejects.toMatchObject({ constructor: MemberError, code: 'no-majority' });
  });

  test('delivers events to listeners until they unsubscribe', () => {
    const heard: unknown[] = [];
    const stop = connection.on('notes', (event) => heard.push(event));
    port.receive({ jsonrpc: '2.0', method: 'notes', params: { notes: [] } });
    stop();
    port.receive({ jsonrpc: '2.0', method: 'notes', params: { notes: [] } });
    expect(heard).toEqual([{ notes: [] }]);
  });

  test('rejects pending calls when a restarted member opens a new port, and ignores the old port', async () => {
    const lost = connection.call('status', {});
    const heard: unknown[] = [];
    connection.on('notes', (event) => heard.push(event));
    let connected = 0;
    connection.onConnected(() => connected++);
    const fresh = new FakePort();
    connection.connect(fresh);
    await expect(lost).rejects.toMatchObject({ code: 'disconnected' });
    port.receive({ jsonrpc: '2.0', method: 'notes', params: { notes: [] } });
    expect({ heard, connected, closed: port.closed }).toEqual({ heard: [], connected: 1, closed: true });
  });

  test('rejects calls immediately while disconnected', async () => {
    connection.disconnect();
    await expect(connection.call('status', {})).rejects.toMatchObject({ code: 'disconnected' });
  });

  test('ignores invalid messages', () => {
    for (const garbage of [null, 1, 'x', {}, { id: 99, result: 1 }, { method: 'nonsense', params: 1 }, { id: 'y' }]) {
      expect(() => port.receive(garbage)).not.toThrow();
    }
  });
});

test('held calls wait for the member and keep their order, while those of the editors fail as in a restart', async () => {
  const connection = new MemberConnection();
  const port = new FakePort();
  let release = (): void => undefined;
  connection.holdCallsUntil(new Promise((resolve) => (release = resolve)));
  const created = connection.call('notes.create', { title: 'Plan' });
  await expect(connection.call('notes.close', { note: 'a' })).rejects.toMatchObject({ code: 'disconnected' });
  connection.connect(port);
  void connection.call('notes.list', {});
  void connection.call('notes.open', { note: 'a' });
  release();
  await expect
    .poll(() => port.sent.map(({ method }) => method))
    .toEqual(['subscribe', 'notes.open', 'notes.create', 'notes.list']);
  port.receive({ id: port.sent[2]!.id, result: { note: 'b', index: 1 } });
  expect(await created).toEqual({ note: 'b', index: 1 });
});
