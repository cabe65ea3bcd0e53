import { CommandFailure } from '../../src/cli/shared/failure.ts';
import { subcommand, type Subcommand } from '../../src/cli/shared/subcommand.ts';
import type { Terminal } from '../../src/cli/shared/terminal.ts';
import { ScriptError } from '../project.ts';
import { hasDisplay, prepareApp } from '../runtime/open-app.ts';
import { DemoCluster } from './cluster.ts';
import { isInteractive, runConsole } from './console.ts';
import { playTour } from './tour.ts';

type BuildBundles = (mode: 'windows' | 'headless') => Promise<void>;

/** @param build brings a checkout's bundles up to date. An installed package has nothing to build. */
export function demoCommand(build?: BuildBundles): Subcommand {
  return subcommand({
    operands: '-- [APP-OPTION…]',
    description:
      'Runs three members on loopback, with throwaway data, and lets you crash and restart them. Each gets a window\n' +
      'if possible. Otherwise, a tour shows replication, an election, a lost majority and catching up.\n' +
      'Without a terminal, the demo exits after the tour: with 0 if every step held, and 1 if not.',
    examples: ['raftpad demo', 'raftpad demo --headless'],
    options: { headless: { help: 'play the tour, even if windows could open' } },
    async run({ operands, options, terminal }) {
      const stray = operands.find((each) => !each.startsWith('--'));
      if (stray !== undefined)
        throw new CommandFailure('usage', `“${stray}” is not an option. See “raftpad demo --help”.`);
      const demo = new Demo(terminal, build);
      try {
        if (options.headless) await demo.runHeadless('you passed --headless.');
        else if (terminal.isJson) await demo.runHeadless('you passed --json.');
        else if (!hasDisplay()) await demo.runHeadless('neither DISPLAY nor WAYLAND_DISPLAY is set.');
        else await demo.runWithWindows(operands);
        return 'done';
      } catch (error) {
        throw isExpected(error) ? new CommandFailure('failed', error.message) : error;
      }
    },
  });
}

class Demo {
  readonly #terminal: Terminal;
  readonly #build: BuildBundles | undefined;

  constructor(terminal: Terminal, build: BuildBundles | undefined) {
    this.#terminal = terminal;
    this.#build = build;
  }

  /** Falls back to the tour if Electron is unavailable, or its windows do not open. */
  async runWithWindows(appOptions: readonly string[]): Promise<void> {
    let cluster: DemoCluster | undefined;
    try {
      const app = await prepareApp();
      await this.#build?.('windows');
      cluster = await DemoCluster.prepare({ ...app, args: [...app.args, ...appOptions] });
      await this.#start(cluster);
      await cluster.untilWindowsShowNote();
    } catch (error) {
      await cluster?.close();
      if (cluster?.isInterrupted === true) return;
      if (!isExpected(error)) throw error;
      return await this.runHeadless(`the windows could not open.\n${error.message}\n`);
    }
    this.#say('The demo is ready. Follow the four steps in the note.');
    await runConsole(cluster).finally(() => cluster.close());
  }

  async runHeadless(reason: string): Promise<void> {
    this.#say(`Running headless, because ${reason}`);
    await this.#build?.('headless');
    const cluster = await DemoCluster.prepare(null);
    try {
      await this.#start(cluster);
      const steps = await playTour(cluster, (text) => this.#say(text));
      if (this.#terminal.isJson) this.#terminal.json({ steps });
      else if (isInteractive()) await runConsole(cluster);
    } catch (error) {
      // A failed call is only a symptom if its laptop has stopped.
      cluster.disrupted.throwIfAborted();
      throw error;
    } finally {
      await cluster.close();
    }
  }

  async #start(cluster: DemoCluster): Promise<void> {
    this.#say(`Starting three members on loopback. Their data is in ${cluster.folder} until the demo ends.`);
    await cluster.start();
  }

  #say(text: string): void {
    if (this.#terminal.isJson) this.#terminal.remark(text);
    else this.#terminal.text(`${text}\n`);
  }
}

function isExpected(error: unknown): error is ScriptError | CommandFailure {
  return error instanceof ScriptError || error instanceof CommandFailure;
}
