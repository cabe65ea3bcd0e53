<!-- One list of the page "For me". The list is one Tab stop, and the arrow keys move within it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import type { PartialList } from '../../../state/notes/for-me-state.svelte.ts';
  import { gridKeys } from './grid-keys.ts';

  interface Props {
    title: string;
    list: PartialList<unknown>;
    testId: string;
    onmore: () => void;
    children: Snippet;
  }
  let { title, list, testId, onmore, children }: Props = $props();
  const hidden = $derived(list.total - list.lines.length);
</script>

{#if list.total > 0}
  <section data-testid={testId}>
    <h2>{title} <small>{i18n.number(list.total)}</small></h2>
    <ul {@attach gridKeys}>{@render children()}</ul>
    {#if hidden > 0}
      <button type="button" class="button quiet" onclick={onmore}
        >{i18n.messages.forMe.more(i18n.number(hidden))}</button
      >
    {/if}
  </section>
{/if}

<style>
  section {
    margin-top: 24px;
  }
  h2 {
    margin-bottom: 6px;
    font-size: 15px;
    font-weight: 650;
  }
  small {
    margin-inline-start: 4px;
    color: var(--ink-3);
    font-weight: 500;
  }
</style>
