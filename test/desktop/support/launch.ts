import { spawn, type ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { _electron, chromium, type ElectronApplication, type Page } from 'playwright-core';
import { BrowserShell, type BrowserShellOptions } from './browser-shell.ts';
import { ProcessWatch } from '../../support/process-watch.ts';

export interface RunningApp {
  /** The main process, or the member when running in a plain browser. */
  readonly process: ChildProcess;
  readonly watch: ProcessWatch;
  readonly page: Page;
  /** Null in a plain browser, and for a packaged app, whose main process accepts no debugger. */
  readonly electron: ElectronApplication | null;
  readonly browser?: BrowserShell;
}

export async function launchInBrowser(options: BrowserShellOptions): Promise<RunningApp> {
  const browser = await BrowserShell.start(options);
  return { process: browser.member.child, watch: browser.member.watch, page: browser.page, electron: null, browser };
}

/** Starts an app that is not packaged. Playwright controls its window and its main process. */
export async function launchWithDebugger(
  executablePath: string,
  args: readonly string[],
  env: Record<string, string>,
  timeout: number,
): Promise<RunningApp> {
  // With any other `colorScheme`, Playwright would override the app's colour scheme.
  const electron = await _electron.launch({ executablePath, args: [...args], env, colorScheme: null, timeout });
  const watch = new ProcessWatch(nameOf(args), electron.process());
  return { process: electron.process(), watch, page: await electron.firstWindow(), electron };
}

/** Starts a packaged app. Playwright controls only its window. */
export async function launchPackaged(
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  timeout: number,
): Promise<RunningApp> {
  const child = spawn(program, [...args, '--remote-debugging-port=0'], { env, stdio: ['ignore', 'ignore', 'pipe'] });
  const watch = new ProcessWatch(nameOf(args), child);
  const endpoint = await new Promise<string>((resolve, reject) => {
    let output = '';
    child.once('error', reject);
    child.once('close', (code, signal) => reject(new Error(`the app ended (${code ?? signal}): ${output}`)));
    createInterface({ input: child.stderr }).on('line', (line) => {
      output += `${line}\n`;
      const [, address] = /^DevTools listening on (ws:\S+)/.exec(line) ?? [];
      if (address !== undefined) resolve(address);
    });
  });
  const browser = await chromium.connectOverCDP(endpoint, { noDefaults: true, timeout });
  const [context] = browser.contexts();
  if (context === undefined) throw new Error('the app has no window');
  const page = context.pages()[0] ?? (await context.waitForEvent('page', { timeout }));
  return { process: child, watch, page, electron: null };
}

function nameOf(args: readonly string[]): string {
  return args.includes('--profile') ? `The app of ${args[args.indexOf('--profile') + 1]}` : 'The app';
}
