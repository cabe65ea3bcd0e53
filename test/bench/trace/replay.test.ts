import { expect, test } from 'vitest';
import { Random, seeds } from '../../notes/support/random.ts';
import type { Trace } from './format.ts';
import { replay } from './replay.ts';

test.each(seeds(1))(
  'two people replaying a trace over an unreliable connection end up with exactly the recorded text (RAFTPAD_SEED=%i)',
  async (seed) => {
    const trace = traceOf(new Random(seed), 3_000);
    const { texts } = await replay(trace, seed);
    expect(trace.endContent.length).toBeGreaterThan(1_000);
    expect(texts).toEqual(texts.map(() => trace.endContent));
  },
);

/** Two people take turns to write on their own lines, and see each other's edits after a delay. */
function traceOf(random: Random, count: number): Trace {
  const lines = 10;
  /** Each person's lines after each of their transactions. */
  const versions = [0, 1].map(() => [{ transaction: 0, lines: Array.from({ length: lines / 2 }, () => 'x') }]);
  const seen = [0, 0];
  const txns: Trace['txns'][number][] = [
    { parents: [], agent: 0, patches: [[0, 0, Array.from({ length: lines }, () => 'x').join('\n')]] },
  ];
  const viewOf = (agent: number): string[] => {
    const own = versions[agent]!.at(-1)!;
    const other = versions[1 - agent]![seen[agent]!]!;
    const [even, odd] = agent === 0 ? [own, other] : [other, own];
    return Array.from({ length: lines }, (_, line) => (line % 2 === 0 ? even : odd).lines[line >> 1]!);
  };
  while (txns.length < count) {
    const agent = random.below(2);
    const own = versions[agent]!;
    const others = versions[1 - agent]!;
    seen[agent] = Math.max(seen[agent]!, others.length - 1 - random.below(20));
    const parents = [own.at(-1)!.transaction, others[seen[agent]]!.transaction];
    const line = 2 * random.below(lines / 2) + agent;
    const view = viewOf(agent);
    const text = view[line]!;
    // Leave the first character alone, so that the two never write at the same position.
    const column = 1 + random.below(text.length);
    const deleted = random.chance(0.3) ? Math.min(text.length - column, 3) : 0;
    const inserted = String.fromCharCode(97 + random.below(26)).repeat(1 + random.below(2));
    const start = view.slice(0, line).join('\n').length + (line === 0 ? 0 : 1);
    const changed = [...own.at(-1)!.lines];
    changed[line >> 1] = text.slice(0, column) + inserted + text.slice(column + deleted);
    own.push({ transaction: txns.length, lines: changed });
    txns.push({ parents, agent, patches: [[start + column, deleted, inserted]] });
  }
  for (const agent of [0, 1]) seen[agent] = versions[1 - agent]!.length - 1;
  return { endContent: viewOf(0).join('\n'), numAgents: 2, txns };
}
