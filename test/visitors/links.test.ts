import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import type { VisitList } from '../../src/api/contract.ts';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { addImage } from '../support/members/images.ts';
import { readText, writeNote } from '../support/members/notes.ts';
import { VisitorClient } from '../support/members/visitor-client.ts';
import { step } from '../support/story.ts';
import { insertion, isListening, localText, ownAddress, share } from './support.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

async function host(listen = ownAddress()): Promise<MemberProcess> {
  return (await laptops.clusterOf([{ name: 'Ana', listen }]))[0]!;
}

it(
  'the port is open only while links exist, and ending a link disconnects its visitors',
  { tags: 'linux' },
  async () => {
    const ana = await host();
    const note = await writeNote(ana, 'Plan', 'a');
    const lists: VisitList[] = [];
    ana.client.on('visits', (list) => lists.push(list));
    await ana.call('subscribe', { topics: ['status', 'visits'] });
    expect(await ana.call('visits.list', {})).toEqual({ visits: [], port: null });
    expect(await isListening(`http://${ana.options.listen!.replace(':0', ':47151')}`)).toBe(false);

    const first = await share(ana, { type: 'note', note });
    const second = await share(ana, { type: 'all' }, 'read');
    expect(first.url).toMatch(/^http:\/\/127[\d.]+:471\d\d\/#[\w-]{22}$/);
    expect(first.expiresAtMs - first.createdAtMs).toBe(3_600_000);
    const mia = await VisitorClient.enter(first.url);
    const noor = await VisitorClient.enter(second.url, { name: 'Noor' });
    expect(mia.visit.welcome).toMatchObject({ name: 'Mia', hostName: 'Ana', scope: { note }, access: 'write' });
    await mia.open(note);
    await expect
      .poll(() => lists.at(-1)?.visits)
      .toMatchObject([
        { notes: 'all', visitors: [{ name: 'Noor', note: null }] },
        { notes: [note], visitors: [{ name: 'Mia', note }] },
      ]);

    await step('ending one link leaves the other working', async () => {
      await ana.call('visits.end', { visit: first.visit });
      expect(await mia.visit.ended).toBe('ended');
      await expect(VisitorClient.enter(first.url)).rejects.toMatchObject({ reason: 'ended' });
      expect((await noor.call('notes.list', {})).notes).toHaveLength(1);
    });
    await step('ending the last link closes the port', async () => {
      await ana.call('visits.end', { visit: second.visit });
      expect(await isListening(second.url)).toBe(false);
      expect(await noor.visit.ended).toBe('ended');
      await expect.poll(() => lists.at(-1)).toEqual({ visits: [], port: null });
    });
    await step('leaving the group ends its links', async () => {
      const visitor = await VisitorClient.enter((await share(ana, { type: 'all' })).url);
      await ana.call('leave', { force: true });
      expect(await visitor.visit.ended).toBe('ended');
      expect((await ana.call('visits.list', {})).visits).toEqual([]);
    });
  },
);

it('a link and its permissions survive a crash, and a reconnecting phone learns which of its edits arrived', async () => {
  let ana = await host();
  const foreign = await addImage(ana);
  await writeNote(ana, 'Other', foreign.markdown);
  const note = await writeNote(ana, 'Plan', 'a');
  const link = await share(ana, { type: 'note', note });
  const ended = await share(ana, { type: 'all' });
  const expiring = await share(ana, { type: 'all' });
  await ana.call('visits.end', { visit: ended.visit });
  const mia = await VisitorClient.enter(link.url);
  await (await mia.open(note)).type(foreign.markdown);
  for (let count = 0; count < 9; count += 1) {
    const other = await VisitorClient.enter(link.url);
    await other.call('notes.push', insertion(await other.call('notes.open', { note }), 0, 'x'));
  }
  const text = await localText(ana, note);
  await ana.end('SIGKILL');
  expect(await mia.visit.ended).toBe('lost');

  const file = join(ana.dataDirectory, 'visits.json');
  const saved = JSON.parse(await readFile(file, 'utf8'));
  saved.links[1].expiresAtMs = Date.now() + 1_500;
  await writeFile(file, JSON.stringify(saved));
  ana = await laptops.restart(ana);
  const listed = async (): Promise<string[]> => (await ana.call('visits.list', {})).visits.map(({ visit }) => visit);
  await expect.poll(listed).toEqual([link.visit]);

  // Another test may have taken the port meanwhile, unless each has its own address.
  const url = (await ana.call('visits.list', {})).visits[0]!.urls[0]!;
  if (process.platform === 'linux') expect(url).toBe(link.url);
  const back = await VisitorClient.enter(url, { device: mia.device });
  expect(await back.call('notes.open', { note })).toMatchObject({ text, received: [{ clientId: 'editor', count: 1 }] });
  await expect(back.call('files.read', { name: foreign.name })).rejects.toMatchObject({ code: 'file-unreadable' });
  for (const over of [ended, expiring])
    await expect(VisitorClient.enter(new URL(new URL(over.url).hash, url).href)).rejects.toMatchObject({
      reason: 'ended',
    });
});

it('a visitor can keep writing without a majority, under the same rules', async () => {
  const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
  const note = await writeNote(ana, 'Plan', '#work');
  await readText(bo, note);
  await bo.end('SIGKILL');
  await ana.until('it has no majority', ({ cluster }) => cluster!.lostMajority !== null);
  const mia = await VisitorClient.enter((await share(ana, { type: 'tag', tag: 'work' })).url);
  const editor = await mia.open(note);
  await editor.type('Tents');
  await editor.show();
  await editor.type('!');
  expect([editor.text, editor.refusals]).toEqual(['Tents! #work', ['tags-protected']]);
  expect((await mia.call('notes.list', {})).notes).toMatchObject([{ note, waiting: true }]);
  const back = await laptops.restart(bo);
  await expect.poll(() => readText(back, note), { timeout: 60_000 }).toBe('Tents! #work');
});

it('two members on one laptop use separate ports, the lab needs no group, and private notes cannot be shared', async () => {
  const listen = ownAddress();
  const [ana, teacher, alone] = await Promise.all([
    host(listen),
    laptops.start({ name: 'Bo', listen }),
    laptops.start({ name: 'Chen', listen: 'none' }),
  ]);
  const notes = await share(ana, { type: 'all' });
  const lab = await share(teacher, { type: 'lab' });
  expect(new URL(lab.url)).toMatchObject({ pathname: '/lab/', hash: '' });
  expect(new URL(lab.url).port).not.toBe(new URL(notes.url).port);
  await expect(share(teacher, { type: 'all' })).rejects.toMatchObject({ code: 'not-a-member' });
  await expect(share(ana, { type: 'note', note: '0'.repeat(32) })).rejects.toMatchObject({ code: 'unknown-note' });
  await expect(share(ana, { type: 'tag', tag: 'a b' })).rejects.toMatchObject({ code: 'invalid-request' });

  await alone.call('create', { clusterName: 'Private' });
  for (const type of ['all', 'lab'] as const)
    await expect(share(alone, { type })).rejects.toMatchObject({ code: 'refused' });
  await teacher.end('SIGTERM');
  const offline = await laptops.startIn(teacher.dataDirectory, { name: 'Bo', listen: 'none' });
  expect(await offline.call('visits.list', {})).toEqual({ visits: [], port: null });
});
