<!-- The last entries of this laptop's log, as many as fit. -->
<script lang="ts">
  import type { LogLine } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import Entry from '../../../lab/logs/Entry.svelte';
  import { entryLabel } from '../entry-label.ts';
  import { logTooltip } from '../log-sentence.ts';

  const cell = { width: 58, height: 34, gap: 5 };

  let { newestFirst, commitIndex }: { newestFirst: readonly LogLine[]; commitIndex: number } = $props();
  const t = $derived(i18n.messages);
  let width = $state(0);
  const shown = $derived(newestFirst.slice(0, Math.floor(width / (cell.width + cell.gap))).reverse());
</script>

<ol aria-label={t.live.panel.log} style:gap="{cell.gap}px" bind:clientWidth={width}>
  {#each shown as line (line.index)}
    {const { index, term, what, committed } = $derived(line)}
    {const title = $derived(t.live.panel.entry(index, term, committed, logTooltip(t, line)))}
    <li data-testid="raft-entry" data-committed={committed}>
      <svg role="img" aria-label={title} width={cell.width} height={cell.height + 15}>
        <Entry
          entry={{ term, kind: what.type === 'configuration' || what.type === 'no-op' ? what.type : 'command' }}
          word={entryLabel(t.live.panel, what)}
          {title}
          isCommitted={committed}
          isOnDisk
          isContradicted={false}
          x={0}
          width={cell.width}
          height={cell.height}
        />
        <text x={cell.width / 2} y={cell.height + 13}>{index}</text>
        {#if index === commitIndex}<path d="M{cell.width + cell.gap / 2} -1v{cell.height + 2}" />{/if}
      </svg>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: flex;
    height: 54px;
    padding: 3px 1px 0;
    /* Every keystroke adds an entry, which must not cause a layout of the whole page. */
    contain: strict;
  }
  svg {
    display: block;
    overflow: visible;
  }
  text {
    fill: var(--ink-2);
    font: 10px var(--mono);
    text-anchor: middle;
  }
  path {
    stroke: var(--accent);
    stroke-width: 3;
    stroke-linecap: round;
  }
</style>
