import { describe, expect, it } from 'vitest';
import { writeNote } from '../../support/members/notes.ts';
import { checkScreen } from '../support/appearance.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('a guest without a vote', () => {
  const desktop = setUpDesktop();

  it('joins with a room invite, and the host does not wait for it', async () => {
    const [app, stays, goes] = await Promise.all([
      desktop.start('Host', '--no-mdns'),
      desktop.members.start({ name: 'Bo’s ThinkPad' }),
      desktop.members.start({ name: 'Chen’s Air' }),
    ]);
    await app.createCluster('Lecture', 'Ana’s laptop');
    await app.get('nav-cluster').click();
    await app.get('invite-button').click();
    await app.get('invite-for-room').check();
    await checkScreen(app, 'observers-invite');
    await app.get('make-invite').click();
    const link = await app.get('invite-link').inputValue();
    await Promise.all([stays, goes].map((guest) => guest.call('joinByInvite', { link })));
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

    await app.createNote('Questions');
    await app.type('Why?');
    await app
      .get('saved')
      .and(app.page.locator('[data-standing="safe"]'))
      .filter({ hasText: 'Safe with the others' })
      .waitFor();
    await app.close();
  });

  it('is not asked to make group decisions, writes drafts while the host is offline, and can start its own group', async () => {
    const [app, [host]] = await Promise.all([
      desktop.start('Guest', '--no-mdns'),
      desktop.members.cluster('Ana’s laptop'),
    ]);
    await writeNote(host!, 'Questions', '');
    const { link } = await host!.call('createInvite', { room: true, guestsVote: false });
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
});
