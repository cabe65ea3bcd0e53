import { readdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { everyoneVotes, joinAt, leaderOf, type MemberProcess } from '../../support/members/harness.ts';
import { notesOf } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { captureScreen, checkScreen } from '../support/appearance.ts';

const shared = 'Tents, pegs and the long rope.\n帐篷和绳子。';

describe('a laptop that was removed from its cluster', () => {
  const desktop = setUpDesktop({ noOtherNote: 'the test counts the notes that wait' });
  let app: DesktopApp;
  let ana: MemberProcess;
  let bo: MemberProcess;

  beforeAll(async () => {
    [app, ana, bo] = await Promise.all([
      desktop.start('Removed', '--no-mdns'),
      desktop.members.start({ name: 'Ana’s laptop' }),
      desktop.members.start({ name: 'Bo’s ThinkPad' }),
    ]);
    await ana.call('create', { clusterName: 'Field team' });
    await joinAt(ana, bo);
    await app.join(ana, 'This laptop');
    await everyoneVotes([ana, bo], 3);
    await app.createNote('Packing list');
    await app.createNote('Field trip');
    await app.insert(shared);
  });

  it("keeps each cluster's notes until the user deletes them", story, async () => {
    await step('shows who removed it, and keeps its last notes and uncommitted text', async () => {
      await expect.poll(() => notesOf(ana)).toContainEqual(['Field trip', shared]);
      await Promise.all([ana.end('SIGKILL'), bo.end('SIGKILL')]);
      await app.type('\nTyped while nobody was there.');
      await app.get('saved').filter({ hasText: 'Saved here' }).waitFor();
      await app.untilPersisted('Typed while nobody was there.');
      const away = ana.status.cluster?.members.find(({ name }) => name === 'This laptop');
      await app.kill();
      [ana, bo] = await Promise.all([desktop.members.restart(ana), desktop.members.restart(bo)]);
      await leaderOf([ana, bo]);
      await ana.call('remove', { members: [away?.member ?? ''] });
      await app.start();
      await app.get('removed').filter({ hasText: 'Ana’s laptop removed it' }).waitFor();
      await app.get('kept-note').filter({ hasText: 'not shared' }).click();
      await app.get('text-waiting').waitFor();
      await expect(app.page.locator('mark').innerText()).resolves.toContain('Typed while nobody was there.');
      await checkScreen(app, 'removed-1-copy');
    });

    await step('keeps these notes when it creates another cluster', async () => {
      await app.get('put-away').click();
      await app.get('kept-copies').filter({ hasText: 'Field team' }).waitFor();
      await checkScreen(app, 'removed-2-elsewhere');
      await app.createCluster('Second camp', 'This laptop');
      await app.get('nav-settings').click();
      await app.get('open-copy').click();
      await app.chooseInDialogs(desktop.file(''));
      await app.get('export-notes').click();
      await app.get('backup-outcome').filter({ hasText: '2 notes' }).waitFor();
      expect((await readdir(desktop.file('Field team'))).sort()).toEqual(['Field trip.md', 'Packing list.md']);
      await app.get('delete-copy').press('Enter');
      await app.get('delete-waiting').filter({ hasText: '1 note' }).waitFor();
      await checkScreen(app, 'removed-3-delete');
      await app.page.keyboard.press('Escape');
      await app.get('back').click();
      await app.get('kept-copies').waitFor();
    });

    await step('also keeps the notes of a cluster that it has left, and reports missing files', async () => {
      await app.createNote('Only here');
      await app.get('nav-cluster').click();
      await app.get('leave-button').click();
      await app.get('confirm-button').click();
      await app.get('notice-close').click();
      await app.unfold('kept-copies');
      await app.get('open-copy').first().click();
      await app.get('left-copy').filter({ hasText: 'Only here' }).waitFor();
      await captureScreen(app, 'removed-4-left');
      await app.get('back').click();
      const left = join(desktop.dataFolder('Removed'), 'member', 'left');
      await rename(left, `${left}-elsewhere`);
      await app.unfold('kept-copies');
      await app.get('open-copy').first().click();
      await app.get('copy-failed').waitFor();
      await captureScreen(app, 'removed-5-gone');
      await app.get('delete-copy').click();
      await app.get('confirm-button').click();
      await app.get('kept-copies').filter({ hasNotText: 'Second camp' }).waitFor();
      await rename(`${left}-elsewhere`, left);
    });

    await step('can delete its archived notes', async () => {
      const left = join(desktop.dataFolder('Removed'), 'member', 'left');
      expect(await readdir(left)).toHaveLength(2);
      await app.unfold('kept-copies');
      await app.get('open-copy').click();
      await app.get('copy-waiting').waitFor();
      await app.get('delete-copy').click();
      await app.get('confirm-button').click();
      await app.get('notice').filter({ hasText: 'Deleted the archived notes from Field team' }).waitFor();
      await app.get('welcome').waitFor();
      expect(await app.get('kept-copies').count()).toBe(0);
      expect(await readdir(left)).toHaveLength(1);
      await captureScreen(app, 'removed-6-deleted');
    });
  });
});
