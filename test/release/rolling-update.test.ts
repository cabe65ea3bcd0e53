/** A group of the release f61add3 is updated laptop by laptop, while people write on every running laptop. */
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  addressOf,
  everyoneVotes,
  idOf,
  joinAt,
  Laptops,
  leaderOf,
  type MemberProcess,
} from '../member/support/harness.ts';
import { appendText, expectSameNotes, readText, writeNote } from '../member/support/notes.ts';
import { missingOrDoubled, Writer } from '../member/support/writer.ts';
import { buildRelease } from '../releases/support/build-release.ts';

type Name = 'Ana' | 'Bo' | 'Chen';
type Version = 'released' | 'present';

const names: readonly Name[] = ['Ana', 'Bo', 'Chen'];
const often = { snapshotEntries: 20, trailingEntries: 0, digestCommands: 10 };
const minutes = 'We agreed on something that nobody will remember.\n'.repeat(20);

describe('a group of f61add3', () => {
  const laptops = new Laptops();
  const running = new Map<Name, { readonly member: MemberProcess; readonly writer: Writer }>();
  const started: MemberProcess[] = [];
  const writers: Writer[] = [];
  let releasedBundle: string;
  let note: string;

  const on = (name: Name): MemberProcess => running.get(name)!.member;
  const members = (): MemberProcess[] => [...running.values()].map(({ member }) => member);
  const clusterOn = async (member: MemberProcess) => (await member.now()).cluster!;

  function beginWriting(name: Name, member: MemberProcess): void {
    const writer = new Writer(member.client, note, `${name}${writers.length}-`, 30);
    running.set(name, { member, writer });
    started.push(member);
    writers.push(writer);
  }

  /** Closes a laptop until the others have compacted their logs, so that the leader must send a snapshot afterwards. */
  async function restart(name: Name, version: Version, whileAway?: () => Promise<void>): Promise<void> {
    const { member, writer } = running.get(name)!;
    await writer.stop();
    running.delete(name);
    await member.end('SIGTERM');
    const { lastIndex } = await clusterOn(await leaderOf(members()));
    await whileAway?.();
    for (const other of members())
      await other.until('the log is compacted', ({ cluster }) => (cluster?.firstIndex ?? 0) > lastIndex + 1);
    const listen = addressOf(member).replace(/\/p2p\/.*/, '');
    const program = version === 'released' ? { bundle: releasedBundle } : ({ votes: 'keep' } as const);
    beginWriting(name, await laptops.startIn(member.dataDirectory, { name, listen, ...often, ...program }));
    await everyoneVotes(members());
  }

  async function letLead(name: Name): Promise<void> {
    if ((await clusterOn(on(name))).leader !== idOf(on(name))) await on(name).call('handOver', { to: idOf(on(name)) });
  }

  /** Replaces new minutes with one key, which the two levels treat differently. Returns true if they stay a version. */
  async function survivesWipe(member: MemberProcess): Promise<boolean> {
    const wiped = await writeNote(member, 'Minutes');
    await appendText(member, wiped, minutes);
    const splices = [{ from: 0, to: minutes.length, insert: 'a' }];
    await member.call('notes.edit', { note: wiped, splices, committed: true });
    const { versions } = await member.call('history.list', { note: wiped });
    const texts = await Promise.all(versions.map(({ index }) => member.call('history.read', { note: wiped, index })));
    return texts.some(({ text }) => text === minutes);
  }

  /** Waits for two more comparisons, because the last report of the first one may arrive after the majority. */
  async function expectSameDigests(): Promise<void> {
    for (let round = 0; round < 2; round += 1) {
      const { lastIndex } = await clusterOn(await leaderOf(members()));
      for (const member of members())
        await member.until(
          'digests are compared',
          ({ cluster }) => (cluster?.agreement.comparedIndex ?? 0) > lastIndex,
        );
    }
    expect(started.flatMap(({ notices }) => notices).filter(({ type }) => /differ|lost/.test(type))).toEqual([]);
    for (const member of members()) {
      const { agreement, members: lines } = await clusterOn(member);
      expect([agreement.state, lines.filter(({ differs }) => differs)]).toEqual(['agreed', []]);
    }
  }

  async function expectLevel(name: Name, current: number, heldBackBy: readonly Name[]): Promise<void> {
    const level = async () => {
      const { featureLevel } = await clusterOn(on(name));
      return [featureLevel.current, featureLevel.heldBackBy.map((each) => each.name).sort()];
    };
    await expect.poll(level).toEqual([current, heldBackBy]);
  }

  beforeAll(async () => {
    releasedBundle = path.join(await buildRelease('f61add3'), 'out', 'member.cjs');
    const group = await laptops.clusterOf(names.map((name) => ({ name, bundle: releasedBundle, ...often })));
    note = await writeNote(group[0]!, 'Log');
    for (const [i, member] of group.entries()) {
      await readText(member, note);
      beginWriting(names[i]!, member);
    }
  }, 600_000);
  afterAll(() => laptops.close());

  it('sends a snapshot to an updated laptop, which keeps to level 1 and names the others', async () => {
    expect(await survivesWipe(on('Ana'))).toBe(false);
    await restart('Chen', 'present');
    await expectLevel('Chen', 1, ['Ana', 'Bo']);
    expect(await survivesWipe(on('Chen'))).toBe(false);
    await expectSameDigests();
  });

  it('reads the snapshot and the entries of an updated leader', async () => {
    await letLead('Chen');
    await restart('Bo', 'released', async () => void (await survivesWipe(on('Chen'))));
    expect((await clusterOn(on('Bo'))).leader).toBe(idOf(on('Chen')));
    await expectSameDigests();
  });

  it('waits for the last laptop, also while it is away, and then rises by itself', async () => {
    await restart('Bo', 'present');
    await expectLevel('Bo', 1, ['Ana']);
    await expectSameDigests();
    await expect(on('Bo').call('setVotes', { votes: 'keep' })).rejects.toThrow('Update Raftpad on Ana');
    expect((await clusterOn(on('Bo'))).votes).toBe(null);
    await expect(on('Bo').call('files.add', { path: import.meta.filename })).rejects.toMatchObject({
      code: 'laptops-outdated',
    });
    await restart('Ana', 'present', () => expectLevel('Chen', 1, ['Ana']));
    for (const name of names) await expectLevel(name, 2, []);
    await on('Ana').until('the rule for votes is chosen', ({ cluster }) => cluster?.votes === 'keep');
    expect(await survivesWipe(on('Ana'))).toBe(true);
    await restart('Bo', 'present');
    await expectSameDigests();
  });

  it('has every acknowledged word once', async () => {
    await Promise.all(writers.map((writer) => writer.stop()));
    await expectSameNotes(members());
    expect(writers.filter(({ acknowledged }) => acknowledged.length === 0)).toEqual([]);
    expect(missingOrDoubled(writers, await readText(on('Ana'), note))).toEqual([]);
  });

  it.each([1_000, 2])(
    'rises without a restart of a newcomer, with a snapshot after %i entries',
    async (snapshotEntries) => {
      const eve = await laptops.start({ name: 'Eve', bundle: releasedBundle, snapshotEntries, trailingEntries: 0 });
      await eve.call('create', { clusterName: 'Another team' });
      await writeNote(eve, 'Plan', 'Tents', 'Boats');
      const fay = await laptops.start({ name: 'Fay' });
      await joinAt(eve, fay);
      await everyoneVotes([eve, fay]);
      await fay.call('remove', { members: [idOf(eve)] });
      await fay.until('the level has risen', ({ cluster }) => cluster?.featureLevel.current === 2, 10_000);
    },
  );

  it('then asks a newcomer of f61add3 to update first', async () => {
    const dan = await laptops.start({ name: 'Dan', bundle: releasedBundle });
    const request = dan.call('requestJoin', { address: addressOf(on('Ana')) });
    await expect(request).rejects.toMatchObject({ code: 'newer-version' });
  });
});
