/**
 * The recorded CPU seconds of each test file, and of each step that has no files. They decide which unit tests are
 * quick, how a run is split, and what starts first. Outdated costs make a run slower, but never leave a test out of CI.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

export type Costs = ReadonlyMap<string, number>;

const file = path.join(import.meta.dirname, 'costs.json');

export function readCosts(): Costs {
  return new Map(Object.entries(JSON.parse(readFileSync(file, 'utf8')) as Record<string, number>));
}

/** Updates the costs that were measured, and keeps only those of `names`. */
export function recordCosts(measured: Costs, names: readonly string[]): void {
  const costs = new Map([...readCosts(), ...measured]);
  const entries = names.toSorted().flatMap((name) => {
    const seconds = costs.get(name);
    return seconds === undefined ? [] : [[name, Number(seconds.toFixed(1))] as const];
  });
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}

/** Returns the recorded cost. A new file counts as free. */
export function costOf(name: string, costs: Costs): number {
  return costs.get(name) ?? 0;
}

/** Sorts by descending cost, so that no long file starts at the end of a run. */
export function costliestFirst(names: readonly string[], costs: Costs): string[] {
  return names.toSorted((a, b) => costOf(b, costs) - costOf(a, costs));
}

/** Returns as many of the cheapest files as fit into a share of the cost of all. */
export function cheapest(files: readonly string[], share: number, costs: Costs): string[] {
  let leftSeconds = share * files.reduce((sum, each) => sum + costOf(each, costs), 0);
  const chosen: string[] = [];
  for (const each of costliestFirst(files, costs).toReversed()) {
    leftSeconds -= costOf(each, costs);
    if (leftSeconds < 0) break;
    chosen.push(each);
  }
  return chosen.sort();
}
