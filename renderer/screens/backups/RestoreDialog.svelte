<!-- Asks whether to restore a backup, as a new group or as this laptop's private notes. Offers to join a group that may still exist. -->
<script lang="ts">
  import { privateFolder } from '../../../src/api/shell/groups.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { ChosenBackup } from '../../state/files/opened-files-state.svelte.ts';
  import { actionFor, choiceFor } from './restore-choices.ts';
  import BackupFacts from './BackupFacts.svelte';
  import BackupProgress from './BackupProgress.svelte';
  import Choices from '../../ui/Choices.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';

  type Audience = 'private' | 'group';

  let { file, laptopName, onclose }: { file: ChosenBackup; laptopName: string; onclose: () => void } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.backup);
  const groups = $derived(i18n.messages.groups);
  const restoring = new Action();
  // svelte-ignore state_referenced_locally
  let clusterName = $state(file.backup.clusterName);
  // If the backup does not say, a hasty Enter shares nothing.
  // svelte-ignore state_referenced_locally
  let audience = $state<Audience>(file.backup.isPrivate === false ? 'group' : 'private');
  let insistsOnStarting = $state(false);
  const mayStillExist = $derived(actionFor(app, file.backup) === 'join');
  const isPrivate = $derived(audience === 'private' && !(mayStillExist && insistsOnStarting));
  const isNearby = $derived(app.member.nearby?.clusters.some(({ id }) => id === file.backup.clusterId) === true);

  async function join(): Promise<void> {
    const choice = choiceFor(file.backup, '', 'join', laptopName);
    if (await restoring.run(() => app.restore.begin(file.ticket, [choice]))) onclose();
  }

  async function restoreAsGroup(): Promise<void> {
    const params = { path: file.ticket, clusterName: clusterName.trim(), name: laptopName };
    await app.connection.call('backup.restore', params);
    app.navigation.show('notes');
  }

  /** Private notes that already exist are kept, and the user picks what to add to them. */
  async function restoreAsPrivate(): Promise<void> {
    const member = app.groups.memberOf(privateFolder);
    const ticket = await app.shell.shareBackup({ ticket: file.ticket });
    const isEmpty = (await member.call('status', {})).phase.type === 'alone';
    if (isEmpty) await member.call('backup.restore', { path: ticket, clusterName: groups.private, name: laptopName });
    await app.closing.switchTo(privateFolder, isEmpty ? undefined : { type: 'backup', ticket });
  }

  async function restore(): Promise<void> {
    if (await restoring.run(isPrivate ? restoreAsPrivate : restoreAsGroup)) onclose();
  }
</script>

{#if mayStillExist && !insistsOnStarting}
  {const words = $derived(i18n.messages.restore.stillExists)}
  <ConfirmDialog
    title={words.title(file.backup.clusterName)}
    confirmLabel={words.join}
    action={restoring}
    danger={false}
    onconfirm={() => void join()}
    {onclose}
  >
    <BackupFacts backup={file.backup} />
    <p>{isNearby ? words.nearby : words.elsewhere}</p>
    <p>
      <button type="button" class="link" data-testid="start-anew" onclick={() => (insistsOnStarting = true)}>
        {words.instead}
      </button>
    </p>
  </ConfirmDialog>
{:else}
  <ConfirmDialog
    title={file.backup.isPrivate === true ? t.restorePrivate.title : t.restoreAsk(file.backup.clusterName)}
    confirmLabel={isPrivate ? t.restorePrivate.action : t.restoreAction}
    action={restoring}
    danger={false}
    disabled={!isPrivate && clusterName.trim() === ''}
    onconfirm={() => void restore()}
    {onclose}
  >
    <BackupFacts backup={file.backup} />
    {#if mayStillExist}
      <p><b>{i18n.messages.restore.anew.text}</b></p>
    {:else if file.backup.isPrivate === null}
      <Choices
        label={t.restorePrivate.question}
        choices={[
          { value: 'private', name: t.restorePrivate.asPrivate, description: groups.onlyHere },
          { value: 'group', name: t.restorePrivate.asGroup, description: t.restorePrivate.othersJoin },
        ]}
        current={audience}
        columns={2}
        testId="restore-as"
        onchoose={(chosen: Audience) => (audience = chosen)}
      />
    {/if}
    {#if isPrivate}
      <p>{t.restorePrivate.text}</p>
    {:else}
      <p>{t.restoreText}</p>
      <div class="field">
        <label for="restored-name">{t.restoreName}</label>
        <input
          id="restored-name"
          class="input"
          maxlength="80"
          autocomplete="off"
          data-testid="restored-name"
          bind:value={clusterName}
        />
      </div>
    {/if}
    <BackupProgress />
  </ConfirmDialog>
{/if}
