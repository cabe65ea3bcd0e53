/**
 * Implements the "busy" condition: background edits arrive constantly, as in a meeting. Edits to the open note are
 * empty: they reach the editor the same way as a colleague's keystrokes, but change neither the text nor the log. Edits
 * to another note are real.
 */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { firstFolder } from '../../../src/api/shell/groups.ts';
import { ControlClient } from '../../support/members/harness.ts';
import { isThorough } from '../../support/thorough.ts';

interface BusyApp {
  readonly isRunning: boolean;
  readonly page: Page;
  readonly dataFolder: string;
}

/** The other note's title, chosen so that no test searches for it. */
export const otherNoteTitle = 'Hubbub';

/**
 * The delay between background edits, which go to each app in turn. A fast typist's pace costs a fifth of a core, so CI
 * uses it only for the in-browser editor tests.
 */
const pauseMs = isThorough || process.env['RAFTPAD_IN_BROWSER'] === 'true' ? 150 : 450;
const turnsPerRealEdit = 900 / pauseMs;

/** Evaluates to the folder of the shown group and the ID of its open note. */
const openNote = `raftpad.groups().then(({ shown }) => [
  shown,
  JSON.parse(localStorage.getItem(shown === '${firstFolder}' ? 'note' : shown + '/note')),
])`;

export class ExternalEdits {
  readonly #apps: readonly BusyApp[];
  readonly #hasOtherNote: boolean;
  /** Keyed by the member's data directory. */
  readonly #clients = new Map<string, ControlClient>();
  /** The apps with an edit in progress. A frozen member never responds, and must not hold up the others. */
  readonly #running = new Set<BusyApp>();
  readonly #turns = new Map<BusyApp, number>();
  #isLookingForOtherNote = false;
  #isStopped = false;

  /** The caller may add to `apps` later. */
  constructor(apps: readonly BusyApp[], { hasOtherNote }: { readonly hasOtherNote: boolean }) {
    this.#apps = apps;
    this.#hasOtherNote = hasOtherNote;
    void this.#takeTurns();
  }

  stop(): void {
    this.#isStopped = true;
    for (const client of this.#clients.values()) client.close();
  }

  async #takeTurns(): Promise<void> {
    for (let turn = 0; !this.#isStopped; turn += 1) {
      const apps = this.#apps.filter((app) => app.isRunning && !this.#running.has(app));
      const app = apps[turn % apps.length];
      if (app !== undefined) {
        this.#running.add(app);
        void this.#edit(app)
          .catch(ignoreFailure)
          .then(() => this.#running.delete(app));
      }
      await sleep(pauseMs);
    }
  }

  async #edit(app: BusyApp): Promise<void> {
    const [folder, note] = await app.page.evaluate<[string, string | null]>(openNote);
    if (note === null) return;
    const member = await this.#clientOf(join(app.dataFolder, folder));
    await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: '' }] });
    const turn = (this.#turns.get(app) ?? 0) + 1;
    this.#turns.set(app, turn);
    if (this.#hasOtherNote && turn % turnsPerRealEdit === 0) await this.#editOtherNote(member);
  }

  /** The other note is only created once the test has a note of its own, so that a new group starts empty. */
  async #editOtherNote(member: ControlClient): Promise<void> {
    if (this.#isLookingForOtherNote) return;
    this.#isLookingForOtherNote = true;
    try {
      const { notes } = await member.call('notes.list', {});
      const { note } =
        notes.find(({ title }) => title === otherNoteTitle) ??
        (await member.call('notes.create', { title: otherNoteTitle, timeoutMs: 1_000 }));
      // Whole lines merge without a notice if two laptops write while partitioned.
      await member.call('notes.append', { note, text: 'bzz' });
    } finally {
      this.#isLookingForOtherNote = false;
    }
  }

  async #clientOf(dataDirectory: string): Promise<ControlClient> {
    const known = this.#clients.get(dataDirectory);
    if (known?.isOpen === true) return known;
    const client = await ControlClient.connect(dataDirectory);
    this.#clients.set(dataDirectory, client);
    return client;
  }
}

/**
 * Failures are expected, because tests restart apps, leave groups and delete notes. `disturbances.test.ts` checks that
 * edits do arrive.
 */
function ignoreFailure(): void {
  return undefined;
}
