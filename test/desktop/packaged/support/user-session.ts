import { spawn } from 'node:child_process';
import { cp } from 'node:fs/promises';
import path from 'node:path';
import type { Locator } from 'playwright-core';
import { projectDirectory } from '../../../../build/project.ts';
import { displayServer } from '../../../../build/runtime/system-packages.ts';
import { DesktopApp, patienceMs } from '../../support/desktop.ts';
import { launchPackaged, type RunningApp } from '../../support/launch.ts';
import { desktopTools } from './desktop-tools.ts';
import { execute, waitForLine, type Command, type ThrowawaySystem } from './throwaway-system.ts';

const tools = desktopTools[displayServer];

/** An ordinary account with its own desktop and the installed app. Input goes through the display server, and Playwright observes. */
export class UserSession extends DesktopApp {
  /** The options of the next launch. */
  launchOptions: readonly string[] = [];
  readonly #system: ThrowawaySystem;
  readonly #account: string;
  readonly #home: string;
  readonly #variables: string[];

  constructor(system: ThrowawaySystem, name: string, ...variables: readonly string[]) {
    super(system.root, name, []);
    this.#system = system;
    this.#account = `${name}.tester`;
    this.#home = `/home/${this.#account}`;
    this.#variables = [
      `HOME=${this.#home}`,
      `XDG_RUNTIME_DIR=${this.#home}`,
      `XDG_SESSION_TYPE=${displayServer}`,
      'PATH=/usr/bin:/bin',
      'LANG=C.UTF-8',
      ...variables,
    ];
  }

  override get dataFolder(): string {
    return path.join(this.#system.root, this.#home, '.config/Raftpad');
  }

  async logIn(): Promise<void> {
    await execute(this.#system.asRoot('useradd', '--create-home', '--user-group', this.#account));
    const [program, ...args] = this.#asUser('dbus-run-session', 'test-login');
    const announced = await waitForLine(spawn(program, args), /DISPLAY=/);
    this.#variables.push(...announced.split(' '));
  }

  run(...command: Command): Promise<string> {
    return execute(this.#asUser(...command));
  }

  async typeKeys(text: string): Promise<void> {
    await this.run(...tools.type(text));
  }

  async press(key: string, ...modifiers: readonly string[]): Promise<void> {
    await this.run(...tools.press(key, modifiers));
  }

  async pressToLaunch(): Promise<void> {
    await this.run(...tools.pressToLaunch);
  }

  /** Clicks a control or a test ID. A headless Wayland seat has no pointer, so there the control gets the focus and a real Enter key. */
  async activate(target: Locator | string): Promise<void> {
    const control = typeof target === 'string' ? this.get(target).first() : target;
    await control.click({ trial: true });
    if (displayServer === 'wayland') {
      await control.focus();
      return await this.press('Return');
    }
    const { x, y, width, height } = (await control.boundingBox())!;
    const point = [x + width / 2, y + height / 2].map((each) => each.toFixed());
    await this.run(
      'xdotool',
      'getactivewindow',
      'mousemove',
      '--window',
      '%1',
      ...point,
      'click',
      '--window',
      '0',
      '1',
    );
  }

  async setClipboard(text: string): Promise<void> {
    await this.run(...tools.copy(text));
  }

  clipboard(): Promise<string> {
    return this.run(...tools.paste);
  }

  /**
   * Returns the focused window's title from the window manager, so a window that never appears on screen does not
   * count.
   */
  focusedTitle(): Promise<string> {
    return this.run(...tools.focusedTitle);
  }

  /** Captures the whole screen, including native dialogs. */
  override async screenshot(name: string): Promise<void> {
    await this.run(...tools.screenshot('screen.png'));
    const target = path.join(projectDirectory, 'test-results', 'screenshots', `${name}-${displayServer}.png`);
    await cp(path.join(this.#system.root, this.#home, 'screen.png'), target);
  }

  protected override launch(): Promise<RunningApp> {
    const [program, ...args] = this.#asUser('raftpad', ...this.launchOptions);
    return launchPackaged(program, args, process.env, patienceMs);
  }

  #asUser(...command: Command): Command {
    const identity = [`--reuid=${this.#account}`, `--regid=${this.#account}`, '--init-groups'];
    const environment = ['--ignore-environment', `--chdir=${this.#home}`, ...this.#variables];
    return this.#system.asRoot('setpriv', ...identity, 'env', ...environment, ...command);
  }
}
