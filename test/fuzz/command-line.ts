import { parseArgs, type ParseArgsOptionDescriptor } from 'node:util';
import { ScriptError } from '../../build/project.ts';

export interface SeedRange {
  readonly first: number;
  /** Inclusive. */
  readonly last: number;
  readonly count: number;
  /** Whether a single seed was given instead of a range. Targets that keep a trace then print it. */
  readonly isReplay: boolean;
}

type Options = Record<string, ParseArgsOptionDescriptor & { readonly help: string }>;
type Values<Own extends Options> = ReturnType<typeof parseArgs<{ options: Own }>>['values'];

/** Parses `--seeds` and a target's own options. With `--help`, prints them and exits. */
export function readCommandLine<const Own extends Options>(
  defaultSeeds: string,
  own: Own,
): { seeds: SeedRange; values: Values<Own> } {
  const options: Options = {
    seeds: { type: 'string', default: defaultSeeds, help: 'a range such as 1..400, or one seed to replay' },
    ...own,
  };
  if (process.argv.includes('--help')) {
    console.log(helpFor(options));
    process.exit(0);
  }
  try {
    const { values } = parseArgs({ options });
    return { seeds: parseSeeds(String(values['seeds'])), values: values as Values<Own> };
  } catch (error) {
    throw new ScriptError(`${(error as Error).message}\n\n${helpFor(options)}`);
  }
}

export function parseSeeds(text: string): SeedRange {
  const [, start, end] = /^(\d+)(?:\.\.(\d+))?$/.exec(text) ?? [];
  const first = Number(start);
  const last = Number(end ?? start);
  if (!Number.isSafeInteger(last) || last < first)
    throw new ScriptError(`--seeds expects one seed or an ascending range such as 1..400, not “${text}”.`);
  return { first, last, count: last - first + 1, isReplay: end === undefined };
}

export function parseCount(option: string, text: string, min = 1): number {
  if (!/^\d+$/.test(text) || Number(text) < min)
    throw new ScriptError(`--${option} expects a whole number of at least ${min}, not “${text}”.`);
  return Number(text);
}

export function parseChoice<const Choice extends string>(
  option: string,
  text: string,
  choices: readonly Choice[],
): Choice {
  const choice = choices.find((each) => each === text);
  if (choice === undefined)
    throw new ScriptError(`--${option} does not accept “${text}”. Choose from: ${choices.join(', ')}.`);
  return choice;
}

function helpFor(options: Options): string {
  const lines = Object.entries(options).map(([name, option]) => {
    const flag = option.type === 'string' ? `--${name} VALUE` : `--${name}`;
    const suffix = option.default === undefined ? '' : ` (default: ${String(option.default)})`;
    return `  ${flag.padEnd(19)} ${option.help}${suffix}`;
  });
  return ['Options:', ...lines].join('\n');
}
