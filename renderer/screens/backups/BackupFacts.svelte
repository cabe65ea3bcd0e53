<!-- The details that identify a backup. -->
<script lang="ts">
  import type { BackupLine } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import BackupGaps from './BackupGaps.svelte';

  let { backup }: { backup: BackupLine } = $props();
  const t = $derived(i18n.messages);
</script>

<dl class="facts" data-testid="backup-facts">
  {#if backup.isPrivate !== true}
    <dt>{t.backup.cluster}</dt>
    <dd>{backup.clusterName}</dd>
  {/if}
  <dt>{t.backup.savedAt}</dt>
  <dd>{t.backup.savedBy(i18n.time(backup.savedAtMs), backup.savedBy)}</dd>
  <dt>{t.backup.contents}</dt>
  <dd>
    {i18n.fullList([
      t.backup.notes(backup.notes),
      ...(backup.images > 0 ? [t.images.count(backup.images)] : []),
      ...(backup.files > 0 ? [t.chips.count(backup.files)] : []),
    ])}
  </dd>
  {#if backup.isPrivate !== true}
    <dt>{t.backup.members}</dt>
    <dd>{i18n.list(backup.members)}</dd>
  {/if}
</dl>
<BackupGaps incompleteNotes={backup.incompleteNotes} missing={backup.missing} />

<style>
  dl {
    padding: 12px 14px;
    border-radius: var(--radius-small);
    background: var(--hover);
    color: var(--ink);
  }
</style>
