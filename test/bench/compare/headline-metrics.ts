import type { BenchResults } from '../bench-results.ts';

/** A headline figure may be this much worse than in the other version. */
const tolerance = 0.15;

/** The figures that must not regress, and which direction is better for each. */
export const headlineMetrics = {
  'commit.3.1.p50Ms': 'lower',
  'commit.3.64.perSecond': 'higher',
  'commit.3.512.perSecond': 'higher',
  'keystroke.p50Ms': 'lower',
  'keystroke.firstLetterMs': 'lower',
  'keystroke.longNote.cpu.p50Ms': 'lower',
  'keystroke.memoryMb': 'lower',
  'soak.member.edit.cpuMicros': 'lower',
  'soak.member.rssMb': 'lower',
  'soak.member.restart.ms': 'lower',
  'aged.5000.start.cpuMs': 'lower',
  'aged.5000.start.memoryMb': 'lower',
  'aged.5000.sidebar.cpuMs': 'lower',
} as const satisfies Record<string, 'lower' | 'higher'>;

/** Describes each headline figure that has regressed beyond the tolerance, or has no `NAME.ratio`. */
export function regressionsIn(figures: BenchResults): string[] {
  return Object.entries(headlineMetrics).flatMap(([name, better]) => {
    const ratio = figures[`${name}.ratio`] ?? NaN;
    if (!Number.isFinite(ratio)) return `${name} was not measured in both versions.`;
    const isWithin = better === 'lower' ? ratio <= 1 + tolerance : ratio >= 1 - tolerance;
    return isWithin ? [] : `${name} is ${(Math.abs(ratio - 1) * 100).toFixed(1)} % worse.`;
  });
}
