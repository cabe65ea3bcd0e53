import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { ControlClient } from '../../support/members/harness.ts';
import { captureScreen, checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('a user organising many notes', () => {
  const desktop = setUpDesktop({ noOtherNote: 'the tests compare the whole list' });
  let app: DesktopApp;
  let member: ControlClient;

  beforeAll(async () => {
    app = await desktop.start('Ana', '--no-mdns');
    await app.createCluster('Camp', 'Ana');
    member = await app.connectToMember();
  });
  afterAll(() => member.close());

  beforeEach(async () => {
    const { notes } = await member.call('notes.list', {});
    await Promise.all(notes.map(({ note }) => member.call('notes.delete', { note })));
    await member.call('bin.empty', {});
    await write('Week 10', 'Boats #Trip/spain');
    await write('Week 9', '- [ ] Book the boats #trip');
    await write('Budget', 'Boats are dear #money');
    await write('Ideas', 'None yet');
    await app.reload();
    await tag('trip').waitFor();
  });

  async function write(title: string, insert: string): Promise<void> {
    const { note } = await member.call('notes.create', { title });
    await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }], committed: true });
  }

  const tag = (key: string) => app.page.locator(`[data-tag="${key}"]`);
  const row = (title: string) => app.get('note-item').filter({ hasText: title });
  const titles = () => expect.poll(() => app.get('note-item').locator('strong').allTextContents());
  const choose = (name: string) => app.page.getByRole('menuitem', { name }).click();

  it('drags a note onto a tag, creates a note under it, merges the tag and undoes the merge', async () => {
    await row('Ideas').dragTo(tag('money'));
    await tag('money').filter({ hasText: '2' }).click();
    await titles().toEqual(['Ideas', 'Budget']);
    await app.createNote('Bills');
    await app.page.locator('[data-testid=editor]:focus').pressSequentially('Rent');
    await app.untilText('Rent\n\n#money\n');

    await tag('money').press('F2');
    await app.get('tag-name').fill('2024');
    await app.get('tag-name').press('Enter');
    await app.page.getByText('A tag can’t be just a number').waitFor();
    await app.get('tag-name').fill('#TRIP/spain');
    await checkScreen(app, 'merge-tags');
    await app.page.getByRole('button', { name: 'Merge' }).click();
    await app.untilText('Rent\n\n#Trip/spain\n');
    await tag('trip/spain').filter({ hasText: '4' }).waitFor();
    await titles().toHaveLength(4);
    await app.get('toast-action').click();
    await titles().toEqual(['Bills', 'Ideas', 'Budget']);

    await tag('money').click({ button: 'right' });
    await choose('Remove from all notes');
    await app.untilText('Rent\n');
    await app.get('tag-item').filter({ hasText: 'Untagged' }).click();
    await titles().toEqual(['Bills', 'Ideas', 'Budget']);
  });

  it('moves notes and tags by mouse and keyboard, and undoes that after a reload', async () => {
    const { keyboard } = app.page;
    const count = (key: string, notes: number) =>
      tag(key)
        .filter({ hasText: String(notes) })
        .waitFor();
    async function askByKeys(opener: Locator, item: string, name: string): Promise<void> {
      await opener.press('Shift+F10');
      await app.get(item).press('Enter');
      await app.get('tag-name').fill(name);
    }
    await write('Poster', '---\ntitle: Q1: plans\ntags: [money]\n---\nLetters in #1a1a1a');
    await count('money', 2);
    await tag('money').click();
    await row('Poster').click();
    await app.page.locator('.cm-properties').click();
    await app.page.locator('.cm-broken-property', { hasText: 'Q1' }).waitFor();
    expect(await tag('1a1a1a').count()).toBe(0);

    await keyboard.down(process.platform === 'darwin' ? 'Alt' : 'Control');
    await row('Poster').dragTo(tag('trip'));
    await keyboard.up(process.platform === 'darwin' ? 'Alt' : 'Control');
    await count('trip', 3);
    await row('Budget').dragTo(tag('trip'));
    await count('trip', 4);
    await titles().toEqual(['Poster']);

    await askByKeys(row('Poster'), 'take-tag', 'trip');
    await keyboard.press('Enter');
    await count('trip', 3);
    await askByKeys(row('Poster'), 'move-to-tag', 'art');
    await captureScreen(app, 'move-to-tag');
    await app.get('tag-name').press('Enter');
    await tag('art').dragTo(tag('trip'));
    await askByKeys(tag('trip/art'), 'nest-tag', '');
    await keyboard.press('Enter');
    await app.page.getByText('Renamed to #art').first().waitFor();

    await app.reload();
    await tag('art').waitFor();
    await app.get('list-menu').click();
    await app.get('undo-tags').click();
    await count('trip', 4);
  });

  it("is told in a tag's dialog that someone else has renamed it", async () => {
    await tag('money').click();
    await titles().toEqual(['Budget']);
    await row('Budget').press('Shift+F10');
    await app.get('move-to-tag').press('Enter');
    await app.get('tag-name').fill('trip');
    const { change } = await member.call('tags.rename', { tag: 'money', to: 'costs' });
    const problem = app.page.getByText('Someone has renamed or removed #money');
    await problem.waitFor();
    await app.get('tag-name').press('Enter');
    await checkScreen(app, 'tag-is-gone');

    await member.call('tags.undo', { change });
    await problem.waitFor({ state: 'detached' });
    await app.get('tag-name').press('Enter');
    await tag('money').waitFor({ state: 'detached' });
    await tag('trip').filter({ hasText: '3' }).waitFor();
  });

  it.each([
    ["the note's menu", () => app.get('menu-button').click()],
    ["its row's context menu", () => row('Ideas').press('Shift+F10')],
  ])('does not unpin a note that someone else pins while %s is open', async (_place, open) => {
    const { notes } = await member.call('notes.list', {});
    const { note } = notes.find(({ title }) => title === 'Ideas')!;
    const pinnedHeading = app.get('sidebar').locator('h2', { hasText: 'Pinned' });
    await app.openNote('Ideas');
    await app.untilText('None yet');
    await open();
    await app.page.locator('[role=menuitem]:focus').waitFor();
    await member.call('notes.pin', { note, pinned: true });
    await pinnedHeading.waitFor();
    await choose('Pin for everyone');
    await app.untilSaved();

    await open();
    await choose('Unpin');
    await pinnedHeading.waitFor({ state: 'detached' });
  });

  it('sorts by title, and tags, exports and deletes the selected notes', async () => {
    await app.get('list-menu').click();
    await app.get('sort-by-title').click();
    await titles().toEqual(['Budget', 'Ideas', 'Week 9', 'Week 10']);
    await row('Budget').click();
    await row('Week 9').click({ modifiers: ['Shift'] });
    await row('Ideas').click({ modifiers: ['ControlOrMeta'] });
    await app.get('selection').getByText('2 notes selected').waitFor();
    await checkScreen(app, 'selected-notes');

    await app.get('selection-menu').click();
    await choose('Add a tag…');
    await app.get('tag-name').fill('next week');
    await app.get('tag-name').press('Enter');
    await tag('next-week').filter({ hasText: '2' }).waitFor();

    const folder = desktop.file('export');
    await mkdir(folder);
    await app.chooseInDialogs(folder);
    await row('Budget').press('Shift+F10');
    await choose('Export these notes…');
    await app.get('confirm-button').click();
    await app.get('confirm-dialog').waitFor({ state: 'detached' });
    expect((await readdir(join(folder, 'Camp'))).sort()).toEqual(['Budget.md', 'Week 9.md']);

    await row('Week 9').click({ button: 'right' });
    await choose('Delete');
    await titles().toEqual(['Ideas', 'Week 10']);
    await app.get('toast').getByText('Deleted 2 notes').waitFor();
    await app.get('toast-action').click();
    await titles().toHaveLength(4);
    await app.get('list-menu').click();
    await app.get('sort-by-changed').click();
  });

  it('gets one tab stop each for the tags, the notes and the bin, and selects by keyboard', async () => {
    const focused = (): Promise<string> => app.page.evaluate('document.activeElement.dataset.testid');
    await app.get('tag-item').first().focus();
    const stops: string[] = [];
    while (stops.length < 3) {
      await app.page.keyboard.press('Tab');
      stops.push(await focused());
    }
    expect(stops).toEqual(['list-menu', 'note-item', 'nav-cluster']);

    await row('Ideas').press('Shift+End');
    await app.get('selection').getByText('4 notes selected').waitFor();
    await row('Budget').press(' ');
    await app.get('selection').getByText('3 notes selected').waitFor();
    await app.page.keyboard.press('Escape');
    await app.get('selection').waitFor({ state: 'detached' });

    await app.page.keyboard.press('ControlOrMeta+a');
    await app.get('selection-menu').press('Enter');
    await choose('Delete');
    await app.get('notes-empty').waitFor();
    await app.get('nav-bin').click();
    await app.get('restore-note').nth(3).waitFor();
    await app.get('restore-note').first().press('ArrowDown');
    await app.page.keyboard.press('Tab');
    expect(await focused()).toBe('empty-bin');
  });

  it('keeps a renamed note in view when sorting by title', async () => {
    await Promise.all(Array.from({ length: 20 }, (_, n) => member.call('notes.create', { title: `Day ${n}` })));
    await app.get('list-menu').click();
    await app.get('sort-by-title').click();
    await app.createNote('Agenda');
    await expect
      .poll(async () => (await row('Agenda').boundingBox())!.y > (await tag('trip').boundingBox())!.y)
      .toBe(true);
    await app.get('list-menu').click();
    await app.get('sort-by-changed').click();
  });

  it('fills a tall window with notes, and scrolls to the last one', async () => {
    await Promise.all(Array.from({ length: 200 }, (_, n) => member.call('notes.create', { title: `Day ${n}` })));
    await app.createNote('Latest');
    await app.reload();
    // Emulate the size, because a real window cannot be taller than the screen.
    const devTools = await app.page.context().newCDPSession(app.page);
    await devTools.send('Emulation.setDeviceMetricsOverride', {
      width: 0,
      height: 3_000,
      deviceScaleFactor: 0,
      mobile: false,
    });
    // The last row is always rendered, for the End key.
    await expect.poll(async () => (await app.get('note-item').nth(-2).boundingBox())!.y).toBeGreaterThan(3_000);
    expect(await app.get('note-item').count()).toBeLessThan(150);
    await devTools.send('Emulation.clearDeviceMetricsOverride');
    await devTools.detach();

    await app.get('note-item').first().hover();
    const height = await app.page.evaluate<number>('innerHeight');
    const topOfLast = async (): Promise<number> => (await row('Week 10').boundingBox())!.y;
    await expect.poll(() => app.page.mouse.wheel(0, 1_000).then(topOfLast)).toBeLessThan(height);
  });

  it('creates minutes from a template, and duplicates them', async () => {
    await app.get('list-menu').click();
    await app.get('from-template').click();
    await app.get('title-from-template').fill('Kick-off');
    await checkScreen(app, 'templates');
    await app.page.keyboard.press('Enter');
    await expect.poll(() => app.text()).toMatch(/^\*\*Date:\*\* \d{4}-\d\d-\d\d, \d\d:\d\d\n[^]*\n#minutes\n$/);
    await tag('template').filter({ hasText: '1' }).waitFor();
    const text = await app.text();

    await row('Kick-off').click({ button: 'right' });
    await choose('Duplicate');
    await expect.poll(() => app.get('note-title').inputValue()).toBe('Kick-off (copy)');
    await app.untilText(text);
  });

  it('keeps the search results open while stepping through them', async () => {
    await app.get('open-search').click();
    await app.get('search-input').fill('boats -is:task');
    await app.get('all-hits').click();
    await titles().toEqual(['Budget', 'Week 10']);
    await row('Week 10').click();
    await app.page.locator('.cm-found-text', { hasText: 'Boats' }).waitFor();
    await checkScreen(app, 'all-hits');
    await write('Harbour', 'More boats');
    await titles().toEqual(['Harbour', 'Budget', 'Week 10']);
  });
});
