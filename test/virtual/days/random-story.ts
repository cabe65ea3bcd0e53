import { Random } from '../../../src/simulation/shared/random.ts';
import { hasSameLines } from '../stories/judge.ts';
import { defaultOrder, orders } from '../stories/orders.ts';
import { playStory } from '../stories/play-story.ts';
import { textAfter, type Action } from '../stories/story.ts';
import { wordsIn } from '../support/versions.ts';
import type { DayResult } from './day-result.ts';
import { planEdit } from './planned-edits.ts';
import { Ledger, unmarkedWords } from './ledger.ts';
import { WordGenerator } from './word-generator.ts';

/**
 * Two people make random changes while partitioned. Bo reconnects in a random event order, which must give the same
 * text as a quiet reconnection.
 */
export async function playRandomStory(seed: number): Promise<DayResult> {
  const random = new Random(seed);
  const words = new WordGenerator(random);
  const ledger = new Ledger(2);
  const base = words.note();
  ledger.acknowledge(wordsIn([base]));
  const a = randomActions(base, words, ledger, random);
  const b = randomActions(base, words, ledger, random);
  const order = random.pick(orders.filter((each) => each !== defaultOrder));
  const ending = await playStory({ base, a, b }, order, seed);
  const audit = ledger.audit([ending.text]);
  const problems = ending.fault === null ? [...audit.problems] : [ending.fault];
  const texts = { base, Ana: textAfter(base, a), Bo: textAfter(base, b), result: ending.text };
  const trace = [...ending.trace, ...Object.entries(texts).map(([name, text]) => `--- ${name}\n${text}`)];
  if (order.meetsHalfWord !== true && order.joinsEdits !== true && ending.fault === null) {
    const calm = await playStory({ base, a, b }, defaultOrder, seed);
    if (!hasSameLines(ending.text, calm.text, base)) problems.push(calm.fault ?? 'the calm return gives other lines');
    trace.push(`--- calm return\n${calm.text}`);
  }
  const unmarked = unmarkedWords(audit.repeated, [ending]);
  return {
    ...audit,
    problems,
    unmarked,
    isCorrected: ending.isCorrected,
    description: `two sides, ${order.name}`,
    trace,
  };
}

function randomActions(base: string, words: WordGenerator, ledger: Ledger, random: Random): Action[] {
  const actions: Action[] = [];
  for (let left = 1 + random.below(3); left > 0 || textAfter(base, actions) === base;) {
    const intention = planEdit(textAfter(base, actions), words, random);
    if (intention === null) continue;
    actions.push(...intention.actions);
    ledger.acknowledge(intention.written);
    ledger.delete(intention.deleted);
    left -= 1;
  }
  return actions;
}
