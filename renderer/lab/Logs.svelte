<!-- The logs of all members side by side, with the commit index as a line. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { EntryView, LabView } from '../../src/simulation/lab/view.ts';
  import { i18n } from '../lib/i18n.svelte.ts';
  import { columnWidth, shortened } from './names.ts';
  import { nameOf, type Words } from './sentence.ts';

  let { view, t, children }: { view: LabView; t: Words; children?: Snippet } = $props();
  const members = $derived(view.members);

  const cellWidth = 31;
  const nameWidth = $derived(columnWidth(t.names, 13));
  let boxWidth = $state(300);
  let boxHeight = $state(400);

  const lastIndex = $derived(
    Math.max(1, ...members.map(({ log, snapshotIndex }) => log.at(-1)?.index ?? snapshotIndex)),
  );
  const shownCells = $derived(Math.max(3, Math.floor((boxWidth - nameWidth) / cellWidth)));
  /** Entries up to this one are outside of the drawing. */
  const hidden = $derived(Math.max(0, lastIndex - shownCells));
  const rowHeight = $derived(Math.min(60, (boxHeight - 46) / members.length));
  const cellHeight = $derived(Math.max(2, Math.min(30, rowHeight - 6)));
  const top = $derived(22 + Math.max(0, (boxHeight - 46 - rowHeight * members.length) / 2));

  /** The member with the most committed entries. Its log decides. */
  const best = $derived(members.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a)));
  const commitIndex = $derived(best.commitIndex);
  const committed = $derived(new Map(best.log.map((entry) => [entry.index, entry.term])));
  let before = { origin: 0, hidden: 0 };
  /**
   * Positions count from this entry. After a jump they begin again, so that the same boxes show the new entries at once, instead
   * of gliding in from far away. Large coordinates would also be imprecise.
   */
  const origin = $derived.by(() => {
    const isNear = Math.abs(hidden - before.hidden) <= 2 && hidden - before.origin < 10_000;
    before = { origin: isNear ? before.origin : hidden, hidden };
    return before.origin;
  });
  const isGliding = $derived(hidden === 0 || hidden !== origin);
  const shift = $derived(nameWidth - (hidden - origin) * cellWidth);

  function stateOf({ index, term }: EntryView): 'committed' | 'waiting' | 'lost' {
    if (index > commitIndex) return 'waiting';
    return (committed.get(index) ?? term) === term ? 'committed' : 'lost';
  }
  /** A box has room for three digits. */
  const label = ({ index, term, kind }: EntryView): string =>
    kind === 'no-op' && !i18n.isTechnical
      ? `★${index < 100 ? index : ''}`
      : String(i18n.isTechnical ? term : index).slice(-3);
  const xOf = (index: number): number => (index - origin - 1) * cellWidth;
</script>

<section class="pane">
  <header>
    <h2>{t.logs}</h2>
    <span>{t.logsHint}</span>
  </header>
  <div bind:clientWidth={boxWidth} bind:clientHeight={boxHeight}>
    <svg width={boxWidth} height={boxHeight} role="group" aria-label={t.logs}>
      <clipPath id="lab-logs"><rect x={nameWidth - 2} width={boxWidth} height={boxHeight} /></clipPath>
      {#each members as { log, snapshotIndex, durableIndex, power }, member (member)}
        {@const y = top + rowHeight * (member + 0.5)}
        {@const counted = log.filter((entry) => stateOf(entry) === 'committed').length}
        <g
          class:off={power === 'off'}
          role="img"
          aria-label={t.log(nameOf(member, t), log.length, counted)}
          data-testid="lab-log"
          data-last={log.at(-1)?.index}
          data-texts={log.flatMap(({ text }) => (text === '' ? [] : [text])).join(' · ')}
        >
          <text class="name" y={y + 4.5}>{shortened(nameOf(member, t))}</text>
          <g clip-path="url(#lab-logs)">
            <g class:moving={isGliding} style:transform="translateX({shift}px)">
              {#if snapshotIndex > hidden}
                <rect
                  class="committed"
                  x={xOf(hidden + 1)}
                  y={y - cellHeight / 2}
                  width={(snapshotIndex - hidden) * cellWidth - 4}
                  height={cellHeight}
                  rx="7"
                />
              {/if}
              {#each log.filter(({ index }) => index > Math.max(hidden - 2, snapshotIndex)) as entry (entry.index - origin)}
                <g class={stateOf(entry)} class:unwritten={entry.index > durableIndex}>
                  <title>{entry.text === '' && i18n.isTechnical ? entry.kind : entry.text}</title>
                  <rect x={xOf(entry.index)} y={y - cellHeight / 2} width={cellWidth - 4} height={cellHeight} rx="7" />
                  <text x={xOf(entry.index) + (cellWidth - 4) / 2} y={y + 3.8}>{label(entry)}</text>
                </g>
              {/each}
              {#if snapshotIndex > hidden}
                <text class="snapshot" x={xOf(snapshotIndex) + cellWidth - 12} y={y + 3.8}
                  >{t.snapshot(snapshotIndex)}</text
                >
              {/if}
            </g>
          </g>
        </g>
      {/each}
      {#if commitIndex > 0 && commitIndex >= hidden}
        <g
          class:moving={isGliding}
          style:transform="translateX({shift + xOf(commitIndex + 1) - 2}px)"
          aria-hidden="true"
        >
          <path d="M0 {top - 3}V{top + rowHeight * members.length + 1}" />
          <text
            class="commit"
            class:early={shift + xOf(commitIndex + 1) < 130}
            x="1"
            y={top + rowHeight * members.length + 16}>{t.committed(commitIndex)}</text
          >
        </g>
      {/if}
    </svg>
  </div>
  {@render children?.()}
</section>

<style>
  section {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    padding: 12px 14px 10px;
    overflow: hidden;
  }
  header {
    display: flex;
    align-items: baseline;
    gap: 10px;
    color: var(--ink-3);
    font-size: 12px;
  }
  h2 {
    color: var(--ink);
    font-size: 13.5px;
    font-weight: 650;
  }
  div {
    contain: strict;
  }
  svg {
    display: block;
  }
  .off {
    opacity: 0.5;
  }
  .moving {
    transition: transform 0.3s ease-out;
  }
  text {
    fill: var(--ink-2);
    font: 500 10.5px var(--mono);
    text-anchor: middle;
  }
  .name {
    fill: var(--ink);
    font: 600 13px var(--sans);
    text-anchor: start;
  }
  .committed,
  .committed > rect {
    fill: var(--accent-soft);
  }
  .waiting > rect {
    fill: var(--leader-soft);
    stroke: var(--gold);
  }
  /* Not on the disk yet. */
  .unwritten {
    opacity: 0.45;
  }
  .lost > rect {
    fill: none;
    stroke: var(--danger);
    stroke-dasharray: 3 3;
  }
  .lost > text {
    fill: var(--danger);
  }
  .snapshot,
  .commit {
    fill: var(--accent);
    font: 600 11px var(--sans);
    text-anchor: end;
  }
  /* Has no space on its left. */
  .early {
    text-anchor: start;
  }
  path {
    stroke: var(--accent);
    stroke-width: 2;
    stroke-linecap: round;
  }
</style>
