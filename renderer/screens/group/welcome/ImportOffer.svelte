<!-- Offers to import notes when there are none yet. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { command, importCommands } from '../../commands/commands.ts';

  const app = useApp();
</script>

<div data-testid="import-offer">
  <p>{i18n.messages.files.importOffer}</p>
  {#each importCommands as id (id)}
    {const { icon, label, run } = $derived(command(app, id))}
    <button type="button" class="button" onclick={run}><Icon name={icon} />{label}</button>
  {/each}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin-top: 24px;
  }
  p {
    width: 100%;
    color: var(--ink-2);
  }
</style>
