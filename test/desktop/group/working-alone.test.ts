import { hash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { attachmentMarkdown } from '../../../src/api/attachments/attachments.ts';
import { everyoneVotes } from '../../support/members/harness.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop({ noOtherNote: 'the test lists the notes that only this laptop has' });
const warnings =
  '.banner, .warn, .error, [data-testid=pending-mark], [data-testid=picture-state], [data-testid=notice]';

it('a day alone in a group of three brings no warning, and says what needs the others', story, async () => {
  const [ana, others] = await Promise.all([desktop.start('Ana', '--no-mdns'), desktop.members.cluster('Bo', 'Chen')]);
  const untilStatus = (hasText: string): Promise<void> => ana.get('saved').filter({ hasText }).waitFor();
  const setRaftPanel = (isOn: boolean) => ana.page.evaluate(`void raftpad.setSettings({ showRaftPanel: ${isOn} })`);
  let bo = others[0]!;
  await ana.join(bo, 'Ana');
  await everyoneVotes(others, 3);

  await step('her own first note has nothing to review, and is safe with the others', async () => {
    await ana.get('first-note').first().click();
    await untilStatus('Safe with the others');
    await expect.poll(() => ana.holders()).toEqual(['B Bo here now Has it', 'C Chen here now Has it']);
    expect(await ana.get('review-button').count()).toBe(0);
    await ana.createNote('Old');
    await ana.untilSaved();
  });

  await step('with everyone here, only the Laptops page offers help with a lost laptop', async () => {
    await ana.get('saved').getByRole('button').click();
    await ana.get('show-only-here').waitFor();
    expect(await ana.get('laptop-lost').count()).toBe(0);
    await ana.page.keyboard.press('Escape');
    await ana.get('nav-cluster').click();
    await ana.get('laptop-lost').click();
    const heading = ana.page.locator('h2:focus').filter({ hasText: 'If a laptop is lost or stolen' });
    await heading.waitFor();
    expect((await heading.boundingBox())?.y).toBeLessThan(200);
    await ana.page.keyboard.press('Escape');
  });

  await step('Bo has a file that Chen has missed', async () => {
    await others[1]!.end('SIGKILL');
    await ana.untilHere(2, 3);
    await ana.createNote('Offer');
    await ana.page.evaluate(`{
      const clipboardData = new DataTransfer();
      clipboardData.items.add(new File(['Four tents'], 'Offer.bin'));
      document.querySelector('[data-testid=editor]').dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    }`);
    await expect.poll(async () => (await bo.call('files.list', {})).files).toMatchObject([{ here: true }]);
    await untilStatus('Safe with the others');
    await ana.get('saved').getByRole('button').click();
    await expect
      .poll(() => ana.get('holder').allInnerTexts())
      .toEqual([expect.stringMatching(/Has it$/), expect.stringMatching(/Not yet$/)]);
    await ana.page.keyboard.press('Escape');
  });

  await step('writing alone is only pointed out while the Raft panel is on', async () => {
    await bo.end('SIGKILL');
    await ana.untilHere(1, 3);
    await ana.createNote('Train');
    await ana.insert('Written on the train.');
    await setRaftPanel(true);
    await ana.get('pending-mark').waitFor();
    await ana.page.locator('[data-testid=recovery-banner][data-type=lost]').waitFor();
    await setRaftPanel(false);
    await expect.poll(() => ana.page.locator(warnings).count()).toBe(0);
    await untilStatus('Saved here');
    expect(await ana.holders()).toEqual(Array(2).fill(expect.stringMatching(/last here .* Not yet$/)));
  });

  await step('an import works, and the status lists what only she has', async () => {
    await writeFile(desktop.file('Protocol.md'), 'Rinse each bottle.\n');
    await ana.chooseInDialogs(desktop.file('Protocol.md'));
    await ana.get('nav-settings').click();
    await ana.page.getByRole('button', { name: 'Import…', exact: true }).click();
    await ana.page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }).click();
    await ana.get('import-waits').waitFor();
    await ana.page.keyboard.press('Escape');
    await ana.openNote('Train');
    await ana.get('saved').getByRole('button').press('Enter');
    await checkScreen(ana, 'alone-status');
    await ana.get('show-only-here').press('Enter');
    await expect
      .poll(() => ana.get('note-item').allInnerTexts())
      .toEqual([expect.stringMatching(/^Protocol/), expect.stringMatching(/^Train/)]);
    await ana.get('pending-mark').waitFor();
    await checkScreen(ana, 'alone-only-here');
    await ana.get('list-filter').click();
  });

  await step('after three days, she is reminded once', async () => {
    await ana.close();
    const spell = { sinceMs: Date.now() - 4 * 24 * 3_600_000, isDismissed: false };
    await writeFile(join(ana.dataFolder, 'member', 'unshared.json'), JSON.stringify(spell));
    await ana.start();
    await ana.get('only-here-reminder').waitFor();
    await checkScreen(ana, 'alone-reminder');
    await ana.get('home-guide').click();
    await ana.page.locator('h2:focus').filter({ hasText: 'Work from home' }).waitFor();
    await ana.page.keyboard.press('Escape');
    await ana.get('dismiss-reminder').click();
    await ana.get('only-here-reminder').waitFor({ state: 'detached' });
  });

  await step('after the restart, nothing claims that Bo has the file', async () => {
    await ana.openNote('Offer');
    await expect.poll(async () => (await ana.holders())[0]).toMatch(/Bo .* Has the text$/);
  });

  await step('inviting and emptying the bin name who is needed, and come alive when he arrives', async () => {
    await ana.get('nav-cluster').click();
    await ana.get('laptops-safety').filter({ hasText: 'Bo and Chen are away' }).waitFor();
    expect(await ana.get('member-since').allInnerTexts()).toEqual(Array(2).fill(expect.stringMatching(/^last here/)));
    await checkScreen(ana, 'alone-laptops');
    await ana.get('leave-button').click();
    await ana.get('needs-majority').filter({ hasText: 'that you’re leaving when Bo or Chen is here' }).waitFor();
    await checkScreen(ana, 'alone-leave');
    await ana.page.keyboard.press('Escape');
    await ana.get('invite-button').click();
    await ana.get('needs-majority').filter({ hasText: 'when Bo or Chen is here' }).waitFor();
    expect(await ana.get('make-invite').isDisabled()).toBe(true);
    await checkScreen(ana, 'alone-invite');
    await ana.get('close-button').click();
    await ana.openNote('Old');
    await ana.chooseInMenu('delete-note');
    await ana.openNote('Train');
    await ana.get('saved').getByRole('button').click();
    await ana.get('show-only-here').click();
    await ana.get('only-here-deletions').filter({ hasText: '1 deleted note is only' }).waitFor();
    await checkScreen(ana, 'alone-deletions');
    await ana.get('only-here-deletions').getByRole('button').click();
    await ana.get('list-filter').click();
    await ana.get('empty-bin').click();
    await ana.get('needs-majority').waitFor();
    expect(await ana.get('confirm-button').isDisabled()).toBe(true);
    expect(await ana.get('confirm-button').innerText()).toBe('Erase');
    await checkScreen(ana, 'alone-bin');
    bo = await desktop.members.restart(bo);
    await ana.get('remaining-copies').waitFor();
    expect(await ana.get('needs-majority').count()).toBe(0);
    await ana.get('confirm-button').click();
    await ana.get('empty-bin').waitFor({ state: 'detached' });
    await ana.openNote('Train');
    await untilStatus('Safe with the others');
  });

  await step('a note whose file nobody else has is listed until the file has travelled', async () => {
    const scan = 'Signed on the train';
    const link = attachmentMarkdown(`${hash('sha256', scan)}.bin`, 'Scan');
    const member = await ana.connectToMember();
    const { note } = (await member.call('notes.list', {})).notes.find(({ title }) => title === 'Train')!;
    await member.call('notes.append', { note, text: link, committed: true });
    await bo.end('SIGKILL');
    await ana.untilHere(1, 3);
    await writeFile(desktop.file('Scan.bin'), scan);
    await member.call('files.add', { path: desktop.file('Scan.bin') });
    member.close();
    await untilStatus('Saved here');
    await ana.get('saved').getByRole('button').click();
    await ana.get('show-only-here').click();
    await expect.poll(() => ana.get('note-item').allInnerTexts()).toEqual([expect.stringMatching(/^Train/)]);
    await desktop.members.restart(bo);
    await ana.get('notes-empty').waitFor();
  });
});
