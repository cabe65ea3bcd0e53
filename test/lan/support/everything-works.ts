/** The shared check that a group is fully usable, whatever its network topology. */
import { expect } from 'vitest';
import { ControlClient } from '../../support/members/harness.ts';
import { addImage, png, waitForImage } from '../../support/members/images.ts';
import { appendText, longTimeout, writeNote } from '../../support/members/notes.ts';
import type { Laptop } from './lan.ts';

/** Start the laptops with these options, so that a newcomer needs a snapshot. */
export const shortLog = { snapshotEntries: 10, trailingEntries: 0 } as const;

const patienceMs = 60_000;

/** The newcomer is running, but not yet in a group. */
interface Invite {
  readonly inviter: Laptop;
  readonly newcomer: Laptop;
}

/**
 * Expects text, cursors, files and deletions to propagate between all `laptops`, and the newcomer to join by invite,
 * receive a snapshot and reach everyone. The laptops must find each other unaided.
 */
export async function expectEverythingWorks(laptops: readonly Laptop[], invite: Invite): Promise<void> {
  await expectAllConnected(laptops);
  const note = await writeNote(invite.inviter.member, 'Minutes');
  await expectTextReplicates(laptops, note);
  await expectCursorsPass(laptops, note);
  await expectFilesPass(laptops, note);
  await expectDeletionsPass(laptops);
  await expectNewcomerJoins(laptops, invite, note);
}

/** Resolves when each laptop has a leader, and a stream with each of the others. */
export async function expectAllConnected(laptops: readonly Laptop[]): Promise<void> {
  for (const { member } of laptops) {
    await member.until(
      'it has a leader, and all are connected',
      ({ cluster }) =>
        cluster !== null &&
        cluster.leader !== null &&
        laptops.every(({ id }) => cluster.members.some((each) => each.member === id && each.connected)),
      patienceMs,
    );
  }
}

/** Each laptop writes a line, and all get every line. */
export async function expectTextReplicates(laptops: readonly Laptop[], note: string): Promise<void> {
  for (const { member, name } of laptops) await appendText(member, note, `${name} was here\n`);
  const lines = laptops.map(({ name }) => `${name} was here\n`).join('');
  for (const laptop of laptops)
    await expect.poll(() => textAt(laptop, note), { message: laptop.name }).toContain(lines);
}

async function expectCursorsPass(laptops: readonly Laptop[], note: string): Promise<void> {
  const windows = await Promise.all(laptops.map(({ member }) => ControlClient.connect(member.dataDirectory)));
  const seen = laptops.map((): string[] => []);
  try {
    for (const [at, window] of windows.entries()) {
      window.on('presence', ({ people }) => {
        seen[at] = people.filter(({ selection }) => selection !== null).map(({ member }) => member);
      });
      await window.call('subscribe', { topics: ['presence'] });
      const { epoch, version } = await window.call('notes.open', { note });
      await window.call('presence.show', { selection: { note, epoch, version, anchor: at, head: at } });
    }
    for (const [at, laptop] of laptops.entries()) {
      const others = laptops.filter((other) => other !== laptop).map(({ id }) => id);
      await expect.poll(() => new Set(seen[at]), { message: `cursors at ${laptop.name}` }).toEqual(new Set(others));
    }
  } finally {
    for (const window of windows) window.close();
  }
}

async function expectFilesPass(laptops: readonly Laptop[], note: string): Promise<void> {
  const images = await Promise.all(laptops.map(({ member }) => addImage(member, png(4, 3, 150_000))));
  for (const [at, { member }] of laptops.entries()) await appendText(member, note, `${images[at]!.markdown}\n`);
  for (const { member } of laptops) for (const image of images) await waitForImage(member, image);
}

/** Each laptop deletes a note that all of them have received. */
async function expectDeletionsPass(laptops: readonly Laptop[]): Promise<void> {
  const notes = await Promise.all(laptops.map(({ member, name }) => writeNote(member, `List of ${name}`, 'done')));
  const listedAt = async ({ member }: Laptop): Promise<number> =>
    (await member.call('notes.list', {})).notes.filter(({ note }) => notes.includes(note)).length;
  for (const laptop of laptops) await expect.poll(() => listedAt(laptop), { message: laptop.name }).toBe(notes.length);
  await Promise.all(laptops.map(({ member }, at) => member.call('notes.delete', { note: notes[at]!, ...longTimeout })));
  for (const laptop of laptops) await expect.poll(() => listedAt(laptop), { message: laptop.name }).toBe(0);
}

async function expectNewcomerJoins(laptops: readonly Laptop[], invite: Invite, note: string): Promise<void> {
  const { inviter, newcomer } = invite;
  for (const { member } of laptops)
    await member.until('it has taken a snapshot', ({ cluster }) => (cluster?.snapshotIndex ?? 0) > 0, patienceMs);
  const { link } = await inviter.member.call('createInvite', longTimeout);
  await newcomer.member.call('joinByInvite', { link });
  await expectAllConnected([...laptops, newcomer]);
  await expect.poll(async () => (await newcomer.member.call('metrics', {})).snapshots.installed).toBeGreaterThan(0);
  await expectTextReplicates([newcomer, inviter], note);
}

async function textAt({ member }: Laptop, note: string): Promise<string> {
  return (await member.call('notes.read', { note })).text;
}
