import type { Locator, Page } from 'playwright-core';
import type { LabAction } from '../../../src/simulation/lab/actions.ts';
import { patienceMs } from './desktop.ts';

export const byId = (name: string): string => `[data-testid=${name}]`;

/**
 * Runs in the lab's page. The simulation advances on animation frames, so it stands still except during `playUntil`,
 * which delivers frames as fast as it can. No step of a test can then come too late.
 */
const pageScript = `
  const paint = window.requestAnimationFrame.bind(window);
  // The drawings adapt to a new size in the next real frame.
  const settled = () => new Promise((resolve) => paint(() => paint(resolve)));
  const frames = new Map();
  let lastId = 0;
  let aheadMs = 0;
  window.requestAnimationFrame = (run) => (frames.set(++lastId, run), lastId);
  window.cancelAnimationFrame = (id) => frames.delete(id);

  window.waitUntil = async (selector, isPlaying) => {
    const deadline = Date.now() + ${patienceMs};
    while (document.querySelector(selector) === null) {
      if (Date.now() > deadline) throw new Error('Waited in vain for ' + selector + ' in:\\n' + document.body.innerText);
      for (const [id, run] of isPlaying ? [...frames] : []) {
        frames.delete(id);
        run(performance.now() + (aheadMs += 100));
      }
      await new Promise((resolve) => setTimeout(resolve));
    }
  };

  window.findHidden = (selectors) => settled().then(() => selectors.flatMap((selector) => {
    const elements = [...document.querySelectorAll(selector)];
    if (elements.length === 0) return [selector + ' is missing'];
    return elements.flatMap((element) => {
      const { left, top, width, height } = element.getBoundingClientRect();
      const owner = element.closest('svg')?.parentElement ?? element;
      const edges = [[width / 2, 2], [width / 2, height - 2], [2, height / 2], [width - 2, height / 2]];
      const isClamped = element.matches('[data-testid=lab-sentence]') && element.firstElementChild.scrollHeight > height + 4;
      const isSeen = height > 0 && !isClamped && edges.every(([x, y]) => owner.contains(document.elementFromPoint(left + x, top + y)));
      return isSeen ? [] : [selector + ' is hidden: ' + element.textContent];
    });
  }));

  window.findUndrawn = () => [...document.querySelectorAll('[data-testid=lab-log]')].flatMap((row) => {
    const { last = 0, texts } = row.dataset;
    const boxes = [...row.querySelectorAll('g[data-term]')];
    const wordOf = (box) => box.querySelector('text:not(.term)')?.textContent;
    const commands = boxes.filter((box) => box.matches('.command')).map(wordOf).join(' · ');
    const isWhole = row.querySelector('[data-testid=lab-snapshot]')
      ? texts.endsWith(commands)
      : boxes.length === Number(last) && texts === commands;
    const hasStars = boxes.every((box) => !box.matches('.no-op') || wordOf(box) === '★');
    return isWhole && hasStars ? [] : [row.ariaLabel + ' It shows ' + boxes.map(wordOf)];
  });

  window.centreOf = async (selector, position) => {
    await settled();
    const { x, y, width, height } = document.querySelectorAll(selector)[position].getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  };
`;

/** A student who uses the lab's page by touch, and never scrolls. */
export class PhoneStudent {
  readonly page: Page;
  /** Everything that was missing, cut off or covered when the student looked for it. */
  readonly problems: string[] = [];
  /** Names the current step in problems and screenshots. */
  step = '';

  private constructor(page: Page) {
    this.page = page;
  }

  static async open(page: Page, address: string): Promise<PhoneStudent> {
    await page.addInitScript(pageScript);
    await page.goto(address);
    await page.getByTestId('lab-faster').click({ clickCount: 3 });
    // A phone has no mouse, and one that rests on a toast keeps it open.
    await page.mouse.move(0, 0);
    return new PhoneStudent(page);
  }

  get(name: string): Locator {
    return this.page.getByTestId(name);
  }

  /** Waits for an element while the simulation stands still. */
  waitFor(selector: string): Promise<void> {
    return this.#call('waitUntil', selector, false);
  }

  playUntil(selector: string): Promise<void> {
    return this.#call('waitUntil', selector, true);
  }

  async lookFor(...selectors: string[]): Promise<void> {
    const hidden = await this.#call<string[]>('findHidden', selectors);
    this.problems.push(...hidden.map((problem) => `${this.step}: ${problem}`));
    if (process.env['RAFTPAD_SCREENS'] === 'all')
      await this.page.screenshot({ path: `test-results/screenshots/phone/${this.step}.png` });
  }

  /** Checks that each log is drawn from its first entry to its last, with every word and ★. */
  async readLogs(): Promise<void> {
    const undrawn = await this.#call<string[]>('findUndrawn');
    this.problems.push(...undrawn.map((problem) => `${this.step}: ${problem}`));
  }

  /** Returns the point that was tapped. */
  async tap(selector: string, position = 0): Promise<[number, number]> {
    const point = await this.#call<[number, number]>('centreOf', selector, position);
    await this.page.touchscreen.tap(...point);
    return point;
  }

  /** Performs an action as a lesson describes it: with the button below the logs, or from a menu in the ring. */
  async perform(action: LabAction, laptops: number): Promise<void> {
    const member = 'member' in action ? action.member : 'from' in action ? action.from : laptops;
    let button = '[data-testid^=requested-]';
    if ('message' in action || member < laptops) {
      if ('message' in action) await this.tap(`${byId('lab-message')}.change`);
      else await this.tap(`${byId('lab-member')} .disc`, member);
      button = byId(`fault-${action.type === 'cut' ? 'isolate' : action.type}`);
      await this.waitFor(`${byId('fault-menu')}:focus-within`);
    }
    await this.lookFor(button);
    await this.tap(button);
    await this.waitFor(`body:not(:has(${byId('fault-menu')}))`);
  }

  #call<Result>(name: string, ...args: unknown[]): Promise<Result> {
    return this.page.evaluate<Result>(`${name}(...${JSON.stringify(args)})`);
  }
}
