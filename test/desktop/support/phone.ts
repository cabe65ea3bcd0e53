import { execFileSync } from 'node:child_process';
import type { Browser, BrowserContext, Locator, Page } from 'playwright-core';
import { pathWithSystemPrograms, requireIsolatedNetwork } from '../../support/namespace.ts';
import { patienceMs } from './desktop.ts';

/**
 * Used instead of `localhost`, which browsers treat as a secure context. A real phone's page lacks `crypto.subtle` and
 * similar APIs, so tests must not have them either.
 */
export const lanAddress = '192.168.77.1';

/** Adds `lanAddress` to this process's network namespace. */
export function addLanAddress(): void {
  requireIsolatedNetwork();
  const env = { ...process.env, PATH: pathWithSystemPrograms };
  execFileSync('ip', ['address', 'replace', `${lanAddress}/32`, 'dev', 'lo'], { env });
}

/** A page expression for CodeMirror's `EditorView`. It reads the same property as `EditorView.findFromDOM`. */
export const editorView = `document.querySelector('[data-testid=editor]')?.cmTile.root.view`;

const android =
  'Mozilla/5.0 (Linux; Android 14; Pixel 8) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/130.0.0.0 Mobile Safari/537.36';

/** Chromium emulating a touchscreen phone. Its methods act as a visitor in the newest tab. */
export class Phone {
  readonly context: BrowserContext;
  /** Uncaught errors, and everything that the content security policy has blocked. */
  readonly errors: string[] = [];
  page!: Page;

  private constructor(context: BrowserContext) {
    this.context = context;
  }

  static async start(browser: Browser, locale = 'en'): Promise<Phone> {
    const screen = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };
    const context = await browser.newContext({ ...screen, locale, userAgent: android, reducedMotion: 'reduce' });
    context.setDefaultTimeout(patienceMs);
    // Match Safari, which has no `requestIdleCallback`, and had no `Promise.withResolvers` before 17.4.
    await context.addInitScript('delete window.requestIdleCallback; delete Promise.withResolvers;');
    const phone = new Phone(context);
    context.on('weberror', (error) => phone.errors.push(String(error.error().stack)));
    context.on('console', (message) => {
      if (/Content Security Policy|CodeMirror|live preview/.test(message.text())) phone.errors.push(message.text());
    });
    if (process.env['RAFTPAD_NO_WEBSOCKETS'] !== undefined) await phone.blockWebSockets();
    return phone;
  }

  /** Makes WebSockets fail immediately, starting with the next page load. */
  async blockWebSockets(): Promise<void> {
    await this.context.addInitScript(`window.WebSocket = class extends EventTarget {
      readyState = 0;
      constructor() { super(); setTimeout(() => this.dispatchEvent(new Event('error'))); }
      close() {}
    }`);
  }

  /** Opens a link in a new tab, as scanning a QR code would. Enters `name` on the first screen. */
  async scan(url: string, name?: string): Promise<void> {
    this.page = await this.context.newPage();
    await this.page.goto(url);
    if (name !== undefined) await this.giveName(name);
  }

  async giveName(name: string): Promise<void> {
    await this.get('visitor-name').fill(name);
    await this.get('give-name').tap();
  }

  get(testId: string): Locator {
    return this.page.getByTestId(testId);
  }

  line(text: string): Locator {
    return this.page.locator('.cm-line').filter({ hasText: text });
  }

  /** Taps after the last character of the line containing this text. */
  async tapBehind(text: string): Promise<void> {
    await this.line(text).scrollIntoViewIfNeeded();
    const { width, height } = (await this.line(text).boundingBox())!;
    await this.line(text).tap({ position: { x: width - 16, y: height - 12 } });
    // The editor reads the browser's selection shortly after the tap.
    await this.page.evaluate('new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))');
  }

  type(text: string): Promise<void> {
    return this.page.keyboard.type(text);
  }

  /** The text of the open note, with its Markdown marks. */
  text(): Promise<string> {
    return this.page.evaluate<string>(`${editorView}?.state.doc.toString() ?? ''`);
  }

  async untilSaved(sentence: string): Promise<void> {
    await this.get('saved').filter({ hasText: sentence }).waitFor();
  }

  /** Returns the bytes that this tab has transferred over the network. */
  loadedBytes(): Promise<number> {
    return this.page.evaluate<number>(
      'performance.getEntries().reduce((sum, each) => sum + (each.transferSize ?? 0), 0)',
    );
  }

  /** Returns the controls that are too small to be touch targets. */
  smallTargets(): Promise<string[]> {
    return this.page.evaluate<string[]>(`[...document.querySelectorAll('button, input, textarea')]
      .filter((control) => {
        const { width, height } = (control.closest('label') ?? control).getBoundingClientRect();
        return width > 0 && Math.min(width, height) < 43.5;
      })
      .map(({ outerHTML }) => outerHTML.slice(0, 120))`);
  }
}
