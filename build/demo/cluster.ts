import { rmSync } from 'node:fs';
import { languageOfLocale } from '../../src/cli/check/words/report-strings.ts';
import { ScriptError } from '../project.ts';
import type { AppCommand } from '../runtime/open-app.ts';
import { createDemoFolder, formGroup, prepareProfiles, waitFor, type SampleNote } from './demo-group.ts';
import { DemoLaptop } from './laptop.ts';
import { sampleNotes } from './sample-notes.ts';
import type { LaptopReport } from './status-table.ts';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** The demo's three laptops and their note. Always `close` it. */
export class DemoCluster {
  readonly folder: string;
  readonly laptops: readonly DemoLaptop[];
  readonly #sample: SampleNote;
  readonly #disruption = new AbortController();
  #isInterrupted = false;
  #note = '';

  /** @param app the command that starts the app, or null for headless members */
  static async prepare(app: AppCommand | null): Promise<DemoCluster> {
    const folder = await createDemoFolder();
    const language = languageOfLocale(process.env) ?? 'en';
    const profiles = await prepareProfiles(folder, 3, { language, words: 'raft', showRaftPanel: true });
    const laptops = profiles.map((profile) => new DemoLaptop(profile, app));
    return new DemoCluster(folder, laptops, app === null ? { title: 'Field trip', text: '' } : sampleNotes[language]);
  }

  private constructor(folder: string, laptops: readonly DemoLaptop[], sample: SampleNote) {
    this.folder = folder;
    this.laptops = laptops;
    this.#sample = sample;
    for (const laptop of laptops) laptop.on('stopped', (report) => this.#disruption.abort(new ScriptError(report)));
    // Not `once`: npm forwards Ctrl+C a second time, which would cut the cleanup short.
    for (const signal of signals) process.on(signal, this.#interrupt);
    process.once('exit', this.#destroy);
  }

  /** Whether the demo has received Ctrl+C or SIGTERM, or has lost its terminal. */
  get isInterrupted(): boolean {
    return this.#isInterrupted;
  }

  /** Aborted by an interruption, or when a laptop stops unexpectedly. Startup and the tour cannot continue after either. */
  get disrupted(): AbortSignal {
    return this.#disruption.signal;
  }

  get running(): DemoLaptop[] {
    return this.laptops.filter(({ isRunning }) => isRunning);
  }

  /** Resolves when all laptops are voters in one group. */
  async start(): Promise<void> {
    for (const laptop of this.laptops) laptop.start();
    const profiles = this.laptops.map(({ profile }) => profile);
    this.#note = await formGroup(profiles, this.#sample, this.disrupted);
  }

  /** A window reports its cursor to the other members as soon as its editor has the text. */
  async untilWindowsShowNote(): Promise<void> {
    const viewers = new Set<string>();
    for (const laptop of this.laptops) {
      const member = await laptop.connect();
      await member.watch('presence', ({ people }) => {
        for (const person of people) if (person.note === this.#note) viewers.add(person.member);
      });
    }
    await waitFor('the windows to show the note', () => viewers.size === this.laptops.length, this.disrupted);
  }

  reports(): Promise<LaptopReport[]> {
    return Promise.all(
      this.laptops.map(async (laptop) => ({
        name: laptop.name,
        status: await laptop.status(),
        isRunning: laptop.isRunning,
      })),
    );
  }

  /** Returns the leader of the latest term, or null if there is none. */
  async leader(): Promise<DemoLaptop | null> {
    const statuses = await Promise.all(this.laptops.map((laptop) => laptop.status()));
    const term = Math.max(...statuses.map((status) => status?.term ?? 0));
    return this.laptops[statuses.findIndex((status) => status?.role === 'leader' && status.term === term)] ?? null;
  }

  /** Resolves when the line is on the laptop's own disk. */
  async append(laptop: DemoLaptop, text: string): Promise<void> {
    const member = await laptop.connect();
    await member.call('notes.append', { note: this.#note, text });
  }

  /** Returns the laptop's own copy of the note. The local text includes its draft. */
  async read(laptop: DemoLaptop, which: 'committed' | 'local'): Promise<string> {
    const member = await laptop.connect();
    return (await member.call('notes.read', { note: this.#note, local: which === 'local' })).text.trimEnd();
  }

  async close(): Promise<void> {
    await this.#crashAll();
    this.#destroy();
    process.off('exit', this.#destroy);
    if (!this.#isInterrupted) for (const signal of signals) process.off(signal, this.#interrupt);
  }

  #crashAll(): Promise<unknown> {
    return Promise.all(this.laptops.map((laptop) => laptop.crash()));
  }

  /** Killing the laptops also ends any call that is waiting for one of them. */
  readonly #interrupt = (): void => {
    this.#isInterrupted = true;
    this.#disruption.abort(new ScriptError('The demo was interrupted.'));
    void this.#crashAll();
  };

  /** Synchronous, so that it also works while the process is exiting. */
  readonly #destroy = (): void => {
    void this.#crashAll();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  };
}
