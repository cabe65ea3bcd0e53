/**
 * Plays the stories through whole members, and prints each failure and a table.
 *
 *     npm run stories -- [--story PART_OF_NAME] [--order PART_OF_NAME] [--seed 1] [--trace]
 */
import { parseArgs } from 'node:util';
import { failuresIn, returnsOf, stories } from './all-returns.ts';
import { delays } from './delays.ts';
import type { Verdict } from './judge.ts';
import { orders } from './orders.ts';

const { values } = parseArgs({
  options: {
    story: { type: 'string', default: '' },
    order: { type: 'string', default: '' },
    seed: { type: 'string', default: '1' },
    trace: { type: 'boolean', default: false },
  },
});
const chosenStories = stories.filter(({ name }) => name.includes(values.story));
const chosenOrders = [...orders, ...delays].filter(({ name }) => name.includes(values.order));
if (chosenStories.length === 0 || chosenOrders.length === 0) throw new Error('No story or no order has such a name.');

const emptyRow: Record<Verdict['type'], number> = {
  right: 0,
  marked: 0,
  'needless mark': 0,
  'other text': 0,
  wrong: 0,
};
const table = Object.fromEntries(chosenOrders.map(({ name }) => [name, { ...emptyRow }]));
for (const story of chosenStories) {
  const returns = await returnsOf(story, Number(values.seed), chosenOrders);
  for (const { order, bosSide, ending, verdict } of returns) {
    table[order.name]![verdict.type] += 1;
    if (values.trace)
      console.log([`${story.name}: ${order.name}, Bo is ${bosSide}`, ...ending.trace, ending.text].join('\n'));
  }
  for (const failure of failuresIn(returns)) {
    console.log(`${story.name} | ${failure}`);
    process.exitCode = 1;
  }
}
console.table(table);
