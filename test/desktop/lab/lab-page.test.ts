import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium, type Browser, type BrowserContext, type BrowserContextOptions, type Page } from 'playwright-core';
import { preview } from 'vite';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { outputDirectory } from '../../../build/project.ts';
import { encodeRunFile, encodeRunLink } from '../../../src/api/checked-run/run-link.ts';
import { exampleRun } from '../../api/checked-run/example-run.ts';
import { expectAccessible } from '../support/appearance.ts';
import { patienceMs } from '../support/desktop.ts';
import { lessonButtons, lessonPassed } from '../support/lesson.ts';

const folder = join(outputDirectory, 'lab');
const onDisk = pathToFileURL(join(folder, 'index.html')).href;

describe("the lab's web page in an ordinary browser", { tags: 'browser' }, () => {
  let browser: Browser;

  beforeAll(async () => {
    browser = await chromium.launch({ executablePath: process.env['RAFTPAD_BROWSER']! });
  });
  afterAll(() => browser.close());

  async function open(address: string, options: BrowserContextOptions): Promise<Page> {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce', ...options });
    page.setDefaultTimeout(patienceMs);
    await page.goto(address);
    await page.getByTestId('lab-sentence').waitFor();
    expect([...(await page.pageErrors()), ...(await page.consoleMessages()).map((each) => each.text())]).toEqual([]);
    return page;
  }

  it('runs a lesson from disk on a phone, and remembers the language and terminology', async () => {
    const page = await open(onDisk, {
      viewport: { width: 390, height: 844 },
      isMobile: true,
      hasTouch: true,
      locale: 'en',
    });
    expect(await page.evaluate('[innerWidth, document.documentElement.scrollWidth]')).toEqual([390, 390]);
    await page.getByTestId('lab-faster').tap();
    while ((await page.locator(lessonPassed).count()) === 0) await page.locator(lessonButtons).tap();
    await page.getByTestId('lessons-button').tap();
    await page.getByTestId('lesson-free').tap();
    await page.getByTestId('lab-member').first().locator('.disc').tap();
    await page.getByTestId('lab-facts').filter({ hasText: 'currentTerm' }).waitFor();
    await page.screenshot({ path: 'test-results/screenshots/lab-page-phone.png' });
    await expectAccessible({ page }, 'lab-page-phone');
    await page.getByTestId('fault-stop').tap();
    await page.locator('[data-testid=lab-member][data-role=off]').waitFor();
    await page.getByTestId('language-zh-CN').tap();
    await page.getByTestId('lab-words-raft').tap();
    await page.reload();
    await page.getByTestId('logs-legend').filter({ hasText: '集群配置' }).waitFor();
    await page.close();
  });

  describe('a student’s progress', () => {
    const task = (page: Page) =>
      page.getByTestId('lesson').evaluate((card) => `${card.querySelector('h2')?.textContent} ${card.dataset['task']}`);
    const passed = (page: Page) => page.locator(lessonPassed).locator('..').allTextContents();

    /** Opens a tab in this browser profile. */
    async function openTab(profile: BrowserContext, address = onDisk): Promise<Page> {
      const page = await profile.newPage();
      await page.goto(address);
      await page.getByTestId('lab-faster').click({ clickCount: 3 });
      return page;
    }

    async function newProfile(): Promise<BrowserContext> {
      const profile = await browser.newContext({ viewport: { width: 1280, height: 800 }, locale: 'en' });
      onTestFinished(() => profile.close());
      profile.setDefaultTimeout(patienceMs);
      return profile;
    }

    /** Plays the current task until all its statements are ticked. */
    async function solve(page: Page, statements: number): Promise<void> {
      await page.bringToFront();
      await page.getByTestId('lesson-start').or(page.getByTestId('lesson-solve')).first().click();
      for (let done = 1; done <= statements; done += 1) {
        await page.locator(`[data-done="${done}"] [data-testid=lesson-next]`).waitFor();
        if (done < statements) await page.getByTestId('lesson-next').click();
      }
    }

    async function copyLink(page: Page): Promise<string> {
      await page.getByTestId('menu-button').click();
      await page.getByTestId('copy-moment').click();
      await page.getByTestId('toast').waitFor();
      return page.url();
    }

    it('is shared by tabs, and each returns to its own task after a reload', async () => {
      const profile = await newProfile();
      const first = await openTab(profile);
      const second = await openTab(profile);
      await solve(second, 3);
      await first.bringToFront();
      await first.getByTestId('lesson-quick-return').click();
      await expect.poll(() => passed(first)).toEqual([expect.stringContaining('Choosing a leader')]);
      await solve(first, 1);
      await copyLink(first);
      await first.getByTestId('lesson-next').click();
      await expect.poll(() => first.url()).toBe(onDisk);
      await solve(first, 2);
      await copyLink(first);

      await second.bringToFront();
      await second.getByTestId('lesson-partition').click();
      await expect.poll(() => passed(second)).toHaveLength(2);
      await first.bringToFront();
      await first.reload();
      expect(await task(first)).toBe('The leader comes right back 1');
      expect(await first.getByTestId('lesson-borrowed').count()).toBe(0);
      await second.bringToFront();
      await second.reload();
      expect(await task(second)).toBe('The network splits 0');
      expect(await task(await openTab(profile))).toBe('The network splits 0');
    });

    /** Describes what a paused lab shows. */
    const shown = async (page: Page) => ({
      card: await page.locator('[data-testid=lessons] > [aria-current=step] h2').textContent(),
      roles: await page.getByTestId('lab-member').evaluateAll((all) => all.map((each) => each.dataset['role'])),
      sentence: await page.getByTestId('lab-sentence').textContent(),
    });

    it.each([
      ['a linked run', '3;7;900', 'Free play'],
      ['a challenge', 'double-vote;3;7;900', 'Break this Raft'],
      ['a classmate’s lesson', 'lesson,first-election,0,0,0;paper;5;42;100', 'Choosing a leader'],
    ])('includes what was done in %s, after a reload', async (_, link, card) => {
      const page = await openTab(await newProfile(), `${onDisk}#${link}`);
      await page.getByTestId('lab-slower').click({ clickCount: 8 });
      await page.getByTestId('lab-member').nth(2).press('Enter');
      await page.getByTestId('fault-stop').click();
      await page.locator('[data-testid=lab-member][data-role=off]').waitFor();
      await page.reload();
      await expect.poll(() => shown(page)).toMatchObject({ card, roles: expect.arrayContaining(['off']) });
      expect(await page.getByTestId('lab-play').getAttribute('data-playing')).toBe('false');
    });

    it('includes a rewound run in free play, until the student returns to a lesson', async () => {
      const page = await openTab(await newProfile());
      await page.getByTestId('lesson-free').click();
      await page.getByTestId('laptops-3').click();
      await expect.poll(async () => (await shown(page)).roles.sort()).toEqual(['follower', 'follower', 'leader']);
      await page.keyboard.press('ArrowLeft');
      await page.getByTestId('lab-continue').waitFor();
      const before = await shown(page);
      await page.reload();
      await page.getByTestId('lab-continue').waitFor();
      expect(await shown(page)).toEqual(before);

      await page.getByTestId('lesson-partition').click();
      await page.getByTestId('lesson').waitFor();
      await page.reload();
      expect(await task(page)).toBe('The network splits 0');
    });

    it('includes a run that new settings have replaced, also after a reload', async () => {
      const page = await openTab(await newProfile(), `${onDisk}#paper;5;1;600;time-out,0@1;write,0,rope@200`);
      const logsWithRope = page.locator('[data-testid=lab-log][data-texts*=rope]');
      await page.getByTestId('extension-preVote').click();
      await expect.poll(() => logsWithRope.count()).toBe(0);
      await page.getByRole('button', { name: 'Back to previous run' }).click();
      await expect.poll(() => logsWithRope.count()).toBe(5);
      await page.getByTestId('laptops-3').click();
      await page.getByTestId('lesson-partition').click();
      await page.getByTestId('lesson').waitFor();
      await page.reload();
      await page.getByTestId('menu-button').click();
      await page.getByTestId('previous-run').click();
      await expect.poll(() => logsWithRope.count()).toBe(5);
    });

    it('gains nothing from a classmate’s link to a finished lesson', async () => {
      const classmate = await openTab(await newProfile());
      await solve(classmate, 3);
      const page = await openTab(await newProfile(), await copyLink(classmate));
      await page.getByTestId('lesson-borrowed').waitFor();
      await page.getByTestId('lesson-next').click();
      await page.getByTestId('lesson-first-election').waitFor();
      expect(await passed(page)).toEqual([]);
    });
  });

  it('does not solve or leave a task with the second click of a double click, and splits the network in free play', async () => {
    const page = await open(onDisk, { locale: 'en' });
    await page.getByTestId('lesson-leader-crash').click();
    await page.getByTestId('lesson-solve').dispatchEvent('click', { detail: 2 });
    expect(await page.getByTestId('lab-play').getAttribute('data-playing')).toBe('false');
    await page.getByTestId('lesson-latest-text').click();
    await page.getByTestId('lesson-question').waitFor();
    await page.getByTestId('lesson-solve').click();
    await page.getByTestId('lesson-next').dispatchEvent('click', { detail: 2 });
    await page.getByTestId('lesson-snapshot').dispatchEvent('click', { detail: 2 });
    // The simulation answers in order, so it has handled both clicks once it has stepped back.
    const shownMs = () => page.getByTestId('lab-time').getAttribute('data-ms');
    const before = await shownMs();
    await page.keyboard.press('ArrowLeft');
    await expect.poll(shownMs).not.toBe(before);
    expect(await page.getByTestId('lesson').getAttribute('data-task')).toBe('0');
    await page.getByTestId('lab-step').click();
    await page.getByTestId('lesson-next').click();
    await page.locator('[data-testid=lesson][data-task="1"]').filter({ hasText: 'Ask Ana again' }).waitFor();
    await page.getByTestId('lesson-free').click();
    await page.getByTestId('free-split').click();
    await expect.poll(() => page.locator('[data-testid=lab-link].cut').count()).toBe(6);
    await page.close();
  });

  it("shows a leader's state, and a message's fields and Figure 2 rule, on a lecture hall screen", async () => {
    const page = await open(`${onDisk}#5;2;300;time-out,0@0;cut,0,3@200;write,0,rope@208`, {
      viewport: { width: 1920, height: 1080 },
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    const get = (id: string) => page.getByTestId(id);
    const ofEach = (id: string, name: string) =>
      get(id).evaluateAll((all, key) => all.map((each) => each.getAttribute(key)), name);
    expect(await ofEach('lab-log', 'data-commit')).toEqual(['3', '3', '3', '2', '3']);
    expect(await get('lab-value').allTextContents()).toEqual(['rope', 'rope', 'rope', '–', 'rope']);
    expect(await get('lab-request').getAttribute('data-state')).toBe('answered');
    expect((await get('lab-log').locator('.term').first().boundingBox())!.height).toBeGreaterThan(20);

    await get('lab-member').first().press('Enter');
    expect(await get('lab-facts').innerText()).toMatch(/votedFor\s+Ana\s+commitIndex\s+3\s+lastApplied\s+3/);
    await get('lab-details').press('Enter');
    expect(await get('lab-progress').innerText()).toMatch(/Bo\s+4\s+3\s[^]*Dee\s+\d\s+2/);
    await page.keyboard.press('Escape');

    await get('lab-picture-diagram').click();
    await page.locator('[data-testid=lab-arrows] .head.change').waitFor();
    do await get('lab-arrows').press('ArrowUp');
    while ((await get('lab-arrows').getAttribute('aria-label')) !== 'Message from Ana to Bo: Change');
    await page.keyboard.press('Enter');
    expect(await get('lab-facts').innerText()).toMatch(
      /prevLogIndex\s+2\s+prevLogTerm\s+2\s+entries\s+3 · term 2 · rope/,
    );
    expect(await get('lab-outcome').innerText()).toContain('At Bo:');
    await expectAccessible({ page }, 'lab-page-diagram');
    await page.keyboard.press('Escape');

    await get('menu-button').click();
    await get('copy-moment').click();
    await get('toast').waitFor();
    expect(await page.evaluate('navigator.clipboard.readText()')).toMatch(
      /^raftpad:\/\/practice#begin;5;2;300;.*;end$/,
    );
    await page.close();
  });

  it('opens a recorded run of a student’s program from a link or a file', async () => {
    const page = await open(`${onDisk}#${await encodeRunLink(exampleRun)}`, { locale: 'zh-CN', colorScheme: 'dark' });
    await page.getByTestId('run-to-breach').click();
    await page.keyboard.press('ArrowRight');
    expect(await page.getByTestId('lab-sentence').innerText()).toContain('Ana 成为任期 1 的领导者');
    await expectAccessible({ page }, 'lab-page-run');
    await page.getByTestId('menu-button').click();
    await page.getByTestId('open-moment').click();
    const buffer = Buffer.from(encodeRunFile({ ...exampleRun, seed: 4711 }));
    await page.getByTestId('run-file').setInputFiles({ name: 'other.raftrun', mimeType: 'application/json', buffer });
    const runFromFile = page.getByTestId('run').filter({ hasText: '4711' });
    await runFromFile.waitFor();

    // Neither a truncated link nor a reload, with the first run still in the address, takes the file's run away.
    await page.getByTestId('menu-button').click();
    await page.getByTestId('open-moment').click();
    await page.getByTestId('moment-text').fill((await encodeRunLink(exampleRun)).slice(0, -10));
    await page.getByTestId('moment-open').click();
    await page.getByTestId('toast').waitFor();
    await page.reload();
    await runFromFile.waitFor();
    await page.close();
  });

  it('shares a link to a point in the run when served over HTTP, and respects reduced motion', async () => {
    const server = await preview({ configFile: false, base: '/raft/', build: { outDir: folder } });
    onTestFinished(() => server.close());
    const permissions = ['clipboard-read', 'clipboard-write'];
    const page = await open(server.resolvedUrls!.local[0]!, { permissions });
    expect(await page.getByTestId('lab-play').getAttribute('data-playing')).toBe('false');
    await expectAccessible({ page }, 'lab-page');
    await page.getByTestId('lab-slower').click({ clickCount: 3 });
    await page.getByTestId('lesson-bugs').click();
    await page.getByTestId('bug-skip').click();
    await page.getByTestId('bug-harm').waitFor();
    await page.getByTestId('menu-button').click();
    await page.getByTestId('copy-moment').click();
    await page.getByTestId('toast').waitFor();

    const link = await page.evaluate<string>('navigator.clipboard.readText()');
    const other = await open(link, { locale: 'zh-CN', colorScheme: 'dark' });
    expect(await other.getByTestId('bug-harm').innerText()).toContain('晨光');
    await other.screenshot({ path: 'test-results/screenshots/lab-page.png' });
    await expectAccessible({ page: other }, 'lab-page-zh-CN-dark');
  });
});
