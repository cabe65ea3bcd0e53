import { describe, expect, it, onTestFinished } from 'vitest';
import { writeNote } from '../../support/members/notes.ts';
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
    const mia = await startPhone();
    const noor = await startPhone('zh-CN');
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

    await step(
      'deleting the remark and choosing Share now resumes the note, and delivers the unsent text',
      async () => {
        await ana.get('editor').press('ControlOrMeta+End');
        for (let left = 'or 700'.length; left > 0; left--) {
          expect(await noor.text()).toBe('');
          await ana.page.keyboard.press('Backspace');
        }
        await ana.get('new-words').filter({ hasText: 'no new words' }).waitFor();
        expect(await noor.text()).toBe('');
        await ana.get('share-now').click();
        const resumed = 'We need tents for twelve people\n\nThe price is 900. ';
        await expect.poll(async () => (await member.call('notes.read', { note })).text).toBe(resumed);
        for (const phone of [mia, noor]) await expect.poll(() => phone.text()).toBe(resumed);
        expect(await mia.get('paused').count()).toBe(0);
        await ana.page.locator('.cm-line[data-pause]').waitFor({ state: 'detached' });
        await screenshot(mia, 'resumed');
      },
    );
    expect([...mia.errors, ...noor.errors]).toEqual([]);
  });

  it('pauses a read-only link only while the host cannot tell what is a remark', story, async () => {
    const bo = await desktop.start('Bo', '--no-mdns', '--listen', `${lanAddress}:0`);
    await bo.createCluster('Camp', 'Bo');
    const member = await bo.connectToMember();
    onTestFinished(() => member.close());
    const note = await writeNote(member, 'Offer', 'We need tents\n\nThe price is 900.');
    const { urls } = await member.call('visits.create', { scope: { type: 'note', note } });
    const mia = await startPhone('zh-CN');
    const replace = async (old: string, insert: string): Promise<void> => {
      const from = (await member.call('notes.read', { note, local: true })).text.indexOf(old);
      await member.call('notes.edit', { note, splices: [{ from, to: from + old.length, insert }] });
    };

    const runCommand = async (name: string): Promise<void> => {
      await bo.page.keyboard.press('ControlOrMeta+k');
      await bo.page.getByRole('option', { name }).click();
    };

    await step('typing a remark does not interrupt the reader', async () => {
      await mia.scan(
        urls.find((each) => each.includes(lanAddress))!,
        'Mia',
      );
      await bo.openNote('Offer');
      await bo.get('editor').press('ControlOrMeta+End');
      for (const key of ' %%or 30% less%% Net.') {
        await bo.page.keyboard.type(key);
        expect((await member.call('visits.list', {})).visits[0]).not.toHaveProperty('paused');
      }
      await expect.poll(() => mia.text()).toBe('We need tents\n\nThe price is 900.  Net.');
    });

    await step('an unpaired mark is labelled, and exports and printing ask first', async () => {
      await replace('tents', 'tents %%cheap ones');
      await mia.get('paused').filter({ hasText: '显示最新内容' }).waitFor();
      await checkPhone(mia, 'reader-paused');
      await bo.get('unclear-marks').filter({ hasText: 'line 1' }).waitFor();
      await bo.page.locator('.cm-line[data-pause]').filter({ hasText: 'cheap ones' }).waitFor();
      await checkScreen(bo, 'unclear-marks');
      await runCommand('Print this note');
      await bo.get('unclear-warning').filter({ hasText: '“Offer”, line 1' }).waitFor();
      await checkScreen(bo, 'unclear-print');
      await bo.get('cancel-button').click();
      await runCommand('Export this note');
      await bo.get('format-pdf').press('Space');
      await bo.get('unclear-warning').waitFor();
      await checkScreen(bo, 'unclear-export');
      await bo.get('cancel-button').click();
    });

    await step('adding the missing mark resumes the note', async () => {
      await replace('ones', 'ones%%');
      await mia.get('paused').waitFor({ state: 'detached' });
    });

    await step('a remark that loses its marks is shown to members first', async () => {
      await replace('%%or 30% less%%', 'or 30% less');
      await bo.get('new-words').locator('ins').filter({ hasText: 'or 30% less' }).waitFor();
      await checkScreen(bo, 'lost-mark');
      expect(await mia.text()).not.toContain('30%');
      await bo.get('share-now').click();
      await expect.poll(() => mia.text()).toContain('or 30% less');
      await bo.get('paused-share').waitFor({ state: 'detached' });
    });
    expect(mia.errors).toEqual([]);
  });
});
