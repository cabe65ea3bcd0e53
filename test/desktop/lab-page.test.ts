import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium, type Browser, type BrowserContextOptions, type Page } from 'playwright-core';
import { preview } from 'vite';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { outputDirectory } from '../../build/project.ts';
import { expectAccessible } from './support/appearance.ts';
import { patienceMs } from './support/desktop.ts';

const folder = join(outputDirectory, 'lab');

describe('the web page of the lab, in a plain browser', () => {
  let browser: Browser;

  beforeAll(async () => {
    browser = await chromium.launch(
      process.platform === 'linux'
        ? { executablePath: execFileSync('which', ['chromium'], { encoding: 'utf8' }).trim() }
        : { channel: process.platform === 'win32' ? 'msedge' : 'chrome' },
    );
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

  it('teaches a lesson from disk, and remembers language and words', async () => {
    const page = await open(pathToFileURL(join(folder, 'index.html')).href, { locale: 'en' });
    await page.getByTestId('lesson-start').click();
    await page.getByTestId('lesson-solve').click();
    await page.getByTestId('lesson-next').waitFor();
    await page.getByTestId('lab-play').click();
    await page.getByTestId('language-zh-CN').click();
    await page.getByTestId('lab-words-raft').click();
    await page.reload();
    await page.getByTestId('lab-member').filter({ hasText: '任期' }).first().waitFor();
    await page.close();
  });

  it('shares a moment as a link from a web server, and stands still with reduced motion', async () => {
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
