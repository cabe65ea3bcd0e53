<!-- A note in a backup, formatted, and compared with the group's version if there is one. -->
<script lang="ts">
  import type { BackupNoteLine } from '../../../src/api/import-export/backups.ts';
  import { failureCode } from '../../client/failure.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import Failure from '../../ui/feedback/Failure.svelte';
  import { savedNoteView } from '../shared/differences/saved-note-view.ts';

  let { ticket, line, title }: { ticket: string; line: BackupNoteLine; title: string } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const openLink = (address: string): void => void app.shell.openLink(address);

  async function read({ note, differsFrom }: BackupNoteLine): Promise<{ saved: string; present: string }> {
    const saved = await app.connection.call('backup.read', { path: ticket, note });
    const present =
      differsFrom === null ? saved : await app.connection.call('notes.read', { note: differsFrom, local: true });
    return { saved: saved.text, present: present.text };
  }
</script>

<div class="preview" data-testid="backup-preview">
  {#await read(line)}
    <Spinner label={t.app.loadingShort} />
  {:then { saved, present }}
    {#if line.differsFrom !== null}<p class="hint">{t.backup.list.legend}</p>{/if}
    {#if saved === '' && present === ''}
      <p class="hint">{t.backup.list.empty}</p>
    {:else}
      <div {@attach savedNoteView({ saved, present, label: title, openLink })}></div>
    {/if}
  {:catch error}
    <Failure of={{ failure: failureCode(error) }} />
  {/await}
</div>

<style>
  .preview {
    grid-column: 1 / -1;
    padding: 8px 12px;
    border-radius: var(--radius-small);
    box-shadow: inset 0 0 0 1px var(--line);
    user-select: text;
  }
  /* The list scrolls instead. */
  .preview :global(.cm-editor .cm-scroller) {
    overflow: visible;
  }
  .preview :global(.cm-editor .cm-content) {
    min-width: 0;
    padding: 0;
  }
</style>
