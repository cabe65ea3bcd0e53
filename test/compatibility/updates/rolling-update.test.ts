/** A group on an earlier release is updated one laptop at a time, while people write on every running laptop. */
import { afterEach, beforeAll, expect, it } from 'vitest';
import { supportedFeatureLevel } from '../../../src/notes/feature-levels.ts';
import { addressOf, everyoneVotes, idOf, joinAt, Laptops, leaderOf } from '../../member/support/harness.ts';
import type { MemberProcess } from '../../member/support/harness.ts';
import { appendText, expectSameNotes, readText, writeNote } from '../../member/support/notes.ts';
import { missingOrDuplicated, Writer } from '../../member/support/writer.ts';
import { describeReleases, levelOf, updatableReleases } from './chosen-releases.ts';
import { buildTimeoutMs, clusterOn, memberOfRelease, UpdatingGroup, type Version } from './updating-group.ts';

type Name = 'Ana' | 'Bo' | 'Chen';

const names: readonly Name[] = ['Ana', 'Bo', 'Chen'];
const minutes = 'We agreed on something that nobody will remember.\n'.repeat(20);

let laptops = new Laptops();
afterEach(async () => {
  await laptops.close();
  laptops = new Laptops();
});

describeReleases(updatableReleases, 'A rolling update from %s', (release) => {
  const level = levelOf(release);
  const isOutdated = level < supportedFeatureLevel;
  const heldBackBy = (...outdated: Name[]): Name[] => (isOutdated ? outdated : []);
  let bundle: string;
  beforeAll(async () => void (bundle = await memberOfRelease(release)), buildTimeoutMs);

  it(
    'keeps its feature level until the last laptop is updated, and ends up with every word exactly once',
    { timeout: 600_000 },
    async () => {
      const group = new UpdatingGroup<Name>(laptops, bundle);
      await group.create(names);
      const writing = await Writing.begin(group);
      expect(await survivesWipe(group.on('Ana'))).toBe(level > 1);

      // An updated laptop receives a snapshot, stays at the old level, and reports who is holding it back.
      await writing.restart('Chen', 'present');
      await group.expectLevel('Chen', level, heldBackBy('Ana', 'Bo'));
      expect(await survivesWipe(group.on('Chen'))).toBe(level > 1);
      await group.expectSameDigests();

      // The old release can read a snapshot and entries sent by an updated leader.
      await group.letLead('Chen');
      await writing.restart('Bo', 'released', async () => void (await survivesWipe(group.on('Chen'))));
      expect((await clusterOn(group.on('Bo'))).leader).toBe(idOf(group.on('Chen')));
      await group.expectSameDigests();

      // The rest only applies if the level can rise.
      if (!isOutdated) return await writing.expectEveryWordOnce();

      // The group waits for the last laptop, even while it is offline, and then raises the level automatically.
      await writing.restart('Bo', 'present');
      await group.expectLevel('Bo', level, heldBackBy('Ana'));
      await group.expectSameDigests();
      if (level === 1) await expectRefusalsOfLevel1(group.on('Bo'));
      await writing.restart('Ana', 'present', () => group.expectLevel('Chen', level, heldBackBy('Ana')));
      for (const name of names) await group.expectLevel(name, supportedFeatureLevel, []);
      if (level === 1)
        await group.on('Ana').until('the rule for votes is chosen', ({ cluster }) => cluster?.votes === 'keep');
      expect(await survivesWipe(group.on('Ana'))).toBe(true);
      // A snapshot at the new level is the same whichever release came before, so only one group needs to send one.
      if (level === 1) await writing.restart('Bo', 'present');
      await group.expectSameDigests();
      await writing.expectEveryWordOnce();

      const dan = await laptops.start({ name: 'Dan', bundle });
      const request = dan.call('requestJoin', { address: addressOf(group.on('Ana')) });
      await expect(request).rejects.toMatchObject({ code: 'newer-version' });
    },
  );

  it.each(isOutdated ? [1_000, 2] : [])(
    'raises its feature level without restarting a new member, when snapshotting every %i entries',
    async (snapshotEntries) => {
      const eve = await laptops.start({ name: 'Eve', bundle, snapshotEntries, trailingEntries: 0 });
      await eve.call('create', { clusterName: 'Another team' });
      await writeNote(eve, 'Plan', 'Tents', 'Boats');
      const fay = await laptops.start({ name: 'Fay' });
      await joinAt(eve, fay);
      await everyoneVotes([eve, fay]);
      await fay.call('remove', { members: [idOf(eve)] });
      await fay.until('the level has risen', ({ cluster }) => cluster?.featureLevel.current === supportedFeatureLevel);
    },
  );
});

/** A person at each running laptop writes into one note. */
class Writing {
  readonly #group: UpdatingGroup<Name>;
  readonly #note: string;
  readonly #present = new Map<Name, Writer>();
  readonly #all: Writer[] = [];

  static async begin(group: UpdatingGroup<Name>): Promise<Writing> {
    const writing = new Writing(group, await writeNote(group.on('Ana'), 'Log'));
    for (const name of names) await writing.#beginOn(name);
    return writing;
  }

  private constructor(group: UpdatingGroup<Name>, note: string) {
    this.#group = group;
    this.#note = note;
  }

  /** Closes a laptop until the others have compacted their logs, so that the leader must send a snapshot afterwards. */
  async restart(name: Name, version: Version, whileAway?: () => Promise<void>): Promise<void> {
    const group = this.#group;
    await this.#present.get(name)!.stop();
    const wasReleased = group.on(name).options.bundle !== undefined;
    await group.stop(name);
    const { lastIndex } = await clusterOn(await leaderOf(group.running));
    await whileAway?.();
    for (const other of group.running)
      await other.until('the log is compacted', ({ cluster }) => (cluster?.firstIndex ?? 0) > lastIndex + 1);
    await group.start(name, version);
    if (wasReleased) await catchUpIfBehind(group.on(name), this.#note);
    await this.#beginOn(name);
    await everyoneVotes(group.running);
  }

  async expectEveryWordOnce(): Promise<void> {
    await Promise.all(this.#all.map((writer) => writer.stop()));
    await expectSameNotes(this.#group.running);
    expect(missingOrDuplicated(this.#all, await readText(this.#group.on('Ana'), this.#note))).toEqual([]);
  }

  /** A restarted laptop's first word races with the snapshot that it receives. */
  async #beginOn(name: Name): Promise<void> {
    const member = this.#group.on(name);
    if (!this.#present.has(name)) await readText(member, this.#note);
    const writer = new Writer(member.client, this.#note, `${name}${this.#all.length}-`, 30);
    this.#present.set(name, writer);
    this.#all.push(writer);
    await writer.more(1);
  }
}

/** Releases up to 0.5 can stop with an outbox that is ahead of their saved commit index. The note then opens only after the catch-up. */
async function catchUpIfBehind(member: MemberProcess, note: string): Promise<void> {
  try {
    await member.call('notes.open', { note });
    await member.call('notes.close', { note });
  } catch (error) {
    expect(error).toMatchObject({ code: 'no-majority' });
    await readText(member, note);
  }
}

async function expectRefusalsOfLevel1(member: MemberProcess): Promise<void> {
  await expect(member.call('setVotes', { votes: 'keep' })).rejects.toThrow('Update Raftpad on Ana');
  expect((await clusterOn(member)).votes).toBe(null);
  await expect(member.call('files.add', { path: import.meta.filename })).rejects.toMatchObject({
    code: 'laptops-outdated',
  });
}

/**
 * Overwrites a new note with one keystroke. Returns whether the old text survives as a version, as it does from level 2
 * onwards.
 */
async function survivesWipe(member: MemberProcess): Promise<boolean> {
  const wiped = await writeNote(member, 'Minutes');
  await appendText(member, wiped, minutes);
  const splices = [{ from: 0, to: minutes.length, insert: 'a' }];
  await member.call('notes.edit', { note: wiped, splices, committed: true });
  const { versions } = await member.call('history.list', { note: wiped });
  const texts = await Promise.all(versions.map(({ index }) => member.call('history.read', { note: wiped, index })));
  return texts.some(({ text }) => text === minutes);
}
