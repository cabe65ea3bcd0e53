<!-- Leads from the bar of a note to the changes of others, if it has any. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { changedSinceSeen } from './last-seen.svelte.ts';

  let { note, isNarrow }: { note: string; isNarrow: boolean } = $props();
  const app = useApp();
  const label = $derived(i18n.messages.history.sinceSeen);
  const seen = $derived(changedSinceSeen.get(note));

  function show(): void {
    seen?.show();
    app.notes.toggleHistory(true);
  }
</script>

{#if seen !== undefined}
  <button type="button" class="button quiet" aria-label={label} title={label} data-testid="since-seen" onclick={show}>
    {#if isNarrow}<Icon name="follow" />{:else}{label}{/if}
  </button>
{/if}

<style>
  .button.quiet {
    padding-inline: 8px;
    color: var(--accent);
    font-size: inherit;
  }
</style>
