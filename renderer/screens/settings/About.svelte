<script lang="ts">
  import type { MemberStatus } from '../../../src/api/contract.ts';
  import ReportButton from '../frame/ReportButton.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Licences from './Licences.svelte';

  let { self }: { self: MemberStatus['self'] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const info = $derived(app.settings.info);
  let showsLicences = $state(false);
</script>

<section>
  <h2>{t.settings.about}</h2>
  <p>Raftpad {info?.versions.app ?? self.appVersion} · {t.settings.licence}</p>
  {#if info?.isFallbackRuntime === true}<p class="warn">{t.settings.runtimeFallback(info.versions.electron)}</p>{/if}
  {#if info?.runtimeOutOfSupport === true}<p class="warn">{t.settings.runtimeOld}</p>{/if}
  {#if app.settings.update !== null}
    <p data-testid="about-update">
      {t.update.available(app.settings.update.version)}
      {#if app.settings.releasePage !== null}
        · <button type="button" class="link" onclick={() => void app.settings.openReleasePage()}
          >{t.update.download}</button
        >
      {/if}
    </p>
  {/if}
  <div class="buttons">
    <button type="button" class="button" data-testid="show-help" onclick={() => (app.help = 'guide')}
      >{t.help.title}</button
    >
    <ReportButton />
    <button type="button" class="button" data-testid="show-licences" onclick={() => (showsLicences = true)}>
      {t.licences.title}
    </button>
  </div>
  <p class="hint">{t.report.hint}</p>
  {#if showsLicences}<Licences onclose={() => (showsLicences = false)} />{/if}
</section>

<style>
  .buttons {
    display: flex;
    gap: 8px;
  }
  p:not(.hint) {
    color: var(--ink-2);
  }
  p.warn {
    color: var(--warn);
  }
</style>
