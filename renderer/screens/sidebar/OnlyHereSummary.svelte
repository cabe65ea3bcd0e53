<!-- Completes the list of what only this laptop has, which cannot show deleted notes. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { countDeletionsOnlyHere } from '../../../src/api/notes/holders.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';

  let { isListEmpty }: { isListEmpty: boolean } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.alone);
  const deletions = $derived.by(() => {
    const bin = app.bin.answer;
    const { status } = app.member;
    return bin === null || status === null ? null : countDeletionsOnlyHere(bin.notes, status);
  });

  onMount(() => void app.bin.load());
</script>

{#if deletions !== null && deletions > 0}
  <div data-testid="only-here-deletions">
    <p class="hint">{t.deletionsOnlyHere(deletions)}</p>
    <button type="button" class="link" onclick={() => app.navigation.show('bin')}>{t.openBin}</button>
  </div>
{:else if deletions === 0 && isListEmpty}
  <div><p class="hint" data-testid="notes-empty">{t.nothingOnlyHere}</p></div>
{/if}

<style>
  div {
    display: grid;
    gap: 8px;
    justify-items: start;
    padding: 12px 8px;
  }
</style>
