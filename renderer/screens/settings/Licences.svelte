<script lang="ts">
  import Icon from '../../ui/Icon.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import { closeDialog } from '../../ui/dialogs/close-dialog.ts';

  let { onclose }: { onclose: () => void } = $props();
  const licences = useApp().shell.licences();
  const t = $derived(i18n.messages);
</script>

<Dialog title={t.licences.title} class="licences-dialog" {onclose}>
  <div class="words">
    <p>{t.licences.intro}</p>
    <div class="packages">
      {#await licences}
        <Spinner label={t.app.loadingShort} />
      {:then packages}
        {#each packages as { name, version, identifier, text } (`${name}@${version}`)}
          <details class="fold" data-testid="licence">
            <summary>
              {name} <span class="hint">{version}</span><span class="hint kind">{identifier}</span><Icon
                name="turn"
                size={16}
              />
            </summary>
            <p class="text" lang="en">{text}</p>
          </details>
        {/each}
      {:catch}
        <p class="error" role="alert">{t.licences.failed}</p>
      {/await}
    </div>
  </div>
  <div class="actions">
    <button type="button" class="button" onclick={closeDialog}>{t.app.close}</button>
  </div>
</Dialog>

<style>
  :global(.licences-dialog) {
    width: min(640px, calc(100vw - 48px));
  }
  .packages {
    height: 52vh;
    margin: 0 -10px;
    padding: 4px 10px;
    overflow-y: auto;
    border-block: 1px solid var(--hair);
  }
  .fold > summary {
    min-height: 34px;
    font-size: var(--text-ui);
    outline-offset: -2px;
  }
  .hint {
    font-weight: 400;
  }
  .kind {
    flex: 1;
    text-align: end;
  }
  .text {
    padding: 4px 10px 14px;
    font-size: var(--text-hint);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
