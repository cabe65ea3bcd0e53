<script lang="ts">
  import Bin from './bin/Bin.svelte';
  import Copy from './copies/Copy.svelte';
  import BackgroundQuestion from './closing/BackgroundQuestion.svelte';
  import Closing from './closing/Closing.svelte';
  import UnkeptDialog from './closing/UnkeptDialog.svelte';
  import ConditionBanner from './components/ConditionBanner.svelte';
  import Invitation from './components/Invitation.svelte';
  import JoinRequests from './components/JoinRequests.svelte';
  import Notices from './components/Notices.svelte';
  import OpenedBackup from './components/OpenedBackup.svelte';
  import Outdated from './components/Outdated.svelte';
  import ProcessBanner from './components/ProcessBanner.svelte';
  import Spinner from './components/Spinner.svelte';
  import UpdateBanner from './components/UpdateBanner.svelte';
  import Toast from './components/Toast.svelte';
  import LabBar from './lab/LabBar.svelte';
  import { practiceAddress } from './lab/practice-state.svelte.ts';
  import type { AppState } from './lib/app-state.svelte.ts';
  import { provideApp } from './lib/app-state.svelte.ts';
  import { i18n } from './lib/i18n.svelte.ts';
  import { isShortcut } from './lib/shortcuts.ts';
  import Network from './network/Network.svelte';
  import Notes from './notes/Notes.svelte';
  import ReadOnly from './read-only/ReadOnly.svelte';
  import Elsewhere from './recovery/Elsewhere.svelte';
  import FoundTexts from './recovery/FoundTexts.svelte';
  import MissingLaptops from './recovery/MissingLaptops.svelte';
  import RecoveryBanners from './recovery/RecoveryBanners.svelte';
  import SearchPalette from './search/SearchPalette.svelte';
  import Settings from './settings/Settings.svelte';
  import Sidebar from './sidebar/Sidebar.svelte';
  import Welcome from './welcome/Welcome.svelte';

  let { app }: { app: AppState } = $props();
  // `app` lives as long as the page.
  // svelte-ignore state_referenced_locally
  provideApp(app);

  const t = $derived(i18n.messages);
  const status = $derived(app.member.status);
  const cluster = $derived(app.member.cluster);
  const copy = $derived(status === null ? null : app.copies.shown(status));
  /** A recovery without this laptop, about which the user has not decided yet. */
  const undecided = $derived(cluster?.elsewhere.find(({ epoch }) => !app.putOff.includes(epoch)));

  function keydown(event: KeyboardEvent): void {
    if (cluster === null || !isShortcut(event, 'n')) return;
    event.preventDefault();
    void app.newNote();
  }
</script>

<svelte:window onkeydown={keydown} />

<svelte:head>
  <title>{cluster === null ? 'Raftpad' : `${cluster.name} · Raftpad`}</title>
</svelte:head>

<div class="window" class:with-sidebar={cluster !== null}>
  {#if cluster !== null}
    <Sidebar {cluster} />
  {/if}
  <div class="content">
    <JoinRequests />
    <ProcessBanner />
    <ConditionBanner />
    <RecoveryBanners />
    <UpdateBanner />
    {#if status === null && app.member.process.type === 'outdated'}
      <Outdated newer={app.member.process.newer} />
    {:else if status === null}
      <main class="starting">
        <h1 class="visually-hidden">Raftpad</h1>
        <Spinner label={t.app.loading} />
      </main>
    {:else if app.openedFiles.recording !== null}
      {@const file = app.openedFiles.recording}
      {#await import('./live/Recording.svelte') then { default: Recording }}
        {#key file}<Recording {file} />{/key}
      {/await}
    {:else if status.phase.type === 'read-only'}
      <ReadOnly phase={status.phase} />
    {:else if copy !== null && app.screen !== 'found' && app.screen !== 'network'}
      {#key copy.copy}<Copy line={copy} />{/key}
    {:else if app.screen === 'found'}
      <FoundTexts {status} />
    {:else if app.screen === 'network'}
      <Network {status} />
    {:else if app.screen === 'practice'}
      {#await import('./lab/Practice.svelte') then { default: Practice }}
        <Practice
          practice={app.practice}
          toast={app.toast}
          copyLink={(moment: string) => app.settings.copyText(`${practiceAddress}#${moment}`)}><LabBar /></Practice
        >
      {/await}
    {:else if cluster === null}
      <Welcome {status} />
    {:else if undecided !== undefined}
      <Elsewhere {cluster} elsewhere={undecided} />
    {:else if app.screen === 'missing'}
      <MissingLaptops {cluster} />
    {:else if app.screen === 'notes'}
      <Notes />
    {:else if app.screen === 'bin'}
      <Bin />
    {:else if app.screen === 'cluster'}
      {#await import('./live/Live.svelte') then { default: Live }}<Live {status} {cluster} />{/await}
    {:else}
      <Settings {status} />
    {/if}
    <Notices />
    <Toast toast={app.toast} />
    {#if status !== null && app.invitations.opened !== null}
      {#key app.invitations.opened}<Invitation opened={app.invitations.opened} {status} />{/key}
    {:else if status !== null && app.openedFiles.backup !== null}
      {#key app.openedFiles.backup}<OpenedBackup file={app.openedFiles.backup} {status} />{/key}
    {/if}
  </div>
  <SearchPalette />
  {#if app.files.task !== null}
    {#await import('./files/RunningTask.svelte') then { default: RunningTask }}
      {#key app.files.task}<RunningTask task={app.files.task} />{/key}
    {/await}
  {/if}
  {#if app.closing.step.type === 'closing'}
    <Closing isSlow={app.closing.step.isSlow} />
  {:else if app.closing.step.type === 'background'}
    <BackgroundQuestion />
  {:else if app.closing.step.type === 'unkept'}
    <UnkeptDialog texts={app.closing.step.texts} />
  {/if}
</div>

<style>
  .window {
    height: 100%;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .window.with-sidebar {
    grid-template-columns: 264px minmax(0, 1fr);
  }
  @media (max-width: 1080px) {
    .window.with-sidebar {
      grid-template-columns: 232px minmax(0, 1fr);
    }
  }
  /* A screen with a single decision, and mostly with a way back. */
  .window:has(> .content > :global(main.solo)) {
    grid-template-columns: minmax(0, 1fr);
  }
  .window:has(> .content > :global(main.solo)) > :global(nav) {
    display: none;
  }
  .content {
    position: relative;
    min-height: 0;
    display: flex;
    flex-direction: column;
  }
  .content > :global(main) {
    flex: 1;
    min-height: 0;
  }
  .starting {
    display: grid;
    place-items: center;
  }
</style>
