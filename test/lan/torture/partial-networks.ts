import { setTimeout as delay } from 'node:timers/promises';
import type { Laptop } from '../support/lan.ts';
import { commitOnAll, applyTopology, topologies } from '../support/topologies.ts';

export interface PartialNetworkStats {
  readonly shapes: number;
  /** The longest time from a topology change until every laptop had committed a write. Excludes chain topologies. */
  readonly longestWaitMs: number;
}

/** Longer than the members need to notice a cut and to find a relay. */
const shortestHoldMs = 10_000;
const longestHoldMs = 14_000;
const shapeNames = ['star', 'one link cut', 'chain', 'random links'] as const;

/**
 * Keeps changing which laptops can reach each other until `endMs`, then reconnects them all. In half of the shapes, the
 * first laptop (the hub of a star) also crashes and restarts.
 *
 * @throws if a laptop cannot commit for a minute, even though all laptops share a neighbour
 */
export async function churnTopology(
  laptops: readonly Laptop[],
  random: () => number,
  endMs: number,
  log: (line: string) => void,
): Promise<PartialNetworkStats> {
  let figures: PartialNetworkStats = { shapes: 0, longestWaitMs: 0 };
  while (performance.now() < endMs) {
    const name = shapeNames[Math.floor(random() * shapeNames.length)] ?? 'star';
    const order = shuffled(laptops, random);
    const holdMs = shortestHoldMs + random() * (longestHoldMs - shortestHoldMs);
    const startMs = performance.now();
    await applyTopology(order, name === 'random links' ? randomLinks(order.length, random) : topologies[name]);
    if (name !== 'chain') await commitOnAll(order);
    const waitMs = Math.round(performance.now() - startMs);
    const crashes = random() < 0.5;
    log(
      `  ${name} of ${order.map((laptop) => laptop.name).join(', ')}: ${waitMs} ms${crashes ? ', then a crash' : ''}`,
    );
    figures = { shapes: figures.shapes + 1, longestWaitMs: Math.max(figures.longestWaitMs, waitMs) };
    await delay(Math.max(0, startMs + holdMs - performance.now()));
    if (!crashes) continue;
    await order[0]?.kill();
    await order[0]?.restart();
  }
  await applyTopology(laptops, topologies.whole);
  return figures;
}

/** Returns a star topology plus a random half of the remaining links. */
function randomLinks(size: number, random: () => number): (first: number, second: number) => boolean {
  const isLinked = Array.from({ length: size * size }, () => random() < 0.5);
  return (first, second) => topologies.star(first) || isLinked[first * size + second] === true;
}

export function shuffled<T>(items: readonly T[], random: () => number): readonly T[] {
  const keyed = items.map((item) => ({ item, key: random() }));
  return keyed.sort((a, b) => a.key - b.key).map(({ item }) => item);
}
