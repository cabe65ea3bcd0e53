import { cp, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { outputDirectory } from '../../build/project.ts';
import { keptKeys } from '../../src/library/machine/replicated-state.ts';
import { snapshotEveryBytes } from '../../src/library/node/node-parts.ts';
import { maxNodesEver } from '../../src/library/node/invites.ts';
import { maxKeyLength } from '../../src/library/node/call-options.ts';
import { maxSessions } from '../../src/network/codec/message-codec.ts';
import { limits } from '../../src/raft/limits.ts';
import { KeyValueServer } from '../library/support/key-value-server.ts';
import { temporaryFolder } from '../library/support/nodes.ts';
import { expectExamplesWork, runNode } from '../library/support/user-project.ts';
import { read } from './support/pages.ts';

const page = read('docs/library.md');

async function projectWithLibrary(): Promise<string> {
  const project = await temporaryFolder();
  await cp(join(outputDirectory, 'raft'), join(project, 'node_modules', 'raftpad'), { recursive: true });
  await writeFile(join(project, 'package.json'), '{ "type": "module" }');
  return project;
}

it('the examples type-check and run with nothing but out/raft', async () => {
  await expectExamplesWork(await projectWithLibrary());
});

it('importing and using the library changes nothing in the process, and prints nothing', async () => {
  const program = `
    import assert from 'node:assert/strict';
    import { EventEmitter } from 'node:events';
    import fs from 'node:fs';
    import net from 'node:net';
    import os from 'node:os';
    const valuesOf = (object) => Reflect.ownKeys(object).map((key) => [key, object[key]]);
    const builtIns = [Object, Array, Promise, Symbol, Error, Map, Set, Uint8Array, Buffer, EventTarget, AbortSignal];
    const fingerprint = () => ({
      globals: new Set(Reflect.ownKeys(globalThis)),
      builtIns: builtIns.map((each) => [Reflect.ownKeys(each), Reflect.ownKeys(each.prototype)]),
      modules: [os, fs, net].map(valuesOf),
      settings: [Error.stackTraceLimit, Error.prepareStackTrace, EventEmitter.defaultMaxListeners, process.umask()],
      listeners: process.eventNames(),
      environment: { ...process.env },
    });
    const before = fingerprint();
    const { disk, openNode, tcp } = await import('raftpad/raft');
    await import('raftpad/raft/testing');
    const machine = { name: 'empty', initial: () => ({}), apply: () => null };
    const node = await openNode({ machine, storage: disk('data'), transport: tcp({ listen: '127.0.0.1:0' }), create: true });
    await node.propose(null);
    await node.close();
    assert.deepEqual(fingerprint(), before);`;

  expect(await runNode(await projectWithLibrary(), '--input-type=module', '--eval', program)).toEqual({
    stdout: '',
    stderr: '',
  });
});

it('the three servers work as the page describes', async () => {
  const folder = await temporaryFolder();
  const ports = new Map<string, number>();
  for (const port of new Set(page.match(/\b[78]00\d\b/g))) ports.set(port, await freePort());
  const withFreePorts = (text: string): string => text.replace(/\b[78]00\d\b/g, (port) => String(ports.get(port)));
  const [first, ...others] = page.match(/(?<=^node key-value\.ts ).*/gm)!.map(withFreePorts);
  const start = async (line: string): Promise<KeyValueServer> => {
    const server = await KeyValueServer.start(folder, line.split(' '));
    onTestFinished(() => server.watch.end('SIGKILL'));
    return server;
  };
  const a = await start(first!);
  const invite = (await a.type('invite'))!;
  const [b, c] = await Promise.all(others.map((line) => start(line.replace('INVITE', invite))));
  const url = withFreePorts(/http:\/\/localhost:\d+\/colour/.exec(page)![0]);
  const put = { method: 'PUT', body: 'gold', headers: { 'idempotency-key': 'once' } };

  expect([await b!.type('set colour teal'), await c!.type('get colour')]).toEqual(['was null', '"teal"']);
  expect([await (await fetch(url, put)).text(), await (await fetch(url, put)).text()]).toEqual(['teal', 'teal']);
  expect(await c!.type('status')).toBe(withFreePorts(`${a.id} 127.0.0.1:7001 leader`));
  await a.watch.end('SIGKILL');
  expect(await b!.type('swap colour teal red')).toBe('still "gold"');
  const restarted = await start(first!.replace(' --create', ''));
  expect(await restarted.type('delete colour')).toBe('was "gold"');
  expect((await fetch(url)).status).toBe(404);
  restarted.watch.expectEnd(0);
  await restarted.type('quit');
  await restarted.watch.ended;
});

it('the limits equal their constants, and every error code is listed', () => {
  const rows = page.slice(page.indexOf('## Limits')).match(/(?<=^\| \w.*\| )[\d,]+/gm)!;
  const codes = read('src/library/api/errors.ts').match(/(?<=^ {2}\| ')[\w-]+/gm)!;

  expect(rows.map((row) => Number(row.replace(',', '')))).toEqual([
    limits.members,
    maxNodesEver,
    limits.payloadBytes / 1024,
    limits.outstandingProposals,
    limits.outstandingProposalBytes / 2 ** 20,
    keptKeys,
  ]);
  expect(maxNodesEver + limits.members).toBeLessThan(maxSessions);
  expect(page).toContain(`up to ${maxKeyLength} characters`);
  expect(page).toContain(`after ${snapshotEveryBytes / 2 ** 20} MiB of log`);
  expect(codes.filter((code) => !page.includes(`\`${code}\``))).toEqual([]);
});

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
