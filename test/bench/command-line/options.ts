/** Each benchmark declares its options with these functions. The help, the defaults and the validation all come from that declaration. */
import { resolve } from 'node:path';
import { ScriptError } from '../../../build/project.ts';
import { parseChoice, parseCount } from '../../fuzz/command-line.ts';

export interface Option<Value> {
  /** Stands for the value in the help. */
  readonly placeholder: string;
  readonly help: string;
  /** An option without a default is required. The help shows a number, a list, or a number for each use. */
  readonly default?: Value;
  /** The parts that use the option, unless all do. */
  readonly usedBy?: readonly string[];
  /** Throws a ScriptError if `text` is not a valid value. */
  readonly parse: (name: string, text: string) => Value;
}

export interface PartsOption<Part extends string> extends Option<readonly Part[]> {
  readonly summaries: Readonly<Record<Part, string>>;
  /** Marks an option that the other parts ignore. */
  only<Value>(parts: readonly Part[], option: Option<Value>): Option<Value>;
}

/** Options by name. `file` is the argument after the benchmark's name. */
export type Options = Readonly<Record<string, Option<unknown>>> & { readonly parts?: PartsOption<string> };

export type Values<Declared> = {
  readonly [Name in keyof Declared]: Declared[Name] extends Option<infer Value> ? Value : never;
};

/** Returns the defaults of options that are all optional, so that one benchmark can run another. */
export function defaultsOf<Declared extends Options>(options: Declared): Values<Declared> {
  return Object.fromEntries(
    Object.entries(options).map(([name, option]) => [name, option.default]),
  ) as Values<Declared>;
}

export function partsOption<Part extends string>(
  summaries: Readonly<Record<Part, string>>,
  byDefault?: readonly NoInfer<Part>[],
): PartsOption<Part> {
  const all = Object.keys(summaries) as Part[];
  return {
    placeholder: 'A,B',
    help: 'the parts to run',
    default: byDefault ?? all,
    summaries,
    parse(name, text) {
      // `merge` selects `merge-sorted`, `merge-column` and so on.
      const chosen = text.split(',').flatMap((given) => {
        const family = all.filter((part) => part.startsWith(`${given}-`));
        return family.length > 1 ? family : [parseChoice(name, given, all)];
      });
      return all.filter((part) => chosen.includes(part));
    },
    only: (usedBy, option) => ({ ...option, usedBy }),
  };
}

interface Range {
  readonly min?: number;
  readonly max?: number;
}

export function countOption<Default extends number | null>(
  help: string,
  byDefault: Default,
  range: Range = {},
): Option<number | Default> {
  return { placeholder: 'N', help, default: byDefault, parse: (name, text) => parseCountIn(range, name, text) };
}

export function countsOption(help: string, byDefault: readonly number[], range: Range = {}): Option<readonly number[]> {
  const parse = (name: string, text: string): number[] =>
    text.split(',').map((each) => parseCountIn(range, name, each));
  return { placeholder: 'N,N', help, default: byDefault, parse };
}

function parseCountIn({ min = 1, max = Number.MAX_SAFE_INTEGER }: Range, name: string, text: string): number {
  const count = parseCount(name, text, min);
  if (count > max) throw new ScriptError(`--${name} expects a whole number of at most ${max}, not “${text}”.`);
  return count;
}

export function secondsOption(help: string, byDefault: number): Option<number> {
  const parse = (name: string, text: string): number => {
    const seconds = Number(text);
    if (Number.isFinite(seconds) && seconds > 0) return seconds;
    throw new ScriptError(`--${name} expects a number above 0, not “${text}”.`);
  };
  return { placeholder: 'S', help, default: byDefault, parse };
}

/** Gives each use of an option its own default. A value on the command line replaces them all. */
export function withDefaultPer<Use extends string>(
  option: (help: string, byDefault: number) => Option<number>,
  help: string,
  defaults: Readonly<Record<Use, number>>,
): Option<Readonly<Record<Use, number>>> {
  const { placeholder, parse } = option(help, NaN);
  return {
    placeholder,
    help,
    default: defaults,
    parse: (name, text) =>
      Object.fromEntries(Object.keys(defaults).map((use) => [use, parse(name, text)])) as Record<Use, number>,
  };
}

export function pathOption(placeholder: string, help: string): Option<string | null> {
  return { placeholder, help, default: null, parse: (_, text) => resolve(text) };
}

export const seedOption = countOption(
  'repeat the inputs of the run that printed this seed, instead of generating new ones',
  null,
  { min: 0 },
);

/** `--against`. By the time a benchmark runs, the value is the folder of a built checkout. */
export const versionOption: Option<string | null> = {
  placeholder: 'VERSION',
  help: 'also measure another version: a release such as 0.8, a commit, or a built checkout',
  default: null,
  parse(name, text) {
    if (text !== '' && text !== 'etcd' && !text.includes(',')) return text;
    throw new ScriptError(`--${name} expects one version of Raftpad, not “${text}”.`);
  },
};

export function required<Value>({ placeholder, help, parse }: Option<Value | null>): Option<Value> {
  // Only a default can be null.
  return { placeholder, help, parse: parse as Option<Value>['parse'] };
}
