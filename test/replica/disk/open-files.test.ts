import { execFileSync } from 'node:child_process';
import { afterEach, expect, it } from 'vitest';
import { Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

/** Changes only the soft limit, which needs no privileges to raise again. */
function limitOpenFiles({ child }: MemberProcess, count: number): void {
  execFileSync('prlimit', ['--pid', String(child.pid), `--nofile=${count}:`]);
}

it('a member that cannot open files pauses, says why, and resumes without loss', { tags: 'linux' }, async () => {
  const ana = (await laptops.clusterOf([{ name: 'Ana', segmentBytes: 1, snapshotEntries: 5 }]))[0]!;
  const note = await writeNote(ana, 'Plan');
  limitOpenFiles(ana, 3);
  const caught = ana.call('notes.append', { note, text: 'Two canoes.' }).catch(() => undefined);
  await ana.until('it has paused', ({ cluster }) => cluster?.disk.tooManyOpenFiles === true);
  await expect(ana.call('notes.append', { note, text: 'Refused.' })).rejects.toMatchObject({
    code: 'disk-full',
    message: expect.stringContaining('too many open files') as string,
  });

  limitOpenFiles(ana, 1_024);
  await ana.until('it has resumed', ({ cluster }) => cluster?.disk.state !== 'full');
  await caught;
  await ana.call('notes.append', { note, text: 'One kayak.' });
  await ana.end('SIGKILL');
  const restarted = await laptops.restart(ana);
  // The last edit may still have been in the outbox, and is committed after the restart.
  const committed = async () => (await restarted.call('notes.read', { note, linearizable: true })).text;
  await expect.poll(committed).toMatch(/Two canoes\.\s*One kayak\./);
});
