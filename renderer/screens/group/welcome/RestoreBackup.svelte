<script lang="ts">
  import BackupProgress from '../../backups/BackupProgress.svelte';
  import Icon from '../../../ui/Icon.svelte';
  import RestoreDialog from '../../backups/RestoreDialog.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import type { ChosenBackup } from '../../../state/files/opened-files-state.svelte.ts';
  import UpdateOffer from '../../shared/UpdateOffer.svelte';

  let { laptopName }: { laptopName: string } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const choosing = new Action();
  let chosen = $state.raw<ChosenBackup | null>(null);

  function choose(): void {
    void choosing.run(async () => {
      const file = await app.shell.chooseFile({ purpose: 'open-backup', name: '' });
      if (file === null) return;
      const backup = await app.backupKeys.inspect(file.ticket);
      chosen = backup && { ticket: file.ticket, backup };
    });
  }
</script>

<button
  type="button"
  class="row-button"
  disabled={laptopName === '' || choosing.busy}
  data-testid="restore-backup"
  onclick={choose}
>
  <Icon name="box" />{t.welcome.backup}
</button>
<Failure of={choosing} testId="restore-error" />
<UpdateOffer after={choosing.failure} />
{#if chosen === null}
  <BackupProgress />
{:else}
  <RestoreDialog file={chosen} {laptopName} onclose={() => (chosen = null)} />
{/if}
