import type { CDPSession } from 'playwright-core';
import { Desktop, patienceMs, type DesktopApp } from '../../desktop/support/desktop.ts';
import { withComparison, prefixKeys, roundResult, type BenchResults } from '../bench-results.ts';
import { memberOf } from '../member-of.ts';
import { cpuSeconds, memoryMb, idleWindow } from '../usage.ts';
import type { SoakOptions } from './options.ts';

/**
 * `\b` is Backspace, and `<` and `>` are arrow keys. The editor groups rapid keystrokes into one undo step unless the
 * cursor moves, so the arrows substitute for a person's pauses.
 */
const typedLine =
  'We meet at the stat<>ion and take the trian\b\b\bain <>to the **lake**, <>with food for three days.\n';
const namedKeys: Readonly<Record<string, { key: string; windowsVirtualKeyCode: number }>> = {
  '\b': { key: 'Backspace', windowsVirtualKeyCode: 8 },
  '\n': { key: 'Enter', windowsVirtualKeyCode: 13 },
  '<': { key: 'ArrowLeft', windowsVirtualKeyCode: 37 },
  '>': { key: 'ArrowRight', windowsVirtualKeyCode: 39 },
};
/** The fraction of the run after which the window has loaded all its code and filled its caches. */
const earlyShare = 0.05;

/** Compares a window's memory early on with its memory after many keystrokes and note switches. */
export async function soakWindow({ keys, changes: changeCount, notes, seconds }: SoakOptions): Promise<BenchResults> {
  const keysPerVisit = Math.ceil(keys / changeCount);
  const desktop = new Desktop();
  try {
    const app = await desktop.start('Ana', '--no-mdns');
    const titles = await createNotes(app, notes);
    const page = await app.page.context().newCDPSession(app.page);
    const work = async (from: number, to: number): Promise<Usage> => {
      const pid = await windowPid(app);
      const before = cpuSeconds(pid);
      for (let visit = from; visit < to; visit += 1) {
        await openNote(app, titles[visit % titles.length]!);
        await type(page, visit, keysPerVisit);
      }
      await app.untilSaved();
      const keyMicros = ((cpuSeconds(pid) - before) * 1e6) / ((to - from) * keysPerVisit);
      const usage = { keyMicros, ...(await memoryAtRest(page, pid, seconds)) };
      console.error(`${to} changes: ${JSON.stringify(withComparison(usage, {}))}`);
      return usage;
    };
    const earlyVisits = Math.ceil(changeCount * earlyShare);
    const early = await work(0, earlyVisits);
    const late = await work(earlyVisits, changeCount);
    return prefixKeys('soak.window', {
      ...prefixKeys('early', withComparison(early, {})),
      ...withComparison(late, {}),
      timesEarly: roundResult(late.memoryMb / early.memoryMb),
      heapTimesEarly: roundResult(late.heapMb / early.heapMb),
    });
  } finally {
    await desktop.close();
  }
}

type Usage = Readonly<Record<'keyMicros' | 'memoryMb' | 'heapMb' | 'nodes' | 'listeners', number>>;

async function createNotes(app: DesktopApp, count: number): Promise<string[]> {
  const titles = Array.from({ length: count }, (_, number) => `Note ${number}.`);
  const member = await memberOf(app);
  try {
    await member.call('create', { clusterName: 'Field team', name: 'Ana' });
    await Promise.all(titles.map((title) => member.call('notes.create', { title, timeoutMs: 60_000 })));
  } finally {
    member.close();
  }
  await app.get('editor').waitFor();
  return titles;
}

/** Clicks from inside the page, because a locator's overhead would dominate. */
async function openNote({ page }: DesktopApp, title: string): Promise<void> {
  await page.evaluate(`(async () => {
    const deadlineMs = performance.now() + ${patienceMs};
    const nextFrame = () => {
      if (performance.now() > deadlineMs) throw new Error('${title} did not open');
      return new Promise(requestAnimationFrame);
    };
    const rows = () => [...document.querySelectorAll('[data-testid=note-item]')];
    const row = () => rows().find(({ textContent }) => textContent.includes('${title}'));
    const list = rows()[0].closest('section');
    for (let top = 0; row() === undefined; top = (top + innerHeight) % list.scrollHeight) {
      list.scrollTo({ top });
      await nextFrame();
    }
    row().click();
    const editor = () => document.querySelector('[data-testid=editor]');
    while (document.querySelector('[data-testid=note-title]')?.value !== '${title}' || editor() === null) await nextFrame();
    editor().focus();
  })()`);
  await page.keyboard.press('ControlOrMeta+End');
}

/** Sends real key events, without waiting for each one. */
async function type(page: CDPSession, visit: number, count: number): Promise<void> {
  const keys = Array.from({ length: count }, (_, number) => typedLine[(visit * count + number) % typedLine.length]!);
  await Promise.all(
    keys.map((key) =>
      page.send('Input.dispatchKeyEvent', { type: 'keyDown', ...(namedKeys[key] ?? { key, text: key }) }),
    ),
  );
}

async function windowPid(app: DesktopApp): Promise<number> {
  return await app.electron.evaluate(({ BrowserWindow }) =>
    BrowserWindow.getAllWindows()[0]!.webContents.getOSProcessId(),
  );
}

async function memoryAtRest(page: CDPSession, pid: number, seconds: number): Promise<Omit<Usage, 'keyMicros'>> {
  await idleWindow(page, seconds);
  const { usedSize } = await page.send('Runtime.getHeapUsage');
  const { nodes, jsEventListeners } = await page.send('Memory.getDOMCounters');
  return { memoryMb: memoryMb(pid), heapMb: usedSize / 1e6, nodes, listeners: jsEventListeners };
}
