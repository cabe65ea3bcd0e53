import { join, resolve } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { writeComment } from '../../src/notes/text/critic-marks.ts';
import { writeRewording } from '../../src/text/suggestions.ts';
import type { Command } from '../../src/notes/types.ts';
import { Desktop, type DesktopApp } from '../desktop/support/desktop.ts';
import { everyoneVotes, type ControlClient } from '../support/members/harness.ts';
import { catchUpMs } from './catch-up.ts';
import { withComparison, median, quantile, type BenchResults } from './bench-results.ts';
import { countOption, partsOption, versionOption, type Values } from './command-line/options.ts';
import { fillAnyVersion } from './compatible-log.ts';
import { measureFollowers } from './followers.ts';
import { measureInterleaved } from './measure-interleaved.ts';
import { memberOf } from './member-of.ts';
import { environmentFor } from './with-virtual-display.ts';
import { withYjsApps } from './rivals/rivals.ts';
import { recordSpans, type Span } from './spans.ts';
import { startupFigures, waitForFrameWith } from './startup.ts';
import type { Report } from './types.ts';
import { memoryMb, idleWindow } from './usage.ts';

const lettersPerRound = 20;
/** V8 decides when an idle member frees its garbage. After 20 s, that can still be half of its memory. */
const restSeconds = 120;
/** Apps stay busy for a few seconds after startup, which would skew the other version's measurements. */
const settleSeconds = 30;
const sharedTitle = 'Packing list';

/** Two apps that show the same text. Ana types. */
interface Windows {
  readonly ana: DesktopApp;
  readonly bo: DesktopApp;
}

/** Two apps of one version of Raftpad. */
export interface AppPair extends Windows {
  readonly bosMember: ControlClient;
  readonly note: string;
}

const keystrokeParts = partsOption({
  followers: 'latency between two headless followers',
  'other-window': 'latency until another app has painted the character',
  yjs: 'that latency, compared with CodeMirror and Yjs',
  drafts: 'that latency without a majority, and the time to catch up',
  start: 'startup, until the first keystroke appears and until it is saved',
  suggestions: 'CPU time per keystroke among suggestions, compared with comments',
  'raft-panel': 'latency with the Raft panel open, compared with closed',
  'long-note': 'CPU time per keystroke and memory with a 0.9 MB note',
});

export const keystrokeOptions = {
  parts: keystrokeParts,
  rounds: countOption('the number of launches, or of bursts of typing', 10),
  against: keystrokeParts.only(['followers', 'other-window', 'start', 'suggestions', 'long-note'], versionOption),
};

/**
 * Measures typing in real apps. The cluster and notes are created through the API, and windows open the only note
 * automatically, so the benchmark also works on versions with a different interface.
 */
export async function benchKeystroke({ against, rounds, parts }: Values<typeof keystrokeOptions>): Promise<Report> {
  const desktops = await desktopsFor(against);
  const pairs: AppPair[] = [];
  const has = (part: (typeof parts)[number]): boolean => parts.includes(part);
  try {
    const figures = {
      ...(has('followers') && (await measureFollowers(against, rounds))),
      ...(has('drafts') && (await measureWithoutMajority(rounds))),
      ...(has('yjs') && (await measureBesideYjs(rounds))),
      ...(has('raft-panel') && (await measureWithRaftPanel(rounds))),
      ...(has('suggestions') && (await measureAmongSuggestions(against, rounds))),
    };
    if (!has('other-window') && !has('start') && !has('long-note')) return { figures };
    for (const desktop of desktops) pairs.push(await startPair(desktop));
    const add = ([ours = {}, theirs = {}]: BenchResults[]): void =>
      void Object.assign(figures, withComparison(ours, theirs));
    if (has('other-window')) add(await otherWindowFigures(pairs, rounds));
    const anas = pairs.map(({ ana }) => ana);
    if (has('start')) add(await startupFigures('keystroke', anas, rounds));
    if (has('long-note')) add(await longNoteFigures(pairs, rounds));
    return { figures };
  } finally {
    for (const { bosMember } of pairs) bosMember.close();
    for (const desktop of desktops) await desktop.close();
  }
}

/** Returns a desktop for this version, and one for the other version if there is any. */
async function desktopsFor(against: string | null): Promise<Desktop[]> {
  return [new Desktop(), ...(against === null ? [] : [new Desktop(await environmentFor(resolve(against)))])];
}

// The following functions each return one set of figures per pair.

async function otherWindowFigures(pairs: readonly AppPair[], rounds: number): Promise<BenchResults[]> {
  for (const pair of pairs) await measureOtherWindow(pair);
  await wait(settleSeconds * 1000);
  return (await measureInterleaved(pairs, rounds, measureOtherWindow)).map((shownAfterMs) => ({
    'keystroke.p50Ms': quantile(shownAfterMs, 0.5),
    'keystroke.p99Ms': quantile(shownAfterMs, 0.99),
  }));
}

async function longNoteFigures(pairs: readonly AppPair[], rounds: number): Promise<BenchResults[]> {
  for (const pair of pairs) await lengthenNote(pair);
  if (process.platform !== 'darwin') await untilSpellingIsChecked(pairs[0]);
  const spans = await measureInterleaved(pairs, rounds, measureLongNote);
  const megabytes = await Promise.all(pairs.map(({ ana }) => memoryOfApp(ana)));
  return spans.map((letters, side) => {
    const elapsedMs = letters.map((span) => span.elapsedMs);
    const cpuMs = letters.map((span) => span.cpuMs);
    return {
      'keystroke.longNote.p50Ms': quantile(elapsedMs, 0.5),
      'keystroke.longNote.p95Ms': quantile(elapsedMs, 0.95),
      'keystroke.longNote.cpu.p50Ms': quantile(cpuMs, 0.5),
      'keystroke.longNote.cpu.p95Ms': quantile(cpuMs, 0.95),
      'keystroke.memoryMb': megabytes[side] ?? NaN,
    };
  });
}

/** Compares two laptops out of five sharing a draft against two that have a majority. Measures only this version. */
async function measureWithoutMajority(rounds: number): Promise<BenchResults> {
  const catchUp = { 'keystroke.catchUpMs': await catchUpMs() };
  const desktops = [new Desktop(), new Desktop()] as const;
  const pairs: AppPair[] = [];
  try {
    const twoOfFive = await startPair(desktops[0]);
    pairs.push(twoOfFive, await startPair(desktops[1]));
    await loseThreeOthers(desktops[0], twoOfFive);
    const [draftMs = [], majorityMs = []] = await measureInterleaved(pairs, rounds, measureOtherWindow);
    return {
      'keystroke.twoOfFive.p50Ms': median(draftMs),
      'keystroke.twoOfFive.p99Ms': quantile(draftMs, 0.99),
      'keystroke.twoOfFive.timesMajority': median(draftMs) / median(majorityMs),
      ...catchUp,
    };
  } finally {
    for (const { bosMember } of pairs) bosMember.close();
    for (const desktop of desktops) await desktop.close();
  }
}

/** Compares window-to-window latency with bare CodeMirror and Yjs, which persist nothing. Measures only this version. */
async function measureBesideYjs(rounds: number): Promise<BenchResults> {
  const desktop = new Desktop();
  try {
    const ours = await startPair(desktop);
    await addLeader(desktop, ours);
    ours.bosMember.close();
    const [oursMs = [], yjsMs = []] = await withYjsApps(async (rival) => {
      await recordLetters(rival);
      return await measureInterleaved([ours, rival], rounds, measureOtherWindow);
    });
    return {
      'keystroke.besideYjs.p50Ms': median(oursMs),
      'keystroke.besideYjs.p99Ms': quantile(oursMs, 0.99),
      'keystroke.yjs.p50Ms': median(yjsMs),
      'keystroke.yjs.p99Ms': quantile(yjsMs, 0.99),
      'keystroke.timesYjs': median(oursMs) / median(yjsMs),
    };
  } finally {
    await desktop.close();
  }
}

/** Compares the latency to the other window with the Raft panel replaying commits in both, and closed in both. Measures only this version. */
async function measureWithRaftPanel(rounds: number): Promise<BenchResults> {
  const desktop = new Desktop();
  try {
    const pair = await startPair(desktop);
    pair.bosMember.close();
    const [openMs = [], closedMs = []] = await measureInterleaved([true, false], rounds, async (showRaftPanel) => {
      for (const app of [pair.ana, pair.bo]) {
        await app.page.evaluate(`window.raftpad.setSettings(${JSON.stringify({ showRaftPanel })})`);
        // Slow motion is on by default, and its cost only begins once the trace is arriving.
        const panel = showRaftPanel ? app.page.locator('[data-settled=true]') : app.get('raft-panel');
        await panel.waitFor({ state: showRaftPanel ? 'visible' : 'detached' });
      }
      return await measureOtherWindow(pair);
    });
    return {
      'keystroke.raftPanel.open.p50Ms': median(openMs),
      'keystroke.raftPanel.closed.p50Ms': median(closedMs),
      'keystroke.raftPanel.timesClosed': median(openMs) / median(closedMs),
    };
  } finally {
    await desktop.close();
  }
}

/** Adds a third member to act as leader, because most people type on a follower. */
async function addLeader({ members }: Desktop, { bosMember }: AppPair): Promise<void> {
  const chen = await members.start({ name: 'Chen' });
  await chen.call('joinByInvite', { link: (await bosMember.call('createInvite', {})).link });
  await everyoneVotes([chen], 3);
  await chen.call('handOver', { to: (await chen.call('status', {})).self.member });
  chen.client.close();
}

/** Compares typing among 200 suggestions with typing among 200 comments of the same length. */
async function measureAmongSuggestions(against: string | null, rounds: number): Promise<BenchResults> {
  const desktops = await desktopsFor(against);
  const pairs: AppPair[] = [];
  try {
    for (const desktop of desktops) pairs.push(await startPair(desktop));
    for (const { ana, bo } of pairs) {
      await bo.get('nav-settings').click();
      await ana.page.evaluate(recordWork);
    }
    const comments = [writeRewording({ before: 'station', after: 'harbour' }), 'Why not the harbour??'];
    const sides = pairs.flatMap((pair) => comments.map((comment) => ({ pair, comment })));
    const spans = await measureInterleaved(sides, rounds, ({ pair, comment }) => measureAmongThreads(pair, comment));
    const cpuMs = spans.map((letters) => median(letters.map((span) => span.cpuMs)));
    const [ours = {}, theirs = {}] = pairs.map((_, side) => {
      const [suggestionsMs = NaN, commentsMs = NaN] = cpuMs.slice(side * comments.length);
      return {
        'keystroke.suggestions.cpu.p50Ms': suggestionsMs,
        'keystroke.comments.cpu.p50Ms': commentsMs,
        'keystroke.suggestions.timesComments': suggestionsMs / commentsMs,
      };
    });
    return withComparison(ours, theirs);
  } finally {
    for (const { bosMember } of pairs) bosMember.close();
    for (const desktop of desktops) await desktop.close();
  }
}

/** Replaces the note with 200 paragraphs that each have a thread, and types in the middle one, beside the cards. */
async function measureAmongThreads({ ana, bosMember, note }: AppPair, comment: string): Promise<Span[]> {
  const paragraphs = Array.from({ length: 200 }, (_, i) => {
    const mark = writeComment({ name: 'Bo', time: '2026-03-14T09:30:00Z', thread: String(100_000 + i) }, comment);
    return `We meet at the {==station==}${mark} and take the train. ${'The weather changes quickly. '.repeat(8)}\n\n`;
  });
  const insert = paragraphs.join('');
  const text = await ana.text();
  while ((await bosMember.call('notes.read', { note })).text !== text) await wait(100);
  await bosMember.call('notes.edit', { note, splices: [{ from: 0, to: text.length, insert }], committed: true });
  await ana.untilText(insert);
  await ana.page.keyboard.press('F8'); // makes room for the cards
  await ana.page.evaluate(
    `${view}.dispatch({ selection: { anchor: ${insert.length / 2} }, scrollIntoView: true, userEvent: 'select' })`,
  );
  await wait(1_000); // let the parser finish
  await focusText(ana);
  const endRecording = await recordSpans(ana.page);
  await typeLetters(ana);
  return await endRecording();
}

async function typeLetters({ page }: DesktopApp): Promise<void> {
  for (let letter = 0; letter < lettersPerRound; letter += 1) {
    await page.keyboard.type('x');
    await wait(50 + Math.random() * 50);
  }
}

async function loseThreeOthers({ members }: Desktop, { bosMember }: AppPair): Promise<void> {
  const others = await Promise.all(['Chen', 'Dee', 'Eli'].map((name) => members.start({ name })));
  for (const other of others)
    await other.call('joinByInvite', { link: (await bosMember.call('createInvite', {})).link });
  await everyoneVotes(others, 5);
  await Promise.all(others.map((other) => other.end('SIGKILL')));
  while ((await bosMember.call('status', {})).cluster?.lostMajority === null) await wait(100);
}

/** @param otherNotes commands that create additional notes before the shared one */
export async function startPair(desktop: Desktop, otherNotes?: Iterable<Command>): Promise<AppPair> {
  // Start Bo first, since Ana's memory is measured. The first app on a display loads the graphics driver that GTK
  // probes, which costs 10 MB.
  const bo = await desktop.start('Bo');
  const ana = await desktop.start('Ana');
  await createGroup(ana, otherNotes);
  const [anasMember, bosMember] = await Promise.all([memberOf(ana), memberOf(bo)]);
  const note = await shareNote(anasMember, bosMember);
  anasMember.close();
  for (const app of [ana, bo]) {
    if (otherNotes !== undefined) await app.openNote(sharedTitle);
    await app.get('editor').waitFor();
  }
  await recordLetters({ ana, bo });
  return { ana, bo, bosMember, note };
}

async function recordLetters({ ana, bo }: Windows): Promise<void> {
  await ana.page.evaluate(recordKeys);
  await bo.page.evaluate(recordFrames);
}

async function createGroup(app: DesktopApp, notes: Iterable<Command> | undefined): Promise<void> {
  const member = await memberOf(app);
  await member.call('create', { clusterName: 'Field team', name: 'Ana' }).finally(() => member.close());
  if (notes === undefined) return;
  await app.close();
  await fillAnyVersion(join(app.dataFolder, 'member'), notes);
  await app.start();
  await app.get('editor').waitFor();
}

async function shareNote(ana: ControlClient, bo: ControlClient): Promise<string> {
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
  const { note } = await ana.call('notes.create', { title: sharedTitle });
  return note;
}

/** Returns the latencies from a keystroke until the other app has painted the character. */
export async function measureOtherWindow({ ana, bo }: Windows): Promise<number[]> {
  await focusText(ana);
  const { length } = await ana.text();
  const tookMs: number[] = [];
  for (let letter = 1; letter <= lettersPerRound; letter += 1) {
    await ana.page.keyboard.type('x');
    const shownAtMs = await paintedAtMs(bo, length + letter);
    tookMs.push(shownAtMs - (await ana.page.evaluate<number>('window.typedAtMs')));
    await wait(10 + Math.random() * 40); // random, so that key presses are not synchronised with frames
  }
  await blurText(ana);
  return tookMs;
}

/** Makes the note 1 MB long, and moves the cursor to its middle. */
async function lengthenNote({ ana, bo, bosMember, note }: AppPair): Promise<void> {
  // In real use, the other laptop's window would not compete for this CPU.
  await bo.get('nav-settings').click();
  for (let count = 0; count < 9; count += 1)
    await bosMember.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: part }], committed: true });
  await ana.page.evaluate(waitForFrameWith(`${view}.state.doc.length >= ${9 * part.length}`));
  await ana.page.evaluate(`${view}.dispatch({ selection: { anchor: ${middle} }, scrollIntoView: true })`);
  await wait(3_000); // let the parser and the snapshot finish
  await ana.page.evaluate(recordWork);
}

/** The long note has a misspelled word in each section. Older versions have no spelling check. */
async function untilSpellingIsChecked(ours: AppPair | undefined): Promise<void> {
  await ours?.ana.page.locator('.cm-misspelled').first().waitFor();
}

/**
 * Returns the main-thread time for each keystroke, from the key event to layout. Three other people type nearby, at ten
 * characters per second each.
 */
async function measureLongNote({ ana, bosMember, note }: AppPair): Promise<Span[]> {
  await focusText(ana);
  const endRecording = await recordSpans(ana.page);
  let isTyping = true;
  const others = [-900, 300, 900].map(async (distance) => {
    while (isTyping) {
      const from = middle + distance;
      await bosMember.call('notes.edit', { note, splices: [{ from, to: from, insert: 'o' }] });
      await wait(50 + Math.random() * 100);
    }
  });
  await typeLetters(ana);
  isTyping = false;
  await Promise.all(others);
  await blurText(ana);
  return await endRecording();
}

const section = `## Saturday

We meet in the morning at the **station** and take the train to [the lake](https://example.org/lake).

- [ ] tents and pegs
- [x] food for *three* days
  - bread, cheese and aples

| What | Costs |
| --- | ---: |
| Tent | 120 |

> Do not forget the \`map\` and warm clothes. ${'The weather changes quickly in the mountains. '.repeat(6)}

`;

const part = section.repeat(Math.floor(100_000 / section.length));
const middle = part.length * 4 + part.indexOf('morning');

/**
 * Measures the app's memory, excluding what varies between runs of the same version: uncollected garbage in the window,
 * the benchmark's own tracing, and mapped program files.
 */
async function memoryOfApp(app: DesktopApp): Promise<number> {
  await idleWindow(await app.page.context().newCDPSession(app.page), restSeconds);
  const processes = await app.electron.evaluate((electron) => electron.app.getAppMetrics());
  const own = processes.filter(({ name }) => name !== 'Tracing Service');
  console.error(own.map(({ name, type, pid }) => `${name ?? type} ${Math.round(memoryMb(pid))} MB`).join(', '));
  return own.reduce((sum, { pid }) => sum + memoryMb(pid), 0);
}

/** CodeMirror's `EditorView`. `EditorView.findFromDOM` reads the same property. */
const view = `document.querySelector('[data-testid=editor]').cmTile.root.view`;

async function focusText(app: DesktopApp): Promise<void> {
  await app.page.evaluate(`${view}.focus()`);
}

/** A blinking cursor would take CPU time from the other version. */
async function blurText(app: DesktopApp): Promise<void> {
  await app.page.evaluate(`${view}.contentDOM.blur()`);
}

/** An expression for the current time that is comparable between windows. */
const now = 'performance.timeOrigin + performance.now()';

const recordKeys = `window.addEventListener('keydown', () => { window.typedAtMs = ${now}; }, { capture: true })`;

/**
 * This observer runs after CodeMirror's, in the same task. Reading a position then forces layout. Painting is not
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
