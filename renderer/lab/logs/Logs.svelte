<!-- All members' logs under an index ruler, each with its state machine's value. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { leaderIn, type MemberView } from '../../../src/simulation/lab/view/view.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { Legend } from '../legend.ts';
  import Log from './Log.svelte';
  import { cellWidthFor, conflictingIndexes, fitsWhole, logRows, type LogRow } from './log-rows.ts';
  import LogsLegend from './LogsLegend.svelte';
  import { columnWidth, truncateToWidth, shortenName, fontSizeToFit } from '../names.ts';
  import { nameOf, type NarrationStrings } from '../sentence.ts';

  interface Props {
    members: readonly MemberView[];
    t: NarrationStrings;
    /** The member being inspected. If it is a leader, its progress markers are shown. */
    selected: number | null;
    /** Null for only the rows, without a frame, title or legend. */
    legend: Legend | null;
    children?: Snippet | undefined;
  }
  let { members, t, selected, legend, children }: Props = $props();
  const words = $derived(i18n.messages.stage.logs);

  /** People can scroll back this many entries. */
  const longestRuler = 60;
  /** A real entry's label has up to ten letters. */
  const labelledCellWidth = 62;
  const isBare = $derived(legend === null);
  const rulerHeight = $derived(isBare ? 16 : 22);
  const rulerBaseline = $derived(isBare ? 12 : 14);
  /** The least height in which a box shows both its term and its word. */
  const lowestRow = 29;
  let width = $state(400);
  let height = $state(300);
  let scroller: HTMLElement;
  /** The first visible index, or null to follow the tail of the logs. */
  let chosenOrigin = $state<number | null>(null);

  const rows = $derived(logRows(members));
  const isGrouped = $derived(rows.length < members.length);
  /** Command text and state machines are only available in the practice lab. */
  const hasWords = $derived(members.some(({ applied }) => applied !== undefined));
  /** The state of a student's program cannot be derived from its applied commands. */
  const valueKind = $derived.by(() => {
    if (members.some(({ reported }) => reported?.values !== undefined)) return 'store';
    return members.some(({ reported }) => reported !== undefined) ? 'lastCommand' : 'value';
  });
  const contradicted = $derived(conflictingIndexes(rows.map(({ shown }) => shown)));
  const peers = $derived.by(() => {
    const inspected = members[selected ?? -1];
    return (inspected?.role === 'leader' ? inspected : members[leaderIn({ members }) ?? -1])?.peers ?? [];
  });

  const longest = $derived(Math.max(0, ...members.map(({ lastIndex }) => lastIndex)));
  const nameWidth = $derived(
    Math.min(width * 0.3, Math.max(isGrouped ? 88 : 0, columnWidth(t.names, 13) - (width < 420 ? 4 : 0))),
  );
  /** The lab's results make way for the logs, if these then fit without scrolling. */
  const valueWidth = $derived.by(() => {
    const wanted = hasWords ? (width < 420 ? 50 : 66) * (valueKind === 'store' ? 1.8 : 1) : 0;
    const isInTheWay = fitsWhole(longest, width - nameWidth) && !fitsWhole(longest, width - nameWidth - wanted);
    return valueKind === 'value' && isInTheWay ? 0 : wanted;
  });
  const logsWidth = $derived(width - nameWidth - valueWidth);
  const rowHeight = $derived(
    Math.max(isGrouped ? 36 : lowestRow, Math.min(64, (height - rulerHeight - 1) / rows.length)),
  );
  /** Only allow a vertical scrollbar when it is needed, because two scrollbars can keep each other on screen. */
  const isTooTall = $derived(rulerHeight + rowHeight * rows.length > height);
  const boxHeight = $derived(Math.round(Math.min(46, rowHeight - Math.min(11, rowHeight - 23, rowHeight / 4))));

  /** Leaves room for the nextIndex marker, but not for an incorrect one far beyond the logs. */
  const hasNextColumn = $derived(
    peers.some(({ nextIndex }) => nextIndex > longest) &&
      !(fitsWhole(longest, logsWidth) && !fitsWhole(longest + 1, logsWidth)),
  );
  const last = $derived(Math.max(1, hasNextColumn ? longest + 1 : longest));
  const first = $derived(Math.max(1, last - longestRuler + 1));
  const hasLabels = $derived(members.some(({ log }) => log.some(({ label }) => label !== undefined)));
  const cellWidth = $derived(hasLabels ? labelledCellWidth : cellWidthFor(last - first + 1, logsWidth, hasWords));
  const cells = $derived(Math.max(1, Math.floor(logsWidth / cellWidth)));
  const latestOrigin = $derived(Math.max(first, last - cells + 1));
  const origin = $derived(Math.max(first, Math.min(chosenOrigin ?? latestOrigin, latestOrigin)));
  const end = $derived(origin + cells - 1);
  /** Long indexes do not fit above every box, so some are skipped. */
  const rulerStep = $derived(Math.ceil((String(end).length * 7.5 + 6) / cellWidth));

  $effect(() => {
    if (chosenOrigin === null) scroller.scrollLeft = (latestOrigin - first) * cellWidth;
  });

  function scrolled(): void {
    const index = first + Math.round(scroller.scrollLeft / cellWidth);
    chosenOrigin = index >= latestOrigin ? null : index;
  }

  function valueOf({ applied, reported }: MemberView): string | undefined {
    if (valueKind !== 'store') return applied?.at(-1);
    return reported?.values?.length ? reported.values.join(' ') : undefined;
  }

  const namesOf = (row: LogRow): string[] => row.members.map((member) => nameOf(member, t));
</script>

<section
  class={isBare ? 'bare' : 'pane'}
  style:--rows={Math.min(rows.length, 9)}
  style:--least="{rulerHeight + lowestRow * rows.length + 1}px"
>
  <header class={{ 'visually-hidden': isBare && latestOrigin === first }}>
    <h2>{words.title}</h2>
    <span>{isBare ? '' : words.hint}</span>
    {#if origin > first}
      <button
        type="button"
        class="link"
        data-testid="lab-earlier"
        onclick={() => scroller.scrollBy(-(cells - 1) * cellWidth, 0)}
      >
        {words.earlier}
      </button>
    {/if}
    {#if origin < latestOrigin}
      <button type="button" class="link" data-testid="lab-latest" onclick={() => (chosenOrigin = null)}>
        {words.latest}
      </button>
    {/if}
  </header>
  <!-- Focusable, because it scrolls. The SVG stays in place and redraws the visible entries. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
  <div
    class="scroller"
    role="group"
    aria-label={words.title}
    tabindex="0"
    data-testid="lab-logs"
    style:--hidden="{(latestOrigin - first) * cellWidth}px"
    style:overflow-y={isTooTall ? 'auto' : 'hidden'}
    bind:this={scroller}
    bind:clientWidth={width}
    bind:clientHeight={height}
    onscroll={scrolled}
    onkeydown={(event) => event.key.startsWith('Arrow') && event.stopPropagation()}
  >
    <svg {width} height={Math.floor(rulerHeight + rowHeight * rows.length)} role="group">
      <g class="ruler" aria-hidden="true" data-testid="lab-ruler">
        <text class="caption" y={rulerBaseline}>{words.index}</text>
        {#each { length: cells }, column}
          {#if (origin + column) % rulerStep === 0}
            <text x={nameWidth + (column + 0.5) * cellWidth - 2} y={rulerBaseline}>{origin + column}</text>
          {/if}
        {/each}
        {#if valueWidth > 0}<text class="caption end" x={width} y={rulerBaseline}>{words[valueKind]}</text>{/if}
      </g>
      {#each rows as row, position (position)}
        {const { log, power, commitIndex, lastIndex, applied } = $derived(row.shown)}
        {const names = $derived(namesOf(row))}
        {const value = $derived(valueOf(row.shown))}
        {const summary = $derived(words.summary(i18n.list(names), lastIndex, commitIndex))}
        {const middle = $derived(boxHeight / 2 + 4.5)}
        <g
          class={{ off: power === 'off' }}
          transform="translate(0 {Math.round(rulerHeight + rowHeight * position)})"
          role="img"
          aria-label={value === undefined ? summary : `${summary} ${words[valueKind]}: ${value}`}
          data-testid="lab-log"
          data-last={log.at(-1)?.index}
          data-commit={commitIndex}
          data-texts={log.flatMap(({ text }) => (text === '' ? [] : [text])).join(' · ')}
        >
          <text class="name" y={middle - (names.length > 1 ? 7 : 0)}>
            {truncateToWidth(shortenName(names[0] ?? ''), nameWidth - 3, 13)}
          </text>
          {#if names.length > 1}<text class="others" y={middle + 8}>{words.others(names.length - 1)}</text>{/if}
          <g transform="translate({nameWidth})">
            <Log
              {t}
              member={row.shown}
              progress={peers.find(({ member }) => member === row.members[0])}
              {contradicted}
              {hasWords}
              {origin}
              {end}
              {cellWidth}
              height={boxHeight}
              markerGap={Math.min(1.5, rowHeight - boxHeight - 7)}
            />
          </g>
          {#if applied !== undefined && valueWidth > 0}
            {const size = $derived(fontSizeToFit(value ?? '–', valueWidth - 14, 9, 12.5))}
            {const pill = $derived(Math.min(24, boxHeight))}
            <g class={['value', { empty: value === undefined }]} transform="translate({width - valueWidth + 6})">
              {#key value}<rect y={(boxHeight - pill) / 2} width={valueWidth - 6} height={pill} rx={pill / 2} />{/key}
              <text x={(valueWidth - 6) / 2} y={middle - 0.5} style:font-size="{size}px" data-testid="lab-value">
                {truncateToWidth(value ?? '–', valueWidth - 9, size)}
              </text>
            </g>
          {/if}
        </g>
      {/each}
    </svg>
  </div>
  {#if legend !== null}<LogsLegend {legend} hasContradiction={contradicted.size > 0} />{/if}
  {@render children?.()}
</section>

<style>
  section {
    display: grid;
    grid-area: logs;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 4px;
    padding: 6px 14px 10px;
    overflow: hidden;
  }
  header {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 32px;
    color: var(--ink-3);
    font-size: 12px;
    white-space: nowrap;
  }
  h2 {
    flex: none;
    color: var(--ink);
    font-size: 13.5px;
    font-weight: 650;
  }
  header > span {
    flex: 1;
    min-width: 0;
    line-height: 14px;
    white-space: normal;
  }
  .scroller {
    display: grid;
    grid-template-columns: calc(100% + var(--hidden));
    overflow: auto;
    contain: strict;
  }
  /* A spacer as wide as the whole log. */
  .scroller::after {
    content: '';
    grid-area: 1 / 1;
  }
  @container (max-width: 719px) {
    .pane {
      grid-template-rows: auto calc(34px + var(--rows) * 35px);
    }
  }
  .bare {
    grid-template-rows: minmax(var(--least), 1fr);
    gap: 0;
    padding: 0;
    overflow: visible;
  }
  .bare > header {
    order: 1;
  }
  svg {
    position: sticky;
    left: 0;
    grid-area: 1 / 1;
  }
  .off {
    opacity: 0.7;
  }
  text {
    fill: var(--ink-3);
    font: 500 12px var(--sans);
    font-variant-numeric: tabular-nums;
    text-anchor: middle;
  }
  .name {
    fill: var(--ink);
    font-size: 13px;
    font-weight: 600;
  }
  .name,
  .others,
  .caption {
    text-anchor: start;
  }
  .caption {
    font-size: 11px;
  }
  .end {
    text-anchor: end;
  }
  .value > rect {
    fill: var(--accent-soft);
    animation: applied 0.7s ease-out;
  }
  .value > text {
    fill: var(--ink);
    font-weight: 600;
  }
  .empty > rect {
    fill: var(--paper-2);
    animation: none;
  }
  @keyframes applied {
    from {
      fill: var(--accent);
      fill-opacity: 0.55;
    }
  }
</style>
