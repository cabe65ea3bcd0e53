<!-- Replaces the people, laptops and network pages, which do not apply to private notes, and offers a backup. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import BackupActions from '../../backups/BackupActions.svelte';

  const words = $derived(i18n.messages.groups);
</script>

<main class="screen" data-testid="private-notes">
  <div class="sheet">
    <div class="page">
      <h1 class="title">{words.onlyHere}</h1>
      <p class="lead">{words.privateLead}</p>
      <BackupActions clusterName={words.private} canImport />
      <p class="hint">{words.notEncrypted}</p>
    </div>
  </div>
</main>

<style>
  .page {
    display: grid;
    gap: 14px;
  }
</style>
