import { readFile, writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { ControlClient } from '../../support/members/harness.ts';
import { png } from '../../support/members/images.ts';
import { expectAccessible } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const filler = (word: string): string => Array.from({ length: 40 }, (_, n) => `${word} ${n}`).join('\n\n');
const handbook = `# Arrival\n\n${filler('Road')}\n\n## Food\n\n${filler('Meal')}\n\nSee [[Minutes]].\n\n# Leaving\n\n${filler('Bag')}`;
const minutes = '# Decisions\n\n* We __meet__ at ten\n* [ ] Book the _boat_';

describe('a writer navigating the app', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;
  let member: ControlClient;

  beforeAll(async () => {
    app = await desktop.start('Writer', '--no-mdns');
    await app.createCluster('Team', 'Ana');
    member = await app.connectToMember();
    await write('Minutes', minutes);
    await Promise.all(Array.from({ length: 120 }, (_, n) => member.call('notes.create', { title: `Day ${n}` })));
    await write('Handbook', handbook);
  });
  beforeEach(async () => {
    await app.openNote('Handbook');
    await app.untilText(handbook);
    await app.get('editor').press('ControlOrMeta+Home');
  });
  afterAll(() => member.close());

  async function write(title: string, insert: string): Promise<void> {
    const { note } = await member.call('notes.create', { title });
    await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }], committed: true });
  }
  async function press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await app.page.keyboard.press(key);
  }
  const focused = (testId: string) => app.get(testId).and(app.page.locator(':focus')).waitFor();
  const line = (text: string) => app.page.locator('.cm-line', { hasText: text });
  const titles = async () => (await member.call('notes.list', {})).notes.map(({ title }) => title);
  /** Returns the distance from an element to the bottom of the window, or -1 if it starts above the top. */
  async function roomBelow(element: ReturnType<typeof line>): Promise<number> {
    const { y, height } = (await element.boundingBox())!;
    return y < 0 ? -1 : (await app.page.evaluate<number>('innerHeight')) - y - height;
  }

  it('jumps to a heading with the outline, and folds its section', async () => {
    await press('ControlOrMeta+Shift+o');
    await focused('outline-item');
    expect(await app.get('outline-item').allTextContents()).toEqual(['Arrival', 'Food', 'Leaving']);
    await expectAccessible(app, 'outline');
    await press('ArrowDown', 'Enter');
    await focused('editor');
    await press('ControlOrMeta+j');
    await expect.poll(() => app.shownText()).toContain('Food…\nLeaving');
    await line('Food').hover();
    await app.get('fold-handle').click();
    await line('Meal 0').waitFor();
  });

  it('sees the number of search matches', async () => {
    await press('ControlOrMeta+f');
    await app.page.keyboard.type('meal 3');
    await app.get('find-count').getByText('1 of 11', { exact: true }).waitFor();
    await press('Shift+Enter');
    await app.get('find-count').getByText('11 of 11').waitFor();
    await expectAccessible(app, 'find');
    await press('Escape');
  });

  it('follows a link, sees the note in the list, and goes back and forward', async () => {
    await press('ControlOrMeta+f');
    await app.page.keyboard.type('meal 39');
    await press('Enter', 'Escape');
    await app.page.locator('.cm-note-link').hover();
    const room = await roomBelow(line('Meal 39'));
    await app.page.locator('.cm-note-link').click();
    await app.untilText(minutes);
    await expect.poll(() => roomBelow(app.get('note-item').filter({ hasText: 'Minutes' }))).toBeGreaterThan(0);

    await press(process.platform === 'darwin' ? 'Meta+Alt+ArrowLeft' : 'Alt+ArrowLeft');
    await expect.poll(() => roomBelow(line('Meal 39'))).toBeCloseTo(room, -1);
    await app.get('editor').dispatchEvent('mouseup', { button: 4 });
    await app.untilText(minutes);
  });

  it('copies formatted text for other programs, and the exact Markdown for Raftpad', async () => {
    await write('Original', minutes);
    await app.openNote('Original');
    await app.untilText(minutes);
    await app.page.evaluate(
      `addEventListener('copy', (event) => (window.html = event.clipboardData.getData('text/html')))`,
    );
    await app.get('editor').focus();
    await expect
      .poll(() => press('ControlOrMeta+a', 'ControlOrMeta+c').then(() => app.page.evaluate<string>('window.html')))
      .toContain('<strong>meet</strong>');
    await app.createNote('Copy');
    await focused('editor');
    await press('ControlOrMeta+v');
    await app.untilText(minutes);
  });

  it(
    'copies images and diagrams for other programs, and the exact Markdown for Raftpad',
    { tags: 'electron' },
    async () => {
      const { content, markdown } = png(80, 60);
      await writeFile(desktop.file('map.png'), content);
      await member.call('images.add', { path: desktop.file('map.png') });
      const route = `${markdown}\n\n\`\`\`mermaid\nflowchart LR\n  Bus --> Lake\n\`\`\`\n\nThe **route** %%is long%%`;
      await write('Route', route);
      await app.openNote('Route');
      await app.get('picture').locator('img').waitFor();
      await app.page.evaluate(`addEventListener('paste', (event) => {
      if (event.target.closest('.cm-content') !== null) return;
      event.preventDefault();
      const { files, types } = event.clipboardData;
      window.pasted = { files: files.length, ...Object.fromEntries(types.map((type) => [type, event.clipboardData.getData(type)])) };
    }, true)`);
      /** Pastes outside the editor, and returns what arrives there. */
      const pasted = async (): Promise<unknown> => {
        await app.get('note-title').press('ControlOrMeta+v');
        return await app.page.evaluate('window.pasted');
      };

      await app.page.locator('.cm-diagram img').click();
      await app.get('enlarged-picture').getByRole('button', { name: 'Copy image' }).click();
      await app.get('picture-result').getByText('Copied').waitFor();
      await app.chooseInDialogs(desktop.file('diagram.png'));
      await app.get('enlarged-picture').getByRole('button', { name: 'Save image…' }).click();
      await app.get('picture-result').getByText('diagram.png').waitFor();
      await expectAccessible(app, 'enlarged diagram');
      expect((await readFile(desktop.file('diagram.png'))).toString('latin1', 1, 4)).toBe('PNG');
      await press('Escape');
      await expect.poll(pasted).toEqual({ files: 1, Files: '' });

      await app.get('editor').press('ControlOrMeta+a');
      await press('ControlOrMeta+c');
      await expect.poll(pasted).toMatchObject({
        'text/plain': expect.stringMatching(/Bus --> Lake\s+The route$/),
        'text/html': expect.stringMatching(/(?:<img src="data:image\/png.*){2}<strong>route<\/strong><\/p>/s),
      });
      await app.get('editor').press('ControlOrMeta+End');
      await press('Enter', 'Enter', 'ControlOrMeta+v');
      await app.untilText(`${route}\n\n${route}`);

      await press('ControlOrMeta+Home');
      await app.get('picture').first().click();
      await app.get('enlarged-picture').press('ControlOrMeta+c');
      await expect.poll(pasted).toMatchObject({ files: 1 });
      await app.get('editor').press('ControlOrMeta+a');
      await press('ControlOrMeta+v');
      await app.untilText(markdown);
    },
  );

  it('has room below the cursor while writing', async () => {
    await app.createNote('Room');
    await focused('editor');
    await app.page.keyboard.insertText(`\n\n${filler('Line')}`);
    await app.page.keyboard.type('!');
    await expect.poll(() => roomBelow(line('Line 39!'))).toBeGreaterThan(60);
  });

  it('pins and renames another note from its context menu', async () => {
    await write('Manual', 'text');
    const item = app.get('note-item').filter({ hasText: 'Manual' });
    await item.click({ button: 'right' });
    await expectAccessible(app, 'context menu');
    await app.get('context-menu').getByText('Pin for everyone').click();
    await app.get('sidebar').getByText('Pinned').waitFor();
    expect(await app.get('note-title').inputValue()).toBe('Handbook');
    await item.press('Shift+F10');
    await press('Enter');
    await focused('note-title');
    await app.page.keyboard.type('Rules');
    await press('Enter');
    await expect.poll(titles).toContain('Rules');
    expect(await titles()).not.toContain('Manual');
  });

  it('has an empty new note discarded, but not one with a half-typed title', async () => {
    await press('ControlOrMeta+n');
    await focused('note-title');
    await app.page.keyboard.type('Ide');
    await press('ControlOrMeta+n');
    await app.get('note-item').filter({ hasText: 'Ide' }).waitFor();
    await expect.poll(() => app.get('note-title').inputValue()).toBe('Untitled note');
    await app.openNote('Handbook');
    await expect.poll(titles).not.toContain('Untitled note');
    expect(await titles()).toContain('Ide');
  });

  it("can still cancel a title that was half typed when the note's text arrived", async () => {
    const openText = await app.holdCalls('notes.open');
    await press('ControlOrMeta+n');
    await focused('note-title');
    await app.page.keyboard.type('Half');
    await openText();
    await app.page.locator('.cm-scroller [data-testid=note-title]:focus').waitFor();
    await press('Escape');
    await app.openNote('Handbook');
    await expect.poll(titles).not.toContain('Untitled note');
    expect(await titles()).not.toContain('Half');
  });

  it('opens the Laptops page by clicking the group name, and invites with Enter', async () => {
    await app.get('nav-people').click();
    await app.get('member-card').filter({ hasText: 'Ana' }).waitFor();
    await expectAccessible(app, 'laptops');
    await app.get('invite-button').click();
    await focused('invite-period');
    await press('Enter');
    await app.get('invite-link').waitFor();
    await press('Escape');
    await app.get('invite-dialog').waitFor({ state: 'detached' });
    expect(await app.get('laptops').count()).toBe(1);
  });

  it('cannot confirm a permanent deletion just by pressing Enter', async () => {
    const { note } = await member.call('notes.create', { title: 'Old' });
    await member.call('notes.delete', { note });
    await app.get('nav-bin').click();
    await app.get('empty-bin').click();
    await focused('cancel-button');
    await press('Escape');
    await app.get('confirm-dialog').waitFor({ state: 'detached' });
  });

  it('empties the bin, except for a note deleted while the confirmation was open', async () => {
    const deleteNew = async (title: string): Promise<void> => {
      await member.call('notes.delete', { note: (await member.call('notes.create', { title })).note });
      await app.get('bin-item').filter({ hasText: title }).waitFor();
    };
    await app.get('nav-bin').click();
    await deleteNew('Junk');
    await app.get('empty-bin').click();
    await app.get('confirm-dialog').waitFor();
    await deleteNew('Contract');
    await app.get('confirm-button').click();
    await app.get('confirm-dialog').waitFor({ state: 'detached' });
    expect((await member.call('bin.list', {})).notes).toMatchObject([{ title: 'Contract' }]);
  });

  it('empties the bin, including a note deleted before the confirmation but not yet listed', async () => {
    await member.call('notes.delete', { note: (await member.call('notes.create', { title: 'Scrap' })).note });
    const { note } = await member.call('notes.create', { title: 'Sketch' });
    await app.get('nav-bin').click();
    await app.get('bin-item').filter({ hasText: 'Scrap' }).waitFor();
    const release = await app.holdCalls('bin.list');
    await member.call('notes.delete', { note });
    await app.get('empty-bin').click();
    await release();
    await app.get('confirm-button').click();
    await app.get('confirm-dialog').waitFor({ state: 'detached' });
    expect((await member.call('bin.list', {})).notes).toEqual([]);
  });

  it('returns to the text with Escape from each page', async () => {
    for (const page of ['nav-raft', 'nav-bin', 'nav-cluster', 'nav-settings']) {
      await app.get(page).click();
      await app.get('editor').waitFor({ state: 'detached' });
      await press('Escape');
      await focused('editor');
    }
  });

  it('does not accidentally hit a control on a page opened by double-clicking', async () => {
    // The language switch appears in the same position as this button.
    await app.get('nav-cluster').click();
    await app.get('check-network').click();
    const language = (await app.get('language-zh-CN').boundingBox())!;
    await press('Escape');
    await app.get('check-network').waitFor();
    await app.page.evaluate(`Object.assign(document.querySelector('[data-testid=check-network]').style,
      { position: 'fixed', zIndex: 9, left: '${language.x}px', top: '${language.y}px' })`);
    await app.get('check-network').dblclick();
    await app.get('language-zh-CN').waitFor();
    expect(await app.page.evaluate('window.raftpad.getSettings().then(({ language }) => language)')).toBe('system');
    await press('Escape', 'Escape');
    await focused('editor');
  });
});
