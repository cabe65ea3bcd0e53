import { Desktop, type DesktopApp } from '../../../desktop/support/desktop.ts';
import { mainThreadTimes, waitUntilIdle } from '../../aged/meters.ts';
import { sleep } from '../../usage.ts';
import type { Inputs } from '../inputs.ts';
import type { WindowCommand } from './commands.ts';

/** A quadratic command would otherwise hold up the run for many minutes. */
const maxCpuMs = 10_000;

/** Measures commands one after another in the same app, each in a new note. Always `close` it. */
export class WindowMeter {
  #desktop: Desktop | null = null;
  #window: { readonly app: DesktopApp; readonly pid: number } | null = null;
  #notes = 0;

  /** Returns the CPU time of the window's main thread, from the command until it is idle again. */
  async cpuMs(command: WindowCommand, inputs: Inputs): Promise<number> {
    try {
      const { app, pid } = (this.#window ??= await start((this.#desktop ??= new Desktop())));
      const text = command.textOf(inputs);
      await this.#open(app, text);
      const step = await withinLimit(pid, command.prepare(app, text));
      await waitUntilIdle(pid);
      const before = mainThreadTimes(pid);
      await withinLimit(
        pid,
        step().then(() => waitUntilIdle(pid)),
      );
      const cpuMs = mainThreadTimes(pid).cpuMs - before.cpuMs;
      command.check(await app.text(), text);
      await app.page.keyboard.press('Escape');
      return cpuMs;
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  async close(): Promise<void> {
    await this.#desktop?.close();
    this.#desktop = null;
    this.#window = null;
  }

  async #open(app: DesktopApp, text: string): Promise<void> {
    const title = `Note ${(this.#notes += 1)}.`;
    const client = await app.connectToMember();
    try {
      const { note } = await client.call('notes.create', { title });
      await client.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: text }], committed: true });
    } finally {
      client.close();
    }
    await app.openNote(title);
    await app.untilText(text);
  }
}

async function start(desktop: Desktop): Promise<{ app: DesktopApp; pid: number }> {
  const app = await desktop.start('Ana', '--no-mdns');
  await app.createCluster('Camp', 'Ana');
  const pid = await app.electron.evaluate(({ BrowserWindow }) =>
    BrowserWindow.getAllWindows()[0]!.webContents.getOSProcessId(),
  );
  return { app, pid };
}

async function withinLimit<Result>(pid: number, work: Promise<Result>): Promise<Result> {
  const limitMs = mainThreadTimes(pid).cpuMs + maxCpuMs;
  const done = work.then(() => true);
  while (!(await Promise.race([done, sleep(0.2)])))
    if (mainThreadTimes(pid).cpuMs > limitMs) throw new Error(`Gave up after ${maxCpuMs} ms of CPU time.`);
  return await work;
}
