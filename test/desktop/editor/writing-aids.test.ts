import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { attachmentLimits } from '../../../src/api/attachments/attachments.ts';
import { icon } from '../../support/members/folders.ts';
import type { ControlClient } from '../../support/members/harness.ts';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { dropFiles } from '../support/drop-files.ts';
import { countingServer } from '../support/counting-server.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop();
let app: DesktopApp;
let member: ControlClient;

beforeAll(async () => {
  app = await desktop.start('Ana', '--no-mdns');
  await app.createCluster('Studio', 'Ana');
  member = await app.connectToMember();
  return () => member.close();
});

/** Opens a new note with the cursor at its end. */
async function open(title: string, text: string): Promise<string> {
  const { note } = await member.call('notes.create', { title });
  await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: text }] });
  await app.openNote(title);
  await app.untilText(text);
  await app.type('');
  return note;
}

const fenced = (source: string): string => `\`\`\`mermaid\n${source}\n\`\`\`\n`;

describe('a diagram', () => {
  const route = 'flowchart LR\n  A[Harbour 港口] --> B{Wind?}\n  B -->|yes| C[Sail]';
  const picture = (word: string) => app.page.locator(`.cm-diagram img[alt*="${word}"]`);
  const untilDrawn = (word: string): Promise<void> =>
    picture(word).evaluate((image: { decode(): Promise<void> }) => image.decode());

  it('can be enlarged like an image, shows its source at the cursor, and updates on every change', async () => {
    await open('Route', `Our plan:\n\n${fenced(route)}\n${fenced('pie\n  Boats')}\nEnd`);
    await untilDrawn('Sail');
    await app.page.getByText('Line 2 of this diagram has an error').waitFor();
    expect(await app.shownText()).not.toContain('flowchart');
    await checkScreen(app, 'diagram');

    await picture('Sail').click();
    await app.get('enlarged-picture').locator('img').waitFor();
    await app.page.keyboard.press('Escape');
    await app.page.locator('.cm-diagram-edit').click();
    await app.page.keyboard.type('\nZ[Start] --> A');
    await untilDrawn('Start');
    expect(await app.text()).toContain('flowchart LR\nZ[Start] --> A\n');
    expect(await app.shownText()).toContain('flowchart');
    await app.screenshot('diagram-source');
    await app.page.keyboard.press('ControlOrMeta+Shift+Enter');
    await app.get('enlarged-picture').locator('img').waitFor();
    await app.page.keyboard.press('Escape');
  });

  it('appears in HTML and PDF exports, and makes no network requests', { tags: 'electron' }, async () => {
    const { remote, connections } = await countingServer();
    const loose = '%%{init: {"securityLevel": "loose"}}%%';
    const links = `  P@{ img: "${remote}a.png" } --> Q["<img src='${remote}b.png'>"]\n  click A "${remote}"`;
    await open('Export', `${fenced(`${loose}\n${route}\n${links}`)}\nEnd`);
    await untilDrawn('Sail');

    for (const format of ['html', 'pdf']) {
      await app.chooseInDialogs(desktop.file(`diagram.${format}`));
      await app.get('menu-button').click();
      await app.get('export-note').press('Enter');
      await app.get(`format-${format}`).press('Space');
      await app.get('confirm-button').press('Enter');
      await app.get('confirm-dialog').waitFor({ state: 'detached' });
    }
    await copyFile(desktop.file('diagram.pdf'), join(import.meta.dirname, '../../../test-results/diagram.pdf'));
    const shownWidth = await app.electron.evaluate(async ({ BrowserWindow }, file) => {
      const browser = new BrowserWindow({ show: false, webPreferences: { partition: 'unrestricted' } });
      await browser.loadFile(file);
      const width = (await browser.webContents.executeJavaScript('document.images[0].naturalWidth')) as number;
      browser.destroy();
      return width;
    }, desktop.file('diagram.html'));
    expect(shownWidth).toBeGreaterThan(0);
    // A blocked image would appear as a bitmap icon.
    expect(await readFile(desktop.file('diagram.pdf'), 'latin1')).not.toContain('/Subtype /Image');
    expect(connections()).toBe(0);
  });

  it('shows a message if it is too large, and stays editable', async () => {
    await open('Huge', fenced(`flowchart LR${'\n  A --> B'.repeat(5_000)}`));
    await app.page.keyboard.press('ControlOrMeta+Home');
    await app.page.getByText('This diagram is too large to draw').waitFor();
    expect(await app.shownText()).toContain('A --> B');
  });
});

describe('spelling', { tags: ['electron', 'no-mac'] }, () => {
  const untilUnderlined = (...words: string[]): Promise<void> =>
    expect.poll(() => app.page.locator('.cm-misspelled').allTextContents()).toEqual(words);

  /** Opens the context menu of a word. Returns a function that chooses an item. */
  async function openMenuOf(word: string): Promise<(label: string) => Promise<void>> {
    await app.electron.evaluate(({ Menu }) => {
      Object.assign(globalThis, { openMenu: null });
      Menu.prototype.popup = function (this: Electron.Menu) {
        Object.assign(globalThis, { openMenu: this });
      };
    });
    await app.page.locator('.cm-misspelled', { hasText: word }).click({ button: 'right' });
    await expect.poll(() => app.electron.evaluate('openMenu !== null')).toBe(true);
    return (label) => app.electron.evaluate(`void openMenu.items.find((item) => item.label === '${label}').click()`);
  }

  it('corrects the right word even if someone types while the menu is open', async () => {
    const note = await open('Letter', '| Post |\n| - |\n| we **recieve** `teh` |\n\n');
    await app.page.keyboard.type('A mesage 你好 ');
    await untilUnderlined('recieve', 'mesage');
    await app.screenshot('spelling');
    const choose = await openMenuOf('recieve');
    await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'Dear all\n\n' }] });
    await expect.poll(() => app.text()).toContain('Dear all');
    await choose('receive');
    await app.untilText('Dear all\n\n| Post |\n| - |\n| we **receive** `teh` |\n\nA mesage 你好 ');
    await untilUnderlined('mesage');
  });

  it('can learn a word, forget it, and be turned off', async () => {
    await open('Names', 'Zorblat and Zorblat’s boat are redy.');
    await untilUnderlined('Zorblat', 'Zorblat’s', 'redy');
    const choose = await openMenuOf('’s');
    await choose('Add to dictionary');
    await untilUnderlined('redy');

    await app.get('nav-settings').click();
    await app.unfold('spelling-settings');
    await app.get('own-words').scrollIntoViewIfNeeded();
    await checkScreen(app, 'spelling-settings');
    await app.get('own-words').getByRole('button').press('Enter');
    await app.get('own-words').waitFor({ state: 'detached' });
    await app.openNote('Names');
    await untilUnderlined('Zorblat', 'Zorblat’s', 'redy');

    await app.get('nav-settings').click();
    await app.unfold('spelling-settings');
    await app.get('check-spelling').click();
    onTestFinished(() => app.page.evaluate('void raftpad.setSettings({ checkSpelling: true })'));
    await expect.poll(() => app.page.evaluate('raftpad.getSettings()')).toMatchObject({ checkSpelling: false });
    await app.openNote('Names');
    // Timers fire in order, so the spell checker's delay will have elapsed before this one does.
    await app.page.evaluate('new Promise((resolve) => setTimeout(resolve, 1000))');
    await untilUnderlined();
  });
});

describe('a slow drop or paste', () => {
  const progress = () => app.page.locator('.cm-progress');
  const shortText = async (): Promise<string> => (await app.text()).replace(/\(attachments\/[\w.]+\)/g, '()');

  it('keeps its insertion point and shows its progress while people edit elsewhere', async () => {
    const note = await open('Talk', 'Recording:\n\n## Decisions\n');
    await writeFile(desktop.file('Talk.mp4'), 'film');
    const release = await app.holdCalls('files.add');
    await dropFiles(app, '.cm-line >> nth=1', [desktop.file('Talk.mp4')]);
    await progress().getByText('Adding “Talk.mp4”').waitFor();
    await app.type('We leave');
    await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'Monday\n' }] });
    await expect.poll(() => app.text()).toContain('Monday');
    await app.screenshot('drop-progress');
    await release();
    await progress().waitFor({ state: 'detached' });
    await app.page.keyboard.type(' at nine.');
    expect(await shortText()).toBe('Monday\nRecording:\n[Talk.mp4]()\n## Decisions\nWe leave at nine.');
  });

  it('leaves no selection for the next keystroke to overwrite if its file is rejected', async () => {
    await open('Film', 'Keep this');
    await app.page.keyboard.press('Shift+Home');
    await app.page.evaluate(`(() => {
      const clipboardData = new DataTransfer();
      clipboardData.items.add(new File([new ArrayBuffer(${attachmentLimits.fileBytes + 1})], 'Film.mp4'));
      document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    })()`);
    await app.page.getByText('Film.mp4').waitFor();
    await app.page.keyboard.type('!');
    await app.untilText('Keep this!');
  });

  it('is inserted ahead of text typed after it', async () => {
    await open('Budget', '');
    const release = await app.holdCalls('images.add');
    const image = `data:image/png;base64,${icon.toString('base64')}`;
    await app.page.evaluate(`(() => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/html', '<b>See</b> <img alt="chart" src="${image}">');
      document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    })()`);
    await progress().getByText('Pasting image 1 of 1').waitFor();
    await app.get('saved').filter({ hasText: 'Saving…' }).waitFor();
    await app.page.keyboard.type('Then');
    await release();
    await progress().waitFor({ state: 'detached' });
    await app.page.keyboard.type(' on.');
    expect(await shortText()).toMatch(/^\*\*See\*\* !\[chart]\(\)\s*Then on\.$/);
  });
});
