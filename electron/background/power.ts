/** Gives up this laptop's votes before the system sleeps, stops the members before it shuts down, and can keep it awake. */
import { app, BaseWindow, powerMonitor, powerSaveBlocker, type Event } from 'electron';
import { logger } from '../../src/system/logger.ts';
import type { Groups } from '../member/groups.ts';

/** The member usually needs a few milliseconds. Windows waits for at most two seconds. */
const handOverMs = 1_000;
/** Five seconds after announcing the end of the session, Windows offers to kill the app. */
const stopLimitMs = 4_500;
const exitPollMs = 20;

/** Must run after the app is ready. */
export function watchPower(groups: Pick<Groups, 'running' | 'sleep' | 'stop' | 'wake'>): void {
  const giveUpVote = (): void => {
    logger.info('The system is about to sleep or shut down.');
    groups.sleep();
    // The system continues as soon as this listener returns, so awaiting an answer would be too late. If the member is
    // too slow, the other members demote it a minute later.
    block(handOverMs);
  };
  powerMonitor.on('suspend', giveUpVote);
  powerMonitor.on('resume', () => {
    logger.info('The system woke up.');
    groups.wake();
  });
  // Linux and macOS wait until the app has quit. Electron's types omit the event.
  powerMonitor.on('shutdown', (event?: Event) => {
    event?.preventDefault();
    // Give up the votes first, because a prompt about unsaved text may delay quitting.
    groups.sleep();
    app.quit();
  });
  if (process.platform === 'win32') {
    // Windows only announces a shutdown to windows, and the app has none while it is in the tray. If the shutdown is
    // cancelled, the member soon asks for its vote back.
    const receiver = new BaseWindow({ show: false });
    receiver.on('query-session-end', giveUpVote);
    receiver.on('session-end', () => stopAndBlock(groups));
    // Tools such as taskkill terminate an app by closing all its windows.
    receiver.once('closed', () => setImmediate(() => app.quit()));
  }
}

/** Stops an idle computer from sleeping. Its screen still turns off, and closing the lid still puts it to sleep. */
export class SleepBlocker {
  #id: number | null = null;

  setEnabled(isEnabled: boolean): void {
    if (isEnabled) this.#id ??= powerSaveBlocker.start('prevent-app-suspension');
    else if (this.#id !== null) {
      powerSaveBlocker.stop(this.#id);
      this.#id = null;
    }
  }
}

/** Windows kills the app as soon as the listener for `session-end` returns. */
function stopAndBlock(groups: Pick<Groups, 'running' | 'stop'>): void {
  const pids = [...groups.running.values()].flatMap(({ pid }) => pid ?? []);
  void groups.stop();
  for (let waitedMs = 0; waitedMs < stopLimitMs && pids.some(isAlive); waitedMs += exitPollMs) block(exitPollMs);
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

function block(durationMs: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, durationMs);
}
