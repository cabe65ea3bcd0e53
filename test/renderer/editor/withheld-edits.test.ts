/** A suggestion depends only on its writer's keys and the text that she saw. */
import { describe, expect, it } from 'vitest';
import { acceptAll, decisionOf, decideSuggestionByKey } from '../../../renderer/editor/comments/decisions.ts';
import { cardsOf, threadsIn } from '../../../renderer/editor/comments/threads.ts';
import { setSuggesting } from '../../../renderer/editor/suggesting/mode-commands.ts';
import { LiveReview, useVirtualTime, type Writer } from './support/live-review.ts';

useVirtualTime();

const plan = 'Plan\n\nWe leave at nine from the old station.\n\nBring tea.';
const firstKey = ({ keys }: Writer): string => threadsIn(keys.state)[0]!.key;

describe('an edit of the words that a reviewer is replacing', () => {
  it('waits through her pauses, and appears when she moves on', async () => {
    const review = await LiveReview.of(plan);
    const { mia, ana } = review;
    mia.selectWords('nine').type('ten');
    await review.wait(2_000);
    ana.selectWords('nine').type('eight');
    await review.wait(60_000);
    expect(decisionOf(mia.keys.state, firstKey(mia))?.isOutdated).toBe(true);
    mia.type(' thirty');
    await review.wait(2_000);
    expect([mia.text, mia.notices]).toEqual([plan.replace('nine', 'ten thirty'), ['unseen']]);
    mia.clickAfter('tea');
    await review.wait(0);
    expect([mia.text, review.wordings]).toEqual([plan.replace('nine', 'eight'), [['nine', 'ten thirty']]]);
  });

  it('waits between her selection and her first key', async () => {
    const review = await LiveReview.of(plan);
    review.mia.selectWords('nine');
    review.ana.selectWords('at nine').type('after lunch');
    await review.wait(2_000);
    review.mia.type('ten');
    await review.wait(2_000);
    expect(review.wordings).toEqual([['nine', 'ten']]);
  });

  it('appears after a few seconds, without a message, if she types nothing', async () => {
    const review = await LiveReview.of(plan);
    review.mia.selectWords('nine');
    review.ana.selectWords('nine').type('eight');
    await review.wait(5_000);
    expect([review.mia.text, review.mia.notices]).toEqual([plan.replace('nine', 'eight'), []]);
  });

  it('is the only part of a larger edit that waits', async () => {
    const review = await LiveReview.of(plan);
    const { mia, note } = review;
    mia.selectWords('nine').type('ten');
    const rest = '\n\nThe guide will meet us by the ticket office.';
    note.edit(plan.length, plan.length, rest);
    await review.wait(0);
    const edited = (plan + rest).replace('Plan', 'Trip').replace('old', 'new').replace('tea', 'soup');
    note.edit(0, note.text.length, edited.replace('nine', 'eight'));
    await review.wait(0);
    expect(mia.text).toBe(edited.replace('nine', 'ten'));
  });

  it('is the only edit that waits after a reconnection', async () => {
    const review = await LiveReview.of(plan);
    const { mia, ana } = review;
    mia.selectWords('nine').type('ten');
    mia.client.disconnect();
    ana.selectWords('nine').type('eight').selectWords('tea').type('soup');
    await ana.client.settle();
    mia.client.disconnect();
    void mia.client.session.open();
    await review.wait(0);
    mia.type(' thirty');
    await review.wait(2_000);
    expect([mia.text, review.wordings]).toEqual([
      plan.replace('nine', 'ten thirty').replace('tea', 'soup'),
      [['nine', 'ten thirty']],
    ]);
  });
});

it.each([
  [plan, 'old station', 'new station', ' bar'],
  [plan, 'nine from the old', 'ten from the', ' new'],
  ['我们九点出发。', '九点', '十点', '半'],
])(
  'a run that retypes some of the old words stays one suggestion across a pause: %#',
  async (note, old, start, end) => {
    const review = await LiveReview.of(note);
    review.mia.selectWords(old).type(start);
    await review.wait(2_000);
    review.mia.type(end);
    await review.wait(2_000);
    expect(review.wordings).toEqual([[old, start + end]]);
  },
);

it('a run before a word stays one suggestion after a pause at its space', async () => {
  const review = await LiveReview.of(plan);
  review.mia.clickAfter('the ').type('big ');
  await review.wait(2_000);
  review.mia.type('age-');
  await review.wait(2_000);
  expect(review.wordings).toHaveLength(1);
});

it('a new line that is accepted in place of its emptied heading is not suggested again', async () => {
  const review = await LiveReview.of('Plan\n# Monday');
  const { mia, ana } = review;
  mia.clickAfter('Monday').type('⏎Pack');
  ana.selectWords('Monday').type('⌫');
  await review.wait(2_000);
  acceptAll(ana.keys.view);
  await review.wait(0);
  mia.type(' tents');
  await review.wait(2_000);
  acceptAll(ana.keys.view);
  expect(ana.text).toBe('Plan\nPack tents');
});

it('an insertion is outdated if a phrase replaces both of its neighbours', async () => {
  const review = await LiveReview.of(plan);
  const { mia, ana } = review;
  mia.clickAfter('the ').type('big');
  await review.wait(2_000);
  ana.selectWords('the old').type('our new');
  await review.wait(0);
  mia.type(' red ');
  await review.wait(2_000);
  acceptAll(ana.keys.view);
  expect([ana.text, review.wordings]).toEqual([plan.replace('the old', 'our new'), [['the', 'the big red']]]);
});

it.each([
  ['has arrived', true],
  ['crosses her rewording', false],
])('an acceptance that %s beside a withheld edit leaves only the rest to suggest', async (_when, isConnected) => {
  const review = await LiveReview.of(plan);
  const { mia, ana } = review;
  mia.clickAfter('old').type(' red');
  await review.wait(2_000);
  ana.selectWords('station').type('pier');
  await review.wait(0);
  mia.isConnected = isConnected;
  decideSuggestionByKey(ana.keys.view, firstKey(ana), 'accepted');
  mia.type(' bri');
  await review.wait(2_000);
  mia.isConnected = true;
  await review.wait(0);
  expect(mia.type('ck').text).toBe(plan.replace('old', 'old red brick'));
  await review.wait(2_000);
  expect(review.wordings).toEqual([['red', 'red brick']]);
  acceptAll(ana.keys.view);
  expect(ana.text).toBe(plan.replace('old station', 'old red brick pier'));
});

it('an acceptance is recognised although the rewording that it crosses has another passage', async () => {
  const review = await LiveReview.of(plan);
  const { mia, ana } = review;
  mia.clickAfter('the ').type('big ');
  await review.wait(2_000);
  ana.selectWords('from').type('past');
  await review.wait(0);
  mia.isConnected = false;
  acceptAll(ana.keys.view);
  mia.type('re');
  await review.wait(2_000);
  mia.isConnected = true;
  await review.wait(0);
  mia.type('d ');
  await review.wait(2_000);
  acceptAll(ana.keys.view);
  expect(ana.text).toBe(plan.replace('from the old', 'past the big red old'));
});

it('an accepted suggestion that grew in two steps is not suggested again', async () => {
  const review = await LiveReview.of('- Bring tea.');
  const { mia, ana } = review;
  mia.clickAfter('tea').type(' bags');
  await review.wait(2_000);
  mia.selectWords('.').type('.⏎Sleep');
  await review.wait(2_000);
  acceptAll(ana.keys.view);
  await review.wait(2_000);
  expect([mia.text, ana.text, review.wordings]).toEqual([
    '- Bring tea bags.\n- Sleep',
    '- Bring tea bags.\n- Sleep',
    [],
  ]);
});

describe('a suggestion that the host refuses', () => {
  async function refused(): Promise<LiveReview> {
    const review = await LiveReview.of(plan);
    review.note.forbidden = /#camp/;
    // She has moved on before the refusal arrives.
    review.mia.clickAfter('tea.').type(' Wear #camp boots.').clickAfter('Plan');
    await review.wait(0);
    await review.wait(10_000);
    return review;
  }

  it('stays in the text as not sent, until it is corrected', async () => {
    const review = await refused();
    const { mia } = review;
    expect([mia.text, mia.isUnsent, mia.notices, review.wordings]).toEqual([`${plan} Wear #camp boots.`, true, [], []]);
    expect(decisionOf(mia.keys.state, firstKey(mia))).toMatchObject({ isUnsent: true, isOutdated: false });
    mia.selectWords('#camp').type('warm');
    await review.wait(2_000);
    expect([mia.isUnsent, mia.notices, review.wordings]).toEqual([false, [], [['tea.', 'tea. Wear warm boots.']]]);
  });

  it('does not hold up her other suggestions', async () => {
    const review = await refused();
    review.mia.selectWords('nine').type('ten');
    await review.wait(2_000);
    expect([review.mia.isUnsent, review.wordings]).toEqual([true, [['nine', 'ten']]]);
  });

  it('becomes an unsent comment if she stops suggesting', async () => {
    const { mia } = await refused();
    setSuggesting(mia.keys, false);
    expect([mia.text, cardsOf(mia.keys.state).map(({ draft }) => draft)]).toEqual([plan, ['tea. Wear #camp boots.']]);
  });
});
