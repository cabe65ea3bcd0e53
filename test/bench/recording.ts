import { writeFile } from 'node:fs/promises';
import { encodeRecording } from '../../renderer/screens/raft/replay/recording-file.ts';
import { Recording } from '../../renderer/screens/raft/replay/recording.ts';
import { Desktop, type DesktopApp } from '../desktop/support/desktop.ts';
import { exampleTrace, laptops } from '../renderer/screens/raft/example-trace.ts';
import { quantile, roundResult } from './bench-results.ts';
import { countOption, type Values } from './command-line/options.ts';
import type { Report } from './types.ts';
import { cpuSeconds, rssMb } from './usage.ts';

const members = 9;
const events = 200_000;

export const recordingOptions = { rounds: countOption('the number of slider moves', 100) };

/** Opens a ten-minute recording in a real app, and scrubs through it. */
export async function benchRecording({ rounds }: Values<typeof recordingOptions>): Promise<Report> {
  const desktop = new Desktop();
  try {
    const example = new Recording(laptops(members), exampleTrace(members, events));
    const bytes = await encodeRecording({ recording: example, endMs: example.replay.lastMs });
    const file = desktop.file('Ten minutes.raftrec');
    await writeFile(file, new Uint8Array(bytes));
    const app = await desktop.start('Viewer', '--no-mdns');
    await app.chooseInDialogs(file);
    await app.unfold('other-ways');
    const pid = await app.electron.evaluate(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()[0]!.webContents.getOSProcessId(),
    );
    const before = await memoryOf(app, pid);
    const openedAtMs = performance.now();
    await app.get('open-recording').click();
    await app.get('lab-slider').waitFor();
    const openMs = performance.now() - openedAtMs;
    const cpuBefore = cpuSeconds(pid);
    const times: number[] = [];
    // The golden ratio spreads the jumps evenly, in both directions.
    for (let jump = 1; jump <= rounds; jump += 1) times.push(await timeToShow(app, (jump * 0.618) % 1));
    const cpuMs = (1_000 * (cpuSeconds(pid) - cpuBefore)) / times.length;
    const after = await memoryOf(app, pid);
    await app.screenshot('long-recording');
    return {
      figures: {
        'recording.slider.p50Ms': roundResult(quantile(times, 0.5)),
        'recording.slider.p95Ms': roundResult(quantile(times, 0.95)),
        'recording.slider.cpuMs': roundResult(cpuMs),
        'recording.heapMb': roundResult(after.heapMb - before.heapMb),
        'recording.rssMb': roundResult(after.rssMb - before.rssMb),
        'recording.fileMb': roundResult(bytes.byteLength / 1e6),
        'recording.openMs': roundResult(openMs),
      },
    };
  } finally {
    await desktop.close();
  }
}

function timeToShow(app: DesktopApp, share: number): Promise<number> {
  return app.page.evaluate<number>(`(async () => {
    const slider = document.querySelector('[data-testid=lab-slider]');
    const lastEntry = () => document.querySelector('[data-testid=lab-log]').dataset.last;
    const before = lastEntry();
    const startMs = performance.now();
    slider.value = slider.max * ${share};
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    if (lastEntry() === before) throw new Error('The view did not follow the slider.');
    return performance.now() - startMs;
  })()`);
}

/** The renderer process's memory after garbage collection. */
async function memoryOf({ page }: DesktopApp, pid: number): Promise<{ heapMb: number; rssMb: number }> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  return { heapMb: usedSize / 1e6, rssMb: rssMb(pid) };
}
