import { cp, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Desktop } from '../../desktop/support/desktop.ts';
import type { Laptops, MemberProcess } from '../../support/members/harness.ts';
import { median, type BenchResults } from '../bench-results.ts';
import { memberOf } from '../member-of.ts';
import { environmentFor } from '../with-virtual-display.ts';
import { memoryMb, pidOf, sleep } from '../usage.ts';
import { addressOf, timeoutMs, type Person } from './build-notebook.ts';
import { longestBlockMs, loopbackBytes, mainThreadTimes, waitUntilIdle, withBlockProbe } from './meters.ts';
import { handbook } from './team.ts';

/** Longer than the pause after which a member takes a snapshot. */
const breakSeconds = 31;
/** Longer than the pause after which a member looks for new mentions. */
const mentionSeconds = 3.2;

export const bundleIn = (checkout: string): string => join(checkout, 'out/member.cjs');

/** One version of Raftpad with its own copy of an aged notebook. */
export class AgedGroup {
  readonly #laptops: Laptops;
  readonly #checkout: string;
  readonly #folder: string;
  #mentions = 0;

  /** Copies the notebook, and leaves Ana's member running through a short break, as on any working day. */
  static async prepare(laptops: Laptops, checkout: string, notebook: string): Promise<AgedGroup> {
    const group = new AgedGroup(laptops, checkout, await laptops.folder());
    await cp(notebook, group.#folder, { recursive: true });
    const ana = await group.#start('Ana', '127.0.0.1:0');
    await sleep(breakSeconds);
    await waitUntilIdle(ana);
    await ana.end('SIGTERM');
    return group;
  }

  private constructor(laptops: Laptops, checkout: string, folder: string) {
    this.#laptops = laptops;
    this.#checkout = checkout;
    this.#folder = folder;
  }

  /** Measures the member's startup and, optionally, the calls that a window then makes to fill its sidebar. */
  async measureLaunch({ withSidebar }: { readonly withSidebar: boolean }): Promise<BenchResults> {
    const ana = await this.#start('Ana');
    await ana.call('notes.read', { note: handbook, local: true });
    const { cpuMs } = mainThreadTimes(ana);
    await waitUntilIdle(ana);
    const start = { 'start.cpuMs': cpuMs, 'start.memoryMb': memoryMb(pidOf(ana)) };
    const sidebar = withSidebar ? await this.#measureSidebar(ana) : {};
    await ana.end('SIGTERM');
    return { ...start, ...sidebar };
  }

  /** Measures Chen catching up after a day offline. This works only once per group. */
  async measureCatchUp(): Promise<BenchResults> {
    const snapshots = join(this.#folder, 'Chen/snapshots');
    const { size: snapshotBytes } = await stat(join(snapshots, (await readdir(snapshots))[0]!));
    const chen = await this.#start('Chen');
    const bytesBefore = loopbackBytes();
    const starting = this.#start('Ana');
    const blockMs = await longestBlockMs([chen], async () => {
      await starting;
      await chen.call('notes.read', { note: handbook, linearizable: true, timeoutMs });
    });
    const bytes = loopbackBytes() - bytesBefore;
    if ((await chen.now()).cluster?.agreement.state !== 'agreed') throw new Error('The notes have diverged.');
    for (const member of [chen, await starting]) await member.end('SIGTERM');
    return { 'away.percentOfSnapshot': (100 * bytes) / snapshotBytes, 'away.longestBlockMs': blockMs };
  }

  /** Opens recent and old notes from search, in turn. */
  async measureWindow(rounds: number): Promise<BenchResults> {
    const desktop = new Desktop(await environmentFor(this.#checkout));
    try {
      await cp(join(this.#folder, 'Ana'), join(desktop.dataFolder('Ana'), 'member'), { recursive: true });
      const app = await desktop.start('Ana', '--no-mdns');
      const { page } = app;
      page.setDefaultTimeout(timeoutMs);
      await page.locator('[data-testid=tag-tree][aria-busy=false]').waitFor();
      const member = await memberOf(app);
      const { notes } = await member.call('notes.list', {});
      member.close();
      const devTools = await page.context().newCDPSession(page);
      await devTools.send('Performance.enable');
      const cpuMs = async (): Promise<number> => {
        const { metrics } = await devTools.send('Performance.getMetrics');
        return 1_000 * metrics.find(({ name }) => name === 'ThreadTime')!.value;
      };
      const open = async (position: number): Promise<number> => {
        const { note, title } = notes.at(position)!;
        await app.get('open-search').click();
        await app.get('search-input').fill(title);
        await page.locator('[data-testid=search-hit][aria-selected=true]', { hasText: title }).waitFor();
        const beforeMs = await cpuMs();
        await page.keyboard.press('Enter');
        await page.locator(`#row-${note}[aria-current]`).waitFor();
        await sleep(1);
        return (await cpuMs()) - beforeMs;
      };
      const recentMs = new Array<number>();
      const oldMs = new Array<number>();
      for (let round = 1; round <= rounds; round += 1) {
        await open(0); // scrolls the list back to its top
        recentMs.push(await open(round));
        oldMs.push(await open(-round));
      }
      return {
        'oldNote.cpuMs': median(oldMs),
        'oldNote.timesRecent': median(oldMs) / median(recentMs),
        'oldNote.rows': await app.get('note-item').count(),
      };
    } finally {
      await desktop.close();
    }
  }

  async #measureSidebar(ana: MemberProcess): Promise<BenchResults> {
    const figures: Record<string, number> = {};
    const measure = async (name: string, work: () => Promise<unknown>): Promise<void> => {
      const beforeMs = mainThreadTimes(ana).cpuMs;
      await work();
      figures[`${name}.cpuMs`] = mainThreadTimes(ana).cpuMs - beforeMs;
    };
    figures['sidebar.longestBlockMs'] = await longestBlockMs([ana], async () => {
      await measure('list', () => ana.call('notes.list', {}));
      await measure('sidebar', async () => {
        await measure('sidebar.tags', () => ana.call('tags.tree', {}));
        await measure('sidebar.inbox', () => ana.call('inbox.list', { limit: 25 }));
        await measure('sidebar.mention', () => this.#mention(ana));
      });
    });
    return figures;
  }

  async #mention(ana: MemberProcess): Promise<void> {
    this.#mentions += 1;
    const insert = `Please read part ${this.#mentions}, @Ana.\n\n`;
    await ana.call('notes.edit', { note: handbook, splices: [{ from: 0, to: 0, insert }] });
    await sleep(mentionSeconds);
    await waitUntilIdle(ana);
  }

  #start(name: Person, listen = addressOf(name)): Promise<MemberProcess> {
    const options = { name, listen, bundle: bundleIn(this.#checkout), within: withBlockProbe };
    return this.#laptops.startIn(join(this.#folder, name), options);
  }
}
