/** Tests formatting, images and comments using only the mouse and ordinary typing. */
import { readFile, writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import type { ControlClient } from '../../support/members/harness.ts';
import { png } from '../../support/members/images.ts';
import { checkScreen, expectAccessible } from '../support/appearance.ts';
import { patienceMs, type DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop();
const patience = { timeout: patienceMs };
let app: DesktopApp;
let member: ControlClient;

beforeAll(async () => {
  app = await desktop.start('Ana', '--no-mdns');
  await app.createCluster('Camp', 'Ana');
  member = await app.connectToMember();
});
beforeEach(() => app.resize(1280, 800));
afterAll(() => member.close());

async function openNote(title: string, insert: string): Promise<string> {
  const { note } = await member.call('notes.create', { title });
  await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });
  await app.openNote(title);
  await app.untilText(insert);
  await app.type('');
  return note;
}

async function press(...keys: readonly string[]): Promise<void> {
  for (const key of keys) await app.page.keyboard.press(key);
}

const button = (name: string) => app.page.getByRole('button', { name, exact: true });
const commentOf = (name: string, thread: string, text: string): string =>
  `{>>${name} · 2026-03-14T09:30:00Z · ${thread}: ${text}<<}`;

it('the toolbar formats a selection by mouse or keyboard, and shows the active formats', async () => {
  await openNote('Bar', 'boats');
  await press('Shift+Home');
  await button('Highlight').click();
  await app.page.locator('[aria-label=Highlight][aria-pressed=true]').waitFor();
  await button('More formats').click();
  await app.page.locator('.cm-format-picker input:focus').waitFor();
  await expectAccessible(app, 'more formats');
  await app.page.getByRole('option', { name: 'Warning' }).click();
  await app.untilText('> [!warning] Warning\n> ==boats==');
  await press('Alt+F10');
  await app.page.locator('.cm-toolbar button:focus').waitFor();
  await press('ArrowRight', 'Enter');
  await app.untilText('> [!warning] Warning\n> ==**boats**==');
});

it("Chinese punctuation triggers the completion menus, including the one for another note's headings", async () => {
  await openNote('Route', '# Harbour\n\n## Lighthouse');
  await openNote('Links', 'a\n');
  for (const [typed, option] of [
    ['、todo', /^Task/],
    ['【【Route#li', /^Lighthouse$/],
  ] as const) {
    await app.page.keyboard.type(typed);
    await app.page.getByRole('option', { name: option }).click();
  }
  await app.untilText('a\n- [ ] [[Route#Lighthouse]]');
});

it('an image can be enlarged and resized, and keeps its width when exported', { tags: 'electron' }, async () => {
  const { content, name } = png(640, 200);
  await writeFile(desktop.file('plan.png'), content);
  await member.call('images.add', { path: desktop.file('plan.png') });
  const withSize = (size: string): string => `![plan${size}](attachments/${name})\nbelow`;
  await openNote('Picture', withSize(''));
  await app.get('picture').locator('img').click();
  const enlarged = app.get('enlarged-picture').locator('img');
  await expect.poll(async () => (await enlarged.boundingBox())?.width, patience).toBeGreaterThan(1_000);
  await expectAccessible(app, 'enlarged picture');
  await press('Escape');
  await enlarged.waitFor({ state: 'detached' });

  const { x, y } = (await app.get('picture-handle').boundingBox())!;
  await app.page.mouse.move(x + 10, y + 50);
  await app.page.mouse.down();
  await app.page.mouse.move(x + 10 - 300, y + 50, { steps: 3 });
  await app.page.mouse.up();
  await app.untilText(withSize('|340'));
  await press('ControlOrMeta+Alt+j');
  await app.untilText(withSize('|300'));
  await button('Make the image larger').click();
  await app.untilText(withSize('|340'));
  await press('ControlOrMeta+Shift+Enter');
  await enlarged.click();
  await enlarged.waitFor({ state: 'detached' });

  await app.untilSaved();
  await app.chooseInDialogs(desktop.file('Picture.html'));
  await app.get('menu-button').click();
  await app.get('export-note').click();
  await app.get('format-html').press('Space');
  await app.get('confirm-button').click();
  await app.get('confirm-dialog').waitFor({ state: 'detached' });
  expect(await readFile(desktop.file('Picture.html'), 'utf8')).toMatch(/<img [^>]*width="340"/);
});

it('only the active card has a reply field, which grows to fit, and people can edit and delete their own comments', async () => {
  const own = commentOf('Ana', 'aaaaaa', 'Why?');
  const reply = commentOf('Bo', 'aaaaaa', 'See www.example.org.');
  await openNote('Cards', `{==nine==}${own}${reply} and {==ten==}${commentOf('Bo', 'bbbbbb', 'No')}.`);
  const openedLink = await app.catchLinks();
  await app.page.getByRole('link', { name: 'www.example.org' }).click();
  await expect.poll(openedLink, patience).toMatch(/^https:\/\/www\.example\.org\/?$/);
  expect([await app.get('comment-field').count(), await app.get('edit-comment').count()]).toEqual([0, 1]);

  await app.get('comment').getByText('Why?').click();
  const field = app.get('comment-field');
  for (const words of ['这个日期是星期四，我担心印刷厂来不及交货。'.repeat(2), 'Could we move it?\n'.repeat(12)]) {
    await field.fill(words);
    const hidden = `(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)(document.activeElement)`;
    await expect.poll(() => app.page.evaluate(hidden), patience).toBeLessThanOrEqual(1);
  }
  await field.fill('');

  await app.get('edit-comment').click();
  await app.page.getByRole('textbox', { name: 'Edit this comment' }).waitFor();
  await app.page.keyboard.type(' Really?\n');
  await expect.poll(() => app.text(), patience).toContain(commentOf('Ana', 'aaaaaa', 'Why? Really?') + reply);
  await app.get('delete-comment').click();
  await expect.poll(() => app.text(), patience).toContain(`{==nine==}${reply} and`);
});

it('in a narrow window, the first click on a passage opens its thread and leaves focus in the text', async () => {
  await app.resize(900, 600);
  await openNote('Narrow', `Top\n\nWe meet at {==nine==}${commentOf('Bo', 'dddddd', 'Too early')}.\n\nEnd`);
  await app.get('passage').click();
  await app.get('comment-sheet').getByText('Too early').waitFor();
  await app.page.keyboard.type('x');
  await expect.poll(() => app.text(), patience).toMatch(/\{==\w+x\w+==\}/);
});

const firstComment = [
  { from: 11, to: 11, insert: '{==' },
  { from: 15, to: 15, insert: `==}${commentOf('Bo', 'cccccc', 'Too early. '.repeat(200))}` },
];

it("in a narrow window, a colleague's first comment does not shift the text", async () => {
  await app.resize(900, 600);
  const note = await openNote('Steady', 'We meet at nine.\n\nI type here');
  const line = app.page.locator('.cm-line').last();
  const before = await line.boundingBox();
  await member.call('notes.edit', { note, splices: firstComment });
  await app.get('comment-bubble').waitFor();
  expect(await line.boundingBox()).toEqual(before);

  await app.get('comment-bubble').click();
  await app.page.locator('[data-testid=comment-field]:focus').waitFor();
  const text = (await line.boundingBox())!;
  const sheet = await app.get('comment-sheet').boundingBox();
  expect(sheet!.y).toBeGreaterThan(Math.max(300, text.y + text.height));
  await checkScreen(app, 'comment-sheet');
});

it("in the default window, the text moves aside for a colleague's first comment, but not under the mouse button", async () => {
  await app.resize(1200, 780);
  const note = await openNote('Aside', 'We meet at nine.\n\nI select here');
  const line = app.page.locator('.cm-line').last();
  const before = await line.boundingBox();
  await line.hover();
  await app.page.mouse.down();
  await member.call('notes.edit', { note, splices: firstComment });
  await app.get('comment-bubble').waitFor();
  expect(await line.boundingBox()).toEqual(before);

  await app.page.mouse.up();
  await app.get('resolve-comment').waitFor();
  const text = (await line.boundingBox())!;
  const card = (await app.get('comment-thread').boundingBox())!;
  expect(card.x).toBeGreaterThan(text.x + text.width);
  expect(text.y).toBe(before!.y);
});

it('a note that got its first comment while it was closed opens with the card in the margin', async () => {
  await app.resize(1280, 600);
  const note = await openNote('Left', 'We meet at nine.');
  await openNote('Elsewhere', 'Another note');
  const insert = `{==Today==}${commentOf('Bo', 'eeeeee', 'Or tomorrow?')} `;
  await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });
  await app.openNote('Left');
  await app.get('comment-thread').waitFor();
  expect(await app.get('comment-bubble').count()).toBe(0);
  expect(await app.get('comment').innerText()).toContain('Or tomorrow?');
});
