import { expect, it } from 'vitest';
import { cheapest, readCosts } from '../../build/test-runs/costs.ts';
import { partsOf, withPreparations, type Plan } from '../../build/test-runs/plan.ts';
import { parseShard, shardOf } from '../../build/test-runs/shards.ts';
import { planOf } from '../../build/test-runs/steps.ts';

const partsIn = ({ steps, beside }: Plan): string[] => [...steps, ...beside].flatMap(partsOf).sort();

it.each([1, 3, 40])('%i shards together run each part of the slow run once', (count) => {
  const plan = planOf('slow');
  const costs = readCosts();
  const shards = Array.from({ length: count }, (_, index) => shardOf(plan, { number: index + 1, count }, costs));
  expect(shards.flatMap(partsIn).sort()).toEqual(partsIn(plan));
  // Without files, Vitest would run all of them.
  expect(shards.flatMap(({ steps }) => steps).filter(({ files }) => files?.length === 0)).toEqual([]);
});

it('shards are balanced by cost, and a step takes its preparation along', () => {
  const costs = new Map(Object.entries({ a: 8, b: 1, c: 2, d: 3, Package: 4, Packaged: 1, Swarm: 1 }));
  const plan: Plan = {
    first: [{ title: 'Build', script: 'build' }],
    steps: [
      { title: 'Unit', script: 'test:unit', files: ['a', 'b', 'c', 'd'] },
      { title: 'Packaged', script: 'test:desktop', preparation: { title: 'Package', script: 'package' } },
    ],
    beside: [{ title: 'Swarm', script: 'fuzz' }],
  };
  const [first, second] = [1, 2].map((number) => {
    const shard = shardOf(plan, { number, count: 2 }, costs);
    return withPreparations([...shard.first, ...shard.steps, ...shard.beside]).flatMap(partsOf);
  });
  expect(first).toEqual(['Build', 'a', 'c']);
  expect(second).toEqual(['Build', 'b', 'd', 'Package', 'Packaged', 'Swarm']);
});

it.each(['0/3', '4/3', '2', '1/0', '1/2/3', 'true'])('the shard "%s" is refused', (text) => {
  expect(() => parseShard(text)).toThrow('--shard takes a part such as 2/3');
});

it('the quick run takes the cheapest files that fit, and new ones', () => {
  const costs = new Map(Object.entries({ a: 1, b: 90, c: 2, d: 7 }));
  expect(cheapest(['a', 'b', 'c', 'd', 'new'], 0.05, costs)).toEqual(['a', 'c', 'new']);
});
