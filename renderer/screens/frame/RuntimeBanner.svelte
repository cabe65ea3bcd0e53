<!-- Says once that the start has fallen back to an old Electron. Afterwards, only the settings mention it. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import { remember, remembered } from '../../ui/window-memory.ts';

  const key = 'knows-old-runtime';
  const { settings } = useApp();
  const t = $derived(i18n.messages);
  let isKnown = $state(remembered(key) === true);

  function close(): void {
    isKnown = true;
    remember(key, true);
  }
</script>

{#if settings.info?.isFallbackRuntime === true && !isKnown}
  <div role="status">
    <Banner title={t.oldRuntime.title(settings.info.versions.electron)} text={t.oldRuntime.text} testId="old-runtime">
      <button type="button" class="button quiet" onclick={close}>{t.app.close}</button>
    </Banner>
  </div>
{/if}
