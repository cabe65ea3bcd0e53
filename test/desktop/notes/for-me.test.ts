import { beforeAll, describe, expect, it } from 'vitest';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { writeFolder } from '../../support/members/folders.ts';
import type { MemberProcess } from '../../support/members/harness.ts';
import { appendText, writeNote } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen, expectAccessible, expectToFit } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('a user in a team', () => {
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
    // The virtual display has no desktop environment to show notifications.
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
  const newCount = () => expect.poll(() => ana.get('nav-for-me').getByTestId('new-count').allInnerTexts());
  const marked = () => expect.poll(() => ana.page.locator('.mention').allInnerTexts());
  const focused = () => expect.poll(() => ana.page.evaluate('document.activeElement.dataset.testid'));

  it('sees what is new and what needs her attention', story, async () => {
    await step('only changes made after she joined are marked unread, and imports never are', async () => {
      await ana.createNote('Mine');
      await bo.call('notes.import', {
        path: await writeFolder(await desktop.members.folder(), { 'Vault.md': '@Ana' }),
      });
      await writeNote(bo, 'Minutes', 'Monday\n\n- [ ] Order tea\n- [ ] @Ana books the room 📅 2026-03-14');
      await unread().toEqual(['Minutes']);
      await expect.poll(notified).toEqual(['Bo Berg mentioned you in “Minutes”']);
      await newCount().toEqual(['1']);
    });

    await step('@ suggests people in the text and in a comment', async () => {
      await ana.type('Ask @be');
      await ana.page.getByRole('option', { name: '@Bo Berg' }).click();
      await ana.type('and @Ana');
      await ana.untilText('Ask @Bo Berg and @Ana');
      await marked().toEqual(['@Bo Berg', '@Ana']);
      await ana.page.keyboard.press('Shift+Home');
      await ana.page.keyboard.press('ControlOrMeta+Shift+m');
      await ana.get('comment-field').pressSequentially('Well, @b');
      await expectAccessible(ana, 'people-suggestions');
      await ana.page.keyboard.press('Enter');
      expect(await ana.get('comment-field').inputValue()).toBe('Well, @Bo Berg ');
      await ana.page.keyboard.press('Enter');
      await expect.poll(async () => (await bo.call('mentions.list', {})).mentions).toMatchObject([{}, { by: 'Ana' }]);
      await marked().toEqual(['@Bo Berg', '@Ana', '@Bo Berg']);
    });

    await step('ticking a task in "For me" updates the note, which stays unread', async () => {
      await ana.get('nav-for-me').click();
      const tasks = () => expect.poll(() => ana.get('task').allInnerTexts());
      await tasks().toEqual([expect.stringMatching(/books the room.*Bo Berg · .*\d.* Minutes/s)]);
      await newCount().toEqual([]);
      await ana.get('other-tasks').getByTestId('unfold').click();
      await tasks().toEqual([expect.stringContaining('books the room'), expect.stringContaining('Order tea')]);
      await checkScreen(ana, 'for-me');
      await ana.get('my-tasks').getByRole('checkbox').click();
      await expect.poll(async () => (await bo.call('tasks.list', {})).total).toBe(1);
      await appendText(bo, older, ' Again, @Ana.\n\nAnd @Ana.');
      await unread().toEqual(['Older', 'Minutes']);
      await expect.poll(notified).toEqual([expect.stringContaining('Minutes'), expect.stringContaining('Older')]);
      await ana
        .get('mention')
        .filter({ hasText: /And @Ana/ })
        .waitFor();
    });

    await step('clicking jumps to the line, and unread markers survive a reload until everything is read', async () => {
      await ana.get('other-tasks').getByTestId('open-line').click();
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

  it('has one inbox for all groups', story, async () => {
    const signed = (name: string, text: string): string =>
      writeComment({ name, time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, text);
    const reply = ana.get('mentions').getByTestId('mention').filter({ hasText: 'Ten suits me' });

    await step(
      'while she is in her private notes, a reply increments the unread count and flags its group',
      async () => {
        await ana.get('group-menu').click();
        await ana.get('group-item').filter({ hasText: 'Private' }).click();
        await ana.get('nav-people').filter({ hasText: 'Private' }).waitFor();
        const thread = `{==nine==}${signed('Ana', 'Too early?')}${signed('Bo Berg', 'Ten suits me')}`;
        await writeNote(
          bo,
          'Trip',
          `${'A long day.\n\n'.repeat(2_000)}@Bo and @Bob meet Xiaoyu at ${thread}, teh end.`,
        );
        await newCount().toEqual(['1']);
        expect(await ana.get('groups').getAttribute('data-needs-person')).toBe('true');
      },
    );

    await step('she marks the reply as done, then undoes that', async () => {
      await ana.get('nav-for-me').click();
      await expect.poll(() => reply.innerText()).toMatch(/Bo Berg replied · .*\d.* · .+ › Trip/);
      await newCount().toEqual([]);
      expect(await reply.getAttribute('data-new')).toBe('true');
      await reply.getByTestId('mark-done').click();
      await reply.waitFor({ state: 'detached' });
      await ana.get('done-mentions').getByTestId('unfold').click();
      await expectAccessible(ana, 'for-me-done');
      await ana.get('done-mentions').getByTestId('mark-done').click();
    });

    await step('clicking opens the thread in the other group', async () => {
      await reply.getByTestId('open-line').click();
      await ana.page.locator('[data-active=true]', { hasText: 'Ten suits me' }).waitFor();
    });

    await step(
      'after a rename, the old name still counts as a mention, and the new one passes the spell check',
      async () => {
        const misspelled = () => expect.poll(() => ana.page.locator('.cm-misspelled').allTextContents());
        if (process.platform !== 'darwin') await misspelled().toEqual(['Xiaoyu', 'teh']);
        await bo.call('setName', { name: 'Xiaoyu' });
        await ana.page.locator('.mention[title=Xiaoyu]').waitFor();
        await marked().toEqual(['@Bo']);
        if (process.platform !== 'darwin') await misspelled().toEqual(['teh']);
      },
    );
  });

  it('works in a small window and without the sidebar', story, async () => {
    await step('F6 cycles through the regions, and reveals a hidden sidebar', async () => {
      // Otherwise F6 would also stop at a notice left by an earlier test.
      await ana.reload();
      await ana.createNote('Call');
      await ana.insert('Beside a call');
      await ana.page.keyboard.press('F9');
      await ana.get('sidebar').waitFor({ state: 'hidden' });
      for (const part of ['nav-today', 'note-item', 'editor']) {
        await ana.page.keyboard.press('F6');
        await focused().toBe(part);
      }
    });

    await step('every page fits in 480 pixels, with the sidebar out of the way', async () => {
      await ana.resize(480, 600);
      await expectToFit(ana, 'note');
      await ana.get('history-button').click();
      await ana.get('history').waitFor();
      await expectToFit(ana, 'history');
      for (const page of ['for-me', 'cluster', 'raft', 'bin', 'settings']) {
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
