/** The window's features that look at a whole notebook. */
import { addDays, dayAt } from '../../../../src/api/shared/calendar.ts';
import { Desktop, type DesktopApp } from '../../../desktop/support/desktop.ts';
import { medians, prefixKeys, type BenchResults } from '../../bench-results.ts';
import { memberOf } from '../../member-of.ts';
import { sleep } from '../../usage.ts';
import type { Inputs } from '../inputs.ts';
import { folderOf, timeoutMs } from '../trial.ts';

/** Both are expressions for the page. */
interface Use {
  readonly action: string;
  readonly isShown: string;
}

const repeats = 5;
const element = (testId: string, inside = ''): string => `document.querySelector('[data-testid=${testId}] ${inside}')`;
const click = (testId: string, inside = ''): string => `${element(testId, inside)}.click()`;
const showsDay = (day: string): string => `${element('note-title')}?.value === '${day}' && ${element('editor')}`;

/** Returns the time from each click or key until its result is painted, the first time and as a median. */
export async function measureNotebook(inputs: Inputs): Promise<BenchResults> {
  const desktop = new Desktop();
  try {
    const app = await desktop.start('Ana', '--no-mdns');
    await app.createCluster('Camp', 'Ana');
    const member = await memberOf(app);
    await member.call('notes.import', { path: await folderOf(desktop.members, inputs.journal()), timeoutMs });
    member.close();
    await app.get('tag-tree').and(app.page.locator('[aria-busy=false]')).waitFor();
    await sleep(5);
    const rounds: BenchResults[] = [];
    while (rounds.length < repeats) rounds.push(await useEach(app));
    return { ...medians(rounds), ...prefixKeys('first', rounds[0]!) };
  } finally {
    await desktop.close();
  }
}

async function useEach(app: DesktopApp): Promise<BenchResults> {
  const today = dayAt(Date.now());
  const figures: Record<string, number> = {};
  const time = async (name: string, use: Use): Promise<void> => {
    figures[`${name}.waitMs`] = await waitMs(app, use);
  };
  await time('forMe', { action: click('nav-for-me'), isShown: element('open-line') });
  await time('note', { action: click('note-item'), isShown: element('editor') });
  await time('today', { action: click('nav-today'), isShown: showsDay(today) });
  await time('calendar', { action: click('open-calendar'), isShown: `document.querySelector('[data-has-note]')` });
  await app.page.keyboard.press('Escape');
  await time('yesterday', { action: click('previous-day'), isShown: showsDay(addDays(today, -1)) });
  await time('saveStatus', { action: click('saved', 'button'), isShown: element('save-details', '*') });
  await app.page.keyboard.press('Escape');
  await app.get('open-search').click();
  await app.get('search-input').waitFor();
  const typeQuery = `Object.assign(${element('search-input')}, { value: 'by:me after:2001-01-01 laptop' })
    .dispatchEvent(new InputEvent('input', { bubbles: true }))`;
  await time('search', { action: typeQuery, isShown: element('search-hit', 'mark') });
  await app.page.keyboard.press('Escape');
  return figures;
}

async function waitMs(app: DesktopApp, { action, isShown }: Use): Promise<number> {
  await sleep(0.5);
  return await app.page.evaluate(`(async () => {
    const startMs = performance.now();
    ${action};
    do {
      await new Promise(requestAnimationFrame);
      if (performance.now() - startMs > 20_000) throw new Error(${JSON.stringify(`Never shown: ${isShown}`)});
    } while (!(${isShown}));
    await new Promise((painted) => setTimeout(painted));
    return performance.now() - startMs;
  })()`);
}
