import { readFile } from 'node:fs/promises';
import { beforeAll, describe, expect, it } from 'vitest';
import { reservePort } from '../../support/ports.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { patienceMs, type DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const patience = { timeout: patienceMs };

describe('three people in one comment thread', () => {
  const desktop = setUpDesktop();
  let ana: DesktopApp;
  let bo: DesktopApp;
  let chen: DesktopApp;

  beforeAll(async () => {
    // Use fixed ports, because without mDNS the apps could not otherwise find each other after restarting.
    const start = async (name: string) =>
      desktop.start(name, '--no-mdns', '--listen', `127.0.0.1:${await reservePort()}`);
    [ana, bo, chen] = await Promise.all([start('Ana'), start('Bo'), start('Chen')]);
    await ana.createCluster('Camp', 'Ana');
    await bo.joinApp(ana, 'Bo');
    await chen.joinApp(ana, 'Chen');
    await ana.createNote('Packing');
    await bo.openNote('Packing');
    await ana.createNote('Trip');
    await ana.type('We meet at nine');
  });

  const commentsOf = (app: DesktopApp): Promise<string[]> => app.get('comment').locator('p').allInnerTexts();

  async function expectEverywhere(passage: string, comments: readonly string[]): Promise<void> {
    for (const app of [ana, bo, chen]) {
      await expect.poll(async () => (await commentsOf(app)).sort(), patience).toEqual([...comments].sort());
      await expect.poll(() => app.shownText(), patience).toBe(`We meet ${passage}`);
      await expect.poll(() => app.get('passage').allInnerTexts(), patience).toEqual([passage]);
      expect(await app.get('comment-thread').count()).toBe(1);
    }
  }

  /** Selects the last few characters of the note. */
  async function selectEnd({ page }: DesktopApp, letters: number): Promise<void> {
    await page.getByTestId('editor').focus();
    await page.keyboard.press('ControlOrMeta+End');
    for (let i = 0; i < letters; i += 1) await page.keyboard.press('Shift+ArrowLeft');
  }

  it('a thread collects replies online and offline until someone resolves it', story, async () => {
    await step('a comment reaches the others, and the note is flagged until they open it', async () => {
      await selectEnd(ana, 'at nine'.length);
      await ana.page.keyboard.press('ControlOrMeta+Shift+M');
      await ana.page.locator('[data-testid=comment-field]:focus').waitFor();
      await ana.page.keyboard.type('Too early?\n');
      const row = bo.get('note-item').filter({ hasText: 'Trip' });
      await row.getByTestId('unseen-comments').waitFor();
      expect(await row.locator('> span').last().innerText()).toBe('We meet at nine');
      await Promise.all([bo.openNote('Trip'), chen.openNote('Trip')]);
      await expectEverywhere('at nine', ['Too early?']);
      await bo.openNote('Packing');
      expect(await bo.get('unseen-comments').count()).toBe(0);
      await bo.openNote('Trip');
    });

    const live = ['Too early?', 'The bus {==leaves<<} at ten |\n**sharp**', '太早了'];

    await step('two reply at the same time, while the third edits the passage', async () => {
      await ana.get('comment-field').fill(live[1]!);
      await bo.electron.evaluate(({ Menu }) => {
        Menu.prototype.popup = function (this: Electron.Menu) {
          this.items.find(({ label }) => label === 'Add a comment')?.click();
        };
      });
      await bo.get('passage').click();
      await bo.page.locator('.cm-passage-active').click({ button: 'right' });
      await bo.page.locator('[data-testid=comment-field]:focus').fill(live[2]!);
      await selectEnd(chen, 'nine'.length);
      await Promise.all([
        chen.page.keyboard.type('ten'),
        ana.get('send-comment').click(),
        bo.page.keyboard.press('Enter'),
      ]);
      await expectEverywhere('at ten', live);
      await bo.resize(1280, 800);
      await checkScreen(bo, 'comments');
    });

    await step('the thread appears below the passage in a narrow window, and beside it in a wide one', async () => {
      const gaps = async (): Promise<{ isBelow: boolean; isBeside: boolean }> => {
        const text = await bo.get('passage').boundingBox();
        const card = await bo.get('comment-thread').boundingBox();
        return { isBelow: card!.y >= text!.y + text!.height, isBeside: card!.x > text!.x + text!.width };
      };
      await expect.poll(gaps, patience).toEqual({ isBelow: false, isBeside: true });
      await bo.resize(900, 600);
      await expect.poll(gaps, patience).toEqual({ isBelow: true, isBeside: false });
      await bo.screenshot('comments-narrow');
      await bo.resize(1280, 800);
    });

    await step('they keep replying and editing while all three are offline', async () => {
      for (const app of [ana, bo, chen]) await app.untilSaved();
      await Promise.all([bo.close(), chen.close()]);
      for (const [app, reply] of [
        [ana, 'Fine by me'],
        [bo, 'I bring tea'],
      ] as const) {
        if (!app.isRunning) await app.start();
        await app.get('review-button').click();
        await app.get('next-comment').click();
        await app.get('comment-field').fill(reply);
        await app.page.keyboard.press('Enter');
        await app.untilPersisted(`${reply}<<}`);
        await app.close();
      }
      await chen.start();
      await chen.get('passage').waitFor();
      await selectEnd(chen, 'ten'.length);
      await chen.page.keyboard.type('noon');
      await chen.get('saved').filter({ hasText: 'Saved here' }).waitFor();
      await Promise.all([ana.start(), bo.start()]);
      await expectEverywhere('at noon', [...live, 'Fine by me', 'I bring tea']);
    });

    await step('an export can include the thread, and anyone can resolve it', async () => {
      const file = desktop.file('Trip.html');
      await chen.chooseInDialogs(file);
      await chen.get('menu-button').click();
      await chen.get('export-note').click();
      await chen.page.getByText('HTML', { exact: true }).click();
      await chen.get('export-comments').check();
      await chen.get('confirm-button').click();
      await chen.get('confirm-dialog').waitFor({ state: 'detached' });
      expect(await readFile(file, 'utf8')).toMatch(/<mark>at noon<\/mark>.*Ana.*Too early\?.*I bring tea/s);

      await chen.get('resolve-comment').click();
      await ana.untilText('We meet at noon');
      await ana.get('comment-thread').waitFor({ state: 'detached' });
      await chen.page.keyboard.press('ControlOrMeta+z');
      await expectEverywhere('at noon', [...live, 'Fine by me', 'I bring tea']);
    });
  });
});
