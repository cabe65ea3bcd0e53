<!-- The buttons for importing and exporting. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { command, importCommands } from '../commands/commands.ts';

  const app = useApp();
  const t = $derived(i18n.messages.files);
  const hasNotes = $derived((app.notes.notes?.length ?? 0) > 0);
</script>

<section>
  <h2>{t.title}</h2>
  <p class="hint">{t.hint}</p>
  <div class="actions">
    {#each importCommands as id (id)}
      {const { label, run } = $derived(command(app, id))}
      <button type="button" class="button" data-testid={id} onclick={run}>{label}</button>
    {/each}
    <button
      type="button"
      class="button"
      disabled={!hasNotes}
      data-testid="export-all"
      onclick={() => app.files.export(null)}
    >
      {command(app, 'export-all').label}
    </button>
    <button type="button" class="button" disabled={!hasNotes} onclick={() => app.files.print(null)}>
      {t.printAll}
    </button>
  </div>
</section>
