import { expect, it } from 'vitest';
import type { MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop();

it("nobody destroys a colleague's writing without their being told", story, async () => {
  const [app, [bo]] = await Promise.all([
    desktop.start('Ana', '--no-mdns'),
    desktop.members.cluster('Bo') as Promise<[MemberProcess]>,
  ]);
  await app.join(bo, 'Ana');
  await app.untilHere(2, 2);
  await app.resize(1280, 800);
  const ana = await app.connectToMember();
  const writeAsAna = async (title: string, text: string): Promise<string> => {
    const { note } = await ana.call('notes.create', { title });
    await ana.call('notes.append', { note, text, committed: true });
    await bo.call('notes.list', { linearizable: true });
    return note;
  };
  const row = (title: string) => app.get('bin-item').filter({ hasText: title });
  const inBin = async () => (await ana.call('bin.list', {})).notes.map(({ title }) => title).sort();

  await step('Ana reads and restores her minutes from "For me"', async () => {
    await bo.call('notes.delete', { note: await writeAsAna('Minutes', '## Plots\n\nWe agreed on **twelve**.') });
    await bo.call('notes.delete', { note: await writeAsAna('Agenda', 'Seeds'), moved: true });
    await bo.call('bin.erase', { notes: [await writeAsAna('Door code', '4711')] });
    await app.get('nav-for-me').click();
    for (const text of ['Bo deleted “Minutes”', 'Bo moved “Agenda”', 'Bo permanently erased a note'])
      await app.get('deletion').getByText(text).waitFor();
    await checkScreen(app, 'for-me-deletions');
    const minutes = app.get('deletion').filter({ hasText: 'Minutes' });
    await minutes.getByTestId('open-line').click();
    await app.get('bin-preview').getByText('twelve').waitFor();
    await checkScreen(app, 'bin-preview');
    await app.page.keyboard.press('Escape');
    await minutes.getByTestId('restore-deleted').click();
    await app.get('editor').getByText('twelve').waitFor();
    await app.get('nav-for-me').click();
    await app.get('dismiss-deletions').click();
    await app.get('deletions').waitFor({ state: 'detached' });
  });

  await step("emptying the bin keeps Bo's notes, and says why", async () => {
    for (const title of ['Budget 2025', 'Budget 2026', 'Rota']) {
      const note = await writeNote(bo, title, 'Spades and forks');
      await bo.call('notes.delete', { note });
    }
    await app.get('nav-bin').click();
    await row('Rota').waitFor();
    await app.get('empty-bin').click();
    await app.get('kept-notes').getByText('3 notes will stay in the bin, because Bo wrote in them').waitFor();
    await checkScreen(app, 'empty-bin');
    await app.get('confirm-button').click();
    await expect.poll(inBin).toEqual(['Budget 2025', 'Budget 2026', 'Rota']);
    await row('Agenda').waitFor({ state: 'detached' });
    await app.get('empty-bin').click();
    await app.get('confirm-dialog').getByText('Nothing can be erased yet').waitFor();
    await checkScreen(app, 'empty-bin-keeps-all');
    await app.page.keyboard.press('Escape');
  });

  await step('she erases only the selected notes that the filter shows, once Bo has been named', async () => {
    await app.get('bin-select-all').check();
    await app.get('bin-filter').fill('budget');
    await app.get('bin-selection').getByText('2 notes selected').waitFor();
    await checkScreen(app, 'bin-selection');
    await app.get('erase-selected').click();
    await app.get('other-writers').getByText('Bo wrote in these notes').waitFor();
    await checkScreen(app, 'erase-now');
    await app.get('confirm-button').click();
    await app.get('confirm-dialog').waitFor({ state: 'detached' });
    await app.get('bin-filter').fill('');
    await app.get('bin-selection').getByText('1 note selected').waitFor();
    await app.get('restore-selected').click();
    await app.get('bin').getByText('The bin is empty').waitFor();
  });

  await step('she erases a note in which she has just typed a password', async () => {
    await app.openNote('Minutes');
    await app.insert('hunter2');
    await app.page.keyboard.press('ControlOrMeta+k');
    await app.page.locator('dialog[open] input').fill('erase now');
    await app.page.getByRole('option', { name: 'Erase now…' }).click();
    await app.get('confirm-button').click();
    await app.get('confirm-dialog').waitFor({ state: 'detached' });
    await app.get('note-item').filter({ hasText: 'Minutes' }).waitFor({ state: 'detached' });
    expect([await app.get('note-gone').count(), await inBin()]).toEqual([0, []]);
    expect((await ana.call('search', { text: 'hunter2' })).hits).toEqual([]);
  });
});
