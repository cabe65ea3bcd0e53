import { Raft, limits, recoverFromLostMajority } from '../../src/raft/raft.ts';
import { Lab } from '../../src/simulation/lab/lab.ts';
import { encodeMoment } from '../../src/simulation/lab/moment.ts';
import { slowMotionFactor } from '../../src/simulation/lab/view/view.ts';
import { Desktop, type DesktopApp } from '../desktop/support/desktop.ts';
import { quantile, roundResult } from './bench-results.ts';
import type { Report } from './types.ts';

const messages = 200;
/** Ten minutes of playback, converted to simulated time. */
const historyMs = (10 * 60_000) / slowMotionFactor;

/** Measures the practice lab with nine laptops in a real app. */
export async function benchPractice(): Promise<Report> {
  const desktop = new Desktop();
  try {
    const app = await desktop.start('Ana', '--no-mdns');
    await app.get('practice-without-group').waitFor();
    await app.page.evaluate(recordWorkerMessages);
    const startMs = await measure(app, `${element('practice-without-group')}.click()`, element('lab-member'));

    await open(app, longHistory());
    const seeksMs: number[] = [];
    for (let step = 1; step < 40; step += 1) seeksMs.push(await measureSeek(app, (step * historyMs) / 40));
    const continueMs = await measure(app, `${element('lab-continue')}.click()`, `!${element('lab-continue')}`);

    await open(app, crowdedRing());
    for (let slower = 0; slower < 5; slower += 1) await app.get('lab-slower').click();
    await app.get('lab-play').click();
    const framesMs = await app.page.evaluate<number[]>(measureFrames);
    const figures = {
      'practice.startMs': startMs,
      'practice.slider.slowestMs': Math.max(...seeksMs),
      'practice.continueMs': continueMs,
      'practice.frame.p50Ms': quantile(framesMs, 0.5),
      'practice.frame.p95Ms': quantile(framesMs, 0.95),
      'practice.frame.messages': Number(await app.get('lab-messages').getAttribute('data-count')),
    };
    return { figures: Object.fromEntries(Object.entries(figures).map(([name, value]) => [name, roundResult(value)])) };
  } finally {
    await desktop.close();
  }
}

const nineLaptops = (): Lab =>
  new Lab({ Raft, limits, recoverFromLostMajority }, { seed: 1, members: 9, actions: [], atMs: 600 });

/** Somebody writes every five seconds, and a laptop restarts every minute. */
function longHistory(): Lab {
  const lab = nineLaptops();
  for (let step = 0; lab.nowMs < historyMs; step += 1) {
    lab.act({ type: 'write', member: step % 9, text: 'rope' });
    if (step % 6 === 0) lab.act({ type: step % 12 === 0 ? 'stop' : 'start', member: Math.floor(step / 12) % 9 });
    lab.advance(lab.nowMs + 5_000 / slowMotionFactor);
  }
  return lab;
}

function crowdedRing(): Lab {
  const lab = nineLaptops();
  const fresh = (): number[] =>
    lab.view().messages.flatMap(({ id, arrivesAtMs }) => (arrivesAtMs > lab.nowMs + 8 ? [id] : []));
  while (fresh().length < 8) lab.advance(lab.nowMs + 1);
  const originals = fresh();
  while (fresh().length < messages) for (const message of originals) lab.act({ type: 'duplicate', message });
  return lab;
}

async function open(app: DesktopApp, lab: Lab): Promise<void> {
  await app.get('menu-button').click();
  await app.get('open-moment').click();
  await app.get('moment-text').fill(encodeMoment(lab.moment()));
  await app.get('moment-open').click();
  await app.page.locator(`[data-testid=lab-time][data-ms="${lab.nowMs}"]`).waitFor();
}

const element = (testId: string): string => `document.querySelector('[data-testid=${testId}]')`;

/** The first task after an animation frame runs after the paint. Resolves to the duration of the frame. */
const nextPaint = `new Promise((resolve) => requestAnimationFrame(() => {
  const startedAtMs = performance.now();
  scheduler.postTask(() => resolve(performance.now() - startedAtMs), { priority: 'user-blocking' });
}))`;

/** Returns the time from `action` until the window has painted a state in which `condition` holds. */
function measure(app: DesktopApp, action: string, condition: string): Promise<number> {
  return app.page.evaluate<number>(`(async () => {
    const startedAtMs = performance.now();
    ${action};
    do await ${nextPaint}; while (!(${condition}));
    return performance.now() - startedAtMs;
  })()`);
}

function measureSeek(app: DesktopApp, atMs: number): Promise<number> {
  const slider = element('lab-slider');
  const move = `${slider}.value = ${atMs}; ${slider}.dispatchEvent(new Event('input', { bubbles: true }))`;
  return measure(app, move, `${element('lab-time')}.dataset.ms === '${atMs}'`);
}

/** Svelte updates the page in a microtask, which ends before the next listener begins. */
const recordWorkerMessages = `window.updatesMs = 0;
window.Worker = class extends Worker {
  addEventListener(type, listener) {
    super.addEventListener(type, () => { window.updatesMs -= performance.now(); });
    super.addEventListener(type, listener);
    super.addEventListener(type, () => { window.updatesMs += performance.now(); });
  }
}; undefined`;

/** A frame's work consists of handling the worker's message, then style, layout and paint. */
const measureFrames = `(async () => {
  const framesMs = [];
  while (framesMs.length < 330) {
    window.updatesMs = 0;
    framesMs.push((await ${nextPaint}) + window.updatesMs);
  }
  return framesMs.slice(30);
})()`;
