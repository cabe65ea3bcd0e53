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
const ring = [`${byId('lab-member')} .disc`, `${byId('lab-member')} .name`, byId('lab-sentence')];
const next = byId('lesson-next');

describe('the lessons on a 375 × 667 phone', { tags: 'browser' }, () => {
  let browser: Browser;

  beforeAll(async () => {
    browser = await chromium.launch({ executablePath: process.env['RAFTPAD_BROWSER']! });
  });
  afterAll(() => browser.close());

  async function open(locale: string): Promise<PhoneStudent> {
    const viewport = { width: 375, height: 667 };
    const page = await browser.newPage({ viewport, isMobile: true, hasTouch: true, locale, reducedMotion: 'reduce' });
    onTestFinished(() => page.close());
    page.setDefaultTimeout(patienceMs);
    return PhoneStudent.open(page, address);
  }

  /** Follows a task's text, and reads each statement. Ends by tapping Continue. */
  async function doTask(student: PhoneStudent, lesson: Lesson, position: number, name: string): Promise<void> {
    const task = lesson.tasks[position]!;
    const view = labForTask(cores, lesson, position).view();
    student.step = `${name}-0`;
    await student.lookFor(...ring, byId('lesson-text'), ...(task.prediction ? [byId('lesson-question')] : []));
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
      await student.lookFor(
        ...ring,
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

  const wordings = ['en plain', 'zh-CN raft', ...(isThorough ? ['en raft', 'zh-CN plain'] : [])];
  it.each(wordings)('keep the ring, each statement and each needed button in view (%s)', async (wording) => {
    const [locale = '', words] = wording.split(' ');
    const student = await open(locale);
    await student.tap(byId(`lab-words-${words}`));
    // Choosing the speed has scrolled the stage.
    await student.get('lab-sentence').evaluate((sentence) => sentence.scrollIntoView());
    for (const [number, lesson] of lessons.entries())
      for (const position of lesson.tasks.keys())
        await doTask(student, lesson, position, `${locale}-${words}-${number + 1}-${position + 1}`);
    expect(student.problems).toEqual([]);
    expect(await student.page.pageErrors()).toEqual([]);
  });

  it('say when a task is too late, restart it, and keep a toast off the lesson', async () => {
    const student = await open('en');
    await student.get('lessons-button').tap();
    await student.get('lesson-quick-return').tap();
    await student.get('lab-play').tap();
    await student.playUntil(byId('lesson-stuck'));
    await student.get('menu-button').tap();
    await student.get('copy-moment').tap();
    await student.waitFor(byId('toast'));
    student.step = 'stuck';
    await student.lookFor(...ring, ...['toast', 'lesson-text', 'lesson-stuck', 'lesson-restart'].map(byId));

    await student.tap(byId('lesson-restart'));
    await student.waitFor(byId('lesson-reset'));
    await doTask(student, lessons[5]!, 0, 'restarted');
    expect(student.problems).toEqual([]);
  });
});
