import type { Page } from 'playwright-core';
import { electionStepMs } from '../../../renderer/screens/raft/panel/slow-motion.ts';
import { commitStepMs } from '../../../renderer/screens/raft/replay/commit-timeline.ts';

/** What the Raft panel shows at one step of a replay. */
export interface ReplayFrame {
  readonly sentence: string;
  readonly role: string;
  readonly term: number;
  readonly commitIndex: number;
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
export function stepThroughReplay(
  pages: readonly Page[],
  author: Page,
  character: string,
  onStep?: () => Promise<void>,
): Promise<ReplayFrame[][]> {
  return stepThrough(pages, onStep, {
    cause: () => author.keyboard.insertText(character),
    shows: `[data-testid=raft-entry]:last-child [aria-label$="“${character}”"]`,
    stepMs: commitStepMs,
    // The entry is appended, confirmed by each voter, and committed.
    isLast: (step) => Promise.resolve(step === pages.length + 2),
  });
}

/** The same for the election that follows `crash`. `pages` are the survivors, which must be a majority. */
export function stepThroughElection(
  pages: readonly Page[],
  crash: () => Promise<void>,
  onStep?: () => Promise<void>,
): Promise<ReplayFrame[][]> {
  return stepThrough(pages, onStep, {
    cause: crash,
    shows: '[data-testid=raft-election]',
    stepMs: electionStepMs,
    isLast: async (_, page) => (await page.getByTestId('raft-election').getAttribute('data-step')) === 'first-commit',
  });
}

interface Expected {
  /** Leads to a commit. */
  readonly cause: () => Promise<void>;
  /** Selects something that is on screen throughout the replay. */
  readonly shows: string;
  readonly stepMs: number;
  readonly isLast: (step: number, page: Page) => Promise<boolean>;
}

async function stepThrough(
  pages: readonly Page[],
  onStep: (() => Promise<void>) | undefined,
  { cause, shows, stepMs, isLast }: Expected,
): Promise<ReplayFrame[][]> {
  const inAll = <Result>(run: (page: Page) => Promise<Result>): Promise<Result[]> => Promise.all(pages.map(run));
  await inAll((page) => page.locator(`${panel}[data-settled=true]`).waitFor());
  await inAll((page) => page.evaluate(holdClock));
  const traced = await inAll((page) => page.locator(panel).getAttribute('data-traced'));
  await cause();
  await inAll((page) => page.locator(`${panel}:not([data-traced="${traced[pages.indexOf(page)]}"])`).waitFor());
  const frames = pages.map((): ReplayFrame[] => []);
  let playing = pages;
  for (let step = 1; playing.length > 0; step += 1) {
    const wanted = `${panel}:has([data-testid=raft-replay][data-steps="${step}"]) ${shows}`;
    const stillPlaying = await inAll(async (page) => {
      if (!playing.includes(page)) return [];
      await page.evaluate(advanceClockTo(wanted, stepMs / 3));
      await page.locator(wanted).waitFor();
      frames[pages.indexOf(page)]!.push(await frameOf(page));
      return (await isLast(step, page)) ? [] : [page];
    });
    playing = stillPlaying.flat();
    await onStep?.();
  }
  await inAll((page) => page.evaluate('Date.now = realNow; null'));
  return frames;
}

const panel = '[data-testid=raft-panel]';
const holdClock = 'window.realNow = Date.now; window.heldNowMs = Date.now(); Date.now = () => heldNowMs; null';

/** The panel is drawn every 100 ms, so it sees each time that the clock is set to. */
const advanceClockTo = (selector: string, strideMs: number): string => `{
  const timer = setInterval(() => {
    if (document.querySelector(${JSON.stringify(selector)})) clearInterval(timer);
    else heldNowMs = Math.min(heldNowMs + ${strideMs}, realNow());
  }, 120);
}`;

async function frameOf(page: Page): Promise<ReplayFrame> {
  return {
    sentence: await page.getByTestId('raft-step').innerText(),
    role: await page.getByTestId('raft-role').innerText(),
    term: Number(await page.getByTestId('raft-term').innerText()),
    commitIndex: Number(await page.getByTestId('raft-commit-index').innerText()),
    isCommitted: (await page.getByTestId('raft-entry').last().getAttribute('data-committed')) === 'true',
    confirmed: await page.locator('[data-testid=raft-voter][data-confirmed=true] .one-line').allInnerTexts(),
  };
}
