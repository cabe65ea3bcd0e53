<!-- The last entries of this laptop's log, as many as fit. -->
<script lang="ts">
  import type { LogLine } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Entry from '../../lab/logs/Entry.svelte';
  import { insertedText, logTooltip } from '../group/log-sentence.ts';
  import type { RecentLog } from './recent-log.svelte.ts';

  const cell = { width: 44, height: 34, gap: 5 };

  let { log }: { log: RecentLog } = $props();
  const t = $derived(i18n.messages);
  let width = $state(0);
  const shown = $derived(log.newestFirst.slice(0, Math.floor(width / (cell.width + cell.gap))).reverse());

  function wordOf({ what }: LogLine): string {
    if (what.type === 'no-op') return '★';
    if (what.type === 'merge-note') return t.live.panel.merge;
    if (what.type !== 'edit-note') return '';
    const inserted = insertedText(what);
    if (inserted === '') return what.deletedLength > 0 ? `−${what.deletedLength}` : '';
    return inserted.trim() || (inserted.includes('\n') ? '⏎' : '␣');
  }
</script>

<ol aria-label={t.live.panel.log} style:gap="{cell.gap}px" bind:clientWidth={width}>
  {#each shown as line (line.index)}
    {@const { index, term, what, committed } = line}
    {@const title = t.live.panel.entry(index, term, committed, logTooltip(t, line))}
    <li data-testid="raft-entry" data-committed={committed}>
      <svg role="img" aria-label={title} width={cell.width} height={cell.height + 15}>
        <Entry
          entry={{ term, kind: what.type === 'configuration' || what.type === 'no-op' ? what.type : 'command' }}
          word={wordOf(line)}
          {title}
          isCommitted={committed}
          isOnDisk
          isContradicted={false}
          x={0}
          width={cell.width}
          height={cell.height}
        />
        <text x={cell.width / 2} y={cell.height + 13}>{index}</text>
        {#if index === log.commitIndex}<path d="M{cell.width + cell.gap / 2} -1v{cell.height + 2}" />{/if}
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
