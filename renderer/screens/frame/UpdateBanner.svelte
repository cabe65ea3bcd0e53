<!-- Announces a newer version once. Afterwards, only the settings mention it. -->
<script lang="ts">
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';

  const { settings, shell } = useApp();
  const t = $derived(i18n.messages);
</script>

<div role="status">
  {#if settings.update?.isNew === true}
    {@const { version, laptop } = settings.update}
    <Banner title={t.update.available(version)} text={t.update.source(laptop)} isNews testId="update">
      {#if settings.releasePage !== null}
        <button type="button" class="button" onclick={() => void settings.openReleasePage()}>{t.update.download}</button
        >
      {/if}
      <button
        type="button"
        class="button quiet"
        data-testid="dismiss-update"
        onclick={() => void shell.dismissUpdate()}
      >
        {t.app.close}
      </button>
    </Banner>
  {/if}
</div>
