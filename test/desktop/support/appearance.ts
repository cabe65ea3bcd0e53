import axe, { type AxeResults } from 'axe-core';
import { expect } from 'vitest';
import type { Language } from '../../../src/api/shell/languages.ts';
import type { DesktopApp } from './desktop.ts';

/** Checks every combination of size, language and colour scheme. Too slow for each change. */
const isThorough = process.env['RAFTPAD_SCREENS'] === 'all';

/** Besides the present size of the window: a small one with the sidebar, a large screen, the smallest one, and the size of the design. */
const otherSizes: readonly (readonly [number, number])[] = [
  [900, 600],
  [1920, 1080],
  ...(isThorough
    ? ([
        [480, 600],
        [1280, 800],
      ] as const)
    : []),
];

type Appearance = readonly [Language, 'light' | 'dark'];

/** Cover each language and each colour scheme once. */
const usualAppearances: readonly Appearance[] = [
  ['zh-CN', 'dark'],
  ['en', 'light'],
];
const allAppearances: readonly Appearance[] = [['zh-CN', 'light'], ['en', 'dark'], ...usualAppearances];

/**
 * Saves screenshots of the current screen in both languages and colour schemes, and expects that axe finds no
 * accessibility problem, and that nothing is cut off in windows of other sizes. The window is in English and light
 * afterwards.
 */
export async function checkScreen(app: DesktopApp, screen: string): Promise<void> {
  const [widthBefore, heightBefore] = await app.page.evaluate<[number, number]>('[innerWidth, innerHeight]');
  await takeScreenshots(app, screen, isThorough ? allAppearances : usualAppearances, async (name) => {
    await expectAccessible(app, name);
    for (const [width, height] of otherSizes) {
      const sizedName = `${name}-${width}x${height}`;
      await app.resize(width, height);
      await expectToFit(app, sizedName);
      if (!isThorough) continue;
      await app.screenshot(sizedName);
      await expectAccessible(app, sizedName);
    }
    await app.resize(widthBefore, heightBefore);
  });
}

/** Saves only screenshots. Enough for a screen that consists of the same elements as a checked one. */
export async function captureScreen(app: DesktopApp, screen: string): Promise<void> {
  await takeScreenshots(app, screen, usualAppearances);
}

async function takeScreenshots(
  app: DesktopApp,
  screen: string,
  appearances: readonly Appearance[],
  check: (name: string) => Promise<void> = () => Promise.resolve(),
): Promise<void> {
  for (const appearance of appearances) {
    await setAppearance(app, appearance);
    const name = `${screen}-${appearance.join('-')}`;
    await app.screenshot(name);
    await check(name);
  }
}

async function setAppearance(app: DesktopApp, [language, colorScheme]: Appearance): Promise<void> {
  await app.page.evaluate(`window.raftpad.setSettings(${JSON.stringify({ language, colorScheme })})`);
  await app.page.locator(`html[lang="${language}"]`).waitFor();
  await app.until(
    colorScheme,
    () => app.page.evaluate<boolean>(`matchMedia('(prefers-color-scheme: ${colorScheme})').matches`),
    () => Promise.resolve('another colour scheme'),
  );
}

export async function expectAccessible(app: Pick<DesktopApp, 'page'>, name: string): Promise<void> {
  // A page that was reloaded has no axe yet.
  await app.page.evaluate(`if (window.axe === undefined) (() => {${axe.source}})()`);
  const run = `axe.run({ resultTypes: ['violations'] }).then(({ violations }) => violations)`;
  const violations = await app.page.evaluate<AxeResults['violations']>(run);
  expect(violations.map(({ id, nodes }) => `${name}: ${id}: ${nodes.map(({ html }) => html).join(' ')}`)).toEqual([]);
}

/** Quiet buttons exceed their parent by their padding, so that their text is aligned. In pixels. */
const alignment = 14;
/** The rest of the editor has parts that CodeMirror keeps outside the window on purpose. */
const controlsInEditor = '.cm-panels, .cm-version-choice, [data-testid=picture]';

/** Expects that no element is wider than its place, unless it scrolls or ends with an ellipsis. */
export async function expectToFit(app: DesktopApp, name: string): Promise<void> {
  const tooWide = await app.page.evaluate<string[]>(`[...document.querySelectorAll('#app *')]
    .filter((element) => {
      const { display, overflowX } = getComputedStyle(element);
      const { left, right, width } = element.getBoundingClientRect();
      if (width <= 1 || display === 'inline' || element.closest('svg, input, .visually-hidden')) return false;
      if (element.closest('.cm-editor') && !element.closest('${controlsInEditor}')) return false;
      const exceeds = overflowX === 'visible' && element.scrollWidth > element.clientWidth + ${alignment};
      return exceeds || left < 0 || right > innerWidth + 1;
    })
    .map((element) => element.localName + ' ' + (element.dataset.testid ?? '') + ' ' + element.textContent.trim().slice(0, 60))`);
  expect(tooWide, name).toEqual([]);
}
