import type { DesktopApp } from '../desktop/support/desktop.ts';
import { median, type BenchResults } from './bench-results.ts';
import { measureInterleaved } from './measure-interleaved.ts';
import { withBareWindow } from './rivals/rivals.ts';

/**
 * Launches each app in turn, alternating with a bare window, and returns one set of figures per app. Only one of them
 * runs at a time, because an app stays busy for seconds after its first keystroke and would slow down the next.
 */
export async function startupFigures(
  bench: string,
  apps: readonly DesktopApp[],
  rounds: number,
): Promise<BenchResults[]> {
  const [bareLaunches = [], ...launches] = await withBareWindow(async (bare) => {
    for (const app of [bare, ...apps]) await app.close();
    return await measureInterleaved([bare, ...apps], rounds, async (app) => [await measureLaunch(app, app !== bare)]);
  });
  for (const app of apps) await (await app.start()).get('editor').waitFor();
  const bareMs = median(bareLaunches.map(({ shownMs }) => shownMs));
  return launches.map((each) => {
    const shownMs = median(each.map((launch) => launch.shownMs));
    return {
      [`${bench}.firstLetterMs`]: shownMs,
      [`${bench}.firstLetter.timesBare`]: shownMs / bareMs,
      [`${bench}.firstLetterSavedMs`]: median(each.map(({ savedMs }) => savedMs)),
    };
  });
}

/** The times from a launch until the first typed character appears, and until it is on the disk. */
interface LaunchTimes {
  readonly shownMs: number;
  readonly savedMs: number;
}

async function measureLaunch(app: DesktopApp, hasMember: boolean): Promise<LaunchTimes> {
  const startedAtMs = performance.now();
  await app.startWithoutWaiting();
  const { page } = app;
  // Locators wait up to half a second between polls.
  await page.evaluate(waitForFrameWith(editor));
  await page.evaluate(`${watchPushes}; ${editor}.cmTile.root.view.focus()`);
  await page.keyboard.type('Y');
  await page.evaluate(waitForFrameWith(`${editor}.textContent.includes('Y')`));
  const shownMs = performance.now() - startedAtMs;
  if (hasMember) await page.evaluate('window.firstPush');
  const savedMs = performance.now() - startedAtMs;
  await page.keyboard.press('Backspace');
  await app.close();
  return { shownMs, savedMs };
}

const editor = `document.querySelector('[data-testid=editor]')`;

/** In every release, the member answers `notes.push` once the edit is on its disk. */
const watchPushes = `window.firstPush = new Promise((resolve) => {
  const post = MessagePort.prototype.postMessage;
  MessagePort.prototype.postMessage = function (message, ...rest) {
    if (message?.method === 'notes.push')
      this.addEventListener('message', ({ data }) => data.id === message.id && 'result' in data && resolve());
    post.call(this, message, ...rest);
  };
})`;

export const waitForFrameWith = (condition: string): string =>
  `(async () => { while (!(${condition})) await new Promise(requestAnimationFrame); })()`;
