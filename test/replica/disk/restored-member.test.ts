import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { readMemberFile } from '../../../src/storage/identity/member-file.ts';
import { isCopyable } from '../../storage/support/data-files.ts';
import { Laptops, type MemberProcess } from '../../support/members/harness.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

type Cluster = [MemberProcess, MemberProcess, MemberProcess];

async function copyOf({ dataDirectory }: MemberProcess): Promise<string> {
  const copy = join(await laptops.folder(), 'copy');
  cpSync(dataDirectory, copy, { recursive: true, filter: isCopyable });
  return copy;
}

async function savedVoters({ dataDirectory }: MemberProcess, count: number): Promise<void> {
  await expect.poll(async () => (await readMemberFile(join(dataDirectory, 'member.json')))?.voters).toHaveLength(count);
}

/** Restores a copy like a sync tool: the files keep their identity and get older contents. */
function restore(copy: string, directory: string): void {
  for (const each of readdirSync(copy, { recursive: true, withFileTypes: true })) {
    if (!each.isFile()) continue;
    const from = join(each.parentPath, each.name);
    writeFileSync(join(directory, from.slice(copy.length)), readFileSync(from));
  }
}

/** Starts `member` from a copy of its data directory that predates its last startup. */
async function restartRestored(member: MemberProcess, copy: string): Promise<MemberProcess> {
  await member.end('SIGKILL');
  restore(copy, member.dataDirectory);
  return await laptops.restart(member);
}

describe('A member with an older copy of its data directory', () => {
  it('does not take part until it has received the entries that it had acknowledged', { tags: 'posix' }, async () => {
    const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as Cluster;
    await savedVoters(chen, 3);
    // Backup tools copy while the app runs. The process is paused, so that no file disappears during the copy.
    chen.child.kill('SIGSTOP');
    const copy = await copyOf(chen);
    chen.child.kill('SIGCONT');
    await bo.end('SIGKILL');
    const { note } = await ana.call('notes.create', { title: 'On Ana’s and Chen’s disks' });
    await chen.end('SIGTERM');
    await ana.end('SIGKILL');

    const chenBack = await restartRestored(chen, copy);

    expect(chenBack.status.phase).toMatchObject({ type: 'repairing', damage: { what: 'restored' } });
    const [anaBack, boBack] = await Promise.all([laptops.restart(ana), laptops.restart(bo)]);
    await chenBack.until('it is repaired', ({ phase }) => phase.type === 'member');
    for (const member of [anaBack, boBack, chenBack])
      expect(await member.call('notes.read', { note, linearizable: true })).toMatchObject({ title: /disks/ });
  });

  it('learns that it was restored from the other members if its state directory is stale too', async () => {
    const [, , chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as Cluster;
    await chen.end('SIGKILL');
    const copy = await copyOf(chen);
    const chenAgain = await laptops.restart(chen);
    // This command is queued behind the frame that tells the leader about the restart.
    const { note } = await chenAgain.call('notes.create', { title: 'After the copy' });
    await chenAgain.call('notes.append', { note, text: 'Committed', committed: true });
    await chenAgain.end('SIGKILL');
    rmSync(`${chen.dataDirectory}.state`, { recursive: true });

    const chenBack = await restartRestored(chenAgain, copy);

    const firstAdmission = chen.status.cluster!.admittedIndex!;
    await chenBack.until('it is admitted again', ({ cluster }) => (cluster?.admittedIndex ?? 0) > firstAdmission);
    await chenBack.until('it is repaired', ({ phase }) => phase.type === 'member');
  });

  it('continues immediately in a cluster of two, because the other member has every committed entry', async () => {
    const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
    // An even older copy would not know that the cluster has two members.
    await savedVoters(bo, 2);
    await bo.end('SIGKILL');
    const copy = await copyOf(bo);
    const boAgain = await laptops.restart(bo);
    const { note } = await ana.call('notes.create', { title: 'On both disks' });
    // After a slow restart, Ana has no majority yet, and `create` does not wait for one.
    await expect.poll(async () => (await ana.now()).waitingEdits).toBe(0);

    const boBack = await restartRestored(boAgain, copy);

    expect(boBack.status.phase).toEqual({ type: 'member' });
    expect(await boBack.call('notes.read', { note, linearizable: true })).toMatchObject({ title: 'On both disks' });
    await boBack.call('notes.create', { title: 'Its commands are not taken for repetitions' });
  });
});
