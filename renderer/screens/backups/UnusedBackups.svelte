<!-- Lists the backups in the folder that nothing expires, and offers to delete them. -->
<script lang="ts">
  import type { UnusedBackups } from '../../../src/api/import-export/backups.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import { Query } from '../../ui/query.svelte.ts';
  import { watch } from '../../ui/watch.svelte.ts';

  /** `isBackedUp` is true once every group has a verified backup with the current key. */
  let { isBackedUp }: { isBackedUp: boolean } = $props();
  const { connection, settings } = useApp();
  const t = $derived(i18n.messages.backupKeys.unused);
  const listing = new Query(() => connection.call('backup.listUnused', {}));
  const deleting = new Action();
  const lines = $derived(listing.answer?.backups ?? []);
  const exposed = $derived(lines.filter(({ isOwn, isReadable }) => isOwn && isReadable));
  const offersCleanup = $derived(settings.backups.encryption === 'on' && isBackedUp && exposed.length > 0);
  let asked = $state.raw<readonly UnusedBackups[] | null>(null);

  /** Derived, so that each new backup does not read the folder again. */
  const situation = $derived(JSON.stringify([settings.backups.folder, settings.backups.encryption, isBackedUp]));
  watch(
    () => situation,
    () => void listing.load(),
  );

  function nameOf({ clusterName, savedBy }: UnusedBackups): string {
    return clusterName === null || savedBy === null ? t.unknown : t.name(clusterName, savedBy);
  }

  function stateOf({ isReadable, clusterName }: UnusedBackups): string {
    return isReadable ? t.readable : clusterName === null ? t.otherKey : t.encrypted;
  }

  async function remove(chosen: readonly UnusedBackups[]): Promise<void> {
    const isDeleted = await deleting.run(async () => {
      for (const { id } of chosen) await connection.call('backup.deleteUnused', { id });
    });
    await listing.load();
    asked = isDeleted ? null : chosen.filter(({ id }) => lines.some((line) => line.id === id));
  }
</script>

{#if lines.length > 0}
  <div class="card" data-testid="unused-backups">
    <h3>{t.title}</h3>
    <p class="hint">{t.hint}</p>
    {#if offersCleanup}
      <div class="offer" role="status">
        <span>{t.stillReadable}</span>
        <button type="button" class="button soft" data-testid="delete-readable" onclick={() => (asked = exposed)}>
          {t.deleteReadable}
        </button>
      </div>
    {/if}
    <ul>
      {#each lines as line (line.id)}
        <li data-testid="unused-backup">
          <span>
            <b>{nameOf(line)}</b>
            <span class="hint">{t.last(i18n.date(Date.parse(`${line.lastDate}T12:00`)))} · {stateOf(line)}</span>
            {#if !line.isOwn}<span class="hint warning">{t.mayBeLast}</span>{/if}
          </span>
          <button
            type="button"
            class="button quiet"
            aria-label={t.deleteNamed(nameOf(line))}
            onclick={() => (asked = [line])}
          >
            {t.delete}
          </button>
        </li>
      {/each}
    </ul>
  </div>
{/if}

{#if asked !== null}
  {const chosen = $derived(asked)}
  <ConfirmDialog
    title={t.confirmTitle}
    confirmLabel={t.confirm}
    action={deleting}
    onconfirm={() => void remove(chosen)}
    onclose={() => (asked = null)}
  >
    <p><b>{i18n.list([...new Set(chosen.map(nameOf))])}</b></p>
    <p>{t.confirmText}</p>
    {#if chosen.some(({ isOwn }) => !isOwn)}<p class="warning">{t.mayBeLast}</p>{/if}
    {#if !isBackedUp}<p class="warning">{t.noOtherBackup}</p>{/if}
  </ConfirmDialog>
{/if}

<style>
  .card {
    display: grid;
    gap: 8px;
  }
  h3,
  b {
    color: var(--ink);
    font: inherit;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  li,
  .offer {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
  }
  li {
    padding-block: 8px;
    border-top: 1px solid var(--hair);
  }
  li:last-child {
    padding-bottom: 0;
  }
  li .hint {
    display: block;
  }
  button {
    flex: none;
  }
  .offer,
  .warning {
    color: var(--warn);
  }
</style>
