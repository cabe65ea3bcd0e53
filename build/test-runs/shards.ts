/** Splits a run into parts of about equal cost, for separate machines. */
import { ScriptError } from '../project.ts';
import { costliestFirst, costOf, type Costs } from './costs.ts';
import { partsOf, type Plan, type Step } from './plan.ts';

export interface Shard {
  /** From 1 to `count`. */
  readonly number: number;
  readonly count: number;
}

export const wholeRun: Shard = { number: 1, count: 1 };

export function parseShard(text: string): Shard {
  const [number = 0, count = 0] = /^(\d{1,3})\/(\d{1,3})$/.exec(text)?.slice(1).map(Number) ?? [];
  if (number < 1 || number > count) throw new ScriptError(`--shard takes a part such as 2/3, not "${text}".`);
  return { number, count };
}

/** Returns a shard's files and steps. Each belongs to exactly one shard, except that all of them do `plan.first`. */
export function shardOf(plan: Plan, { number, count }: Shard, costs: Costs): Plan {
  const shards = Array.from({ length: count }, () => ({ seconds: 0, parts: new Set<string>() }));
  const steps = [...plan.steps, ...plan.beside];
  const withPreparation = new Map(costs);
  for (const { title, preparation } of steps)
    if (preparation !== undefined) withPreparation.set(title, costOf(title, costs) + costOf(preparation.title, costs));
  for (const part of costliestFirst(steps.flatMap(partsOf), withPreparation)) {
    const lightest = shards.reduce((least, each) => (each.seconds < least.seconds ? each : least));
    lightest.seconds += costOf(part, withPreparation);
    lightest.parts.add(part);
  }
  const isOwn = (part: string): boolean => shards[number - 1]?.parts.has(part) === true;
  const ownPartOf = (step: Step): Step[] => {
    if (!partsOf(step).some(isOwn)) return [];
    return [step.files === undefined ? step : { ...step, files: step.files.filter(isOwn) }];
  };
  return { first: plan.first, steps: plan.steps.flatMap(ownPartOf), beside: plan.beside.flatMap(ownPartOf) };
}
