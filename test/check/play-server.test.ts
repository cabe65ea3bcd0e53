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
      return { command: 'raft', stages: [], run: exampleRun, codeVersion: '', remark: null };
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
  ['a request with the wrong secret', 404, `/${'0'.repeat(32)}/play`, json, resume],
  ['a path outside the page’s folder', 404, '..%2Fpackage.json'],
  ['a cross-site request', 403, 'play', { ...json, Origin: 'https://site.example' }, resume],
  ['a request from another local port', 403, 'play', { ...json, Origin: 'http://127.0.0.1:1' }, resume],
  ['an unexpected Host header', 403, '', { Host: 'site.example:80' }],
  ['a GET request to the play endpoint', 405, 'play'],
  ['a GET request to the scenes endpoint', 405, 'scenes'],
  ['a request for an unknown stage’s scenes', 400, 'scenes', json, '{"stage":"members"}'],
  ['a non-JSON content type', 415, 'play', { 'Content-Type': 'text/plain' }, resume],
  ['an oversized request', 413, 'play', { ...json, 'Content-Length': runLimits.bytes + 1 }, ''],
  ['a body that is not valid JSON', 400, 'play', json, '{'],
  ['an invalid run', 400, 'play', json, JSON.stringify({ type: 'replay', run: { ...exampleRun, servers: 2 } })],
])('refuses %s', async (_, status, ...request) => {
  expect([await statusOf(...request), received]).toEqual([status, []]);
});
