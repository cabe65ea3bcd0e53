<!-- Charts one metric over a recording. The number above the bars is their summary, or the value of the hovered bar. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import UPlot from 'uplot';
  import 'uplot/dist/uPlot.min.css';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { Measure, Series } from './replay/measurements.ts';

  let { measure, series }: { measure: Measure; series: Series } = $props();
  const t = $derived(i18n.messages.live.charts);

  const looks = {
    majority: { color: '--accent', summary: 'mean' },
    commands: { color: '--gold', summary: 'peak' },
    elections: { color: '--candidate', summary: 'total' },
    disk: { color: '--follower', summary: 'mean' },
  } as const;
  const look = $derived(looks[measure]);
  const compact = new Intl.NumberFormat('en', { notation: 'compact' });
  const height = 76;
  const isDark = new MediaQuery('prefers-color-scheme: dark');
  let width = $state(0);
  let pointed = $state<number | null>(null);

  const value = $derived(pointed === null ? series.summary : (series.values[pointed] ?? null));
  const figure = $derived.by(() => {
    if (value === null) return '–';
    const number = i18n.number(value < 10 ? Number(value.toPrecision(2)) : Math.round(value));
    return look.summary === 'mean' ? t.ms(number) : number;
  });
  const timeOf = (bar: number): string => i18n.exactTime(series.timesMs.at(bar) ?? 0).slice(0, 8);

  function draw(box: HTMLElement): () => void {
    // A canvas does not follow the colour scheme by itself.
    void isDark.current;
    const color = (token: string): string => getComputedStyle(box).getPropertyValue(token);
    const bars = UPlot.paths.bars?.({ size: [0.7, 12] });
    const options: UPlot.Options = {
      width,
      height,
      padding: [8, 4, 6, 0],
      legend: { show: false },
      cursor: { y: false, points: { show: false }, drag: { x: false } },
      scales: {
        x: { time: false, range: (_, min, max) => [min - (max - min) / 60, max + (max - min) / 60] },
        y: { range: (_, __, max) => [0, Math.max(1, Math.ceil(max))] },
      },
      axes: [
        { show: false },
        {
          size: 34,
          font: `10px ${color('--sans')}`,
          stroke: color('--ink-3'),
          splits: (_, __, min, max) => [min, max],
          values: (_, splits) => splits.map((split) => compact.format(split)),
          grid: { stroke: color('--line'), width: 1 },
          ticks: { show: false },
        },
      ],
      series: [{}, { fill: color(look.color), width: 0, points: { show: false }, ...(bars && { paths: bars }) }],
      hooks: { setCursor: [({ cursor }) => (pointed = cursor.idx ?? null)] },
    };
    const plot = new UPlot(options, [[], []], box);
    $effect(() => plot.setData([series.timesMs, series.values]));
    return () => plot.destroy();
  }
</script>

<section class="pane" data-testid="chart-{measure}" data-value={series.summary}>
  <h2>{t[measure]}</h2>
  <p><b>{figure}</b> {pointed !== null ? timeOf(pointed) : value === null ? t.empty : t[look.summary]}</p>
  <div aria-hidden="true" style:height="{height}px" bind:clientWidth={width} {@attach width > 0 && draw}></div>
  <footer aria-hidden="true"><span>{timeOf(0)}</span><span>{timeOf(-1)}</span></footer>
</section>

<style>
  section {
    padding: 12px 14px 10px;
    color: var(--ink-3);
    font-size: 12px;
    font-variant-numeric: tabular-nums;
  }
  h2,
  b {
    color: var(--ink);
    font-size: 13.5px;
    font-weight: 650;
  }
  b {
    margin-inline-end: 4px;
    font-size: 19px;
  }
  div {
    overflow: hidden;
  }
  /* uPlot briefly keeps its old size after the window is resized. */
  div :global(*) {
    max-width: 100%;
  }
  footer {
    display: flex;
    justify-content: space-between;
    padding-inline-start: 34px;
    font-size: 10.5px;
  }
</style>
