<!-- A note in a backup, formatted, and compared with the group's version if there is one. -->
<script lang="ts">
  import type { BackupNoteLine } from '../../../../src/api/import-export/backups.ts';
  import { failureCode } from '../../../client/failure.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import VersionText from '../../notes/history/VersionText.svelte';

  let { ticket, line, title }: { ticket: string; line: BackupNoteLine; title: string } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);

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
      <VersionText note={line.note} {title} shown={{ text: saved, other: present }} />
    {/if}
  {:catch error}
    <p class="error" role="alert">{t.failures[failureCode(error)]}</p>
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
  /* The row above has the title. */
  .preview :global(h1) {
    display: none;
  }
</style>
