import type { Page } from 'playwright-core';
import { stepMs } from '../../../renderer/screens/live/panel/slow-motion.ts';

/** What the Raft panel shows at one step of a replay. */
export interface ReplayFrame {
  readonly sentence: string;
  readonly isCommitted: boolean;
  /** The voters whose write or acknowledgement has been shown. */
  readonly confirmed: readonly string[];
}

/**
 * Types a character in `author`, and returns the frames of its replay in each of `pages`, which must be all the voters
 * that are running. Their clocks stand still between steps, so a slow machine misses none.
 *
 * @param onStep called while all windows show the same step
 */
export async function stepThroughReplay(
  pages: readonly Page[],
  author: Page,
  character: string,
  onStep?: () => Promise<void>,
): Promise<ReplayFrame[][]> {
  const inAll = <Result>(run: (page: Page) => Promise<Result>): Promise<Result[]> => Promise.all(pages.map(run));
  await inAll((page) => page.locator('[data-testid=raft-panel][data-settled=true]').waitFor());
  await inAll((page) => page.evaluate(holdClockAt(character)));
  await author.keyboard.insertText(character);
  await inAll((page) => page.locator(lastEntryWith(character)).waitFor());
  const frames = pages.map((): ReplayFrame[] => []);
  // The entry is appended, confirmed by each voter, and committed.
  for (let steps = 1; steps <= pages.length + 2; steps += 1) {
    if (steps > 1) await inAll((page) => page.evaluate(allowStep));
    await inAll((page) => page.locator(`[data-testid=raft-replay][data-steps="${steps}"]`).waitFor());
    for (const [position, frame] of (await inAll(frameOf)).entries()) frames[position]!.push(frame);
    await onStep?.();
  }
  await inAll((page) => page.evaluate('delete performance.now'));
  return frames;
}

const allowStep = `window.heldNowMs += ${stepMs + 1}`;
const lastEntryWith = (character: string): string =>
  `[data-testid=raft-entry]:last-child [aria-label$="“${character}”"]`;

/** Stops the page's clock, but lets the replays of earlier entries run to their end. */
const holdClockAt = (character: string): string => `{
  window.heldNowMs = performance.now();
  performance.now = () => heldNowMs;
  ${allowStep};
  new MutationObserver((_, observer) => {
    if (document.querySelector(${JSON.stringify(lastEntryWith(character))})) observer.disconnect();
    else ${allowStep};
  }).observe(document.querySelector('[data-testid=raft-replay]'), { attributeFilter: ['data-steps'] });
}`;

async function frameOf(page: Page): Promise<ReplayFrame> {
  return {
    sentence: await page.getByTestId('raft-step').innerText(),
    isCommitted: (await page.getByTestId('raft-entry').last().getAttribute('data-committed')) === 'true',
    confirmed: await page.locator('[data-testid=raft-voter][data-confirmed=true] .one-line').allInnerTexts(),
  };
}
