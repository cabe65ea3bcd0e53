<!-- Shows a deleted note without restoring it. Closes when the note leaves the bin. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { closeDialog } from '../../ui/dialogs/close-dialog.ts';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { Query } from '../../ui/query.svelte.ts';
  import Failure from '../../ui/feedback/Failure.svelte';
  import { command } from '../commands/commands.ts';
  import VersionText from '../notes/history/VersionText.svelte';
  import { deletionSentence } from './deletion-sentence.ts';

  let { note }: { note: string } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const content = new Query(() => app.connection.call('bin.read', { note }));
  const line = $derived(app.bin.find(note));
  const title = $derived(line?.title || t.notes.untitled);
  const erase = $derived(command(app, 'erase', { notes: [note] }));
  let isListLoaded = $state(false);

  onMount(async () => {
    await Promise.all([app.bin.load(), content.load()]);
    isListLoaded = true;
  });

  $effect(() => {
    if (isListLoaded && line === undefined) close();
  });

  function close(): void {
    app.bin.previewed = null;
  }

  function restore(): void {
    void app.deletion.restoreAndOpen(note);
    close();
  }
</script>

<Dialog {title} hidesTitle class="bin-preview" data-testid="bin-preview" onclose={close}>
  {#if line !== undefined}<p class="hint">{deletionSentence(line, app.member)}</p>{/if}
  <div class="text">
    {#if content.answer !== null}
      {const { text } = $derived(content.answer)}
      <VersionText {note} {title} shown={{ text, other: text }} />
    {:else if content.failure !== null}
      <Failure of={content} />
    {:else}
      <Spinner label={t.app.loadingShort} />
    {/if}
  </div>
  <div class="actions">
    {#if app.deletion.canErase}
      <button type="button" class="button danger" data-testid="erase-previewed" onclick={erase.run}>
        {erase.label}
      </button>
    {/if}
    <button type="button" class="button" data-testid="cancel-button" onclick={closeDialog}>{t.app.close}</button>
    <button type="button" class="button primary" data-testid="restore-previewed" onclick={restore}>
      {t.bin.restore}
    </button>
  </div>
</Dialog>

<style>
  :global(dialog.bin-preview) {
    width: min(724px, calc(100vw - 48px));
  }
  .text {
    margin: 8px -4px 14px;
  }
  .text :global(.sheet) {
    max-height: calc(100vh - 190px);
    padding: 4px;
    overflow-y: auto;
  }
  .danger {
    margin-inline-end: auto;
  }
</style>
