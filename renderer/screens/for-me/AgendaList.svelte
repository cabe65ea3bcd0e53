<!-- A list on the "For me" page. It is a single Tab stop, with arrow key navigation. -->
<script module lang="ts">
  /** The sections that the user has expanded, by test ID. They stay open until the page reloads. */
  const openFolds = $state<Record<string, boolean>>({});
</script>

<script lang="ts" generics="Item">
  import type { Snippet } from 'svelte';
  import type { HTMLLiAttributes } from 'svelte/elements';
  import type { PartialList } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import { gridKeys } from '../../ui/input/grid-keys.ts';
  import { VirtualList } from '../../ui/virtual-list.svelte.ts';

  interface Props {
    title: string;
    list: PartialList<unknown>;
    /** The rows that show the loaded lines. */
    items: readonly Item[];
    keyOf: (item: Item) => string;
    /** Whether the list starts collapsed, because its items need no action. */
    isFolded?: boolean;
    testId: string;
    onmore: () => void;
    row: Snippet<[Item, HTMLLiAttributes]>;
    /** Buttons below the rows. */
    children?: Snippet;
  }
  let { title, list, items, keyOf, isFolded = false, testId, onmore, row, children }: Props = $props();
  const hidden = $derived(list.total - list.lines.length);
  const isOpen = $derived(!isFolded || openFolds[testId] === true);
  const virtual = new VirtualList<Item>({
    items: () => items,
    keyOf: (item) => keyOf(item),
    estimatedRowPx: 59,
  });
</script>

{#snippet heading()}
  {title} <small>{i18n.number(list.total)}</small>
{/snippet}

{#if list.total > 0}
  <section class={{ folded: isFolded }} data-testid={testId}>
    <h2>
      {#if isFolded}
        <button
          type="button"
          class="row-button"
          aria-expanded={isOpen}
          data-testid="unfold"
          onclick={() => (openFolds[testId] = !isOpen)}
        >
          <Icon name={isOpen ? 'down' : 'turn'} size={16} /><span>{@render heading()}</span>
        </button>
      {:else}
        {@render heading()}
      {/if}
    </h2>
    {#if isOpen}
      <ul {@attach gridKeys}>
        {#each virtual.rows as { item, index, attributes } (keyOf(item))}
          {@render row(item, { ...attributes, 'aria-posinset': index + 1, 'aria-setsize': items.length })}
        {/each}
      </ul>
      {#if hidden > 0}
        <button type="button" class="button quiet" onclick={onmore}>
          {i18n.messages.forMe.more(i18n.number(hidden))}
        </button>
      {/if}
      {@render children?.()}
    {/if}
  </section>
{/if}

<style>
  section {
    margin-top: 24px;
  }
  :global(.folded) + .folded {
    margin-top: 0;
  }
  h2 {
    margin-bottom: 6px;
    font-size: 15px;
    font-weight: 650;
  }
  .row-button {
    gap: 16px;
    padding-inline-start: 8px;
  }
  small {
    margin-inline-start: 4px;
    color: var(--ink-2);
    font-weight: 500;
  }
</style>
