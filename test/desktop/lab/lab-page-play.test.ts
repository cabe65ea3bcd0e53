import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { projectDirectory } from '../../../build/project.ts';
import { englishIn } from '../../check/support/english.ts';
import { figure8 } from '../../check/support/figure-8.ts';
import { expectAccessible } from '../support/appearance.ts';
import { patienceMs } from '../support/desktop.ts';
import { sourceWith, startPlay } from '../support/play.ts';

async function openPlay(source: string, ...options: string[]): Promise<{ page: Page; program: string }> {
  const { address, program } = await startPlay(source, ...options);
  const browser = await chromium.launch({ executablePath: process.env['RAFTPAD_BROWSER']! });
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce', locale: 'en' });
  page.setDefaultTimeout(patienceMs);
  await page.goto(address);
  return { page, program };
}

it('a lesson in Chinese reveals a bug, and picks up the fixed code', { tags: 'browser' }, async () => {
  const { page, program } = await openPlay(sourceWith('counts a vote twice'), '--lang', 'zh-CN');
  const get = (id: string) => page.getByTestId(id);
  const scene = (result: string) => get('scenes-elections').locator(`[data-result=${result}]`);
  await get('play-view-lessons').click();
  await scene('failed').click();
  await get('predict-no').click();
  expect(await get('lesson-why').or(get('run-step')).count()).toBe(0);
  const logsBefore = await get('lab-logs').boundingBox();
  await get('lesson-next').click();
  await get('lesson-why').waitFor();
  expect(await get('run-breach').first().innerText()).toContain('只得到 5 票中的 2 票');
  expect(englishIn(await get('lesson').innerText())).toEqual([]);
  expect((await get('lab-logs').boundingBox())?.y).toBe(logsBefore?.y);
  await get('lab-picture-diagram').click();
  expect(await get('lab-diagram').textContent()).toContain('4 步');
  await expectAccessible({ page }, 'play-lesson-zh-CN');

  writeFileSync(program, sourceWith());
  await get('lesson').locator('[data-result=passed]').filter({ hasText: '现在通过' }).waitFor();
  await get('lesson-close').click();
  await expect.poll(() => scene('passed').count()).toBe(3);
  expect(await page.pageErrors()).toEqual([]);
});

it(
  'a lesson runs from its question to its answer, and saving cancels code that hangs',
  { tags: 'browser' },
  async () => {
    const hangsAtCommand = `process.stdin.on('data', (line) => {
    if (line.includes('"event":"command"')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  });`;
    const { page, program } = await openPlay(sourceWith('votes twice') + hangsAtCommand, '--patience', '3600');
    const get = (id: string) => page.getByTestId(id);
    await get('play-view-lessons').click();
    await get('scenes-elections').getByText('Two candidates of one term').click();
    expect(await get('lab-member').nth(2).getAttribute('data-role')).toBe('candidate');
    await get('lesson-next').click();
    await get('lesson').locator('[data-result=failed]').waitFor();

    writeFileSync(program, sourceWith());
    await get('lesson').locator('[data-result=passed]').waitFor();
    await get('lesson-next').click();
    await get('lesson-next').click();
    await get('lesson-why').waitFor();
    await page.locator('[data-testid=lab-play][data-playing=false]').waitFor();
    expect(await get('lab-sentence').innerText()).toMatch(/^Ana .*Bo.* term 1/);
    await get('lesson-close').click();
    await expect.poll(() => get('scenes-replication').locator('[data-scene]').count()).toBe(6);
  },
);

it('a student reproduces Figure 8 by hand, fixes the program, and replays the run', { tags: 'browser' }, async () => {
  const { page, program } = await openPlay(sourceWith('commits old entries'));
  const verdict = (type: string) => page.locator(`[data-testid=play-verdict][data-type=${type}]`).waitFor();

  for (const move of figure8) await perform(page, move);
  expect(await page.getByTestId('run-breach').innerText()).toContain('Leaders 4 (figure 8)');
  expect(await page.getByTestId('run-damage').innerText()).toContain('Leader Completeness');
  await expectAccessible({ page }, 'play-failed');

  writeFileSync(program, 'half a change');
  await verdict('other');
  expect(await page.getByTestId('run-prints').innerText()).toContain('SyntaxError');
  // The CLI now has only the run that the syntax error has cut short.
  await page.reload();
  await page.getByTestId('run-prints').waitFor();
  writeFileSync(program, sourceWith());
  await verdict('gone');
  await page.keyboard.press('p');
  await verdict('none');
  expect(await page.getByTestId('lab-sentence').innerText()).toContain('Chen leads term 4');

  await page.emulateMedia({ colorScheme: 'dark' });
  await page.getByTestId('language-zh-CN').click();
  await expectAccessible({ page }, 'play-mended-zh-CN-dark');
  await page.getByTestId('lab-play').click();
  await page.getByTestId('run-step').filter({ hasText: 'Bo 删除条目 1' }).waitFor();
  expect(await page.pageErrors()).toEqual([]);
});

it(
  'names the handler to write when a program ignores a timer or a request, until it is saved',
  { tags: 'browser' },
  async () => {
    const starter = readFileSync(join(projectDirectory, 'src', 'cli', 'check', 'starters', 'raft.mjs'), 'utf8');
    const asksForVotes = `onElectionTimeout() {
    if (this.me === 0) return;
    Object.assign(this, { role: 'candidate', currentTerm: 1, votedFor: this.me });
    this.out.send(0, 'RequestVote', { term: 1, candidateId: this.me, lastLogIndex: 0, lastLogTerm: 0 });
  }`;
    const { page, program } = await openPlay(
      starter.replace('onElectionTimeout() {}', asksForVotes),
      '--stage',
      'elections',
    );
    // A replay without steps gets no verdict. It has ended once it can be undone and repeated.
    await page.getByTestId('play-replay').click();
    for (const id of ['play-undo', 'play-replay']) await page.locator(`[data-testid=${id}]:enabled`).waitFor();
    expect(await page.getByTestId('play-verdict').count()).toBe(0);

    for (const move of ['time-out Ana', 'time-out Bo', 'Bo>Ana']) await perform(page, move);
    expect(await page.getByTestId('run-ignored').allInnerTexts()).toEqual([
      'Nothing happened. Write the onElectionTimeout handler.',
      'Unanswered. Write the onRequestVote handler so that it returns a reply.',
    ]);
    await expectAccessible({ page }, 'play-unanswered');

    writeFileSync(program, sourceWith());
    await page.getByTestId('play-verdict').filter({ hasText: 'These steps now pass.' }).waitFor();
    expect(await page.getByTestId('run-ignored').count()).toBe(0);
    await page.getByTestId('play-undo').click();
    await page.getByTestId('play-outdated').waitFor();
  },
);

/** Performs a move, and waits until it appears in the list of steps. */
async function perform(page: Page, move: string): Promise<void> {
  const steps = page.getByTestId('run').getByRole('list');
  const before = await steps.textContent();
  const [verb = '', name] = move.split(' ');
  if (name !== undefined) {
    await page.getByTestId('lab-member').nth(['Ana', 'Bo', 'Chen'].indexOf(name)).press('Enter');
    await page.getByTestId(`fault-${verb}`).click();
  } else if (verb === 'drop-all') await page.getByTestId('play-drop-all').click();
  else
    await page
      .getByTestId('play-deliver')
      .filter({ hasText: verb.replace('>', ' → ') })
      .first()
      .click();
  await expect.poll(() => steps.textContent(), { message: move }).not.toBe(before);
}
