import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it, onTestFailed, onTestFinished } from 'vitest';
import { ControlClient } from '../../support/members/harness.ts';
import { step, story } from '../../support/story.ts';
import { DevSession } from '../support/dev-session.ts';

it(
  'development mode opens a working group, follows changes to the sources, and cleans up',
  { ...story, tags: 'linux' },
  async () => {
    const session = new DevSession('--laptops', '3');
    onTestFinished(() => session.close());
    onTestFailed(() => console.error(session.output));
    const [profiles = ''] = await session.printed(/(?<=delete its profiles in ).+/);
    let windows = await Promise.all([1, 2, 3].map((nth) => session.window(nth)));
    const page = windows[0]!;

    await step('three windows share the sample note', async () => {
      for (const each of windows) await each.getByTestId('editor').getByText('There is no server').waitFor();
      await typeAndSee(windows, 'Helo everyone');
    });

    await step('spell check, diagrams and Word export work', async () => {
      await page.locator('.cm-misspelled', { hasText: 'Helo' }).waitFor();
      await page.locator('.cm-diagram img[alt*="Leader"]').waitFor();
      const filePath = session.file('note.docx');
      await session.inMainProcesses(
        `require('electron').dialog.showSaveDialog = async () => (${JSON.stringify({ filePath })})`,
      );
      for (const control of ['menu-button', 'export-note', 'format-docx', 'confirm-button'])
        await page.getByTestId(control).click();
      await page.getByText('Saved as note.docx').first().waitFor();
      expect(readFileSync(filePath, 'latin1')).toContain('word/document.xml');
      await page.keyboard.press('Escape');
    });

    await step('the content security policy still applies', async () => {
      await expect(page.addScriptTag({ content: 'window.injected = true' })).rejects.toThrow('Content Security Policy');
    });

    await step('the developer tools open', async () => {
      await session.inMainProcesses(`{
        const { webContents } = require('electron').BrowserWindow.getAllWindows()[0];
        webContents.once('devtools-opened', () => {
          console.log('The developer tools opened.');
          webContents.closeDevTools();
        });
        webContents.openDevTools();
      }`);
      await session.printed(/The developer tools opened/, 3);
    });

    await step('CSS and Svelte changes appear', async () => {
      await page.evaluate('window.isSamePage = true');
      session.edit('renderer/app.css', (source) => `${source}body { order: 7; }`);
      await expect.poll(() => page.evaluate('getComputedStyle(document.body).order')).toBe('7');
      session.edit('renderer/App.svelte', (source) => `${source}<p hidden>Edited component</p>`);
      await page.getByText('Edited component').waitFor({ state: 'attached' });
      await typeAndSee(windows, 'After hot reloading');
    });

    await step(
      "a change to the member's source restarts the members once it compiles, without reloading the page",
      async () => {
        session.edit('src/member/main.ts', (source) => `${source}console.log('Edited', 'member'`);
        await session.printed(/The build failed/);
        session.edit('src/member/main.ts', (source) => `${source});`);
        await session.printed(/Edited member/, 3);
        await session.printed(/member \S+ is running/, 6);
        await typeAndSee(windows, 'After the restart');
        expect(await page.evaluate('window.isSamePage')).toBe(true);
      },
    );

    await step('the others keep writing when the leader closes', async () => {
      const client = await ControlClient.connect(join(profiles, 'Ana', 'member'));
      let leader: string | undefined;
      await expect
        .poll(async () => {
          const { cluster } = await client.call('status', {});
          return (leader = cluster?.members.find(({ member }) => member === cluster.leader)?.name);
        })
        .toBeDefined();
      client.close();
      await session.inMainProcesses(
        `require('electron').BrowserWindow.getAllWindows().find(({ title }) => title.endsWith('${String(leader)}'))?.close()`,
      );
      await expect.poll(() => (windows = windows.filter((each) => !each.isClosed()))).toHaveLength(2);
      await typeAndSee(windows, 'Without the leader');
    });

    await step('a change to the main process restarts the remaining apps', async () => {
      session.edit('electron/main.ts', (source) => `${source}console.log('Edited main');`);
      await session.printed(/Edited main/, 2);
      windows = await Promise.all([4, 5].map((nth) => session.window(nth)));
      await typeAndSee(windows, 'Still connected');
    });

    await step('the lab works', async () => {
      const page = windows[0]!;
      await page.keyboard.press('ControlOrMeta+k');
      await page.getByRole('option', { name: 'Practice' }).last().click();
      await page.getByTestId('lab-member').first().waitFor();
    });

    await step('Ctrl+C leaves nothing behind', async () => {
      await session.interrupt();
      await expect.poll(() => windows.every((each) => each.isClosed())).toBe(true);
      expect(existsSync(profiles)).toBe(false);
      expect(readdirSync(session.userFolder).filter((name) => /raftpad/i.test(name))).toEqual([]);
    });
  },
);

/** Types a line in the first window, and waits until all windows show it. */
async function typeAndSee(windows: readonly Page[], line: string): Promise<void> {
  const typist = windows[0]!;
  await typist.locator('.cm-content').press('ControlOrMeta+Home');
  await typist.keyboard.insertText(line);
  await typist.keyboard.press('Enter');
  for (const each of windows) await each.getByTestId('editor').getByText(line).waitFor();
}
