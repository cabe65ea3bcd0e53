import { setTimeout as wait } from 'node:timers/promises';
import { chromium } from 'playwright-core';
import { findBrowser } from '../../build/runtime/browser.ts';
import { Desktop, type DesktopApp } from '../desktop/support/desktop.ts';
import { addLanAddress, editorView, lanAddress, Phone } from '../desktop/support/phone.ts';
import { everyoneVotes, type MemberProcess } from '../support/members/harness.ts';
import { VisitorClient, type VisitorEditor } from '../support/members/visitor-client.ts';
import { quantile, roundResult } from './bench-results.ts';
import { countOption, secondsOption, type Values } from './command-line/options.ts';
import type { Report } from './types.ts';

/** About 36 words a minute, which is usual on a phone. */
const lettersPerSecond = 3;
/** Only the phone types this letter. */
const phoneLetter = 'X';
const settlingMs = 60_000;

export const visitorsOptions = {
  members: countOption('the number of visitors', 30),
  seconds: secondsOption('how long they type', 40),
};

/**
 * Measures a phone and many scripted visitors typing in one note. Ana serves the link, Bo has a window, and Chen is the
 * third voter.
 */
export async function benchVisitors({ members: count, seconds }: Values<typeof visitorsOptions>): Promise<Report> {
  const letters = Math.ceil(seconds * lettersPerSecond);
  const executablePath = await findBrowser();
  if (executablePath === null) throw new Error('This benchmark needs Chromium or Chrome.');
  addLanAddress();
  const desktop = new Desktop();
  const browser = await chromium.launch({ executablePath });
  const clients: VisitorClient[] = [];
  try {
    const { laptops, bo, note, url } = await shareNote(desktop, count);
    const phone = await Phone.start(browser);
    const bytes = await openUntilTyping(phone, url);
    for (let number = 1; number < count; number += 1)
      clients.push(await VisitorClient.enter(url, { name: `Visitor ${number}` }));
    const scripts = await Promise.all(clients.map((client, index) => openAtLine(client, note, index + 2)));
    // People tap into the text before they type.
    await Promise.all(scripts.map((script) => script.show()));
    await bo.get('person-cursor').first().waitFor();
    await phone.page.evaluate(recordKeys);
    await bo.page.evaluate(recordFrames);

    const termBefore = await highestTerm(laptops);
    await Promise.all([
      typeSteadily(letters, () => phone.type(phoneLetter)),
      ...scripts.map((script) => typeSteadily(letters, (letter) => typeAsScript(script, letter))),
    ]);
    const texts = await settledTexts(async () => [
      ...(await Promise.all(laptops.map(async (laptop) => (await laptop.call('notes.read', { note })).text))),
      ...(await Promise.all([bo.text(), phone.text()])),
      ...scripts.map(({ text }) => text),
    ]);
    const tookMs = await timesToWindow(phone, bo, letters);
    const typed = (texts[0] ?? '').length - numberedLines(count).length;
    const figures = {
      'visitors.pageKb': roundResult(bytes / 1000),
      'visitors.letter.p50Ms': roundResult(quantile(tookMs, 0.5)),
      'visitors.letter.p95Ms': roundResult(quantile(tookMs, 0.95)),
      'visitors.differentTexts': new Set(texts).size - 1,
      'visitors.wrongLetters': Math.abs(typed - count * letters),
      'visitors.elections': (await highestTerm(laptops)) - termBefore,
    };
    return { figures };
  } finally {
    for (const client of clients) client.close();
    await browser.close();
    await desktop.close();
  }
}

interface SharedNote {
  /** The headless members. */
  readonly laptops: readonly MemberProcess[];
  readonly bo: DesktopApp;
  readonly note: string;
  readonly url: string;
}

/** Starts a group and shares a note that has a numbered line for each visitor. */
async function shareNote(desktop: Desktop, lines: number): Promise<SharedNote> {
  const listen = `${lanAddress}:0`;
  const laptops = await desktop.members.clusterOf(['Ana', 'Chen'].map((name) => ({ name, listen })));
  const ana = laptops[0]!;
  const bo = await desktop.start('Bo', '--no-mdns', '--listen', listen);
  await bo.join(ana, 'Bo');
  await everyoneVotes(laptops, 3);
  const { note } = await ana.call('notes.create', { title: 'Lecture' });
  const insert = numberedLines(lines);
  await ana.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }], committed: true });
  await bo.openNote('Lecture');
  const { urls } = await ana.call('visits.create', { scope: { type: 'note', note }, access: 'write' });
  return { laptops, bo, note, url: urls.find((url) => url.includes(lanAddress))! };
}

function numberedLines(count: number): string {
  return Array.from({ length: count }, (_, index) => `${index + 1}:`).join('\n');
}

/** Puts the cursor on the first line. Returns the bytes downloaded by then, starting from an empty cache. */
async function openUntilTyping(phone: Phone, url: string): Promise<number> {
  await phone.scan(url, 'Mia');
  await phone.page.locator('.cm-line').first().tap();
  await phone.page.evaluate('document.fonts.ready.then(() => null)');
  return await phone.loadedBytes();
}

async function openAtLine(client: VisitorClient, note: string, line: number): Promise<VisitorEditor> {
  client.keepsMessages = false;
  const editor = await client.open(note);
  editor.cursor = editor.text.split('\n').slice(0, line).join('\n').length;
  return editor;
}

/** Like the real page, a scripted visitor does not wait for responses, and reports its cursor every two seconds. */
function typeAsScript(script: VisitorEditor, letter: number): void {
  void script.type(letter % 6 === 5 ? ' ' : 'o');
  if (letter % (2 * lettersPerSecond) === 0) void script.show();
}

/** Jitters each keystroke, so that the visitors are not in lockstep with each other or with the member. */
async function typeSteadily(letters: number, type: (letter: number) => unknown): Promise<void> {
  const startMs = performance.now();
  for (let letter = 0; letter < letters; letter += 1) {
    await wait(Math.max(0, startMs + (1000 * (letter + Math.random())) / lettersPerSecond - performance.now()));
    await type(letter);
  }
}

/** Returns the texts once they converge, or the latest ones on timeout. */
async function settledTexts(read: () => Promise<string[]>): Promise<string[]> {
  for (const endMs = performance.now() + settlingMs; ; await wait(200)) {
    const texts = await read();
    if (new Set(texts).size === 1 || performance.now() > endMs) return texts;
  }
}

async function timesToWindow(phone: Phone, bo: DesktopApp, letters: number): Promise<number[]> {
  await bo.page.waitForFunction(`window.shownAtMs.length >= ${letters}`);
  const typedAtMs = await phone.page.evaluate<number[]>('window.typedAtMs');
  const shownAtMs = await bo.page.evaluate<number[]>('window.shownAtMs');
  return typedAtMs.map((atMs, letter) => shownAtMs[letter]! - atMs);
}

async function highestTerm(laptops: readonly MemberProcess[]): Promise<number> {
  return Math.max(...(await Promise.all(laptops.map(async (laptop) => (await laptop.now()).cluster!.term))));
}

/**
 * The browser and the app share this clock. Using the event's timestamp includes any time it spent queued on a busy
 * page.
 */
const recordKeys = `window.typedAtMs = [];
  addEventListener('keydown', ({ key, timeStamp }) => {
    if (key === '${phoneLetter}') typedAtMs.push(performance.timeOrigin + timeStamp);
  }, { capture: true })`;

/**
 * Records when each character typed on the phone is painted: the first task after an animation frame runs after the
 * paint.
 */
const recordFrames = `(() => {
  const painted = new MessageChannel();
  window.shownAtMs = [];
  painted.port1.onmessage = ({ data: letters }) => {
    while (shownAtMs.length < letters) shownAtMs.push(performance.timeOrigin + performance.now());
  };
  new MutationObserver(() => {
    const letters = ${editorView}.state.doc.line(1).text.split('${phoneLetter}').length - 1;
    if (letters > shownAtMs.length) requestAnimationFrame(() => painted.port2.postMessage(letters));
  }).observe(document.querySelector('[data-testid=editor]'), { subtree: true, childList: true, characterData: true });
})()`;
