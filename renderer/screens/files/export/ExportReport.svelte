<!-- Says which questions are open in the exported notes, and what a Word file does not carry. -->
<script lang="ts">
  import { openQuestionKinds } from '../../../../src/api/import-export/open-questions.ts';
  import { closeDialog } from '../../../ui/dialogs/close-dialog.ts';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import type { ExportOutcome } from './exporting.ts';

  let { outcome, namesNotes, onclose }: { outcome: ExportOutcome; namesNotes: boolean; onclose: () => void } = $props();
  const t = $derived(i18n.messages);
  const maxNamedNotes = 3;
</script>

{#snippet finding(count: number, words: string, titles: readonly string[])}
  {@const named = titles.slice(0, maxNamedNotes)}
  <li>
    <b>{count} ×</b>
    <div>
      {words}
      {#if namesNotes}<div class="hint">{t.files.lostIn(named, titles.length - named.length)}</div>{/if}
    </div>
  </li>
{/snippet}

<Dialog title={outcome.sentence} data-testid="export-report" {onclose}>
  <div class="words">
    {#if outcome.unsettled.length > 0}
      <p>{t.files.stillOpen}</p>
      <ul>
        {#each openQuestionKinds as kind (kind)}
          {@const notes = outcome.unsettled.filter((note) => note[kind] > 0)}
          {@const count = notes.reduce((sum, note) => sum + note[kind], 0)}
          {@const titles = notes.map(({ title }) => title || t.notes.untitled)}
          {#if count > 0}{@render finding(count, t.files.openQuestions[kind], titles)}{/if}
        {/each}
      </ul>
    {/if}
    {#if outcome.losses.length > 0}
      <p>{t.files.notCarried}</p>
      <ul>
        {#each outcome.losses as { kind, count, notes } (kind)}
          {@render finding(count, t.files.losses[kind], notes)}
        {/each}
      </ul>
    {/if}
  </div>
  <div class="actions">
    <button type="button" class="button primary" onclick={closeDialog}>{t.app.close}</button>
  </div>
</Dialog>

<style>
  ul {
    display: grid;
    gap: 8px;
    margin-block: 12px;
    padding: 0;
    color: var(--ink);
  }
  li {
    display: flex;
    gap: 12px;
    overflow-wrap: anywhere;
  }
  b {
    flex: none;
    min-width: 44px;
    font-weight: 600;
    text-align: end;
  }
</style>
