import { once } from 'node:events';
import { join, resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import { addDays, dayAt } from '../../src/api/shared/calendar.ts';
import type { Command } from '../../src/notes/types.ts';
import { Desktop, type DesktopApp } from '../desktop/support/desktop.ts';
import type { ControlClient } from '../support/members/harness.ts';
import { withComparison, median, medians, quantile, type BenchResults } from './bench-results.ts';
import { countOption, partsOption, versionOption, type Values } from './command-line/options.ts';
import { measureInterleaved } from './measure-interleaved.ts';
import { measureOtherWindow, startPair, type AppPair } from './keystroke.ts';
import { memberOf } from './member-of.ts';
import { idOf, noteCount } from './notes.ts';
import { startupFigures, waitForFrameWith } from './startup.ts';
import { environmentFor } from './with-virtual-display.ts';
import type { Report } from './types.ts';
import { sleep, time } from './usage.ts';

/** Every tenth note has this tag. */
const renamedTag = 'projects';

export const organizeOptions = {
  parts: partsOption({
    'other-window': 'latency until another app has painted the character',
    start: 'startup, until the first keystroke appears and until it is saved',
    today: 'opening Today and its calendar',
    tags: 'the tag tree, the “For me” page, a search and a tag rename',
  }),
  notes: countOption('the number of notes', noteCount),
  rounds: countOption('the number of rounds in each part', 5),
  against: versionOption,
};

/** Measures the tag tree, "For me" and a rename in real apps with 5,000 notes, and their impact on typing and startup. */
export async function benchOrganize({
  against,
  rounds,
  notes,
  parts,
}: Values<typeof organizeOptions>): Promise<Report> {
  const desktops = [new Desktop()];
  if (against !== null) desktops.push(new Desktop(await environmentFor(resolve(against))));
  const pairs: AppPair[] = [];
  try {
    for (const desktop of desktops) pairs.push(await startPair(desktop, teamNotes(notes)));
    const anas = pairs.map(({ ana }) => ana);
    const shownAfterMs = parts.includes('other-window')
      ? await measureInterleaved(pairs, rounds, measureOtherWindow)
      : [];
    const starts = parts.includes('start') ? await startupFigures('organize', anas, rounds) : [];
    const steps = parts.includes('tags')
      ? await measureInterleaved(anas, rounds, async (ana) => [await measureSteps(ana)])
      : [];
    // An earlier release has no Today.
    const days = parts.includes('today')
      ? await measureInterleaved(anas.slice(0, 1), rounds, async (ana) => [await measureToday(ana)])
      : [];
    const [ours = {}, theirs = {}] = pairs.map((_, side) => ({
      ...(shownAfterMs[side] && {
        'organize.keystroke.p50Ms': median(shownAfterMs[side]),
        'organize.keystroke.p95Ms': quantile(shownAfterMs[side], 0.95),
      }),
      ...starts[side],
      ...medians(steps[side] ?? []),
      ...medians(days[side] ?? []),
    }));
    return { figures: withComparison(ours, theirs) };
  } finally {
    for (const { bosMember } of pairs) bosMember.close();
    for (const desktop of desktops) await desktop.close();
  }
}

async function measureSteps(app: DesktopApp): Promise<BenchResults> {
  await app.close();
  await app.start();
  await app.page.evaluate(recordAppearances);
  const member = await memberOf(app);
  const probe = new Worker(join(import.meta.dirname, 'delay-probe.ts'), { workerData: join(app.dataFolder, 'member') });
  try {
    await once(probe, 'message');
    await untilShown(app, 'editor');
    const reading = await whileProbing(probe, async () => ({
      'organize.tree.firstMs': await timeOfTree(app, 'tree'),
      'organize.tree.completeMs': await timeOfTree(app, 'completeTree'),
      ...(await timesOfFirstForMe(app)),
    }));
    await app.page.addInitScript(recordAppearances);
    await app.reload();
    const later = {
      'organize.tree.laterMs': await timeOfTree(app, 'tree'),
      'organize.forMe.newWindowMs': await timeOfForMe(app),
      'organize.forMe.laterMs': await timeOfForMeAgain(app),
    };
    const searching = await whileProbing(probe, async () => ({
      'organize.allHitsMs': await time(() =>
        member.call('search', { text: 'tents -rope', operators: true, all: true }),
      ),
    }));
    const renaming = await whileProbing(probe, () => timeOfRename(member));
    return {
      ...reading.figures,
      ...later,
      ...searching.figures,
      ...renaming.figures,
      'organize.reading.longestDelayMs': reading.longestDelayMs,
      'organize.allHits.longestDelayMs': searching.longestDelayMs,
      'organize.rename.longestDelayMs': renaming.longestDelayMs,
    };
  } finally {
    await probe.terminate();
    member.close();
  }
}

/** Each round restarts the app, and waits until it has read the tags. A year of the notes are daily ones. */
async function measureToday(app: DesktopApp): Promise<BenchResults> {
  const member = await memberOf(app);
  const today = dayAt(Date.now());
  if ((await member.call('notes.days', {})).dates.length === 0) {
    await member.call('notes.append', { note: idOf(0), text: '#template/daily {{date:dddd}}' });
    for (let number = 1; number <= 365; number += 1)
      await member.call('notes.rename', { note: idOf(number), title: addDays(today, -number) });
  }
  member.close();
  await app.get('note-item').first().click();
  await app.close();
  await app.start();
  await app.page.evaluate(waitForFrameWith(`document.querySelector('[data-testid=tag-tree][aria-busy=false]')`));
  await sleep(1);
  const timeOfClick = (testId: string, shown: string): Promise<number> =>
    timeBetween(app, 'null', `(${elementOf(testId)}.click(), ${waitForFrameWith(shown)})`);
  const shows = (day: string): string => `${elementOf('note-title')}?.value === '${day}' && ${elementOf('editor')}`;
  const firstMs = await timeOfClick('nav-today', shows(today));
  await sleep(0.5);
  const calendarMs = await timeOfClick('open-calendar', `document.querySelector('[data-has-note]')`);
  const writtenMs = await timeOfClick('previous-day', shows(addDays(today, -1)));
  await sleep(0.5);
  const laterMs = await timeOfClick('nav-today', shows(today));
  await sleep(0.5);
  const showsAnother = `${elementOf('note-title')}?.value !== '${today}' && ${elementOf('editor')}`;
  return {
    'organize.today.otherNoteMs': await timeOfClick('note-item', showsAnother),
    'organize.today.firstMs': firstMs,
    'organize.today.laterMs': laterMs,
    'organize.today.writtenMs': writtenMs,
    'organize.calendarMs': calendarMs,
  };
}

const elementOf = (testId: string): string => `document.querySelector('[data-testid=${testId}]')`;
const untilShown = (app: DesktopApp, testId: string): Promise<void> =>
  app.page.evaluate(waitForFrameWith(elementOf(testId)));

/** Awaits `start` and then `end` in the window, and returns the time between their completion. */
function timeBetween(app: DesktopApp, start: string, end: string): Promise<number> {
  return app.page.evaluate(`(async () => {
    await ${start};
    const startMs = performance.now();
    await ${end};
    return performance.now() - startMs;
  })()`);
}

/**
 * Runs in the window, and records the first frame in which each part appears. If the note is already there, uses the
 * first paint.
 */
const recordAppearances = `window.appeared = (() => {
  const firstFrameWith = async (selector) => {
    while (!document.querySelector(selector)) await new Promise(requestAnimationFrame);
    return performance.now();
  };
  const firstPaint = ${elementOf('editor')} && performance.getEntriesByType('paint')[0];
  return {
    note: firstPaint?.startTime ?? firstFrameWith('[data-testid=editor]'),
    tree: firstFrameWith('[data-testid=tag-tree]'),
    completeTree: firstFrameWith('[data-testid=tag-tree][aria-busy=false]'),
  };
})(), undefined`;

/** The window asks for the tree when it shows the open note. */
function timeOfTree(app: DesktopApp, part: 'tree' | 'completeTree'): Promise<number> {
  return app.page.evaluate(`(async () => (await appeared.${part}) - (await appeared.note))()`);
}

async function timesOfFirstForMe(app: DesktopApp): Promise<BenchResults> {
  const firstMs = await timeOfForMe(app);
  const restMs = await timeBetween(app, 'null', waitForFrameWith(`${elementOf('for-me')}.ariaBusy === 'false'`));
  return { 'organize.forMe.firstMs': firstMs, 'organize.forMe.completeMs': firstMs + restMs };
}

async function timeOfForMe(app: DesktopApp): Promise<number> {
  const open = `(${elementOf('nav-for-me')}.click(), ${waitForFrameWith(elementOf('task'))})`;
  return timeBetween(app, waitForFrameWith(elementOf('nav-for-me')), open);
}

async function timeOfForMeAgain(app: DesktopApp): Promise<number> {
  await app.get('note-item').first().click();
  await untilShown(app, 'editor');
  await sleep(1);
  return timeOfForMe(app);
}

async function timeOfRename(member: ControlClient): Promise<BenchResults> {
  let change = '';
  const renameMs = await time(async () => {
    const result = await member.call('tags.rename', { tag: renamedTag, to: 'work' });
    if (result.changed === 0 || result.skipped.length > 0) throw new Error('the rename has missed notes');
    ({ change } = result);
  });
  return { 'organize.renameMs': renameMs, 'organize.undoMs': await time(() => member.call('tags.undo', { change })) };
}

/** The latency seen by `delay-probe.ts` shows how long a heartbeat would be delayed. */
async function whileProbing(
  probe: Worker,
  work: () => Promise<BenchResults>,
): Promise<{ readonly figures: BenchResults; readonly longestDelayMs: number }> {
  const takeLongestDelay = async (): Promise<number> => {
    probe.postMessage(null);
    return ((await once(probe, 'message')) as [number])[0];
  };
  await takeLongestDelay();
  return { figures: await work(), longestDelayMs: await takeLongestDelay() };
}

/** Yields notes of about 2,000 characters with tags, links and tasks. Every third one has front matter. */
export function* teamNotes(count: number): Generator<Command> {
  const paragraph = 'We check the **tents** and the boats in the harbour at nine, and bring food for everyone. '.repeat(
    3,
  );
  for (let number = 0; number < count; number += 1) {
    const tag = `${number % 10 === 0 ? renamedTag : `area-${number % 10}`}/topic-${number % 37}`;
    const lines = [
      ...(number % 3 === 0 ? ['---', `tags: [minutes, year/y${number % 5}]`, 'status: open', '---'] : []),
      ...['Agenda', 'Decisions', 'Next steps'].flatMap((heading) => [
        `## ${heading}`,
        '',
        paragraph,
        '',
        paragraph,
        '',
      ]),
      `- [x] Read [[Note ${number >> 1}]]`,
      `- [ ] ${number % 20 === 0 ? '@Ana' : '@Bo'} Buy a ${number % 2 === 0 ? 'rope' : 'map'} 2026-03-${10 + (number % 19)}`,
      '',
      `#${tag}`,
    ];
    const note = idOf(number);
    yield { type: 'create-note', note, title: `Note ${number}` };
    yield { type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, ...lines]] };
  }
}
