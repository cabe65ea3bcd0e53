/** @module-tag linux */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { inNetworkNamespace } from '../../support/namespace.ts';

const driver = fileURLToPath(new URL('../support/two-processes.ts', import.meta.url));

async function holds(claim: string): Promise<void> {
  const [file = '', ...args] = inNetworkNamespace([process.execPath, driver, claim]);
  const { stderr } = await promisify(execFile)(file, args, { timeout: 55_000 });
  expect(stderr).toBe('');
}

test('apps find each other by mDNS, and their processes exit after `stop`', () => holds('discovery'), 60_000);
test('a peer notices a killed process within a quarter of a second', () => holds('kill'), 60_000);
test('a suspended peer is disconnected, and reconnects when it resumes', () => holds('silence'), 60_000);
