<!-- Creates the private notes, or restores those that were copied from another laptop. -->
<script lang="ts">
  import type { Phase } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { preparePrivateNotes } from '../../../state/group/private-notes.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import Details from '../../../ui/Details.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import { watch } from '../../../ui/watch.svelte.ts';

  let { phase }: { phase: Phase } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.groups);
  const creating = new Action();
  const restoring = new Action();
  const isEmpty = $derived(phase.type === 'alone');

  const create = (): void => void creating.run(() => preparePrivateNotes(app.connection, words.private));
  const restore = (): void =>
    void restoring.run(() => app.connection.call('backup.restoreCopied', { clusterName: words.private }));

  watch(
    () => isEmpty,
    () => {
      // A restore passes through the same phase.
      if (isEmpty && !restoring.busy) create();
    },
  );
</script>

{#if phase.type === 'copied'}
  <section data-testid="private-copied">
    <h1 class="title">{words.copied.title}</h1>
    <p class="lead">{words.copied.text}</p>
    <Failure of={restoring} />
    <div class="actions">
      <button
        type="button"
        class="button primary large"
        disabled={restoring.busy}
        data-testid="restore-private"
        onclick={restore}
      >
        {words.copied.restore}
      </button>
      {#if restoring.failure !== null}
        <button
          type="button"
          class="button large"
          onclick={() => void app.toast.catching(() => app.connection.call('dismiss', {}))}
        >
          {words.copied.startEmpty}
        </button>
      {/if}
    </div>
    <Details><p class="path">{t.welcome.copied.keptIn} {phase.keptIn}</p></Details>
  </section>
{:else}
  <h1 class="visually-hidden">{words.private}</h1>
  {#if creating.failure === null}
    <Spinner label={t.app.loadingShort} />
  {:else}
    <Failure of={creating} />
    <div class="actions"><button type="button" class="button" onclick={create}>{t.app.tryAgain}</button></div>
  {/if}
{/if}

<style>
  .lead {
    margin-top: 8px;
  }
  .actions {
    display: flex;
    gap: 8px;
    margin: 28px 0;
  }
  .path {
    overflow-wrap: anywhere;
    user-select: text;
  }
</style>
