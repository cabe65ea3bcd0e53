import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fixturePath, startFromFixture } from '../../compatibility/support/fixtures.ts';
import { addressOf } from '../../support/members/harness.ts';
import { checkScreen } from '../support/appearance.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('after upgrading a group from 0.1', () => {
  const desktop = setUpDesktop({ noOtherNote: 'the test counts the texts that the group lacks' });

  it('the window shows the notes, explains the next step, and rejoins the laptop that recovered the group', async () => {
    await cp(fixturePath('0.1', 'chen'), join(desktop.dataFolder('Updated'), 'member'), { recursive: true });
    const [app, ana] = await Promise.all([
      desktop.start('Updated', '--no-mdns'),
      startFromFixture(desktop.members, '0.1', 'ana'),
    ]);
    await app.openNote('Plan');
    await app.untilText('Monday, Tuesday, Chen’s Friday and Saturday');
    await checkScreen(app, 'update-1-notes');

    const client = await app.connectToMember();
    await client.call('testPeer', { address: addressOf(ana) });
    await app.page.locator('[data-testid=recovery-banner][data-type=update] button').click();
    await app.get('other-member').filter({ hasText: 'online and updated' }).waitFor();
    await checkScreen(app, 'update-2-steps');
    await app.get('recover-button').click();
    await checkScreen(app, 'update-3-confirm');
    await app.page.keyboard.press('Escape');

    await ana.call('recover', { clusterName: 'Field team', lost: [] });
    expect(await app.get('elsewhere').innerText()).toContain('Ana continued the group after the update');
    await checkScreen(app, 'update-4-join');
    await app.get('rejoin-button').click();
    await expect.poll(async () => (await client.call('status', {})).foundTexts).toBe(3);

    await app.page.locator('[data-type=recovered-text]').getByTestId('recovery-banner-button').click();
    const text = app.get('recovered-text').filter({ hasText: 'Newer news.' });
    await text.getByTestId('recovered-differences').waitFor();
    await checkScreen(app, 'recovery-7-found');
    await text.getByTestId('recovered-add').click();
    await text.waitFor({ state: 'detached' });
  });
});
