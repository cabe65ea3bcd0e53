import { beforeAll, describe, expect, it } from 'vitest';
import type { NoteLine } from '../../../src/api/contract.ts';
import type { MemberProcess } from '../../support/members/harness.ts';
import { notesOf } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { checkScreen } from '../support/appearance.ts';

const clusterName = '网络实验室';

/** First the app recovers from a lost majority, and later the other member does. */
describe('after losing the majority', () => {
  const desktop = setUpDesktop({ noOtherNote: 'the test compares all notes of the group' });
  let app: DesktopApp;
  let ana: MemberProcess;

  beforeAll(async () => {
    [app, ana] = await Promise.all([
      desktop.start('Recovery', '--no-mdns'),
      desktop.members.start({ name: 'Ana’s laptop' }),
    ]);
    await ana.call('create', { clusterName });
    await app.join(ana, 'Bo’s ThinkPad');
    await ana.until('both vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 2);
    await app.get('sidebar').waitFor();
    await app.createNote('Field trip');
    await app.insert('Shared before it happened.');
    await app.untilCommitted('Shared before it happened.');
  });

  const banner = (type: string) => app.page.locator(`[data-testid=recovery-banner][data-type=${type}]`);

  it('each laptop takes a turn at continuing alone, and no text is lost', story, async () => {
    await step('the window lists the missing members, and explains what still works', async () => {
      await ana.end('SIGKILL');
      await app.untilHere(1, 2);
      await app.type(' Typed without a majority.');
      await expect.poll(async () => (await app.get('saved').innerText()).trim()).toBe('Saved here');
      expect(await app.page.locator('.warn, .banner').count(), 'warnings').toBe(0);
      await checkScreen(app, 'recovery-1-lost');
      await app.reportLostLaptop();
      await app.get('missing-member').filter({ hasText: 'Ana’s laptop' }).waitFor();
      await checkScreen(app, 'recovery-2-missing');
    });

    await step('this laptop can continue alone after a warning, and keeps uncommitted text', async () => {
      await app.get('recover-button').click();
      await app.get('recover-name').fill(clusterName);
      expect(await app.get('confirm-button').isDisabled(), 'before saying what happened').toBe(true);
      await checkScreen(app, 'recovery-3-warning');
      for (const away of await app.get('missing-because-away').all()) await away.check();
      await app.get('recover-name').fill('网络实验');
      expect(await app.get('confirm-button').isDisabled(), 'with the wrong name').toBe(true);
      await app.get('recover-name').fill(clusterName);
      await app.get('confirm-button').click();
      await app.get('confirm-dialog').waitFor({ state: 'detached' });
      ana = await desktop.members.restart(ana);
      await app.get('former-member').filter({ hasText: 'here now' }).waitFor();
      await checkScreen(app, 'recovery-4-recovered');
      await app.get('to-notes').click();
      await app.openNote('Field trip');
      await app.untilText('Shared before it happened. Typed without a majority.');
    });

    await step('the other laptop rejoins, and later continues alone while this one is down', async () => {
      const { cluster } = await ana.until(
        'it discovers the recovered cluster',
        (status) => status.cluster?.elsewhere.length === 1,
      );
      const rejoins = ana.until('it is rejoining', ({ phase }) => phase.type === 'rejoining');
      await ana.call('rejoin', { epoch: cluster?.elsewhere[0]?.epoch ?? 0 });
      await rejoins;
      await ana.until(
        'it is a member again',
        ({ phase, cluster: now }) => phase.type === 'member' && now?.members.length === 2,
      );
      await ana.until('both vote', ({ cluster: now }) => now?.members.every(({ vote }) => vote) === true);
      expect(await notesOf(ana)).toEqual([['Field trip', 'Shared before it happened. Typed without a majority.']]);
      await ana.end('SIGKILL');
      await app.untilHere(1, 2);
      await app.type(' Only here.');
      await app.get('saved').filter({ hasText: 'Saved here' }).waitFor();
      await app.untilPersisted(' Only here.');
      await app.kill();
      ana = await desktop.members.restart(ana);
      await ana.until('its majority is lost', ({ cluster }) => (cluster?.lostMajority ?? null) !== null);
      await ana.call('recover', { clusterName, lost: [] });
      await ana.until('it leads', (status) => status.cluster?.writable === true);
      const [{ note }] = (await ana.call('notes.list', {})).notes as [NoteLine];
      await ana.call('notes.edit', { note, splices: [{ from: 0, to: 6, insert: 'Written' }], committed: true });
      await app.start();
    });

    await step('the window offers to rejoin, and then shows the merged note', async () => {
      await app.get('elsewhere').waitFor();
      await checkScreen(app, 'recovery-5-elsewhere');
      await app.get('not-now').click();
      await banner('elsewhere').getByTestId('recovery-banner-button').click();
      await ana.end('SIGKILL');
      await app.get('rejoin-button').click();
      await app.get('rejoining').waitFor();
      await checkScreen(app, 'recovery-6-rejoining');
      ana = await desktop.members.restart(ana);
      const merged = 'Written before it happened. Typed without a majority. Only here.';
      await app.untilText(merged);
      await expect.poll(() => notesOf(ana)).toEqual([['Field trip', merged]]);
    });
  });
});
