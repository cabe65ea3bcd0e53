<!-- A card below a note's text that asks for a decision about sharing it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  let { testId, children, buttons }: { testId: string; children: Snippet; buttons: Snippet } = $props();
</script>

<div class="card" data-testid={testId}>
  <div class="words">{@render children()}</div>
  <div class="buttons">{@render buttons()}</div>
</div>

<style>
  .card {
    margin-block: 12px;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 16px;
    padding: 8px 14px;
    border-radius: 14px;
    background: var(--raised);
    box-shadow: var(--float);
    color: var(--ink-2);
  }
  .words {
    flex: 1 1 300px;
    min-width: 0;
  }
  .words :global(b) {
    color: var(--ink);
    font-weight: 600;
  }
  .buttons {
    display: flex;
    gap: 8px;
  }
</style>
