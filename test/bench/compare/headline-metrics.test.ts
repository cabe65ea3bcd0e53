import { expect, test } from 'vitest';
import type { BenchResults } from '../bench-results.ts';
import { headlineMetrics, regressionsIn } from './headline-metrics.ts';

const unchanged: BenchResults = Object.fromEntries(Object.keys(headlineMetrics).map((name) => [`${name}.ratio`, 1]));

test('a latency increase of over 15 % is a regression', () => {
  expect(regressionsIn({ ...unchanged, 'keystroke.firstLetterMs.ratio': 1.16 })).toEqual([
    'keystroke.firstLetterMs is 16.0 % worse.',
  ]);
});

test('a throughput drop of over 15 % is a regression', () => {
  expect(regressionsIn({ ...unchanged, 'commit.3.512.perSecond.ratio': 0.72 })).toEqual([
    'commit.3.512.perSecond is 28.0 % worse.',
  ]);
});

test('small regressions and large improvements pass', () => {
  const small = { 'commit.3.1.p50Ms.ratio': 1.14, 'commit.3.64.perSecond.ratio': 0.86 };
  const gains = { 'commit.3.512.perSecond.ratio': 2, 'soak.member.rssMb.ratio': 0.3 };
  expect(regressionsIn({ ...unchanged, ...small, ...gains })).toEqual([]);
});

test('a figure that was not measured in both versions counts as a regression', () => {
  expect(regressionsIn({})).toHaveLength(Object.keys(headlineMetrics).length);
  expect(regressionsIn({ ...unchanged, 'keystroke.p50Ms.ratio': NaN })).toEqual([
    'keystroke.p50Ms was not measured in both versions.',
  ]);
});
