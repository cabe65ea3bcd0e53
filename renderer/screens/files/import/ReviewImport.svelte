<!-- Adds the review in a Word file to the open note. The editor makes the edit, so that it is one undo step. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { onDestroy, onMount } from 'svelte';
  import type { ReviewReport } from '../../../../src/api/contract.ts';
  import type { ChosenFile } from '../../../../src/api/shell/shell.ts';
  import { runToCompletion } from '../../../../src/notes/text/run-to-completion.ts';
  import { rebaseReview } from '../../../../src/word/review/review-edit.ts';
  import { applyStep, commentTransaction } from '../../../editor/comments/commands.ts';
  import { runOnSharedText } from '../../../editor/suggesting/mode-commands.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import { closeDialog } from '../../../ui/dialogs/close-dialog.ts';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import ImportLists from './ImportLists.svelte';
  import UntrackedDifferences from './UntrackedDifferences.svelte';

  let { source, note, onclose }: { source: ChosenFile; note: string; onclose: () => void } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const importing = new Action();
  /** `changed`: the note was closed or rewritten while the file was read. */
  let outcome = $state.raw<ReviewReport | 'changed' | null>(null);
  let isClosed = false;

  const report = $derived(outcome === 'changed' ? null : outcome);
  const problem = $derived(
    outcome === 'changed' ? t.review.changed : importing.failure && t.failures[importing.failure],
  );
  const title = $derived.by(() => {
    if (report !== null) return t.review.added(report.suggestions, report.comments + report.unplaced);
    return problem === null ? t.files.reading(source.name) : t.review.failed;
  });

  function editor(): EditorView | null {
    return !isClosed && app.notes.selected === note ? (app.panes.edited?.view ?? null) : null;
  }

  async function addReview(): Promise<ReviewReport | 'changed'> {
    const opened = editor();
    if (opened === null) return 'changed';
    const text = runOnSharedText(opened, () => opened.state.doc.toString());
    const plan = await app.connection.call('reviews.plan', { note, text, path: source.ticket });
    if (plan.splices.length === 0) return plan;
    const view = editor();
    if (view === null) return 'changed';
    const isApplied = applyStep(view, (state) =>
      commentTransaction(state, runToCompletion(rebaseReview(text, state.doc.toString(), plan.splices)) ?? []),
    );
    return isApplied ? plan : 'changed';
  }

  function close(): void {
    editor()?.focus();
    onclose();
  }

  onMount(() => void importing.run(async () => (outcome = await addReview())));
  onDestroy(() => (isClosed = true));
</script>

<Dialog {title} class="import-dialog" data-testid="review-report" onclose={close}>
  <div class="words" aria-live="polite">
    {#if problem !== null}
      <p class="error" role="alert">{problem}</p>
    {:else if report === null}
      <Spinner label={t.app.loadingShort} />
    {:else}
      <p>{t.review.textKept}</p>
      {#if report.unplaced > 0}<p>{t.review.unplaced(report.unplaced)}</p>{/if}
      {#if report.skipped > report.decided}<p>{t.review.skipped(report.skipped - report.decided)}</p>{/if}
      {#if report.decided > 0}<p>{t.review.decided(report.decided)}</p>{/if}
      {#if report.textDiffers}<UntrackedDifferences {report} />{/if}
      {#if report.remarks.length > 0}<ImportLists label="" titles={[]} remarks={report.remarks} />{/if}
    {/if}
  </div>
  <div class="actions">
    {#if report?.textDiffers === true || importing.failure === 'no-place-for-review'}
      <button type="button" class="button" data-testid="review-as-note" onclick={() => app.files.importFrom(source)}>
        {t.review.asNote}
      </button>
    {/if}
    <button type="button" class={['button', { primary: !importing.busy }]} onclick={closeDialog}>
      {importing.busy ? t.app.cancel : t.app.close}
    </button>
  </div>
</Dialog>
