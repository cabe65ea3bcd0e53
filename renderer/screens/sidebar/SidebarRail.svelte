<!-- Replaces the collapsed sidebar: beside the page, or above it in a narrow window. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import CommandButton from '../commands/CommandButton.svelte';
  import NewCount from './NewCount.svelte';

  let { groupName }: { groupName: string } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
</script>

<nav id="sidebar-rail" aria-label={t.sidebarRail} class={{ above: app.sidebar.isNarrow }} inert={app.sidebar.isShown}>
  <CommandButton id="sidebar" data-testid="show-sidebar" />
  {#if app.sidebar.isNarrow}<strong class="one-line">{app.groups.isPrivate ? t.groups.private : groupName}</strong>{/if}
  <CommandButton id="search" />
  <CommandButton id="today" data-testid="rail-today" />
  <div class="for-me">
    <CommandButton id="for-me" aria-current={app.navigation.screen === 'for-me' ? 'page' : undefined} />
    <NewCount isOnIcon />
  </div>
  <CommandButton id="new-note" disabled={app.notes.creating.busy} />
</nav>

<style>
  nav {
    display: flex;
    flex-direction: column;
    align-items: center;
    gap: 4px;
    padding: 11px 7px;
    background: var(--paper-2);
  }
  .above {
    flex-direction: row;
    padding: 4px 14px 4px 8px;
  }
  .for-me {
    position: relative;
  }
  strong {
    flex: 1;
    font-weight: 650;
  }
</style>
