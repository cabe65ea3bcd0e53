import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { buildIfNeeded } from '../../../build/build.ts';
import { DemoRun } from '../../cli/support/demo-run.ts';
import { Shell } from '../../cli/support/shell.ts';
import { step, story } from '../../support/story.ts';
import { patienceMs } from '../support/desktop.ts';
import { stepThroughElection, stepThroughReplay, type ReplayFrame } from '../support/slow-motion.ts';

const names = ['Ana', 'Bo', 'Chen'];

it('the demo behaves as the four steps in its note describe', { ...story, tags: 'linux' }, async () => {
  await buildIfNeeded(['command']);
  const demo = new DemoRun(new Shell({}).start('demo', '--', '--remote-debugging-port=0', '--ozone-platform=x11'));
  await demo.printed(/The demo is ready/);
  const windows = new Map<string, Page>();
  const findWindows = async (): Promise<void> => {
    for (const name of names) if (!windows.has(name)) windows.set(name, await windowOf(join(demo.folders[0]!, name)));
  };
  const type = async (word: string): Promise<void> => {
    const [page] = windows.values();
    await page!.getByTestId('editor').press('Control+Home');
    await page!.keyboard.insertText(`${word} `);
  };
  const untilAllShow = async (selector: string, hasText = ''): Promise<void> => {
    for (const page of windows.values()) await page.locator(selector, { hasText }).first().waitFor();
  };
  const expectSlowCommit = async (letter: string): Promise<void> => {
    const pages = [...windows.values()];
    await pages[0]!.getByTestId('editor').press('Control+Home');
    for (const frames of await stepThroughReplay(pages, pages[0]!, letter)) {
      const commit = frames.findIndex(({ isCommitted }) => isCommitted);
      expect(frames[0]).toMatchObject({ isCommitted: false, confirmed: [] });
      expect(frames[commit - 1]!.confirmed).toHaveLength(2);
      expect(frames[commit]!.sentence).toMatch(/^Slowed down: entry \d+ committed on 2 of 3 after [\d.,]+ ms$/);
      expect([...frames.at(-1)!.confirmed].sort()).toEqual([...windows.keys()]);
    }
  };
  const crashLeader = (): Promise<void> =>
    expect.poll(async () => windows.delete(await demo.enter('crash leader', /(?<=Killed )\w+|no leader/))).toBe(true);

  await step('all windows show the note once the demo is ready', async () => {
    await findWindows();
    for (const page of windows.values()) expect(await page.getByTestId('editor').innerText()).toContain('Raft');
    await untilAllShow('[data-testid=raft-entry]', 'new note');
  });

  await step('a keystroke is replayed in slow motion in every window', () => expectSlowCommit('x'));

  await step('an edit is replicated to every window', async () => {
    await type('One');
    await untilAllShow('[data-testid=raft-entry][data-committed=true]', 'One');
  });

  await step("the election after a crash is replayed as the members' logs record it", async () => {
    const roleOf = (name: string): Promise<string> => windows.get(name)!.getByTestId('raft-role').innerText();
    const survivors: string[] = [];
    for (const name of names) if ((await roleOf(name)) !== 'Leader') survivors.push(name);
    const pages = survivors.map((name) => windows.get(name)!);
    const oldTerm = Number(await pages[0]!.getByTestId('raft-term').innerText());
    const replays = await stepThroughElection(pages, crashLeader);
    for (const frames of replays) {
      expect(frames[0]).toMatchObject({ term: oldTerm, sentence: expect.stringContaining('timer runs out') });
      expect(frames.at(-1)).toMatchObject({ isCommitted: true, sentence: expect.stringMatching(/after [\d.,]+ ms/) });
      for (const name of survivors)
        await expect
          .poll(() => loggedBy(join(demo.folders[0]!, name), oldTerm, frames.at(-1)!.term))
          .toEqual(replayedOf(name, frames));
    }
    expect(replays.map((frames) => frames.at(-1)!.role).sort()).toEqual(['Follower', 'Leader']);
  });

  await step('writing continues under the new leader', async () => {
    await type('Two');
    await untilAllShow('[data-testid=editor]', 'Two One');
  });

  await step('the replay shows no acknowledgement from the crashed laptop', () => expectSlowCommit('y'));

  await step('a second crash shows that the majority is lost', async () => {
    await crashLeader();
    await untilAllShow('[data-testid=raft-warning]');
    await untilAllShow('[data-testid=raft-step]', 'has only 1 of 3 pre-votes');
    await type('Three');
  });

  await step('the restarted members catch up', async () => {
    await demo.enter('restart', /(?:\w+ +(?:leader|follower) .*\d\n *){3}/);
    await findWindows();
    await untilAllShow('[data-testid=editor]', 'Three yTwo One');
    await untilAllShow('[data-testid=saved][data-waiting="0"]');
  });

  await step('Ctrl+C leaves nothing behind', () => demo.expectCleanExit(0, () => demo.child.kill('SIGINT')));
});

/** Returns what a member's log file says that it did in the elections between two terms. */
function loggedBy(profileFolder: string, oldTerm: number, newTerm: number): string[] {
  const log = readFileSync(join(profileFolder, 'logs', 'raftpad.log'), 'utf8');
  return [...log.matchAll(/(?<!,) (candidate|leader|granted vote|rejected vote)(?: for \w+)? in term (\d+)/g)]
    .filter(([, , term]) => Number(term) > oldTerm && Number(term) <= newTerm)
    .map(([, deed, term]) => `${deed} ${term}`);
}

/** Returns the same according to a replay. */
function replayedOf(name: string, frames: readonly ReplayFrame[]): string[] {
  const deeds = {
    candidate: `${name}, so it starts term`,
    leader: `${name} has a majority of the votes, and becomes the leader of term`,
    'granted vote': `${name} votes for \\w+ in term`,
    'rejected vote': `${name} refuses to vote for \\w+ in term`,
  };
  return frames.flatMap(({ sentence }) =>
    Object.entries(deeds).flatMap(([deed, words]) => {
      const term = new RegExp(`${words} (\\d+)`).exec(sentence)?.[1];
      return term === undefined ? [] : `${deed} ${term}`;
    }),
  );
}

async function windowOf(profileFolder: string): Promise<Page> {
  const port = parseInt(readFileSync(join(profileFolder, 'DevToolsActivePort'), 'utf8'));
  const browser = await chromium.connectOverCDP(`http://127.0.0.1:${port}`, { noDefaults: true, timeout: patienceMs });
  const context = browser.contexts()[0]!;
  context.setDefaultTimeout(patienceMs);
  return context.pages()[0] ?? (await context.waitForEvent('page'));
}
