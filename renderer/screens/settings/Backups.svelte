<!-- Automatic backups and when each group was last backed up, backups by hand, and restoring. -->
<script lang="ts">
  import type { BackupFailure } from '../../../src/api/contract.ts';
  import type { GroupFolder } from '../../../src/api/shell/groups.ts';
  import { SvelteMap } from 'svelte/reactivity';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { BackupChoice } from '../backups/backup-choice.svelte.ts';
  import BackupActions from '../backups/BackupActions.svelte';
  import Encryption from '../backups/keys/Encryption.svelte';
  import UnusedBackups from '../backups/UnusedBackups.svelte';
  import FolderCard from '../files/FolderCard.svelte';
  import RestoreFromFolder from '../backups/RestoreFromFolder.svelte';

  type Result = 'running' | 'saved' | BackupFailure['reason'];

  let { clusterName }: { clusterName: string } = $props();
  const app = useApp();
  const { settings, groups, files, restore } = app;
  const t = $derived(i18n.messages.automaticBackups);
  const manual = $derived(i18n.messages.backup);
  const { folder, hasKey } = $derived(settings.backups);
  const lines = $derived(groups.lines.filter(({ clusterId }) => clusterId !== null));
  const isBackedUp = $derived(
    lines.every(({ folder: group }) => {
      const { savedAtMs = null, failure = null } = settings.backups.groups[group] ?? {};
      return savedAtMs !== null && failure === null;
    }),
  );
  const choice = new BackupChoice(app);
  /** What _Back up now_ did for each group. A later backup makes that obsolete. */
  const results = new SvelteMap<GroupFolder, { readonly result: Result; readonly savedAtMs: number | null }>();
  let heading = $state<HTMLElement>();

  async function backUp(group: GroupFolder): Promise<void> {
    if (results.get(group)?.result === 'running') return;
    results.set(group, { result: 'running', savedAtMs: null });
    const status = await groups
      .memberOf(group)
      .call('backup.now', {})
      .catch(() => null);
    const result = status === null ? 'stalled' : (status.failure?.reason ?? 'saved');
    results.set(group, { result, savedAtMs: status?.savedAtMs ?? settings.backups.groups[group]?.savedAtMs ?? null });
  }

  function stateOf(group: GroupFolder): { readonly text: string; readonly problem: string | null } {
    const { savedAtMs = null, failure = null } = settings.backups.groups[group] ?? {};
    const latest = results.get(group);
    const result = latest?.result === 'running' || latest?.savedAtMs === savedAtMs ? latest.result : undefined;
    if (result === 'running') return { text: t.running, problem: null };
    const reason = failure?.reason ?? (result === 'saved' ? undefined : result);
    const problem = reason === undefined ? null : t.reasons[reason];
    if (savedAtMs === null) return { text: t.notYet, problem };
    return { text: result === 'saved' && problem === null ? t.savedNow : t.savedAt(i18n.time(savedAtMs)), problem };
  }

  $effect(() => {
    if (!files.areBackupsWanted || heading === undefined) return;
    files.areBackupsWanted = false;
    heading.scrollIntoView({ block: 'start' });
    heading.focus();
  });
</script>

<section data-testid="automatic-backups">
  <h2 tabindex="-1" bind:this={heading}>{manual.title}</h2>
  <p class="hint">{folder === null ? t.off : t.hint}</p>
  {#if folder === null}
    <p class="hint">{t.advice}</p>
    {#if hasKey}<Encryption {choice} />{/if}
  {:else}
    <FolderCard {folder}>
      <Encryption {choice} />
      <ul aria-live="polite">
        {#each lines as line (line.folder)}
          {const { text, problem } = $derived(stateOf(line.folder))}
          <li data-testid="group-backup">
            <b class="one-line">{groups.nameOf(line.folder)}</b>
            <span>{text}</span>
            {#if problem !== null}<span class="failure">{problem}</span>{/if}
          </li>
        {/each}
      </ul>
    </FolderCard>
  {/if}
  <div class="actions">
    {#if folder !== null}
      <button
        type="button"
        class="button"
        data-testid="back-up-now"
        onclick={() => lines.forEach((line) => void backUp(line.folder))}
      >
        {t.now}
      </button>
    {/if}
    <button type="button" class="button" data-testid="choose-backup-folder" onclick={() => void choice.choose()}>
      {folder === null ? t.choose : t.change}
    </button>
    {#if folder !== null}
      <button type="button" class="button" data-testid="stop-backups" onclick={() => void choice.decline()}>
        {t.stop}
      </button>
    {/if}
    <RestoreFromFolder />
  </div>
  {#if choice.problem !== null}<p class="error" role="alert">{choice.problem}</p>{/if}
  <!-- A restore that is waiting for a colleague still needs the lost laptop's backups. -->
  {#if folder !== null && restore.unfinished.length === 0}<UnusedBackups {isBackedUp} />{/if}
  <p class="hint manual">
    {groups.isPrivate ? manual.privateOnly : manual.groupOnly}
    {hasKey ? i18n.messages.backupKeys.manualIsEncrypted : i18n.messages.backupKeys.manualIsReadable}
  </p>
  <BackupActions {clusterName} canImport />
</section>

<style>
  h2 {
    outline: 0;
    scroll-margin-top: 24px;
  }
  .manual {
    margin-top: 6px;
  }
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
