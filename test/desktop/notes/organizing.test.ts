import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { MemberProcess } from '../../support/members/harness.ts';
import { appendText, writeNote } from '../../support/members/notes.ts';
import { captureScreen, checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('two people organising their notes', () => {
  const desktop = setUpDesktop({ noOtherNote: 'the tests compare the whole list' });
  let ana: DesktopApp;
  let bo: DesktopApp;
  let chen: MemberProcess;

  beforeAll(async () => {
    [chen] = (await desktop.members.cluster('Chen')) as [MemberProcess];
    [ana, bo] = await Promise.all([desktop.start('Ana', '--no-mdns'), desktop.start('Bo', '--no-mdns')]);
    await ana.resize(1280, 800);
    await bo.join(chen, 'Bo');
    await bo.untilHere(2, 2);
    await ana.join(chen, 'Ana');
    await ana.untilHere(3, 3);
  });

  beforeEach(async () => {
    const { notes } = await chen.call('notes.list', {});
    const binned = (await chen.call('bin.list', {})).notes;
    await chen.call('bin.erase', { notes: [...notes, ...binned].map(({ note }) => note) });
    for (const app of [ana, bo]) await app.get('note-item').first().waitFor({ state: 'detached' });
    await write('Offsite', 'We meet at the harbour. #travel\n\n## Budget\n\nBoat and dinner');
    await write('读书笔记', '下次#旅行 带上这本书。`#code`');
    await write('Packing', '---\ntags: [travel]\n---\nRope');
    await write('Monday', 'Check [[Offsite#Budget|the costs]] and ');
  });

  async function write(title: string, text: string): Promise<void> {
    await appendText(chen, (await chen.call('notes.create', { title })).note, text);
  }

  const list = (app: DesktopApp) => expect.poll(() => app.get('sidebar').locator('h2, li strong').allTextContents());
  const openTitle = () => expect.poll(() => ana.get('note-title').inputValue());

  async function press(...keys: string[]): Promise<void> {
    for (const key of keys) await ana.page.keyboard.press(key);
  }

  it("see each other's pinned notes", async () => {
    await ana.openNote('Offsite');
    await ana.chooseInMenu('pin-note');
    await list(bo).toEqual(['Pinned', 'Offsite', 'today', 'Monday', 'Packing', '读书笔记']);
    await ana.get('menu-button').click();
    await ana.get('add-tag').filter({ hasText: 'travel' }).waitFor();
    await captureScreen(ana, 'organizing-menu');
    await press('Escape');
  });

  it('filter by a tag from the text or from the tree, and see newly tagged notes', async () => {
    await ana.openNote('Offsite');
    await ana.chooseInMenu('pin-note');
    await ana.page.locator('.cm-tag').click();
    await list(ana).toEqual(['Pinned', 'Offsite', 'today', 'Packing']);
    await expect
      .poll(() => ana.get('tag-item').allTextContents())
      .toEqual(['All notes4', 'Untagged1', 'travel2', '旅行1']);
    await checkScreen(ana, 'tags');
    await ana.get('tag-item').first().press('End');
    await ana.page.locator('[data-tag=旅行]:focus').press('Enter');
    await list(ana).toEqual(['today', '读书笔记']);

    await bo.openNote('Packing');
    await bo.chooseInMenu('add-tag');
    await bo.page.getByRole('option', { name: '#旅行' }).click();
    await list(ana).toEqual(['today', 'Packing', '读书笔记']);
    await ana.get('list-filter').press('Enter');
  });

  it('complete links, follow them in both directions, and keep them after a rename', async () => {
    await ana.openNote('Monday');
    await ana.type('[[pack');
    await expect.poll(() => ana.page.getByRole('option').allTextContents()).toEqual(['Packing']);
    await ana.screenshot('link-completion');
    await ana.page.getByRole('option').click();
    await press('Alt+Enter');
    await openTitle().toBe('Packing');
    await ana.get('outline').filter({ hasText: '1' }).press('Enter');
    await checkScreen(ana, 'backlinks');
    await ana.get('backlink').press('Enter');
    await ana.page.locator('.cm-note-link', { hasText: /^the costs$/ }).click();
    await ana.page.locator('.cm-found-text', { hasText: 'Budget' }).waitFor();

    await ana.get('note-title').fill('Lisbon');
    await press('Enter');
    await bo.openNote('Monday');
    await bo.untilText('Check [[Lisbon#Budget|the costs]] and [[Packing]]');
  });

  it('are warned about a duplicate title, and keep their links', async () => {
    await write('Tuesday', 'See [[Packing]] first');
    await bo.openNote('Tuesday');
    await ana.openNote('Offsite');
    await openTitle().toBe('Offsite');
    await ana.get('note-title').fill('packing');
    await ana.get('title-taken').waitFor();
    await checkScreen(ana, 'title-taken');
    await press('Enter');
    await bo
      .get('note-item')
      .filter({ hasText: /packing/ })
      .waitFor();
    await bo.page.locator('.cm-note-link', { hasText: /^Packing$/ }).click();
    await expect.poll(() => bo.get('note-title').inputValue()).toBe('Packing');
  });

  it('create a missing note from a link', async () => {
    await ana.openNote('Offsite');
    await openTitle().toBe('Offsite');
    await ana.type(' [[Menu]]');
    await press('Alt+Enter');
    await ana.page.getByRole('button', { name: 'Create it' }).click();
    await openTitle().toBe('Menu');
  });

  it('are offered to restore a linked note that is in the bin', async () => {
    const tents = await writeNote(chen, 'Tents', 'Twelve');
    await chen.call('notes.delete', { note: tents });
    await write('Gear', 'See\n\n[[Tents]]\n\nEnd');
    await ana.openNote('Gear');
    await ana.page.locator('.cm-note-link', { hasText: 'Tents' }).click({ modifiers: ['ControlOrMeta'] });
    const toast = ana.get('toast').filter({ hasText: '“Tents” is in the bin' });
    await toast.getByRole('button', { name: 'Restore' }).click();
    await ana.untilText('Twelve');
  });

  it('get a conflict for a line that they both changed offline, and resolve it', async () => {
    const base = 'Bring tents.\n\nIt may rain. We meet at ';
    const hotel = await writeNote(chen, 'Hotel', 'Prices\nThe Lisbon hotel costs 80');
    await write('Camp', base);
    for (const app of [ana, bo]) {
      await app.openNote('Camp');
      await app.untilText(base);
    }
    const member = await ana.connectToMember();
    await member.call('unplug', {});
    await member.call('notes.edit', { note: hotel, splices: [{ from: 11, to: 17, insert: 'Porto' }] });
    member.close();
    await ana.type('six');
    await ana.untilPersisted('six');
    // After a kill, the app may forget the open note and start on Hotel, which would dismiss that note's notice.
    await ana.close();
    await bo.type('ten');
    await bo.untilCommitted('We meet at ten');
    await chen.call('notes.edit', { note: hotel, splices: [{ from: 30, to: 32, insert: '95' }], committed: true });
    await ana.start();

    await expect
      .poll(() => bo.text())
      .toMatch(/^Bring tents.\n\nIt may rain. We meet at ten\n> \*\*Ana · .+\*\*\n> It may rain. We meet at six\n$/);
    await ana.openNote('Camp');
    await ana.untilText(await bo.text());
    // The open note has a card for its conflict, so only the other note needs a notice.
    await expect.poll(() => ana.get('notice').allInnerTexts()).toEqual([expect.stringContaining('Hotel')]);
    await ana.get('notices-waiting').waitFor({ state: 'detached' });
    await ana.chooseInReview('next-question');
    await expect.poll(() => ana.get('question-side').locator('b').allInnerTexts()).toEqual(['Bo', 'Ana']);
    expect(await ana.get('question-side').locator('p').allInnerTexts()).toEqual([
      '… We meet at ten',
      '… We meet at six',
    ]);
    await checkScreen(ana, 'two-versions');
    await ana.get('keep-both').click();
    await bo.untilText(`${base}ten\nIt may rain. We meet at six`);
    await press('ControlOrMeta+z', 'F8');
    await ana.page.locator('[data-testid=two-versions]:focus').waitFor();
    await press('Tab', 'Tab', 'Enter');
    await bo.untilText(`${base}six`);
    await ana.get('notice-show-place').click();
    await ana.page.locator('.cm-found-text', { hasText: 'The Porto hotel costs 95' }).waitFor();
    expect(await ana.get('notice').count()).toBe(0);
  });

  it('reach the end of a long list', async () => {
    await Promise.all(Array.from({ length: 110 }, (_, n) => chen.call('notes.create', { title: `Day ${n}` })));
    await bo.get('note-item').filter({ hasText: 'Day 109' }).waitFor();
    await bo.get('note-item').first().press('ControlOrMeta+End');
    await bo.openNote('读书笔记');
  });
});
