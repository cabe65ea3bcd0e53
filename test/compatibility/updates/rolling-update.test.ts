/** Three people update their group one laptop at a time, and each has unsent work when their turn comes. */
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { appVersion } from '../../../build/project.ts';
import type { Params } from '../../../src/api/contract.ts';
import { problemsOf, warningsOf } from '../../../src/api/cluster/condition.ts';
import { supportedFeatureLevel } from '../../../src/notes/supported-level.ts';
import { addressOf, Laptops } from '../../support/members/harness.ts';
import { expectSameNotes, longTimeout, notesOf, writeNote } from '../../support/members/notes.ts';
import { waitForStoredCommits } from '../../support/members/stored-commits.ts';
import { step } from '../../support/story.ts';
import { isAfter, lastOutdatedRelease } from '../support/release-names.ts';
import { describeReleases, outdatedReleases, syncingReleases } from './chosen-releases.ts';
import { buildTimeoutMs, memberOfRelease, UpdatingGroup } from './updating-group.ts';

type Name = 'Ana' | 'Bo' | 'Chen' | 'Guest' | 'Dan';
type Group = UpdatingGroup<Name>;

const founders = ['Ana', 'Bo', 'Chen'] as const;

let laptops = new Laptops();
afterEach(async () => {
  await laptops.close();
  laptops = new Laptops();
});

describeReleases(outdatedReleases, 'A rolling update from %s', (release) => {
  let bundle: string;
  beforeAll(async () => void (bundle = await memberOfRelease(release)), buildTimeoutMs);
  const endings = release === lastOutdatedRelease ? ['waits', 'recovers'] : ['waits'];

  it.each(endings)('keeps every line once if the last laptop %s', { timeout: 600_000 }, async (ending) => {
    const group: Group = new UpdatingGroup(laptops, bundle);
    await group.create(founders);
    // Guests without a vote came with 0.4.
    const guests: Name[] = isAfter(release, '0.3') ? ['Guest'] : [];
    if (guests.length > 0) {
      const { link } = await group.on('Ana').call('createInvite', { room: true, guestsVote: false });
      await (await group.add('Guest', 'released')).call('joinByInvite', { link });
    }
    const plan = await SharedPlan.create(group);
    for (let round = 0; round < 5; round += 1) for (const name of founders) await plan.commit(name);
    const { link: oldLink } = await group.on('Bo').call('createInvite', {});
    await group.settle(...founders, ...guests);

    await step('Ana updates first, and is fenced off', async () => {
      await group.kill('Bo', 'Chen', ...guests);
      await plan.write('Ana');
      await group.kill('Ana');
      for (const name of ['Bo', 'Chen', ...guests] as const) await group.start(name, 'released');
      await group.start('Ana', 'present');
      await plan.write('Ana');
      for (const name of ['Bo', 'Chen'] as const) await plan.commit(name);
      await expectOutdated(group, 'Ana', ['Bo', 'Chen', ...guests]);
      const { featureLevel, leader } = await group.clusterOn('Ana');
      expect([featureLevel.current < supportedFeatureLevel, leader]).toEqual([true, null]);
    });

    await step('Ana is told to update the others instead of recovering', async () => {
      const status = await group.on('Ana').now();
      expect(warningsOf(status).join()).toMatch(/Update Raftpad on .*Bo/);
      expect(JSON.stringify(problemsOf(status))).not.toContain('recover');
      const recovery = group.on('Ana').call('recover', { clusterName: 'Field team', lost: [] });
      await expect(recovery).rejects.toThrow('has an older Raftpad');
    });

    await step('the old laptops learn of the new version, which makes their apps offer the update', async () => {
      const versions = async () => (await group.clusterOn('Bo')).members.map((member) => member.appVersion);
      await expect.poll(versions).toContain(appVersion);
    });

    await step('an updated newcomer is told about the other version', async () => {
      const dan = await group.add('Dan', 'present');
      await group.kill('Ana');
      await expect(dan.call('joinByInvite', { link: oldLink })).rejects.toMatchObject({ code: 'other-version' });
      const request = dan.call('requestJoin', { address: addressOf(group.on('Bo')) });
      await expect(request).rejects.toMatchObject({ code: 'other-version' });
    });

    await step('Ana cannot go back, and the attempt changes no file', async () => {
      const before = await filesIn(group.on('Ana').dataDirectory);
      await expect(group.start('Ana', 'released')).rejects.toThrow('Update Raftpad');
      expect(await filesIn(group.on('Ana').dataDirectory)).toEqual(before);
    });

    await step('without an outdated laptop in sight, a recovery is offered', async () => {
      await group.kill('Chen');
      await plan.write('Bo');
      for (const guest of guests) await plan.write(guest);
      await group.kill('Bo', ...guests);
      await group.start('Ana', 'present');
      await expect.poll(async () => JSON.stringify(problemsOf(await group.on('Ana').now()))).toContain('recover');
    });

    await step('Bo updates, and both laptops crash as soon as they have a leader', async () => {
      await group.start('Bo', 'present');
      await group.on('Ana').until('it has a leader', ({ cluster }) => cluster?.leader !== null, 60_000);
      await group.kill('Ana', 'Bo');
      for (const name of ['Ana', 'Bo'] as const) await group.start(name, 'present');
      await group.settle('Ana', 'Bo');
      for (const name of ['Ana', 'Bo'] as const) await plan.commit(name);
      expect((await group.clusterOn('Ana')).featureLevel.current).toBe(supportedFeatureLevel);
    });

    await step('Chen returns with the old release, and keeps writing', async () => {
      if (ending === 'recovers') await group.kill('Ana', 'Bo');
      await group.start('Chen', 'released');
      if (ending === 'recovers') {
        await group.on('Chen').until('its majority is lost', ({ cluster }) => cluster?.lostMajority !== null);
        // The old release does not know `lost`.
        await group.on('Chen').call('recover', { clusterName: 'Field team' } as Params<'recover'>);
        await plan.commit('Chen');
        for (const name of ['Ana', 'Bo'] as const) await group.start(name, 'present');
      }
      await plan.write('Chen');
      await expectOutdated(group, 'Ana', ['Chen']);
      expect((await group.clusterOn('Ana')).elsewhere).toEqual([]);
    });

    await step('Chen and the guest update', async () => {
      await group.kill('Chen');
      for (const name of ['Chen', ...guests] as const) await group.start(name, 'present');
      if (ending === 'recovers') {
        const chen = group.on('Chen');
        const { cluster } = await chen.until('it is asked to rejoin', (each) => each.cluster?.elsewhere.length === 1);
        await chen.call('rejoin', { epoch: cluster!.elsewhere[0]!.epoch });
        await chen.until('it has rejoined', ({ phase }) => phase.type === 'member', 60_000);
      }
      await group.settle(...founders, ...guests);
    });

    await step('the old invite admits the newcomer, and everyone has the same notes', async () => {
      await group.on('Dan').call('joinByInvite', { link: oldLink });
      const everyone = [...founders, ...guests, 'Dan'] as const;
      await group.settle(...everyone);
      await group.expectAgreement(...everyone);
      await expectSameNotes(everyone.map((name) => group.on(name)));
      await plan.expectEveryLineOnce();
      await expect.poll(async () => (await group.clusterOn('Ana')).featureLevel.heldBackBy).toEqual([]);
    });
  });
});

describeReleases(syncingReleases, 'A group that mixes %s with this version', (release) => {
  let bundle: string;
  beforeAll(async () => void (bundle = await memberOfRelease(release)), buildTimeoutMs);

  it('commits, merges and admits laptops, whichever version leads', async () => {
    const group: Group = new UpdatingGroup(laptops, bundle);
    await group.create(founders);
    const plan = await SharedPlan.create(group);
    const commitUnder = async (leader: Name): Promise<void> => {
      await group.settle(...founders);
      await group.makeLeader(leader);
      for (const name of founders) await plan.commit(name);
    };

    await step('Ana updates while she and Bo have unsent work', async () => {
      await group.settle(...founders);
      // Bo restarts without a leader, and then only has the text that his disk knows to be committed.
      await Promise.all(founders.map((name) => waitForStoredCommits(group.on(name))));
      await group.kill('Bo', 'Chen');
      await plan.write('Ana');
      await group.kill('Ana');
      await group.start('Bo', 'released');
      await plan.write('Bo');
      await group.start('Ana', 'present');
      await group.start('Chen', 'released');
    });
    await step('the release leads', () => commitUnder('Bo'));
    await step('this version leads', () => commitUnder('Ana'));

    await step('each version admits a newcomer that runs the other', async () => {
      await (await group.add('Dan', 'present')).call('joinByInvite', await linkFrom(group, 'Bo'));
      await (await group.add('Guest', 'released')).call('joinByInvite', await linkFrom(group, 'Ana'));
      const everyone = [...founders, 'Dan', 'Guest'] as const;
      await group.settle(...everyone);
      await group.expectAgreement(...everyone);
      await expectSameNotes(everyone.map((name) => group.on(name)));
      await plan.expectEveryLineOnce();
    });
  });
});

async function linkFrom(group: Group, host: Name): Promise<{ link: string }> {
  const { link } = await group.on(host).call('createInvite', {});
  return { link };
}

/** A note in which each person adds lines under their own heading. */
class SharedPlan {
  readonly #group: Group;
  readonly #note: string;
  readonly #lines: string[] = [];

  static async create(group: Group): Promise<SharedPlan> {
    const headings = [...founders, 'Guest'].map((name) => `## ${name}\n\n`);
    return new SharedPlan(group, await writeNote(group.on('Ana'), 'Plan', headings.join('')));
  }

  private constructor(group: Group, note: string) {
    this.#group = group;
    this.#note = note;
  }

  async commit(name: Name): Promise<void> {
    await this.#group.settle(name);
    await this.write(name, true);
  }

  async write(name: Name, committed = false): Promise<void> {
    const member = this.#group.on(name);
    const note = this.#note;
    const { text } = await member.call('notes.read', { note, local: true });
    const from = text.indexOf(`## ${name}\n`) + `## ${name}\n`.length;
    const line = `- ${name} takes item ${this.#lines.length}`;
    this.#lines.push(line);
    await member.call('notes.edit', {
      note,
      splices: [{ from, to: from, insert: `${line}\n` }],
      committed,
      ...longTimeout,
    });
  }

  async expectEveryLineOnce(): Promise<void> {
    const [[, text]] = (await notesOf(this.#group.on('Dan'))) as [[string, string]];
    const written = text.split('\n').filter((line) => line !== '' && !line.startsWith('## '));
    expect(written.sort()).toEqual(this.#lines.toSorted());
  }
}

/** Waits until a laptop sees exactly these outdated ones nearby. */
async function expectOutdated(group: Group, on: Name, outdated: readonly Name[]): Promise<void> {
  const nearby = async (): Promise<string[]> =>
    (await group.clusterOn(on)).featureLevel.heldBackBy.flatMap((each) => (each.nearby ? each.name : [])).sort();
  await expect.poll(nearby).toEqual(outdated.toSorted());
}

/** Returns the contents in Base64, by path. */
async function filesIn(folder: string): Promise<Record<string, string>> {
  const files: Record<string, string> = {};
  for (const entry of await readdir(folder, { recursive: true, withFileTypes: true })) {
    const file = path.join(entry.parentPath, entry.name);
    if (entry.isFile() && entry.name !== 'lock') files[file] = await readFile(file, 'base64');
  }
  return files;
}
