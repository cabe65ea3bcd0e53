import { cp, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import type { MemberStatus } from '../../../src/api/contract.ts';
import { changeDataFile } from '../../support/members/data-files.ts';
import { addressOf, idOf, Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { localNotesOf, notesOf, longTimeout, writeNote } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

const ownLine = ({ cluster }: MemberStatus) => cluster?.members.find(({ self }) => self);
const isObserving = (status: MemberStatus): boolean =>
  status.phase.type === 'member' && ownLine(status)?.observer === true && status.cluster?.writable === true;

/** Returns a lecturer and an observer who share one note. */
async function lecture(room: Laptops): Promise<{ lecturer: MemberProcess; guest: MemberProcess; note: string }> {
  const [[lecturer], guest] = await Promise.all([room.cluster('Lecturer'), room.start({ name: 'Guest' })]);
  const note = await writeNote(lecturer!, 'Questions', 'Why?');
  const { link } = await lecturer!.call('createInvite', { room: true, guestsVote: false, ...longTimeout });
  await guest.call('joinByInvite', { link });
  await guest.until('it observes', isObserving);
  await notesOf(guest);
  return { lecturer: lecturer!, guest, note };
}

async function restartWithDamagedSeal(room: Laptops, member: MemberProcess): Promise<MemberProcess> {
  await member.end('SIGTERM');
  await changeDataFile(member, 'log/seal', () => Buffer.from('damaged'));
  return await room.restart(member);
}

/** Stops a member and copies its directory. Returns a function that restarts the member from that copy. */
async function backUp(member: MemberProcess): Promise<(later: MemberProcess) => Promise<MemberProcess>> {
  const copy = await realLaptops.folder();
  await member.end('SIGTERM');
  await cp(member.dataDirectory, copy, { recursive: true });
  return async (later) => {
    await later.end('SIGTERM');
    await rm(later.dataDirectory, { recursive: true });
    await cp(copy, later.dataDirectory, { recursive: true });
    return await realLaptops.restart(later);
  };
}

describe('An observer', () => {
  it('is still an observer after its corrupt log is repaired, and cannot admit anyone', async () => {
    const { lecturer, guest } = await lecture(realLaptops);
    const repaired = await restartWithDamagedSeal(realLaptops, guest);
    await repaired.until('it observes again', isObserving);
    await expect.poll(() => repaired.notices.map(({ type }) => type)).toContain('repaired');
    expect(await notesOf(repaired)).toEqual([['Questions', 'Why?']]);

    const stranger = await realLaptops.start({ name: 'Stranger' });
    await stranger.call('requestJoin', { address: addressOf(repaired) });
    await stranger.until('its request fails', ({ phase }) => phase.type === 'join-failed');
    const { cluster } = await lecturer.now();
    expect(cluster?.members.filter(({ vote }) => vote).map(({ name }) => name)).toEqual(['Lecturer']);
  });

  it('can leave while the host is offline, and becomes a voter by rejoining with a single-use invite', async () => {
    const { lecturer, guest } = await lecture(laptops);
    await lecturer.end('SIGTERM');
    await guest.until('it misses the lecturer', ({ cluster }) => cluster?.lostMajority !== null);
    await guest.call('leave', {});
    const back = await laptops.restart(lecturer);
    await guest.call('joinByInvite', { link: (await back.call('createInvite', longTimeout)).link });
    const status = await guest.until('it votes', (each) => ownLine(each)?.vote === true);
    expect(ownLine(status)).toMatchObject({ guest: false, observer: false });
  });

  it('can start a new cluster with its notes and drafts, without the host being prompted to join it', async () => {
    const { lecturer, guest, note } = await lecture(laptops);
    await lecturer.end('SIGTERM');
    await guest.until('it misses the lecturer', ({ cluster }) => cluster?.lostMajority !== null);
    await guest.call('notes.edit', { note, splices: [{ from: 4, to: 4, insert: ' And how?' }] });

    await guest.call('backup.startAnew', { clusterName: 'Study group' });

    expect(await notesOf(guest)).toEqual([['Questions', 'Why? And how?']]);
    const own = await guest.now();
    expect(own).toMatchObject({ foundTexts: 0, cluster: { name: 'Study group', members: [{ vote: true }] } });
    const back = await laptops.restart(lecturer);
    await laptops
      .poll(async () => (await back.call('nearby', {})).clusters.map(({ id }) => id))
      .toContain(own.cluster?.id);
    expect((await back.now()).cluster).toMatchObject({ name: 'Field team', elsewhere: [] });
    expect(await notesOf(back)).toEqual([['Questions', 'Why?']]);
  });
});

describe('A sole voter with a guest', () => {
  it('removes the guest on leaving the cluster', async () => {
    const { lecturer, guest } = await lecture(laptops);
    await lecturer.call('leave', longTimeout);
    const { phase } = await guest.until('it is removed', (status) => status.phase.type === 'removed');
    expect(phase).toMatchObject({ by: 'Lecturer' });
  });

  it('can open its notes from corrupt files, and continue in a new cluster', async () => {
    const { lecturer, guest } = await lecture(laptops);
    const damaged = await restartWithDamagedSeal(laptops, lecturer);
    expect(damaged.status.phase.type).toBe('read-only');
    expect(await localNotesOf(damaged)).toEqual([['Questions', 'Why?']]);
    await damaged.call('backup.startAnew', {});
    expect(await notesOf(damaged)).toEqual([['Questions', 'Why?']]);
    expect((await damaged.now()).cluster?.id).not.toBe(guest.status.cluster?.id);
  });

  it('leaves the old epoch even when restored from a copy that predates the guest', async () => {
    const [[lecturer], guest] = await Promise.all([
      realLaptops.cluster('Lecturer'),
      realLaptops.start({ name: 'Guest' }),
    ]);
    const restore = await backUp(lecturer!);
    const later = await realLaptops.restart(lecturer!);
    const { link } = await later.call('createInvite', { room: true, guestsVote: false, ...longTimeout });
    await guest.call('joinByInvite', { link });
    const record = (): Promise<string> => readFile(join(later.dataDirectory, 'member.json'), 'utf8');
    await expect.poll(record).toContain(idOf(guest));
    const restored = await restore(later);
    await restored.until('a new epoch has begun', ({ cluster }) => cluster?.recovery?.bySelf === true);
  });

  it('starts a new epoch from a restored directory, and the guest supplies what the copy lacks', async () => {
    const { lecturer, guest } = await lecture(realLaptops);
    const restore = await backUp(lecturer);
    const later = await realLaptops.restart(lecturer);
    await writeNote(later, 'Answers', 'Because.');
    await notesOf(guest);

    const restored = await restore(later);

    expect(await notesOf(restored)).toEqual([['Questions', 'Why?']]);
    const { cluster } = await guest.until('it sees the new epoch', (status) => status.cluster?.elsewhere.length === 1);
    await guest.call('rejoin', { epoch: cluster!.elsewhere[0]!.epoch });
    await restored.until('the guest asks', ({ joinRequests }) => joinRequests.length === 1);
    await restored.call('approve', { members: [guest.status.self.member], ...longTimeout });
    await guest.until('it observes again', isObserving);
    expect((await guest.call('found.list', {})).texts).toMatchObject([{ title: 'Answers', excerpt: 'Because.' }]);
  });
});
