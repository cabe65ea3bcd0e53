import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium, type Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { outputDirectory } from '../../../build/project.ts';
import { labForTask, type Lesson } from '../../../src/simulation/lab/lessons/lesson.ts';
import { lessons } from '../../../src/simulation/lab/lessons/lessons.ts';
import { lessonCores } from '../../simulation/lab/cores.ts';
import { isThorough } from '../../support/thorough.ts';
import { patienceMs } from '../support/desktop.ts';
import { byId, PhoneStudent } from '../support/phone-student.ts';

const address = pathToFileURL(join(outputDirectory, 'lab', 'index.html')).href;
const cores = await lessonCores();
const ring = ['.disc', '.name', '.role'].map((part) => `${byId('lab-member')} ${part}`);
const logs = [byId('lab-ruler'), byId('lab-log')];
const stage = [byId('lab-sentence'), ...ring, ...logs];
/** What must also be in view if the lesson mentions it. */
const mentions = [
  [/client|客户端/i, byId('lab-request')],
  [/result|state machine|结果|状态机/i, byId('lab-value')],
] as const;
const next = byId('lesson-next');

describe('the lessons on a small phone', { tags: 'browser' }, () => {
  let browser: Browser;

  beforeAll(async () => {
    browser = await chromium.launch({ executablePath: process.env['RAFTPAD_BROWSER']! });
  });
  afterAll(() => browser.close());

  async function open(locale: string, viewport = { width: 360, height: 640 }): Promise<PhoneStudent> {
    const page = await browser.newPage({ viewport, isMobile: true, hasTouch: true, locale, reducedMotion: 'reduce' });
    onTestFinished(() => page.close());
    page.setDefaultTimeout(patienceMs);
    return PhoneStudent.open(page, address);
  }

  /** Looks for these parts of the lesson, and for everything that they can name. */
  async function read(student: PhoneStudent, ...parts: string[]): Promise<void> {
    const text = await student.get('lesson').innerText();
    expect(text, student.step).not.toMatch(/click|点击/i);
    const mentioned = mentions.flatMap(([word, selector]) => (word.test(text) ? [selector] : []));
    await student.lookFor(...stage, ...mentioned, ...parts);
    await student.readLogs();
  }

  /** Follows a task's text, and reads each statement. Ends by tapping Continue. */
  async function doTask(student: PhoneStudent, lesson: Lesson, position: number, name: string): Promise<void> {
    const task = lesson.tasks[position]!;
    const view = labForTask(cores, lesson, position).view();
    student.step = `${name}-0`;
    await read(student, byId('lesson-text'), ...(task.prediction ? [byId('lesson-question')] : []));
    if (task.prediction !== undefined) await student.tap(byId(`predict-${task.prediction}`));

    // One menu item cuts all of a laptop's links.
    const actions = (task.solution?.(view) ?? []).filter(({ type }, at) => type !== 'cut' || at === 0);
    student.step = `${name}-0-action`;
    if (lesson === lessons[0]) await student.tap(byId('lesson-start'));
    else if (actions.length === 0) await student.tap(byId('lesson-solve'));
    else for (const action of actions) await student.perform(action, view.members.length);

    for (let done = 0; done < task.statements.length;) {
      await student.playUntil(`${byId('lesson')}:not([data-done="${done}"]) ${next}`);
      const before = done;
      done = Number(await student.get('lesson').getAttribute('data-done'));
      student.step = `${name}-${done}`;
      const isLast = done === task.statements.length;
      await read(
        student,
        ...task.statements
          .slice(before, done)
          .map((_, at) => `${byId('lesson-statement')}:nth-child(${before + at + 1})`),
        ...(isLast && task.prediction ? [byId('lesson-answer')] : []),
        next,
      );
      const [x, y] = await student.tap(next);
      await student.waitFor(
        isLast ? `[data-done="0"], ${byId('free-practice')}` : `${byId('lesson')}:not(:has(${next}))`,
      );
      const underFinger = await student.page.evaluate(
        `document.elementFromPoint(${x}, ${y}).closest('button')?.innerText`,
      );
      expect(underFinger, `${student.step}: a double tap on Continue would press this`).toBeUndefined();
    }
  }

  const portrait = { width: 360, height: 640 };
  const landscape = { width: 640, height: 360 };
  const runs = [
    { locale: 'en', words: 'plain', ...portrait },
    { locale: 'zh-CN', words: 'raft', ...portrait },
    { locale: 'en', words: 'raft', ...landscape },
    ...(isThorough
      ? [
          { locale: 'en', words: 'raft', ...portrait },
          { locale: 'zh-CN', words: 'plain', ...portrait },
          { locale: 'en', words: 'plain', ...landscape },
          { locale: 'zh-CN', words: 'plain', ...landscape },
          { locale: 'zh-CN', words: 'raft', ...landscape },
        ]
      : []),
  ];
  it.each(runs)('keep in view what each text names ($locale, $words, $width × $height)', async (run) => {
    const { locale, words, width, height } = run;
    const student = await open(locale, { width, height });
    await student.get(`lab-words-${words}`).tap();
    // The speed and the vocabulary are below the first screen.
    await student.get('lab-sentence').evaluate((sentence) => sentence.scrollIntoView());
    for (const [number, lesson] of lessons.entries())
      for (const position of lesson.tasks.keys())
        await doTask(student, lesson, position, `${width}-${locale}-${words}-${number + 1}-${position + 1}`);
    expect(student.problems).toEqual([]);
    expect(await student.page.pageErrors()).toEqual([]);
  });

  it('start a laptop’s sheet with its actions, and show nextIndex only on request or in Raft terms', async () => {
    const student = await open('en');
    await student.get('lessons-button').tap();
    await student.get('lesson-replication').tap();
    const leader = student.page.locator(`${byId('lab-member')}[data-role=leader] .disc`);
    const sheet = (): Promise<string> => student.get('fault-menu').innerText();

    await leader.tap();
    await expect.poll(sheet).toMatch(/^Ana · leads\s+Switch off/);
    expect(await sheet()).not.toContain('nextIndex');
    await student.get('lab-details').tap();
    await expect.poll(sheet).toContain('nextIndex');

    await student.get('inspector-close').tap();
    await student.get('lab-words-raft').tap();
    await leader.tap();
    await expect.poll(sheet).toMatch(/^Ana · leader\s+currentTerm[^]*nextIndex/);
  });

  it('stop saying that Ana leads, and offering to switch her off, once the student has done that', async () => {
    const student = await open('en');
    await student.get('lessons-button').tap();
    await student.get('lesson-split-vote').tap();
    await student.waitFor(byId('requested-align'));
    await student.perform({ type: 'stop', member: 0 }, 5);
    await student.playUntil(`${byId('requested-align')}.primary`);
    await student.perform({ type: 'align-timers' }, 5);
    await expect.poll(() => student.get('lesson').innerText()).toContain('Now watch');
    expect(await student.get('lesson').innerText()).not.toContain('Ana');
    expect(await student.get('requested-align').count()).toBe(0);
  });

  it('let free play continue from the first screen after a reload', async () => {
    const student = await open('en');
    await student.get('lessons-button').tap();
    await student.get('lesson-free').tap();
    await student.waitFor(byId('free-practice'));
    await student.page.reload();
    await student.waitFor(byId('free-practice'));
    await student.lookFor(...ring, byId('lab-resume'));
    expect(student.problems).toEqual([]);
    await student.tap(byId('lab-resume'));
    await student.playUntil(`${byId('lab-member')}[data-role=leader]`);
    expect(await student.get('lab-resume').count()).toBe(0);
  });

  it('say when a task is too late, restart it, and keep a toast off the lesson', async () => {
    const student = await open('en');
    await student.get('lessons-button').tap();
    await student.get('lesson-quick-return').tap();
    // The stage scrolls back to the ring when the lesson appears, which would move Play from under the finger.
    await student.waitFor(byId('lesson-solve'));
    await student.get('lab-play').tap();
    await student.playUntil(byId('lesson-stuck'));
    await student.get('menu-button').tap();
    await student.get('copy-moment').tap();
    await student.waitFor(byId('toast'));
    student.step = 'stuck';
    await student.lookFor(
      ...ring,
      ...logs,
      ...['toast', 'menu-button', 'lesson-text', 'lesson-stuck', 'lesson-restart'].map(byId),
    );

    await student.tap(byId('lesson-restart'));
    await student.waitFor(byId('lesson-reset'));
    await student.waitFor(`body:not(:has(${byId('toast')}))`);
    await doTask(student, lessons[5]!, 0, 'restarted');
    expect(student.problems).toEqual([]);
  });
});
