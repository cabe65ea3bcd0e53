import { beforeAll, describe, expect, it } from 'vitest';
import { writeFolder } from '../../support/members/folders.ts';
import type { ControlClient, MemberProcess } from '../../support/members/harness.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe('a new group', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;
  let bo: MemberProcess;
  let client: ControlClient;

  beforeAll(async () => {
    [app, bo] = await Promise.all([desktop.start('FirstSteps', '--no-mdns'), desktop.members.start({ name: 'Bo' })]);
    await app.createCluster('Design studio', 'Ana');
    client = await app.connectToMember();
    return () => client.close();
  });

  it('offers an invite, an import and a starter note as first steps', story, async () => {
    await step('has no invite until the user copies a link, which admits one laptop', async () => {
      await app.get('first-steps').waitFor();
      await checkScreen(app, 'first-steps');
      expect((await client.call('status', {})).invites).toEqual([]);
      await app.get('copy-invite').click();
      await app.get('qr-code').waitFor();
      const link = await app.electron.evaluate(({ clipboard }) => clipboard.readText());
      await bo.call('joinByInvite', { link });
      expect((await client.call('status', {})).cluster?.members).toHaveLength(2);
      await client.call('remove', { members: [bo.status.self.member] });
    });

    await step('offers to import a folder', async () => {
      await app.chooseInDialogs(await writeFolder(await desktop.members.folder(), { 'Plan.md': 'Boats' }));
      await app.get('import-offer').getByRole('button', { name: 'Import…' }).click();
      await app.get('import-preview').getByRole('button', { name: 'Cancel' }).click();
    });

    await step('opens a starter note, ready for typing', async () => {
      await app.get('first-note').filter({ hasText: 'Groceries' }).click();
      await app.page.keyboard.type('Tea');
      await app.untilText('- [ ] Milk\n- [ ] Bread\n- [ ] Tea');
    });
  });
});
