<!-- Announces a newer version once. Afterwards, only the settings mention it. -->
<script lang="ts">
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import UpdateOffer from '../shared/UpdateOffer.svelte';
  import UpdateQuestion from './UpdateQuestion.svelte';

  const { settings, shell } = useApp();
  const t = $derived(i18n.messages);
</script>

<div role="status">
  {#if settings.update?.isNew === true}
    {const { version, laptop, isInstalled = false } = $derived(settings.update)}
    <Banner
      rank="update"
      title={isInstalled ? t.update.installed(version) : t.update.available(version)}
      text={isInstalled ? t.update.installedText : t.update.source(laptop)}
      isNews
      testId="update"
    >
      <UpdateOffer />
      <button
        type="button"
        class="button quiet"
        data-testid="dismiss-update"
        onclick={() => void shell.dismissUpdate()}
      >
        {t.app.close}
      </button>
    </Banner>
  {:else if settings.releasePage !== null && settings.current?.checkForUpdates === null}
    <UpdateQuestion />
  {/if}
</div>
