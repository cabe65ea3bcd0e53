<!-- A folder that Raftpad keeps writing to, and its status. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  let { folder, testId, children }: { folder: string; testId?: string; children: Snippet } = $props();
</script>

<div class="card" data-testid={testId}>
  <code>{folder}</code>
  {@render children()}
</div>

<style>
  .card {
    display: grid;
    gap: 8px;
  }
  code {
    font: 12.5px var(--mono);
    overflow-wrap: anywhere;
  }
</style>
