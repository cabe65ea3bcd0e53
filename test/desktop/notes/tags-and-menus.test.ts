/** The interface around the notes should offer few choices, leave room for many notes, and explain what has happened. */
import { beforeAll, expect, it } from 'vitest';
import { writeFolder } from '../../support/members/folders.ts';
import type { MemberProcess } from '../../support/members/harness.ts';
import { longTimeout, writeNote } from '../../support/members/notes.ts';
import { expectAccessible } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop();
let app: DesktopApp;
let bo: MemberProcess;

beforeAll(async () => {
  [app, [bo]] = await Promise.all([
    desktop.start('Ana', '--no-mdns'),
    desktop.members.cluster('Bo') as Promise<[MemberProcess]>,
  ]);
  await app.join(bo, 'Ana');
  await app.untilHere(2, 2);
  await app.resize(1280, 800);
});

async function open(title: string, text: string): Promise<string> {
  const note = await writeNote(bo, title, text);
  // The note must not open before its text has arrived.
  await app.untilCommitted(text.trim().split('\n').at(-1)!);
  await app.openNote(title);
  await app.untilText(text);
  return note;
}

it('a tree of 60 tags leaves eight notes visible, and renaming a tag does not mark notes as unread', async () => {
  const tags = Array.from({ length: 60 }, (_, n) => `#topic${n}`).join(' ');
  await Promise.all(Array.from({ length: 12 }, (_, n) => writeNote(bo, `Day ${n}`, `Words\n\n${tags}`)));
  await app.page.locator('[data-tag=topic20]').waitFor({ state: 'attached' });
  const list = (await app.page.getByRole('region', { name: 'Notes', exact: true }).boundingBox())!;
  const eighth = (await app.get('note-item').nth(7).boundingBox())!;
  expect(eighth.y + eighth.height).toBeLessThanOrEqual(list.y + list.height);

  await app.get('note-item').filter({ hasText: 'Day' }).filter({ hasText: 'Words' }).nth(11).waitFor();
  await app.get('list-menu').click();
  await app.get('mark-read').click();
  await bo.call('tags.rename', { tag: 'topic0', to: 'first' });
  await app.page.locator('[data-tag=first]', { hasText: '12' }).waitFor();
  expect(await app.get('note-item').filter({ hasText: 'Day' }).getByTestId('unread').count()).toBe(0);
});

it("a note's menus have at most eleven commands, one of which opens the full list of formats", async () => {
  await open('Menus', '#first\n\nRope\n\n');
  await app.page.locator('[data-tag=first]').click();
  await app.get('note-item').filter({ hasText: 'Menus' }).click({ button: 'right' });
  await app.get('move-to-tag').waitFor();
  expect(await app.page.getByRole('menuitem', { disabled: false }).count()).toBeLessThanOrEqual(11);
  await app.page.keyboard.press('Escape');
  await app.get('list-filter').click();

  await app.type('');
  await app.get('menu-button').click();
  await app.get('insert').waitFor();
  expect(await app.page.getByRole('menuitem', { disabled: false }).count()).toBeLessThanOrEqual(11);
  await app.get('insert').click();
  await app.page.locator('.cm-format-picker input:focus').pressSequentially('code block\n');
  await app.untilText('#first\n\nRope\n\n```\n\n```');
});

it('properties are folded until the cursor enters them', async () => {
  await open('Offer', '---\nstatus: draft\n---\nDear Eva');
  await expect.poll(() => app.shownText()).toBe('Properties status\n\n\nDear Eva');
  await expectAccessible(app, 'folded properties');
  await app.get('editor').press('ArrowLeft');
  await expect.poll(() => app.shownText()).toContain('status: draft');
  await app.type('');
  await expect.poll(() => app.shownText()).not.toContain('draft');
});

it('a note that a colleague moved to another group is labelled as moved, including in the bin', async () => {
  const note = await open('Leaving', 'Boats');
  await bo.call('notes.delete', { note, moved: true, ...longTimeout });
  await app.get('note-gone').getByText('Bo moved it to another group').waitFor();
  await app.get('nav-bin').click();
  await app.get('bin-item').getByText('Bo moved it out of these notes').waitFor();
});

it("a template from an imported folder gives a note without the folder's tag, dated in the app's language", async () => {
  const files = { 'Meta/Templates/Call.md': '# {{title}} {{date:dddd}}' };
  const path = await writeFolder(await desktop.members.folder(), files);
  await bo.call('notes.import', { path, folderTags: true });
  await app.page.locator('[data-tag=meta]').waitFor();
  await app.page.evaluate(`window.raftpad.setSettings({ language: 'zh-CN' })`);
  await app.page.locator('html[lang="zh-CN"]').waitFor();
  await app.get('list-menu').click();
  await app.get('from-template').click();
  await app.get('title-from-template').fill('Eva');
  await app.get('confirm-button').click();
  await expect.poll(() => app.text()).toMatch(/^# Eva 星期.\n$/);
});
