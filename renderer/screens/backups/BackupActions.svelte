<!-- Saves a backup, imports from one, and exports text files. -->
<script lang="ts">
  import type { Results } from '../../../src/api/contract.ts';
  import { MemberError } from '../../client/rpc.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { backupName } from './backup-name.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { ChosenBackup } from '../../state/files/opened-files-state.svelte.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import ExportButton from '../files/export/ExportButton.svelte';
  import BackupProgress from './BackupProgress.svelte';
  import OpenedBackup from './OpenedBackup.svelte';
  import UpdateOffer from '../shared/UpdateOffer.svelte';

  type Done =
    | { readonly type: 'saved'; readonly name: string; readonly result: Results['backup.save'] }
    | { readonly type: 'imported' | 'exported'; readonly text: string };

  interface Props {
    clusterName: string;
    /** False for read-only notes. They get an export button here instead, because their screens have no other. */
    canImport: boolean;
    /** The ID of an archived copy. Defaults to the current group's notes. */
    copy?: string;
  }
  let { clusterName, canImport, copy }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const of = $derived(copy === undefined ? {} : { copy });
  const work = new Action();
  let done = $state.raw<Done | null>(null);
  /** The backup chosen for import. */
  let chosen = $state.raw<ChosenBackup | null>(null);
  /** An existing file at the chosen path, while the user decides whether to rename it. */
  let inTheWay = $state.raw<{ readonly path: string; readonly name: string } | null>(null);

  /** Asks for a file or folder, and passes it on. */
  function withFile(
    purpose: 'save-backup' | 'open-backup',
    then: (ticket: string, name: string) => Promise<void>,
  ): void {
    done = null;
    void work.run(async () => {
      const file = await app.shell.chooseFile({ purpose, name: backupName(clusterName, new Date()) });
      if (file !== null) await then(file.ticket, file.name);
    });
  }

  async function saveAs(path: string, name: string, setAside = false): Promise<void> {
    try {
      const result = await app.connection.call('backup.save', { path, setAside, ...of });
      done = { type: 'saved', name, result };
      inTheWay = null;
    } catch (error) {
      const code = error instanceof MemberError ? error.code : null;
      // The file was saved, so nothing is in its way any more.
      if (code === 'backup-incomplete') inTheWay = null;
      if (code !== 'backup-in-the-way') throw error;
      inTheWay = { path, name };
    }
  }

  const save = (): void => withFile('save-backup', saveAs);
  const choose = (): void =>
    withFile('open-backup', async (ticket) => {
      const backup = await app.backupKeys.inspect(ticket);
      chosen = backup && { ticket, backup };
    });

  function words(what: Done): string {
    switch (what.type) {
      case 'saved': {
        const { notes, waiting, missingImages, keptAs, isEncrypted } = what.result;
        const missing = missingImages > 0 ? ` ${t.images.notInBackup(missingImages)}` : '';
        const kept = keptAs === undefined ? '' : ` ${t.backup.setAside.done(keptAs.replace(/^.*[/\\]/, ''))}`;
        const encrypted = isEncrypted ? ` ${t.backupKeys.manualIsEncrypted}` : '';
        const saved = t.backup.saved(what.name, notes) + encrypted + kept + missing;
        if (waiting === 0) return saved;
        return `${saved} ${copy === undefined ? t.backup.savedWaiting : t.copies.savedWaiting(waiting)}`;
      }
      case 'imported':
      case 'exported':
        return what.text;
    }
  }
</script>

<div class="actions">
  <button type="button" class="button" disabled={work.busy} data-testid="save-backup" onclick={save}>
    {t.backup.save}
  </button>
  {#if canImport}
    <button type="button" class="button" disabled={work.busy} data-testid="import-backup" onclick={choose}>
      {t.backup.import}
    </button>
  {:else}
    <ExportButton
      {copy}
      action={work}
      onoutcome={(text: string | null) => (done = text === null ? null : { type: 'exported', text })}
    />
  {/if}
</div>
{#if chosen === null}<BackupProgress />{/if}
<div class="outcome" role="status" data-testid="backup-outcome">
  {#if work.failure !== null}
    <span class="error">{t.failures[work.failure]}</span> <UpdateOffer after={work.failure} />
  {:else if done !== null}
    {words(done)}
  {/if}
</div>

{#if inTheWay !== null}
  {const { path, name } = $derived(inTheWay)}
  <ConfirmDialog
    title={t.backup.setAside.title}
    confirmLabel={t.backup.setAside.confirm}
    action={work}
    danger={false}
    onconfirm={() => void work.run(() => saveAs(path, name, true))}
    onclose={() => (inTheWay = null)}
  >
    <p>{t.failures['backup-in-the-way']} {t.backup.setAside.text(name)}</p>
  </ConfirmDialog>
{/if}

{#if chosen !== null && app.member.status !== null}
  <OpenedBackup
    file={chosen}
    status={app.member.status}
    ondone={(text: string) => (done = { type: 'imported', text })}
    onclose={() => (chosen = null)}
  />
{/if}

<style>
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .outcome {
    overflow-wrap: anywhere;
  }
  .outcome:empty {
    display: none;
  }
</style>
