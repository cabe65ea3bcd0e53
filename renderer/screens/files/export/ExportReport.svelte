<!-- Says what a saved Word file does not carry. -->
<script lang="ts">
  import { closeDialog } from '../../../ui/dialogs/close-dialog.ts';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import type { ExportOutcome } from './exporting.ts';

  let { outcome, namesNotes, onclose }: { outcome: ExportOutcome; namesNotes: boolean; onclose: () => void } = $props();
  const t = $derived(i18n.messages);
  const maxNamedNotes = 3;
</script>

<Dialog title={outcome.sentence} data-testid="export-report" {onclose}>
  <div class="words">
    <p>{t.files.notCarried}</p>
    <ul>
      {#each outcome.losses as { kind, count, notes } (kind)}
        {@const named = notes.slice(0, maxNamedNotes)}
        <li>
          <b>{count} ×</b>
          <div>
            {t.files.losses[kind]}
            {#if namesNotes}<div class="hint">{t.files.lostIn(named, notes.length - named.length)}</div>{/if}
          </div>
        </li>
      {/each}
    </ul>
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
