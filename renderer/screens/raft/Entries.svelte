<!-- Describes this laptop's latest log entries, newest first. -->
<script lang="ts">
  import type { LogLine } from '../../../src/api/contract.ts';
  import type { EntryView, MemberView } from '../../../src/simulation/lab/view/view.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { logTooltip } from './log-sentence.ts';

  interface Props {
    member: MemberView | undefined;
    lineOf: ((entry: EntryView) => LogLine | undefined) | undefined;
    isLive: boolean;
  }
  let { member, lineOf, isLive }: Props = $props();
  const t = $derived(i18n.messages);
</script>

<footer>
  {#if member === undefined || member.lastIndex === 0}
    <p class="hint">{t.live.noLogs}</p>
  {:else if lineOf === undefined}
    <p class="hint">{isLive ? t.live.textsHidden : t.live.noTexts}</p>
  {:else}
    <!-- The list scrolls, so it must be focusable. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <ol tabindex="0" aria-label={t.live.entries}>
      {#each [...member.log].reverse() as entry (entry.index)}
        {const line = $derived(lineOf(entry))}
        <li class={{ waiting: entry.index > member.commitIndex }} data-testid="log-row">
          <code>{entry.index}</code>
          <span title={line && logTooltip(t, line)}>{entry.text}</span>
          <small>{line?.by?.name}</small>
        </li>
      {/each}
    </ol>
  {/if}
</footer>

<style>
  footer {
    display: grid;
    height: 75px;
    padding-top: 8px;
    border-top: 1px solid var(--hair);
  }
  ol {
    overflow-y: auto;
    color: var(--ink-2);
    font-size: 12.5px;
  }
  li {
    display: flex;
    align-items: center;
    gap: 10px;
    height: 22px;
    white-space: nowrap;
  }
  .waiting {
    color: var(--warn);
  }
  code {
    min-width: 2ch;
    font: 11.5px var(--mono);
  }
  span,
  small {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  span {
    flex: 1;
  }
  small {
    max-width: 30%;
    color: var(--ink-3);
    font-size: 12px;
  }
</style>
