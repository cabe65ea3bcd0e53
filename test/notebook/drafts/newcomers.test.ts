import { afterEach, beforeEach, expect, it } from 'vitest';
import type { PersonLine } from '../../../src/api/contract.ts';
import { everyoneVotes, idOf, joinAt, Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { readText, writeNote } from '../../support/members/notes.ts';
import { thoroughOnly } from '../../support/thorough.ts';

type Five = [MemberProcess, MemberProcess, MemberProcess, MemberProcess, MemberProcess];
const patience = { timeout: 30_000 };

let laptops: Laptops;
beforeEach(() => {
  laptops = new Laptops();
});
afterEach(() => laptops.close());

const shown = async (laptop: MemberProcess, note: string): Promise<string> =>
  (await laptop.call('notes.read', { note, local: true })).text;

async function authors(laptop: MemberProcess, note: string): Promise<unknown> {
  const { ranges } = await laptop.call('history.authors', { note, to: (await shown(laptop, note)).length - 1 });
  return ranges.map(({ by }) => by?.name);
}

/** Adds a line, and waits until every laptop knows that all the others have it. */
async function addLine(author: MemberProcess, note: string, insert: string, all: MemberProcess[]): Promise<void> {
  const before = await shown(author, note);
  await author.call('notes.edit', { note, splices: [{ from: before.length, to: before.length, insert }] });
  for (const laptop of all) {
    await expect.poll(() => shown(laptop, note), patience).toBe(before + insert);
    const holders = async () => (await laptop.call('notes.list', {})).notes[0]?.draftHolders?.slice().sort();
    await expect.poll(holders, patience).toEqual(all.map(idOf).sort());
  }
}

const orders = [['smallest', 1], ...thoroughOnly(['largest', -1])] as const;

it.each(orders)(
  'a new member with the %s ID shares drafts with two laptops that missed its admission',
  async (_, order) => {
    const names = ['Ana', 'Bo', 'Chen', 'Dee', 'Eli'];
    const started = await Promise.all(names.map((name) => laptops.start({ name })));
    const [newcomer, near, far, host, approver] = started.sort((a, b) => (idOf(a) < idOf(b) ? -order : order)) as Five;
    await host.call('create', { clusterName: 'Camp', votes: 'shrink' });
    await joinAt(host, near, far);
    await everyoneVotes([host, near, far]);
    const note = await writeNote(host, 'Plan', 'Monday\n');
    for (const laptop of [near, far]) {
      await readText(laptop, note);
      await laptop.end('SIGTERM');
    }
    await joinAt(host, approver);
    await joinAt(approver, newcomer);
    await host.until('three vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 3);
    await readText(newcomer, note);
    const { members } = (await newcomer.now()).cluster!;
    const { name, color } = members.find(({ self }) => self)!;
    await Promise.all([host, approver].map((laptop) => laptop.end('SIGKILL')));

    const nearAgain = await laptops.restart(near);
    await addLine(newcomer, note, 'New here\n', [newcomer, nearAgain]);
    const { cluster } = await nearAgain.now();
    expect(cluster?.newcomers).toHaveLength(2);
    expect(cluster?.newcomers).toContainEqual(expect.objectContaining({ name, color, connected: true }));
    let people: readonly PersonLine[] = [];
    nearAgain.client.on('presence', (presence) => (people = presence.people));
    await nearAgain.call('subscribe', { topics: ['status', 'presence'] });
    const { epoch, version } = await newcomer.call('notes.open', { note });
    await newcomer.call('presence.show', { selection: { note, epoch, version, anchor: 0, head: 0 } });
    await expect.poll(() => people, patience).toMatchObject([{ member: idOf(newcomer), note }]);

    // The newcomer learns this new address only from its neighbour.
    const farAgain = await laptops.startIn(far.dataDirectory, far.options);
    const all = [newcomer, nearAgain, farAgain];
    await expect.poll(() => shown(farAgain, note), patience).toContain('New here');
    await addLine(farAgain, note, 'Back again\n', all);
    await addLine(newcomer, note, 'Welcome\n', all);
    expect((await farAgain.now()).cluster?.newcomers).toContainEqual(expect.objectContaining({ name }));

    await Promise.all(all.map((laptop) => laptop.end('SIGKILL')));
    const alone = await laptops.restart(far);
    expect(await authors(alone, note)).toEqual([host.options.name, name, far.options.name, name]);

    await Promise.all([host, approver].map((laptop) => laptops.restart(laptop)));
    await alone.until('the log names all', (now) => now.cluster?.members.length === 5 && now.waitingEdits === 0);
    expect((await alone.now()).cluster?.newcomers).toEqual([]);
    await expect.poll(() => readText(alone, note), patience).toBe('Monday\nNew here\nBack again\nWelcome\n');
  },
);
