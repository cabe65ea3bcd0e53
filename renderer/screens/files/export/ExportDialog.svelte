<script lang="ts">
  import { untrack } from 'svelte';
  import type { Results } from '../../../../src/api/contract.ts';
  import { openQuestionKinds } from '../../../../src/api/import-export/open-questions.ts';
  import Choices from '../../../ui/Choices.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import type { ExportFormat } from '../../../state/files/files-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import ExportFindings from './ExportFindings.svelte';
  import { checkNotes, exportDocument, exportTitle, type ExportChecks, type ExportOutcome } from './exporting.ts';
  import ExportReport from './ExportReport.svelte';
  import { exportedSentence, MarkdownExport } from './markdown-export.ts';
  import PurposeDialog from './PurposeDialog.svelte';
  import UnclearMarks from './UnclearMarks.svelte';

  /** `notes` is null to export all notes. `format` is preselected. */
  let { notes, format, onclose }: { notes: readonly string[] | null; format: ExportFormat; onclose: () => void } =
    $props();
  const app = useApp();
  const t = $derived(i18n.messages.files);
  const exporting = new Action();
  const closed = new AbortController();
  const markdown = untrack(() => new MarkdownExport(app, { notes: notes === null ? undefined : [...notes] }));
  let hasComments = $state(false);
  let asksPurpose = $state(false);
  let report = $state.raw<ExportOutcome | null>(null);
  const title = $derived.by(() => {
    if (notes === null) return t.exportAllTitle;
    return notes.length > 1 ? i18n.messages.list.exportTitle(notes.length) : t.exportNoteTitle(exportTitle(app, notes));
  });

  let checks = $state.raw<ExportChecks>({ unsettled: [], unclear: [], remarks: 0, comments: 0 });
  const check = async (): Promise<ExportChecks> => (checks = await checkNotes(app, notes, closed.signal));
  const checked = untrack(check);
  // For Markdown, these only matter once the purpose is known.
  const unclear = $derived(format === 'markdown' ? [] : checks.unclear);
  const warnings = $derived(
    openQuestionKinds.flatMap((kind) => {
      const affected = checks.unsettled.filter((note) => note[kind] > 0);
      const count = affected.reduce((sum, note) => sum + note[kind], 0);
      return count === 0 ? [] : { count, words: t.openQuestions[kind], titles: affected.map((note) => note.title) };
    }),
  );

  async function save(): Promise<void> {
    const wasWarned = checks.unsettled.length > 0;
    const named = unclear.map(({ note }) => note);
    await checked;
    // A colleague may have broken a remark since the dialog opened.
    if (format !== 'markdown') await check();
    // A warning that appears only after the click needs another confirmation.
    const isNews = (checks.unsettled.length > 0 && !wasWarned) || unclear.some(({ note }) => !named.includes(note));
    if (closed.signal.aborted || isNews) return;
    if (format === 'markdown') return await saveMarkdown();
    const outcome = await exportDocument(app, notes, { format, hasComments }, checks, closed.signal);
    if (outcome === null) return;
    if (outcome.losses.length > 0) report = outcome;
    else finish(outcome.sentence);
  }

  /** The member has the last word: it also knows the photos, and any remark that has arrived since the check. */
  async function saveMarkdown(): Promise<void> {
    const outcome = checks.remarks + checks.comments > 0 ? 'purpose-needed' : await markdown.attempt('undecided');
    if (outcome === 'purpose-needed') asksPurpose = true;
    else if (typeof outcome === 'object') finish(exportedSentence(outcome));
  }

  function finish(sentence: string): void {
    app.toast.show(sentence);
    onclose();
  }
</script>

{#if report !== null}
  <ExportReport outcome={report} namesNotes={notes?.length !== 1} {onclose} />
{:else if asksPurpose}
  <PurposeDialog
    {markdown}
    unclear={checks.unclear}
    ondone={(result: Results['notes.export']) => finish(exportedSentence(result))}
    {onclose}
  />
{:else}
  <ConfirmDialog
    {title}
    confirmLabel={unclear.length > 0 ? t.unclear.export : t.export}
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
        <label>
          <input type="checkbox" class="tick-box" bind:checked={hasComments} data-testid="export-comments" />{
            i18n.messages.comments.inExport
          }
        </label>
        {#if checks.remarks > 0}<p class="hint" data-testid="remarks-left-out">{t.remarksLeftOut}</p>{/if}
      {/if}
    </div>
    {#if unclear.length > 0}<UnclearMarks warning={t.unclear.warning} notes={unclear} />{/if}
    {#if warnings.length > 0}
      <div class="warning" role="alert" data-testid="export-warning">
        <p>{t.stillOpen}</p>
        <ExportFindings findings={warnings} namesNotes={notes?.length !== 1} />
      </div>
    {/if}
    {#if exporting.busy}<Spinner label={t.preparing} />{/if}
  </ConfirmDialog>
{/if}

<style>
  .formats {
    margin-block: 8px 4px;
    color: var(--ink);
  }
  .warning {
    --ink-3: var(--ink-2);
    margin-top: 12px;
    padding: 12px 12px 1px;
    border-radius: var(--radius-small);
    background: var(--warn-soft);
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
</style>
