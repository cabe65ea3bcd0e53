<!-- A page with a large title and a sentence. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  let { title, text, testId, children }: { title: string; text: string; testId: string; children: Snippet } = $props();
</script>

<div class="greeting" data-testid={testId}>
  <div class="column">
    <p class="brand">Raftpad</p>
    <div class="words" role="status">
      <h1 class="title">{title}</h1>
      <p class="lead">{text}</p>
    </div>
    {@render children()}
  </div>
</div>

<style>
  .greeting {
    padding: max(24px, 10vh) 24px 24px;
    overflow-y: auto;
  }
  .column,
  .words {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .column {
    gap: 24px;
    max-width: 420px;
    margin-inline: auto;
  }
  .words {
    gap: 10px;
  }
  .brand {
    display: flex;
    align-items: center;
    gap: 8px;
    color: var(--ink-2);
    font-weight: 600;
  }
  .brand::before {
    content: '';
    width: 32px;
    height: 32px;
    background: url('../../../build/icons/icon.svg') center / contain;
  }
</style>
