<script lang="ts">
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import Failure from '../../../ui/feedback/Failure.svelte';

  let { laptopName, isMain, isOpen = $bindable() }: { laptopName: string; isMain: boolean; isOpen: boolean } = $props();
  const app = useApp();
  const words = $derived(i18n.messages.welcome.create);
  const start = new Action();
  let field: HTMLInputElement;
  let clusterName = $state('');

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void start.run(() => app.connection.call('create', { clusterName: clusterName.trim(), name: laptopName }));
  }
</script>

<details bind:open={isOpen} data-testid="start-group" ontoggle={() => field.focus()}>
  <summary>
    <span class={['button large', { primary: isMain && !isOpen }]}><Icon name="plus" />{words.title}</span>
    <span class="hint">{words.term}</span>
  </summary>
  <form class="line" onsubmit={submit}>
    <input
      bind:this={field}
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
      data-testid="create-button"
    >
      {start.busy ? words.busy : words.action}
    </button>
  </form>
  <Failure of={start} />
</details>

<style>
  summary {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    width: fit-content;
    border-radius: 10px;
    cursor: pointer;
  }
  .line {
    margin-top: 12px;
    display: flex;
    gap: 8px;
  }
</style>
