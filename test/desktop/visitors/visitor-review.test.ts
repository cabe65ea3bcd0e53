import { beforeAll, describe, expect, it } from 'vitest';
import type { MemberProcess } from '../../support/members/harness.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { editorView, lanAddress } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { checkPhone, setUpPhones, share } from '../support/visits.ts';

describe('a review', { tags: ['browser', 'linux'] }, () => {
  const desktop = setUpDesktop();
  const startPhone = setUpPhones();
  let ana: DesktopApp;
  let bo: MemberProcess;

  beforeAll(async () => {
    bo = (await desktop.members.clusterOf([{ name: 'Bo', listen: `${lanAddress}:0` }]))[0]!;
    ana = await desktop.start('Ana', '--no-mdns', '--listen', `${lanAddress}:0`);
    await ana.join(bo, 'Ana');
  });

  it("delivers suggestions from a phone and a colleague to the note's author, without losing text", story, async () => {
    await ana.createNote('Report');
    await ana.insert('Paper is dear. We sold 950 copies.');
    await ana.untilCommitted('Paper is dear.');
    const { note } = (await bo.call('notes.list', { named: 'Report', linearizable: true })).notes[0]!;
    await ana.get('nav-for-me').click();

    await step("a reviewer's typing becomes a suggestion", async () => {
      const mia = await startPhone();
      await mia.scan((await share(bo, { scope: { type: 'note', note }, access: 'suggest' })).url, 'Mia');
      await mia.tapBehind('We sold');
      await mia.page.evaluate(`${editorView}.dispatch({ selection: { anchor: 23, head: 26 } })`);
      await mia.type('90');
      await mia.untilSaved('Not sent yet');
      await mia.page.reload();
      await expect.poll(() => mia.text()).toBe('Paper is dear. We sold 90 copies.');
      await mia.get('bar-suggest').tap();
      await mia.page.evaluate(`${editorView}.dispatch({ selection: { anchor: 25 } })`);
      await mia.type('5');
      await expect.poll(() => ana.get('for-me').innerText()).toContain('905');
      await mia.get('comment-bubble').tap();
      await mia.get('suggested-words').waitFor();
      expect(await mia.get('accept-suggestion').count()).toBe(0);
      await checkPhone(mia, 'review');

      await mia.page.setViewportSize({ width: 360, height: 640 });
      await mia.get('review-button').tap();
      await mia.page.locator('[data-testid=next-suggestion]:focus').waitFor();
      const { x, width } = (await mia.page.getByRole('menu').boundingBox())!;
      expect([x >= 0, x + width <= 360], 'both edges of the Review menu are on a small screen').toEqual([true, true]);
      await checkPhone(mia, 'review-menu');
    });

    await step('“For me” links to the card, and the suggestions can be decided in turn by keyboard', async () => {
      await bo.call('notes.edit', { note, splices: [{ from: 0, to: 15, insert: '' }] });
      await bo.call('suggestions.add', { note, from: 0, to: 2, insert: 'They' });
      await ana.get('review').filter({ hasText: '2 suggestions' }).getByTestId('expand-review').click();
      await checkScreen(ana, 'for-me-review');
      await ana.get('open-line').filter({ hasText: '905' }).waitFor();
      await ana.get('open-line').filter({ hasText: 'They' }).click();
      await ana.get('accept-suggestion').locator('kbd').waitFor();
      expect(await ana.get('editor').locator('del, ins').allInnerTexts()).toEqual(['We', 'They', '950', '905']);
      await checkScreen(ana, 'suggestions');
      const overflowAt400px = `{
        const bar = document.querySelector('article > .bar');
        bar.style.width = '400px';
        const overflow = bar.scrollWidth - bar.clientWidth;
        bar.style.width = '';
        overflow;
      }`;
      expect(await ana.page.evaluate(overflowAt400px), 'the bar of a narrow pane').toBe(0);
      for (const key of ['d', 'l']) await ana.page.keyboard.press(`ControlOrMeta+Shift+${key}`);
      await ana.untilText('We sold 905 copies.');
    });

    const leaveAndReturn = async (): Promise<void> => {
      await ana.get('nav-for-me').click();
      await ana.get('for-me').waitFor();
      await ana.openNote('Report');
    };

    await step('while suggesting, Ana can neither rename the note nor restore a passage', async () => {
      await ana.get('unseen-changes').waitFor();
      await leaveAndReturn();
      const refusal = ana.page.getByText('can’t be suggested');
      await ana.get('mode-switch').click();
      await ana.get('note-title').fill('Report 2');
      await ana.page.keyboard.press('Enter');
      await refusal.waitFor();
      await ana.get('discard-title').click();
      await refusal.waitFor({ state: 'detached' });
      await ana.chooseInReview('since-seen');
      await ana.get('put-back').press('Enter');
      await refusal.first().waitFor();
      await ana.get('back-to-note').click();
      await ana.get('mode-switch').click();
      expect(await ana.text()).toBe('We sold 905 copies.');
    });

    await step('Ana can restore a sentence that Bo deleted, even after leaving the note and returning', async () => {
      await ana.chooseInReview('since-seen');
      await ana.get('put-back').waitFor();
      await checkScreen(ana, 'since-last-seen');
      await ana.get('put-back').press('Enter');
      await ana.untilText('Paper is dear. We sold 905 copies.');
    });

    await step('back in the note, typing works straight away', async () => {
      await ana.get('back-to-note').click();
      await ana.get('history').waitFor({ state: 'detached' });
      await ana.page.keyboard.type('Q');
      await expect.poll(() => ana.text()).toContain('Q');
    });

    await step('a dismissed change is not offered again', async () => {
      const cut = async (word: string): Promise<void> => {
        await ana.untilSaved();
        const from = (await bo.call('notes.read', { note })).text.indexOf(word);
        await bo.call('notes.edit', { note, splices: [{ from, to: from + word.length, insert: '' }] });
        await expect.poll(() => ana.text()).not.toContain(word);
      };
      await cut('dear');
      await ana.chooseInReview('dismiss-since-seen');
      await ana.get('unseen-changes').waitFor({ state: 'detached' });
      await leaveAndReturn();
      await cut('sold');
      await ana.chooseInReview('since-seen');
      await ana.get('version-text').getByText('sold').waitFor();
      expect(await ana.get('version-text').innerText()).not.toContain('dear');
    });

    await step('new text counts as seen in a visible window without focus, but not in a hidden one', async () => {
      const prepend = async (insert: string): Promise<void> => {
        await bo.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });
        await expect.poll(() => ana.text()).toContain(insert);
      };
      // In the first seconds after a note opens, all new text counts as missed.
      const skipAMinute = () =>
        ana.page.evaluate(
          '{ const now = performance.now.bind(performance); void (performance.now = () => now() + 60_000) }',
        );
      await ana.get('back-to-note').click();
      await ana.chooseInReview('dismiss-since-seen');
      await skipAMinute();
      await ana.page.evaluate('void (document.hasFocus = () => false)');
      await prepend('Watched. ');
      await ana.page.evaluate("void Object.defineProperty(document, 'hidden', { value: true })");
      await bo.call('suggestions.add', { note, from: 0, to: 7, insert: 'Seen' });
      await ana.get('comment-thread').waitFor();
      await leaveAndReturn();
      await skipAMinute();
      await prepend('Missed. ');
      await ana.chooseInReview('since-seen');
      const added = ana.get('version-text').locator('ins');
      await added.filter({ hasText: 'Missed' }).waitFor();
      expect(await added.filter({ hasText: 'Watched' }).count()).toBe(0);
      await ana.reload();
    });
  });

  it("loses neither an offline reviewer's comments nor the replies in a resolved thread", story, async () => {
    await ana.createNote('Library');
    await ana.insert('The insurer paid.');
    await ana.untilCommitted('The insurer paid.');
    const { note } = (await bo.call('notes.list', { named: 'Library', linearizable: true })).notes[0]!;
    const edit = (from: number, to: number, insert: string) =>
      bo.call('notes.edit', { note, splices: [{ from, to, insert }], committed: true });
    await edit(0, 0, '- Tea\n- Homework help\n- Delivery\n\n');
    const mia = await startPhone();
    const { url } = await share(bo, { scope: { type: 'note', note }, access: 'suggest' });
    await mia.scan(url, 'Mia');
    await mia.line('Delivery').waitFor();

    await step('offline comments are delivered from a new tab, except one that no longer applies', async () => {
      await mia.context.setOffline(true);
      await mia.get('away').waitFor();
      for (const [words, text] of [
        ['Tea', 'Green?'],
        ['Homework', 'Who runs it?'],
        ['insurer', 'Which one?'],
      ] as const) {
        const anchor = (await mia.text()).indexOf(words);
        await mia.page.evaluate(
          `${editorView}.dispatch({ selection: { anchor: ${anchor}, head: ${anchor + words.length} } })`,
        );
        await mia.get('bar-comment').tap();
        await mia.page.locator('textarea:focus').fill(text);
        await mia.get('send-comment').tap();
        await mia.get('close-comments').tap();
      }
      await mia.page.goto('about:blank');
      await edit(6, 22, '```\n- Homework help\n```\n'); // code takes no comments
      await mia.context.setOffline(false);
      await mia.scan(url);
      await expect.poll(() => ana.text()).toMatch(/Green\?[^]*Which one\?/);
      await mia.get('show-returned').tap();
      expect(await mia.get('text-to-copy').inputValue()).toBe('Who runs it?');
      await mia.get('discard-text').tap();
    });

    await step('the reviewer reads the answer in the closed thread, but not a comment that she deleted', async () => {
      await mia.get('comment-thread').getByRole('button').first().tap();
      await mia.get('delete-comment').tap();
      await expect.poll(() => ana.text()).not.toContain('Green?');
      await ana.get('review-button').click();
      await ana.get('next-comment').click();
      await ana.get('comment-field').fill('The old one.');
      await ana.page.keyboard.press('Enter');
      await mia.get('review-button').tap();
      await ana.get('resolve-comment').click();
      await mia.get('show-closed-threads').tap();
      await expect
        .poll(() => mia.get('closed-thread').innerText())
        .toMatch(/Which one[^]*The old one[^]*Resolved by Ana/);
      expect(await mia.get('reopen-thread').count()).toBe(0);
      await checkPhone(mia, 'closed-threads');
    });

    await step('“For me” leads to the outcome of a suggestion, and a resolved thread reopens', async () => {
      const member = await ana.connectToMember();
      const { suggestion } = await member.call('suggestions.add', { note, from: 2, to: 5, insert: 'Coffee' });
      member.close();
      await expect.poll(async () => (await bo.call('suggestions.list', { note })).suggestions).toHaveLength(1);
      await bo.call('suggestions.reject', { note, suggestion, committed: true });
      await ana.get('history-button').click();
      await ana.page.getByText('This is the only version so far.').waitFor();
      await ana.screenshot('history-of-review');
      await ana.get('nav-for-me').click();
      await ana.get('open-line').filter({ hasText: 'Rejected by Bo' }).click();
      await ana.get('closed-thread').first().waitFor();
      await checkScreen(ana, 'closed-threads');
      await ana.get('reopen-thread').last().click();
      await mia.get('close-dialog').tap();
      await mia.get('comment-thread').getByRole('button').first().tap();
      await expect.poll(() => mia.get('comment-sheet').innerText()).toMatch(/Which one[^]*The old one/);
    });
  });
});
