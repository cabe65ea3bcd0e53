<!-- A row in a list of lessons, which opens its lesson. -->
<script lang="ts">
  import type { HTMLButtonAttributes } from 'svelte/elements';

  let { children, ...attributes }: HTMLButtonAttributes = $props();
</script>

<button type="button" class="name" {...attributes}>{@render children?.()}</button>

<style>
  .name {
    display: flex;
    align-items: center;
    gap: 10px;
    width: 100%;
    min-height: 35px;
    padding: 0 10px;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    color: var(--ink-2);
    font-weight: 550;
    text-align: start;
  }
  .name:hover {
    background: var(--hover);
    color: var(--ink);
  }
  .name > :global(.tick.open) {
    opacity: 0.55;
  }
  .name > :global(.tick.yes) {
    background: var(--accent-soft);
    color: var(--accent);
  }
</style>
