/** Validates a command line against the options that its benchmark declares. */
import { parseArgs } from 'node:util';
import { ScriptError } from '../../../build/project.ts';
import type { Benchmark } from '../types.ts';
import { commonOptions, sideBySideOptions } from './common-options.ts';
import { helpFor, overview } from './help.ts';
import type { Option, Options } from './options.ts';

export interface Invocation {
  readonly name: string;
  readonly benchmark: Benchmark;
  /** The benchmark's own options, with the defaults filled in. */
  readonly values: Readonly<Record<string, unknown>>;
  readonly isJson: boolean;
  readonly syncMs: number | null;
  readonly against: string | null;
  /** Set if each version has to run the benchmark by itself: how often, and with which arguments after the name. */
  readonly separateRuns: { readonly count: number; readonly args: readonly string[] } | null;
}

/** The text of each option on the command line, by name. */
type Given = Readonly<Record<string, string>>;

/** Returns what to run, or the help to print instead. Throws a ScriptError if the command line is invalid. */
export function readCommandLine(
  benchmarks: ReadonlyMap<string, Benchmark>,
  args: readonly string[],
): Invocation | { readonly help: string } {
  const { given, positionals, isJson, wantsHelp } = split(benchmarks, args);
  const [name, ...rest] = positionals;
  if (name === undefined && (wantsHelp || args.length === 0)) return { help: overview(benchmarks) };
  const benchmark = benchmarks.get(name ?? '');
  if (name === undefined || benchmark === undefined) {
    const problem = name === undefined ? 'Name a benchmark.' : `There is no benchmark named “${name}”.`;
    throw new ScriptError(`${problem}\n\n${overview(benchmarks)}`);
  }
  if (wantsHelp) return { help: helpFor(name, benchmark) };
  try {
    const [file, unexpected] = 'file' in benchmark.options ? rest : [undefined, ...rest];
    if (unexpected !== undefined) throw new ScriptError(`Unexpected argument “${unexpected}”.`);
    return { name, benchmark, isJson, ...validate(benchmark, file === undefined ? given : { ...given, file }) };
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    throw new ScriptError(`${error.message}\nFor its options, run: npm run bench -- ${name} --help`);
  }
}

/** Accepts the options of every benchmark, because the name may follow them. If an option is repeated, the last value wins. */
function split(benchmarks: ReadonlyMap<string, Benchmark>, args: readonly string[]) {
  const declared = [commonOptions, ...Array.from(benchmarks.values(), ({ options }) => options)];
  const names = declared.flatMap(Object.keys).filter((name) => name !== 'file');
  const texts = Object.fromEntries(names.map((name) => [name, { type: 'string' } as const]));
  try {
    const options = { ...texts, json: { type: 'boolean' }, help: { type: 'boolean' } } as const;
    const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
    const { json = false, help = false, ...given } = values;
    return { given: given as Given, positionals, isJson: json, wantsHelp: help };
  } catch (error) {
    throw new ScriptError(`${(error as Error).message}\nFor the options, run: npm run bench -- NAME --help`);
  }
}

function validate(benchmark: Benchmark, given: Given): Omit<Invocation, 'name' | 'benchmark' | 'isJson'> {
  const { options: own, separateRuns } = benchmark;
  const comparing = separateRuns !== undefined && 'against' in given ? sideBySideOptions(separateRuns) : null;
  const accepted: Options = { ...own, ...commonOptions, ...comparing };
  const parts = own.parts === undefined ? [] : valueOf('parts', own.parts, given);
  const isUsed = ({ usedBy }: Option<unknown>): boolean => usedBy?.some((part) => parts.includes(part)) ?? true;
  for (const name of Object.keys(given)) {
    const option = accepted[name];
    if (option === undefined) throw new ScriptError(`This benchmark does not use --${name}.`);
    if (!isUsed(option)) throw new ScriptError(`--${name} applies only to --parts ${option.usedBy?.join(',')}.`);
  }
  const values = Object.fromEntries(Object.entries(own).map(([name, option]) => [name, valueOf(name, option, given)]));
  benchmark.check?.(values);
  const syncMs = valueOf('sync-ms', commonOptions['sync-ms'], given);
  if (comparing === null) return { values, syncMs, against: given['against'] ?? null, separateRuns: null };

  if (syncMs !== null) throw new ScriptError('This benchmark takes either --sync-ms or --against.');
  const args = Object.entries(given)
    .filter(([name]) => !(name in comparing))
    .flatMap(([name, text]) => (name === 'file' ? [String(values[name])] : [`--${name}`, text]));
  if (own['rounds'] !== undefined) args.push('--rounds', '1');
  const count = valueOf('rounds', comparing.rounds, given);
  return { values, syncMs, against: valueOf('against', comparing.against, given), separateRuns: { count, args } };
}

function valueOf<Value>(name: string, option: Option<Value>, given: Given): Value {
  const text = given[name];
  if (text !== undefined) return option.parse(name, text);
  if (option.default !== undefined) return option.default;
  throw new ScriptError(`This benchmark needs ${name === 'file' ? 'a' : `--${name}`} ${option.placeholder}.`);
}
