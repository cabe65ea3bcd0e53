<!-- Indicates that a laptop is sharing with browsers, and opens the list of links. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { visitorCount } from '../../state/notes/shares-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';

  const { shares } = useApp();
</script>

{#if shares.all.length > 0}
  <button
    type="button"
    class="button quiet"
    data-testid="nav-shares"
    onclick={() => (shares.page = { type: 'overview' })}
  >
    <Icon name="phone" />
    <span class="one-line">{i18n.messages.sharing.running(shares.all.length, visitorCount(shares.all))}</span>
  </button>
{/if}

<style>
  button.button {
    justify-content: start;
    width: 100%;
    padding-inline: 8px;
    color: var(--accent);
    font-size: 12.5px;
  }
</style>
