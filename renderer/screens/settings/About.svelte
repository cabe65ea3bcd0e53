<script lang="ts">
  import type { MemberStatus } from '../../../src/api/contract.ts';
  import ReportButton from '../frame/ReportButton.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import UpdateOffer from '../shared/UpdateOffer.svelte';
  import Licences from './Licences.svelte';

  let { self }: { self: MemberStatus['self'] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const info = $derived(app.settings.info);
  const update = $derived(app.settings.update);
  let showsLicences = $state(false);
  let check = $state<'running' | 'current' | 'failed' | null>(null);

  async function checkNow(): Promise<void> {
    if (check === 'running') return;
    check = 'running';
    check = (await app.shell.checkForUpdate()) ? 'current' : 'failed';
  }
</script>

<section>
  <h2>{t.settings.about}</h2>
  <p>Raftpad {info?.versions.app ?? self.appVersion} · {t.settings.licence}</p>
  {#if info?.isFallbackRuntime === true}<p class="warn">{t.settings.runtimeFallback(info.versions.electron)}</p>{/if}
  {#if info?.runtimeOutOfSupport === true}<p class="warn">{t.settings.runtimeOld}</p>{/if}
  {#if app.settings.releasePage !== null}
    <p class="update">
      {t.update.checkPrompt}
      <button
        type="button"
        class="button"
        data-testid="check-now"
        aria-disabled={check === 'running'}
        onclick={() => void checkNow()}
      >
        {t.update.checkNow}
      </button>
    </p>
  {/if}
  <div role="status">
    {#if update !== null}
      <p class="update" data-testid="about-update">
        {update.isInstalled === true ? t.update.installed(update.version) : t.update.available(update.version)}
        <UpdateOffer />
      </p>
    {/if}
    {#if check === 'failed' || (check === 'current' && update === null)}
      <p data-testid="update-check" data-type={check}>{t.update.checked[check]}</p>
    {/if}
  </div>
  <div class="buttons">
    <button type="button" class="button" data-testid="show-help" onclick={() => (app.help = 'guide')}>
      {t.help.title}
    </button>
    <ReportButton />
    <button type="button" class="button" data-testid="show-licences" onclick={() => (showsLicences = true)}>
      {t.licences.title}
    </button>
  </div>
  <p class="hint">{t.report.hint}</p>
  {#if showsLicences}<Licences onclose={() => (showsLicences = false)} />{/if}
</section>

<style>
  .update {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 12px;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  p:not(.hint) {
    color: var(--ink-2);
  }
  p.warn {
    color: var(--warn);
  }
</style>
