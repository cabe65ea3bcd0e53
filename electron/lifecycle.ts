/** Enforces a single instance per profile, and shuts it down cleanly. */
import { app } from 'electron';
import { z } from 'zod';
import { hiddenOption } from './background/login-item.ts';
import type { Groups } from './member/groups.ts';
import type { MainWindow } from './window/main-window.ts';

/** Asks the profile's running instance to quit, without starting one. Used by the Windows installer. */
const quitOption = '--quit';

/** Returns true if this process should run the app. Otherwise the running app, if there is one, has received the arguments. */
export function claimProfile(): boolean {
  // Chromium reorders the arguments that it passes to the running app, so they are passed as data too.
  const isFirst = app.requestSingleInstanceLock({ args: encodeArguments(process.argv.slice(1)) });
  if (process.argv.includes(quitOption)) return false;
  if (!isFirst) console.log('Raftpad already runs with this profile; its window was brought forward.');
  return isFirst;
}

/** Shows the window when the user opens the running app, and delays quitting until the page and the members are done. */
export function handleAppLifecycle(window: MainWindow, groups: Groups): void {
  app.on('second-instance', (_event, argv, _directory, data) => {
    if (argv.includes(quitOption)) return app.quit();
    if (argv.includes(hiddenOption)) return;
    // The user opened the app again while the members shut down: start again right after the shutdown.
    if (groups.isStopping) app.relaunch({ args: decodeArguments(data) });
    window.show();
  });
  // macOS sends these events instead of starting a second instance.
  const show = (): void => window.show();
  app.on('activate', show).on('open-url', show).on('open-file', show);
  // Without a listener, Electron quits when the last window closes.
  app.on('window-all-closed', () => undefined);
  let isStopped = false;
  app.on('before-quit', (event) => {
    if (isStopped) return;
    event.preventDefault();
    if (window.current !== null) return window.closeAndQuit();
    void groups.stop().finally(() => {
      isStopped = true;
      // Electron forgets a request to quit that arrives before it has handled the cancelled one.
      setImmediate(() => app.quit());
    });
  });
}

/** Electron can garble arrays and non-ASCII text in transit, which crashes the running app (electron/electron#52020). */
function encodeArguments(args: readonly string[]): string {
  return Buffer.from(args.map((each) => `${each}\0`).join('')).toString('base64');
}

function decodeArguments(data: unknown): string[] {
  const encoded = z.object({ args: z.string() }).safeParse(data).data?.args ?? '';
  return Buffer.from(encoded, 'base64').toString().split('\0').slice(0, -1);
}
