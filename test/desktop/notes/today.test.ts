import { expect, it, onTestFinished } from 'vitest';
import { addDays, dayAt } from '../../../src/api/shared/calendar.ts';
import type { ControlClient } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { step } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { Desktop, type DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop({ calm: 'the tests count the notes, and check that nothing is written' });
const template = '## Done\n\n- \n\n## Next\n';

async function startGroup(name: string, on = desktop): Promise<[DesktopApp, ControlClient]> {
  const app = await on.start(name, '--no-mdns');
  await app.createCluster('Camp', name);
  const member = await app.connectToMember();
  onTestFinished(() => member.close());
  return [app, member];
}

/** Sets the time, and leaves the page's timers as they are. */
const setClock = (app: DesktopApp, time: string): Promise<void> =>
  app.page.evaluate(`void (Date.now = () => Date.parse('${time}'))`);
const titleIn = (app: DesktopApp) => expect.poll(() => app.get('note-title').inputValue());
const untilInEditor = (app: DesktopApp): Promise<void> => app.page.locator('[data-testid=editor]:focus').waitFor();
const datesOf = async (member: ControlClient): Promise<readonly string[]> =>
  (await member.call('notes.days', {})).dates;

it('a day is created by its first keystroke, and no keystroke is lost', async () => {
  const [ana, member] = await startGroup('Ana');
  const { keyboard } = ana.page;
  const today = '2027-03-28';
  await setClock(ana, `${today}T23:59`);

  await step('opening Today creates nothing, and the page follows the template', async () => {
    await keyboard.press('ControlOrMeta+d');
    await titleIn(ana).toBe(today);
    await writeNote(member, 'Daily', `#template/daily\n${template}`);
    await ana.untilText(template);
    expect(
      await ana.page.evaluate(
        '[...document.querySelectorAll(".cm-line")].find((line) => line.contains(getSelection().anchorNode)).textContent',
      ),
    ).not.toContain('Done');
    await checkScreen(ana, 'today');
    await ana.get('previous-day').click();
    await titleIn(ana).toBe(addDays(today, -1));
    expect(await datesOf(member)).toEqual([]);
  });

  await step('a composition continues while the note is created', async () => {
    await untilInEditor(ana);
    const devTools = await ana.page.context().newCDPSession(ana.page);
    const compose = (text: string) =>
      devTools.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
    await compose('n');
    await expect.poll(() => datesOf(member)).toEqual([addDays(today, -1)]);
    await expect.poll(() => ana.get('history-button').isEnabled()).toBe(true);
    await compose('ni');
    await devTools.send('Input.insertText', { text: '你' });
    await ana.untilText(template.replace('- ', '- 你'));
  });

  await step('keys typed before the page appears are kept', async () => {
    const showPage = await ana.holdCalls('notes.day');
    await keyboard.press('Alt+PageDown');
    await keyboard.type('Fixed the pump');
    await showPage();
    await titleIn(ana).toBe(today);
    await ana.untilText(template.replace('- ', '- Fixed the pump'));
    await expect.poll(() => datesOf(member)).toContain(today);
  });

  await step('the calendar marks both days, and opens another by keyboard', async () => {
    await ana.get('open-calendar').click();
    await expect.poll(() => ana.page.locator('[data-has-note]').allInnerTexts()).toEqual(['27', '28']);
    await checkScreen(ana, 'calendar');
    await ana.page.locator(`[data-day="${today}"]`).focus();
    await keyboard.press('ArrowDown');
    await keyboard.press('Enter');
    await titleIn(ana).toBe('2027-04-04');
  });

  await step('an open page follows a note that someone else starts', async () => {
    const text = template.replace('- ', '- Order seals');
    await member.call('notes.startDay', { date: '2027-04-04', template, text });
    await ana.untilText(text);
  });

  await step('after midnight, Today is the next day', async () => {
    await setClock(ana, '2027-03-29T00:00:01');
    await ana.get('nav-today').click();
    await titleIn(ana).toBe('2027-03-29');
  });

  await step('keys typed before the note exists are saved, even if the user leaves the page', async () => {
    await untilInEditor(ana);
    const createNote = await ana.holdCalls('notes.startDay');
    await keyboard.type('Rope');
    await ana.get('nav-for-me').click();
    await createNote();
    const { note } = await member.call('notes.day', { date: '2027-03-29' });
    const saved = () => member.call('notes.read', { note, local: true }).catch(() => null);
    await expect.poll(saved).toMatchObject({ text: template.replace('- ', '- Rope') });
    await ana.get('nav-today').click();
  });

  await step('a day in the bin can be restored from its page', async () => {
    await member.call('notes.delete', { note: (await member.call('notes.day', { date: today })).note });
    await ana.get('previous-day').click();
    await ana.get('restore-open').click();
    await ana.untilText(template.replace('- ', '- Fixed the pump'));
  });
});

it('days are typed after @ or in a task, shown as chips, and grouped on For me', async () => {
  const [tom] = await startGroup('Tom');
  const { keyboard } = tom.page;
  const options = tom.page.locator('.cm-insert-menu:not(.cm-tooltip-autocomplete-disabled) [role=option]');
  const offered = () => expect.poll(() => options.locator('.cm-completionLabel').allTextContents());
  await tom.page.clock.install({ time: new Date('2027-01-06T12:00') });
  await tom.reload();
  await tom.createNote('Plan');
  await tom.openNote('Plan');

  await tom.type('- [ ] Seals @to');
  await offered().toEqual(['@Tom', 'Today', 'Tomorrow']);
  await checkScreen(tom, 'day-menu');
  await keyboard.type('m');
  await offered().toEqual([]);
  await keyboard.type(' @tomo');
  await offered().toEqual(['Tomorrow']);
  await keyboard.press('Enter');
  await keyboard.type('\nPump @Tom today');
  await offered().toHaveLength(2);
  await keyboard.press('Tab');
  await keyboard.type('\nRope @Tom Friday');
  await offered().toHaveLength(2);
  await keyboard.type('\nMap @Tom 2 Jan 2027');
  await tom.untilText(
    '- [ ] Seals @tom 2027-01-07 \n- [ ] Pump @Tom 2027-01-06 \n- [ ] Rope @Tom Friday\n- [ ] Map @Tom 2 Jan 2027',
  );

  const chips = tom.page.locator('.cm-date');
  await expect.poll(() => chips.count()).toBe(3);
  expect(await chips.first().getAttribute('title')).toContain('Thursday');
  await chips.first().click();
  await tom.page.locator('[data-day="2027-01-20"]').click();
  await expect.poll(() => tom.text()).toContain('Seals @tom 2027-01-20 \n');
  await untilInEditor(tom);

  await tom.get('nav-for-me').click();
  await expect
    .poll(() => tom.get('my-tasks').locator('h3').allInnerTexts())
    .toEqual(['Overdue', 'Today', 'Later', 'No date']);
  await checkScreen(tom, 'task-periods');

  await tom.createNote('Shopping');
  await tom.type('- [ ] ');
  await keyboard.insertText('明天买菜');
  await offered().toHaveLength(2);
  await keyboard.press('Tab');
  await keyboard.type('!');
  await tom.untilText('- [ ] 2027-01-07 买菜!');

  await step('the menu opens for keys that were typed while it waited for a slow answer', async () => {
    const listTags = await tom.holdCalls('tags.list');
    await tom.page.clock.pauseAt(new Date('2027-01-06T12:10'));
    await keyboard.type(' #camp');
    // Long enough for the menu to ask for tags, but not for it to stop waiting.
    await tom.page.clock.runFor(50);
    await keyboard.type(' @to');
    await tom.page.clock.resume();
    await offered().toEqual(['@Tom', 'Today', 'Tomorrow']);
    await listTags();
  });

  await keyboard.press('ControlOrMeta+k');
  await keyboard.type('Tuesday, January 5, 2027');
  await tom.page.getByRole('option', { name: /^Open Tuesday/ }).click();
  await expect.poll(() => tom.get('note-title').inputValue()).toBe('2027-01-05');
});

it(
  'a copied link opens its note after a rename and from another group, and changes nothing',
  { tags: 'electron' },
  async () => {
    const [chen, member] = await startGroup('Chen');
    const note = await writeNote(member, 'Budget', 'We decided on boats');
    await chen.openNote('Budget');
    await chen.get('menu-button').click();
    await chen.get('share-note').click();
    await checkScreen(chen, 'share-or-copy-link');
    await chen.get('copy-link').click();
    await chen.page.getByText('Link copied').waitFor();
    const link = await chen.electron.evaluate(({ clipboard }) => clipboard.readText());
    expect(link).toMatch(new RegExp(`^raftpad://note/[0-9a-f]{12}/${note}$`));
    await member.call('notes.rename', { note, title: 'Costs' });
    const before = await member.call('notes.list', {});

    await chen.startAgain(link.replace(note, 'f'.repeat(32)));
    await chen.page.getByText('This note isn’t on this laptop').waitFor();
    await chen.startAgain(`raftpad://note/${'0'.repeat(12)}/${note}`);
    await chen.page.getByText('a group that this laptop isn’t in').waitFor();

    await chen.page.keyboard.press('ControlOrMeta+k');
    await chen.get('search-chip-lastWeek').click();
    await chen.page.getByText(/^No notes? /).waitFor();
    await chen.get('search-chip-today').click();
    expect(await chen.get('search-input').inputValue()).toContain(`after:${dayAt(Date.now())}`);
    await chen.get('search-hit').waitFor();
    await checkScreen(chen, 'search-chips');
    await chen.get('search-input').fill('Private notes');
    await chen.page.locator('[data-command=private-notes]').click();
    await expect.poll(() => chen.get('nav-people').innerText()).toContain('Private');
    await chen.startAgain(link);
    await titleIn(chen).toBe('Costs');
    expect(await member.call('notes.list', {})).toEqual(before);
  },
);

it('a laptop set to Germany shows 24-hour times in English', { tags: ['electron', 'linux'] }, async () => {
  const german = new Desktop({ ...process.env, LANGUAGE: 'de_DE', LANG: 'de_DE.UTF-8', LC_ALL: 'de_DE.UTF-8' });
  onTestFinished(() => german.close());
  const [jonas, member] = await startGroup('Jonas', german);
  await writeNote(member, 'Plan', '- [ ] Tents @Jonas 2027-01-20');
  await jonas.get('nav-for-me').click();
  const times = jonas.get('task').locator('time');
  await expect
    .poll(() => times.allInnerTexts())
    .toEqual([expect.stringMatching(/^\d\d:\d\d$/), expect.stringMatching(/^20\.? January 2027/)]);
});
