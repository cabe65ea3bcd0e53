/** Plays the stories on complete members, and prints each failure and a summary table. */
import { ScriptError } from '../../../build/project.ts';
import { readCommandLine } from '../../fuzz/command-line.ts';
import { failuresIn, playReconnections, stories } from './all-returns.ts';
import { delays } from './delays.ts';
import type { Verdict } from './judge.ts';
import { orders } from './orders.ts';

const { seeds, values } = readCommandLine('1', {
  story: { type: 'string', help: 'only the stories whose name contains this text' },
  order: { type: 'string', help: 'only the orders whose name contains this text' },
  verdicts: { type: 'boolean', help: 'print the verdict of every run, to compare two commits with diff' },
  trace: { type: 'boolean', help: 'print every trace' },
});
const chosenStories = stories.filter(({ name }) => name.includes(values.story ?? ''));
const chosenOrders = [...orders, ...delays].filter(({ name }) => name.includes(values.order ?? ''));
if (chosenStories.length === 0) throw new ScriptError(`No story matches “${values.story}”.`);
if (chosenOrders.length === 0) throw new ScriptError(`No order matches “${values.order}”.`);

const emptyRow: Record<Verdict['type'], number> = {
  right: 0,
  marked: 0,
  'needless mark': 0,
  'other text': 0,
  wrong: 0,
};
const table = Object.fromEntries(chosenOrders.map(({ name }) => [name, { ...emptyRow }]));
for (const story of chosenStories)
  for (let seed = seeds.first; seed <= seeds.last; seed++) {
    const returns = await playReconnections(story, seed, chosenOrders);
    for (const { order, bosSide, ending, verdict } of returns) {
      table[order.name]![verdict.type] += 1;
      if (values.verdicts)
        console.log(`seed ${seed} | ${story.name} | ${order.name}, Bo is ${bosSide} | ${verdict.type}`);
      if (values.trace)
        console.log([`${story.name}: ${order.name}, Bo is ${bosSide}`, ...ending.trace, ending.text].join('\n'));
    }
    for (const failure of failuresIn(returns)) {
      console.log(`seed ${seed} | ${story.name} | ${failure}`);
      process.exitCode = 1;
    }
  }
console.table(table);
