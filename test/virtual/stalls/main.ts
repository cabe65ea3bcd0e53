/** Simulates network outages while people type in one paragraph, and prints each wrong text and a summary table. */
import { ScriptError } from '../../../build/project.ts';
import { readCommandLine } from '../../fuzz/command-line.ts';
import { cuts, playStall, type Stall } from './play-stall.ts';

const { seeds, values } = readCommandLine('1..4', {
  cut: { type: 'string', help: 'only the outages whose name contains this text' },
});
const breaksMs = [1_000, 3_000, 4_500, 8_000, 30_000];
const chosenCuts = (Object.keys(cuts) as Stall['cut'][]).filter((cut) => cut.includes(values.cut ?? ''));
if (chosenCuts.length === 0)
  throw new ScriptError(`No outage matches “${values.cut}”. Choose from: ${Object.keys(cuts).join(', ')}.`);

const table: Record<string, unknown> = {};
for (const cut of chosenCuts) {
  const row = { exact: 0, marked: 0, wrong: 0, gate: 0, 'longest unseen (ms)': 0 };
  for (const breakMs of breaksMs)
    for (let seed = seeds.first; seed <= seeds.last; seed++) {
      const stall: Stall = { cut, breakMs, seed, language: seed % 3 === 0 ? 'Chinese' : 'English' };
      const { text, wanted, isMarked, isCorrected, unseenMs } = await playStall(stall);
      if (text === wanted && !isMarked) row.exact += 1;
      else row[isMarked ? 'marked' : 'wrong'] += 1;
      row.gate += Number(isCorrected);
      row['longest unseen (ms)'] = Math.max(row['longest unseen (ms)'], unseenMs);
      if (text !== wanted) console.log(`${JSON.stringify(stall)} gives\n${text}instead of\n${wanted}`);
      else if (isMarked) console.log(`${JSON.stringify(stall)} gives the right text, with a warning`);
    }
  table[cut] = row;
  if (row.wrong > 0) process.exitCode = 1;
}
console.table(table);
