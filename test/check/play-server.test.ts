/** Request validation in the HTTP server of `raftpad check --play`. */
import { request as httpRequest, type OutgoingHttpHeaders, type Server } from 'node:http';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runLimits } from '../../src/api/checked-run/checked-run.ts';
import type { PlayRequest } from '../../src/api/checked-run/play.ts';
import { servePlay } from '../../src/cli/check/play/play-server.ts';
import { exampleRun } from '../api/checked-run/example-run.ts';

const json = { 'Content-Type': 'application/json' };
const resume = JSON.stringify({ type: 'resume' });
const received: PlayRequest[] = [];
let address: string;
let server: Server;

beforeAll(async () => {
  ({ address, server } = await servePlay({
    files: new Map([['', { type: 'text/html', body: 'the page' }]]),
    async answer(request) {
      received.push(request);
      return { command: 'raft', stages: [], run: exampleRun, remark: null };
    },
    playScenes: async () => ({ stages: null, scenes: [] }),
    codeVersion: async () => '',
    failedRun: async () => null,
  }));
});
afterAll(() => void server.close());

/** `fetch` cannot override the `Host` header. */
function statusOf(path: string, headers: OutgoingHttpHeaders = {}, body?: string): Promise<number | undefined> {
  const options = { method: body === undefined ? 'GET' : 'POST', headers, agent: false };
  return new Promise((resolve, reject) =>
    httpRequest(new URL(path, address), options, (response) => resolve(response.resume().statusCode))
      .on('error', reject)
      .end(body),
  );
}

it('serves its page on loopback, and forbids framing', async () => {
  expect(server.address()).toMatchObject({ address: '127.0.0.1' });
  const page = await fetch(address);
  expect([await page.text(), page.headers.get('Content-Security-Policy')]).toEqual([
    'the page',
    "frame-ancestors 'none'",
  ]);
  expect(await statusOf('play', { ...json, Origin: new URL(address).origin }, resume)).toBe(200);
  expect(received.splice(0)).toEqual([{ type: 'resume' }]);
});

it.each<[string, number, ...Parameters<typeof statusOf>]>([
  ['the page without the secret', 404, '/'],
  ['a request with another secret', 404, `/${'0'.repeat(32)}/play`, json, resume],
  ['a file that is no part of the page', 404, '..%2Fpackage.json'],
  ['another site', 403, 'play', { ...json, Origin: 'https://site.example' }, resume],
  ['another port of this computer', 403, 'play', { ...json, Origin: 'http://127.0.0.1:1' }, resume],
  ['another name for this computer', 403, '', { Host: 'site.example:80' }],
  ['a link', 405, 'play'],
  ['a link to the scenes', 405, 'scenes'],
  ['the scenes of no stage', 400, 'scenes', json, '{"stage":"members"}'],
  ['a form', 415, 'play', { 'Content-Type': 'text/plain' }, resume],
  ['a large request', 413, 'play', { ...json, 'Content-Length': runLimits.bytes + 1 }, ''],
  ['a text that is no JSON', 400, 'play', json, '{'],
  ['a damaged run', 400, 'play', json, JSON.stringify({ type: 'replay', run: { ...exampleRun, servers: 2 } })],
])('refuses %s', async (_, status, ...request) => {
  expect([await statusOf(...request), received]).toEqual([status, []]);
});
