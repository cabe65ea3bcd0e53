<!-- The state of a member or the fields of a message, in the inspector. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { Fact } from './facts.ts';
  import { termColor } from '../terms.ts';

  let { facts }: { facts: readonly Fact[] } = $props();
  const words = $derived(i18n.messages.stage);
  const shownEntries = 6;
</script>

<dl data-testid="lab-facts">
  {#each facts as { name, value } (name)}
    <dt>{name}</dt>
    <dd data-fact={name}>
      {#if typeof value === 'string'}
        {value}
      {:else}
        {#each value.slice(0, shownEntries) as { index, term, kind, text } (index)}
          <span style:--term={termColor(term)}>
            {words.logs.entry(index, term, kind === 'command' ? text : words.logs[kind])}
          </span>
        {/each}
        {#if value.length > shownEntries}{words.logs.others(value.length - shownEntries)}{/if}
      {/if}
    </dd>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 3px 14px;
  }
  dt {
    color: var(--ink-2);
    font-weight: 450;
  }
  dd {
    font-weight: 600;
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
  span {
    display: block;
    width: fit-content;
    margin-bottom: 2px;
    padding: 1px 6px;
    border-radius: 5px;
    background: color-mix(in srgb, var(--term) 22%, var(--raised));
    font-size: 12px;
    font-weight: 500;
  }
</style>
