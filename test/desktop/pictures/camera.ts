import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { projectDirectory } from '../../../build/project.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { readPng } from '../support/png.ts';
import { palettePng } from './palette-png.ts';

/** A selector for the element to capture, or a height measured from the top of the window. Defaults to the whole window. */
type Part = string | number;

/**
 * Takes one screenshot per guide language. Both are taken before either is saved, because a cursor's name label would
 * otherwise fade.
 */
export async function takeGuidePictures(app: DesktopApp, name: string, part?: Part): Promise<void> {
  const english = await screenshotOf(app, part);
  await switchTo(app, 'zh-CN');
  const chinese = await screenshotOf(app, part);
  await switchTo(app, 'en');
  await save(english, `guide/en/${name}`);
  await save(chinese, `guide/zh-CN/${name}`);
}

export async function takePicture(app: DesktopApp, name: string): Promise<void> {
  await save(await screenshotOf(app), name);
}

async function switchTo({ page }: DesktopApp, language: string): Promise<void> {
  await page.evaluate(`window.raftpad.setSettings(${JSON.stringify({ language })})`);
  await page.locator(`html[lang="${language}"]`).waitFor();
}

async function save(screenshot: Buffer, name: string): Promise<void> {
  await savePng(palettePng(readPng(screenshot)), name);
}

export async function savePng(png: Buffer, name: string): Promise<void> {
  const file = join(projectDirectory, 'docs', 'pictures', `${name}.png`);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, png);
  console.log(file);
}

async function screenshotOf({ page }: DesktopApp, part?: Part): Promise<Buffer> {
  // Clear the hover and focus highlights from whatever was clicked last.
  await page.mouse.move(0, 0);
  await page.evaluate('document.activeElement?.blur()');
  const animations = 'disabled';
  if (typeof part === 'string') return await page.locator(part).screenshot({ animations });
  const [width, height] = await page.evaluate<[number, number]>('[innerWidth, innerHeight]');
  return await page.screenshot({ animations, clip: { x: 0, y: 0, width, height: part ?? height } });
}
