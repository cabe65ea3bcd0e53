import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { tagQuietMs } from '../../../src/api/visits/visits.ts';
import type { ControlClient } from '../../support/members/harness.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop();
let app: DesktopApp;
let member: ControlClient;

beforeAll(async () => {
  app = await desktop.start('Ana', '--no-mdns');
  await app.createCluster('Team', 'Ana');
  member = await app.connectToMember();
});
afterAll(() => member.close());

const press = (key: string): Promise<void> => app.page.keyboard.press(key);
const type = (text: string): Promise<void> => app.page.keyboard.type(text);
const rowOf = (note: string): Locator => app.page.locator(`[data-note="${note}"]`);
const textOf = (note: string) => expect.poll(async () => (await member.call('notes.read', { note, local: true })).text);
const widthOf = (element: Locator) => expect.poll(async () => (await element.boundingBox())?.width);

/** Waits for these titles, from left to right. `*` marks the pane whose editor has focus. */
function untilPanes(...titles: readonly string[]): Promise<void> {
  const read = `[...document.querySelectorAll('.note-pane')].map((pane) =>
    pane.querySelector('textarea')?.value + (pane.querySelector('.focused .cm-content:focus') ? '*' : ''))`;
  return expect.poll(() => app.page.evaluate(read)).toEqual(titles);
}

async function write(title: string, insert: string): Promise<string> {
  const { note } = await member.call('notes.create', { title });
  await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });
  return note;
}

async function openAlone(note: string): Promise<void> {
  await app.resize(1280, 800);
  await press('ControlOrMeta+Shift+t');
  await rowOf(note).press('Enter');
  await app.page.locator('.cm-content:focus').waitFor();
}

async function drag(divider: Locator, distance: number): Promise<void> {
  const { x } = (await divider.boundingBox())!;
  await app.page.mouse.move(x + 4, 300);
  await app.page.mouse.down();
  await app.page.mouse.move(x + 4 + distance, 300, { steps: 2 });
  await app.page.mouse.up();
}

it('a user writes one note while consulting another in a second pane', story, async () => {
  const source = await write('Source', 'facts');
  const map = await write('Map', 'roads');
  const essay = await write('Essay', 'See [[Source]]');
  const left = app.get('note-pane').first();
  const right = app.get('note-pane').last();
  await openAlone(essay);

  await step('a link, menu, list row or shortcut opens a note in the other pane, but never in both', async () => {
    await left.locator('.cm-note-link').click({ modifiers: ['Alt'] });
    await untilPanes('Essay', 'Source*');
    await rowOf(essay).click({ modifiers: ['Alt'] });
    await untilPanes('Essay*', 'Source');
    await rowOf(map).click({ button: 'right' });
    await app.get('open-beside').click();
    await untilPanes('Essay', 'Map*');
    await press('ControlOrMeta+t');
    await app.get('search-input').fill('Source');
    await press('Enter');
    await untilPanes('Source*', 'Map');
    await checkScreen(app, 'two-panes');
  });

  await step('commands act on the focused pane, and each pane has its own navigation history', async () => {
    await left.getByTestId('go-back').click();
    await untilPanes('Essay*', 'Map');
    await right.getByTestId('go-back').click();
    await untilPanes('Essay', 'Source*');
    await press('Shift+F6');
    await untilPanes('Essay*', 'Source');
    await press('F2');
    await type('Report\n');
    await press('F6');
    await untilPanes('Report', 'Source*');
    await right.getByTestId('menu-button').click();
    await right.getByText('1 word · 5 characters').waitFor();
    await press('Escape');
  });

  await step('the panes and their divider survive a reload', async () => {
    await drag(app.get('pane-divider'), 60);
    await app.reload();
    await untilPanes('Report', 'Source*');
    await widthOf(left).toBe(568);
  });

  await step("a narrow window shows one pane, and preserves the other's cursor and undo history", async () => {
    // The window may have opened this first note while it was empty, in which case the cursor followed its text.
    await press('ControlOrMeta+Home');
    await app.page.keyboard.insertText('More ');
    await app.resize(480, 600);
    await app.get('pane-tab').first().click();
    await untilPanes('Report*', 'Source');
    await widthOf(left).toBe(480);
    await checkScreen(app, 'covered-pane');
    await app.get('pane-tab').last().click();
    await textOf(source).toBe('More facts');
    await press('ControlOrMeta+z');
    await textOf(source).toBe('facts');
    await right.getByTestId('close-pane').click();
    await untilPanes('Report*');
  });
});

it('sharing through a half-typed tag is still delayed, with its warning shown, when the pane loses focus', async () => {
  const salaries = await write('Salaries', '');
  const other = await write('Other', '');
  await openAlone(salaries);
  const { visit } = await member.call('visits.create', { scope: { type: 'tag', tag: 'work' } });
  await rowOf(other).click({ modifiers: ['Alt'] });
  await untilPanes('Salaries', 'Other*');
  await press('Shift+F6');
  await type('#work');
  await app.get('note-pane').first().getByTestId('waiting-share').waitFor();
  await app.resize(480, 600);
  // The member's delay starts after this keystroke, so a stall can only lengthen the measured time.
  const leftAtMs = performance.now();
  await app.untilGlimpsed('.panes > * > [data-testid=waiting-share]', () => press('F6'));
  await rowOf(salaries).getByTestId('shared-note').waitFor({ state: 'attached' });
  expect(performance.now() - leftAtMs).toBeGreaterThanOrEqual(tagQuietMs);
  await member.call('visits.end', { visit });
});

it('keystrokes typed before a new note exists end up in that note', async () => {
  const old = await write('Old', 'kept');
  await openAlone(old);
  const release = await app.holdCalls('notes.create');
  await press('ControlOrMeta+n');
  await type('Plan\nTen');
  await release();
  await untilPanes('Plan*');
  await type('ts');
  await app.untilText('Tents');
  await textOf(old).toBe('kept');
});

it('a wide sidebar puts the tags in their own column, and shows note previews', async () => {
  const note = await write('Tagged', 'First words\n\n#a #b #c #d #e #f #g #h #i #z');
  await openAlone(note);
  await app.page.locator('[data-tag=z]').waitFor();
  await rowOf(note).getByText('First words').waitFor({ state: 'hidden' });
  await drag(app.get('sidebar-edge'), 180);
  await app.get('sidebar-edge').press('ArrowRight');
  await app.reload();
  await widthOf(app.get('sidebar')).toBe(468);
  await app.page.locator('[data-tag=z]').waitFor();
  await rowOf(note).getByText('First words').waitFor();
  await checkScreen(app, 'wide-sidebar');
  await app.get('sidebar-edge').press('Enter');
  await widthOf(app.get('sidebar')).toBe(264);
});
