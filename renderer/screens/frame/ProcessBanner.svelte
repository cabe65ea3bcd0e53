<!-- Reports problems with Raftpad's background process. -->
<script lang="ts">
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { DelayedFlag } from '../../ui/delayed-flag.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import ReportButton from './ReportButton.svelte';
  import UpdateOffer from '../shared/UpdateOffer.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const process = $derived(app.member.process);
  // A window without a status has its own screen, and most starts finish before anyone could read a banner.
  const slowRestart = new DelayedFlag(
    () => process.type === 'starting' && app.member.status !== null && !app.earlyStart.isWaiting,
    1_000,
  );
  const slowLaunch = new DelayedFlag(() => app.earlyStart.isWaiting, 5_000);
  const outdated = $derived(process.type === 'outdated' && app.member.status !== null ? process.newer.type : null);
</script>

<div role="status">
  {#if outdated !== null}
    <Banner rank="process" title={t.outdated.title} text={t.outdated.kept} isGrave testId="outdated" type={outdated}>
      <UpdateOffer />
    </Banner>
  {:else if process.type === 'failed'}
    <Banner
      rank="process"
      title={t.process.failed}
      text="{t.process.kept} {process.detail}"
      isGrave
      testId="process-banner"
    >
      <ReportButton />
      <button type="button" class="button" data-testid="restart-member" onclick={() => void app.member.restart()}>
        {t.process.restart}
      </button>
    </Banner>
  {:else if process.type === 'restarting'}
    <Banner rank="process" title={t.process.restarting} text={t.process.kept} testId="process-banner" />
  {:else if slowRestart.holds || slowLaunch.holds}
    <Banner rank="process" title={t.process.starting} testId="process-starting" />
  {/if}
</div>
