<!-- Asks whether to start a new group with the notes of a backup. -->
<script lang="ts">
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import type { ChosenBackup } from '../../../state/files/opened-files-state.svelte.ts';
  import BackupFacts from './BackupFacts.svelte';
  import BackupProgress from './BackupProgress.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';

  let { file, laptopName, onclose }: { file: ChosenBackup; laptopName: string; onclose: () => void } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.backup);
  const restoring = new Action();
  // svelte-ignore state_referenced_locally
  let clusterName = $state(file.backup.clusterName);

  async function restore(): Promise<void> {
    const isDone = await restoring.run(async () => {
      const params = { path: file.ticket, clusterName: clusterName.trim(), name: laptopName };
      await app.connection.call('backup.restore', params);
      app.show('notes');
    });
    if (isDone) onclose();
  }
</script>

<ConfirmDialog
  title={t.restoreAsk(file.backup.clusterName)}
  confirmLabel={t.restoreAction}
  action={restoring}
  danger={false}
  disabled={clusterName.trim() === ''}
  onconfirm={() => void restore()}
  {onclose}
>
  <BackupFacts backup={file.backup} />
  <p>{t.restoreText}</p>
  <div class="field">
    <label for="restored-name">{t.restoreName}</label>
    <input
      id="restored-name"
      class="input"
      maxlength="80"
      autocomplete="off"
      data-testid="restored-name"
      bind:value={clusterName}
    />
  </div>
  <BackupProgress />
</ConfirmDialog>
