import { deflateSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { runLimits, type CheckedRun } from '../../../src/api/checked-run/checked-run.ts';
import { decodeRunFile, decodeRunLink, encodeRunFile, encodeRunLink } from '../../../src/api/checked-run/run-link.ts';
import { exampleRun } from './example-run.ts';

describe('a checked run', () => {
  it('round-trips through a file and through a link', async () => {
    expect(decodeRunFile(encodeRunFile(exampleRun))).toEqual(exampleRun);
    const link = await encodeRunLink(exampleRun);
    expect(link).toMatch(/^run;[\w-]+$/);
    expect(await decodeRunLink(link)).toEqual(exampleRun);
    expect(await decodeRunLink(link.replace(/.{80}/g, '$&\n'))).toEqual(exampleRun);
  });

  it('is rejected if the link is truncated, malformed or inflates beyond the limit', async () => {
    const padded = encodeRunFile(exampleRun) + ' '.repeat(runLimits.bytes);
    const cut = (await encodeRunLink(exampleRun)).slice(0, -20);
    for (const link of [cut, 'run;', 'run;%', '3;7;900', `run;${deflateSync(padded).toString('base64url')}`])
      expect(await decodeRunLink(link)).toBeNull();
  });

  it.each<[string, (run: CheckedRun) => unknown]>([
    ['a message that nobody sent', (run) => (run.steps[2]!.event = { type: 'message', id: 99 })],
    ['a message for another server', (run) => (run.steps[2]!.event = { type: 'message', id: 1 })],
    ['two messages with the same ID', (run) => (run.steps[0]!.sent[1]!.id = 0)],
    ['a server that does not exist', (run) => (run.steps[0]!.me = 3)],
    ['a server that never started', (run) => run.starts.pop()],
    ['steps after a missing response', (run) => (run.steps[0]!.state = null)],
    ['a failure after the last step', (run) => (run.damage!.step = 8)],
    ['too much debug output', (run) => (run.steps[0]!.prints = 'x'.repeat(runLimits.printsLength + 1))],
  ])('is rejected if it has %s', (_, spoil) => {
    const run = structuredClone(exampleRun);
    spoil(run);
    expect(decodeRunFile(encodeRunFile(run))).toBeNull();
  });
});
