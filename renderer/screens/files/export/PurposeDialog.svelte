<!-- Asks whether a Markdown export is for other people or a complete copy, and carries it out. -->
<script lang="ts">
  import type { Results } from '../../../../src/api/contract.ts';
  import type { ExportPurpose } from '../../../../src/api/import-export/folders.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import Choices from '../../../ui/Choices.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import type { UnclearNote } from './exporting.ts';
  import type { MarkdownExport } from './markdown-export.ts';
  import UnclearMarks from './UnclearMarks.svelte';

  interface Props {
    markdown: MarkdownExport;
    /** The notes that are known to have unclear marks. The member may find others. */
    unclear?: readonly UnclearNote[];
    ondone: (result: Results['notes.export']) => void;
    onclose: () => void;
  }
  let { markdown, unclear = [], ondone, onclose }: Props = $props();
  const t = $derived(i18n.messages.files);
  const exporting = new Action();
  const purposes = ['for-others', 'complete'] as const;
  /** Nothing is preselected, because one mistake tells secrets and the other loses them. */
  let purpose = $state<ExportPurpose | null>(null);
  let wasFoundUnclear = $state(false);
  const isWarned = $derived(purpose === 'for-others' && (wasFoundUnclear || unclear.length > 0));

  async function save(): Promise<void> {
    if (purpose === null) return;
    const outcome = await markdown.attempt(purpose, isWarned);
    if (outcome === 'unclear-remarks') wasFoundUnclear = true;
    else if (typeof outcome === 'object') ondone(outcome);
  }
</script>

<ConfirmDialog
  title={t.purpose.title}
  confirmLabel={isWarned ? t.unclear.export : t.export}
  action={exporting}
  danger={false}
  disabled={purpose === null}
  onconfirm={() => void exporting.run(save)}
  {onclose}
>
  <p>{t.purpose.text}</p>
  <div>
    <Choices
      label={t.purpose.title}
      choices={purposes.map((value) => ({ value, ...t.purpose[value] }))}
      current={purpose}
      columns={1}
      testId="purpose"
      onchoose={(chosen: ExportPurpose) => (purpose = chosen)}
    />
  </div>
  {#if isWarned}<UnclearMarks warning={t.unclear.markdownWarning} notes={unclear} />{/if}
  {#if exporting.busy}<Spinner label={t.preparing} />{/if}
</ConfirmDialog>

<style>
  div {
    margin-block: 4px;
    color: var(--ink);
  }
</style>
