import { request } from 'node:http';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Laptops, type MemberProcess } from '../../../support/members/harness.ts';
import { writeNote } from '../../../support/members/notes.ts';

describe("a member's metrics", () => {
  const laptops = new Laptops();
  let ana: MemberProcess;
  let port: number;

  beforeAll(async () => {
    [ana] = (await laptops.clusterOf([{ name: 'Ana', metricsPort: 0 }])) as [MemberProcess];
    port = Number(/metrics at http:\/\/127\.0\.0\.1:(\d+)\/metrics/.exec(ana.output)?.[1]);
  });
  afterAll(() => laptops.close());

  /** Returns the response's status and body. */
  function get(host: string, path = '/metrics', method = 'GET'): Promise<[number | undefined, string]> {
    return new Promise((resolve, reject) => {
      const sent = request({ host: '127.0.0.1', port, path, method, headers: { host } }, (response) => {
        let text = '';
        response.on('data', (chunk: Buffer) => (text += chunk.toString()));
        response.on('end', () => resolve([response.statusCode, text]));
      });
      sent.on('error', reject).end();
    });
  }

  it('count commands, elections and durations', async () => {
    const before = await ana.call('metrics', {});
    await writeNote(ana, 'Camp', 'tents');
    const after = await ana.call('metrics', {});
    expect(after.commands).toBe(before.commands + 2);
    expect(after.timeToMajority.count).toBe(before.timeToMajority.count + 2);
    expect(after.diskWrites.count).toBeGreaterThan(before.diskWrites.count);
    expect(after.diskWrites.totalMs).toBeGreaterThan(before.diskWrites.totalMs);
    expect(after.elections).toEqual({ started: 1, won: 1, leaders: 1 });
    expect(after.cluster).toMatchObject({ role: 'leader', members: 1, reachable: 1 });
    expect(after.memory.residentBytes).toBeGreaterThan(after.memory.heapBytes);
  });

  it('use the Prometheus format', async () => {
    const { commands } = await ana.call('metrics', {});
    const [status, text] = await get(`localhost:${port}`);
    expect(status).toBe(200);
    expect(text).toContain(`raftpad_commands_total ${commands}\n`);
    expect(text).toContain('raftpad_role{role="leader"} 1\n');
    const [, count] = /raftpad_disk_write_seconds_count (\d+)/.exec(text) ?? [];
    expect(text).toContain(`raftpad_disk_write_seconds_bucket{le="+Inf"} ${count}\n`);
    const sample = /^([a-z_]+(\{[a-z]+="[^"]+"\})? [0-9.e+-]+|# (HELP|TYPE) [a-z_]+ .+)$/;
    for (const line of text.trimEnd().split('\n')) expect(line).toMatch(sample);
  });

  it('are not served for any other host name, path or method', async () => {
    expect((await get('evil.example'))[0]).toBe(403);
    expect((await get(`127.0.0.1.evil.example:${port}`))[0]).toBe(403);
    expect((await get(`127.0.0.1:${port}`, '/'))[0]).toBe(404);
    expect((await get(`127.0.0.1:${port}`, '/metrics', 'POST'))[0]).toBe(405);
  });
});
