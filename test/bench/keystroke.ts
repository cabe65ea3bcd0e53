import { setTimeout as wait } from 'node:timers/promises';
import { Desktop, type DesktopApp } from '../desktop/support/desktop.ts';
import type { ControlClient } from '../member/support/harness.ts';
import { median, quantile, rounded } from './figures.ts';
import { memberOf } from './member-of.ts';
import { recordSpans, type Span } from './spans.ts';
import type { Report } from './types.ts';

const letters = 200;
/** The first letters warm up the JavaScript engine. */
const warmUp = 20;
const starts = 3;

/**
 * Measures typing in real apps. Cluster and notes are created through the members, and windows open the only note by
 * themselves. So the benchmark also measures versions with another interface.
 */
export async function keystroke(): Promise<Report> {
  const desktop = new Desktop();
  try {
    const [ana, bo] = await Promise.all([desktop.start('Ana'), desktop.start('Bo')]);
    const [anasMember, bosMember] = await Promise.all([memberOf(ana), memberOf(bo)]);
    const note = await shareNote(anasMember, bosMember);
    for (const app of [ana, bo]) await app.get('editor').waitFor();

    const shownAfterMs = await measureOtherWindow(ana, bo);
    anasMember.close();
    const startsMs: number[] = [];
    for (let start = 0; start < starts; start += 1) startsMs.push(await measureStart(ana));
    // The window of another laptop would not share the processor.
    await bo.get('nav-settings').click();
    const letterTimes = await measureLongNote(ana, bosMember, note);
    const workMs = letterTimes.map(({ cpuMs }) => cpuMs);
    const elapsedMs = letterTimes.map((time) => time.elapsedMs);
    const figures = {
      'keystroke.p50Ms': quantile(shownAfterMs, 0.5),
      'keystroke.p99Ms': quantile(shownAfterMs, 0.99),
      'keystroke.firstLetterMs': median(startsMs),
      'keystroke.longNote.p50Ms': quantile(elapsedMs, 0.5),
      'keystroke.longNote.p95Ms': quantile(elapsedMs, 0.95),
      'keystroke.longNote.cpu.p50Ms': quantile(workMs, 0.5),
      'keystroke.longNote.cpu.p95Ms': quantile(workMs, 0.95),
      'keystroke.memoryMb': await memoryMb(ana),
    };
    bosMember.close();
    return { figures: Object.fromEntries(Object.entries(figures).map(([name, value]) => [name, rounded(value)])) };
  } finally {
    await desktop.close();
  }
}

async function shareNote(ana: ControlClient, bo: ControlClient): Promise<string> {
  await ana.call('create', { clusterName: 'Field team', name: 'Ana' });
  const { self } = await ana.call('status', {});
  const address = self.addresses.find((each) => each.includes('127.0.0.1')) ?? self.addresses[0] ?? '';
  await bo.call('requestJoin', { address });
  const status = async (): Promise<Awaited<ReturnType<typeof ana.call<'status'>>>> => {
    await wait(100);
    return await ana.call('status', {});
  };
  let current = await status();
  while (current.joinRequests.length === 0) current = await status();
  await ana.call('approve', { members: current.joinRequests.map(({ member }) => member) });
  while (current.cluster?.members.filter(({ vote }) => vote).length !== 2) current = await status();
  const { note } = await ana.call('notes.create', { title: 'Packing list' });
  return note;
}

/** Returns the times from a key press until another app has painted the letter. */
async function measureOtherWindow(ana: DesktopApp, bo: DesktopApp): Promise<number[]> {
  await focusText(ana);
  await ana.page.evaluate(recordKeys);
  await bo.page.evaluate(recordFrames);
  const tookMs: number[] = [];
  for (let letter = 1; letter <= letters + warmUp; letter += 1) {
    await ana.page.keyboard.type('x');
    const shownAtMs = await paintedAtMs(bo, letter);
    const typedAtMs = await ana.page.evaluate<number>('window.typedAtMs');
    if (letter > warmUp) tookMs.push(shownAtMs - typedAtMs);
    await wait(10 + Math.random() * 40); // random, so that key presses are not synchronous with frames
  }
  return tookMs;
}

/** Returns the time from the start of the app until the text has a typed letter. */
async function measureStart(app: DesktopApp): Promise<number> {
  await app.close();
  const startedAtMs = performance.now();
  await app.start();
  await app.get('editor').waitFor();
  await focusText(app);
  await app.page.keyboard.type('Y');
  await app.page.locator('.cm-line', { hasText: 'Y' }).waitFor();
  await app.page.keyboard.press('Backspace');
  return performance.now() - startedAtMs;
}

/**
 * Returns the time on the main thread for each letter in the middle of a note of 1 MB, from the key event to the layout of the
 * new text. Three others type ten letters per second each, near the same place.
 */
async function measureLongNote(app: DesktopApp, other: ControlClient, note: string): Promise<Span[]> {
  const part = section.repeat(Math.floor(100_000 / section.length));
  for (let count = 0; count < 9; count += 1)
    await other.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: part }], committed: true });
  const middle = part.length * 4 + part.indexOf('morning');
  await app.page.evaluate(`(async () => {
    while (${view}.state.doc.length < ${9 * part.length}) await new Promise((resolve) => setTimeout(resolve, 100));
    ${view}.dispatch({ selection: { anchor: ${middle} }, scrollIntoView: true });
    ${view}.focus();
  })()`);
  await wait(3_000); // the parser and the snapshot finish
  await app.page.evaluate(recordWork);
  const endRecording = await recordSpans(app.page);
  let isTyping = true;
  const others = [-900, 300, 900].map(async (distance) => {
    while (isTyping) {
      const from = middle + distance;
      await other.call('notes.edit', { note, splices: [{ from, to: from, insert: 'o' }] });
      await wait(50 + Math.random() * 100);
    }
  });
  for (let letter = 0; letter < letters + warmUp; letter += 1) {
    await app.page.keyboard.type('x');
    await wait(50 + Math.random() * 50);
  }
  isTyping = false;
  await Promise.all(others);
  return (await endRecording()).slice(warmUp);
}

const section = `## Saturday

We meet in the morning at the **station** and take the train to [the lake](https://example.org/lake).

- [ ] tents and pegs
- [x] food for *three* days
  - bread, cheese and apples

| What | Costs |
| --- | ---: |
| Tent | 120 |

> Do not forget the \`map\` and warm clothes. ${'The weather changes quickly in the mountains. '.repeat(6)}

`;

/** In megabytes, of all processes of the app. Shared memory counts several times. */
async function memoryMb(app: DesktopApp): Promise<number> {
  const kibibytes = await app.electron.evaluate((electron) =>
    electron.app.getAppMetrics().reduce((sum, { memory }) => sum + memory.workingSetSize, 0),
  );
  return (kibibytes * 1024) / 1e6;
}

/** CodeMirror's `EditorView`. `EditorView.findFromDOM` reads the same property. */
const view = `document.querySelector('[data-testid=editor]').cmTile.root.view`;

async function focusText(app: DesktopApp): Promise<void> {
  await app.page.evaluate(`${view}.focus()`);
}

/** The same clock in both windows. */
const now = 'performance.timeOrigin + performance.now()';

const recordKeys = `window.addEventListener('keydown', () => { window.typedAtMs = ${now}; }, { capture: true })`;

/**
 * The observer runs after that of CodeMirror, in the same task. Reading a position then finishes the layout. Painting is not
 * included.
 */
const recordWork = `(() => {
  let isTyping = false;
  window.addEventListener('keydown', () => { isTyping = true; performance.mark('begin'); }, { capture: true });
  new MutationObserver(() => {
    if (!isTyping) return;
    ${view}.coordsAtPos(${view}.state.selection.main.head);
    performance.mark('end');
    isTyping = false;
  }).observe(document.querySelector('[data-testid=editor]'), { subtree: true, childList: true, characterData: true });
})()`;

/**
 * Records the time at which each length of the text is painted: the first task after an animation frame runs after the
 * paint.
 */
const recordFrames = `(() => {
  const editor = document.querySelector('[data-testid=editor]');
  const painted = new MessageChannel();
  window.shownAtMs = new Map();
  painted.port1.onmessage = ({ data: length }) => {
    if (!window.shownAtMs.has(length)) window.shownAtMs.set(length, ${now});
  };
  new MutationObserver(() => {
    const { length } = ${view}.state.doc;
    requestAnimationFrame(() => painted.port2.postMessage(length));
  }).observe(editor, { subtree: true, childList: true, characterData: true });
})()`;

async function paintedAtMs(app: DesktopApp, length: number): Promise<number> {
  const deadlineMs = performance.now() + 20_000;
  while (performance.now() < deadlineMs) {
    const atMs = await app.page.evaluate<number | null>(`window.shownAtMs.get(${length}) ?? null`);
    if (atMs !== null) return atMs;
    await wait(5);
  }
  throw new Error(`the other window did not show ${length} letters, but ${await app.text()}`);
}
