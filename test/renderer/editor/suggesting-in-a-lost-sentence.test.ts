/** A reviewer continues a sentence, while the author deletes or rewrites it. All sentences may end with the same word. */
import type { Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { acceptAll, decideSuggestionByKey } from '../../../renderer/editor/comments/decisions.ts';
import { threadsIn } from '../../../renderer/editor/comments/threads.ts';
import { setSuggesting } from '../../../renderer/editor/suggesting/mode-commands.ts';
import { applyStep } from '../../../src/notes/stamps/steps.ts';
import { nextStamp } from '../../../src/notes/stamps/version-vector.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { diffText } from '../../../src/text/text-diff.ts';
import { committed, editBy, merge } from '../../merge/apart.ts';
import { seeds } from '../../support/seeded-random.ts';
import { LiveReview, useVirtualTime, type Writer } from './support/live-review.ts';
import { sampleSize } from '../../support/thorough.ts';

useVirtualTime();

const layouts: readonly ((sentences: readonly string[]) => string)[] = [
  (sentences) => sentences.map((each) => `- ${each}`).join('\n'),
  (sentences) => sentences.map((each) => `- ${each} `).join('\n'),
  (sentences) => sentences.map((each) => `${each}.`).join(' '),
  (sentences) => sentences.join('\n\n'),
  (sentences) => sentences.join('\n'),
  (sentences) => `| Task |\n| --- |\n${sentences.map((each) => `| ${each} |`).join('\n')}`,
];
const miasWords = ['jade', 'kelp', 'quince'];
const rewrites = ['Cancelled', 'Call Dee', 'Lend Eve 70', 'The hall seats 30'];

/** Mia types three words beside or over one of Bo's, with a pause or none after each. */
function miasSteps(random: Random, mia: Writer, wait: (ms: number) => Promise<void>): (() => Promise<void>)[] {
  const neighbour = random.pick(['Pay', 'Bo', '30', '30', '30']);
  const isInFront = neighbour === 'Pay' && random.chance(0.7);
  const start = mia.text.indexOf('Pay Bo 30') + 'Pay Bo 30'.indexOf(neighbour);
  const end = start + neighbour.length;
  if (neighbour === '30' && random.chance(0.3)) mia.select(start, end);
  else mia.select(isInFront ? start : end + Number(mia.text.startsWith(' \n', end)));
  return miasWords.map((word) => () => {
    mia.type(isInFront ? `${word} ` : ` ${word}`);
    return wait(random.pick([100, 2_000]));
  });
}

/** Removes every trace of Bo from the text, in one of the ways that people do. */
function removeSentence(random: Random, ana: Writer): string {
  const { text } = ana;
  const { 0: sentence, index: from } = /Pay Bo 30/.exec(text)!;
  const to = from + sentence.length;
  const lineStart = text.lastIndexOf('\n', from) + 1;
  const lineEnd = `${text}\n`.indexOf('\n', to);
  const hasOwnLine = text[to] !== '.';
  const rewrite = random.pick(rewrites);
  const way = random.pick(['forwards', 'backwards', 'words', 'over', 'erase', 'paste'] as const);
  if (way === 'forwards') ana.select(hasOwnLine ? lineStart : from, hasOwnLine ? lineEnd + 1 : to + 2).type('⌫');
  if (way === 'backwards') ana.select(hasOwnLine ? lineStart - 1 : from - 2, hasOwnLine ? lineEnd : to).type('⌫');
  if (way === 'words') ana.select(from, to).type('⌫');
  if (way === 'over') ana.select(from, to).type(rewrite);
  if (way === 'erase') ana.select(to).type('⌫'.repeat(sentence.length) + rewrite);
  if (way === 'paste') ana.select(from, to).keys.press(`Paste:"${rewrite}"`);
  return `${way}: ${JSON.stringify(ana.text)}`;
}

/** Returns the stored text after both have worked on one member. Mia's messages may be late, or wait until the end. */
async function together(random: Random, note: string, log: string[]): Promise<string> {
  const review = await LiveReview.of(note);
  const { mia, ana } = review;
  const steps = miasSteps(random, mia, (ms) => review.wait(ms));
  steps.splice(random.below(steps.length + 1), 0, () => {
    log.push(removeSentence(random, ana));
    return review.wait(100);
  });
  const offlineFrom = random.below(steps.length * 2);
  for (const [i, step] of steps.entries()) {
    mia.isConnected = i < offlineFrom;
    await step();
    log.push(`${mia.isConnected ? 'online' : 'offline'} ${JSON.stringify(review.note.text.toString())}`);
  }
  await review.wait(random.pick([0, 5_000]));
  mia.isConnected = true;
  await review.wait(5_000);
  setSuggesting(mia.keys, false);
  await review.wait(0);
  return review.note.text.toString();
}

/** Returns the merge of two laptops' texts. They may part after Mia has sent her first words. */
async function apart(random: Random, note: string, log: string[]): Promise<string> {
  const hers = await LiveReview.of(note);
  const steps = miasSteps(random, hers.mia, (ms) => hers.wait(ms));
  for (const step of steps.splice(0, random.below(steps.length))) await step();
  const shared = hers.note.text.toString();
  for (const step of steps) await step();
  await hers.wait(5_000);
  const anas = await LiveReview.of(shared);
  log.push(`parted at ${JSON.stringify(shared)}`, removeSentence(random, anas.ana));
  await anas.wait(0);
  const base = committed(shared);
  const versionOf = (writer: string, text: Text) =>
    applyStep(base, diffText(base.text, text), nextStamp(base.vector, writer), editBy(writer));
  return merge(versionOf('Ana', anas.note.text), versionOf('Mia', hers.note.text)).note.text.toString();
}

const runs = seeds(sampleSize(150));

it.each(runs)('no accepted word lands in another sentence (seed %i)', async (seed) => {
  const random = new Random(seed);
  const others = random.pick([
    ['Pay Al 20', 'Pay Cy 40'],
    ['Pay Al 30', 'Pay Cy 30'],
  ] as const);
  const note = random.pick(layouts)([others[0], 'Pay Bo 30', others[1]]);
  const log = [JSON.stringify(note)];
  const stored = await random.pick([together, together, apart])(random, note, log);

  const { ana } = await LiveReview.of(stored);
  if (random.chance(0.5)) acceptAll(ana.keys.view);
  else for (const { key } of threadsIn(ana.keys.state)) decideSuggestionByKey(ana.keys.view, key, 'accepted');
  const misplaced = ana.text
    .split(/[\n.|]/)
    .filter((sentence) => miasWords.some((word) => sentence.includes(word)) && !sentence.includes('Bo'));
  expect(misplaced, [...log, JSON.stringify(stored), JSON.stringify(ana.text)].join('\n')).toEqual([]);
});
