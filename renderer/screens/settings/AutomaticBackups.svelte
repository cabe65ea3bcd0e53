<!-- The folder for automatic backups, and when each group was last backed up. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { BackupChoice } from '../files/backups/backup-choice.svelte.ts';
  import FolderCard from '../files/FolderCard.svelte';

  const { settings, groups, shell } = useApp();
  const t = $derived(i18n.messages.automaticBackups);
  const { folder } = $derived(settings.backups);
  const lines = $derived(groups.lines.filter(({ clusterId }) => clusterId !== null));
  const choice = new BackupChoice(shell);
</script>

<section data-testid="automatic-backups">
  <h2>{t.title}</h2>
  <p class="hint">{t.hint}</p>
  {#if folder === null}
    <p class="hint">{t.advice}</p>
  {:else}
    <FolderCard {folder}>
      <ul>
        {#each lines as line (line.folder)}
          {@const { savedAtMs = null, failure = null } = settings.backups.groups[line.folder] ?? {}}
          <li data-testid="group-backup">
            <b class="one-line">{groups.nameOf(line.folder)}</b>
            <span>{savedAtMs === null ? t.notYet : t.savedAt(i18n.time(savedAtMs))}</span>
            {#if failure !== null}<span class="failure">{t.reasons[failure.reason]}</span>{/if}
          </li>
        {/each}
      </ul>
    </FolderCard>
  {/if}
  <div class="actions">
    <button type="button" class="button" data-testid="choose-backup-folder" onclick={() => choice.choose()}
      >{folder === null ? t.choose : t.change}</button
    >
    {#if folder !== null}
      <button type="button" class="button" data-testid="stop-backups" onclick={() => choice.decline()}>{t.stop}</button>
    {/if}
  </div>
  {#if choice.problem !== null}<p class="error" role="alert">{choice.problem}</p>{/if}
</section>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 2px 12px;
    padding-block: 8px;
    border-top: 1px solid var(--hair);
    color: var(--ink-2);
  }
  li:last-child {
    padding-bottom: 0;
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  .failure {
    grid-column: 1 / -1;
    color: var(--warn);
  }
</style>
