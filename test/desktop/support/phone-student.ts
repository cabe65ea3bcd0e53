import type { Locator, Page } from 'playwright-core';
import type { LabAction } from '../../../src/simulation/lab/actions.ts';

export const byId = (name: string): string => `[data-testid=${name}]`;

/**
 * Runs in the lab's page. The simulation advances on animation frames, so it stands still except during `playUntil`,
 * which delivers frames as fast as it can. No step of a test can then come too late.
 */
const pageScript = `
  const frames = new Map();
  let [lastId, aheadMs] = [0, 0];
  window.requestAnimationFrame = (run) => (frames.set(++lastId, run), lastId);
  window.cancelAnimationFrame = (id) => frames.delete(id);

  window.waitUntil = async (selector, isPlaying) => {
    while (document.querySelector(selector) === null) {
      for (const [id, run] of isPlaying ? [...frames] : []) {
        frames.delete(id);
        run(performance.now() + (aheadMs += 100));
      }
      await new Promise((resolve) => setTimeout(resolve));
    }
  };

  window.findHidden = (selectors) => selectors.flatMap((selector) => {
    const elements = [...document.querySelectorAll(selector)];
    if (elements.length === 0) return [selector + ' is missing'];
    return elements.flatMap((element) => {
      const { left, top, width, height } = element.getBoundingClientRect();
      const owner = element.closest('svg')?.parentElement ?? element;
      const edges = [[width / 2, 1], [width / 2, height - 1], [1, height / 2], [width - 1, height / 2]];
      const isSeen = height > 0 && edges.every(([x, y]) => owner.contains(document.elementFromPoint(left + x, top + y)));
      return isSeen ? [] : [selector + ' is hidden: ' + element.textContent];
    });
  });

  window.centreOf = (selector, position) => {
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
