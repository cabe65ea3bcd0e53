<!-- Says whether automatic backups are encrypted, and shows their key or offers one. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import { closeDialog } from '../../../ui/dialogs/close-dialog.ts';
  import type { BackupChoice } from '../backup-choice.svelte.ts';
  import BackupKey from './BackupKey.svelte';

  let { choice }: { choice: BackupChoice } = $props();
  const { settings, shell } = useApp();
  const t = $derived(i18n.messages.backupKeys);
  const { folder, encryption, hasKey } = $derived(settings.backups);
  let shownKey = $state<string | null>(null);

  async function showKey(): Promise<void> {
    shownKey = await shell.backupKey();
  }

  function replaceKey(): void {
    shownKey = null;
    void choice.encrypt();
  }
</script>

<div class="encryption" data-testid="backup-encryption">
  {#if encryption === 'inherited' && folder !== null}
    <span>{t.paused} {t.pausedText}</span>
    <button type="button" class="button" onclick={replaceKey}>{t.replace}</button>
  {:else if hasKey}
    <span>{t.isEncrypted}</span>
  {:else}
    <span>{t.isReadable}</span>
    <button type="button" class="button" data-testid="encrypt-backups" onclick={() => void choice.encrypt()}>
      {t.offerAction}
    </button>
  {/if}
  {#if hasKey}
    <button type="button" class="button" data-testid="show-backup-key" onclick={() => void showKey()}>{t.show}</button>
  {/if}
</div>

{#if shownKey !== null}
  <Dialog title={t.title} onclose={() => (shownKey = null)}>
    <div class="words">
      <p>{t.keepElsewhere}</p>
      <BackupKey backupKey={shownKey} {folder} />
      {#if folder !== null}
        <p><button type="button" class="link" data-testid="replace-key" onclick={replaceKey}>{t.replace}</button></p>
      {/if}
    </div>
    <div class="actions">
      <button type="button" class="button primary" onclick={closeDialog}>{i18n.messages.app.close}</button>
    </div>
  </Dialog>
{/if}

<style>
  .encryption {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 4px 12px;
    color: var(--ink-2);
  }
</style>
