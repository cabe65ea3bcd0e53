<!-- The progress of a backup that is being saved or read. Hidden at first, because most take only a moment. -->
<script lang="ts">
  import type { BackupWork } from '../../../src/api/contract.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { DelayedFlag } from '../../ui/delayed-flag.svelte.ts';
  import Spinner from '../../ui/feedback/Spinner.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const work = $derived(app.member.status?.backup ?? null);
  const shown = new DelayedFlag(() => work !== null, 400);

  function words({ type, done, total }: BackupWork): string {
    switch (type) {
      case 'saving':
        return t.backup.saving;
      case 'reading':
        return total === 0 ? t.backup.reading : t.backup.readingPart(Math.floor((done / total) * 100));
      case 'importing':
        return total === 0 ? t.app.loadingShort : t.backup.importing(done, total);
      case 'exporting':
        return total === 0 ? t.app.loadingShort : t.backup.exporting(done, total);
    }
  }
</script>

{#if shown.holds && work !== null}<Spinner label={words(work)} />{/if}
