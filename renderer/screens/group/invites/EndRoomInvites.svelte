<!-- Offers, next to a removal, to end the invites with which the removed person could come straight back. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  let { invites, isChosen = $bindable() }: { invites: number; isChosen: boolean } = $props();
  const words = $derived(i18n.messages.access);
</script>

{#if invites > 0}
  <label>
    <input type="checkbox" bind:checked={isChosen} data-testid="end-room-invites" />
    <b>{words.endInvites(invites)}</b>
    <span class="hint">{words.endInvitesHint}</span>
  </label>
{/if}

<style>
  label {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 2px 8px;
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  .hint {
    grid-column: 2;
  }
</style>
