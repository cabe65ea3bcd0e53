<!-- Asks whose backups to restore from a folder, and which of their groups. -->
<script lang="ts">
  import { SvelteMap } from 'svelte/reactivity';
  import type { Results } from '../../../src/api/contract.ts';
  import type { LatestBackupLine } from '../../../src/api/import-export/backups.ts';
  import { restoreActions } from '../../../src/api/shell/guided-restore.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import Choices from '../../ui/Choices.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import { BackupChoice } from './backup-choice.svelte.ts';
  import BackupGaps from './BackupGaps.svelte';
  import BackupProgress from './BackupProgress.svelte';
  import { actionFor, choiceFor, nameOfChoice } from './restore-choices.ts';

  interface Props {
    ticket: string;
    found: Results['backup.scan'];
    /** Asks for a further key, and scans the folder again. */
    onunlock: () => void;
    onclose: () => void;
  }
  let { ticket, found, onunlock, onclose }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.restore);
  const work = new Action();
  const folderChoice = new BackupChoice(app);
  // In a shared folder, nobody is preselected, so that a hasty Enter does not restore a colleague's notes.
  let laptop = $derived(found.laptops.length === 1 ? (found.laptops[0]?.id ?? '') : '');
  let scanned = $derived(found.laptops.length === 1 ? found : null);
  let keepsBackingUp = $state(app.settings.backups.folder === null);
  /** The ticks that the user has changed, by file. */
  const ticks = new SvelteMap<string, boolean>();

  const lines = $derived(
    (scanned?.backups ?? [])
      .map((backup) => ({ backup, choice: choiceFor(backup, backup.file, actionFor(app, backup), backup.savedBy) }))
      .sort((a, b) => restoreActions.indexOf(a.choice.action) - restoreActions.indexOf(b.choice.action)),
  );
  const ticked = $derived(lines.filter(({ backup }) => isTicked(backup)));
  const laptopName = $derived(found.laptops.find(({ id }) => id === laptop)?.name ?? '');

  /** True if starting the group would probably repeat an earlier restore. */
  function isDuplicate(backup: LatestBackupLine): boolean {
    const isHere = app.groups.lines.some(({ name, state }) => name === backup.clusterName && state !== 'former');
    return isHere && actionFor(app, backup) === 'start';
  }

  function isTicked(backup: LatestBackupLine): boolean {
    return ticks.get(backup.file) ?? !(backup.isFormer || isDuplicate(backup));
  }

  async function scan(): Promise<void> {
    scanned = await app.connection.call('backup.scan', { path: ticket, laptop });
  }

  async function restore(): Promise<void> {
    if (keepsBackingUp && !(await folderChoice.keep(ticket))) {
      // Cancelling the key only leads back here.
      if (folderChoice.problem !== null) keepsBackingUp = false;
      return;
    }
    await app.restore.begin(
      ticket,
      ticked.map(({ choice }) => choice),
    );
    onclose();
  }
</script>

<ConfirmDialog
  title={scanned === null ? words.whose : words.title(laptopName)}
  confirmLabel={scanned === null ? words.next : words.action}
  action={work}
  danger={false}
  isWide
  disabled={scanned === null ? laptop === '' : ticked.length === 0}
  onconfirm={() => void work.run(scanned === null ? scan : restore)}
  {onclose}
>
  {#if scanned === null}
    <Choices
      label={words.whose}
      choices={found.laptops.map(({ id, name, savedAtMs }) => ({
        value: id,
        name,
        description: t.automaticBackups.savedAt(i18n.time(savedAtMs)),
      }))}
      current={laptop}
      columns={1}
      scrolls
      testId="restore-laptop"
      onchoose={(id: string) => (laptop = id)}
    />
  {:else}
    <ul>
      {#each lines as { backup, choice } (backup.file)}
        <li data-testid="restore-choice">
          <label class="check">
            <input
              type="checkbox"
              class="tick-box"
              checked={isTicked(backup)}
              onchange={({ currentTarget }) => ticks.set(backup.file, currentTarget.checked)}
            />
            <span>
              <b><bdi>{nameOfChoice(choice)}</bdi></b>
              <span class="hint">{t.backup.notes(backup.notes)} · {i18n.time(backup.savedAtMs)}</span>
              <span class="plan">
                {#if backup.isFormer}
                  {words.former}
                {:else if isDuplicate(backup)}
                  {words.duplicate}
                {:else}
                  {words.plans[choice.action]}
                {/if}
              </span>
              {#if backup.damaged.length > 0}<span class="warning">{words.laterDamaged}</span>{/if}
              {#if backup.notDownloaded.length > 0}<span class="warning">{words.laterNotDownloaded}</span>{/if}
            </span>
          </label>
          <div class="gaps"><BackupGaps incompleteNotes={backup.incompleteNotes} missing={backup.missing} /></div>
        </li>
      {/each}
    </ul>
    {#if scanned.backups.some(({ hasNewerLocked }) => hasNewerLocked)}
      <p class="warning" data-testid="newer-locked">
        {t.backupKeys.unlock.newer}
        <button type="button" class="link" onclick={onunlock}>{t.backupKeys.unlock.another}</button>
      </p>
    {/if}
    {#if scanned.unreadable.length > 0}<p class="warning">{words.unreadable(scanned.unreadable)}</p>{/if}
    {#if scanned.notDownloaded.length > 0}<p class="warning">{words.notDownloaded}</p>{/if}
    <label class="check">
      <input type="checkbox" class="tick-box" data-testid="keep-backing-up" bind:checked={keepsBackingUp} />
      {words.keepBackingUp}
    </label>
    {#if folderChoice.problem !== null}<p class="error" role="alert">{folderChoice.problem}</p>{/if}
  {/if}
  <BackupProgress />
</ConfirmDialog>

<style>
  ul {
    max-height: max(160px, 100vh - 280px);
    /* Leaves room for the focus ring. */
    margin: 0 -6px;
    padding: 0 6px;
    overflow-y: auto;
    list-style: none;
  }
  li {
    padding: 8px 0;
    border-bottom: 1px solid var(--hair);
  }
  .check {
    display: flex;
    align-items: center;
    gap: 12px;
    min-height: 32px;
    color: var(--ink);
    cursor: pointer;
  }
  b {
    margin-inline-end: 6px;
    font-weight: 600;
  }
  .gaps {
    padding-inline-start: 30px;
  }
  .plan,
  .warning {
    display: block;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .warning {
    color: var(--warn);
  }
</style>
