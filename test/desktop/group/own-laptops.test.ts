import { describe, expect, it } from 'vitest';
import type { Method, Params, Results } from '../../../src/api/contract.ts';
import { step, story } from '../../support/story.ts';
import { captureScreen, checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('one person with several laptops', () => {
  const desktop = setUpDesktop({ calm: 'the test checks unread dots and who made the last change' });

  it('is asked once on each, appears as one person, and can replace a laptop', story, async () => {
    const desk = await desktop.start('Desk', '--no-mdns');
    const travel = await desktop.start('Travel', '--no-mdns');
    const bo = await desktop.start('Bo', '--no-mdns');
    await desk.createCluster('Allotment committee', 'Ana');
    await bo.joinApp(desk, 'Bo');
    await travel.joinApp(desk, 'Ana');
    await travel.untilHere(3, 3);

    await step('each of her laptops asks, and her colleague is not asked', async () => {
      await travel.get('own-laptop-question').filter({ hasText: 'Is it yours?' }).waitFor();
      await checkScreen(travel, 'own-1-question');
      await travel.get('own-laptop-yes').press('Enter');
      await travel.get('own-laptop-question').waitFor({ state: 'detached' });
      expect([await travel.get('retired-laptop').count(), await bo.get('own-laptop-question').count()]).toEqual([0, 0]);
    });

    await step('No offers another name, and the switch changes the answer', async () => {
      await desk.get('own-laptop-no').click();
      await desk.get('shared-name').waitFor();
      await captureScreen(desk, 'own-2-shared-name');
      await desk.get('keep-name').click();
      await desk.get('nav-cluster').click();
      await desk.get('own-laptop-switch').check();
      await desk.get('member-card').filter({ hasText: 'Your other laptop' }).waitFor();
      await checkScreen(desk, 'own-3-laptops');
    });

    await step('her colleague sees one avatar and one heading, and can still remove either laptop', async () => {
      await bo.get('nav-cluster').click();
      await bo.get('person-card').filter({ hasText: '2 laptops' }).waitFor();
      expect(await bo.get('person-card').getByTestId('remove-member').count()).toBe(2);
      expect(await bo.get('nav-people').locator('.face').count()).toBeLessThanOrEqual(2);
      expect(await bo.get('nav-cluster').textContent()).toContain('Both here');
      const name = bo.get('nav-people').locator('strong');
      expect(await name.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
      await captureScreen(bo, 'own-4-colleague');
    });

    await step("her other laptop's edits are her own, and a suggestion on them reaches her", async () => {
      await travel.createNote('Packing');
      await desk.createNote('Minutes');
      await desk.insert('We meet on Monday.');
      await travel.untilCommitted('We meet on Monday.');
      expect(await travel.get('unread').count()).toBe(0);
      await bo.untilCommitted('We meet on Monday.');
      await call(bo, 'suggestions.add', { note: await noteCalled(bo, 'Minutes'), from: 0, to: 2, insert: 'All' });
      await travel.get('new-count').waitFor();
      await travel.openNote('Minutes');
      await travel.get('history-button').click();
      await travel.get('version').filter({ hasText: 'You' }).waitFor();
      await captureScreen(travel, 'own-5-history');
      await travel.get('history-button').click();
    });

    await step("See changes is offered for a colleague's edits, but not for her own", async () => {
      await desk.createNote('Route');
      await desk.insert('Up the hill');
      await travel.untilCommitted('Up the hill');
      const note = await noteCalled(travel, 'Route');
      const prepend = (app: DesktopApp, insert: string) =>
        call(app, 'notes.edit', { note, splices: [{ from: 0, to: 0, insert }], committed: true });
      /** Closing the note stores the text that counts as seen. */
      const expectSeenAfterVisit = async (text: string) => {
        await travel.openNote('Minutes');
        const seen = async () => (await call(travel, 'viewed.read', {})).texts.find((each) => each.note === note)?.text;
        await expect.poll(seen).toBe(text);
      };
      await travel.openNote('Route');
      await travel.untilText('Up the hill');
      await expectSeenAfterVisit('Up the hill');

      await prepend(desk, 'A: ');
      await travel.untilCommitted('A: Up');
      await travel.openNote('Route');
      const stored = async () => JSON.stringify(await call(travel, 'viewed.read', {}));
      await expect.poll(stored).toContain('A: Up the hill');
      expect(await travel.get('unseen-changes').count()).toBe(0);

      await call(desk, 'notes.edit', { note, splices: [{ from: 5, to: 9, insert: '' }] });
      await expect.poll(stored).toContain('A: Up hill');
      expect(await travel.get('unseen-changes').count()).toBe(0);
      await expectSeenAfterVisit('A: Up hill');

      await prepend(bo, 'B: ');
      await desk.untilCommitted('B: A: Up');
      await prepend(desk, 'C: ');
      await travel.untilCommitted('C: B: A: Up');
      await travel.openNote('Route');
      await travel.get('unseen-changes').waitFor();
    });

    await step('what she deletes on the other laptop is listed last', async () => {
      await desk.openNote('Packing');
      await desk.chooseInMenu('delete-note');
      await travel.get('nav-for-me').click();
      await travel.get('own-deletions').filter({ hasText: 'You deleted “Packing”' }).waitFor();
      expect(await travel.get('deletions').count()).toBe(0);
      await checkScreen(travel, 'own-6-for-me');
    });

    await step('a conflict between her laptops says which is which', async () => {
      const note = await noteCalled(desk, 'Minutes');
      await call(desk, 'unplug', {});
      for (const [app, insert] of [
        [desk, 'Friday'],
        [travel, 'Sunday'],
      ] as const) {
        const from = (await call(app, 'notes.read', { note, local: true })).text.indexOf('Monday');
        await call(app, 'notes.edit', { note, splices: [{ from, to: from + 'Monday'.length, insert }] });
      }
      await desk.untilHere(1, 3);
      await travel.get('my-warning').filter({ hasText: 'two of your laptops' }).waitFor();
      await travel.openNote('Minutes');
      const sides = travel.get('question-side').filter({ has: travel.page.locator('time') });
      await sides.filter({ hasText: 'This laptop' }).filter({ hasText: 'Sunday' }).waitFor();
      await sides.filter({ hasText: 'Your other laptop' }).filter({ hasText: 'Friday' }).waitFor();
      await checkScreen(travel, 'own-conflict');
      await bo.openNote('Minutes');
      await expect.poll(() => bo.get('question-side').locator('time').count()).toBe(2);
      expect(await bo.get('two-versions').textContent()).toContain('on two laptops');
      await captureScreen(bo, 'own-conflict-colleague');
    });

    await step('Settings reminds her to rename the other laptop too', async () => {
      await travel.get('nav-settings').click();
      await travel.get('laptop-name').fill('Ana Lee');
      await travel.get('save-laptop-name').click();
      await travel.get('rename-other-laptop').waitFor();
      await captureScreen(travel, 'own-7-rename');
      await travel.get('laptop-name').fill('Ana');
      await travel.get('save-laptop-name').click();
      await travel.get('rename-other-laptop').waitFor({ state: 'detached' });
    });

    await step('a new laptop takes over from a lost one', async () => {
      await desk.get('nav-settings').click();
      await desk.get('laptop-label').fill('Office');
      await desk.get('check-network').scrollIntoViewIfNeeded();
      await checkScreen(desk, 'own-7-label');
      await desk.get('laptop-label').press('Enter');
      await bo.get('nav-cluster').click();
      await bo.get('member-card').filter({ hasText: 'Ana (Office)' }).waitFor();
      expect(await bo.page.locator('body').innerText()).not.toContain('12D3');
      await checkScreen(bo, 'own-7-labelled');
      const lost = 'Ana (Office)';
      await desk.kill();
      const replacement = await desktop.start('New', '--no-mdns');
      await replacement.joinApp(bo, 'Ana');
      await replacement.untilHere(3, 4);
      await replacement.get('own-laptop-question').filter({ hasText: lost }).getByTestId('own-laptop-yes').click();
      await replacement.get('retired-laptop').waitFor();
      await checkScreen(replacement, 'own-8-retired');
      await replacement.get('remove-previous').click();
      await replacement.get('confirm-button').click();
      await replacement.untilHere(3, 3);
      await replacement.get('own-laptop-yes').click();
      await replacement.get('nav-for-me').click();
      await replacement.get('mention').filter({ hasText: 'Bo' }).waitFor();
      await replacement.openNote('Minutes');
      await replacement
        .get('question-side')
        .filter({ hasText: 'Your earlier laptop' })
        .filter({ hasText: 'Friday' })
        .waitFor();
      await captureScreen(replacement, 'own-conflict-replaced');
      await replacement.get('nav-cluster').click();
      expect(await replacement.get('former-namesakes').getByTestId('own-laptop-switch').isChecked()).toBe(true);
      await checkScreen(replacement, 'own-9-replaced');
    });
  });
});

async function call<M extends Method>(app: DesktopApp, method: M, params: Params<M>): Promise<Results[M]> {
  const client = await app.connectToMember();
  return await client.call(method, params).finally(() => client.close());
}

async function noteCalled(app: DesktopApp, title: string): Promise<string> {
  return (await call(app, 'notes.list', {})).notes.find((line) => line.title === title)!.note;
}
