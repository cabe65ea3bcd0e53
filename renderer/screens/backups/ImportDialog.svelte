<!-- Lists the notes of a backup that are missing or different, and imports the chosen ones into the current group. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import type { BackupNoteLine } from '../../../src/api/import-export/backups.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { ChosenBackup } from '../../state/files/opened-files-state.svelte.ts';
  import { whatStaysBehind } from '../../state/notes/stays-behind.ts';
  import NeedsMajority from '../shared/NeedsMajority.svelte';
  import BackupGaps from './BackupGaps.svelte';
  import BackupNotes from './BackupNotes.svelte';
  import BackupProgress from './BackupProgress.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';

  interface Props {
    file: ChosenBackup;
    clusterName: string;
    /** Called with a summary of the result. */
    ondone: (text: string) => void;
    onclose: () => void;
  }
  let { file, clusterName, ondone, onclose }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages.backup);
  const work = new Action();
  const picked = new SvelteSet<string>();
  let notes = $state.raw<readonly BackupNoteLine[] | null>(null);
  let wantsHistory = $state(false);
  const history = $derived(wantsHistory && app.member.hasMajority);

  onMount(() => void work.run(compare));

  async function compare(): Promise<void> {
    ({ notes, history: wantsHistory } = await app.connection.call('backup.compare', {
      path: file.ticket,
      mark: t.mark,
    }));
    // Most notes that differ have simply been edited since, so nobody wants an old copy of each.
    for (const { note, differsFrom, isErased } of notes) if (differsFrom === null && !isErased) picked.add(note);
  }

  async function importNotes(): Promise<void> {
    const chosen = { path: file.ticket, notes: [...picked] };
    if (!(await app.shares.allows({ type: 'import-backup', ...chosen }))) return;
    const { imported, skipped } = await app.connection.call('backup.import', { ...chosen, history, mark: t.mark });
    ondone(skipped === 0 ? t.imported(imported) : `${t.imported(imported)} ${t.skipped(skipped)}`);
    onclose();
  }

  const step = $derived.by(() => {
    const { app: words } = i18n.messages;
    if (notes === null) return { label: work.failure === null ? t.importAction(0) : words.tryAgain, run: compare };
    if (notes.length === 0) return { label: words.close, run: () => Promise.resolve(onclose()) };
    return { label: t.importAction(picked.size), run: importNotes };
  });
</script>

<ConfirmDialog
  title={t.importTitle(file.backup.clusterName)}
  confirmLabel={step.label}
  cancelLabel={notes?.length === 0 ? null : i18n.messages.app.cancel}
  action={work}
  danger={false}
  isWide={notes !== null && notes.length > 0}
  disabled={notes !== null && notes.length > 0 && picked.size === 0}
  onconfirm={() => void work.run(step.run)}
  {onclose}
>
  <p data-testid="backup-facts">
    {t.origin(t.notes(file.backup.notes), i18n.time(file.backup.savedAtMs), file.backup.savedBy)}
  </p>
  <BackupGaps incompleteNotes={file.backup.incompleteNotes} missing={file.backup.missing} />
  {#if notes?.length === 0}
    <p data-testid="nothing-to-import">{t.nothingToImport}</p>
  {:else if notes !== null}
    <BackupNotes ticket={file.ticket} {notes} {picked} />
    <label>
      <input
        type="checkbox"
        class="tick-box"
        data-testid="include-history"
        disabled={!app.member.hasMajority}
        bind:checked={() => history, (isChecked) => (wantsHistory = isChecked)}
      />
      <span>{t.history} <span class="hint">{t.historyHint}</span></span>
    </label>
    <NeedsMajority subject="history" />
    <p>
      {#if !app.groups.isPrivate}{t.importAudience(clusterName, history)}{/if}
      {t.addsNotes}
      {whatStaysBehind(history ? 'import' : 'plainImport')}
    </p>
  {/if}
  <BackupProgress />
</ConfirmDialog>

<style>
  label {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 32px;
    color: var(--ink);
    cursor: pointer;
  }
  .hint {
    display: block;
  }
</style>
