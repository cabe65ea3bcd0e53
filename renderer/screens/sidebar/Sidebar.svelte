<!-- The sidebar: the group and its people, search, the note list, and navigation to the other screens. -->
<script lang="ts">
  import { on } from 'svelte/events';
  import type { ClusterStatus } from '../../../src/api/contract.ts';
  import Faces from '../../ui/people/Faces.svelte';
  import Icon from '../../ui/Icon.svelte';
  import CommandButton from '../commands/CommandButton.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import type { Screen } from '../../state/navigation.svelte.ts';
  import { sidebarWidths } from '../../state/sidebar-state.svelte.ts';
  import Divider from '../../ui/Divider.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { command } from '../commands/commands.ts';
  import GroupMenu from '../shared/GroupMenu.svelte';
  import GroupState from './GroupState.svelte';
  import NewCount from './NewCount.svelte';
  import NoteList from './NoteList.svelte';
  import RunningShares from './RunningShares.svelte';
  import TagTree from './TagTree.svelte';

  /** `cluster` is null while the member is starting, when the sidebar is rendered invisibly. */
  let { cluster }: { cluster: ClusterStatus | null } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const search = $derived(command(app, 'search'));
  const laptops = $derived(command(app, 'laptops'));
  const current = (screen: Screen): 'page' | undefined => (app.navigation.screen === screen ? 'page' : undefined);
  const forMe = $derived(command(app, 'for-me'));
  const today = $derived(command(app, 'today'));
  const showsToday = $derived(
    app.navigation.screen === 'notes' && app.days.dateOf(app.notes.selected) === i18n.currentDay,
  );
  const hasColumns = $derived(app.sidebar.isWide && (app.tags.tree?.tags.length ?? 0) > 0);

  /** If the sidebar overlays the page, closes it once the user has chosen something. */
  function closeAfterChoice(nav: HTMLElement): () => void {
    return on(nav, 'click', ({ target, shiftKey, ctrlKey, metaKey }) => {
      const isChoice = target instanceof Element && target.closest('[data-note], [aria-current="page"]') !== null;
      if (isChoice && !shiftKey && !ctrlKey && !metaKey) app.sidebar.uncoverPage();
    });
  }
  let peoplePx = $state(0);
</script>

<nav
  id="sidebar"
  class={{
    hidden: !app.sidebar.isShown,
    waiting: cluster === null,
    covering: app.sidebar.isNarrow,
    columns: hasColumns,
  }}
  style:width={app.sidebar.isNarrow ? undefined : `${app.sidebar.width}px`}
  {@attach closeAfterChoice}
  aria-label={t.app.navigation}
  data-testid="sidebar"
>
  <div class="head">
    <button
      type="button"
      class="group"
      title={app.groups.isPrivate ? t.groups.onlyHere : laptops.label}
      aria-current={current('laptops')}
      data-testid="nav-people"
      onclick={laptops.run}
    >
      {#if app.groups.isPrivate}
        <strong>{t.groups.private}</strong>
      {:else}
        <strong>{cluster?.name}</strong>
        <span class="people" bind:clientWidth={peoplePx}><Faces people={app.member.people} roomPx={peoplePx} /></span>
      {/if}
    </button>
    {#if cluster !== null}<GroupMenu />{/if}
  </div>
  <div class="find">
    <button type="button" class="search" data-testid="open-search" onclick={search.run}>
      <Icon name="search" />
      <span>{search.label}</span>
      <kbd>{search.shortcut}</kbd>
    </button>
    <CommandButton
      id="new-note"
      class="button primary square"
      data-testid="new-note"
      disabled={app.notes.creating.busy}
    />
  </div>
  <div class="personal">
    <button
      id="sidebar-start"
      type="button"
      class="button quiet place today"
      title="{today.label} ({today.shortcut})"
      aria-current={showsToday ? 'page' : undefined}
      data-testid="nav-today"
      onclick={today.run}
    >
      <Icon name="calendar" /><span>{today.label}</span>
    </button>
    <button
      type="button"
      class="button quiet place"
      aria-current={current('for-me')}
      data-testid="nav-for-me"
      onclick={forMe.run}
    >
      <Icon name="mention" />{forMe.label}<NewCount />
    </button>
    <CommandButton id="sidebar" data-testid="hide-sidebar" />
  </div>
  <div class="tags">
    {#if cluster !== null}<TagTree />{/if}
  </div>
  <div class="notes"><NoteList /></div>
  <footer>
    <RunningShares />
    {#if cluster !== null && !app.member.isRecorded}<GroupState {cluster} />{/if}
    <div>
      {#if !app.groups.isPrivate}<CommandButton id="raft" aria-current={current('raft')} data-testid="nav-raft" />{/if}
      <CommandButton id="bin" aria-current={current('bin')} data-testid="nav-bin" />
      <CommandButton id="settings" aria-current={current('settings')} data-testid="nav-settings" />
    </div>
  </footer>
  {#if !app.sidebar.isNarrow}
    <Divider
      label={t.panes.sidebarWidth}
      width={app.sidebar.width}
      least={sidebarWidths.least}
      most={app.sidebar.maxWidth}
      preset={app.sidebar.otherWidth}
      testId="sidebar-edge"
      onresize={(width: number) => (app.sidebar.width = width)}
    />
  {/if}
</nav>

<style>
  nav {
    --surface: var(--paper-2);
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    background: var(--paper-2);
  }
  .tags,
  .notes {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .tags {
    grid-area: tags;
    flex: none;
    /* Leaves room for eight notes in a window that is 800 pixels high. */
    max-height: 30vh;
  }
  .notes {
    grid-area: notes;
    flex: 1 1 0;
  }
  .columns {
    display: grid;
    grid-template:
      'head find' auto 'personal notes' auto 'tags notes' minmax(0, 1fr) 'footer notes' auto / minmax(0, 46%)
      minmax(0, 1fr);
  }
  .columns > :is(.find, .notes) {
    border-inline-start: 1px solid var(--hair);
  }
  .columns > .find {
    padding-top: 11px;
  }
  .columns > .tags {
    max-height: none;
  }
  .columns > .tags > :global([role='tree']) {
    border: 0;
  }
  .hidden {
    display: none;
  }
  .covering {
    position: fixed;
    z-index: 12;
    inset-block: 0;
    width: 300px;
  }
  .personal {
    display: flex;
    gap: 2px;
    margin-top: -4px;
    padding: 0 12px 2px;
  }
  .place {
    flex: auto;
    justify-content: start;
    padding-inline: 8px;
  }
  /* If the count of new items needs the room, the label wraps onto a row that is clipped. */
  .today {
    flex-wrap: wrap;
    align-content: start;
    min-width: 34px;
    height: 34px;
    padding-block: 8px;
    overflow: clip;
    row-gap: 12px;
    line-height: 18px;
  }
  .place[aria-current] {
    background: var(--accent-soft);
    color: var(--accent);
  }
  .head {
    display: flex;
    align-items: center;
    margin: 6px 8px;
  }
  .group {
    flex: 1;
    min-width: 0;
    display: flex;
    align-items: center;
    gap: 10px;
    height: 44px;
    padding: 0 6px 0 8px;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    text-align: start;
  }
  .group:is(:hover, [aria-current]) {
    background: var(--hover);
  }
  /* The avatars only get the space that the name leaves. */
  .people {
    flex: 1 1 0;
    display: flex;
    justify-content: end;
    min-width: 0;
  }
  strong {
    overflow: hidden;
    font-size: 14.5px;
    font-weight: 650;
    letter-spacing: -0.01em;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .find {
    display: flex;
    gap: 6px;
    padding: 0 12px 10px;
  }
  .search {
    flex: 1;
    display: flex;
    align-items: center;
    gap: 8px;
    min-width: 0;
    height: 34px;
    padding: 0 8px;
    border: 0;
    border-radius: var(--radius-small);
    background: var(--raised);
    box-shadow: inset 0 0 0 1px var(--hair);
    color: var(--ink-3);
    text-align: start;
  }
  .search:hover {
    box-shadow: inset 0 0 0 1px var(--line-strong);
  }
  .search > span {
    flex: 1;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  footer {
    display: flex;
    /* A long status moves to its own row instead of wrapping. */
    flex-wrap: wrap;
    align-items: center;
    padding: 8px;
    border-top: 1px solid var(--hair);
  }
  footer > div {
    display: flex;
    margin-inline-start: auto;
  }
  /* Hidden but still laid out, so that its styles and fonts are ready. */
  nav.waiting {
    position: absolute;
    height: 100%;
    visibility: hidden;
  }
</style>
