<script lang="ts">
  import Choices from '../../../ui/Choices.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import type { ExportFormat } from '../../../state/files/files-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { exportNotes, exportTitle, type ExportOutcome } from './exporting.ts';
  import ExportReport from './ExportReport.svelte';

  /** `notes` null: all notes. `format` is preselected. */
  let { notes, format, onclose }: { notes: readonly string[] | null; format: ExportFormat; onclose: () => void } =
    $props();
  const app = useApp();
  const t = $derived(i18n.messages.files);
  const exporting = new Action();
  const closed = new AbortController();
  let hasComments = $state(false);
  let report = $state.raw<ExportOutcome | null>(null);
  const title = $derived.by(() => {
    if (notes === null) return t.exportAllTitle;
    return notes.length > 1 ? i18n.messages.list.exportTitle(notes.length) : t.exportNoteTitle(exportTitle(app, notes));
  });

  async function save(): Promise<void> {
    const outcome = await exportNotes(app, notes, { format, hasComments }, closed.signal);
    if (outcome === null) return;
    if (outcome.losses.length > 0 || outcome.unsettled.length > 0) report = outcome;
    else {
      app.toast.show(outcome.sentence);
      onclose();
    }
  }
</script>

{#if report !== null}
  <ExportReport outcome={report} namesNotes={notes?.length !== 1} {onclose} />
{:else}
  <ConfirmDialog
    {title}
    confirmLabel={t.export}
    action={exporting}
    danger={false}
    onconfirm={() => void exporting.run(save)}
    onclose={() => {
      closed.abort();
      onclose();
    }}
  >
    <div class="formats">
      <Choices
        label={t.format}
        choices={[
          { value: 'markdown', name: 'Markdown', description: t.formats.markdown },
          { value: 'docx', name: 'Word', description: t.formats.docx },
          { value: 'html', name: 'HTML', description: t.formats.html },
          { value: 'pdf', name: 'PDF', description: t.formats.pdf },
        ]}
        current={format}
        columns={1}
        testId="format"
        onchoose={(chosen: ExportFormat) => (format = chosen)}
      />
      {#if format !== 'markdown'}
        <label
          ><input type="checkbox" bind:checked={hasComments} data-testid="export-comments" />{i18n.messages.comments
            .inExport}</label
        >
      {/if}
    </div>
    {#if exporting.busy}<Spinner label={t.preparing} />{/if}
  </ConfirmDialog>
{/if}

<style>
  .formats {
    margin-block: 8px 4px;
    color: var(--ink);
  }
  label {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 32px;
    margin-top: 8px;
    cursor: pointer;
  }
  input {
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--accent);
  }
</style>
