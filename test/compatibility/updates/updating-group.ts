import path from 'node:path';
import { expect } from 'vitest';
import type { ClusterStatus } from '../../../src/api/contract.ts';
import {
  addressOf,
  idOf,
  type Laptops,
  type MemberOptions,
  type MemberProcess,
} from '../../support/members/harness.ts';
import { buildRelease } from '../support/build-release.ts';

export type Version = 'released' | 'present';

/** Generous, because the first build of a release has to install its packages. */
export const buildTimeoutMs = 900_000;

export async function memberOfRelease(release: string): Promise<string> {
  return path.join(await buildRelease(release), 'out', 'member.cjs');
}

/** A group created by a release, whose laptops can restart with either that release or the current version. */
export class UpdatingGroup<Name extends string> {
  readonly #laptops: Laptops;
  readonly #bundle: string;
  /** Every process so far, oldest first. */
  readonly #started: MemberProcess[] = [];

  constructor(laptops: Laptops, bundle: string) {
    this.#laptops = laptops;
    this.#bundle = bundle;
  }

  async create(names: readonly Name[]): Promise<void> {
    this.#started.push(...(await this.#laptops.clusterOf(names.map((name) => this.#optionsOf(name, 'released')))));
  }

  /** Starts a laptop that is in no group yet. */
  async add(name: Name, version: Version): Promise<MemberProcess> {
    this.#started.push(await this.#laptops.start(this.#optionsOf(name, version)));
    return this.on(name);
  }

  /** Returns the newest process of a laptop. */
  on(name: Name): MemberProcess {
    return this.#started.findLast(({ options }) => options.name === name)!;
  }

  async clusterOn(name: Name): Promise<ClusterStatus> {
    return (await this.on(name).now()).cluster!;
  }

  async kill(...names: Name[]): Promise<void> {
    await Promise.all(names.map((name) => this.on(name).end('SIGKILL')));
  }

  async start(name: Name, version: Version): Promise<void> {
    const before = this.on(name);
    const listen = addressOf(before).replace(/\/p2p\/.*/, '');
    this.#started.push(
      await this.#laptops.startIn(before.dataDirectory, { ...this.#optionsOf(name, version), listen }),
    );
  }

  /** Resolves once these laptops have a leader, and nothing left to send. */
  async settle(...names: Name[]): Promise<void> {
    for (const name of names) {
      const member = this.on(name);
      await member.call('notes.list', { linearizable: true, timeoutMs: 60_000 });
      await member.until('nothing waits', ({ waitingEdits }) => waitingEdits === 0, 60_000);
    }
  }

  /** Keeps asking, because on a busy machine a transfer can time out, or be undone by an election. */
  async makeLeader(name: Name): Promise<void> {
    const to = idOf(this.on(name));
    const leader = async (): Promise<string | null> => {
      if ((await this.clusterOn(name)).leader !== to) await this.on(name).call('handOver', { to });
      return (await this.clusterOn(name)).leader;
    };
    await expect.poll(leader).toBe(to);
  }

  /** Waits for a new digest comparison, and checks that no laptop has ever raised an alarm. */
  async expectAgreement(...names: Name[]): Promise<void> {
    const { lastIndex } = await this.clusterOn(names[0]!);
    for (const name of names) {
      const comparedIndex = async (): Promise<number> => {
        await this.on(name).call('registers.set', { name: 'filler', value: '' });
        return (await this.clusterOn(name)).agreement.comparedIndex;
      };
      await expect.poll(comparedIndex).toBeGreaterThan(lastIndex);
      expect((await this.clusterOn(name)).agreement.state).toBe('agreed');
      expect((await this.on(name).now()).foundTexts).toBe(0);
    }
    const notices = this.#started.flatMap((member) => member.notices.map(({ type }) => type));
    expect(notices.filter((type) => /differ|lost|misbehaves|disputed|repaired|set-aside/.test(type))).toEqual([]);
  }

  /** Ana keeps her whole log. The others compact theirs at different indexes, so each migrates from another snapshot. */
  #optionsOf(name: Name, version: Version): MemberOptions {
    const log = name === 'Ana' ? { snapshotEntries: 1_000 } : { snapshotEntries: 9 + name.length, trailingEntries: 0 };
    const program = version === 'released' && { bundle: this.#bundle };
    return { name, digestCommands: 10, awaySeconds: 3_600, ...log, ...program };
  }
}
