import { beforeAll, expect, it } from 'vitest';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import type { MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop();
let ana: DesktopApp;
let bo: MemberProcess;
let chen: MemberProcess;

const thread = (name: string, id: string, passage: string, text: string): string =>
  `{==${passage}==}${writeComment({ name, time: '2026-03-14T09:30:00Z', thread: id }, text)}`;
const colourOf = (selector: string, text: string): Promise<unknown> =>
  ana.page.evaluate(
    `getComputedStyle([...document.querySelectorAll('${selector}')].find((it) => it.textContent.includes('${text}'))).color`,
  );
const focusedCard = (text: string) => ana.page.locator('[data-testid=comment-thread]:focus', { hasText: text });

beforeAll(async () => {
  [ana, [bo, chen]] = await Promise.all([
    desktop.start('Ana', '--no-mdns'),
    desktop.members.cluster('Bo', 'Chen') as Promise<[MemberProcess, MemberProcess]>,
  ]);
  await ana.join(bo, 'Ana');
});

it('a review by several people is readable in the default window and in a small one', story, async () => {
  await ana.resize(1200, 780);
  await writeNote(bo, 'Index', 'See [[Report]].');
  const note = await writeNote(bo, 'Report', 'We sold copies.');
  await ana.openNote('Index');
  await ana.openNote('Report');
  await ana.untilText('We sold copies.');

  await step('suggestions that arrive get full cards', async () => {
    const insert = [
      thread('Bo', 'aaaaaa', 'Paper', '"Paper" → "Card"'),
      thread('Chen', 'bbbbbb', 'dear', '"dear" → "costly"'),
      thread('Dr Word', 'cccccc', 'again', '"again" → "anew"'),
      thread('Chen', 'dddddd', 'Why', 'Please explain'),
    ].join(' and ');
    await bo.call('notes.edit', { note, splices: [{ from: 0, to: 8, insert: `${insert}.\n\n` }] });
    await expect.poll(() => ana.get('accept-suggestion').count()).toBe(3);
    expect(await ana.get('comment-thread').first().innerText()).toMatch(/Bo[^]*\d[^]*Accept\s+Reject/);
  });

  await step('each reviewer has one colour and an initial', async () => {
    const words = ['Card', 'costly', 'anew'];
    const inText = await Promise.all(words.map((word) => colourOf('.cm-new-words', word)));
    expect(new Set(inText).size).toBe(3);
    expect(await Promise.all(words.map((word) => colourOf('[data-testid=suggested-words] ins', word)))).toEqual(inText);
    const initials = `[...document.querySelectorAll('.cm-new-words')].map((it) => getComputedStyle(it, '::after').content)`;
    expect(await ana.page.evaluate(initials)).toEqual(['"B"', '"C"', '"D"']);
    await checkScreen(ana, 'review-cards');
  });

  await step('one list has everything, and leads to each card', async () => {
    await ana.get('unseen-changes').waitFor();
    await ana.get('review-button').press('Enter');
    await ana.get('since-seen').waitFor();
    await expect.poll(() => ana.get('review-item').count()).toBe(4);
    await checkScreen(ana, 'review-list');
    await ana.get('review-item').filter({ hasText: 'costly' }).press('Enter');
    await focusedCard('costly').waitFor();
  });

  await step('F7 leads to a card that shows its shortcuts, and that can be decided by keyboard alone', async () => {
    const { keyboard } = ana.page;
    const before = await ana.text();
    await keyboard.press('Escape');
    await ana.page.locator('[data-testid=editor]:focus').waitFor();
    await keyboard.press('ControlOrMeta+Home');
    await keyboard.press('F7');
    await focusedCard('Card').waitFor();
    await keyboard.press('F7');
    await focusedCard('costly').waitFor();
    expect(await focusedCard('costly').innerText()).toMatch(/Accept\n.+L\nReject\n.+D/);
    expect(await focusedCard('costly').innerText()).not.toContain('Accept all');
    await checkScreen(ana, 'review-by-keyboard');
    await keyboard.press('Tab');
    await keyboard.press('Enter');
    await focusedCard('anew').waitFor();
    expect(await ana.text()).toContain(' and costly and ');
    await keyboard.press('ControlOrMeta+z');
    await ana.untilText(before);
  });

  await step('the list rejects or accepts all suggestions in one undo step, and leaves the comment', async () => {
    const before = await ana.text();
    const comment = thread('Chen', 'dddddd', 'Why', 'Please explain');
    for (const [item, words] of [
      ['reject-all-listed', 'Paper and dear and again'],
      ['accept-all-listed', 'Card and costly and anew'],
    ] as const) {
      await ana.get('review-button').click();
      await ana.get(item).click();
      await ana.untilText(`${words} and ${comment}.\n\ncopies.`);
      await ana.page.keyboard.press('ControlOrMeta+z');
      await ana.untilText(before);
    }
  });

  await step('the busiest header has eight controls besides its save status', async () => {
    for (const member of [bo, chen]) {
      const { epoch, version } = await member.call('notes.open', { note });
      await member.call('presence.show', { selection: { note, epoch, version, anchor: 0, head: 0 } });
    }
    const client = await ana.connectToMember();
    await client.call('visits.create', { scope: { type: 'note', note } });
    client.close();
    for (const id of ['go-back', 'shared-mark', 'more-people']) await ana.get(id).waitFor();
    expect(await ana.page.locator('article > .bar button:visible:not([data-testid=saved] *)').count()).toBe(8);
    await checkScreen(ana, 'busy-header');
  });

  await step('a small window still shows who wrote what', async () => {
    await ana.resize(480, 440);
    await expect.poll(() => ana.get('comment-bubble').allInnerTexts()).toEqual(['B', 'C', 'D', 'C']);
  });

  await step('its history shows several versions, and has the focus', async () => {
    for (const member of [chen, bo, chen, bo])
      await member.call('notes.append', { note, text: 'More', committed: true });
    await ana.get('history-button').click();
    await ana.page.locator('[data-testid=version]:focus').waitFor();
    const list = ana.get('history').locator('.list');
    const row = ana.get('version').first();
    const outer = (await list.boundingBox())!;
    const inner = (await row.boundingBox())!;
    expect(outer.height).toBeGreaterThan(4 * inner.height);
    await checkScreen(ana, 'small-history');
  });

  await step('its history and an open card take turns, because both together would hide the text', async () => {
    await ana.get('comment-bubble').first().click();
    await ana.get('close-comments').waitFor();
    await expect.poll(() => ana.get('history').count()).toBe(0);
    await ana.page.locator('[data-testid=comment-sheet] :focus').waitFor();

    await ana.get('history-button').click();
    await ana.page.locator('[data-testid=version]:focus').waitFor();
    await expect.poll(() => ana.get('close-comments').count()).toBe(0);
  });

  await step('there, each decision leads to the next card, and a double click decides only one', async () => {
    await ana.get('comment-bubble').nth(1).click();
    await ana.get('accept-suggestion').dblclick();
    await focusedCard('anew').waitFor();
    const edgeOf = async (id: string, share: number): Promise<number> => {
      const { y, height } = (await ana.get(id).boundingBox())!;
      return y + share * height;
    };
    await expect.poll(async () => (await edgeOf('comment-sheet', 0)) - (await edgeOf('toast', 1))).toBeGreaterThan(0);
    await checkScreen(ana, 'small-review');
    await ana.get('reject-suggestion').click();
    await focusedCard('Please explain').getByTestId('resolve-comment').click();
    await focusedCard('Card').getByTestId('accept-suggestion').click();
    await ana.page.locator('[data-testid=editor]:focus').waitFor();
    expect(await ana.text()).toMatch(/^Card and costly and again and Why\./);
  });

  await step('of two overlapping suggestions, neither strikes through the new words of the other', async () => {
    await ana.resize(1200, 780);
    const inner = thread('Chen', 'ffffff', 'nine', '"nine" → "ten"');
    const outer = thread('Bo', 'eeeeee', `at ${inner} sharp`, '"at nine sharp" → "tomorrow"');
    await bo.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: `We meet ${outer}.\n\n` }] });
    await expect.poll(() => ana.get('editor').locator('ins').allInnerTexts()).toEqual(['ten', 'tomorrow']);
    expect(await ana.get('editor').locator('del ins').count()).toBe(0);
    await checkScreen(ana, 'overlapping-suggestions');
  });

  await step('the notice that a suggestion is outdated ends with F7, or with the next edit', async () => {
    const { keyboard } = ana.page;
    const notice = ana.get('toast').filter({ hasText: 'cannot be accepted' });
    const outdated = thread('Bo', 'gggggg', 'Tea', '"Milk" → "Juice"');
    await bo.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: `Bring ${outdated}.\n\n` }] });
    await ana.get('comment-thread').filter({ hasText: 'Juice' }).waitFor();
    for (const key of ['F7', 'ControlOrMeta+z']) {
      await ana.get('editor').focus();
      await keyboard.press('ControlOrMeta+Home');
      await keyboard.press('x');
      await keyboard.press('F7');
      await focusedCard('Juice').waitFor();
      await keyboard.press('ControlOrMeta+Shift+L');
      await notice.waitFor();
      await keyboard.press(key);
      // It would also end by itself, after ten seconds.
      await notice.waitFor({ state: 'detached', timeout: 5_000 });
    }
  });
});
