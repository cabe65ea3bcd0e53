import { writeFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { fileMarkdown } from '../../../src/api/attachments/attachments.ts';
import { notesOf, writeNote } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('a room', () => {
  const desktop = setUpDesktop();

  it('has guests without a vote, who get a group’s past only if the host chose that', story, async () => {
    const [app, [host], stays, goes] = await Promise.all([
      desktop.start('Guest', '--no-mdns'),
      desktop.members.cluster('Ana’s laptop'),
      desktop.members.start({ name: 'Bo’s ThinkPad' }),
      desktop.members.start({ name: 'Chen’s Air' }),
    ]);

    await step('a guest is not asked to make group decisions', async () => {
      await writeNote(host!, 'Questions', '');
      const { link } = await host!.call('createInvite', { room: true });
      await app.get('join-address').fill(link);
      await app.get('join-address-button').click();
      await app.get('confirm-button').click();
      await app.get('nav-cluster').click();
      await app.get('laptops-lead').filter({ hasText: 'This laptop is a guest' }).waitFor();
      for (const control of ['invite-button', 'remove-member', 'guests-offer'])
        expect(await app.get(control).count(), control).toBe(0);
      await app.get('to-raft').click();
      await app.get('cluster-observers').filter({ hasText: 'This laptop is a guest' }).waitFor();
      expect(await app.get('hand-over').count()).toBe(0);
      await app.get('cluster-observers').scrollIntoViewIfNeeded();
      await checkScreen(app, 'observers-guest');
    });

    await step('a guest writes drafts while the host is offline, and can start a group of their own', async () => {
      await host!.end('SIGKILL');
      await app.openNote('Questions');
      await app.type('Why?');
      await app.get('saved').and(app.page.locator('[data-standing="waiting"]')).waitFor();
      await app.reportLostLaptop();
      await app.get('own-group-button').click();
      await app.get('own-group-name').fill('Study group');
      await checkScreen(app, 'observers-own-group');
      await app.get('confirm-button').click();
      await app.get('sidebar').filter({ hasText: 'Study group' }).waitFor();
      await app.openNote('Questions');
      await app.untilText('Why?');
      await app.untilSaved();
    });

    await step('a group with a past offers a new group, and warns the host who insists', async () => {
      const own = await app.connectToMember();
      await writeFile(desktop.file('sheet.txt'), 'Page 1');
      const { name } = await own.call('files.add', { path: desktop.file('sheet.txt') });
      await own.call('notes.append', {
        note: await writeNote(own, 'Sheet', ''),
        text: fileMarkdown(name, 'sheet.txt'),
      });
      const marks = await writeNote(own, 'Marks', 'Mia: 4');
      await app.get('nav-cluster').click();
      await app.get('invite-button').click();
      await app.get('invite-for-room').check();
      // The past only comes about while the dialog is open.
      await own.call('notes.rename', { note: marks, title: 'Results' });
      own.close();
      await app.get('make-invite').press('Enter');
      await app.get('room-new-group').filter({ hasText: 'This group may have deleted text' }).waitFor();
      await app.get('invite-to-this-group').press('Enter');
      await app.get('past-warning').waitFor();
      await checkScreen(app, 'observers-with-past');
      await app.get('group-for-class').press('Enter');
    });

    await step('the new group has only the ticked notes, and offers its invite', async () => {
      expect(await app.get('room-note').getByRole('checkbox', { checked: true }).count()).toBe(0);
      for (const title of ['Questions', 'Sheet'])
        await app.get('room-note').filter({ hasText: title }).getByRole('checkbox').press('Space');
      await app.get('room-group-name').fill('Lecture');
      await checkScreen(app, 'observers-new-group');
      await app.get('start-room-group').press('Enter');
      await app.get('invite-dialog').filter({ hasText: 'Invite a room to Lecture' }).waitFor();
      await checkScreen(app, 'observers-invite');
      await app.get('make-invite').click();
      const link = await app.get('invite-link').inputValue();
      await Promise.all([stays, goes].map((guest) => guest.call('joinByInvite', { link })));
      await stays.call('notes.list', { linearizable: true });
      const copies = Object.fromEntries(await notesOf(stays));
      expect(copies).toMatchObject({ Questions: 'Why?', Sheet: expect.stringContaining('sheet.txt') });
      expect(copies).not.toHaveProperty('Results');
      await expect.poll(async () => (await stays.call('files.list', {})).files).toMatchObject([{ here: true }]);
    });

    await step('the host does not wait for a guest who is offline', async () => {
      await app.get('close-button').click();
      await app.get('member-card').filter({ hasText: 'Chen’s Air' }).getByText('guest').waitFor();
      await app.get('to-raft').click();
      // A guest also counts as offline between being admitted and opening its first stream.
      const untilShown = (name: string, role: string) =>
        app.get('role-row').filter({ hasText: name }).getByText(role).waitFor();
      await untilShown('Chen’s Air', 'guest, no vote');
      await goes.end('SIGKILL');
      await untilShown('Chen’s Air', 'guest, offline');
      await untilShown('Bo’s ThinkPad', 'guest, no vote');
      expect(await app.get('cluster-observers').innerText()).toContain('2 guests have no vote');
      await app.get('cluster-observers').scrollIntoViewIfNeeded();
      await checkScreen(app, 'observers-host');

      await app.openNote('Questions');
      await app.type('Why not?');
      await app
        .get('saved')
        .and(app.page.locator('[data-standing="safe"]'))
        .filter({ hasText: 'Safe with the others' })
        .waitFor();
    });
  });
});
