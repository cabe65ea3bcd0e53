/** Shared helpers for tests in which a phone visits a member. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { chromium, type Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFailed, onTestFinished } from 'vitest';
import type { Params } from '../../../src/api/contract.ts';
import type { SavedLinks } from '../../../src/visitors/links/links-file.ts';
import type { MemberProcess } from '../../support/members/harness.ts';
import { appearancesOf, expectAccessible } from './appearance.ts';
import { isScreenshotWanted } from './desktop.ts';
import { addLanAddress, lanAddress, Phone } from './phone.ts';

/** Returns a function that starts a phone for the running test. */
export function setUpPhones(): (locale?: string) => Promise<Phone> {
  let browser: Browser;
  beforeAll(async () => {
    addLanAddress();
    browser = await chromium.launch({ executablePath: process.env['RAFTPAD_BROWSER']! });
  });
  afterAll(() => browser.close());
  return async (locale) => {
    const phone = await Phone.start(browser, locale);
    onTestFailed(() => void console.log(phone.errors));
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail') await screenshot(phone, 'failed');
      await phone.context.close();
    });
    return phone;
  };
}

export async function addNote(member: MemberProcess, title: string, text: string): Promise<string> {
  const { note } = await member.call('notes.create', { title });
  await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: text }], committed: true });
  return note;
}

export async function textOf(member: MemberProcess, note: string): Promise<string> {
  return (await member.call('notes.read', { note })).text;
}

export async function share(
  host: MemberProcess,
  link: Params<'visits.create'>,
): Promise<{ url: string; visit: string }> {
  const { urls, visit } = await host.call('visits.create', link);
  return { url: urls.find((url) => url.includes(lanAddress))!, visit };
}

/** Makes a stopped member's links expire in four minutes. Returns the expiry time. */
export async function expireLinksSoon(dataDirectory: string): Promise<number> {
  const file = join(dataDirectory, 'visits.json');
  const saved = JSON.parse(await readFile(file, 'utf8')) as SavedLinks;
  const expiresAtMs = Date.now() + 4 * 60_000;
  await writeFile(file, JSON.stringify({ ...saved, links: saved.links.map((link) => ({ ...link, expiresAtMs })) }));
  return expiresAtMs;
}

/** Types while everything the phone sends is dropped, then breaks the connection and lets the next one succeed. */
export async function typeWhileOffline(phone: Phone, text: string, meanwhile: () => Promise<unknown>): Promise<void> {
  await phone.page.evaluate(`window.send = WebSocket.prototype.send;
    window.request = fetch;
    WebSocket.prototype.send = function () { window.cut = () => this.close(); };
    window.fetch = (url, options) => url.endsWith('/send') ? new Promise((_, fail) => (window.cut = fail)) : request(url, options);
    null`);
  await phone.type(text);
  await meanwhile();
  await phone.page.evaluate('WebSocket.prototype.send = window.send; window.fetch = window.request; window.cut()');
}

/** Saves a screenshot in each of the screen's colour schemes, and checks accessibility, overflow and touch target sizes. */
export async function checkPhone(phone: Phone, screen: string): Promise<void> {
  for (const colorScheme of new Set(appearancesOf(screen).map(([, scheme]) => scheme))) {
    await phone.page.emulateMedia({ colorScheme });
    await screenshot(phone, `${screen}-${colorScheme}`);
    await expectAccessible(phone, `${screen}-${colorScheme}`);
  }
  await phone.page.emulateMedia({ colorScheme: 'light' });
  expect(await phone.smallTargets(), screen).toEqual([]);
  const width = await phone.page.evaluate('document.querySelector("main").scrollWidth');
  expect(width, screen).toBe(phone.page.viewportSize()!.width);
}

export async function screenshot({ page }: Phone, name: string): Promise<void> {
  if (isScreenshotWanted(name)) await page.screenshot({ path: `test-results/screenshots/visitor-${name}.png` });
}
