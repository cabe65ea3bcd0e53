<!-- The button that starts the guided restore, by asking for the backup folder. -->
<script lang="ts">
  import type { Results } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import UpdateOffer from '../shared/UpdateOffer.svelte';
  import { whyNothingToRestore } from './restore-choices.ts';

  /** `isRow` is for the welcome screen. */
  let { isRow = false }: { isRow?: boolean } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const choosing = new Action();
  let chosen = $state.raw<{ readonly ticket: string; readonly found: Results['backup.scan'] } | null>(null);
  let isScanning = $state(false);
  const isEmpty = $derived(chosen?.found.laptops.length === 0);
  const isResumable = $derived(app.restore.unfinished.length > 0);

  async function choose(): Promise<void> {
    chosen = null;
    const folder = await app.shell.chooseFile({ purpose: 'open-backup-folder', name: '' });
    if (folder !== null) await scan(folder.ticket);
  }

  async function scan(ticket: string): Promise<void> {
    isScanning = true;
    const found = await app.backupKeys.scan(ticket).finally(() => (isScanning = false));
    if (found !== null) chosen = { ticket, found };
  }
</script>

{#if isResumable}
  <button
    type="button"
    class={isRow ? 'row-button' : 'button'}
    data-testid="resume-restore"
    onclick={() => void app.restore.showSteps()}
  >
    {#if isRow}<Icon name="forward" />{/if}{t.restore.resume}
  </button>
{/if}
<button
  type="button"
  class={isRow ? 'row-button' : 'button'}
  disabled={choosing.busy}
  data-testid="restore-folder"
  onclick={() => void choosing.run(choose)}
>
  {#if isRow}<Icon name="history" />{/if}{isScanning ? t.restore.scanning : t.restore.fromFolder}
</button>
{#if choosing.failure !== null}
  <p class="error" role="alert" data-testid="restore-folder-error">{t.failures[choosing.failure]}</p>
  <UpdateOffer after={choosing.failure} />
{:else if chosen !== null && isEmpty}
  <p class="error" role="alert" data-testid="restore-folder-error">
    {whyNothingToRestore(chosen.found)}
  </p>
{:else if chosen !== null}
  {const { ticket, found } = $derived(chosen)}
  {#await import('./FolderDialog.svelte') then { default: FolderDialog }}
    <FolderDialog
      {ticket}
      {found}
      onunlock={() => void choosing.run(() => scan(ticket))}
      onclose={() => (chosen = null)}
    />
  {/await}
{/if}

<style>
  p {
    flex-basis: 100%;
  }
</style>
