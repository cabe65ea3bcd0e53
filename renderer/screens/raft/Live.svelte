<!-- The live view: the real cluster's current and past activity. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { ClusterStatus } from '../../../src/api/contract.ts';
  import { mayLead } from '../../client/quorum.ts';
  import Icon from '../../ui/Icon.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import type { FaultItem } from '../../lab/inspector/fault-items.ts';
  import LabBar from './LabBar.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { backupName } from '../backups/backup-name.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { DelayedFlag } from '../../ui/delayed-flag.svelte.ts';
  import { watch } from '../../ui/watch.svelte.ts';
  import Page from './Page.svelte';
  import type { EntryPosition } from './replay/live-view.ts';
  import Roles from './roles/Roles.svelte';
  import UnplugButton from './UnplugButton.svelte';
  import { LiveRecorder } from './live-recorder.svelte.ts';
  import Watched from './Watched.svelte';

  let { cluster }: { cluster: ClusterStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  // The screen is replaced when the laptop leaves its cluster.
  // svelte-ignore state_referenced_locally
  const recorder = LiveRecorder.of(cluster.id, app.connection, app.member);
  const { playback } = recorder;

  const isPresenting = $derived(app.projector.isChosen);
  let visibility = $state(document.visibilityState);
  let roles = $state<{ handOverTo(member: string): Promise<void> }>();

  // Stop tracing while the window is hidden.
  const isWatching = $derived(visibility === 'visible' && app.member.connected);
  const silence = new DelayedFlag(() => isWatching && !recorder.hasStarted, 10_000);
  $effect(() => (isWatching ? recorder.start() : recorder.stop()));
  onDestroy(() => recorder.linger());
  watch(
    () => cluster.members,
    (lines) => recorder.takeMembers(lines),
  );

  function retry(): void {
    recorder.stop();
    recorder.start();
  }

  async function save(): Promise<void> {
    const name = backupName(cluster.name, new Date());
    const { encodeRecording } = await import('./replay/recording-file.ts');
    await app.openedFiles.saveRecording(name, await encodeRecording(playback));
  }

  function itemsOf(member: string): FaultItem[] {
    const line = cluster.members.find((each) => each.member === member);
    if (line === undefined || !mayLead(line, cluster)) return [];
    const label = line.self ? t.cluster.takeOver : t.cluster.handOver;
    return [{ id: 'transfer', icon: 'follow', label, leadsTo: () => void roles?.handOverTo(member) }];
  }
</script>

<svelte:document bind:visibilityState={visibility} />

<Page testId="live" playback={recorder.hasStarted ? playback : null}>
  {#snippet bar()}
    <LabBar>
      <button
        type="button"
        class={['button square', { quiet: !isPresenting, soft: isPresenting }]}
        aria-label={t.live.present}
        aria-pressed={isPresenting}
        title={t.live.present}
        data-testid="live-present"
        onclick={() => (app.projector.isChosen = !isPresenting)}
      >
        <Icon name="projector" />
      </button>
    </LabBar>
  {/snippet}
  {#snippet stage()}
    {#if recorder.hasStarted}
      <Watched
        {playback}
        lineOf={isPresenting ? undefined : (entry: EntryPosition) => recorder.entry(entry)}
        {itemsOf}
        onsave={() => void save()}
        onopen={() => app.openedFiles.chooseRecording()}
      >
        <UnplugButton onunplug={() => playback.follow()} />
      </Watched>
      {#if recorder.lags}<p class="lags" role="status" data-testid="live-lags">{t.live.lags}</p>{/if}
    {:else if silence.holds}
      <p role="alert">{t.live.silent} <button type="button" class="link" onclick={retry}>{t.app.tryAgain}</button></p>
    {:else}
      <Spinner label={t.app.loadingShort} />
    {/if}
  {/snippet}
  <Roles bind:this={roles} {cluster} />
</Page>

<style>
  /* Sits in the gap below the timeline, so that the layout does not shift. */
  .lags {
    height: 0;
    font-size: 12px;
    line-height: 14px;
    margin: 0;
    color: var(--warn);
    text-align: center;
  }
</style>
