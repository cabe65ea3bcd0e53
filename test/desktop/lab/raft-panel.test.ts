import { expect, it } from 'vitest';
import { everyoneVotes } from '../../support/members/harness.ts';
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
  const search = async (query: string, command: RegExp): Promise<void> => {
    await ana.page.keyboard.press('ControlOrMeta+k');
    await ana.page.getByRole('combobox').fill(query);
    await ana.page.getByRole('option', { name: command }).click();
  };
  const toggleInMenu = (): Promise<void> =>
    ana.electron.evaluate(({ Menu }) => void Menu.getApplicationMenu()?.getMenuItemById('raft-panel')?.click());

  await step('the panel is off by default, and the command palette finds both it and the live view', async () => {
    expect(await ana.get('raft-panel').count()).toBe(0);
    for (const query of ['live', 'raft']) {
      await search(query, /^Raft$/);
      await ana.get('live').waitFor();
      await search('raft', /Raft panel/);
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

  await step('it stays open after a reload, and only subscribes to what it shows', async () => {
    await ana.reload();
    await ana.get('raft-entry').first().waitFor();
    await ana.page.evaluate(`{
      const post = MessagePort.prototype.postMessage;
      MessagePort.prototype.postMessage = function (message) {
        if (message.method === 'subscribe') window.topics = message.params.topics;
        post.call(this, message);
      };
      null;
    }`);
    const followed = (): Promise<string> =>
      ana.page.evaluate(`['log', 'trace'].filter((topic) => window.topics?.includes(topic) ?? true).join()`);
    await ana.get('slow-motion').press('Space');
    await expect.poll(followed).toBe('log');
    await ana.get('slow-motion').press('Space');
    await expect.poll(followed).toBe('log,trace');
    await ana.get('hide-raft-panel').press('Enter');
    await expect.poll(followed).toBe('');
    await toggleInMenu();
    await expect.poll(followed).toBe('log,trace');
  });

  await step('without a majority, the panel warns that the commit index is no longer advancing', async () => {
    await ana.get('unplug').click();
    await ana.get('unplug').getByText('Disconnected').waitFor();
    // Keeps the majority lost even if the next steps outlast the disconnection.
    await bo.end('SIGKILL');
    await ana.get('raft-warning').waitFor();
    await ana.get('raft-step').getByText('This round fails').waitFor();
    await ana.page.locator('[data-testid=raft-panel][data-settled=true]').waitFor();
    const commitIndex = await ana.get('raft-commit-index').innerText();
    await ana.type('z');
    await ana.untilPersisted('qz');
    expect(await ana.get('raft-warning').innerText()).toContain(`stopped at ${commitIndex}. Edits wait as a draft`);
    await checkScreen(ana, 'raft-panel-no-majority');
  });

  await step('the election can be stepped back, and played to its end again', async () => {
    await ana.get('election-back').press('Enter');
    await ana.page.locator('[data-testid=raft-election]:not([data-step=failure])').waitFor();
    expect(await ana.get('election-pause').getAttribute('aria-label')).toBe('Play');
    await ana.get('election-pause').press('Enter');
    await ana.get('raft-step').getByText('This round fails').waitFor();
  });

  await step('the save status names no entry for text that is not committed', async () => {
    await ana.page.evaluate(`window.raftpad.setSettings({ words: 'raft', showRaftPanel: false })`);
    await ana.get('raft-panel').waitFor({ state: 'detached' });
    await expect.poll(() => ana.get('saved').innerText()).toBe('Not committed: no majority');
    await ana.page.evaluate(`window.raftpad.setSettings({ words: 'plain', showRaftPanel: true })`);
    await ana.get('raft-panel').waitFor();
  });

  await step("the panel and the screens that it leads to fit the demo's narrow windows", async () => {
    await ana.resize(480, 440);
    await expectToFit(ana, 'panel');
    await ana.get('open-live-view').click();
    await ana.get('lab-sentence').waitFor();
    await expectToFit(ana, 'live view');
    // Measured within the page, because on a slow machine the banner about the lost majority is above it by now.
    await ana.page.locator('.pane.picture').waitFor();
    const topOf = (selector: string): string => `document.querySelector('${selector}').getBoundingClientRect().top`;
    const ringTop = await ana.page.evaluate(`${topOf('.pane.picture')} - ${topOf('[data-testid=live]')}`);
    const railHeight = 42;
    expect(ringTop).toBeLessThan(440 / 2 - railHeight);
    await ana.get('view-practice').click();
    await ana.get('share-lab').waitFor();
    await ana.get('lab-member').first().waitFor();
    await expectToFit(ana, 'practice');
  });

  await step('the panel opens the Raft page in Raft terms, without changing the setting', async () => {
    expect(await ana.get('lab-words-raft').getAttribute('aria-pressed')).toBe('true');
    await ana.get('view-raft').click();
    await ana.get('to-laptops').click();
    await ana.get('leave-button').filter({ hasText: 'Leave the group' }).waitFor();
  });
});
