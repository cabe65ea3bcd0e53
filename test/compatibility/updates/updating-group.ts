import path from 'node:path';
import { expect } from 'vitest';
import { addressOf, idOf, leaderOf } from '../../member/support/harness.ts';
import type { Laptops, MemberOptions, MemberProcess } from '../../member/support/harness.ts';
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
  readonly #options: Pick<MemberOptions, 'snapshotEntries' | 'trailingEntries' | 'digestCommands'>;
  readonly #bundle: string;
  /** Every process so far, oldest first. */
  readonly #started: MemberProcess[] = [];
  readonly #running = new Set<Name>();

  constructor(laptops: Laptops, bundle: string) {
    this.#laptops = laptops;
    this.#bundle = bundle;
    this.#options = { snapshotEntries: 20, trailingEntries: 0, digestCommands: 10 };
  }

  async create(names: readonly Name[]): Promise<void> {
    const options = names.map((name) => ({ name, bundle: this.#bundle, ...this.#options }));
    this.#started.push(...(await this.#laptops.clusterOf(options)));
    for (const name of names) this.#running.add(name);
  }

  /** Returns the newest process of a laptop. */
  on(name: Name): MemberProcess {
    return this.#started.filter(({ options }) => options.name === name).at(-1)!;
  }

  get running(): MemberProcess[] {
    return [...this.#running].map((name) => this.on(name));
  }

  async stop(...names: Name[]): Promise<void> {
    for (const name of names) this.#running.delete(name);
    await Promise.all(names.map((name) => this.on(name).end('SIGTERM')));
  }

  async start(name: Name, version: Version): Promise<void> {
    const before = this.on(name);
    const listen = addressOf(before).replace(/\/p2p\/.*/, '');
    const program = version === 'released' ? { bundle: this.#bundle } : ({ votes: 'keep' } as const);
    this.#started.push(
      await this.#laptops.startIn(before.dataDirectory, { name, listen, ...this.#options, ...program }),
    );
    this.#running.add(name);
  }

  async letLead(name: Name): Promise<void> {
    const member = this.on(name);
    const leads = async (): Promise<boolean> => {
      await member.call('handOver', { to: idOf(member) }).catch(() => undefined); // the member may lead already
      return (await clusterOn(member)).leader === idOf(member);
    };
    await expect.poll(leads, { interval: 500 }).toBe(true);
  }

  async expectLevel(name: Name, current: number, heldBackBy: readonly Name[]): Promise<void> {
    const level = async () => {
      const { featureLevel } = await clusterOn(this.on(name));
      return [featureLevel.current, featureLevel.heldBackBy.map((each) => each.name).sort()];
    };
    await expect.poll(level).toEqual([current, heldBackBy]);
  }

  /**
   * Triggers two more digest comparisons, because the last member's digest for the first one may arrive after the
   * majority's.
   */
  async expectSameDigests(): Promise<void> {
    for (let round = 0; round < 2; round += 1) {
      const { lastIndex } = await clusterOn(await leaderOf(this.running));
      for (const member of this.running)
        await writeUntil(member, async () => (await clusterOn(member)).agreement.comparedIndex > lastIndex);
    }
    expect(this.#started.flatMap(({ notices }) => notices).filter(({ type }) => /differ|lost/.test(type))).toEqual([]);
    for (const member of this.running) {
      const { agreement, members } = await clusterOn(member);
      expect([agreement.state, members.filter(({ differs }) => differs)]).toEqual(['agreed', []]);
    }
  }
}

export async function clusterOn(member: MemberProcess) {
  return (await member.now()).cluster!;
}

async function writeUntil(member: MemberProcess, isDone: () => Promise<boolean>): Promise<void> {
  const isDoneAfterWrite = async (): Promise<boolean> => {
    await member.call('registers.set', { name: 'filler', value: '' });
    return await isDone();
  };
  await expect.poll(isDoneAfterWrite).toBe(true);
}
