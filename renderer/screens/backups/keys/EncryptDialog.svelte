<!-- Has the user save a backup key before anything is backed up, or choose readable backups. -->
<script lang="ts">
  import { keyEndingLength } from '../../../../src/api/import-export/backup-key.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import type { ProposalQuestion } from '../../../state/files/backup-keys-state.svelte.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import BackupKey from './BackupKey.svelte';

  let { proposal }: { proposal: ProposalQuestion } = $props();
  const { shell, settings } = useApp();
  const t = $derived(i18n.messages.backupKeys);
  const replacesKey = $derived(proposal.isNew && ['on', 'inherited'].includes(settings.backups.encryption));
  const saving = new Action();
  let ending = $state('');
  let isWrong = $state(false);
  let field = $state<HTMLInputElement>();

  function confirm(typed: string | null): void {
    void saving.run(async () => {
      if (await shell.confirmBackups({ ending: typed })) return proposal.close(true);
      isWrong = true;
      field?.select();
    });
  }
</script>

<ConfirmDialog
  title={proposal.isNew ? t.saveNewTitle : t.saveTitle}
  confirmLabel={t.encrypt}
  action={saving}
  danger={false}
  onconfirm={() => confirm(ending)}
  onclose={() => proposal.close(false)}
>
  <p>{proposal.isAfterRestore ? `${t.afterRestore} ${t.keepElsewhere}` : t.keepElsewhere}</p>
  {#if replacesKey}<p>{t.keepEarlierKey}</p>{/if}
  <BackupKey backupKey={proposal.key} folder={proposal.folder} />
  <div class="field">
    <label for="key-ending">{t.ending}</label>
    <input
      id="key-ending"
      class="input"
      maxlength={2 * keyEndingLength}
      autocomplete="off"
      spellcheck="false"
      aria-invalid={isWrong}
      data-testid="key-ending"
      bind:this={field}
      bind:value={ending}
      oninput={() => (isWrong = false)}
    />
    {#if isWrong}<p class="error" role="alert">{t.wrongEnding}</p>{/if}
  </div>
  <p>
    <button type="button" class="link" disabled={saving.busy} data-testid="keep-readable" onclick={() => confirm(null)}>
      {t.keepReadable}
    </button>
  </p>
</ConfirmDialog>

<style>
  input {
    width: 14ch;
    font-family: var(--mono);
    text-transform: uppercase;
  }
</style>
