import { describe, expect, it, onTestFinished } from 'vitest';
import { writeNote } from '../../member/support/notes.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { lanAddress } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { checkPhone, screenshot, setUpPhones } from '../support/visits.ts';

describe('a remark in a shared note', { tags: ['browser', 'linux'] }, () => {
  const desktop = setUpDesktop();
  const startPhone = setUpPhones();

  it('pauses the note for a visitor, who loses no text', story, async () => {
    const ana = await desktop.start('Ana', '--no-mdns', '--listen', `${lanAddress}:0`);
    await ana.createCluster('Camp', 'Ana');
    const member = await ana.connectToMember();
    onTestFinished(() => member.close());
    const note = await writeNote(member, 'Offer', 'We need tents\n\nThe price is 900.');
    const { urls } = await member.call('visits.create', { scope: { type: 'note', note }, access: 'write' });
    const url = urls.find((each) => each.includes(lanAddress))!;
    const [mia, noor] = [await startPhone(), await startPhone('zh-CN')];
    const remark = ' %%or 700%%';

    await step('both are told, and the visitor keeps writing', async () => {
      await mia.scan(url, 'Mia');
      await mia.tapBehind('We need tents');
      await mia.type(' for');
      await ana.openNote('Offer');
      await ana.get('editor').press('ControlOrMeta+End');
      await Promise.all([
        ana.page.keyboard.type(remark, { delay: 60 }),
        mia.page.keyboard.type(' twelve', { delay: 60 }),
      ]);
      await mia.get('paused').waitFor();
      await mia.type(' people');
      await mia.untilSaved('Not sent');
      expect(await mia.text()).toMatch(/^We need tents for twelve people\n\nThe price is 900\. ?%?$/);
      await checkPhone(mia, 'paused');
      await ana.page.locator('.cm-line[data-pause]').filter({ hasText: 'or 700' }).waitFor();
      await checkScreen(ana, 'paused-note');
    });

    await step('the sharing dialog names the note', async () => {
      await ana.get('shared-mark').click();
      await ana.get('paused-notes').filter({ hasText: '“Offer”' }).waitFor();
      await checkScreen(ana, 'paused-link');
      await ana.page.keyboard.press('Escape');
    });

    await step('a visitor who arrives now has to wait', async () => {
      await noor.scan(url, 'Noor');
      await noor.get('paused').waitFor();
      expect(await noor.text()).toBe('');
      await screenshot(noor, 'paused-zh-CN');
    });

    await step('deleting the remark resumes the note, and delivers the unsent text', async () => {
      await ana.get('editor').press('ControlOrMeta+End');
      for (let left = 'or 700'.length; left > 0; left--) {
        expect(await noor.text()).toBe('');
        await ana.page.keyboard.press('Backspace');
      }
      const resumed = 'We need tents for twelve people\n\nThe price is 900. ';
      await expect.poll(async () => (await member.call('notes.read', { note })).text).toBe(resumed);
      for (const phone of [mia, noor]) await expect.poll(() => phone.text()).toBe(resumed);
      expect(await mia.get('paused').count()).toBe(0);
      await ana.page.locator('.cm-line[data-pause]').waitFor({ state: 'detached' });
      await screenshot(mia, 'resumed');
    });
    expect([...mia.errors, ...noor.errors]).toEqual([]);
  });
});
