<!-- Says where an erased note can survive. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';

  const app = useApp();
  const t = $derived(i18n.messages.bin);
</script>

<p data-testid="remaining-copies">
  {t.copies}
  {#if !app.groups.isPrivate}{t.unseenChanges}{/if}
  <strong>{t.passwords}</strong>
</p>
