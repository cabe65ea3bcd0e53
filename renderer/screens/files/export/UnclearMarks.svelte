<!-- Warns that an export may contain text that was meant as a remark, and names the lines. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import type { UnclearNote } from './exporting.ts';

  let { warning, notes }: { warning: string; notes: readonly UnclearNote[] } = $props();
  const t = $derived(i18n.messages.files.unclear);
</script>

<div role="alert" data-testid="unclear-warning">
  <p>{warning}</p>
  {#if notes.length > 0}
    <ul>
      {#each notes as { note, title, line } (note)}<li>{t.place(title, line)}</li>{/each}
    </ul>
  {/if}
</div>

<style>
  div {
    margin-block: 12px;
    padding: 12px;
    border-radius: var(--radius-small);
    background: var(--warn-soft);
    color: var(--ink);
  }
  ul {
    margin-block: 8px 0;
    padding-inline-start: 20px;
    overflow-wrap: anywhere;
  }
</style>
