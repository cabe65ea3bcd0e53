import { beforeAll, describe, expect, it } from 'vitest';
import { writeFolder } from '../member/support/folders.ts';
import type { MemberProcess } from '../member/support/harness.ts';
import { appendText, writeNote } from '../member/support/notes.ts';
import { step, story } from '../story.ts';
import { checkScreen, expectAccessible, expectToFit } from './support/appearance.ts';
import type { DesktopApp } from './support/desktop.ts';
import { setUpDesktop } from './support/set-up.ts';

describe('a person among colleagues', () => {
  const desktop = setUpDesktop();
  let ana: DesktopApp;
  let bo: MemberProcess;
  let older: string;
  let notified: () => Promise<string[]>;

  beforeAll(async () => {
    [bo] = (await desktop.members.cluster('Bo Berg')) as [MemberProcess];
    older = await writeNote(bo, 'Older', 'Written before @Ana came.');
    ana = await desktop.start('Ana', '--no-mdns');
    await ana.resize(1280, 800);
    // The virtual display has no desktop that could show notifications.
    const titles = await ana.electron.evaluateHandle(({ Notification }) => {
      const shown: string[] = [];
      Notification.prototype.show = function (this: Electron.Notification) {
        shown.push(this.title);
      };
      return shown;
    });
    notified = () => titles.evaluate((all) => all);
    await ana.join(bo, 'Ana');
    await ana.untilHere(2, 2);
  });

  const unread = () =>
    expect.poll(() =>
      ana
        .get('note-item')
        .filter({ has: ana.get('unread') })
        .locator('strong')
        .allInnerTexts(),
    );
  const focused = () => expect.poll(() => ana.page.evaluate('document.activeElement.dataset.testid'));

  it('sees what is new, and what needs her', story, async () => {
    await step('only changes after her arrival have a mark, and an import has none', async () => {
      await ana.createNote('Mine');
      await bo.call('notes.import', {
        path: await writeFolder(await desktop.members.folder(), { 'Vault.md': '@Ana' }),
      });
      await writeNote(bo, 'Minutes', 'Monday\n\n- [ ] Order tea\n- [ ] @Ana books the room 📅 2026-03-14');
      await unread().toEqual(['Minutes']);
      await expect.poll(notified).toEqual(['Bo Berg mentioned you in “Minutes”']);
    });

    await step('@ suggests people in the text and in a comment', async () => {
      await ana.type('Ask @be');
      await ana.page.getByRole('option', { name: '@Bo Berg' }).click();
      await ana.type('and @Ana');
      await ana.untilText('Ask @Bo Berg and @Ana');
      await ana.page.keyboard.press('Shift+Home');
      await ana.page.keyboard.press('ControlOrMeta+Shift+m');
      await ana.get('comment-field').pressSequentially('Well, @b');
      await expectAccessible(ana, 'people-suggestions');
      await ana.page.keyboard.press('Enter');
      expect(await ana.get('comment-field').inputValue()).toBe('Well, @Bo Berg ');
      await ana.page.keyboard.press('Enter');
      await expect.poll(async () => (await bo.call('mentions.list', {})).mentions).toMatchObject([{}, { by: 'Ana' }]);
    });

    await step('a tick on her page reaches the note, which stays unread', async () => {
      await ana.get('nav-for-me').click();
      await expect
        .poll(() => ana.get('task').allInnerTexts())
        .toEqual([expect.stringContaining('books the room'), expect.stringContaining('Order tea')]);
      await checkScreen(ana, 'for-me');
      await ana.get('my-tasks').getByRole('checkbox').click();
      await expect.poll(async () => (await bo.call('tasks.list', {})).total).toBe(1);
      await appendText(bo, older, ' Again, @Ana.\n\nAnd @Ana.');
      await unread().toEqual(['Older', 'Minutes']);
      await expect.poll(notified).toEqual([expect.stringContaining('Minutes'), expect.stringContaining('Older')]);
    });

    await step('a click leads to the line, and the marks outlast a reload until all are read', async () => {
      await ana.get('other-tasks').getByRole('button').click();
      await focused().toBe('editor');
      await ana.page.keyboard.type('Please ');
      await expect.poll(() => ana.text()).toContain('- [ ] Please Order tea');
      await ana.openNote('Mine');
      await unread().toEqual(['Older']);
      await expect.poll(() => ana.page.evaluate('JSON.stringify(localStorage)')).not.toContain('[-1,-1]');
      await ana.reload();
      await unread().toEqual(['Older']);
      await ana.get('list-menu').click();
      await ana.get('mark-read').click();
      await unread().toEqual([]);
    });
  });

  it('works in a small window and without the sidebar', story, async () => {
    await step('F6 goes round, and brings a hidden sidebar back', async () => {
      // F6 would also stop at a message of an earlier test.
      await ana.reload();
      await ana.createNote('Call');
      await ana.type('Beside a call');
      await ana.page.keyboard.press('F9');
      await ana.get('sidebar').waitFor({ state: 'hidden' });
      for (const part of ['nav-for-me', 'note-item', 'editor']) {
        await ana.page.keyboard.press('F6');
        await focused().toBe(part);
      }
    });

    await step('each page fits into 480 pixels, and the sidebar gives way to it', async () => {
      await ana.resize(480, 600);
      await expectToFit(ana, 'note');
      await ana.get('history-button').click();
      await ana.get('history').waitFor();
      await expectToFit(ana, 'history');
      for (const page of ['for-me', 'people', 'cluster', 'bin', 'settings']) {
        await ana.get('show-sidebar').click();
        await ana.get(`nav-${page}`).click();
        await ana.get('sidebar').waitFor({ state: 'hidden' });
        await ana.page.locator('main').waitFor();
        await expectToFit(ana, page);
      }
      await expectAccessible(ana, 'small-settings');
    });
  });
});
