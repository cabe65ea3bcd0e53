import { randomBytes } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { request, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { connect, createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { runInNewContext } from 'node:vm';
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { visitLimits, visitRefusals } from '../../src/api/visits/visitor.ts';
import { channelPath, maxPieceBytes } from '../../src/visitor-channel/channel.ts';
import { linkKeys } from '../../src/visitor-channel/link-keys.ts';
import { LongPollClientSocket } from '../../src/visitor-channel/long-poll-client-socket.ts';
import { closedStatus } from '../../src/visitor-channel/long-poll-socket.ts';
import { channelUrl, openVisitSession } from '../../src/visitor-channel/open-visit-session.ts';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { readText, writeNote } from '../support/members/notes.ts';
import { connectOver, transports, VisitorClient } from '../support/members/visitor-client.ts';
import { revokeLinks, insertion, localText, share, type SharedLink } from './support.ts';

const laptops = new Laptops();
const ignore = (): void => undefined;
const script = 'console.log("page");'.repeat(100);
let ana: MemberProcess;
let bo: MemberProcess;
let note: string;
let link: SharedLink;

beforeAll(async () => {
  // Copy the member bundle into a folder with small stub pages.
  const folder = await laptops.folder();
  const bundle = join(folder, 'member.cjs');
  await copyFile(join(import.meta.dirname, '../../out/member.cjs'), bundle);
  for (const page of ['visitor-page', 'lab']) {
    await mkdir(join(folder, page, 'assets'), { recursive: true });
    await writeFile(join(folder, page, 'index.html'), `${page} %CSP_NONCE%`);
    for (const name of ['main.js', 'main.js.map']) await writeFile(join(folder, page, 'assets', name), script);
  }
  [ana, bo] = (await laptops.clusterOf([{ name: 'Ana', bundle }, { name: 'Bo' }])) as [MemberProcess, MemberProcess];
});
beforeEach(async () => {
  note = await writeNote(ana, 'Plan', 'Tents');
  link = await share(ana, { type: 'note', note });
});
afterEach(() => revokeLinks(ana));
afterAll(() => laptops.close());

async function get(
  path: string,
  headers: OutgoingHttpHeaders = {},
  method = 'GET',
): Promise<IncomingMessage & { body: Buffer }> {
  const { hostname, port } = new URL(link.url);
  const [response] = (await once(
    request({ hostname, port, path, headers, method, agent: false }).end(),
    'response',
  )) as [IncomingMessage];
  return Object.assign(response, { body: await buffer(response) });
}

describe('the pages served to visitors', () => {
  it('are compressed, cacheable and served with a strict CSP', async () => {
    const page = await get('/');
    const nonce = page.body.toString().replace('visitor-page ', '');
    expect(nonce).toMatch(/^[\w+/]{22}==$/);
    const policy = String(page.headers['content-security-policy']).split('; ');
    const expected = [
      "default-src 'none'",
      `style-src 'self' 'nonce-${nonce}'`,
      `connect-src 'self' ws://${new URL(link.url).host}`,
    ];
    expect(policy).toEqual(expect.arrayContaining(expected));
    const asset = await get('/assets/main.js', { 'Accept-Encoding': 'gzip, deflate' });
    expect(asset.headers['cache-control']).toContain('immutable');
    expect(gunzipSync(asset.body).toString()).toBe(script);
    expect((await get('/assets/main.js')).body.toString()).toBe(script);
  });

  it('make a cached page from another release reload', async () => {
    const { headers, body } = await get('/assets/main-earlier.js');
    expect(headers['cache-control']).toBe('no-store');
    const reload = vi.fn();
    const tab = { sessionStorage: {}, location: { reload }, document: { documentElement: { dataset: {} } } };
    for (let count = 0; count < 2; count += 1)
      expect(() => runInNewContext(body.toString(), tab)).toThrow('another release');
    expect(reload).toHaveBeenCalledOnce();
  });

  it('are the only files served, and the lab needs its own link', async () => {
    const others = [
      '/member.cjs',
      '/../member.cjs',
      '/assets/../../member.cjs',
      '/assets/../../lab/assets/main.js',
      '/assets/%2e%2e/index.html',
      '/assets/main.js.map',
      '/assets/',
      '/lab/',
    ];
    for (const path of others) expect((await get(path)).statusCode, path).toBe(404);
    expect((await get('/', {}, 'POST')).statusCode).toBe(405);
    await share(ana, { type: 'lab' });
    expect((await get('/lab/')).body.toString()).toMatch(/^lab/);
    expect((await get('/lab/assets/main.js')).statusCode).toBe(200);
  });
});

describe('the visitor port rejects', () => {
  const keysOf = (url: string): ReturnType<typeof linkKeys> => linkKeys(new URL(url).hash.slice(1));
  const greeting = { name: 'Mia', device: '0'.repeat(32) };
  const socketTo = async (options: WebSocket.ClientOptions = {}): Promise<WebSocket> => {
    const { host, origin } = new URL(link.url);
    return new WebSocket(channelUrl(host, await keysOf(link.url)), { origin, ...options });
  };

  const post = (path: string, options: RequestInit = {}): Promise<Response> => {
    const { origin } = new URL(link.url);
    return fetch(origin + channelPath + path, { method: 'POST', headers: { origin }, ...options });
  };

  it.each(transports)('a wrong secret, even with the ID and the public key of the link, over %s', async (transport) => {
    const wrong = new URL(`#${randomBytes(16).toString('base64url')}`, link.url).href;
    await expect(VisitorClient.enter(wrong, { transport })).rejects.toMatchObject({ reason: 'ended' });
    const keys = { ...(await keysOf(link.url)), visitor: (await keysOf(wrong)).visitor };
    await expect(
      openVisitSession(connectOver(transport, link.url, keys), keys, greeting, 120_000),
    ).rejects.toMatchObject({
      reason: 'ended',
    });
  });

  it('requests with a foreign origin, a DNS host name or an unknown path', async () => {
    const name = `rebound.example:${new URL(link.url).port}`;
    expect((await get('/', { Host: name })).statusCode).toBe(403);
    for (const options of [
      { origin: 'http://other.example' },
      { origin: '' },
      { origin: `http://${name}`, headers: { Host: name } },
    ]) {
      const [error] = await once(await socketTo(options), 'error');
      expect(String(error)).toContain('403');
    }
    const { host, origin } = new URL(link.url);
    expect(String((await once(new WebSocket(`ws://${host}/other`, { origin }), 'error'))[0])).toContain('404');
    for (const headers of [{ origin: 'http://other.example' }, {}])
      expect((await post(link.visit, { headers })).status).toBe(403);
  });

  it('long-polling requests for an unknown connection, oversized requests and floods', async () => {
    expect((await post(`${'0'.repeat(32)}/receive`)).status).toBe(404);
    const open = async (): Promise<string> => (await post(link.visit)).text();
    const large = await open();
    const fast = await open();
    // The member pings by answering a poll without content.
    const receive = async (): Promise<string> => {
      const response = await post(`${large}/receive`);
      return response.status === 204 ? await receive() : await response.text();
    };
    const endOfLarge = receive();
    await post(`${large}/send`, { body: Buffer.alloc(maxPieceBytes + 1) }).catch(() => undefined);
    expect(await endOfLarge).toBe(String(visitRefusals['too-large']));

    const { host, origin, hostname, port } = new URL(link.url);
    const poll = `POST ${channelPath}${fast}/receive HTTP/1.1\r\nHost: ${host}\r\nOrigin: ${origin}\r\nContent-Length: 0\r\n\r\n`;
    const socket = connect(Number(port), hostname);
    let answers = '';
    socket.on('data', (bytes) => (answers += bytes.toString())).write(poll.repeat(600));
    await expect.poll(() => answers).toMatch(new RegExp(`410 Gone[^]*${visitRefusals['too-fast']}`));
    socket.destroy();
  });

  it('oversized messages, floods and a client that never reads, without causing an election', async () => {
    const { term } = (await ana.now()).cluster!;
    const long = await writeNote(ana, 'Long', 'word '.repeat(190_000));
    const { url } = await share(ana, { type: 'all' });
    const { host, origin } = new URL(url);
    const keys = await keysOf(url);
    const [raw, pinging, deafSocket] = [1, 2, 3].map(
      () => new WebSocket(channelUrl(new URL(url).host, keys), { origin: new URL(url).origin }),
    );
    let isDeaf = false;
    const deafRequests = new LongPollClientSocket(host, keys, (address, options) =>
      isDeaf && address.endsWith('/receive')
        ? new Promise(ignore)
        : fetch(address, { ...options, headers: { origin } }),
    );
    const [, pinger, ...deaf] = await Promise.all(
      [raw!, pinging!, deafSocket!, deafRequests].map((socket) => VisitorClient.enter(url, { socket })),
    );
    const overBoth = () => Promise.all(transports.map((transport) => VisitorClient.enter(url, { transport })));
    const large = await overBoth();
    const complex = await overBoth();
    const fast = await overBoth();
    const residentBytes = async (): Promise<number> => (await ana.call('metrics', {})).memory.residentBytes;
    const bytesBefore = await residentBytes();
    const rawClosed = once(raw!, 'close');

    for (const each of large) each.request('search', { text: 'x'.repeat(visitLimits.callBytes) }).catch(ignore);
    for (const each of complex)
      each.request('subscribe', { topics: Array<number>(visitLimits.callValues).fill(0) }).catch(ignore);
    raw!.send(Buffer.alloc(100_000));
    for (let count = 0; count < 2_000; count += 1) for (const each of fast) each.request('status', {}).catch(ignore);
    for (let count = 0; count < 5_000; count += 1) pinging!.ping();
    deafSocket!.pause();
    isDeaf = true;
    for (let count = 0; count < 100; count += 1)
      for (const each of deaf) each.request('notes.open', { note: long }).catch(ignore);

    const endsOf = async (visitors: VisitorClient[]) =>
      new Set(await Promise.all(visitors.map(({ visit }) => visit.ended)));
    expect(await endsOf([...large, ...complex])).toEqual(new Set(['too-large']));
    expect((await rawClosed)[0]).toBe(1009);
    expect(await endsOf([...fast, pinger!])).toEqual(new Set(['too-fast']));
    await expect
      .poll(async () => (await ana.call('visits.list', {})).visits[0]!.visitors, { timeout: 20_000 })
      .toEqual([]);
    deafSocket!.terminate();
    deafRequests.close();
    expect((await residentBytes()) - bytesBefore).toBeLessThan(150e6);
    await (await (await VisitorClient.enter(link.url)).open(note)).type('Two ');
    await expect.poll(() => readText(bo, note)).toBe('Two Tents');
    expect((await bo.now()).cluster!.term).toBe(term);
  });

  it.each(transports)('edits that would be expensive to merge, over %s', async (transport) => {
    const mia = await VisitorClient.enter(link.url, { transport });
    const state = await mia.call('notes.open', { note });
    const letters = (clientId: string, count: number) =>
      Array.from({ length: count }, (_, index) => ({
        clientId,
        changes: [5 + index, [0, 'a'] as [number, string]],
        continues: true,
      }));
    const push = (clientId: string, count: number): Promise<unknown> =>
      mia.call('notes.push', { ...insertion(state, 0, ''), updates: letters(clientId, count) });
    await expect(push('first', visitLimits.updates + 1)).rejects.toMatchObject({ code: 'too-large' });
    await push('first', visitLimits.updates);
    await expect(push('second', visitLimits.updates)).rejects.toMatchObject({ code: 'stale-document' });
    expect(await localText(ana, note)).toHaveLength(5 + visitLimits.updates);
  });
});

it('a cursor beyond the end of the text is clamped before it reaches the others', async () => {
  const mia = await VisitorClient.enter(link.url);
  const noor = await VisitorClient.enter(link.url);
  await noor.open(note);
  const { epoch, version } = await mia.call('notes.open', { note });
  await mia.call('presence.show', { selection: { note, epoch, version, anchor: 1, head: 9_000 } });
  await expect
    .poll(() => noor.events('presence').at(-1)?.people)
    .toMatchObject([{ selection: { anchor: 1, head: 5 } }]);
});

it("a visitor's name is reduced to one short line of text", async () => {
  const names = {
    '<b>Mia</b>': '<b>Mia</b>',
    ' Mia\n\u001b[2J\u202eNoor ': 'Mia [2JNoor',
    ['😀'.repeat(30)]: '😀'.repeat(20),
    [`e${'\u0301'.repeat(30)}`]: 'e\u0301\u0301\u0301',
    '\u200b\u3164': '?',
    [`Bo${'\u3164\u2800'.repeat(15)}.`]: 'Bo .',
  };
  for (const name of Object.keys(names)) await VisitorClient.enter(link.url, { name });
  const { visitors } = (await ana.call('visits.list', {})).visits[0]!;
  expect(visitors.map(({ name }) => name)).toEqual(Object.values(names));
});

it.each(transports)(
  'a visitor over %s learns that the last link has ended before the port closes',
  async (transport) => {
    const mia = await VisitorClient.enter(link.url, { transport });
    await revokeLinks(ana);
    expect(await mia.visit.ended).toBe('ended');
  },
);

it('a visitor learns that the last link has ended even if its last call finds the port closed', async () => {
  const { host, origin, hash } = new URL(link.url);
  const calls = new EventEmitter();
  const failedCall = once(calls, 'failed');
  const socket = new LongPollClientSocket(host, await linkKeys(hash.slice(1)), async (url, options) => {
    const request = fetch(url, { ...options, headers: { origin } });
    request.catch(() => setImmediate(() => calls.emit('failed')));
    if ((await request).status === closedStatus) await failedCall;
    return request;
  });
  const mia = await VisitorClient.enter(link.url, { socket });
  await revokeLinks(ana);
  mia.request('status', {}).catch(ignore);
  expect(await mia.visit.ended).toBe('ended');
});

it('the last handshake message and the greeting can arrive in the same request', async () => {
  const { host, origin, hash } = new URL(link.url);
  const joined: Uint8Array[] = [];
  const socket = new LongPollClientSocket(host, await linkKeys(hash.slice(1)), (url, options) =>
    fetch(url, { ...options, headers: { origin } }),
  );
  const send = socket.send.bind(socket);
  socket.send = (data) => {
    if (joined.push(data) === 1) setImmediate(() => send(Buffer.concat(joined.splice(0))));
  };
  expect((await VisitorClient.enter(link.url, { socket })).visit.welcome.name).toBe('Mia');
});

it.each(transports)(
  "a visitor's traffic over %s reveals neither note text nor the link's secret",
  async (transport) => {
    const target = new URL(link.url);
    const sent: Buffer[] = [];
    const received: Buffer[] = [];
    const relay = createServer((phone) => {
      const member = connect(Number(target.port), target.hostname);
      phone
        .on('data', (bytes: Buffer) => sent.push(bytes))
        .on('error', () => member.destroy())
        .pipe(member);
      member
        .on('data', (bytes: Buffer) => received.push(bytes))
        .on('error', () => phone.destroy())
        .pipe(phone);
    });
    await once(relay.listen(0, '127.0.0.1'), 'listening');
    const host = `127.0.0.1:${(relay.address() as AddressInfo).port}`;
    const keys = await linkKeys(target.hash.slice(1));
    // WebSocket masking would hide plaintext from this test, but not from an eavesdropper.
    const unmasked = { origin: `http://${host}`, generateMask: (mask: Buffer) => void mask.fill(0) };
    const socket =
      transport === 'a WebSocket'
        ? new WebSocket(channelUrl(host, keys), unmasked)
        : connectOver(transport, `http://${host}`, keys);
    const mia = await VisitorClient.enter(link.url, { name: 'Mia Wallace', socket });
    const editor = await mia.open(note);
    await editor.type('Paddles and ');
    expect(editor.text).toBe('Paddles and Tents');
    mia.close();
    relay.close();

    const traffic = Buffer.concat([...sent, ...received]);
    expect(traffic.includes(keys.id)).toBe(true);
    const secret = target.hash.slice(1);
    const hidden = [
      'Tents',
      'Paddles',
      'Wallace',
      'jsonrpc',
      note,
      mia.device,
      secret,
      Buffer.from(secret, 'base64url'),
    ];
    expect(hidden.filter((each) => traffic.includes(each))).toEqual([]);
  },
);

it('thirty visitors on both transports converge without an election, a reconnecting device replaces itself, and the limit is forty', async () => {
  const { term } = (await ana.now()).cluster!;
  const visitors: VisitorClient[] = [];
  for (let count = 0; count < visitLimits.visitors; count += 1)
    visitors.push(await VisitorClient.enter(link.url, { transport: transports[count % 2]! }));
  for (const transport of transports)
    await expect(VisitorClient.enter(link.url, { transport })).rejects.toMatchObject({ reason: 'full' });
  await VisitorClient.enter(link.url, { device: visitors.at(-1)!.device });
  expect(await visitors.at(-1)!.visit.ended).toBe('replaced');

  const editors = await Promise.all(visitors.slice(0, 30).map((visitor) => visitor.open(note)));
  await Promise.all(
    editors.map(async (editor) => {
      await editor.show();
      for (const letter of 'boats ') await editor.type(letter);
    }),
  );
  await expect.poll(async () => (await readText(bo, note)).length).toBe(5 + 30 * 6);
  const text = await readText(bo, note);
  await expect.poll(() => [...new Set(editors.map((editor) => editor.text))]).toEqual([text]);
  expect((await bo.now()).cluster!.term).toBe(term);
});
