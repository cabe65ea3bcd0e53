<!-- The note list's menu, and its active filter. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { sidebarWidths } from '../../state/sidebar-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import Menu from '../../ui/menus/Menu.svelte';
  import CommandItem from '../commands/CommandItem.svelte';
  import { importCommands } from '../commands/commands.ts';

  const app = useApp();
  const t = $derived(i18n.messages);
  const scope = $derived(app.listFilter.active?.scope);
  let bar: HTMLDivElement;

  function clear(): void {
    app.listFilter.set(null);
    bar.querySelector<HTMLElement>('[aria-haspopup]')?.focus();
  }
</script>

<div class={{ filtering: scope !== undefined }} bind:this={bar}>
  {#if scope !== undefined}
    <button type="button" class="button scope" title={t.organizing.showAll} data-testid="list-filter" onclick={clear}>
      {#if scope.type === 'search'}
        <Icon name="search" size={14} /><span class="one-line" dir="auto">{scope.text}</span>
      {:else if scope.type === 'only-here'}
        <Icon name="laptop" size={14} /><span class="one-line">{t.alone.onlyHere}</span>
      {:else}
        <span class="one-line" dir="auto">{scope.tag === null ? t.tags.untagged : `#${scope.tag}`}</span>
      {/if}
      <Icon name="close" size={14} />
    </button>
  {/if}
  <Menu label={t.list.menu} testId="list-menu">
    <CommandItem id="from-template" data-testid="from-template" />
    {#each importCommands as id (id)}<CommandItem {id} />{/each}
    <CommandItem id="mark-read" data-testid="mark-read" />
    {#if app.listFilter.tag !== null}
      {const tag = $derived(app.listFilter.tag)}
      <button type="button" role="menuitem" onclick={() => app.shares.share({ type: 'tag', tag })}>
        <Icon name="phone" />{t.sharing.shareTag}
      </button>
    {:else if scope === undefined}
      <button type="button" role="menuitem" onclick={() => app.shares.share({ type: 'all' })}>
        <Icon name="phone" />{t.sharing.shareAll}
      </button>
    {/if}
    {#if app.tags.canUndo}
      <button type="button" role="menuitem" data-testid="undo-tags" onclick={() => void app.tags.undo()}>
        <Icon name="again" />{t.tags.undo}
      </button>
    {/if}
    {#if scope?.type !== 'search'}
      <hr />
      {#each ['changed', 'title'] as const as order (order)}
        <button
          type="button"
          role="menuitemradio"
          aria-checked={order === app.list.order}
          data-testid="sort-by-{order}"
          onclick={() => (app.list.order = order)}
        >
          <Icon name="check" />{t.list.sortBy[order]}
        </button>
      {/each}
    {/if}
    {#if app.tags.tree?.tags.length && app.sidebar.maxWidth >= sidebarWidths.forColumns}
      <hr />
      <button
        type="button"
        role="menuitemcheckbox"
        aria-checked={app.sidebar.isWide}
        data-testid="tag-column"
        onclick={() => (app.sidebar.width = app.sidebar.otherWidth)}
      >
        <Icon name="check" />{t.panes.tagColumn}
      </button>
    {/if}
  </Menu>
</div>

<style>
  /* Without a filter, the button shares its line with the first heading. */
  div {
    display: flex;
    float: right;
    justify-content: space-between;
    gap: 6px;
    padding: 0 4px;
  }
  .filtering {
    position: sticky;
    z-index: 1;
    top: -2px;
    float: none;
    padding-top: 4px;
    background: var(--paper-2);
  }
  .scope {
    min-width: 0;
    background: var(--accent-soft);
    box-shadow: none;
    color: var(--accent);
  }
  [aria-checked='false'] > :global(svg) {
    visibility: hidden;
  }
</style>
