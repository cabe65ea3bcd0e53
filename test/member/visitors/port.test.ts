import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { request, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { connect, createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { visitLimits } from '../../../src/api/visits/visitor.ts';
import { channelUrl, enterVisit } from '../../../src/visit/enter-visit.ts';
import { linkKeys } from '../../../src/visit/link-keys.ts';
import { Laptops, type MemberProcess } from '../support/harness.ts';
import { readText, writeNote } from '../support/notes.ts';
import { VisitorClient } from '../support/visitor-client.ts';
import { endLinks, insertion, localText, share, type SharedLink } from './support.ts';

const laptops = new Laptops();
const script = 'console.log("page");'.repeat(100);
let ana: MemberProcess;
let bo: MemberProcess;
let note: string;
let link: SharedLink;

beforeAll(async () => {
  // A copy of the member with small pages beside it.
  const folder = await laptops.folder();
  const bundle = join(folder, 'member.cjs');
  await copyFile(join(import.meta.dirname, '../../../out/member.cjs'), bundle);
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
afterEach(() => endLinks(ana));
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

describe('the pages', () => {
  it('come compressed, cacheable and with a strict policy', async () => {
    const page = await get('/');
    const nonce = page.body.toString().replace('visitor-page ', '');
    expect(nonce).toMatch(/^[\w+/]{22}==$/);
    const policy = String(page.headers['content-security-policy']).split('; ');
    const expected = [
      "default-src 'none'",
      `style-src 'self' 'nonce-${nonce}'`,
      `connect-src ws://${new URL(link.url).host}`,
    ];
    expect(policy).toEqual(expect.arrayContaining(expected));
    const asset = await get('/assets/main.js', { 'Accept-Encoding': 'gzip, deflate' });
    expect(asset.headers['cache-control']).toContain('immutable');
    expect(gunzipSync(asset.body).toString()).toBe(script);
    expect((await get('/assets/main.js')).body.toString()).toBe(script);
  });

  it('are the only files, and the lab needs its own link', async () => {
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

describe('the port refuses', () => {
  const keysOf = (url: string): ReturnType<typeof linkKeys> => linkKeys(new URL(url).hash.slice(1));
  const greeting = { name: 'Mia', device: '0'.repeat(32) };
  const socketTo = async (options: WebSocket.ClientOptions = {}): Promise<WebSocket> => {
    const { host, origin } = new URL(link.url);
    return new WebSocket(channelUrl(host, await keysOf(link.url)), { origin, ...options });
  };

  it('a wrong secret, even with the ID and the public key of the link', async () => {
    const wrong = new URL(`#${randomBytes(16).toString('base64url')}`, link.url).href;
    await expect(VisitorClient.enter(wrong)).rejects.toMatchObject({ reason: 'ended' });
    const keys = { ...(await keysOf(link.url)), visitor: (await keysOf(wrong)).visitor };
    await expect(enterVisit(await socketTo(), keys, greeting, 120_000)).rejects.toMatchObject({ reason: 'ended' });
  });

  it('another origin, a host name, and another path', async () => {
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
  });

  it('oversized messages, floods and a client that never reads, and the group goes on without an election', async () => {
    const { term } = (await ana.now()).cluster!;
    const long = await writeNote(ana, 'Long', 'word '.repeat(190_000));
    const { url } = await share(ana, { type: 'all' });
    const [large, complex, raw, fast, pinging, deaf] = await Promise.all(
      Array.from({ length: 6 }, () => VisitorClient.enter(url)),
    );
    const residentBytes = async (): Promise<number> => (await ana.call('metrics', {})).memory.residentBytes;
    const bytesBefore = await residentBytes();
    const ignore = (): void => undefined;
    const rawClosed = once(raw!.socket, 'close');

    large!.request('search', { text: 'x'.repeat(visitLimits.callBytes) }).catch(ignore);
    complex!.request('subscribe', { topics: Array<number>(visitLimits.callValues).fill(0) }).catch(ignore);
    raw!.socket.send(Buffer.alloc(100_000));
    for (let count = 0; count < 2_000; count += 1) fast!.request('status', {}).catch(ignore);
    for (let count = 0; count < 5_000; count += 1) pinging!.socket.ping();
    deaf!.socket.pause();
    for (let count = 0; count < 100; count += 1) deaf!.request('notes.open', { note: long }).catch(ignore);

    expect([await large!.visit.ended, await complex!.visit.ended]).toEqual(['too-large', 'too-large']);
    expect((await rawClosed)[0]).toBe(1009);
    expect([await fast!.visit.ended, await pinging!.visit.ended]).toEqual(['too-fast', 'too-fast']);
    await expect
      .poll(async () => (await ana.call('visits.list', {})).visits[0]!.visitors, { timeout: 20_000 })
      .toEqual([]);
    deaf!.socket.terminate();
    expect((await residentBytes()) - bytesBefore).toBeLessThan(150e6);
    await (await (await VisitorClient.enter(link.url)).open(note)).type('Two ');
    await expect.poll(() => readText(bo, note)).toBe('Two Tents');
    expect((await bo.now()).cluster!.term).toBe(term);
  });

  it('edits that would take long to merge', async () => {
    const mia = await VisitorClient.enter(link.url);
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

it('a cursor behind the end of the text reaches the others as its end', async () => {
  const [mia, noor] = [await VisitorClient.enter(link.url), await VisitorClient.enter(link.url)];
  await noor.open(note);
  const { epoch, version } = await mia.call('notes.open', { note });
  await mia.call('presence.show', { selection: { note, epoch, version, anchor: 1, head: 9_000 } });
  await expect
    .poll(() => noor.events('presence').at(-1)?.people)
    .toMatchObject([{ selection: { anchor: 1, head: 5 } }]);
});

it('a name stays one short line of text', async () => {
  const names = {
    '<b>Mia</b>': '<b>Mia</b>',
    ' Mia\n\u001b[2J\u202eNoor ': 'Mia [2JNoor',
    ['😀'.repeat(30)]: '😀'.repeat(20),
    [`e${'\u0301'.repeat(30)}`]: 'e\u0301\u0301\u0301',
    '\u200b\u3164': '?',
  };
  for (const name of Object.keys(names)) await VisitorClient.enter(link.url, { name });
  const { visitors } = (await ana.call('visits.list', {})).visits[0]!;
  expect(visitors.map(({ name }) => name)).toEqual(Object.values(names));
});

it('the traffic of a visit contains neither text nor the secret', async () => {
  const target = new URL(link.url);
  const [sent, received]: [Buffer[], Buffer[]] = [[], []];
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
  // The mask of a WebSocket would hide clear text from this test, but not from a listener.
  const socket = new WebSocket(channelUrl(host, keys), {
    origin: `http://${host}`,
    generateMask: (mask) => void mask.fill(0),
  });
  const mia = await VisitorClient.enter(link.url, { name: 'Mia Wallace', socket });
  const editor = await mia.open(note);
  await editor.type('Paddles and ');
  expect(editor.text).toBe('Paddles and Tents');
  mia.close();
  await once(relay.close(), 'close');

  const traffic = Buffer.concat([...sent, ...received]);
  expect(traffic.includes(keys.id)).toBe(true);
  const secret = target.hash.slice(1);
  const hidden = ['Tents', 'Paddles', 'Wallace', 'jsonrpc', note, mia.device, secret, Buffer.from(secret, 'base64url')];
  expect(hidden.filter((each) => traffic.includes(each))).toEqual([]);
});

it('thirty visitors write the same text without an election, a device replaces itself, and forty are the most', async () => {
  const { term } = (await ana.now()).cluster!;
  const visitors: VisitorClient[] = [];
  for (let count = 0; count < visitLimits.visitors; count += 1) visitors.push(await VisitorClient.enter(link.url));
  await expect(VisitorClient.enter(link.url)).rejects.toMatchObject({ reason: 'full' });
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
