import { expect, it } from 'vitest';
import { everyoneVotes } from '../../member/support/harness.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen, expectToFit } from '../support/appearance.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop({ calm: 'background edits would push the typed entry out of the panel' });

it("the Raft panel shows this laptop's state and log", story, async () => {
  const leaderName = 'Bo’s laptop in the room at the end of the corridor';
  const [ana, bo] = await Promise.all([desktop.start('Ana', '--no-mdns'), desktop.members.start({ name: leaderName })]);
  await bo.call('create', { clusterName: 'Field team', votes: 'keep' });
  await ana.join(bo, 'Ana');
  await everyoneVotes([bo], 2);
  await ana.createNote('Plan');
  const search = async (query: string, command: string): Promise<void> => {
    await ana.page.keyboard.press('ControlOrMeta+k');
    await ana.page.getByRole('combobox').fill(query);
    await ana.page.getByRole('option', { name: command }).click();
  };
  const toggleInMenu = (): Promise<void> =>
    ana.electron.evaluate(({ Menu }) => void Menu.getApplicationMenu()?.getMenuItemById('raft-panel')?.click());

  await step('the panel is off by default, and the command palette finds both it and the live view', async () => {
    expect(await ana.get('raft-panel').count()).toBe(0);
    for (const query of ['live', 'raft']) {
      await search(query, 'Laptops');
      await ana.get('live').waitFor();
      await search('raft', 'Raft panel');
      await ana.get('raft-panel').waitFor();
    }
  });

  await step('a keystroke appears as a committed entry, and the figures match the cluster', async () => {
    await ana.type('q');
    await ana.page.getByRole('img', { name: /, committed\. Plan: “q”/ }).waitFor();
    const shown = async (): Promise<string> =>
      (await ana.get('raft-panel').locator('[data-role], dd').allInnerTexts()).join();
    const expected = (): string => {
      const { role, term, commitIndex } = bo.status.cluster!;
      return role === 'leader' ? `Follower,${term},${commitIndex},${leaderName}` : `Leader,${term},${commitIndex},Ana`;
    };
    await ana.until('the panel agrees with Bo', async () => (await shown()) === expected(), shown);
    await checkScreen(ana, 'raft-panel');
  });

  await step('it stays open after a reload, and unsubscribes from the log when hidden', async () => {
    await ana.reload();
    await ana.get('raft-entry').first().waitFor();
    await ana.page.evaluate(`{
      const post = MessagePort.prototype.postMessage;
      MessagePort.prototype.postMessage = function (message) {
        if (message.method === 'subscribe') window.followsLog = message.params.topics.includes('log');
        post.call(this, message);
      };
      null;
    }`);
    await ana.get('hide-raft-panel').press('Enter');
    await expect.poll(() => ana.page.evaluate('window.followsLog')).toBe(false);
    await toggleInMenu();
    await expect.poll(() => ana.page.evaluate('window.followsLog')).toBe(true);
  });

  await step('without a majority, the panel warns that the commit index is no longer advancing', async () => {
    await ana.get('unplug').click();
    await ana.get('unplug').getByText('Disconnected').waitFor();
    // Keeps the majority lost even if the next steps outlast the disconnection.
    await bo.end('SIGKILL');
    await ana.get('raft-warning').waitFor();
    const commitIndex = await ana.get('raft-commit-index').innerText();
    await ana.type('z');
    await ana.untilPersisted('qz');
    expect(await ana.get('raft-warning').innerText()).toContain(`stopped at ${commitIndex}. Edits wait as a draft`);
    await checkScreen(ana, 'raft-panel-no-majority');
  });

  await step("the panel and the screens that it leads to fit the demo's narrow windows", async () => {
    await ana.resize(480, 440);
    await expectToFit(ana, 'panel');
    await ana.get('open-live-view').click();
    await ana.get('lab-sentence').waitFor();
    await expectToFit(ana, 'live view');
    await ana.get('view-practice').click();
    await ana.get('share-lab').waitFor();
    await ana.get('lab-member').first().waitFor();
    await expectToFit(ana, 'practice');
  });
});
