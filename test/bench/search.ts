import type { Command } from '../../src/notes/types.ts';
import { fill } from '../support/members/filled-log.ts';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { seededRandom } from '../support/seeded-random.ts';
import { median, roundResult } from './bench-results.ts';
import { countOption, type Values } from './command-line/options.ts';
import type { Report } from './types.ts';
import { cpuSeconds, pidOf, time } from './usage.ts';

const noteCount = 5_000;
const noteLength = 10_000;
/** This word is only in the oldest note, so that the search reads all others first. */
const rareWord = 'umbrella';
const queries = ['t', 'tents', 'boats harbour', rareWord, 'umbrellas', '雨伞'];

export const searchOptions = { rounds: countOption('how often each first search is timed', 3) };

/** Measures searching 5,000 notes of 10,000 characters each, and the worst latency of a concurrent call. */
export async function benchSearch({ rounds }: Values<typeof searchOptions>): Promise<Report> {
  const laptops = new Laptops();
  try {
    const prepared = await laptops.start({ name: 'Ana' });
    await prepared.call('create', { clusterName: 'Field team' });
    await prepared.end('SIGTERM');
    await fill(prepared, notes());
    const firstCommon: number[] = [];
    const firstRare: number[] = [];
    for (let round = 0; round < rounds; round += 1) {
      firstCommon.push(await afterStart(laptops, prepared, (member) => timeOf(member, 'tents')));
      firstRare.push(await afterStart(laptops, prepared, (member) => timeOf(member, rareWord)));
    }
    const later = new Map(queries.map((query) => [query, [] as number[]]));
    const delays: number[] = [];
    let cpuMs = 0;
    await afterStart(laptops, prepared, async (member) => {
      await member.call('search', { text: '' });
      let isOver = false;
      const others = (async () => {
        while (!isOver) delays.push(await time(() => member.call('registers.get', { name: 'any' })));
      })();
      for (let time = 0; time < 20; time += 1)
        for (const [query, times] of later) times.push(await timeOf(member, query));
      isOver = true;
      await others;
      const before = cpuSeconds(pidOf(member));
      for (let time = 0; time < 20; time += 1) await timeOf(member, rareWord);
      cpuMs = (1_000 * (cpuSeconds(pidOf(member)) - before)) / 20;
      return 0;
    });
    const medians = [...later].map(([query, times]) => [query, median(times)] as const);
    return {
      figures: {
        'search.first.commonMs': roundResult(median(firstCommon)),
        'search.first.rareMs': roundResult(median(firstRare)),
        'search.later.slowestMs': roundResult(Math.max(...medians.map(([, ms]) => ms))),
        'search.later.cpuMs': roundResult(cpuMs),
        'search.longestDelayMs': roundResult(Math.max(...delays)),
      },
      remarks: medians.map(([query, ms]) => `${query}: ${ms.toFixed(1)} ms`),
    };
  } finally {
    await laptops.close();
  }
}

async function afterStart(
  laptops: Laptops,
  { dataDirectory, options }: MemberProcess,
  measure: (member: MemberProcess) => Promise<number>,
): Promise<number> {
  const member = await laptops.startIn(dataDirectory, options);
  await member.call('registers.get', { name: 'any', linearizable: true, timeoutMs: 60_000 });
  const result = await measure(member);
  await member.end('SIGTERM');
  return result;
}

const timeOf = (member: MemberProcess, text: string): Promise<number> => time(() => member.call('search', { text }));

function* notes(): Generator<Command> {
  const random = seededRandom(1);
  const words = 'The Tents boats and a rope for everyone in the harbour at nine we check Große Zelte'.split(' ');
  const line = (): string => Array.from({ length: 14 }, () => words[Math.floor(random() * words.length)]).join(' ');
  for (let number = 0; number < noteCount; number += 1) {
    const note = number.toString(16).padStart(32, '0');
    const lines = [number === 0 ? rareWord : ''];
    for (let length = 0; length < noteLength; length += lines.at(-1)?.length ?? 0) lines.push(line());
    yield { type: 'create-note', note, title: `Note ${number}` };
    yield { type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, ...lines]] };
  }
}
