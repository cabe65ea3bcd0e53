import { describe, expect, it } from 'vitest';
import { methods, type EventTopic, type MemberStatus, type Method } from '../../../src/api/contract.ts';
import { ApiError } from '../../../src/rpc/errors.ts';
import { handleRequest, type Client, type Handlers } from '../../../src/rpc/server/rpc.ts';

const client: Client = {
  topics: new Set(),
  openNotes: new Set(),
  pathOf: (given) => given,
  notify: () => undefined,
  isBehind: () => false,
};

/** Stubs all handlers except the given ones. Calling a stub fails the test. */
function handlers(some: Partial<Handlers>): Handlers {
  const entries = (Object.keys(methods) as Method[]).map((method) => [
    method,
    some[method] ??
      (() => {
        throw new Error(`${method} was called`);
      }),
  ]);
  return Object.fromEntries(entries) as Handlers;
}

const request = (method: string, params?: unknown): unknown => ({ jsonrpc: '2.0', id: 1, method, params });

async function codeOf(message: unknown, some: Partial<Handlers> = {}): Promise<string | undefined> {
  const response = await handleRequest(handlers(some), client, message);
  return response !== null && 'error' in response ? response.error.data.code : undefined;
}

describe('The API', () => {
  it('rejects an unknown method, and points to the documentation', async () => {
    const response = await handleRequest(handlers({}), client, request('notes.format'));
    expect(response).toMatchObject({ id: 1, error: { code: -32601, data: { code: 'unknown-method' } } });
    expect(JSON.stringify(response)).toContain('docs/api.md');
  });

  it.each(['toString', '__proto__', 'constructor', 'hasOwnProperty'])(
    'does not accept %s as a method',
    async (name) => {
      expect(await codeOf(request(name))).toBe('unknown-method');
    },
  );

  it.each([
    ['null', null],
    ['a batch', [request('status')]],
    ['text', 'status'],
    ['another JSON-RPC version', { jsonrpc: '1.0', id: 1, method: 'status' }],
    ['a message whose id is an object', { jsonrpc: '2.0', id: {}, method: 'status' }],
    ['a message without a method', { jsonrpc: '2.0', id: 1 }],
  ])('rejects %s as invalid', async (_what, message) => {
    expect(await codeOf(message)).toBe('invalid-request');
  });

  it.each([
    ['status', { verbose: true }],
    ['create', {}],
    ['create', { clusterName: '   ' }],
    ['create', { clusterName: 'x'.repeat(81) }],
    ['approve', { member: '../../etc/passwd' }],
    ['notes.read', { note: 'no hex' }],
    ['notes.edit', { note: '0'.repeat(32), splices: [] }],
    ['notes.edit', { note: '0'.repeat(32), splices: [{ from: -1, to: 0, insert: '' }] }],
    ['notes.push', { note: '0'.repeat(32), epoch: 'e', version: 0, updates: [{ clientId: 'a', changes: [[1, 2]] }] }],
    ['registers.set', { name: 'x', value: 'not base64!' }],
    ['subscribe', { topics: ['everything'] }],
    ['requestJoin', { address: 'a', clusterId: 'b' }],
    ['registers.get', { name: 'x', timeoutMs: 0 }],
  ])('rejects invalid parameters for %s: %j', async (method, params) => {
    expect(await codeOf(request(method, params))).toBe('invalid-request');
  });

  it('accepts a register of 64 KiB, but not one more byte', async () => {
    const set = { 'registers.set': () => ({ index: 1 }) };
    const value = (bytes: number): unknown =>
      request('registers.set', { name: 'x', value: Buffer.alloc(bytes).toString('base64') });
    expect(await codeOf(value(65_536), set)).toBeUndefined();
    expect(await codeOf(value(65_537), set)).toBe('invalid-request');
  });

  it('passes validated and trimmed parameters to the handler', async () => {
    const seen: unknown[] = [];
    const response = await handleRequest(
      handlers({ setName: (params) => (seen.push(params), {}) }),
      client,
      request('setName', { name: '  Ana ' }),
    );
    expect(response).toEqual({ jsonrpc: '2.0', id: 1, result: {} });
    expect(seen).toEqual([{ name: 'Ana' }]);
  });

  it('returns the code of an ApiError, and answers even if a handler has a bug', async () => {
    const refusing = (): never => {
      throw new ApiError('no-majority', 'Nobody leads.');
    };
    expect(await handleRequest(handlers({ status: refusing }), client, request('status'))).toMatchObject({
      error: { message: 'Nobody leads.', data: { code: 'no-majority' } },
    });
    const failing = (): never => {
      throw new TypeError('a fault');
    };
    expect(await codeOf(request('status'), { status: failing })).toBe('internal');
  });

  it('sends the new status before the result of a call that changes it, but only to subscribers', async () => {
    const told: string[] = [];
    let name = 'Ana';
    const some = handlers({
      // The test needs only this part of the status.
      status: () => ({ name }) as unknown as MemberStatus,
      setName: async (params) => {
        await Promise.resolve();
        name = params.name;
        return {};
      },
      'registers.set': () => ({ index: 1 }),
    });
    const following = (...topics: EventTopic[]): Client => ({
      ...client,
      topics: new Set(topics),
      notify: (topic, params) => told.push(`${topic} ${JSON.stringify(params)}`),
    });
    const asked = handleRequest(some, following('status'), request('setName', { name: 'Bo' }));
    expect(told).toEqual([]);
    await Promise.resolve(asked).then(() => told.push('answer'));
    expect(told).toEqual(['status {"name":"Bo"}', 'answer']);
    await handleRequest(some, following('log'), request('setName', { name: 'Chen' }));
    await handleRequest(some, following('status'), request('registers.set', { name: 'x', value: '' }));
    expect(told).toHaveLength(2);
  });

  it('runs a JSON-RPC notification, and does not answer it, even after an error', async () => {
    const names: string[] = [];
    const some = handlers({ setName: ({ name }) => (names.push(name), Promise.resolve({})) });
    const notify = (method: string, params: unknown): unknown =>
      handleRequest(some, client, { jsonrpc: '2.0', method, params });
    expect(await notify('setName', { name: 'Bo' })).toBeNull();
    expect(await notify('setName', { name: '' })).toBeNull();
    expect(await notify('notes.format', {})).toBeNull();
    expect(names).toEqual(['Bo']);
  });

  it('answers a request whose id is null', async () => {
    const response = await handleRequest(handlers({ wake: () => ({}) }), client, {
      jsonrpc: '2.0',
      id: null,
      method: 'wake',
    });
    expect(response).toEqual({ jsonrpc: '2.0', id: null, result: {} });
  });
});
