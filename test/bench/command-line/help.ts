import type { Benchmark } from '../types.ts';
import { commonOptions, sideBySideOptions } from './common-options.ts';
import { versionOption, type Option, type Options } from './options.ts';

type Row = readonly [term: string, description: string];

const commonRows: readonly Row[] = [
  ['--json', 'print { "bench": NAME, "figures": { name: number } }, and send the table to stderr'],
  ...rowsOf(commonOptions),
];

export function overview(benchmarks: ReadonlyMap<string, Benchmark>): string {
  return [
    'Usage: npm run bench -- NAME [OPTIONS]\n       npm run bench -- NAME --help',
    section(
      'Benchmarks',
      Array.from(benchmarks, ([name, { summary }]) => [name, summary]),
    ),
    section('Options of every benchmark', commonRows),
    section('Options of most benchmarks', [
      ...rowsOf({ against: versionOption }),
      ['--rounds N', 'the number of measurements'],
    ]),
    'docs/development/bench.md explains the methods and the figures.',
  ].join('\n\n');
}

export function helpFor(name: string, { summary, options, separateRuns }: Benchmark): string {
  const { file, parts } = options;
  const argument =
    file === undefined ? '' : file.default === undefined ? ` ${file.placeholder}` : ` [${file.placeholder}]`;
  return [
    `Usage: npm run bench -- ${name}${argument} [OPTIONS]`,
    `Measures ${summary}.`,
    section('Options', [...rowsOf(options), ...commonRows]),
    ...(separateRuns === undefined ? [] : [section('To compare versions', rowsOf(sideBySideOptions(separateRuns)))]),
    ...(parts === undefined ? [] : [section('Parts', Object.entries(parts.summaries))]),
  ].join('\n\n');
}

function rowsOf(options: Options): Row[] {
  const allParts = Object.keys(options.parts?.summaries ?? {}).join(',');
  return Object.entries(options).map(([name, option]) => {
    const shownDefault = defaultOf(option);
    const remarks = [
      ...(option.usedBy === undefined ? [] : [`only for ${option.usedBy.join(', ')}`]),
      ...(option.default === undefined ? ['required'] : []),
      ...(shownDefault === null ? [] : [`default: ${shownDefault === allParts ? 'all' : shownDefault}`]),
    ];
    return [
      name === 'file' ? option.placeholder : `--${name} ${option.placeholder}`,
      remarks.length === 0 ? option.help : `${option.help} (${remarks.join('; ')})`,
    ];
  });
}

function defaultOf({ default: value }: Option<unknown>): string | null {
  if (typeof value === 'number' || Array.isArray(value)) return String(value);
  if (typeof value !== 'object' || value === null) return null;
  return Object.entries(value)
    .map(([use, each]) => `${each} for ${use}`)
    .join(', ');
}

function section(title: string, rows: readonly Row[]): string {
  const width = Math.max(...rows.map(([term]) => term.length));
  return [`${title}:`, ...rows.map(([term, description]) => `  ${term.padEnd(width)}  ${description}`)].join('\n');
}
