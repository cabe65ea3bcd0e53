<!-- The roles of all members over time. The slider shows any recorded moment. -->
<script lang="ts">
  import type { LabTimeline } from '../../../src/simulation/lab/view/view.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { namedMembers } from './lanes.ts';
  import { columnWidth, shortenName } from '../names.ts';
  import { termColor, termStarts } from '../terms.ts';

  interface Props {
    timeline: LabTimeline;
    names: readonly string[];
    atMs: number;
    endMs: number;
    /** The formatted playback position. */
    time: string;
    /** Whether the recording fills the width, instead of leaving room to grow. */
    isFull?: boolean;
    onseek: (atMs: number) => void;
  }
  let { timeline, names, atMs, endMs, time, isFull = false, onseek }: Props = $props();
  const t = $derived(i18n.messages.lab);

  const named = $derived(namedMembers(names.length, timeline.periods));
  /** In a large cluster, members without their own lane share the last one. */
  const labels = $derived([
    ...named.map((member) => names[member] ?? ''),
    ...(named.length < names.length ? [i18n.messages.stage.others(names.length - named.length)] : []),
  ]);
  const laneOf = (member: number): number => (named.includes(member) ? named.indexOf(member) : named.length);
  const members = $derived(labels.length);
  const left = $derived(columnWidth(labels, 11));
  const rowHeight = $derived(members <= 6 ? Math.min(16, Math.max(13, 60 / members)) : 10.5);
  /** The track that shows commits, below the members. */
  const trackY = $derived(29.5 + rowHeight * members);
  const height = $derived(trackY + 6.5);
  let boxWidth = $state(600);

  /** The time at the right end. It grows in large steps, so that the bars mostly stay where they are. */
  const spanMs = $derived.by(() => {
    if (isFull) return Math.max(1, endMs);
    let span = 1200;
    while (span < endMs * 1.04) span *= 1.5;
    return span;
  });
  /** Rounded to half pixels, so that most frames change nothing. */
  const xOf = (ms: number): number => left + Math.round(2 * (ms / spanMs) * (boxWidth - left - 7)) / 2;
  const endX = $derived(xOf(endMs));
  const barHeight = $derived(Math.min(8, rowHeight - 2));
  const yOf = (member: number): number => 17 + rowHeight * (member + 0.5);

  const terms = $derived(
    termStarts(timeline.periods).map(({ term, fromMs }, position, all) => ({
      term,
      from: xOf(fromMs),
      to: xOf(all[position + 1]?.fromMs ?? endMs),
    })),
  );
  /** In a shared lane, an absence must not hide a leader. */
  const bars = $derived([...timeline.periods].sort((a, b) => Number(b.state === 'off') - Number(a.state === 'off')));
  const commits = $derived(timeline.commitsMs.map((commitMs) => `M${xOf(commitMs)} ${trackY}h0`).join(''));
  /** Periods that reach the end of the recording are ongoing. */
  const endOf = (toMs: number): number => (toMs >= timeline.endMs ? endX : xOf(toMs));
</script>

<div style:--left="{left - 7}px" bind:clientWidth={boxWidth}>
  <svg {height} aria-hidden="true">
    {#each terms as { term, from, to } (term)}
      {#if to - from > 2}
        <rect
          class="term"
          style:fill={termColor(term)}
          x={from}
          y="2"
          width={to - from - 2}
          height={trackY - 11.5}
          rx="6"
        />
        {#if to - from > 52}<text class="label" x={from + 7} y="14">{i18n.messages.stage.term(term)}</text>{/if}
      {/if}
    {/each}
    {#each labels as name, member (member)}
      <text y={yOf(member) + 4} class={{ small: members > 6 }}>{shortenName(name)}</text>
      <path class="follower" d="M{left + 2} {yOf(member)}H{Math.max(left + 2, endX - 2)}" />
    {/each}
    {#each bars as { member, state, fromMs, toMs }, position (position)}
      <rect
        class="role-bar {state}"
        x={xOf(fromMs)}
        y={yOf(laneOf(member)) - barHeight / 2}
        width={Math.max(4, endOf(toMs) - xOf(fromMs) - 1)}
        height={barHeight}
        rx={barHeight / 2}
      />
    {/each}
    <path class="track" d="M{left} {trackY}H{boxWidth - 7}" />
    <path class="passed" d="M{left} {trackY}H{endX}" />
    <path class="commits" d={commits} />
    {#if atMs < endMs}<rect class="later" x={xOf(atMs)} width={boxWidth} {height} />{/if}
    <path class="now" d="M{xOf(atMs)} 1V{trackY}" />
    <circle class="now" cx={xOf(atMs)} cy={trackY} r="5.5" />
  </svg>
  <!-- The thumb is drawn in the SVG above, because a native one cannot follow a moving end. -->
  <input
    type="range"
    min="0"
    max={spanMs}
    step={isFull ? 'any' : 5}
    value={atMs}
    aria-label={t.slider}
    aria-valuetext={time}
    data-testid="lab-slider"
    oninput={({ currentTarget }) => onseek(Math.min(Number(currentTarget.value), endMs))}
  />
</div>

<style>
  div {
    position: relative;
    margin-top: 4px;
    isolation: isolate;
  }
  svg {
    display: block;
    width: 100%;
  }
  input {
    position: absolute;
    inset: 0 0 0 var(--left);
    width: calc(100% - var(--left));
    height: 100%;
    margin: 0;
    cursor: ew-resize;
    opacity: 0;
    contain: strict;
    touch-action: pan-y;
  }
  div:has(input:focus-visible) {
    border-radius: var(--radius-small);
    outline: 2px solid var(--accent);
    outline-offset: 3px;
  }
  text {
    fill: var(--ink-2);
    font: 500 11px var(--sans);
  }
  .small {
    font-size: 10px;
  }
  .label {
    fill: var(--ink-2);
  }
  .term {
    opacity: 0.1;
  }
  path {
    stroke: var(--line-strong);
    stroke-width: 2;
    stroke-linecap: round;
  }
  .follower {
    stroke-width: 1.75;
    opacity: 0.45;
  }
  .track {
    stroke: var(--line);
  }
  .commits {
    stroke: var(--accent);
    stroke-width: 6;
  }
  .later {
    fill: var(--raised);
    opacity: 0.62;
  }
  .now {
    fill: var(--ink);
    stroke: var(--ink);
    stroke-width: 1.5;
  }
</style>
