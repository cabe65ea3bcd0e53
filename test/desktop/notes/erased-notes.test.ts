/** What Bo's app shows and keeps when Ana erases a note. */
import { beforeAll, expect, it } from 'vitest';
import { everyoneVotes, type MemberProcess } from '../../support/members/harness.ts';
import { longTimeout, notesOf, writeNote } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop({ calm: 'the tests erase the open notes' });
const options = { ...story, tags: ['electron'] };
let app: DesktopApp;
let ana: MemberProcess;
let chen: MemberProcess;

beforeAll(async () => {
  app = await desktop.start('Bo', '--no-mdns');
  [ana, chen] = (await desktop.members.cluster('Ana', 'Chen')) as [MemberProcess, MemberProcess];
  await app.join(ana, 'Bo');
  await everyoneVotes([ana], 3);
});

const erase = (...notes: string[]) => ana.call('bin.erase', { notes, ...longTimeout });
const screenText = () => app.page.evaluate<string>('document.body.textContent');
const rowOf = (title: string) => app.get('note-item').filter({ hasText: title });

it('an erased note leaves both panes, its history and the search results, even from the bin', options, async () => {
  const wifi = await writeNote(ana, 'Wifi', 'hunter2');
  const bank = await writeNote(ana, 'Bank', 'tulip');
  await app.openNote('Wifi');
  await rowOf('Bank').click({ modifiers: ['Alt'] });
  await app.get('note-pane').last().getByText('tulip').waitFor();
  await app.get('history-button').last().click();
  await app.get('history').waitFor();
  await ana.call('notes.delete', { note: wifi, ...longTimeout });
  await app.page.getByTestId('note-gone').waitFor({ state: 'attached' });
  await app.page.keyboard.press('ControlOrMeta+k');
  await app.get('search-input').fill('tul');
  await app.get('search-hit').waitFor();

  await erase(wifi, bank);
  await expect.poll(screenText).not.toMatch(/hunter2|tulip|Wifi|Bank/);
  expect(await app.get('toast').textContent()).toContain('Ana erased a note that you had open');
  await app.page.keyboard.press('Escape');
});

it('his offline changes wait in For me, hidden, until he adds them', options, async () => {
  const note = await writeNote(ana, 'Admin', 'Password crocus');

  await step('Ana erases the note while Bo is away, and he writes in it offline', async () => {
    await app.openNote('Admin');
    await app.untilText('Password crocus');
    await app.close();
    await erase(note);
    await Promise.all([ana.end('SIGTERM'), chen.end('SIGTERM')]);
    await app.start();
    await app.type(' expired');
    await app.untilPersisted('expired');
    await app.get('note-title').fill('Old logins');
    [ana, chen] = await Promise.all([desktop.members.restart(ana), desktop.members.restart(chen)]);
    await app.page.getByText('Ana erased a note that you had changed').waitFor();
    await expect.poll(screenText).not.toContain('crocus');
    await expect.poll(() => app.page.locator('.banner, [data-testid=toast], [data-testid=notice]').count()).toBe(1);
  });

  await step('For me lists his version and the title that he was typing', async () => {
    await app.get('nav-for-me').click();
    await expect.poll(() => app.get('recovered-row').count()).toBe(2);
    await checkScreen(app, 'for-me-recovered');
    await app.get('review-recovered').first().click();
    await expect.poll(() => app.get('recovered-text').locator('h2').allInnerTexts()).toEqual(['Admin', 'Old logins']);
    expect(await screenText()).not.toContain('crocus');
    await checkScreen(app, 'recovered-erased');
  });

  await step('he reads it and adds it, and Ana is told', async () => {
    await app.get('recovered-read').first().click();
    await app.page.getByText('Password crocus expired').waitFor();
    await app.get('recovered-add').first().click();
    await expect.poll(async () => (await notesOf(ana)).map(([, text]) => text)).toEqual(['Password crocus expired']);
    expect((await ana.call('inbox.list', {})).deletions.lines).toMatchObject([{ type: 'rescued' }]);
  });
});
