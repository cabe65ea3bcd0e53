import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { threadSplices } from '../../../src/text/comment-threads.ts';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import type { Command } from '../../../src/notes/types.ts';
import { fill } from '../../support/members/filled-log.ts';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const length = 400;
const maxRenderedRows = 60;
const idOf = (number: number): string => number.toString(16).padStart(32, '0');

/**
 * Yields commands that create `length` notes, tags, tasks and deleted notes. The oldest note has `length` versions, and all
 * the others link to it.
 */
function* longLists(): Generator<Command> {
  const hourMs = 3_600_000;
  let atMs = Date.now() - 4 * length * hourMs;
  yield { type: 'create-note', note: idOf(1), title: 'Handbook', atMs };
  for (let base = 0; base < length; base += 1) {
    const changes: [number, string][] = [[base === 0 ? 0 : 8, `Rule ${100 + base}`]];
    yield { type: 'edit-note', note: idOf(1), base, sequence: base + 1, changes, atMs: (atMs += hourMs) };
  }
  for (let number = 2; number <= 2 * length; number += 1) {
    const note = idOf(number);
    const lines = [`See [[Handbook]] #topic${number}`, `- [ ] Job ${number} @Ana`];
    yield { type: 'create-note', note, title: `Day ${number}`, atMs: (atMs += hourMs) };
    yield { type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, ...lines]], atMs };
    if (number > length) yield { type: 'delete-note', note, base: 1, sequence: 2, atMs };
  }
}

describe('a long list renders only the rows near the viewport', () => {
  const desktop = setUpDesktop({ calm: 'an edit would move the oldest note to the top' });
  let app: DesktopApp;

  beforeAll(async () => {
    const member = await desktop.members.startIn(join(desktop.dataFolder('Ana'), 'member'), { name: 'Ana' });
    await member.call('create', { clusterName: 'Camp' });
    await member.end('SIGTERM');
    await fill(member, longLists());
    app = await desktop.start('Ana', '--no-mdns');
    await app.get('tag-item').nth(5).waitFor();
  });

  beforeEach(async () => {
    await app.get('note-item').first().click();
    await app.get('open-search').click();
    await app.get('search-input').fill('rule');
    await app.get('search-hit').filter({ hasText: 'Rule' }).click();
    await untilInView(noteRow(1));
  });

  const noteRow = (number: number): Locator => app.page.locator(`[data-note="${idOf(number)}"]`);
  const focused = (): Locator => app.page.locator(':focus');

  async function untilInView(row: Locator): Promise<void> {
    const textAtCentre = async (): Promise<string | undefined> => {
      const { x, y, width, height } = (await row.boundingBox())!;
      const element = `document.elementFromPoint(${x + width / 2}, ${y + height / 2})`;
      return app.page.evaluate(`${element}?.closest('[data-row]')?.textContent`);
    };
    await expect.poll(textAtCentre).toContain(await row.textContent());
  }

  it('when the oldest note is opened, and tells a screen reader its position', async () => {
    await expect.poll(() => app.get('note-item').count()).toBeLessThan(maxRenderedRows);
    await app.page.locator(`li[aria-posinset="${length}"][aria-setsize="${length}"]`).getByText('Handbook').waitFor();
    await checkScreen(app, 'long-list');
  });

  it.each([
    ['notes', null, 'note-item', /^Handbook/],
    ['tags', null, 'tag-item', /topic400/],
    ['backlinks', 'outline', 'backlink', /Day 2$/],
    ['deleted notes', 'nav-bin', 'restore-note', /Day 401/],
    ['versions', 'history-button', 'version', /Created the note/],
  ])('while the keyboard moves to both ends of the %s', async (_list, opener, testId, lastRow) => {
    if (opener !== null) await app.get(opener).click();
    await app.get(testId).nth(5).waitFor();
    await app.get(testId).first().press('End');
    await untilInView(app.page.locator('[data-row]:focus-within', { hasText: lastRow }));
    await untilInView(app.get(testId).nth(-3));
    await expect.poll(() => app.get(testId).count()).toBeLessThan(maxRenderedRows);
    await app.page.keyboard.press('Home');
    // The outline's own item comes before the backlinks.
    if (opener === 'outline') await app.page.keyboard.press('ArrowDown');
    await untilInView(app.get(testId).first().and(focused()));
    await app.page.keyboard.press('Escape');
  });

  it('in the inbox, however many tasks are loaded', async () => {
    await app.get('nav-for-me').click();
    const tasks = app.get('my-tasks');
    for (const loaded of [25, 225])
      await tasks.getByRole('button', { name: `Show more (${length - 1 - loaded})` }).click();
    await walkFromEnd(tasks, length - 1);
  });

  it('in an expanded review, whose suggestions are shown as plain text', async () => {
    const member = await app.connectToMember();
    const { note } = await member.call('notes.create', { title: 'Stock' });
    const head = '| what | count |\n| - | - |\n';
    const row = '| tea | 1 |\n';
    const rows = 100;
    const insert = head + row.repeat(rows);
    await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }], committed: true });
    const splices = Array.from({ length: rows }, (_, i) => {
      const signature = { name: 'Bo', time: '2026-03-14T09:30:00Z', thread: `row${100 + i}` };
      const suggestion = writeComment(signature, '"tea | 1" → "**rice** | 2"');
      return threadSplices(head.length + i * row.length + 2, 'tea | 1', signature.thread, suggestion);
    });
    await member.call('notes.edit', { note, splices: splices.flat(), committed: true });

    await app.get('nav-for-me').click();
    await app.get('expand-review').click();
    await walkFromEnd(app.get('mentions'), rows + 1);
    expect(await app.get('mention').first().textContent()).toContain('“tea · 1” → “rice · 2”');
    await checkScreen(app, 'long-review');
    await member.call('notes.delete', { note });
    await app.get('note-item').filter({ hasText: 'Stock' }).waitFor({ state: 'detached' });
    member.close();
  });

  /** Presses End, Up a few times, Page Up a few times and Home in a list of the inbox. */
  async function walkFromEnd(list: Locator, size: number): Promise<void> {
    const rowAt = (position: number): Locator => list.locator(`[aria-posinset="${position}"][aria-setsize="${size}"]`);
    const hasFocus = app.page.locator(':focus-within');
    await rowAt(1).getByTestId('open-line').press('End');
    for (let step = 0; step < 3; step += 1) await app.page.keyboard.press('ArrowUp');
    await untilInView(rowAt(size - 3).and(hasFocus));
    await rowAt(size - 10).waitFor();
    for (let page = 0; page < 5; page += 1) await app.page.keyboard.press('PageUp');
    await untilInView(rowAt(size - 53).and(hasFocus));
    await expect.poll(() => list.getByRole('listitem').count()).toBeLessThan(maxRenderedRows);
    expect(await list.locator('li [tabindex="0"]').count()).toBe(1);
    await app.page.keyboard.press('Home');
    await untilInView(rowAt(1).and(hasFocus));
  }

  it('and keeps the focus and the selection of rows that have scrolled away', async () => {
    await noteRow(3).click();
    await app.page.mouse.wheel(0, -100_000);
    await noteRow(20).waitFor({ state: 'detached' });
    await app.page.keyboard.press('ArrowUp');
    await untilInView(noteRow(4).and(focused()));

    await noteRow(length).click({ modifiers: ['Shift'] });
    await app
      .get('selection')
      .getByText(`${length - 3} notes selected`)
      .waitFor();
    await app.page.keyboard.press('ControlOrMeta+End');
    expect(await noteRow(10).getAttribute('aria-pressed')).toBe('true');
  });

  it('and holds the visible rows still after a fast scroll, while notes above them come and go', async () => {
    await app.get('open-search').focus();
    // The jump lands where no rows are rendered yet.
    const anchor = await app.page.evaluate<string>(`(async () => {
      const list = document.querySelector('[data-note]').closest('section');
      list.scrollTop = list.scrollHeight / 2;
      const { x, y } = list.getBoundingClientRect();
      for (;;) {
        await new Promise(requestAnimationFrame);
        const row = document.elementFromPoint(x + 50, y + 20).closest('[data-row]');
        if (row !== null) return row.dataset.row;
      }
    })()`);
    const top = async (): Promise<number> => (await app.page.locator(`[data-note="${anchor}"]`).boundingBox())!.y;
    const before = await top();
    const untilStill = (): Promise<void> => expect.poll(async () => Math.abs((await top()) - before)).toBeLessThan(2);
    const listed = (): Promise<number> =>
      app.page.evaluate(`[...document.querySelectorAll('#sidebar section li:first-child')]
        .reduce((sum, row) => sum + Number(row.ariaSetSize), 0)`);
    const member = await app.connectToMember();

    const added = await Promise.all(Array.from({ length: 30 }, () => member.call('notes.create', { title: 'News' })));
    await expect.poll(listed).toBe(length + added.length);
    await untilStill();
    await member.call('bin.erase', { notes: added.map(({ note }) => note) });
    await expect.poll(listed).toBe(length);
    await untilStill();
    member.close();
  });

  it('and scrolls to a tag that is chosen in a note', async () => {
    await app.get('tag-item').first().press('Home');
    await untilInView(app.get('tag-item').first().and(focused()));
    await app.get('open-search').click();
    await app.get('search-input').fill('topic399');
    await app.get('search-hit').filter({ hasText: 'Day 399' }).click();
    await app.page.locator('.cm-tag', { hasText: 'topic399' }).click({ modifiers: ['ControlOrMeta'] });
    await untilInView(app.get('tag-item').filter({ hasText: 'topic399' }));
  });
});
