<!-- Imports a folder, a ZIP file or a Word file: the preview, the progress below the notes, and then the report. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { ImportReport, Params } from '../../../../src/api/contract.ts';
  import type { ChosenFile } from '../../../../src/api/shell/shell.ts';
  import { closeDialog } from '../../../ui/dialogs/close-dialog.ts';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import ImportLists from './ImportLists.svelte';
  import ImportPreview from './ImportPreview.svelte';

  let { source, onclose }: { source: ChosenFile; onclose: () => void } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const importing = new Action();
  const stopping = new Action();
  const work = $derived(app.member.status?.backup?.type === 'importing' ? app.member.status.backup : null);
  let step = $state<'preview' | 'progress' | 'report'>('preview');
  let report = $state.raw<ImportReport | null>(null);
  const isComplete = $derived(importing.failure === null && report?.cancelled !== true);
  let choices: Pick<Params<'notes.import'>, 'folderTags' | 'encoding'> = {};
  /** Whether the user has resumed working, in which case the report must not steal focus. */
  let isWorking = false;
  let isReplaced = false;

  async function run(): Promise<void> {
    const params = { path: source.ticket, mark: t.backup.mark, ...choices };
    const earlier = report?.imported ?? [];
    step = 'progress';
    isWorking = false;
    app.files.runningImports += 1;
    await importing.run(async () => {
      const next = await app.connection.call('notes.import', params);
      const skipped = Math.max(0, next.skipped - earlier.length);
      // The retry reread the notes that were already imported, so the new report includes their files and remarks.
      report = { ...next, imported: [...earlier, ...next.imported].sort(), skipped };
    });
    app.files.runningImports -= 1;
    finish();
  }

  function finish(): void {
    if (isReplaced) app.toast.show(heading());
    else if (!isWorking) step = 'report';
  }

  function stop(): void {
    isWorking = false;
    void stopping.run(() => app.connection.call('notes.cancelImport', {}));
  }

  function heading(): string {
    const { files } = i18n.messages;
    if (importing.busy) return files.importing(source.name);
    return report === null || importing.failure !== null
      ? files.importStopped
      : files.imported(report.imported.length, report.images, report.files);
  }

  onDestroy(() => (isReplaced = true));
</script>

<svelte:window onkeydowncapture={() => (isWorking = true)} onpointerdowncapture={() => (isWorking = true)} />

{#if step === 'preview'}
  <ImportPreview
    {source}
    {onclose}
    onconfirm={(chosen: typeof choices) => {
      choices = chosen;
      void run();
    }}
  />
{:else if step === 'progress'}
  <section data-testid="import-progress" aria-label={t.files.title}>
    <div>
      <b role="status">{heading()}</b>
      {#if importing.busy}
        {#if work === null || work.total === 0}
          <Spinner label={t.app.loadingShort} />
        {:else}
          <progress aria-label={heading()} max={work.total} value={work.done}></progress>
          <span class="hint">{t.backup.importing(work.done, work.total)}</span>
        {/if}
      {/if}
    </div>
    <button type="button" class="button" onclick={() => (importing.busy ? stop() : (step = 'report'))}>
      {importing.busy ? t.files.stop : t.files.showReport}
    </button>
  </section>
{:else}
  <Dialog title={heading()} class="import-dialog" data-testid="import-report" {onclose}>
    <div class="words">
      {#if importing.failure !== null}
        <Failure of={importing} />
        <p>{t.files.importAgain}</p>
      {:else if report !== null}
        {#if report.cancelled}<p>{t.files.importCancelled}</p>{/if}
        {#if report.skipped > 0}<p>{t.backup.skipped(report.skipped)}</p>{/if}
        {#if report.waiting !== undefined && !app.member.hasMajority}
          <p data-testid="import-waits">{t.alone.importWaits(report.waiting)}</p>
        {/if}
        <ImportLists label={t.files.newNotes} titles={report.imported} remarks={report.remarks} />
        {#if report.omittedRemarks > 0}<p class="hint">{t.files.omitted(report.omittedRemarks)}</p>{/if}
      {/if}
    </div>
    <div class="actions">
      <button type="button" class={['button', { primary: isComplete }]} onclick={closeDialog}>{t.app.close}</button>
      {#if !isComplete}
        <button type="button" class="button primary" onclick={() => void run()}>
          {importing.failure === null ? t.files.continue : t.app.tryAgain}
        </button>
      {/if}
    </div>
  </Dialog>
{/if}

<style>
  :global(.import-dialog) {
    width: min(540px, 100vw - 48px);
  }
  section {
    display: flex;
    flex: none;
    align-items: center;
    gap: 16px;
    padding: 8px 10px 8px 24px;
    border-top: 1px solid var(--line);
    background: var(--raised);
    /* Progress updates must not trigger a layout of the whole window. */
    contain: layout;
  }
  section > div {
    display: grid;
    flex: 1;
    gap: 4px;
    min-width: 0;
  }
  b {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
</style>
