import { describe, expect, it } from 'vitest';
import { longTimeout, writeNote } from '../../support/members/notes.ts';
import { step } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('projector mode', () => {
  const desktop = setUpDesktop();

  it('never shows a note title from any group', { tags: 'electron' }, async () => {
    const [app, [dean], guest] = await Promise.all([
      desktop.start('Lecturer', '--no-mdns'),
      desktop.members.cluster('Dean'),
      desktop.members.start({ name: 'Gus' }),
    ]);
    const marks = await writeNote(dean!, 'Secret marks', 'Draft');
    await app.startAgain((await dean!.call('createInvite', longTimeout)).link);
    await app.get('invited-laptop-name').fill('Ito');
    await app.get('confirm-button').click();
    await app.get('note-item').filter({ hasText: 'Secret marks' }).waitFor();
    await app.createNote('Secret answers');
    const notifications = await app.electron.evaluateHandle(({ Notification }) => {
      const titles: string[] = [];
      Notification.prototype.show = function show(this: { title: string }) {
        titles.push(this.title);
      };
      return titles;
    });
    const notified = (): Promise<string> => notifications.evaluate((titles) => titles.join());
    const expectNoTitle = async (): Promise<void> =>
      expect((await app.page.locator('body').innerText()) + (await notified())).not.toContain('Secret');
    await app.get('nav-raft').click();
    await app.get('live-present').click();

    await step('mentions and notices are held back', async () => {
      await dean!.call('notes.append', { note: marks, text: '@Ito please decide', committed: true, ...longTimeout });
      await guest.call('joinByInvite', {
        link: (await dean!.call('createInvite', { room: true, sharePast: true })).link,
      });
      const { notes } = await guest.call('notes.list', { linearizable: true, named: 'Secret answers', ...longTimeout });
      await guest.call('notes.delete', { note: notes[0]!.note, ...longTimeout });
      await app.page.locator('[data-testid=note-item]', { hasText: 'Secret answers' }).waitFor({ state: 'detached' });
      await expectNoTitle();
    });
    await step('search finds only commands, and screens that show notes are covered', async () => {
      await app.page.keyboard.press('ControlOrMeta+k');
      await app.get('search-command').first().waitFor();
      await expectNoTitle();
      await app.page.locator('[data-command=bin]').click();
      await app.get('hidden-notes').waitFor();
      await checkScreen(app, 'projector-hidden-notes');
      await expectNoTitle();
    });
    await step('the notice appears once notes are shown again, and can restore the note', async () => {
      await app.get('show-notes').click();
      await app.get('notice').filter({ hasText: 'Gus deleted “Secret answers”' }).waitFor();
      await expect.poll(notified).toContain('Secret marks');
      await app.get('notice-restore').click();
      await app.get('note-item').filter({ hasText: 'Secret answers' }).waitFor();
    });
    await step('the setting survives switching to other notes', async () => {
      await app.get('nav-raft').click();
      await app.get('live-present').click();
      await app.page.keyboard.press('ControlOrMeta+k');
      await app.page.locator('[data-command=private-notes]').click();
      await app.get('live').waitFor({ state: 'detached' });
      await app.get('hidden-notes').waitFor();
    });
    await step('"For me" lists the other group\'s titles only once notes are shown again', async () => {
      await app.page.keyboard.press('ControlOrMeta+k');
      await app.page.locator('[data-command=for-me]').click();
      await app.get('search-command').first().waitFor({ state: 'hidden' });
      expect(await app.page.locator('body').textContent()).not.toContain('Secret');
      await app.get('show-notes').click();
      await app.get('nav-for-me').click();
      await app.get('mention').filter({ hasText: 'Secret marks' }).waitFor();
    });
  });
});
