import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { AxeResults } from 'axe-core';
import { expect } from 'vitest';
import type { Language } from '../../../src/api/shell/languages.ts';
import { isThorough } from '../../support/thorough.ts';
import { isScreenshotWanted, type DesktopApp } from './desktop.ts';

/** Whether to capture and check every combination of size, language and colour scheme, for a design review. */
const isReview = process.env['RAFTPAD_SCREENS'] === 'all';
const axeFile = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/**
 * Sizes to check besides the current one: a small window with the sidebar, a large screen, the minimum, and the
 * design's reference size.
 */
const otherSizes: readonly (readonly [number, number])[] = [
  [900, 600],
  [1920, 1080],
  ...(isReview
    ? ([
        [480, 440],
        [1280, 800],
      ] as const)
    : []),
];

type Appearance = readonly [Language, 'light' | 'dark'];

const startAppearance: Appearance = ['en', 'light'];
const oppositeAppearance: Appearance = ['zh-CN', 'dark'];

/**
 * Returns the language and colour scheme combinations to check: all of them in a thorough run, and otherwise one of two
 * opposite ones. The choice depends on the screen's name, so that it is independent of test order.
 */
export function appearancesOf(screen: string): readonly Appearance[] {
  if (isThorough || isReview) return [['zh-CN', 'light'], ['en', 'dark'], oppositeAppearance, startAppearance];
  return [hash('sha1', screen, 'buffer').readUInt8() % 2 === 0 ? startAppearance : oppositeAppearance];
}

/**
 * Saves a screenshot of the current screen in each appearance, and checks that axe finds no violations and that nothing
 * is clipped at other window sizes. Leaves the window in English and light mode.
 */
export async function checkScreen(app: DesktopApp, screen: string): Promise<void> {
  const [widthBefore, heightBefore] = await app.page.evaluate<[number, number]>('[innerWidth, innerHeight]');
  await takeScreenshots(app, screen, async (name) => {
    await expectAccessible(app, name);
    for (const [width, height] of otherSizes) {
      const sizedName = `${name}-${width}x${height}`;
      await app.resize(width, height);
      await expectToFit(app, sizedName);
      if (!isReview) continue;
      await app.screenshot(sizedName);
      await expectAccessible(app, sizedName);
    }
    await app.resize(widthBefore, heightBefore);
  });
}

/** Saves screenshots without running checks, which is enough for a screen built from elements checked elsewhere. */
export async function captureScreen(app: DesktopApp, screen: string): Promise<void> {
  if (isScreenshotWanted(screen)) await takeScreenshots(app, screen);
}

async function takeScreenshots(
  app: DesktopApp,
  screen: string,
  check: (name: string) => Promise<void> = () => Promise.resolve(),
): Promise<void> {
  const appearances = appearancesOf(screen);
  for (const appearance of appearances) {
    await setAppearance(app, appearance);
    const name = `${screen}-${appearance.join('-')}`;
    await app.screenshot(name);
    await check(name);
  }
  if (appearances.at(-1) !== startAppearance) await setAppearance(app, startAppearance);
}

async function setAppearance(app: DesktopApp, [language, colorScheme]: Appearance): Promise<void> {
  await app.page.evaluate(`window.raftpad.setSettings(${JSON.stringify({ language, colorScheme })})`);
  await app.page.locator(`html[lang="${language}"]`).waitFor();
  await app.until(
    colorScheme,
    () => app.page.evaluate<boolean>(`matchMedia('(prefers-color-scheme: ${colorScheme})').matches`),
    () => Promise.resolve('another colour scheme'),
  );
  // Wait for CSS transitions, or axe would measure the contrast of a colour that is still changing.
  await app.page.evaluate(`Promise.allSettled(
    document.getAnimations().filter((each) => each instanceof CSSTransition).map(({ finished }) => finished),
  ).then(() => null)`);
}

export async function expectAccessible(app: Pick<DesktopApp, 'page'>, name: string): Promise<void> {
  // Axe has to be injected again after a reload.
  if (await app.page.evaluate<boolean>('window.axe === undefined'))
    await app.page.evaluate(`(() => {${readFileSync(axeFile, 'utf8')}})()`);
  const run = `axe.run({ resultTypes: ['violations'] }).then(({ violations }) => violations)`;
  const violations = await app.page.evaluate<AxeResults['violations']>(run);
  expect(violations.map(({ id, nodes }) => `${name}: ${id}: ${nodes.map(({ html }) => html).join(' ')}`)).toEqual([]);
}

/** How many pixels quiet buttons overhang their parent. This equals their padding, so that their text lines up. */
const alignment = 14;
/** The only parts of the editor checked for overflow. CodeMirror deliberately positions some other parts off screen. */
const controlsInEditor = '.cm-panels, .cm-put-back, [data-testid=picture]';

/** Checks that no element overflows horizontally, unless it scrolls or is truncated with an ellipsis. */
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
