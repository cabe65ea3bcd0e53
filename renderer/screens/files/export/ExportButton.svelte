<!-- Exports archived or read-only notes, for which Markdown is the only format. -->
<script lang="ts">
  import type { Results } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import type { Action } from '../../../ui/action.svelte.ts';
  import { exportedSentence, MarkdownExport } from './markdown-export.ts';
  import PurposeDialog from './PurposeDialog.svelte';

  interface Props {
    /** The ID of an archived copy. Defaults to the current group's notes. */
    copy: string | undefined;
    action: Action;
    /** Receives null when an export starts, and then the sentence that reports it. */
    onoutcome: (sentence: string | null) => void;
  }
  let { copy, action, onoutcome }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  let undecided = $state.raw<MarkdownExport | null>(null);

  async function start(): Promise<void> {
    onoutcome(null);
    const markdown = new MarkdownExport(app, { copy });
    const outcome = await markdown.attempt('undecided');
    if (outcome === 'purpose-needed') undecided = markdown;
    else if (typeof outcome === 'object') finish(outcome);
  }

  function finish(result: Results['notes.export']): void {
    undecided = null;
    const open = result.unsettled === undefined ? '' : ` ${t.files.unsettledNotes(result.unsettled.length)}`;
    onoutcome(exportedSentence(result) + open);
  }
</script>

<button
  type="button"
  class="button"
  disabled={action.busy}
  data-testid="export-notes"
  onclick={() => action.run(start)}
>
  {t.backup.export}
</button>
{#if undecided !== null}
  <PurposeDialog markdown={undecided} ondone={finish} onclose={() => (undecided = null)} />
{/if}
