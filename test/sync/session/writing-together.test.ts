import { describe, expect, it } from 'vitest';
import { note } from '../../notes/support/commands.ts';
import { AppSimulation } from '../../notes/support/app-simulation.ts';
import type { Task } from '../../notes/support/app-simulation.ts';
import { Random, seeds } from '../../notes/support/random.ts';
import { sampleSize } from '../../support/thorough.ts';

const runs = sampleSize(1_000);
const words = ['milk', 'bread', 'eggs', 'tea', 'honey', 'salt', '牛奶', '🥐🥖'];

describe('two to four people who write at the same place at the same time', () => {
  it(`keep all words complete and every task ticked, in ${runs} runs (repeat one with RAFTPAD_SEED)`, async () => {
    for (const seed of seeds(runs)) {
      const problem = await writeTogether(seed);
      if (problem !== null) expect.fail(`RAFTPAD_SEED=${seed}: ${problem}`);
    }
  });
});

/** Each person adds an item to the end of the list and a word to the title, and ticks all tasks. */
async function writeTogether(seed: number): Promise<string | null> {
  const random = new Random(seed);
  const count = 2 + random.below(3);
  const agendas = Array.from({ length: count }, (_, person): Task[] => {
    const item = words[2 * person]!;
    const word = words[2 * person + 1]!;
    const tasks: Task[] = [
      { type: 'word', line: -1, keys: ['\n', '-', ' ', ...Array.from(item)] },
      { type: 'word', line: 1, keys: Array.from(` ${word}`) },
      { type: 'tick', task: 'tents' },
      { type: 'tick', task: 'stove' },
    ];
    return tasks.sort(() => random.next() - 0.5);
  });
  const simulation = new AppSimulation(random, '# Camp\n- [ ] tents\n- [ ] stove', agendas, 1 + random.below(2));
  await simulation.write();

  const text = simulation.members[0]!.notes.note(note)!.text;
  const texts = [
    ...simulation.members.map(({ notes }) => notes.note(note)!.text),
    ...simulation.people.map((each) => each.text),
  ];
  if (texts.some((each) => each !== text)) return `the texts differ: ${JSON.stringify(texts)}`;
  const [title, ...lines] = text.split('\n');
  const written = (rest: number): string[] => words.slice(0, 2 * count).filter((_, i) => i % 2 === rest);
  const expected = ['- [x] tents', '- [x] stove', ...written(0).map((word) => `- ${word}`)];
  const found = [title!.split(' ').sort(), [...lines].sort()];
  const right = [['#', 'Camp', ...written(1)].sort(), expected.sort()];
  return simulation.hasCrashedWithTwoWindows || JSON.stringify(found) === JSON.stringify(right)
    ? null
    : JSON.stringify(text);
}
