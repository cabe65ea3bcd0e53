import { describe, expect, it } from 'vitest';
import { notesOf, writeNote } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('a traveller who recovers alone', () => {
  const desktop = setUpDesktop({ noOtherNote: 'the test compares all notes of the group' });

  it('can rejoin the team, which is only asked whether to keep the laptop he blocked', story, async () => {
    const ana = await desktop.start('Ana', '--no-mdns');
    const chen = await desktop.start('Chen', '--no-mdns');
    let bo = await desktop.members.start({ name: 'Bo' });
    await bo.call('create', { clusterName: 'Camp', votes: 'keep' });
    await ana.join(bo, 'Ana');
    await chen.join(bo, 'Chen');
    await bo.until('all vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 3);
    const note = await writeNote(bo, 'Plan', 'We leave on Monday.');
    await writeNote(bo, 'Agenda', 'Tents');
    await chen.openNote('Agenda');
    await chen.untilText('Tents');
    // The list can lag behind the editor, and a change only counts as read once the list has it.
    const agenda = chen.get('note-item').filter({ hasText: 'Agenda' }).filter({ hasText: 'Tents' });
    await agenda.filter({ hasNot: chen.get('unread') }).waitFor();
    await chen.openNote('Plan');
    await chen.untilText('We leave on Monday.');

    await step('Chen recovers in the hotel, blocks Bo and writes', async () => {
      await Promise.all([ana.kill(), bo.end('SIGKILL')]);
      await chen.reportLostLaptop();
      await chen.get('recover-button').click();
      await chen.get('offline-needs-no-recovery').waitFor();
      await chen.get('recover-name').fill('Camp');
      await chen.page.getByRole('radiogroup', { name: 'Ana' }).getByTestId('missing-because-away').check();
      await chen.page.getByRole('radiogroup', { name: 'Bo' }).getByTestId('missing-because-lost').check();
      await chen.get('confirm-button').click();
      await chen.get('former-member').filter({ hasText: 'Ana' }).waitFor();
      expect(await chen.get('former-member').count()).toBe(1);
      await chen.get('to-notes').click();
      await chen.type(' Bring boots.');
      await chen.untilCommitted('Bring boots.');
    });

    await step('only Chen is asked to rejoin', async () => {
      bo = await desktop.members.restart(bo);
      await ana.start();
      const splices = [{ from: 12, to: 18, insert: 'Friday' }];
      await bo.call('notes.edit', { note, splices, committed: true, timeoutMs: 60_000 });
      await writeNote(bo, 'Minutes', 'Signed');
      await chen.get('elsewhere').waitFor();
      await checkScreen(chen, 'traveller-1-asked');
      await ana.openNote('Plan');
      expect(await ana.get('elsewhere').count()).toBe(0);
    });

    await step('Ana chooses to keep Bo in the group, and everyone gets the merged note', async () => {
      await chen.get('rejoin-button').click();
      await chen.get('awaits-removal').waitFor();
      await checkScreen(chen, 'traveller-2-waiting');
      await chen.get('read-meanwhile').click();
      await chen.get('left-copy').getByText('Agenda').waitFor();
      await checkScreen(chen, 'traveller-2-reading');
      await ana.get('proposed-removal').waitFor();
      await checkScreen(ana, 'traveller-3-decision');
      await ana.get('decline-removal').click();
      const merged = 'We leave on Friday. Bring boots.';
      for (const app of [chen, ana]) await app.untilText(merged);
      expect(await notesOf(bo)).toEqual([
        ['Agenda', 'Tents'],
        ['Minutes', 'Signed'],
        ['Plan', merged],
      ]);
    });

    await step('Chen has no copies, and only the team’s new note is unread, even after a reload', async () => {
      const unreadTitles = () => chen.get('unread').locator('..').allTextContents();
      await expect.poll(unreadTitles).toEqual(['Minutes']);
      expect(await chen.get('recovery-banner-button').count()).toBe(0);
      await checkScreen(chen, 'traveller-4-back');
      await chen.page.reload();
      await expect.poll(unreadTitles).toEqual(['Minutes']);
    });
  });
});
