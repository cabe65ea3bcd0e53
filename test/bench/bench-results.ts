/** Results by name. The name ends with the unit: `commit.3.1.p50Ms`. */
export type BenchResults = Readonly<Record<string, number>>;

/** Returns NaN if there are no values. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = Float64Array.from(values).sort();
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? NaN;
}

export function median(values: readonly number[]): number {
  const sorted = Float64Array.from(values).sort();
  const middle = sorted.length / 2;
  return ((sorted[Math.floor(middle)] ?? NaN) + (sorted[Math.ceil(middle) - 1] ?? NaN)) / 2;
}

/** Rounds to four digits, because no measurement here is more precise. */
export function roundResult(value: number): number {
  return Number(value.toPrecision(4));
}

/** Adds `NAME.other` and `NAME.ratio` for each figure that the other version has too. */
export function withComparison(ours: BenchResults, theirs: BenchResults): BenchResults {
  return withRivals(ours, { other: theirs });
}

/** Adds `NAME.RIVAL`, and our figure divided by it as `NAME.RIVALRatio`, for each figure that a rival has too. */
export function withRivals(ours: BenchResults, rivals: Readonly<Record<string, BenchResults>>): BenchResults {
  const figures: Record<string, number> = {};
  for (const [name, value] of Object.entries(ours)) {
    figures[name] = roundResult(value);
    for (const [rival, { [name]: theirs }] of Object.entries(rivals)) {
      if (theirs === undefined) continue;
      figures[`${name}.${rival}`] = roundResult(theirs);
      if (theirs !== 0)
        figures[`${name}.${rival === 'other' ? 'ratio' : `${rival}Ratio`}`] = roundResult(value / theirs);
    }
  }
  return figures;
}

/** Returns the median of each figure. */
export function medians(rounds: readonly BenchResults[]): BenchResults {
  const medianOf = (name: string): number => roundResult(median(rounds.map((round) => round[name] ?? NaN)));
  return Object.fromEntries(Object.keys(rounds[0] ?? {}).map((name) => [name, medianOf(name)]));
}

export function prefixKeys(prefix: string, figures: BenchResults): BenchResults {
  return Object.fromEntries(Object.entries(figures).map(([name, value]) => [`${prefix}.${name}`, value]));
}

export function formatTable(figures: BenchResults): string {
  const rows = Object.entries(figures).map(([name, value]) => [name, value.toLocaleString('en-US')] as const);
  const widths = [0, 1].map((column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return rows.map(([name, value]) => `${name.padEnd(widths[0] ?? 0)}  ${value.padStart(widths[1] ?? 0)}`).join('\n');
}
