<script lang="ts">
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import Fold from './Fold.svelte';

  let { laptopName }: { laptopName: string } = $props();
  const app = useApp();
  const words = $derived(i18n.messages.welcome.create);
  const start = new Action();
  let clusterName = $state('');

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void start.run(() =>
      app.connection.call('create', { clusterName: clusterName.trim(), votes: 'keep', name: laptopName }),
    );
  }
</script>

<Fold icon="plus" title={words.title} hint={words.term} testId="start-group">
  <form class="line" onsubmit={submit}>
    <input
      class="input"
      maxlength="80"
      autocomplete="off"
      aria-label={words.name}
      placeholder={words.namePlaceholder}
      data-testid="create-cluster-name"
      bind:value={clusterName}
    />
    <button
      class="button primary large"
      disabled={laptopName === '' || start.busy || clusterName.trim() === ''}
      data-testid="create-button">{start.busy ? words.busy : words.action}</button
    >
  </form>
  {#if start.failure !== null}<p class="error" role="alert">{i18n.messages.failures[start.failure]}</p>{/if}
</Fold>

<style>
  .line {
    display: flex;
    gap: 8px;
  }
</style>
