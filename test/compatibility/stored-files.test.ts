/** Checks that the current version opens every release's files, and responds as that release did. */
import { existsSync } from 'node:fs';
import { cp, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { SettingsStore } from '../../electron/settings.ts';
import { decodeRecording } from '../../renderer/screens/raft/replay/recording-file.ts';
import { addressOf, everyoneVotes, Laptops, type MemberProcess } from '../support/members/harness.ts';
import { VirtualLaptops } from '../support/members/virtual-laptops.ts';
import { expectSameNotes, notesOf as titlesAndTexts, readText, writeNote } from '../support/members/notes.ts';
import { contentOf, foundTextsOf, notesOf, registersOf } from './support/content.ts';
import { copyFixture, readExpected, fixturePath, groupNames, startFromFixture } from './support/fixtures.ts';
import { lastOutdatedRelease, releaseNames } from './support/release-names.ts';
import { isThorough } from '../support/thorough.ts';

let laptops = new Laptops();
// A member shows no time that is later than its own date.
const virtualLaptops = new VirtualLaptops(Date.now());
afterEach(async () => {
  await Promise.all([laptops.close(), virtualLaptops.close()]);
  laptops = new Laptops();
});

/** A laptop without a group. It restores the backups of all releases. */
const newLaptops = new Laptops();
let newcomer: MemberProcess;
beforeAll(async () => {
  newcomer = await newLaptops.start({ name: 'New' });
});
afterAll(() => newLaptops.close());

describe.each(releaseNames)('Files from release %s', (release) => {
  const expected = readExpected(release);

  it('a standalone laptop has all its data, and can keep writing', async () => {
    const eli = await startFromFixture(laptops, release, 'alone');
    expect(await contentOf(eli)).toMatchObject(expected.alone);
    expect(eli.output).not.toContain('damaged');

    const { note } = expected.alone.notes.find(({ title }) => title === 'Empty after')!;
    await eli.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'After the update' }], committed: true });
    const written = await titlesAndTexts(eli);
    expect(written).toContainEqual(['Empty after', 'After the update']);
    await eli.end('SIGTERM');
    expect(await titlesAndTexts(await laptops.restart(eli))).toEqual(written);
  });

  it('a backup can be inspected, restored and imported', async () => {
    const { description, notes, registers } = expected.backup;
    const path = fixturePath(release, 'backup.raftpad');
    onTestFinished(async () => void (await newcomer.call('leave', {})));
    expect(await newcomer.call('backup.inspect', { path })).toMatchObject(description);
    await newcomer.call('backup.restore', { path });
    expect(await notesOf(newcomer)).toMatchObject(notes);
    expect(await registersOf(newcomer)).toEqual(registers);
    const { images } = await newcomer.call('images.list', {});
    expect(images).toMatchObject(expected.alone.images?.map(() => ({ here: true })) ?? []);

    await newcomer.call('leave', {});
    await newcomer.call('create', { clusterName: 'Other' });
    await newcomer.call('backup.import', { path });
    expect(await notesOf(newcomer)).toMatchObject(notes.map(({ title, text }) => ({ title, text })));
  });

  it('the saved settings are applied', async () => {
    const path = join(await laptops.folder(), 'settings.json');
    await cp(fixturePath(release, 'settings.json'), path);
    expect(new SettingsStore(path, () => []).current).toMatchObject(expected.settings);
  });

  if (expected.recording !== undefined) {
    it('a recording has all its events', async () => {
      const bytes = new Uint8Array(await readFile(fixturePath(release, 'recording.raftrec')));
      const { recording, endMs } = await decodeRecording(bytes.buffer);
      expect({ endMs, laptops: [...recording.names], lines: recording.replay.lines }).toEqual(expected.recording);
    });
  }

  if (existsSync(fixturePath(release, 'mirror'))) {
    it('the mirror recognises its files', async () => {
      const eli = await startFromFixture(laptops, release, 'alone');
      const path = await copyFixture(laptops, release, 'mirror');
      const before = await readdir(path);
      await eli.call('mirror.start', { path });
      const { note } = expected.alone.notes.find(({ title }) => title === 'Long')!;
      await eli.call('notes.rename', { note, title: 'Renamed' });
      expect((await eli.call('mirror.check', {})).mirror).toMatchObject({ changedFiles: [], isFailing: false });
      expect((await readdir(path)).sort()).toEqual(before.map((name) => name.replace('Long', 'Renamed')).sort());
    });
  }
});

describe('A group of three', () => {
  /** Checks that each laptop has its notes and pending edits on its own, then connects them. */
  async function startGroup(release: string): Promise<[MemberProcess, MemberProcess, MemberProcess]> {
    const members = await Promise.all(groupNames.map((name) => startFromFixture(laptops, release, name)));
    const expected = readExpected(release);
    expect(await Promise.all(members.map(contentOf))).toMatchObject(groupNames.map((name) => expected[name]));
    const [ana, bo, chen] = members;
    // The members listen on different ports from those in the recording.
    await Promise.all([meet(bo!, ana!), meet(chen!, ana!), meet(chen!, bo!)]);
    return [ana!, bo!, chen!];
  }

  /** Like `startGroup`, but with virtual members. */
  async function startVirtualGroup(release: string): Promise<[MemberProcess, MemberProcess, MemberProcess]> {
    virtualLaptops.arrange();
    const members: MemberProcess[] = [];
    for (const name of groupNames) members.push(await virtualLaptops.startOnCopy(fixturePath(release, name), { name }));
    const expected = readExpected(release);
    expect(await Promise.all(members.map(contentOf))).toMatchObject(groupNames.map((name) => expected[name]));
    virtualLaptops.arrange(groupNames);
    return members as [MemberProcess, MemberProcess, MemberProcess];
  }

  /** Ana and Chen have drafts of the meeting note, which already contains a conflict from an earlier merge. */
  const withDrafts = {
    'On the train': 'Only a draft.',
    Meeting: expect.stringMatching(
      /^Ana and Bo .* Friday\.\nWe go south\.\n> .*\n> We go west\.\n\nBring a big tent, a map and a long rope\.\nAna was here\.\nThe end\.$/,
    ) as unknown,
  };
  const meet = (one: MemberProcess, other: MemberProcess) => one.call('testPeer', { address: addressOf(other) });

  it.each(releaseNames.filter((release) => release !== '0.1'))(
    'from %s resumes without intervention',
    async (release) => {
      const isReal = isThorough || release === releaseNames.at(-1) || release === lastOutdatedRelease;
      const group = await (isReal ? startGroup(release) : startVirtualGroup(release));
      await everyoneVotes(group);
      for (const each of group)
        await each.until('the level has risen, and nothing waits', ({ cluster, waitingEdits }) => {
          return (
            cluster !== null && cluster.featureLevel.current === cluster.featureLevel.supported && waitingEdits === 0
          );
        });
      await expectSameNotes(group);
      expect(Object.fromEntries(await titlesAndTexts(group[0]))).toMatchObject({
        News: 'Old news. Newer news.',
        Plan: 'Monday, Tuesday, Chen’s Friday and Saturday',
        Untouched: 'The same everywhere. Ana waits.',
        ...(release === '0.2' ? {} : withDrafts),
      });
    },
  );

  it('from 0.5 can resolve a merge warning that the release stored', async () => {
    const [ana, bo] = await startVirtualGroup('0.5');
    const { note, doubt, sides } = readExpected('0.5').bo.doubts!.doubts.find(({ title }) => title === 'Hut')!;
    await bo.call('doubts.settle', { note, doubt, take: sides[0].by?.name === 'Chen' ? 0 : 1 });
    await virtualLaptops.poll(() => readText(ana, note)).toBe('The hut costs 95.');
    await virtualLaptops.poll(() => ana.call('doubts.list', { note })).toMatchObject({ total: 0 });
  });

  it('from 0.1 can be recovered on one laptop, and the others keep exactly the text that this laptop lacks', async () => {
    const group = await startGroup('0.1');
    const [ana, bo, chen] = group;
    // The migrated logs differ, so electing a leader would leave the members with different notes.
    const { cluster } = await ana.until('all are here', (status) => status.cluster?.reachable === 3);
    expect(cluster).toMatchObject({ leader: null, lostMajority: { missing: [] } });

    await ana.call('recover', { clusterName: 'Field team', lost: [] });
    await ana.until('her edit is committed', ({ waitingEdits }) => waitingEdits === 0);
    // The others have not changed this note, so they must not offer it again.
    const long = readExpected('0.1').ana.notes.find(({ title }) => title === 'Long')!;
    await ana.call('notes.delete', { note: long.note });
    for (const other of [bo, chen]) {
      const status = await other.until('it sees Ana', (each) => each.cluster?.elsewhere[0]?.type === 'behind');
      await other.call('rejoin', { epoch: status.cluster!.elsewhere[0]!.epoch });
    }
    await everyoneVotes(group);
    expect(group.map(({ status }) => status.phase.type)).toEqual(['member', 'member', 'member']);
    await writeNote(chen, 'After the update');
    await expectSameNotes(group);
    expect(await titlesAndTexts(bo)).toContainEqual(['Untouched', 'The same everywhere. Ana waits.']);

    const found = async (member: MemberProcess) => (await foundTextsOf(member)).map(({ text }) => text);
    const newer = ['Ana has never seen this note.', 'Old news. Newer news.'];
    expect(await found(bo)).toEqual(newer);
    expect(await found(chen)).toEqual([...newer, 'Monday, Tuesday, Chen’s Friday and Saturday']);
  });
});
