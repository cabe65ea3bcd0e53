<!-- An observer cannot recover the group, but can start a new one with this laptop's notes. -->
<script lang="ts">
  import type { ClusterStatus } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';

  let { cluster }: { cluster: ClusterStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.observers.own);
  const starting = new Action();
  const inputId = $props.id();
  let isAsked = $state(false);
  let clusterName = $state('');

  function ask(): void {
    starting.clear();
    clusterName = cluster.name;
    isAsked = true;
  }

  async function start(): Promise<void> {
    await starting.run(async () => {
      await app.connection.call('backup.startAnew', { clusterName: clusterName.trim() });
      app.navigation.show('notes');
    });
  }
</script>

<button type="button" class="button" data-testid="own-group-button" onclick={ask}>{t.ask}</button>

{#if isAsked}
  <ConfirmDialog
    title={t.title(cluster.name)}
    confirmLabel={t.action}
    action={starting}
    danger={false}
    disabled={clusterName.trim() === ''}
    onconfirm={() => void start()}
    onclose={() => (isAsked = false)}
  >
    <p>{t.leaves(cluster.name)}</p>
    <div class="field">
      <label for={inputId}>{t.name}</label>
      <input id={inputId} class="input" maxlength="80" data-testid="own-group-name" bind:value={clusterName} />
    </div>
  </ConfirmDialog>
{/if}
