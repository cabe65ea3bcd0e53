import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

/** Lists images that failed to load or have no alt text, and broken links. */
const faultsInGuide = `[...document.querySelectorAll('[data-testid=guide] :is(img, a[href])')]
  .filter((each) => each.localName === 'img'
    ? each.naturalWidth === 0 || each.alt === ''
    : document.querySelector(each.getAttribute('href')) === null)
  .map((each) => each.outerHTML)`;

describe('commands and help', () => {
  const desktop = setUpDesktop();
  const text = 'Check the settings of the stove';
  let app: DesktopApp;

  beforeAll(async () => {
    app = await desktop.start('Help', '--no-mdns');
    await app.createCluster('Team', 'Ana');
    await app.createNote('Minutes');
    await app.insert(text);
  });

  beforeEach(async () => {
    await app.page.keyboard.press('Escape');
    await app.get('help').waitFor({ state: 'detached' });
    await app.openNote('Minutes');
    await app.type('');
  });

  it('show the shortcuts over the editor, and return to the unchanged text', async () => {
    await app.page.keyboard.press('ControlOrMeta+/');
    await app.get('shortcuts').getByText('Bold').waitFor();
    await checkScreen(app, 'shortcuts');
    await app.page.keyboard.press('Escape');
    await app.get('help').waitFor({ state: 'detached' });
    await app.page.keyboard.type('!');
    await app.untilText(`${text}!`);
  });

  it("open the guide from the menu, with its images, its links and this platform's shortcuts", async () => {
    await app.electron.evaluate(({ Menu }) => void Menu.getApplicationMenu()!.getMenuItemById('guide')!.click());
    await app.get('guide').waitFor();
    expect(await app.get('guide').locator('> :last-child').textContent()).toMatch(/shortcuts/i);
    for (const language of ['zh-CN', 'en']) {
      await app.page.evaluate(`window.raftpad.setSettings(${JSON.stringify({ language })})`);
      await app.page.locator(`html[lang="${language}"]`).waitFor();
      await app.get('guide').locator('img').first().waitFor();
      await expect.poll(() => app.page.evaluate(faultsInGuide)).toEqual([]);
    }
    await checkScreen(app, 'guide');
    await app.get('guide').getByRole('link', { name: 'Work offline' }).press('Enter');
    expect(await app.page.locator(':focus').textContent()).toBe('Work offline');
  });

  it('open Settings by shortcut, which closes the help', async () => {
    await app.page.keyboard.press('ControlOrMeta+/');
    await app.get('help').waitFor();
    await app.page.keyboard.press('ControlOrMeta+,');
    await app.get('show-help').waitFor();
    expect(await app.get('help').count()).toBe(0);
  });

  it.each(['settings', 'prefer'])('run the command that matches “%s” in the palette', async (words) => {
    await app.page.keyboard.press('ControlOrMeta+k');
    await app.page.keyboard.type(words);
    await app.page.keyboard.press('Enter');
    await app.get('show-help').waitFor();
  });
});
